package scripted

import (
	"strings"
	"testing"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/peer/hospital"
	"xiangyi/cmd/sandbox/stand"
)

func TestWhatIsMissingOnPaperIsNamed(t *testing.T) {
	r := stand.BloodCount(county.Cards()[0], "L1", hospital.UTF8)
	text := r.Service.Name + r.Reviewer.Name + "\n 标本无溶血、\n无凝块。血红蛋白偏低，建议复查。"
	for _, i := range r.Items {
		text += i.Name + " " + i.Value + "\n"
	}
	if err := Try(func() { ExpectReport(text, r) }); err != nil {
		t.Error(err)
	}
	if err := Try(func() { ExpectReport(strings.Replace(text, "108", "", 1), r) }); err == nil || !strings.Contains(err.Error(), "108") {
		t.Errorf("a missing value: %v", err)
	}
}
