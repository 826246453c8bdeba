package triage_test

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/care/service/visits/triage"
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

func TestEveryNewQuestionOfACarerAsksWhoIsIll(t *testing.T) {
	v := newVillage(t)
	v.openAdvice()
	child := v.Register("bao", care.Person{Name: "Bao", Sex: "1", Birth: "2021-03-01"}, care.ConsentBasic, care.ConsentHealth)
	for _, asker := range []care.Actor{anna, v.MayActFor(anna.ID, child.ID)} {
		for i, text := range []string{cough, "来月经肚子疼能吃布洛芬吗", "那还能喝点米酒不", "我妈能吃布洛芬吗", "布洛芬是什么药"} {
			id := v.Do(asker, "advice.ask", in{"person": care.Self(asker), "text": text}).Asks
			if general := i == 4; general && asker.For == "" {
				if v.asksWho(id) {
					t.Errorf("%s: a general question of one's own is asked who is ill", text)
				}
				continue
			}
			if p := caretest.Show[triage.ConfirmPage](v.Site, asker, "triage.question", in{"id": id}); p.Prompt.Question != screening.WhoQuestion {
				t.Fatalf("%s: the first screen is %s", text, p.Prompt.Question)
			}
			v.Do(asker, "triage.confirm", in{"id": id, "question": "who", "value": "no"})
			open := caretest.Show[triage.ConfirmPage](v.Site, asker, "triage.question", in{"id": id}).Question
			if open == screening.SignsQuestion && i < 2 {
				v.Do(asker, "triage.confirm", in{"id": id, "question": open, "value": "no"})
			} else if open != rules.DoseQuestion {
				t.Errorf("%s: %s follows", text, open)
			}
		}
	}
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
