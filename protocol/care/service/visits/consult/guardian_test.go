package consult_test

import (
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

// mother registers a child without a number and its mother, and returns her as she acts for it.
func (f *fixture) mother(sms bool) care.Actor {
	child := care.Person{Name: "小禾", Sex: "2", Birth: f.Now().AddDate(-6, 0, 0).Format("2006-01-02")}
	child.Vouched, child.Document.Number = villageDoctor.ID, "990101202001010020"
	f.station.Register("child", child, care.ConsentBasic, care.ConsentHealth)
	p := care.Person{Name: "Cora", Sex: "2", Birth: "1990-01-01", Document: care.Document{Number: "990101199001010020"}}
	p.Phone, p.Notices.SMS = "13800138002", sms
	mother := f.station.Register("cora", p, care.ConsentBasic, care.ConsentHealth)
	f.station.Seed(care.RelationRef("cora", "child"), "child", &care.Relation{Guardian: "cora", Ward: "child", Relation: "52"})
	f.Settle()
	mother.For = "child"
	return mother
}

// texted lists what goes to a person by SMS.
func (f *fixture) texted(person care.ID) (texts []string) {
	f.county.Look(func(r protocol.Reader) error {
		all, err := care.All(r, care.NoticeKind, care.NoticesByPerson.For(person))
		for _, n := range all {
			if n.Value.SMS {
				texts = append(texts, n.Value.Text)
			}
		}
		return err
	})
	return texts
}

func TestMotherIsToldOfTheAnswerAboutHerChild(t *testing.T) {
	f := setUp(t)
	mother := f.mother(true)
	id := f.do(f.county, mother, "consult.ask", request(form{"person": "child"}))
	f.accept(f.pay(id))
	f.do(f.county, doctor, "consult.send", form{"case": id, "text": "请今天带孩子来"})
	if got := f.texted(mother.ID); strings.Count(strings.Join(got, ""), "问诊有新消息") != 1 {
		t.Errorf("she is texted %q", got)
	}
	mother.For = ""
	for _, view := range []protocol.ActionName{"triage.todo", "consult.mine", "appointment.notices"} {
		if hers := f.shown(mother, view, nil); !strings.Contains(hers, "/consult/case/"+string(id)) {
			t.Errorf("her own %s omits the answer: %s", view, hers)
		}
	}
}

func TestMotherIsToldOfEachLaterReply(t *testing.T) {
	f := setUp(t)
	mother := f.mother(true)
	id := f.accept(f.pay(f.do(f.county, mother, "consult.ask", request(form{"person": "child"}))))
	say := func(who care.Actor, text, as string) {
		f.do(f.county, who, "consult.send", form{"case": id, "text": text, "as": as})
	}
	for i, step := range []struct {
		before func()
		as     string
		want   int
	}{
		{func() {}, "", 1},
		{func() {}, "", 1}, // the first is still unread
		{func() { f.readAll(f.county, mother, id) }, "", 2},
		{func() { say(mother, "好的", "") }, "", 3},
		{func() { f.Advance(time.Hour) }, "", 4},
		{func() {}, "advice", 5},
	} {
		f.Advance(time.Minute)
		step.before()
		say(doctor, "请今天带孩子来", step.as)
		if got := strings.Count(strings.Join(f.texted(mother.ID), ""), "问诊有新消息"); got != step.want {
			t.Fatalf("after reply %d she has %d messages, want %d", i, got, step.want)
		}
	}
}

func TestDelegatesOwnListsOmitThePatientsOwnCase(t *testing.T) {
	f := setUp(t)
	son := f.son(care.ErrandBooking, care.ErrandConsult, care.ErrandResults)
	id := f.accept(f.pay(f.do(f.county, patient, "consult.ask", request(nil))))
	f.do(f.county, doctor, "consult.send", form{"case": id, "text": "多喝水"})
	if got := f.notices(son.ID); len(got) != 0 {
		t.Errorf("he is told %q", got)
	}
	son.For = ""
	for _, view := range []protocol.ActionName{"triage.todo", "consult.mine", "appointment.notices"} {
		if his := f.shown(son, view, nil); strings.Contains(his, string(id)) {
			t.Errorf("his own %s has her case: %s", view, his)
		}
	}
}

func TestOnePressTurnsOnTheRelativesOwnSMS(t *testing.T) {
	f := setUp(t)
	son := f.son(care.ErrandConsult, care.ErrandResults)
	id := f.accept(f.pay(f.do(f.county, son, "consult.ask", request(nil))))
	if offer := f.page(f.county, son, id).SMS; !offer.NoRoute || offer.On {
		t.Errorf("without a provider the page has %+v", offer)
	}
	f.county.OpenSMSRoute()
	offer := f.page(f.county, son, id).SMS
	if offer.On || len(offer.Consent) == 0 {
		t.Fatalf("before he agrees the page has %+v", offer)
	}
	if hers := f.page(f.county, patient, id).SMS; !hers.NoNumber {
		t.Errorf("the patient has no number, and her page has %+v", hers)
	}
	if staff := f.page(f.county, doctor, id).SMS; staff != nil {
		t.Errorf("the doctor's page has %+v", staff)
	}
	f.county.Refused("form-changed", son, "identity.turn-on-sms", form{})
	f.do(f.county, son, "identity.turn-on-sms", form{offer.Button.Fields[1].Name: offer.Button.Fields[1].Value})
	if offer := f.page(f.county, son, id).SMS; !offer.On {
		t.Errorf("after the press the page has %+v", offer)
	}
	f.do(f.county, doctor, "consult.send", form{"case": id, "text": "多喝水"})
	if got := f.texted(son.ID); len(got) != 1 {
		t.Errorf("he is texted %q", got)
	}
}

func TestMotherTurnsOnSMSAndFindsTheAnswerOnHerPhone(t *testing.T) {
	browser := webtest.Browser(t, 800, 600)
	for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
		f := setUp(t)
		f.county.OpenSMSRoute()
		mother := f.mother(false)
		id := f.accept(f.pay(f.do(f.county, mother, "consult.ask", request(form{"person": "child"}))))
		sites := pagetest.Sites{Services: serviceregistry.Services(), Station: f.station, County: f.county, Now: f.Now}
		sites.Names = []string{"小禾", "咳嗽三天", "请今天带孩子来"}
		b := sites.Serve(t, browser, pagetest.On(care.Phone, lang), mother)
		b.Open("/consult/case/" + string(id))
		b.Check("folded", "想收短信通知？点这里", "Get text messages")
		b.Await(`!document.querySelector('#sms > summary').click()`)
		b.Check("offer", "还没开短信", "Text messages are off")
		b.Press(`[action="/do/identity.turn-on-sms"] button`)
		b.Check("on", "会发短信告诉您", "We will text you")
		b.Open("/") // the open case would mark the answer as read

		f.do(f.county, doctor, "consult.send", form{"case": id, "text": "请今天带孩子来"})
		mother.For = ""
		b = sites.Serve(t, browser, pagetest.On(care.Phone, lang), mother)
		b.Open("/consult/mine")
		b.Check("mine", "小禾", "小禾")
		b.Open("/triage/todo")
		b.Check("todo", "看医生的回复", "小禾")

		b = sites.Serve(t, browser, pagetest.On(care.Kiosk, lang), mother)
		b.Open("/")
		if !b.Has(`.buttons.family [name=back][value="/consult/case/` + string(id) + `"]`) {
			t.Error("the kiosk's button does not lead to the reply")
		}
	}
}
