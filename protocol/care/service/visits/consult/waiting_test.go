package consult_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/care/service/visits/payment"
)

// regular is a patient with two long-term medicines, a finished renewal whose medicine is ready, and a doctor whom she
// has seen and who has two sessions ahead.
type regular struct {
	*renewal
	sessions []care.ID
}

func newRegular(t *testing.T) *regular {
	r := &regular{renewal: newRenewal(t, renewalDocumented)}
	for _, item := range []string{appointment.Item, "exam", "report", "triage", "order", "advice", "lecture"} {
		r.county.Seed(care.ItemRef(item), "", &care.Item{State: care.ItemOnline})
	}
	r.county.Seed(care.OrganisationKind.Ref("c1"), "", &care.Organisation{Name: "示范县人民医院"})
	r.county.Seed(care.OrganisationKind.Ref("c2"), "", &care.Organisation{Name: "示范镇卫生院"})
	r.county.Seed(care.OrganisationKind.Ref("v01"), "", &care.Organisation{Name: "青石村卫生站", Site: "v01"})
	for id, name := range map[care.ID]string{doctor.ID: "曾内科", colleague.ID: "冼心管"} {
		r.county.Seed(care.StaffKind.Ref(id), "", &care.StaffMember{
			Name: name, Roles: care.Roles(care.CountyDoctor), Organisation: "c1", Department: "c1-03", Title: "231", Since: 2001,
		})
	}
	r.county.Seed(chart.MedicineKind.Ref("amlodipine"), "", &chart.Medicine{
		Generic: "氨氯地平片", Strength: "5mg", Unit: "mg", Piece: "片", Each: "5", Pack: 7, Most: "10", Fen: 500,
		Ingredients: []string{"amlodipine"}, Routes: []string{"1"},
	})
	r.county.Seed(payment.SettingsRef, "", &payment.Settings{
		Methods: []billing.PayMethod{billing.PayWeChat, billing.PayAlipay, billing.PayUnionPay, billing.PayECNY},
	})
	r.Settle()
	r.advance(renewalReviewed)
	r.do(r.county, doctor, "consult.close", form{"case": r.id})
	r.do(r.station, patient, prescription.Choose, form{"prescription": r.rx, "place": "v01"})
	r.takes("t1", "氨氯地平片", 28, 3)
	r.takes("t2", "二甲双胍片", 28, 5)

	r.county.Seed(protocol.Ref{Kind: protocol.KindFollow, ID: "v01.c1"}, "", &protocol.Follow{Site: "v01", Scope: care.CampusScope("c1")})
	scheduler := caretest.Staff("s1", care.Scheduler)
	r.do(r.county, scheduler, "appointment.allot", appointment.AllotInput{Department: "c1-03", Site: "v01", Share: 80, Before: 60})
	for _, days := range []int{3, 5} {
		r.sessions = append(r.sessions, r.do(r.county, scheduler, "appointment.open", appointment.OpenInput{
			Doctor: doctor.ID, Department: "c1-03", Date: r.day(days).Format(time.DateOnly),
			From: "08:00", To: "11:30", Minutes: 10, Places: 1, Fee: "20",
		}))
	}
	r.visited("seen", appointment.Seen, "c1", doctor.ID, r.day(-40).Add(9*time.Hour))
	return r
}

func (r *regular) day(from int) time.Time {
	y, m, d := r.Now().In(care.Zone).Date()
	return time.Date(y, m, d+from, 0, 0, 0, 0, care.Zone)
}

// takes adds a medicine whose last day is some days ahead.
func (r *regular) takes(id care.ID, name string, days, until int) {
	r.station.Seed(chart.MedicationStatementKind.Ref(id), patient.ID, &chart.MedicationStatement{
		Person: patient.ID, Name: name, Amount: "1 片", Dosage: chart.Dosage{Often: chart.Frequencies[0].Code, Days: days},
		Until: r.day(until).Format(time.DateOnly), At: r.day(until - days),
	})
	r.Settle()
}

func (r *regular) visited(id care.ID, state appointment.State, org, by care.ID, at time.Time) {
	r.station.Seed(appointment.AppointmentKind.Ref(id), patient.ID, &appointment.Appointment{
		Person: patient.ID, State: state, Org: org, Department: "c1-03", Doctor: by, Session: "other", Start: at, End: at,
	})
	r.Settle()
}

func (r *regular) waiting(who care.Actor) []parts.Pending {
	return caretest.Show[parts.Waiting](r.station, who, parts.WaitingView, form{}).Steps
}

func TestHomeLeadsWithMedicineAndNeverNamesAProtectedOne(t *testing.T) {
	r := newRegular(t)
	r.station.Cut()
	first := r.waiting(patient)[0]
	if first.Subject != "氨氯地平片" || len(first.Code) != 4 || first.Place != "青石村卫生站" {
		t.Errorf("home begins with %+v", first)
	}
	topics := func() string {
		return fmt.Sprint(caretest.Show[appointment.Notices](r.station, patient, "appointment.notices", form{}).List.Items)
	}
	if got := topics(); !strings.Contains(got, "氨氯地平片") || !strings.Contains(got, "10.00") && !strings.Contains(got, "1000") ||
		strings.Contains(got, "自助机") {
		t.Errorf("the notices lack the medicine or the amount, or send the reader elsewhere: %s", got)
	}

	// The same prescription, with a medicine that points to a protected disease.
	const protected = "依非韦伦片"
	var p chart.Prescription
	r.station.Look(func(rd protocol.Reader) (err error) {
		p, _, err = care.Read(rd, chart.PrescriptionKind, r.rx)
		return err
	})
	p.Lines[0].Name = protected
	r.station.Seed(chart.PrescriptionKind.Ref(r.rx), patient.ID, &p)
	r.takes("t3", protected, 28, 9)
	for page, shown := range map[string]string{
		"home":          fmt.Sprint(r.waiting(patient)),
		"notices":       topics(),
		"prescriptions": fmt.Sprint(caretest.Show[prescription.MinePage](r.station, patient, "prescription.mine", form{})),
		"renewal":       fmt.Sprint(caretest.Show[any](r.station, patient, "consult.renewal", form{})),
	} {
		if strings.Contains(shown, protected) {
			t.Errorf("%s names a protected medicine: %s", page, shown)
		}
	}
}

func TestTomorrowsBookingPrecedesAFeeThatCanWait(t *testing.T) {
	r := newRegular(t)
	later := r.day(1).Add(15 * time.Hour)
	r.station.Seed(appointment.AppointmentKind.Ref("later"), patient.ID, &appointment.Appointment{
		Person: patient.ID, State: appointment.Booked, Org: "c1", Department: "c1-03", Doctor: doctor.ID, Session: "other",
		Start: later, End: later, Fee: new(care.Fen(500)), Turn: 7,
	})
	r.visited("tomorrow", appointment.Booked, "c1", doctor.ID, r.day(1).Add(9*time.Hour))
	steps := r.waiting(patient)
	tomorrow := slices.IndexFunc(steps, func(p parts.Pending) bool { return p.Path == "/appointment/mine/tomorrow" })
	fee := slices.IndexFunc(steps, func(p parts.Pending) bool { return p.Path == "/payment/order/appointment.later" })
	booking := slices.IndexFunc(steps, func(p parts.Pending) bool { return p.Booked && p.Turn == "07" })
	if tomorrow < 0 || booking < tomorrow || fee < booking {
		t.Errorf("home has %+v", steps)
	}
}

func TestHomeLeadsWithABookingThatTheHospitalChanged(t *testing.T) {
	r := newRegular(t)
	r.visited("sooner", appointment.Booked, "c1", doctor.ID, r.day(2))
	r.station.Seed(appointment.AppointmentKind.Ref("moved"), patient.ID, &appointment.Appointment{
		Person: patient.ID, State: appointment.Booked, Org: "c1", Department: "c1-03", Doctor: doctor.ID, Session: "other",
		Start: r.day(5), End: r.day(5), Reason: "医院另排了时间或医生，请核对",
	})
	r.Settle()
	if steps := r.waiting(patient); len(steps) < 3 || steps[0].Path != "/appointment/mine/moved" {
		t.Errorf("home lists %+v", steps)
	}
}

func TestHomeShowsARelativeOnlyTheirErrands(t *testing.T) {
	r := newRegular(t)
	r.visited("next", appointment.Booked, "c1", doctor.ID, r.day(2).Add(8*time.Hour))
	son := r.register("son", "1980-01-01")
	r.station.Seed(care.RelationRef(son.ID, patient.ID), patient.ID, &care.Relation{
		Guardian: son.ID, Ward: patient.ID, Errands: []care.Errand{care.ErrandBooking},
	})
	son.For = patient.ID
	if steps := r.waiting(son); len(steps) != 1 || !steps[0].Booked {
		t.Errorf("a relative who only books sees %+v", steps)
	}
}

func TestRenewalNeedsNoTextWhenMedicinesAreTicked(t *testing.T) {
	r := newRegular(t)
	r.takes("t4", "阿莫西林胶囊", 5, -10)
	in := r.basedOn("consult-document/" + r.document)
	in["text"], in["feeling"] = "", "unwell"
	for _, ticked := range [][]string{{"t4"}, {"t1", "unknown"}} { // a finished short course, and nothing of hers
		in["medicines"] = ticked
		r.station.Refused("not-renewable", patient, "consult.renew", in)
	}
	in["medicines"], in["agreed"] = []string{"t1", "t2"}, false
	r.station.Refused("terms-not-agreed", patient, "consult.renew", in)
	in["agreed"] = true
	id := r.pay(r.do(r.station, patient, "consult.renew", in))
	page := r.page(r.county, doctor, id)
	named := slices.ContainsFunc(page.Items, func(e consult.TimelineItem) bool { return e.Text == "二甲双胍片、氨氯地平片" })
	if !named || !page.Urgent {
		t.Errorf("the doctor reads %+v, urgent %t", page.Items, page.Urgent)
	}
}

func TestBookingTellsOfClashesAndOfTheOwnSlot(t *testing.T) {
	r := newRegular(t)
	r.visited("other", appointment.Booked, "c2", colleague.ID, r.day(3).Add(8*time.Hour))
	slot := func(clock string) care.ID { return r.sessions[0] + care.ID("."+clock+".1") }
	for clock, want := range map[string]int{"0800": 1, "0950": 1, "1000": 0} {
		page := caretest.Show[appointment.OfferPage](r.station, patient, "appointment.offer", form{"slot": slot(clock)})
		if len(page.Clashes) != want {
			t.Errorf("%s clashes with %+v, want %d", clock, page.Clashes, want)
		}
	}
	times := caretest.Show[appointment.Times](r.station, patient, "appointment.slots", form{"session": r.sessions[0]}).List.Items
	if !slices.IsSortedFunc(times, func(a, b appointment.SlotRow) int { return a.Start.Compare(b.Start) }) {
		t.Errorf("the times are out of order: %v", times)
	}
	free := times[slices.IndexFunc(times, func(s appointment.SlotRow) bool { return s.Offer == appointment.OfferBook })]
	booking := form{"slot": slot(free.Start.In(care.Zone).Format("1504"))}
	r.do(r.station, patient, "appointment.book", booking)
	r.station.Refused(care.AlreadyDone, patient, "appointment.book", booking)
	r.station.Refused("slot-gone", r.register("bert", "1950-01-01"), "appointment.book", booking)
	if clashing := slices.DeleteFunc(r.waiting(patient), func(p parts.Pending) bool { return !p.Clash }); len(clashing) != 2 {
		t.Errorf("home marks %+v", clashing)
	}
}

func TestADoctorsEndingReachesPatientAndRelativeAtHome(t *testing.T) {
	for cause, want := range map[string]string{"emergency": "马上去医院", "changed": "看医生的建议"} {
		r := newRegular(t)
		son := r.son(care.ErrandConsult, care.ErrandResults)
		id := r.pay(r.do(r.county, son, "consult.renew", r.renewing("t2")))
		r.do(r.county, doctor, "consult.terminate", form{"case": id, "cause": cause, "text": "请来医院"})
		for _, who := range []care.Actor{patient, son} {
			if home := r.shown(who, parts.WaitingView, nil); !strings.Contains(home, want) {
				t.Errorf("%s: the home page of %s lacks %s", cause, who.ID, want)
			}
		}
	}
}

func TestHomeShowsARenewalThatWaitsForTheDoctor(t *testing.T) {
	expect := func(r *renewal, who care.Actor, want bool) {
		t.Helper()
		if got := strings.Contains(r.shown(who, parts.WaitingView, nil), "续方正在办"); got != want {
			t.Errorf("%s sees the renewal: %t, want %t", who.ID, got, want)
		}
	}
	r := newRenewal(t, renewalDocumented)
	id := r.pay(r.do(r.station, patient, "consult.renew", r.basedOn("consult-document/"+r.document)))
	expect(r, patient, true)
	expect(r, r.son(care.ErrandConsult, care.ErrandResults), false)
	r.accept(id)
	expect(r, patient, true)
	expect(newRenewal(t, renewalReviewed), patient, false)
}
