package medicine

import (
	"os"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
)

func TestEveryWordHasEnglish(t *testing.T) {
	caretest.SoundScreens(t, screens, os.DirFS("."), "ruleset.go", "workbook_export.go", "insert_text.go", // patterns and content
		"盒", "瓶", "包", "袋", "支", compound, smallestUnit, approvalPrefix)
	var texts []string
	for _, r := range tables().rules {
		texts = append(texts, r.words)
	}
	for _, list := range [][]care.Coded{chart.Routes, chart.Forms, chart.SpecialMedicines, chart.AntibioticLevels} {
		for _, c := range list {
			texts = append(texts, c.Label)
		}
	}
	for _, choice := range chart.FrequencyChoices() {
		if f, plain := chart.FrequencyOf(choice.Code); plain {
			texts = append(texts, f.Label)
		}
	}
	caretest.HasEnglish(t, screens, texts...)
}
