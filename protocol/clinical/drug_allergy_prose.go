package clinical

import (
	"regexp"
	"slices"
	"strings"
)

var (
	// allergyStated matches the roles of 青霉素、头孢都过敏. It captures the list, and a denial or doubt that follows.
	allergyStated = regexp.MustCompile(`(A[AODKCL]*)G([NUZ]?)`)
	// notAnAllergy matches words that state an allergy only in an allergy history, and 过敏 as the illness being treated.
	notAnAllergy = regexp.MustCompile(`敏感|药敏|不良反应|过敏(性[^休反]|症状|好|就好|缓解|药|吗)`)
	// supposition matches words after which a clause asserts nothing.
	supposition = regexp.MustCompile(`会不会|不是|如果|若|怕|担心`)
)

// OmittedAllergens names the medicines to which prose, such as a present illness or a message, states an allergy
// that an allergy history neither records nor denies by name. Prose also names medicines that are merely taken, so
// only those directly before 过敏 count.
func (f *Formulary) OmittedAllergens(prose, history string) (names []string) {
	for _, w := range f.statedAllergens(prose) {
		sameAllergen := func(named drugWord) bool { return f.covers(named.codes, w.codes) || f.covers(w.codes, named.codes) }
		if slices.ContainsFunc(f.scanAllergies(history, nil), sameAllergen) {
			continue
		}
		for _, code := range w.codes {
			names = append(names, f.Name(code))
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

func (f *Formulary) statedAllergens(prose string) (out []drugWord) {
	if !strings.Contains(prose, "过敏") {
		return nil
	}
	prose = supposition.ReplaceAllString(notAnAllergy.ReplaceAllString(prose, "#"), "是否")
	words := f.scanAllergies(prose, nil)
	roles := rolesOf(words)
	for _, m := range allergyStated.FindAllStringSubmatchIndex(roles, -1) {
		before := roles[strings.LastIndexByte(roles[:m[0]], roleBreak)+1 : m[0]]
		if deniedAfter := m[5] > m[4]; deniedAfter || strings.ContainsAny(before, "NU") {
			continue
		}
		for i := m[2]; i < m[3]; i++ {
			if roles[i] == roleAllergen && !f.describesPrevious(words, roles, i) {
				out = append(out, words[i])
			}
		}
	}
	return out
}

// covers reports whether an allergy to the allergens includes one of the codes.
func (f *Formulary) covers(allergens, codes []string) bool {
	return slices.ContainsFunc(codes, func(code string) bool {
		return slices.Contains(allergens, code) || f.MatchAllergy(allergens, []Substance{f.Substance(code)}) == AllergyDirect
	})
}

// CompleteAllergyAnswer turns a bare answer to a question about allergies, such as 有，青霉素, into a statement that
// OmittedAllergens reads. Any other answer is returned as it is.
func CompleteAllergyAnswer(question, answer string) string {
	mayNameWhatIsTaken := strings.ContainsAny(answer, "吃服用")
	if mayNameWhatIsTaken || !strings.Contains(question, "过敏") {
		return answer
	}
	return strings.TrimRight(answer, "。. ") + "过敏"
}
