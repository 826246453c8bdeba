package consult_test

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/visits/consult"
)

func inviteWith(changes form) func(*tele) error {
	return func(f *tele) error { return f.invite(changes) }
}

func opineWith(changes form) func(*tele) error {
	return func(f *tele) error { return f.accepted().opine(doctor, changes) }
}

func (f *tele) withLapsed(who care.Actor) *tele {
	f.papers(who.ID, care.Paper{Sort: care.Qualification, From: "2010-01-01", Until: "2020-01-01"})
	f.Settle()
	return f
}

var teleRules = []struct {
	rule string
	want protocol.Code
	try  func(*tele) error
}{
	{"R-70 no signature", "no-written-consent", inviteWith(form{"hand": ""})},
	{"R-70 text instead of strokes", "no-written-consent", inviteWith(form{"hand": "同意"})},
	{"R-70 no signer", "signer-missing", inviteWith(form{"relation": ""})},
	{"R-70 unnamed guardian", "text-missing", inviteWith(form{"relation": "guardian"})},
	{"R-70 child signs", "guardian-needed", func(f *tele) error {
		return f.invite(form{"person": f.register("kid", f.Now().AddDate(-5, 0, 0).Format(time.DateOnly)).ID})
	}},
	{"R-70 no hospital", "no-agreement", inviteWith(form{"organisation": ""})},
	{"R-70 no agreement", "no-agreement", inviteWith(form{"organisation": "c2"})},
	{"R-70 expired agreement", "no-agreement", func(f *tele) error { return f.agreeUntil("2021-01-01").invite(nil) }},
	{"R-70 ended before scheduling", "no-agreement", func(f *tele) error { return f.requested().agreeUntil("2021-01-01").schedule(nil) }},
	{"R-70 ended before acceptance", "no-agreement", func(f *tele) error {
		return f.scheduled().agreeUntil("2021-01-01").step(verified(doctor), "accept")
	}},
	{"R-70 another hospital's centre", "other-hospital", func(f *tele) error {
		f.employ(centre, "c2")
		return f.requested().schedule(nil)
	}},
	{"R-71 closed unsigned", "not-signed", func(f *tele) error { return f.drafted().step(doctor, "close") }},
	{"R-71 opinion by another", "not-responsible", func(f *tele) error { return f.accepted().opine(colleague, nil) }},
	{"R-71 signed by another", "not-responsible", func(f *tele) error { return f.drafted().signOpinion(colleague) }},
	{"R-71 decision on a draft", "not-signed", func(f *tele) error { return f.drafted().step(villageDoctor, "follow-on", f.decision("plan")) }},
	{"R-71 expert decides", "role", func(f *tele) error { return f.advised().step(doctor, "follow-on", f.decision("plan")) }},
	{"R-71 expert writes a note", "not-inviter", func(f *tele) error { return f.accepted().step(doctor, "note", conclusion(f.id)) }},
	{"R-71 expert refers", "not-inviter", func(f *tele) error {
		_, err := f.county.Try(doctor, "referral.write", referralFrom(f.advised().id))
		return err
	}},
	{"R-71 another station decides", "not-inviter", func(f *tele) error {
		other := f.employ(caretest.Staff("vd2", care.Doctor), "v02")
		f.county.StateReason(other, patient.ID)
		_, err := f.county.Try(other, "consult.follow-on", f.advised().decision("plan"))
		return err
	}},
	{"R-71 decision signed by another", "not-author", func(f *tele) error {
		id := f.do(f.station, villageDoctor, "consult.follow-on", f.advised().decision("plan"))
		return f.signAt(f.station, f.employ(caretest.Staff("vd2", care.Doctor), "v01"), consult.KindDecision, id)
	}},
	{"R-71 opinion dismissed", "decision-needed", func(f *tele) error { return f.advised().step(villageDoctor, "acknowledge", form{"text": "已阅"}) }},
	{"R-72 signed opinion changed", "case-closed", func(f *tele) error { return f.advised().opine(doctor, nil) }},
	{"R-72 unqualified requester", "no-qualification", func(f *tele) error { return f.withLapsed(villageDoctor).invite(nil) }},
	{"R-72 unqualified lead", "no-qualification", func(f *tele) error { return f.requested().withLapsed(doctor).schedule(nil) }},
	{"R-72 unqualified guest", "no-qualification", func(f *tele) error { return f.requested().withLapsed(colleague).schedule(nil) }},
	{"R-72 lapsed before signing", "no-qualification", func(f *tele) error { return f.drafted().withLapsed(doctor).signOpinion(doctor) }},
	{"R-72 images not judged", "image-quality", func(f *tele) error { return f.accepted().withPhoto().opine(doctor, nil) }},
	{"R-72 images not received", "image-pending", func(f *tele) error { return f.accepted().withPhoto().opine(doctor, form{"quality": "adequate"}) }},
	{"R-72 image after the draft", "images-changed", func(f *tele) error { return f.drafted().withPhoto().signOpinion(doctor) }},
	{"R-03 guest not verified", "assurance", func(f *tele) error { return f.scheduled().step(colleague, "attend") }},
	{"R-03 guest speaks first", "not-participant", func(f *tele) error { return f.accepted().step(colleague, "send", form{"text": "同意"}) }},
	{"F7.11.a no assessment", "text-missing", inviteWith(form{"purpose": " "})},
	{"F7.11.b no description", "text-missing", inviteWith(form{"illness": ""})},
	{"F7.11.b no diagnosis", "text-missing", inviteWith(form{"diagnosis": ""})},
	{"F7.11.b no treatment", "text-missing", inviteWith(form{"treatment": ""})},
	{"F7.11.b duplicate", "case-open", func(f *tele) error { return f.requested().invite(nil) }},
	{"F7.11.c past time", "time-wrong", func(f *tele) error { return f.requested().schedule(form{"start": f.Now().Add(-time.Hour)}) }},
	{"F7.11.c change without reason", "text-missing", func(f *tele) error { return f.scheduled().schedule(nil) }},
	{"F7.11.c rejection without reason", "text-missing", func(f *tele) error { return f.requested().step(centre, "reject") }},
	{"F7.11.d not invited", "not-participant", func(f *tele) error { return f.requested().step(verified(colleague), "attend") }},
	{"F7.11.e no diagnosis", "text-missing", opineWith(form{"diagnosis": ""})},
	{"F7.11.e no plan", "text-missing", opineWith(form{"plan": ""})},
	{"C4.a.2 capability off", "not-enabled", func(f *tele) error {
		f.county.Seed(care.TerminalKind.Ref("t1"), "", &care.Terminal{Site: "v01"})
		f.Settle()
		return f.invite(nil)
	}},
}

func TestTeleconsultRulesAreRefused(t *testing.T) {
	for _, c := range teleRules {
		t.Run(c.rule, func(t *testing.T) {
			f := setUpTele(t)
			f.county.StateReason(colleague, patient.ID) // so that the case's own rules decide
			err := c.try(f)
			if refusal, ok := protocol.AsRefusal(err); !ok || refusal.Code != c.want {
				t.Errorf("got %v, want %s", err, c.want)
			}
		})
	}
}
