package report

import (
	"strings"
	"testing"

	"xiangyi/protocol/care/internal/summary"
)

func TestATestsNameSelectsItsAnalytes(t *testing.T) {
	for title, want := range map[string]string{
		"糖化血红蛋白测定（HbA1c）": "hba1c",
		"HbA1c":           "hba1c",
		"血脂四项":            "cholesterol ldl triglycerides",
		"血清肌酐测定":          "creatinine",
		"凝血检验":            "inr",
		"尿肌酐":             "",
		"肌酐（尿）":           "",
		"餐后血糖":            "",
		"糖化白蛋白":           "",
		"检查":              "",
	} {
		var keys []string
		for _, item := range panelOf(title) {
			keys = append(keys, item.key)
		}
		if got := strings.Join(keys, " "); got != want {
			t.Errorf("%s has the items %q, want %q", title, got, want)
		}
	}
}

func TestEveryListedNameHasItsPanel(t *testing.T) {
	for _, row := range summary.Rows(panelTable) {
		for name := range strings.FieldsSeq(row[0]) {
			if got, want := len(panelOf(name)), len(strings.Fields(row[1])); got != want {
				t.Errorf("%s has %d items, want %d", name, got, want)
			}
		}
	}
}
