package screening_test

import (
	"strings"
	"testing"

	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/triage"
)

func TestADescriptionLeadsToItsLifeSavingStep(t *testing.T) {
	for text, want := range map[string]string{
		"中暑晕倒了，身上很烫": "泼凉水",
		"热射病，叫不醒":    "泼凉水",
		"大太阳下干活抽搐了":  "泼凉水",
		"孩子中暑了，叫不醒":  "泼凉水",
		"上吊了，刚放下来":   "按压胸口",
		"上吊了，没有呼吸":   "按压胸口",
	} {
		for _, flag := range []string{screening.RedFlag(text), triage.Default().Assess(triage.Case{Text: text}).Flag} {
			if aid, _ := screen.FirstAidFor(flag); !strings.Contains(strings.Join(aid.Steps, " "), want) {
				t.Errorf("%s: %s lacks %s", text, flag, want)
			}
		}
	}
}
