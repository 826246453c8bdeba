package triage_test

import (
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/riskassessment"
	"xiangyi/protocol/care/service/visits/triage"
	rules "xiangyi/protocol/triage"
)

const (
	adultHomeCare = "多喝水，多吃菜"
	noHomeCare    = "没有给孩子和孕产妇写的调养建议"
)

func TestHomeCareFitsTheGroup(t *testing.T) {
	for _, c := range []struct{ text, group, want string }{
		{"便秘", "adult", adultHomeCare},
		{"便秘", "child", noHomeCare},
		{"便秘", "infant", noHomeCare},
		{"便秘", "maternal", noHomeCare},
		{"尿布疹", "child", "勤换尿布"},
		{"被狗咬了", "child", "用肥皂和流水洗"},
	} {
		v := newVillage(t)
		described := v.Do(anna, "triage.describe", in{"text": c.text})
		v.tap(described.Asks, "other", c.group)
		p := v.finish(described.About.ID)
		if !slices.ContainsFunc(p.Cards, func(card riskassessment.Card) bool { return strings.Contains(card.Advice.ZH, c.want) }) {
			t.Errorf("%s, %s: %+v lacks %s", c.text, c.group, p.Cards, c.want)
		}
	}
}

func TestHomeCareFitsTheAgeInTheChart(t *testing.T) {
	v := newVillage(t)
	who := v.ward("ward", 1)
	id := v.Do(who, "triage.describe", in{"text": "便秘"}).About.ID
	v.Do(who, "triage.answer", in{"id": id, "question": "who", "value": rules.No})
	v.Do(who, "triage.answer", in{"id": id, "question": "signs", "value": rules.No})
	p := caretest.Show[triage.AssessmentPage](v.Site, who, "triage.assessment", in{"id": id})
	if len(p.Cards) != 1 || !strings.Contains(p.Cards[0].Advice.ZH, noHomeCare) {
		t.Errorf("a one-year-old gets %+v", p.Cards)
	}
}
