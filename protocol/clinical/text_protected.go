package clinical

import (
	_ "embed"
	"regexp"
	"slices"
	"strings"
	"sync"
)

var (
	//go:embed data/text_protected.txt
	textProtectedTable string
	//go:embed data/text_protected_codes.txt
	textProtectedCodeTable string

	textProtected      = embeddedVocabulary(textProtectedTable)
	textProtectedCodes = sync.OnceValue(func() [][]string { return dataRows(textProtectedCodeTable, 3) })

	// Groups: a label, the category, a subcategory, and a word which shows that this is no diagnosis code.
	textICD = regexp.MustCompile(`((?:诊断|编码|代码|icd-?10|icd)[为: (]*)?\b([a-z]\d\d)\d*(\.[\dx]+)?\b( ?[床号室区次导尿胃])?`)
)

// Concepts of the table.
const (
	protectedMedicine   = "medicine"
	protectedService    = "service"
	protectedMonitoring = "monitoring"
)

// ProtectedService reports whether a text names a test or department that points to a specially protected disease.
func ProtectedService(text string) bool {
	return slices.ContainsFunc(textProtected().Find(text), func(m Mention) bool {
		return m.Concept == protectedService || m.Concept == protectedMonitoring
	})
}

// ProtectedMedicine reports whether a text names a medicine that by itself points to a specially protected disease.
func ProtectedMedicine(text string) bool {
	return slices.ContainsFunc(textProtected().Find(text), func(m Mention) bool { return m.Concept == protectedMedicine })
}

// ProtectedTerms lists the words, medicines, services and ICD-10 codes by which text attributes a specially protected
// disease to the patient, now or in the past. coded says that the field holds diagnoses. Elsewhere a code needs a
// subcategory or a label, or must stand alone, because beds, catheters and allergens are numbered the same way.
func ProtectedTerms(text string, coded bool) (terms []string) {
	for _, m := range textProtected().Find(text) {
		// 没吃奥氮平 says as much as 在吃奥氮平, and 未复查CD4 as much as 复查CD4.
		telling := m.Concept == protectedMedicine || m.Concept == protectedMonitoring
		if !m.Family && (telling || !m.Negated && !m.Hypothetical) {
			terms = append(terms, strings.ToUpper(m.Text))
		}
	}
	if !strings.ContainsAny(text, "0123456789０１２３４５６７８９") {
		return terms
	}
	text = strings.TrimSpace(FoldText(text))
	for _, m := range textICD.FindAllStringSubmatch(text, -1) {
		category := strings.ToUpper(m[2])
		within := func(row []string) bool { return category >= row[1] && category <= row[2] }
		isCode := m[4] == "" && (coded || m[1] != "" || m[3] != "" || m[2] == text)
		if isCode && slices.ContainsFunc(textProtectedCodes(), within) {
			terms = append(terms, category+m[3])
		}
	}
	return terms
}
