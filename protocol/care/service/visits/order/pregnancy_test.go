package order_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/visits/order"
)

func (f *fixture) recordPregnancy(status chart.PregnancyStatus) {
	f.station.Do(village, "identity.pregnancy", form{"person": anna.ID, "status": status})
	f.Settle()
}

func (f *fixture) bookedXray() care.ID {
	id := f.order(f.station, anna, xray)
	f.must(f.sign(doctor, id))
	f.must(f.pay(id))
	f.event(id, order.EventAccepted)
	return id
}

func TestLaterPregnancyVoidsAnEarlierAssessment(t *testing.T) {
	f := setUp(t)
	id := f.order(f.station, anna, xray, "pregnancy=unknown")
	f.county.Do(doctor, "order.assess", form{"id": id, "text": "自述未孕"})
	f.recordPregnancy(chart.PregnancyYes)
	if f.sign(doctor, id) == nil {
		t.Error("signed without a new assessment")
	}
}

func TestLaterPregnancyHoldsASignedBooking(t *testing.T) {
	f := setUp(t)
	id, blood := f.bookedXray(), f.booked(anna, glucose)
	told := func(reason string) bool {
		return read[care.Notice](f.county, care.KindNotice, care.NoticeRef(servicerequest.RequestKind.Ref(id), reason).ID).SMS
	}
	f.recordPregnancy(chart.PregnancyBreastfeeding)
	f.expectTasks(f.county, id)
	f.recordPregnancy(chart.PregnancyYes)
	f.expectTasks(f.county, id, "hold")
	f.expectTasks(f.county, blood)
	if s := f.get(id); !s.Transmit || !s.OnHold() {
		t.Error("the hospital is not told of the hold")
	}
	f.wait(f.slot.Sub(f.Now()) * 9 / 10)
	if text := f.sheet(id).Notice.Text; !strings.Contains(text, "先不要去做") || !told("held") || told("guide") {
		t.Errorf("page %q, warning %t, guide %t", text, told("held"), told("guide"))
	}
	forms := caretest.Show[order.Sheet](f.county, doctor, "order.sheet", form{"id": id}).Forms
	if len(forms) != 2 || forms[0].Submit.Action != "/do/order.assess" {
		t.Errorf("the doctor's forms: %+v", forms)
	}
	f.county.Do(doctor, "order.assess", form{"id": id, "text": "确有必要，做好防护"})
	if s := f.get(id); !s.Transmit || s.OnHold() {
		t.Error("the hospital is not told of the release")
	}
	f.recordPregnancy(chart.PregnancyYes)
	if f.expectTasks(f.county, id); !told("resumed") {
		t.Error("the resident was not told to go ahead")
	}
}

func TestReportedDeathDefersTheGuideAndCancelsNothing(t *testing.T) {
	f := setUp(t)
	id := f.booked(anna, glucose)
	guided := func() bool {
		return read[care.Notice](f.county, care.KindNotice, care.NoticeRef(servicerequest.RequestKind.Ref(id), "guide").ID).SMS
	}
	report := identity.IncomingUpdate{Patient: identity.PatientKey{Person: anna.ID}, Facts: identity.HospitalFacts{Dead: true}}
	update := f.county.Do(care.Machine("hospital"), identity.ReceiveHospitalUpdate, report).About.ID
	f.wait(f.slot.Sub(f.Now()) * 9 / 10)
	if f.expect(id, servicerequest.Active); guided() {
		t.Error("the guide was sent while the report is undecided")
	}
	f.station.Do(village, "identity.close-hospital-update", form{"person": anna.ID, "update": update})
	f.Settle()
	if f.wait(time.Hour + time.Minute); !guided() {
		t.Error("no guide after the report was rejected")
	}
}

func TestHeldOrderIsNotReleasedByPayment(t *testing.T) {
	f := setUp(t)
	id := f.order(f.station, anna, xray)
	f.must(f.sign(doctor, id))
	f.expect(id, servicerequest.Unpaid)
	f.station.Cut()
	f.recordPregnancy(chart.PregnancyYes)
	f.must(f.pay(id))
	f.station.Restore()
	f.expect(id, servicerequest.Unpaid)
	f.county.Do(doctor, "order.decline", form{"id": id, "text": "孕期不宜"})
	f.expect(id, servicerequest.Cancelled)
	f.expectTasks(f.county, id)
}

func TestExaminationDuringAHoldIsRaised(t *testing.T) {
	f := setUp(t)
	id := f.bookedXray()
	f.recordPregnancy(chart.PregnancyYes)
	f.event(id, order.EventCollected)
	f.expectTasks(f.county, id, "unexpected")
}

func TestAPregnancyInANoteFlagsOpenAndNewOrders(t *testing.T) {
	note := form{
		"person": anna.ID, "complaint": "复诊", "illness": "现孕28周", "allergies": "无",
		"findings": "神清", "diagnosis": "妊娠状态", "plan": "随诊",
	}
	f := setUp(t)
	id := f.bookedXray()
	f.station.Do(village, "record.write", note)
	f.Settle()
	f.expectTasks(f.county, id, "hold")

	f = setUp(t)
	f.station.Do(village, "record.write", note)
	if got := f.get(f.order(f.station, anna, xray, "pregnancy=no")).Concerns; !slices.Contains(got, "档案记载正在妊娠") {
		t.Errorf("the concerns are %q", got)
	}
}

func TestALapsedLongTermMedicineContradictsTheQuestionnaire(t *testing.T) {
	f := setUp(t)
	f.station.Seed(chart.MedicationStatementKind.Ref("t1"), anna.ID, &chart.MedicationStatement{
		Person: anna.ID, Name: "二甲双胍片", Dosage: chart.Dosage{Days: 28}, Until: f.Now().AddDate(0, 0, -3).Format(time.DateOnly),
	})
	if got := f.get(f.order(f.station, anna, glucose)).Concerns; !slices.Contains(got, "档案里在用降糖药，问卷却答没有") {
		t.Errorf("the concerns are %q", got)
	}
}
