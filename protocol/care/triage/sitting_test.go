package triage_test

import (
	"testing"

	"xiangyi/protocol/care"
)

func TestAQuestionWithoutAComplaintKeepsTheSittingsAnswers(t *testing.T) {
	const wine = "那还能喝点米酒不"
	v := newVillage(t)
	v.openAdvice()
	ask := func(text string) care.ID { return v.Do(anna, "advice.ask", in{"person": anna.ID, "text": text}).Asks }
	v.tap(ask("血压正常了，药可以停几天不"), "no", "no")
	for text, want := range map[string]bool{
		wine: false, "能吃鸡蛋不": false,
		"我妈能喝米酒不": true, "能给宝宝吃鸡蛋不": true, "头痛能喝米酒不": true, "人不对劲了，能喝米酒不": true,
	} {
		if got := ask(text) != ""; got != want {
			t.Errorf("%s: screen %t", text, got)
		}
	}
	v.world.Advance(care.ConfirmWithin / 2)
	v.tap(ask(cough), "child", "no")
	if ask(wine) == "" {
		t.Error("the answers held after another person appeared")
	}
}
