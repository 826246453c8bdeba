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

func TestTheSittingsPatientIsProposedForANewText(t *testing.T) {
	v := newVillage(t)
	v.openAdvice()
	ask := func(text string) care.ID { return v.Do(anna, "advice.ask", in{"person": anna.ID, "text": text}).Asks }
	expect := func(text, want string) {
		t.Helper()
		if got := v.screening(ask(text)).Prompt.Question; got != want {
			t.Errorf("%s: the first screen is %s, want %s", text, got, want)
		}
	}
	expect("头痛两天", care.WhoQuestion)
	v.tap(ask("血压正常了，药可以停几天不"), "no", "no")
	expect("腰疼两天", care.SignsQuestion)
	expect("我妈腰疼两天", care.WhoQuestion)
	v.tap(ask(cough), "child", "no")
	expect("牙疼两天", care.WhoQuestion)
}

func TestMyselfIsTheLastAnswerForATextAboutARelative(t *testing.T) {
	v := newVillage(t)
	v.openAdvice()
	for text, want := range map[string]string{"孙子发烧两天": "other", "老伴咳嗽三天": "other", "发烧两天": ""} {
		id := v.Do(anna, "advice.ask", in{"person": anna.ID, "text": text}).Asks
		if first := v.screening(id).Prompt.Options[0]; first.Choice != want {
			t.Errorf("%s: the first answer is %s", text, first.Label.ZH)
		}
	}
}
