package consult_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/care/service/education/advice"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/care/service/visits/triage"
	rules "xiangyi/protocol/triage"
)

// channels send a text as a resident does, and return the action's answer.
func (f *fixture) channels() map[string]func(care.Actor, string) care.Answer {
	for _, item := range []string{triage.Item, advice.Item} {
		f.county.Seed(care.ItemRef(item), "", &care.Item{State: care.ItemOnline})
	}
	f.county.Seed(appointment.FormKind.Ref("free"), "", &appointment.Form{
		Questions: []appointment.Question{{ID: "more", Text: "还有什么要说的", Type: appointment.Text}},
	})
	f.county.Seed(protocol.Ref{Kind: care.KindDepartment, ID: "c1-02"}, "", form{"org": "c1", "code": "02", "form": "free"})
	f.Settle()
	f.station.Cut()
	return map[string]func(care.Actor, string) care.Answer{
		"triage": func(who care.Actor, text string) care.Answer {
			return f.station.Do(who, "triage.describe", form{"text": text})
		},
		"advice": func(who care.Actor, text string) care.Answer {
			return f.station.Do(who, "advice.ask", form{"person": who.ID, "text": text})
		},
		"consultation": func(who care.Actor, text string) care.Answer {
			return f.station.Do(who, "consult.ask", request(form{"person": who.ID, "text": text}))
		},
		"pre-visit form": func(who care.Actor, text string) care.Answer {
			id := "booking-" + who.ID
			f.station.Seed(appointment.AppointmentKind.Ref(id), who.ID, &appointment.Appointment{
				Person: who.ID, Department: "c1-02", State: appointment.Booked,
			})
			return f.station.Do(who, "appointment.answer", form{"appointment": id, "question": "more", "value": text})
		},
	}
}

// outcome answers the questions that follow an action, yes to the nth, and describes what the resident met.
func (f *fixture) outcome(who care.Actor, answer care.Answer, yes int) (out string) {
	for n := 0; answer.Asks != ""; n++ {
		id, value, choice := answer.Asks, "no", ""
		question := caretest.Show[triage.ConfirmPage](f.station, who, "triage.question", form{"id": id}).Question
		if out += question + " "; n == yes {
			value, choice = "yes", map[string]string{screening.WhoQuestion: "child", screening.SignsQuestion: "exposure"}[question]
		}
		answer = f.station.Do(who, "triage.confirm", form{"id": id, "question": question, "value": value, "choice": choice})
	}
	f.station.Look(func(r protocol.Reader) error {
		alarms, err := care.All(r, care.AlarmKind, care.AlarmsByPerson.For(who.ID))
		if err != nil {
			return err
		}
		screenings, err := screening.Recent(r, who.ID)
		switch {
		case len(alarms) > 0:
			out += "emergency " + alarms[0].Value.Flag
		case len(screenings) > 0 && screenings[0].Value.State == screening.StateToday:
			out += "today"
		default:
			out += "later"
		}
		return err
	})
	return out
}

func TestOneTextHasOneUrgencyOnEveryChannel(t *testing.T) {
	parts := [][]string{
		{"", "医生你好，", "高血压十几年了，", "孩子两岁", "我妈", "去年"},
		strings.Fields(`发烧39度5 咳嗽两天 胸口疼出冷汗 经常吐血 头皮抠了结痂 掉头发特别厉害 被狗咬了 那玩意儿又作怪喽 不想活了
			右小腿又肿又疼 片子上的病灶看不见了 突然说不清话 拉肚子还吐 河豚为什么会让人中毒 血压190头痛 走路时胸口疼`),
		{"", "，怎么办", "，能吃布洛芬吗", "，平时饮食要注意什么", "，今天更厉害了"},
	}
	f, random, met := setUp(t), rand.New(rand.NewPCG(1, 2)), map[string]bool{}
	channels := f.channels()
	for n := range 48 {
		text := parts[0][random.IntN(len(parts[0]))] + parts[1][n%len(parts[1])] + parts[2][random.IntN(len(parts[2]))]
		birth, yes := fmt.Sprintf("%d-03-07", 1945+random.IntN(55)), random.IntN(4)
		outcomes := map[string][]string{}
		present := rules.Default().Assess(rules.Case{Text: text}).Present
		if !present {
			yes = -1
		}
		for name, send := range channels {
			who := f.register(care.ID(fmt.Sprintf("p%d-%s", n, name[:3])), birth)
			outcome := f.outcome(who, send(who, text), yes)
			if !present { // only triage and consultation show the screen then
				outcome = strings.TrimPrefix(outcome, "who signs ")
			}
			outcomes[outcome] = append(outcomes[outcome], name)
			for _, word := range []string{"now", "emergency", "today", "later"} {
				met[word] = met[word] || strings.Contains(outcome, word)
			}
		}
		if len(outcomes) != 1 {
			t.Errorf("%s, born %s: %v", text, birth, outcomes)
		}
	}
	for word, seen := range met {
		if !seen {
			t.Errorf("no text led to %q", word)
		}
	}
}

func TestOnlyAConfirmedDoubtClosesOnlineCare(t *testing.T) {
	const text = "一条小腿发硬发胀，粗了一圈，脚还麻"
	f := setUp(t)
	ask, input := f.channels()["consultation"], form{"doctor": doctor.ID}
	answer := ask(patient, text)
	f.Advance(screening.ConfirmWithin + time.Second)
	f.Chores()
	caretest.Show[any](f.station, patient, "consult.ask-form", input)
	if c := f.load(f.station, answer.About.ID); c.Outcome != "" {
		t.Fatalf("an unanswered doubt ended the case as %s", c.Outcome)
	}
	f.outcome(patient, answer, 1)
	if c := f.load(f.station, answer.About.ID); c.Outcome != "red-flag" {
		t.Errorf("a danger sign left the case %s", c.State)
	}
	f.station.ShowRefused("red-flag", patient, "consult.ask-form", input)
	if start := fmt.Sprintf("%+v", caretest.Show[any](f.station, patient, "consult.start", form{})); strings.Contains(start, "图文问诊") {
		t.Errorf("the first page still offers the form: %s", start)
	}
}
