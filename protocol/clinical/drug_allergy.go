package clinical

import (
	"regexp"
	"slices"
	"strings"
)

// AllergyHistory is the meaning of an allergy history written as free text.
type AllergyHistory struct {
	Allergic  Tristate
	Allergens []string // sorted codes of the substances and classes that it asserts
	Unread    bool     // part of it may be an allergen that is not in Allergens
	Severe    []string // those of Allergens whose reaction was anaphylaxis or a severe skin reaction
}

// SevereReaction, after an allergen in a history, puts it into AllergyHistory.Severe.
const SevereReaction = "（严重过敏反应）"

// ProductNames are a catalogue's generic and trade names. The zero value is empty.
type ProductNames struct {
	lexicon drugLexicon
}

// Add makes name stand for the substances of a product.
func (p *ProductNames) Add(name string, substances []Substance) {
	codes := p.lexicon.words[drugKey(name)].codes
	for _, s := range substances {
		codes = append(codes, s.Code)
	}
	p.lexicon.add(name, drugWord{role: roleAllergen, codes: codes})
}

// The grammar of denials, over the role letters of one clause. It is deliberately narrow: an allergen that is not
// denied in one of these exact ways is asserted.
var (
	// 否认青霉素、头孢等药物过敏史
	allergyDeniedBefore = regexp.MustCompile(`(^M?|C)N([AODKM][AODKMC]*)?G(C[DKM][DKMC]*G)*`)
	// 否认药物，食物过敏史: the comma separates items, not clauses.
	allergyListComma = regexp.MustCompile(`N[DK],[DK]G`)
	// 头孢皮试阴性; 青霉素、头孢均不过敏; 青霉素过敏史：无. Without 均 only the last item of a list is denied.
	allergyDeniedAfter = regexp.MustCompile(`([AODKC]+L|[AO]D?)(Z|NG)$|^[AO]D?GN$`)
	// 无; 未发现; 药物过敏：无; 无其他慢性病
	allergyDeniedAll = regexp.MustCompile(`^[DKMCGL]*[NZ]B?[DKMCGR]*$|^NM[^AOGB]*$`)
)

// allergyEllipsis matches 青、链霉素, in which two names share their ending.
var allergyEllipsis = regexp.MustCompile(`青[、，,/]?([链红氯]霉素)`)

// ReadAllergies interprets an allergy history. products may be nil.
func (f *Formulary) ReadAllergies(text string, products *ProductNames) AllergyHistory {
	var extra *drugLexicon
	if products != nil {
		extra = &products.lexicon
	}
	words := f.scanAllergies(text, extra)
	joined := allergyListComma.ReplaceAllLiteralString(rolesOf(words), "NDCKG")
	clauses := strings.Split(joined, string(roleBreak))
	for i := len(clauses) - 1; i >= 0; i-- {
		if !strings.Contains(clauses[i], "A") || !allergyContradicted(clauses[i+1:]) {
			clauses[i] = allergyStrikeDenials(clauses[i])
		}
	}
	var h AllergyHistory
	left := strings.Join(clauses, string(roleBreak))
	for i, w := range words {
		if left[i] == roleAllergen && !f.describesPrevious(words, left, i) {
			h.Allergens = append(h.Allergens, w.codes...)
		}
	}
	slices.Sort(h.Allergens)
	h.Allergens = slices.Compact(h.Allergens)
	h.Severe = allergySevere(words, left, h.Allergens)
	h.Allergic, h.Unread = allergySummary(clauses)
	// Denying only penicillin, or only food, leaves other drugs open.
	general := func(c string) bool { return strings.ContainsAny(c, "DM") || c != "" && !strings.ContainsAny(c, "AOK") }
	if h.Allergic == No && !slices.ContainsFunc(strings.Split(joined, string(roleBreak)), general) {
		h.Allergic = Unknown
	}
	return h
}

func (f *Formulary) scanAllergies(text string, extra *drugLexicon) []drugWord {
	return f.history.scan(allergyEllipsis.ReplaceAllString(text, "青霉素、$1"), extra)
}

func rolesOf(words []drugWord) string {
	roles := make([]byte, len(words))
	for i, w := range words {
		roles[i] = w.role
	}
	return string(roles)
}

// describesPrevious reports whether word i only describes the allergen before it, as in 头孢类抗生素.
func (f *Formulary) describesPrevious(words []drugWord, roles string, i int) bool {
	return i > 0 && roles[i-1] == roleAllergen && slices.ContainsFunc(words[i].codes, f.isAllergyGroup) &&
		f.narrows(words[i-1].codes, words[i].codes[0])
}

// allergySevere gives each severe reaction to the nearest list of allergens before it or, without one, to all.
// left has the role of each word after denials were struck.
func allergySevere(words []drugWord, left string, allergens []string) (severe []string) {
	for i, w := range words {
		clause := left[strings.LastIndexByte(left[:i], roleBreak)+1 : i]
		if !w.severe || left[i] != roleReaction || strings.Contains(clause, "N") {
			continue
		}
		last := strings.LastIndexByte(left[:i], roleAllergen)
		if last < 0 {
			return slices.Clone(allergens)
		}
		for ; last >= 0 && strings.IndexByte("ACD", left[last]) >= 0; last-- {
			severe = append(severe, words[last].codes...)
		}
	}
	return slices.DeleteFunc(slices.Clone(allergens), func(code string) bool { return !slices.Contains(severe, code) })
}

func (f *Formulary) isAllergyGroup(code string) bool {
	c, ok := f.classes[code]
	return ok && !c.inferred
}

// narrows reports whether allergens select some of a group's members.
func (f *Formulary) narrows(allergens []string, group string) bool {
	for _, s := range f.substances {
		if f.classes[group].members.Contains(s) && f.MatchAllergy(allergens, []Substance{s}) == AllergyDirect {
			return true
		}
	}
	return false
}

// allergyStrikeDenials overwrites the denied part of a clause with dashes.
func allergyStrikeDenials(clause string) string {
	// 无青霉素过敏性休克 denies one reaction, not the allergy; 除青霉素均不过敏 makes an exception.
	if strings.Contains(clause, "U") || strings.Contains(clause, "BA") || strings.Contains(clause, "AGR") {
		return clause
	}
	strike := func(s string) string { return strings.Repeat("-", len(s)) }
	for _, denial := range []*regexp.Regexp{allergyDeniedAll, allergyDeniedBefore, allergyDeniedAfter} {
		clause = denial.ReplaceAllStringFunc(clause, strike)
	}
	return clause
}

// allergyContradicted reports whether the clauses after a denial report a reaction before they name another
// allergen, as in 青霉素皮试阴性，用药后休克.
func allergyContradicted(following []string) bool {
	for _, clause := range following {
		if strings.ContainsAny(clause, "AO") {
			break
		}
		if strings.ContainsAny(clause, "GRPX") && !strings.ContainsAny(clause, "NU") {
			return true
		}
	}
	return false
}

// allergySummary classifies what remains after denials. Only a text that holds nothing else means "no allergy".
func allergySummary(clauses []string) (allergic Tristate, unread bool) {
	all := strings.Join(clauses, "")
	asserted, named := strings.ContainsAny(all, "AO"), strings.Contains(all, "A")
	unread = strings.Contains(all, "X") || asserted && strings.Contains(all, "U")
	for _, clause := range clauses {
		if strings.ContainsAny(clause, "NU") || !strings.ContainsAny(clause, "GRPXBDK") {
			continue
		}
		if strings.Contains(all, "-") && strings.Contains(clause, "X") && !strings.ContainsAny(clause, "GRP") {
			continue // an unread remark beside a denial
		}
		asserted = true
		// An allergy without its allergen: 有药物过敏史.
		unread = unread || !named && (strings.Contains(clause, "D") || !strings.ContainsAny(all, "OK"))
	}
	switch {
	case asserted:
		return Yes, unread
	case strings.Contains(all, "-") && strings.Trim(all, "-C") == "":
		return No, false
	}
	return Unknown, unread || !strings.Contains(all, "U")
}

// AllergyMatch says how closely a product is related to an allergen. Greater is graver.
type AllergyMatch uint8

// The matches. AllergyUnmatched says nothing about allergens or ingredients that the formulary does not know.
const (
	AllergyUnmatched AllergyMatch = iota
	AllergyRelated                // occasional cross-reaction
	AllergyDirect                 // the same substance or allergy class
)

// MatchAllergy returns the gravest match between any of the allergens and a product's substances.
func (f *Formulary) MatchAllergy(allergens []string, product []Substance) (match AllergyMatch) {
	for _, code := range allergens {
		allergen := f.Substance(code)
		if atcCode.MatchString(code) { // a product that is known only by its ATC code
			allergen.ATC = []string{code}
		}
		if !allergen.IsGroup() && (DrugSet{code}).Contains(product...) {
			return AllergyDirect
		}
		for classCode, c := range f.classes {
			switch {
			case classCode != code && (!c.inferred || !c.members.Contains(allergen)):
			case c.members.Contains(product...):
				return AllergyDirect
			case c.related.Contains(product...):
				match = AllergyRelated
			}
		}
	}
	return match
}

var atcCode = regexp.MustCompile(`^[A-V]\d\d[A-Z]{0,2}(\d\d)?$`)

// IsGroup reports whether s stands for a product's ATC group rather than for one substance.
func (s Substance) IsGroup() bool { return len(s.Code) < fullATCLength && atcCode.MatchString(s.Code) }
