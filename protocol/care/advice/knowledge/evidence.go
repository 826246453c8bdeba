package knowledge

import (
	"math"
	"slices"
)

// The weighted sum of evidence at which the best article answers. A brief question has no room to repeat its subject.
const minConfidence, minBriefConfidence = 1.0, 0.55

// answers reports whether a weighed article may be given as the answer.
func (f *candidate) answers(c *complaint) bool {
	if !f.treats(c.subjects) || f.excluded {
		return false
	}
	if c.brief {
		return f.confidence >= minBriefConfidence
	}
	return f.keyword > incidentalWeight && f.confidence >= minConfidence
}

// factor is one piece of evidence for or against an article.
type factor struct{ weight, value float64 }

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
			all[i].confidence += e.weight * e.value
		}
	}
}

// evidence lists what speaks for and against an article. The weights are a logistic regression on the model-labelled
// development questions of docs/advice.md, so their sum is roughly the log odds that the article is right. None depends
// on a particular article, and a county's own are judged alike.
func (c *complaint) evidence(f *candidate, all []candidate, traits []string) []factor {
	isDisease := func(t term) bool { return t.kind == "disease" && overlapsAny(t.span, f.spans) }
	disease := f.keyword > incidentalWeight && slices.ContainsFunc(c.terms, isDisease)
	in := func(spans []span) bool {
		return slices.ContainsFunc(f.spans, func(s span) bool { return overlapsAny(s, spans) })
	}
	r := f.rivalry(all)
	return []factor{
		{-2.7, 1}, // the intercept

		// How much of the question the article speaks of.
		{2.9, f.coverage},
		{4.2, min(f.relevance, 0.3)},
		{-0.5, f.gaps.disease},
		{-1.9, f.gaps.diagnosis},
		{-1.2, f.gaps.trait},
		{-0.3, f.gaps.site},
		{-3.0, when(f.excluded)},

		// Whether its keywords are what the question is about.
		{0.7, when(disease)},
		{1.7, when(disease && in(c.diagnosed))},
		{0.8, when(c.lead >= 0 && overlapsAny(c.terms[c.lead].span, f.spans))},
		{0.3, when(in(c.asked))},
		{0.9, math.Log(float64(min(max(mentions(f.spans), 1), 5)))},
		{0.7, math.Log(float64(min(max(f.matched, 1), 4)))},
		{-1.9, when(f.keyword <= incidentalWeight && !c.brief)},
		{-0.5, when(f.scattered)},
		{-0.7, when(f.keyword == traitWeight && !in(c.asked))}, // 我有痛风，最近睡不着
		{-0.6, when(c.onlySites(f.spans))},
		{-0.5, when(f.Category == Categories[0])}, // a symptom has many causes
		{1.7, when(len(c.subjects) > 0 && f.Category != FirstAid && f.treats(c.subjects))},

		// Whom it is written for.
		{1.0, when(f.boost > 1)},
		{-1.1, when(f.boost < 1)},
		{-0.6, when(f.boost == 1 && slices.Contains(traits, Child))},

		// The other articles.
		{1.1, f.relevance / r.relevance},
		{-0.9, r.coverage},
		{-3.6, when(r.narrower)},
		{-0.7, when(r.forAudience)},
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
