package consult_test

import (
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/service/medicines/prescription"
)

func (f *fixture) toldOfChange(who care.Actor) bool {
	steps := caretest.Show[parts.Waiting](f.county, who, parts.WaitingView, form{}).Steps
	return slices.ContainsFunc(steps, func(p parts.Pending) bool { return p.Path == "/taking/list" })
}

func TestDelegateWhoRenewsReadsTheListAndSetsReminders(t *testing.T) {
	f := setUp(t)
	son, id := f.son(care.ErrandConsult, care.ErrandResults), f.noteMedicine("氨氯地平片")
	f.do(f.county, son, "taking.remind", form{"taking": id, "shift": "usual"})
	for view, in := range map[protocol.ActionName]form{"taking.mine": {}, "taking.list": {}, "taking.one": {"taking": id}} {
		if his := f.shown(son, view, in); !strings.Contains(his, "氨氯地平") || strings.Contains(his, "taking.say") {
			t.Errorf("%s shows him %s", view, his)
		}
	}
	f.do(f.station, villageDoctor, "taking.stop", form{"taking": id, "why": "脚肿"})
	if !f.toldOfChange(son) || !f.toldOfChange(patient) {
		t.Errorf("he is told of the stop: %t; she: %t", f.toldOfChange(son), f.toldOfChange(patient))
	}
	his := f.shown(son, "taking.list", form{})
	if !strings.Contains(his, "不要再用了") || !strings.Contains(his, `"Unread":false`) {
		t.Errorf("his list is %s", his)
	}
	f.county.Refused("not-asked", son, "taking.acknowledge", form{})
}

func TestDelegateLearnsNothingOfAProtectedMedicine(t *testing.T) {
	f := setUp(t)
	son := f.son(care.ErrandConsult, care.ErrandResults)
	pages := func() string { return f.shown(son, "taking.mine", form{}) + f.shown(son, "taking.list", form{}) }
	without := pages()
	id := f.noteMedicine("依非韦伦片")
	if hers := f.shown(patient, "taking.list", form{}); !strings.Contains(hers, "依非韦伦") {
		t.Fatalf("her list is %s", hers)
	}
	if with := pages(); with != without {
		t.Errorf("his pages changed from %s to %s", without, with)
	}
	f.county.Refused("special", son, "taking.remind", form{"taking": id, "shift": "usual"})
	f.county.ShowRefused("special", son, "taking.one", form{"taking": id})
	f.do(f.station, verified(villageDoctor), "privacy.open-special", form{"person": patient.ID, "why": "接诊需要查看"})
	f.do(f.station, villageDoctor, "taking.stop", form{"taking": id, "why": "换药"})
	if f.toldOfChange(son) || !f.toldOfChange(patient) {
		t.Errorf("he is told of the stop: %t; she: %t", f.toldOfChange(son), f.toldOfChange(patient))
	}
}

func TestDelegateWhoOnlyReadsIsOfferedNoReminders(t *testing.T) {
	r := newRenewal(t, renewalReviewed)
	r.do(r.station, patient, prescription.Choose, form{"prescription": r.rx, "place": "v01"})
	r.do(r.station, villageDoctor, "prescription.hand-out", r.station.AtCounter(villageDoctor, r.slip()))
	offered := func(who care.Actor) bool {
		page := caretest.Show[prescription.ReadPage](r.county, who, "prescription.read", form{"prescription": r.rx})
		return page.State.Action != nil && page.State.Action.Href == "/taking"
	}
	if !offered(r.son(care.ErrandConsult, care.ErrandResults)) {
		t.Error("a relative who renews is offered no reminders")
	}
	reader := r.son(care.ErrandResults)
	if offered(reader) {
		t.Error("a relative who only reads is offered reminders")
	}
	r.county.ShowRefused("not-asked", reader, "taking.list", form{})
}
