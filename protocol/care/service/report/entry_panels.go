package report

import (
	_ "embed"
	"regexp"
	"slices"
	"strings"

	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/clinical"
)

//go:embed entry_panels.txt
var panelTable string

//go:embed entry_affixes.txt
var affixTable string

func testName(title string) string {
	name := strings.ToLower(strings.ReplaceAll(clinical.FoldText(title), " ", ""))
	for _, row := range summary.Rows(affixTable) {
		name = regexp.MustCompile(row[0]).ReplaceAllString(name, "")
	}
	return name
}

// panelOf gives a test the items that a result from paper has for it. It is empty for a name that is not listed.
func panelOf(title string) (out []templateItem) {
	name, tests := testName(title), summary.PaperTests()
	for _, row := range summary.Rows(panelTable) {
		if !slices.Contains(strings.Fields(row[0]), name) {
			continue
		}
		for key := range strings.FieldsSeq(row[1]) {
			a := &tests[slices.IndexFunc(tests, func(a summary.Analyte) bool { return a.Key == key })]
			out = append(out, templateItem{Item: Item{Code: a.LOINC, Name: a.Label, Unit: a.Units[0]}, key: key, analyte: a})
		}
	}
	return out
}
