package consult_test

import (
	"reflect"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/records/visit"
	"xiangyi/protocol/care/service/visits/consult"
)

func (r *regular) renewing(medicines ...string) form {
	in := r.basedOn("consult-document/" + r.document)
	in["medicines"] = medicines
	return in
}

func (r *regular) expectRepeat(who care.Actor, id care.ID, want bool) {
	r.t.Helper()
	if got := strings.Contains(r.shown(who, "consult.case", form{"case": id}), "重复"); got != want {
		r.t.Errorf("%s is warned of a repeat: %t, want %t", who.ID, got, want)
	}
}

func TestASecondRenewalIsPointedOutBeforePayment(t *testing.T) {
	r := newRegular(t) // a prescription for t1 waits to be collected
	son := r.son(care.ErrandConsult, care.ErrandResults)
	hers := r.do(r.station, patient, "consult.renew", r.renewing("t2"))
	r.county.Refused("renewal-open", son, "consult.renew", r.renewing("t1", "t2"))
	his := r.do(r.county, son, "consult.renew", r.renewing("t1"))
	r.expectRepeat(patient, hers, false)
	r.expectRepeat(son, his, true)
}

func TestRenewalsThatWereRequestedApartAreFlagged(t *testing.T) {
	r := newRegular(t)
	son := r.son(care.ErrandConsult, care.ErrandResults)
	r.station.Cut()
	hers := r.do(r.station, patient, "consult.renew", r.renewing("t2"))
	his := r.do(r.county, son, "consult.renew", r.renewing("t2"))
	r.expectRepeat(son, his, false)
	r.station.Restore()
	r.Settle()
	r.expectRepeat(son, his, true)
	r.expectRepeat(doctor, r.pay(hers), true)
}

func TestTheVillageDoctorSeesARepeatBeforeRenewing(t *testing.T) {
	r := newRegular(t)
	expect := func(want string) {
		t.Helper()
		page := caretest.Show[visit.Page](r.station, villageDoctor, "visit.new", care.AboutPerson{Person: patient.ID})
		if got := page.Orders.(*prescription.OrderForm).Renew[0].Repeat; got != want {
			t.Errorf("the medicine is marked %q, want %q", got, want)
		}
	}
	expect("已开未取")
	r.Advance(5 * 24 * time.Hour)
	expect("")
	r.do(r.station, patient, "consult.renew", r.renewing("t1"))
	expect("有网上续方在办")
}

func TestTheDoctorSeesThatARequestedMedicineWasStopped(t *testing.T) {
	r := newRegular(t)
	id := r.pay(r.do(r.station, patient, "consult.renew", r.renewing("t2")))
	warned := func() bool {
		return strings.Contains(r.shown(doctor, "consult.case", form{"case": id}), "已经停用")
	}
	if warned() {
		t.Error("warned of a current medicine")
	}
	r.do(r.station, villageDoctor, "taking.stop", form{"taking": "t2", "why": "肾功能下降"})
	if !warned() {
		t.Error("not warned of a stopped medicine")
	}
}

func TestTheFormMarksWhatWasJustRenewed(t *testing.T) {
	r := newRegular(t) // a prescription for t1 waits to be collected
	son := r.son(care.ErrandConsult, care.ErrandResults)
	expect := func(who care.Actor, want string) {
		t.Helper()
		body := caretest.Show[any](r.county, who, "consult.renew-form", form{"doctor": doctor.ID})
		got := ""
		for _, m := range reflect.ValueOf(body).FieldByName("Medicines").Interface().([]consult.UsualMedicine) {
			if m.Renewed {
				got += string(m.ID)
			}
		}
		if got != want {
			t.Errorf("marked as renewed: %q, want %q", got, want)
		}
	}
	expect(son, "t1")
	hers := r.do(r.station, patient, "consult.renew", r.renewing("t2"))
	expect(son, "t2t1")
	r.do(r.station, patient, "consult.cancel", form{"case": hers})
	r.Advance(4 * 24 * time.Hour)
	expect(patient, "")
}

func TestTheFormWarnsOfARenewalInFreeWords(t *testing.T) {
	for name, r := range map[string]*renewal{"list": newRegular(t).renewal, "no list": newRenewal(t, renewalDocumented)} {
		son := r.son(care.ErrandConsult, care.ErrandResults)
		expect := func(who care.Actor, want bool) {
			t.Helper()
			page := r.shown(who, "consult.renew-form", form{"doctor": doctor.ID})
			if got := strings.Contains(page, "可能重复了"); got != want {
				t.Errorf("%s: %s is warned: %t, want %t", name, who.ID, got, want)
			}
		}
		expect(son, false)
		hers := r.do(r.station, patient, "consult.renew", r.basedOn("consult-document/"+r.document))
		expect(son, true)
		r.station.Seed(care.RelationRef("bert", patient.ID), patient.ID, &care.Relation{
			Guardian: "bert", Ward: patient.ID, Errands: []care.Errand{care.ErrandBooking},
		})
		booker := r.register("bert", "1950-01-01")
		booker.For = patient.ID
		r.station.ShowRefused("not-asked", booker, "consult.renew-form", form{"doctor": doctor.ID})
		r.do(r.station, patient, "consult.cancel", form{"case": hers})
		expect(son, false)
	}
}
