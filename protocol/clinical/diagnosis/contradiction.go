package diagnosis

import (
	"slices"
	"strings"
)

// circumstanceChapters code pregnancy, symptoms, external causes and reasons for contact, which may go with any disease.
const circumstanceChapters = "ORVWXYZ"

// Contradiction finds a typed code that fits none of a text's diagnoses, and a diagnosis that is left without one. If any
// name is unknown or only a symptom, the code may be meant for it, and there is none.
func (x *Index) Contradiction(text string, codes []string) (code string, uncoded Entry, found bool) {
	named := x.Code(text)
	if slices.ContainsFunc(named, func(e Entry) bool { return e.Code == "" || isSymptom(e) }) {
		return "", Entry{}, false
	}
	stray := slices.IndexFunc(codes, func(code string) bool {
		fits := func(e Entry) bool { return x.fits(code, e) }
		return !strings.Contains(circumstanceChapters, code[:1]) && !slices.ContainsFunc(named, fits)
	})
	left := slices.IndexFunc(named, func(e Entry) bool {
		return !slices.ContainsFunc(codes, func(code string) bool { return x.fits(code, e) })
	})
	if stray < 0 || left < 0 {
		return "", Entry{}, false
	}
	return codes[stray], named[left], true
}

func isSymptom(e Entry) bool {
	return strings.HasPrefix(e.Code, "R") || slices.Contains(wording().symptoms, e.Name)
}

// fits allows a doctor a finer category than the name's: one of the same ten (I11 for 高血压), or one with a name that
// includes it or that it includes (D50 for 贫血).
func (x *Index) fits(code string, e Entry) bool {
	if code[:2] == e.Code[:2] || Illness(Entry{Code: code}) == Illness(e) {
		return true
	}
	name := literal(e.Name)
	for other, its := range x.codes {
		if strings.HasPrefix(its, code[:3]) && (strings.Contains(other, name) || strings.Contains(name, other)) {
			return true
		}
	}
	return false
}
