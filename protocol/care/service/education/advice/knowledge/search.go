package knowledge

import (
	"cmp"
	"math"
	"slices"

	"xiangyi/protocol/triage"
)

// What ranks a listed question, beside its likeness to the one asked, which is from 0 to 1. No score alone makes a
// question the answer: see Matches.
const (
	keywordPrior   = 0.16 // its article has a keyword that the question names or describes
	keywordGain    = 0.02 // for each character of that keyword, up to five
	relevanceGain  = 0.3  // for the article's text
	answerGain     = 0.25 // for the share of the question that its answer speaks of
	medicineGain   = 0.2  // it is the only one to name a medicine of the question
	generalGain    = 0.02 // it is the article's first question
	earlierShare   = 0.8  // how much the question that a follow-up continues counts
	medicinePrior  = 0.35 // of that prior for a named medicine, whose article is often not the one that answers
	besideMedicine = 0.7  // the same for the complaint that it is taken for
	otherMedicine  = 0.5  // it names a medicine that the question does not
	nearMedicine   = 0.85 // it names no medicine, a further one, or one of a class that the question names
	otherAspect    = 0.88 // for each aspect that it asks about, and the question does not
	otherSubject   = 0.8  // the question has little of its article's subject
	sameArticle    = 0.88 // for each better offer from its article
	minOffer       = 0.22
	minBesideBest  = 0.45 // as a share of the best score, also of an article for another group
)

// Query is a question with what is known of its patient.
type Query struct {
	Text, Earlier string // Earlier is the question that Text continues, if any
	Traits        []string
	Group         triage.Group
}

type scored struct {
	*listedQuestion
	score float64
}

func byScore(a, b scored) int { return cmp.Compare(a.score, b.score) }

// Offers gives the listed questions that a resident most likely means, from articles written for the group.
func (x *Index) Offers(q Query, limit int) (out []*Question) {
	ranked := x.ranked.once(q, x.rank)
	if len(ranked) == 0 {
		return nil
	}
	floor := max(minOffer, minBesideBest*slices.MaxFunc(ranked, byScore).score)
	ranked = slices.DeleteFunc(ranked, func(s scored) bool { return s.score < floor || !s.Article.Fits(q.Group) })
	slices.SortStableFunc(ranked, func(a, b scored) int { return byScore(b, a) })
	for len(out) < limit && len(ranked) > 0 {
		best := slices.MaxFunc(ranked, byScore)
		out = append(out, best.Question)
		ranked = slices.DeleteFunc(ranked, func(s scored) bool { return s.Text() == best.Text() })
		for i := range ranked {
			if ranked[i].Article == best.Article {
				ranked[i].score *= sameArticle
			}
		}
	}
	return out
}

// rank scores the listed questions that reach minOffer, in the order of the articles.
func (x *Index) rank(q Query) (out []scored) {
	c := x.interpret(q.Text)
	priors := x.subjects.once(Query{Text: q.Text, Traits: q.Traits}, func(Query) []float64 { return x.priors(c, q.Traits) })
	asked := x.readAsked(q, c)
	for i := range priors {
		switch {
		case len(asked.medicines) == 0:
		case x.docs[i].Category == Medicines:
			priors[i] *= medicinePrior
		default:
			priors[i] *= besideMedicine
		}
	}
	if q.Earlier != "" {
		for i, earlier := range x.priors(x.interpret(q.Earlier), q.Traits) {
			priors[i] += earlierShare * earlier
		}
	}
	answers := x.answerShares(asked)
	for i := range x.docs {
		d := &x.docs[i]
		boost, before := audienceBoost(d.Article, q.Traits), len(out)
		least := minOffer/boost - generalGain
		for n := range d.questions {
			listed := &d.questions[n]
			if asked.aboutOtherMedicines(listed) {
				continue
			}
			best, evidence := 0.0, priors[i]+answerGain*answers[listed.number]+medicineGain*x.ownMedicine(asked, listed)
			for j := range listed.wordings {
				w := &listed.wordings[j]
				if unfitted := asked.likeness(w) + evidence; unfitted > max(best, least) { // a fit only lowers it
					best = max(best, unfitted*asked.medicineFit(w)*asked.aspectFit(w))
				}
			}
			switch named := priors[i] >= keywordPrior/3; {
			case named && n == 0:
				best += generalGain
			case !named && d.Category != Medicines:
				best *= otherSubject
			}
			if best*boost >= minOffer {
				out = append(out, scored{listed, best * boost})
			}
		}
		if len(out) > before && c.denies(d) {
			out = out[:before]
		}
	}
	return out
}

// Subject is the article that a question is most likely about, whatever it asks and whomever the article is for, or nil.
func (x *Index) Subject(question string, traits []string) (likeliest *Article) {
	best := 0.0
	priors := func(Query) []float64 { return x.priors(x.interpret(question), traits) }
	for i, prior := range x.subjects.once(Query{Text: question, Traits: traits}, priors) {
		if prior *= audienceBoost(x.docs[i].Article, traits); prior > best {
			best, likeliest = prior, x.docs[i].Article
		}
	}
	return likeliest
}

// audienceBoost prefers an article that is written for people like the patient, and avoids one for other people.
func audienceBoost(a *Article, traits []string) float64 {
	switch {
	case a.Audience == "":
		return 1
	case slices.Contains(traits, TraitOf(a.Audience).Code):
		return 1.15
	}
	return 0.75
}

// priors says for each article how far it is about a complaint, by its keywords and the relevance of its text.
func (x *Index) priors(c *complaint, traits []string) []float64 {
	text := c.withImplied()
	var signs string
	for _, code := range traits {
		signs += TraitOf(code).Sign
	}
	scores, chars := x.relevance(text), charsOf(text+signs)
	for i := range x.docs {
		d, audience := &x.docs[i], ""
		if slices.Contains(traits, d.audience.Code) {
			audience = d.audience.Sign // with a child's profile, 发烧 is read as 孩子发烧
		}
		scores[i] *= relevanceGain
		if keyword := d.match(c, chars, audience); keyword > traitWeight {
			scores[i] += keywordPrior + keywordGain*min(keyword, 5)
		} else if keyword > 0 {
			scores[i] += keywordPrior / 2
		}
	}
	return scores
}

// match gives the weight of the article's weightiest keyword. One that is only background or a treatment tried counts
// little.
func (d *document) match(c *complaint, chars *charSet, audience string) (weight float64) {
	for _, k := range d.keywords {
		if !k.mayBeIn(chars) {
			continue
		}
		switch spans, found := c.locate(k, audience); {
		case !found:
		case len(spans) == 0 || slices.ContainsFunc(spans, func(s span) bool { return !c.isAside(s) }):
			weight = max(weight, k.weight)
		default:
			weight = max(weight, min(k.weight, traitWeight))
		}
	}
	return weight
}

// relevance is each article's BM25 score, scaled to 0..1 by the question's own weight.
func (x *Index) relevance(text string) []float64 {
	scores, total := make([]float64, len(x.docs)), math.SmallestNonzeroFloat64
	for _, term := range queryTerms(text) {
		postings := x.term(term).articles
		w := idf(term, len(postings), len(x.docs))
		total += w
		for _, p := range postings {
			n := float64(p.count)
			scores[p.doc] += w * n / (n + saturation*(1-lengthBias+lengthBias*x.docs[p.doc].length/x.meanLength))
		}
	}
	for i := range scores {
		scores[i] /= total
	}
	return scores
}
