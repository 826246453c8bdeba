package knowledge

import (
	"math"
	"slices"
	"strconv"
	"sync"
)

// The weighted sum of evidence at which the best article answers. A brief question has no room to repeat its subject.
// Unlike the weights, these two are chosen with public questions in view; see docs/reference/advice.md.
const minConfidence, minBriefConfidence = 0.6, 0.4

// minSideConfidence applies to an article about a symptom that only accompanies the main one, whose cause may differ.
const minSideConfidence = 2.0

// missesLead reports whether a symptom's article has no keyword in the clause that tells of the main complaint.
func (f *candidate) missesLead(c *complaint) bool {
	if c.lead < 0 || f.Category != Categories[0] {
		return false
	}
	besideLead := func(s span) bool { return c.sameClause(s, c.terms[c.lead].span) }
	complains := slices.ContainsFunc(c.terms, func(t term) bool { return t.kind == "sign" && besideLead(t.span) })
	return complains && !slices.ContainsFunc(f.spans, besideLead)
}

// answers reports whether a weighed article may be given as the answer.
func (f *candidate) answers(c *complaint) bool {
	if !f.treats(c.subjects) || f.excluded {
		return false
	}
	if f.missesLead(c) && f.confidence < minSideConfidence {
		return false
	}
	if c.brief {
		return f.confidence >= minBriefConfidence
	}
	return f.keyword > incidentalWeight && f.confidence >= minConfidence
}

// minLead is by how much an article's evidence must exceed a rival's. Closer than that, the resident picks a title.
const minLead = 0.5

// contested reports whether another complaint of the question has an article that would answer about as well.
// Two subjects in one clause, such as a medicine and its side effect, are one question unless both are symptoms.
func (f *candidate) contested(c *complaint, all []candidate) bool {
	if f.Category == FirstAid {
		return false
	}
	return slices.ContainsFunc(all, func(rival candidate) bool {
		if rival.document == f.document || f.confidence-rival.confidence >= minLead || !rival.answers(c) {
			return false
		}
		bothSymptoms := f.Category == Categories[0] && rival.Category == Categories[0]
		return !slices.ContainsFunc(rival.spans, func(s span) bool {
			together := func(t span) bool { return s.overlaps(t) || !bothSymptoms && c.sameClause(s, t) }
			return slices.ContainsFunc(f.spans, together)
		})
	})
}

// factor is one piece of evidence for or against an article.
type factor struct {
	name  string
	value float64
}

// weights has each factor's weight by its name. TestWeights fits them by logistic regression on the project's own
// fictional questions, so the weighted sum is roughly the log odds that an article is right.
var weights = sync.OnceValue(func() map[string]float64 {
	out := map[string]float64{}
	for _, row := range dataRows("weights.txt") {
		out[row[0]] = must(strconv.ParseFloat(row[1], 64))
	}
	return out
})

// weigh sets the coverage and the confidence of the articles that compete for a complaint.
func (c *complaint) weigh(all []candidate, traits []string) {
	var named []span
	for _, f := range all {
		if f.keyword > incidentalWeight {
			named = append(named, f.spans...)
		}
	}
	for i := range all {
		f := &all[i]
		f.coverage = c.coverage(f.scope(), f.spans, named)
		f.excluded = f.excludedBy(c)
		f.gaps = c.gaps(f.scope(), f.spans, named)
	}
	for i := range all {
		for _, e := range c.evidence(&all[i], all, traits) {
			all[i].confidence += weights()[e.name] * e.value
		}
	}
}

// evidence lists what speaks for and against an article. No factor depends on a particular article, so a county's own
// are judged alike.
func (c *complaint) evidence(f *candidate, all []candidate, traits []string) []factor {
	isDisease := func(t term) bool { return t.kind == "disease" && overlapsAny(t.span, f.spans) }
	disease := f.keyword > incidentalWeight && slices.ContainsFunc(c.terms, isDisease)
	in := func(spans []span) bool {
		return slices.ContainsFunc(f.spans, func(s span) bool { return overlapsAny(s, spans) })
	}
	r := f.rivalry(all)
	return []factor{
		{"intercept", 1},

		// How much of the question the article speaks of.
		{"coverage", f.coverage},
		{"relevance", min(f.relevance, 0.3)},
		{"disease-gap", f.gaps.disease},
		{"diagnosis-gap", f.gaps.diagnosis},
		{"trait-gap", f.gaps.trait},
		{"site-gap", f.gaps.site},
		{"excluded", when(f.excluded)},

		// Whether its keywords are what the question is about.
		{"disease", when(disease)},
		{"diagnosed", when(disease && in(c.diagnosed))},
		{"lead", when(c.lead >= 0 && overlapsAny(c.terms[c.lead].span, f.spans))},
		{"asked", when(in(c.asked))},
		{"mentions", math.Log(float64(min(max(mentions(f.spans), 1), 5)))},
		{"keywords", math.Log(float64(min(max(f.matched, 1), 4)))},
		{"incidental", when(f.keyword <= incidentalWeight && !c.brief)},
		{"scattered", when(f.scattered)},
		{"background-trait", when(f.keyword == traitWeight && !in(c.asked))}, // 我有痛风，最近睡不着
		{"only-sites", when(c.onlySites(f.spans))},
		{"symptom-article", when(f.Category == Categories[0])}, // a symptom has many causes
		{"listed-subject", when(len(c.subjects) > 0 && f.Category != FirstAid && f.treats(c.subjects))},

		// Whom it is written for.
		{"audience", when(f.boost > 1)},
		{"other-audience", when(f.boost < 1)},
		{"general-for-child", when(f.boost == 1 && slices.Contains(traits, Child))},

		// The other articles.
		{"relative-relevance", f.relevance / r.relevance},
		{"rival-coverage", r.coverage},
		{"narrower-rival", when(r.narrower)},
		{"audience-rival", when(r.forAudience)},
	}
}

func when(holds bool) float64 {
	if holds {
		return 1
	}
	return 0
}

// rivalry is how an article stands against the others.
type rivalry struct {
	relevance   float64 // the greatest of all
	coverage    float64 // the greatest of an article about another part of the question
	narrower    bool    // one has a longer keyword in the same words: 糖尿病+水果 against 糖尿病
	forAudience bool    // one is written for this patient, and this one is not
}

func (f *candidate) rivalry(all []candidate) rivalry {
	within := func(a, b []span) bool {
		return !slices.ContainsFunc(a, func(s span) bool { return !overlapsAny(s, b) })
	}
	r := rivalry{relevance: math.SmallestNonzeroFloat64}
	for _, other := range all {
		r.relevance = max(r.relevance, other.relevance)
		if other.document == f.document || other.keyword <= incidentalWeight || other.excluded {
			continue
		}
		shared := within(f.spans, other.spans)
		r.narrower = r.narrower || shared && other.keyword > f.keyword
		r.forAudience = r.forAudience || other.boost > max(f.boost, 1)
		// Two articles found by the same words agree on the subject, and the one for adults is no rival for a child.
		if !shared && !within(other.spans, f.spans) && other.boost >= f.boost {
			r.coverage = max(r.coverage, other.coverage)
		}
	}
	return r
}

// excludedBy reports whether the complaint describes a situation that exclusions.txt keeps from the article.
func (d *document) excludedBy(c *complaint) bool {
	return slices.ContainsFunc(d.keywords, func(k keyword) bool { return slices.Contains(c.situations, k.text) })
}

// onlySites reports whether all the spans merely name a part of the body.
func (c *complaint) onlySites(spans []span) bool {
	return len(spans) > 0 && !slices.ContainsFunc(spans, func(s span) bool {
		holds := func(t term) bool { return t.kind == "site" && t.start <= s.start && s.end <= t.end }
		return !slices.ContainsFunc(c.terms, holds)
	})
}
