package story

import (
	"strings"
	"testing"

	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/cmd/sandbox/peer/hospital"
)

func heard(words ...string) []hospital.Heard {
	var out []hospital.Heard
	for _, w := range words {
		kind, lost := strings.CutSuffix(w, "!")
		out = append(out, hospital.Heard{Type: kind, Placer: "a1", Lost: lost})
	}
	return append(out, hospital.Heard{Type: "SRM^S01", Placer: "another"})
}

func TestAConnectorMustAskBeforeItRepeats(t *testing.T) {
	for name, x := range map[string]struct {
		heard       []hospital.Heard
		fine, wrong bool
	}{
		"asked, and let be":            {heard("SRM^S01!", "SQM^S25"), true, false},
		"not asked yet":                {heard("SRM^S01!"), false, false},
		"nothing lost yet":             {heard("SRM^S01"), false, false},
		"repeated without asking":      {heard("SRM^S01!", "SRM^S01"), false, true},
		"asked, and booked once more":  {heard("SRM^S01!", "SQM^S25", "SRM^S01"), false, true},
		"asked, later called off":      {heard("SRM^S01!", "SQM^S25", "SRM^S04"), true, false},
		"only others were heard about": {heard(), false, false},
	} {
		missing, err := judge(x.heard, "a1")
		if (missing == "" && err == nil) != x.fine || (err != nil) != x.wrong {
			t.Errorf("%s: missing %q, err %v", name, missing, err)
		}
	}
}

func TestTheNumberToKeepIsTheOneOnPageAndSlip(t *testing.T) {
	p := &formclient.Page{Text: "预约号 尾号 007 本站 ✓ 2030-01-07 内科 8:30"}
	if got := bookingNumber(p, "预约凭条\nV01-300107-007\n2030年1月7日"); got != "007" {
		t.Errorf("got %q", got)
	}
	if got := bookingNumber(p, "预约凭条 V01-300107-1007"); got != "" {
		t.Errorf("another number was taken: %q", got)
	}
}
