package knowledge

import (
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"
)

// How far an article covers a term that is not in its title or keywords.
const (
	bodyShare  = 0.4 // its text mentions the term
	fieldShare = 0.6 // the term belongs to the same department, or is where the article's disease or injury is
	plainShare = 0.3 // the term is a sign that many complaints have, such as pain
)

// maxApart is the most bytes between the parts of a keyword: ten Chinese characters.
const maxApart = 30

var questionForm = regexp.MustCompile(`^(可以吃|吃什么好?|什么药|注意|检查)$`)

// scope is what an article speaks of. It is read when the article is first a candidate.
type scope struct {
	body                 string // canonical
	firstAid             bool
	headTerms, bodyTerms []string
	departments          []string
	signs                []sign
}

func readScope(a *Article) *scope {
	s := &scope{
		firstAid: a.Category == FirstAid,
		body:     canonical(strings.Join([]string{a.Summary, a.Steps, a.Warnings, a.Notes}, "\n")),
	}
	head := readTerms(canonical(a.Title + "\n" + a.Keywords))
	s.headTerms, s.bodyTerms = conceptsOf(head), conceptsOf(readTerms(s.body))
	s.departments = departmentsOf(head)
	s.signs = readSigns(a, s.headTerms)
	return s
}

// departmentsOf lists the departments that at least half as many terms suggest as the most suggested one.
func departmentsOf(terms []term) (out []string) {
	votes, most := map[string]int{}, 0
	for _, t := range terms {
		if len(t.departments) > 0 {
			votes[t.departments[0]]++
			most = max(most, votes[t.departments[0]])
		}
	}
	for code, n := range votes {
		if 2*n >= most {
			out = append(out, code)
		}
	}
	return out
}

func conceptsOf(terms []term) (out []string) {
	for _, t := range terms {
		if !slices.Contains(out, t.concept) {
			out = append(out, t.concept)
		}
	}
	return out
}

// locate finds a keyword in the complaint, by its own words or a lay description. Its parts must stand together,
// except one that says who is ill. audience is a word that the asker's profile supplies.
func (c *complaint) locate(k keyword, audience string) (spans []span, ok bool) {
	var anchor []span // where the last part that must stand together was found
	for _, part := range k.parts {
		found := slices.DeleteFunc(slices.DeleteFunc(occurrences(c.text, part), c.insideWord), c.breaksWord)
		if len(found) == 1 && found[0].end-found[0].start < len(part) { // half of 腿…麻
			found = nil
		}
		for _, m := range c.implied {
			if asserts(m.keywords, part) {
				found = append(found, m.span)
			}
		}
		person := len(k.parts) > 1 && (part == "孩子" || part == "老人" || part == "怀孕" || TraitOf(part).Code != "")
		if !person && anchor != nil && part[0] >= utf8.RuneSelf {
			found = slices.DeleteFunc(found, func(s span) bool {
				return !slices.ContainsFunc(anchor, func(a span) bool { return c.together(a, s) })
			})
		}
		if len(found) == 0 && (audience == "" || part != audience) {
			return nil, false
		}
		if !person {
			anchor, spans = found, append(spans, found...)
		}
	}
	return spans, true
}

// insideWord reports a lone character that is only the end of a longer word, as 麻 is in 荨麻疹.
func (c *complaint) insideWord(s span) bool {
	return s.end-s.start == len("麻") && slices.ContainsFunc(c.words, func(w span) bool { return w.start < s.start && s.end <= w.end })
}

// together reports whether two parts of a keyword are close. One character, such as 红, needs the same clause.
func (c *complaint) together(a, b span) bool {
	short := min(a.end-a.start, b.end-b.start) <= len("红")
	return max(a.start, b.start)-min(a.end, b.end) <= maxApart && (!short || c.sameClause(a, b))
}

// coverage is the share of the complaint that an article speaks of. own is where its keywords are, and others where
// those of other articles are.
func (c *complaint) coverage(s *scope, own, others []span) float64 {
	terms := slices.Clone(c.terms)
	for i, k := range slices.Concat(own, others) {
		known := func(t term) bool { return t.overlaps(k) && termWeights[t.kind] >= 1 }
		word := c.text[k.start:k.end]
		// 可以吃, or another article's 红, is only part of a keyword and no complaint.
		subject := (i < len(own) || len(word) > len("红")) && !questionForm.MatchString(word)
		if subject && !slices.ContainsFunc(terms, known) {
			terms = append(terms, term{k, word, "sign", nil})
		}
	}
	type share struct{ weight, covered float64 }
	shares, order := map[string]share{}, conceptsOf(terms)
	for _, t := range terms {
		was := shares[t.concept]
		shares[t.concept] = share{max(was.weight, c.weight(t)), max(was.covered, c.covered(t, s, own, others))}
	}
	var total, covered float64
	for _, concept := range order {
		total += shares[concept].weight
		covered += shares[concept].weight * shares[concept].covered
	}
	if total == 0 {
		return 1
	}
	return covered / total
}

// covered is how far an article speaks of one term.
func (c *complaint) covered(t term, s *scope, own, others []span) float64 {
	word := c.text[t.start:t.end]
	located := func(u term) bool {
		return (u.kind == "disease" || s.firstAid) && u.kind != "site" && slices.ContainsFunc(own, u.overlaps) &&
			c.sameClause(t.span, u.span)
	}
	sameField := slices.ContainsFunc(t.departments, func(d string) bool { return slices.Contains(s.departments, d) })
	switch {
	case slices.ContainsFunc(own, t.overlaps), slices.Contains(s.headTerms, t.concept):
		return 1
	case sameField && !slices.ContainsFunc(others, t.overlaps), // unless another article is about it
		t.kind == "site" && slices.ContainsFunc(c.terms, located):
		return fieldShare
	case sameField, slices.Contains(s.bodyTerms, t.concept), len(word) > len("红") && strings.Contains(s.body, word):
		return bodyShare
	case t.departments == nil && t.concept[0] == '+':
		return plainShare
	}
	return 0
}

// gaps is how far an article falls short of the term of each kind that it covers least, from 0 to 1.
type gaps struct {
	disease, site float64
	diagnosis     float64 // a disease that a doctor has found
	trait         float64 // a lasting condition, such as diabetes
}

func (c *complaint) gaps(s *scope, own, others []span) (g gaps) {
	for _, t := range c.terms {
		if c.isAside(t.span) || t.kind != "disease" && t.kind != "site" {
			continue
		}
		gap := 1 - c.covered(t, s, own, others)
		switch {
		case t.kind == "site":
			g.site = max(g.site, gap)
		case c.isTrait(t):
			g.trait = max(g.trait, gap)
		default:
			g.disease = max(g.disease, gap)
		}
		if t.kind == "disease" && overlapsAny(t.span, c.diagnosed) {
			g.diagnosis = max(g.diagnosis, gap)
		}
	}
	return g
}
