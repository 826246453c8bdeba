package prose

import (
	"regexp"
	"slices"
	"strings"

	"xiangyi/protocol/clinical"
)

// These patterns only excuse a clause, so a wording that they lack gets a question. They are model-written.
var (
	plainUse = regexp.MustCompile(
		`(长期|规律|平时|平素|每[天日])(坚持|规律)?(口?服|吃|使?用|注射|吸入)|续[开方配]|[吃用服]完了?$|^未曾?(自?服|使?用)`)
	allergyDenied = regexp.MustCompile(`(否认|无|未(见|发现|诉|有)|没有).*过敏|[不没未]过敏|过敏史?[:：]?(无|否认|阴性|不详)`)
	notAnAllergen = regexp.MustCompile(`过敏性(鼻|结膜|咽|哮喘|咳|紫癜)|[抗防]过敏|过敏原检[测查]`)
)

// PossibleAllergies lists every clause of a narrative that names a drug, whatever it says of it, and every clause that
// speaks of an allergy without naming one. The latter has no Allergens.
func PossibleAllergies(narrative string) []clinical.SuspectedReaction {
	return remembered(reading{reader: "possible allergies", text: narrative}, func() (out []clinical.SuspectedReaction) {
		for _, sentence := range cut(narrative, "。；;！!\n") {
			out = append(out, possibleAllergiesIn(sentence.text)...)
		}
		return out
	})
}

func possibleAllergiesIn(sentence string) (out []clinical.SuspectedReaction) {
	named := false
	for clause := range strings.FieldsFuncSeq(sentence, func(r rune) bool { return r == '，' || r == ',' }) {
		clause = strings.TrimSpace(clause)
		drugs := clinical.Drugs().FindAllergens(strings.Join(strings.Fields(clinical.FoldDrugText(clause)), ""), nil)
		for _, drug := range drugs {
			denied := allergyDenied.MatchString(clause) && len(Allergens(clause).Allergens) == 0
			if !denied && !plainUse.MatchString(clause) {
				named = true
				out = append(out, clinical.SuspectedReaction{Allergens: drug.Codes, Passage: clause})
			}
		}
		if !named && len(drugs) == 0 && lacksAllergen(clause) {
			out = append(out, clinical.SuspectedReaction{Passage: clause})
		}
	}
	return out
}

// lacksAllergen reports whether a clause without a drug speaks of an allergy that is neither denied nor plainly to a food.
func lacksAllergen(clause string) bool {
	clause = notAnAllergen.ReplaceAllString(clause, "")
	if !strings.Contains(clause, "过敏") || allergyDenied.MatchString(clause) {
		return false
	}
	return Allergens(clause).Unread
}

// AllergenNames words codes so that Allergies reads them back.
func AllergenNames(codes []string) string {
	var names []string
	for _, code := range codes {
		names = append(names, clinical.Drugs().Name(code))
	}
	return strings.Join(names, "、")
}

var herbalMedicine = regexp.MustCompile(`中成?药|草药|汤药`)

// NamesHerbalAllergy reports whether an allergy history blames herbal medicine in general.
func NamesHerbalAllergy(history string) bool {
	return slices.ContainsFunc(AllergyClauses(history), func(clause string) bool {
		return herbalMedicine.MatchString(clause) && !allergyDenied.MatchString(clause)
	})
}
