package triage_test

import (
	"testing"

	rules "xiangyi/protocol/triage"
)

func TestTheWritersChartWaitsForWhoIsIll(t *testing.T) {
	for name, c := range map[string]struct {
		text   string
		taps   []string
		atOnce bool
		want   rules.Task
	}{
		"the writer":         {"我出冷汗手抖", nil, true, rules.Alarm},
		"seen by a relative": {"我妈说我出冷汗手抖", nil, true, rules.Alarm},
		"grave for anybody":  {"我妈突然嘴歪了，说不清话", nil, true, rules.Alarm},
		"a relative":         {"我妈出冷汗手抖", []string{"adult", "no"}, false, ""},
		"the card's owner":   {"我妈出冷汗手抖", []string{"no"}, false, rules.Alarm},
		"unanswered":         {"我妈出冷汗手抖", nil, false, rules.Alarm},
	} {
		t.Run(name, func(t *testing.T) {
			v := newVillage(t)
			v.openAdvice()
			v.Do(anna, "advice.edit-profile", in{"person": anna.ID, "traits": []string{"diabetes"}})
			asked := v.Do(anna, "advice.ask", in{"person": anna.ID, "text": c.text}).Asks
			if rang := len(v.alarms(t)) > 0; rang != c.atOnce {
				t.Fatalf("rang before any answer: %t", rang)
			}
			if c.taps != nil {
				for page := v.tap(asked, c.taps...); page.Question != ""; {
					page = v.tap(asked, "no")
				}
			}
			if got := v.opened(t); got != c.want {
				t.Errorf("opened %q, want %q", got, c.want)
			}
		})
	}
}
