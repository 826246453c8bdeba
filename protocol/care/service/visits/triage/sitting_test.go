package triage_test

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/care/service/visits/triage"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
	rules "xiangyi/protocol/triage"
)

func (v *village) asksWho(id care.ID) bool {
	return id != "" && v.screening(id).Question == screening.WhoQuestion
}

func TestTheSignsReturnOnlyForANewSymptom(t *testing.T) {
	for _, who := range []string{"no", "child"} {
		v := newVillage(t)
		v.openAdvice()
		ask := func(text string) care.ID { return v.Do(anna, "advice.ask", in{"person": anna.ID, "text": text}).Asks }
		v.tap(ask(cough), who, "no")
		for text, want := range map[string]bool{
			"那还能喝点米酒不": false, "能吃鸡蛋不": false, "不记得今天吃没吃药，再吃一片行吗": false, "药忘了吃，能不能补": false,
			"头痛能喝米酒不": true, "人不对劲了，能喝米酒不": true, "他没声了怎么办": true,
		} {
			id := ask(text)
			if got := v.asksWho(id) && v.tap(id, who).Question == screening.SignsQuestion; got != want {
				t.Errorf("%s, %s: signs %t", who, text, got)
			}
		}
	}
}

func TestAGeneralQuestionIsAnsweredFirstWithTheSignsOneTapAway(t *testing.T) {
	v := newVillage(t)
	v.openAdvice()
	for _, text := range []string{"我妈能吃布洛芬吗", "感冒了能不能吃鸡蛋", "血压正常了降压药能停不", "医保咋报销"} {
		if v.Do(anna, "advice.ask", in{"person": anna.ID, "text": text}).Asks != "" {
			t.Errorf("%s: a question comes before the answer", text)
		}
	}
	b := v.serve(t, webtest.Browser(t, 800, 600), pagetest.ElderKiosk(), anna)
	b.Open("/advice")
	b.submit("text", "血压多少算正常")
	b.Check("answer", "140/90", "")
	b.Press("[href^='/triage/confirm/']")
	b.fits("offered-signs", "药吃多吃错", "")
	b.Press(answer("exposure"))
	if got := v.opened(t); got != rules.Alarm {
		t.Errorf("a tick opens %q", got)
	}
}

func TestOnlyAPlainlyOwnComplaintSkipsWhoIsIll(t *testing.T) {
	v := newVillage(t)
	young := v.Register("mei", care.Person{Name: "Mei", Sex: "2", Birth: "1998-03-01"}, care.ConsentBasic, care.ConsentHealth)
	first := func(who care.Actor, said in) (care.ID, string) {
		id := v.Do(who, "triage.describe", said).Asks
		return id, caretest.Show[triage.ConfirmPage](v.Site, who, "triage.question", in{"id": id}).Prompt.Question
	}
	for name, c := range map[string]struct {
		who  care.Actor
		said in
	}{
		"a woman who may be pregnant": {young, in{"text": cough}},
		"a relative":                  {anna, in{"text": "老伴咳嗽三天"}},
		"a picture":                   {anna, in{"symptom": "cough"}},
	} {
		if _, question := first(c.who, c.said); question != screening.WhoQuestion {
			t.Errorf("%s: %s comes first", name, question)
		}
	}
	id, question := first(anna, in{"text": cough})
	if question != screening.SignsQuestion {
		t.Errorf("her own complaint: %s comes first", question)
	}
	v.tap(id, "no", "no")
	if _, question := first(anna, in{"text": cough}); question != screening.WhoQuestion {
		t.Errorf("a second complaint in the sitting: %s comes first", question)
	}
}

func TestMyselfIsTheLastAnswerForATextAboutARelative(t *testing.T) {
	v := newVillage(t)
	v.openAdvice()
	for text, want := range map[string]string{"孙子发烧两天": "other", "老伴咳嗽三天": "other", "发烧两天": ""} {
		id := v.Do(anna, "advice.ask", in{"person": anna.ID, "text": text}).Asks
		page := caretest.Show[triage.ConfirmPage](v.Site, anna, "triage.question", in{"id": id, "who": true})
		if first := page.Prompt.Options[0]; first.Choice != want {
			t.Errorf("%s: the first answer is %s", text, first.Label.ZH)
		}
	}
}
