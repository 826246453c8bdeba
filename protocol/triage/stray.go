package triage

import (
	"slices"
	"strings"
)

// A stray statement is a run of clauses about the present in a text that asks about paperwork or prices. Like a short
// text, it is asked about unless it is known to be harmless.
const (
	errandScore = -4.5 // below it the model vouches for the statement
	maxStrays   = 6    // weighed in one text
)

type stray struct{ start, end int }

func strays(clauses []clause) (out []stray) {
	for i := 0; i < len(clauses); i++ {
		from := i
		for i < len(clauses) && clauses[i].states() {
			i++
		}
		if i > from && i-from < len(clauses) {
			out = append(out, stray{clauses[from].start, clauses[i-1].end})
		}
	}
	return out
}

func (e *Engine) hasStrayStatement(m message, c Case) bool {
	p := m.texts[0]
	clauses := e.splitClauses(p)
	found := slices.DeleteFunc(strays(clauses), func(s stray) bool { return s.repeated(p) })
	if len(found) == 0 || countHan(p.text) <= shortStatement && !slices.ContainsFunc(clauses, clause.asks) {
		return false
	}
	words, weighed := e.harmless.Locate(string(p.text)), 0
	for _, s := range found {
		if !slices.ContainsFunc(words, s.besideErrand) {
			continue
		}
		alone := e.parse(string(p.text[s.start:s.end]))
		a := e.applyRules(message{m.part, []passage{alone}}, c, complaint)
		if e.score(a) >= errandScore && (!a.onlyMinor() || slices.Contains(e.unexplained(alone, a), true)) {
			return true
		}
		if weighed++; weighed == maxStrays {
			break
		}
	}
	return false
}

func (s stray) besideErrand(word mention) bool {
	return word.Concept == "errand" && (word.End <= s.start || word.Start >= s.end)
}

// repeated reports whether the rest of the text shares three characters in a row with the statement, and so its subject.
func (s stray) repeated(p passage) bool {
	rest := string(p.text[:s.start]) + "\n" + string(p.text[s.end:])
	for i := s.start; i+3 <= s.end; i++ {
		if piece := p.text[i : i+3]; countHan(piece) == len(piece) && strings.Contains(rest, string(piece)) {
			return true
		}
	}
	return false
}
