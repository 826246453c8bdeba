package clinical

import "strings"

// MayBeginName is false if Lookup knows no name with which text begins. It spares a search of running text most of its
// look-ups.
func (f *Formulary) MayBeginName(text string) bool {
	opens := func(key string) bool { return f.openings[firstRunes(key, 1)] || f.openings[firstRunes(key, 2)] }
	key := drugKey(text)
	mayBeRemark := strings.Contains(key, ")") // herbRemarks drops whatever precedes half a bracket
	return mayBeRemark || opens(key) || opens(herbRemarks.ReplaceAllString(key, ""))
}

// indexOpenings lists the first two characters of each word that a name can begin with.
func (f *Formulary) indexOpenings() {
	f.openings = map[string]bool{firstRunes(forInjection, 2): true}
	for word := range f.names.words {
		f.openings[firstRunes(word, 2)] = true
	}
	for stem := range f.patents {
		f.openings[firstRunes(stem, 2)] = true
	}
}

func firstRunes(text string, n int) string {
	for at := range text {
		if n == 0 {
			return text[:at]
		}
		n--
	}
	return text
}
