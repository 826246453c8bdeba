package triage

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"xiangyi/protocol/clinical"
)

// Errand is a request that another service answers.
type Errand string

// The errands, which are also the keys of errands.txt.
const (
	ErrandRenewal Errand = "renewal"
	ErrandBooking Errand = "booking"
	ErrandReport  Errand = "report"
	ErrandPayment Errand = "payment"
)

// requests are the entries of symptoms.txt that are no complaint.
var requests = strings.Fields("check-up vaccination herbal contraception antenatal addiction lipids")

// noStatement matches a form of address, and an English question, for which clauses.txt has no cues.
var noStatement = regexp.MustCompile(`^(医生|大夫)好?$|^(what|how|which|when|where|can i|should i) `)

// complaints are the symptoms that were written or chosen, and are neither denied nor past.
func (e *Engine) complaints(m message, c Case) []*Symptom {
	said := e.gather(m, Case{Patient: c.Patient, Group: c.Group, Chosen: c.Chosen}, background)
	return slices.DeleteFunc(said.Symptoms, func(s *Symptom) bool { return slices.Contains(requests, s.ID) })
}

func (e *Engine) feelsUnwell(p passage) bool {
	return slices.ContainsFunc(e.splitClauses(p), func(part clause) bool { return e.hasSensation(p, part) })
}

// ErrandOf is the service that a text asks for, or "". It does not look for symptoms, as Assess does.
func (e *Engine) ErrandOf(text string) Errand {
	_, errand := e.purpose(message{texts: []passage{e.parse(text)}})
	return errand
}

// purpose tells a statement that may be a complaint from an errand. A general question is neither.
func (e *Engine) purpose(m message) (present bool, errand Errand) {
	for _, p := range m.texts {
		for _, part := range e.splitClauses(p) {
			found := e.errandIn(p, part)
			if found == "" && e.mayComplain(p, part) {
				return true, ""
			}
			errand = cmp.Or(errand, found)
		}
	}
	return false, errand
}

// errandFiller matches what may stand beside an errand without telling of anybody's health.
var errandFiller = regexp.MustCompile(`^([\pP\s]|[你您]好|医生|大夫|请问?|麻烦|谢谢|[帮给]?[我俺]|[想要来去]|一下|明天|下周|` +
	`怎么|在?哪[里儿]?|[的了吗呢啊])*$`)

// OnlyErrand reports whether a text asks for a service and says nothing else. Result.Errand is wider: it allows words
// that were not understood in the errand's clause, and general questions beside it.
func (e *Engine) OnlyErrand(text string) bool {
	p := e.parse(text)
	asks := slices.Clone(p.renewal)
	for _, m := range e.errands.Locate(string(p.text)) {
		for i := m.Start; i < m.End && m.Concept != "run-out"; i++ {
			asks[i] = true
		}
	}
	var rest []rune
	for i, r := range p.text {
		if !asks[i] {
			rest = append(rest, r)
		}
	}
	return slices.Contains(asks, true) && errandFiller.MatchString(string(rest))
}

// Asks reports whether a text puts a question, and tells of no sensation. A plea such as 他倒了怎么办 is no question.
func (e *Engine) Asks(text string) bool {
	return e.asks(e.parse(text))
}

func (e *Engine) asks(p passage) bool {
	clauses := e.splitClauses(p)
	if slices.ContainsFunc(clauses, func(c clause) bool { return e.hasSensation(p, c) || c.cues["plea"] > 0 }) {
		return false
	}
	return slices.ContainsFunc(clauses, p.isQuestion)
}

func (p passage) isQuestion(c clause) bool { return c.asks() || p.text[c.end-1] == '不' }

var ageClause = regexp.MustCompile(`^(孩子|宝宝|娃)?[才刚快]?[0-9一二两三四五六七八九十半]+个?多?(月|岁|周|天)[多大半]?$`)

// onlyAsks reports a general question: it tells of nothing that has happened, and states at most an age.
func (e *Engine) onlyAsks(p passage) bool {
	text := string(p.text)
	reports := p.setting["now"]+p.setting["guess"] > 0 || strings.ContainsAny(text, "了咗") || withoutQuestion(text) != ""
	if reports || !e.asks(p) {
		return false
	}
	return !slices.ContainsFunc(e.splitClauses(p), func(c clause) bool {
		return !p.isQuestion(c) && !ageClause.MatchString(string(p.text[c.start:c.end]))
	})
}

func (e *Engine) errandIn(p passage, c clause) Errand {
	for _, m := range e.errands.Locate(string(p.text[c.start:c.end])) {
		switch {
		case m.Concept == "run-out" && p.renewal[c.start]:
			return ErrandRenewal
		case m.Concept != "run-out" && !m.Negated:
			return Errand(m.Concept)
		}
	}
	return ""
}

func (e *Engine) hasSensation(p passage, c clause) bool {
	has := func(is func(mention) bool) bool {
		return slices.ContainsFunc(e.about(p, background).mentions, func(m mention) bool {
			return c.start <= m.Start && m.Start < c.end && m.Present() && is(m)
		})
	}
	unwell := has(func(m mention) bool { return m.Concept == ".pain" || m.Concept == ".discomfort" })
	return unwell || has(isSite) && has(isSensation)
}

// mayComplain reports a statement in which no symptom was recognised. Only the screen can find the danger in it.
func (e *Engine) mayComplain(p passage, c clause) bool {
	text := string(p.text[c.start:c.end])
	if p.renewal[c.start] || p.topics[c.start] != complaint || c.cues["courtesy"] > 0 || c.cues["missed-dose"] > 0 {
		return false
	}
	if c.cues["now"] > 0 || strings.ContainsAny(text, "了咗") {
		return true
	}
	if noStatement.MatchString(text) {
		return false
	}
	topical := len(clinical.Drugs().Mentioned(text)) > 0 || slices.ContainsFunc(e.Subjects(text), func(s Subject) bool {
		return s.Kind == "disease" || s.Kind == "medicine"
	})
	states := p.setting["question"] == 0 && !c.asks() || withoutQuestion(string(p.text)) != ""
	return states && !topical && strings.ContainsFunc(text, unicode.IsLetter)
}
