package order_test

import (
	"fmt"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/visits/order"
	"xiangyi/protocol/care/service/visits/payment"
	"xiangyi/protocol/care/service/visits/staffhome"
)

// fillForBo answers no to what the chart has not answered, on a form for glucose and liver function.
func (f *fixture) fillForBo(who care.Actor) care.ID {
	id := f.station.Do(who, "order.start", form{"person": bo.ID, "more": []string{glucose, liver}}).About.ID
	f.station.Do(who, "order.answer", form{"id": id, "question": "emergency", "reply": "no", "denied": []string{"fasting"}})
	return id
}

// expectFees counts the unpaid fees on somebody's home page and in their list of debts.
func (f *fixture) expectFees(who care.Actor, home, debts int) {
	f.t.Helper()
	f.Settle()
	page := caretest.Show[*staffhome.Page](f.station, who, "today.waiting", nil)
	rows := fmt.Sprint(page.Tasks.Rows, page.Counts.Items)
	if n := strings.Count(rows, "待收"); n != home || page.Incomplete {
		f.t.Errorf("%s has %d fees at home, want %d: %s", who.Role, n, home, rows)
	}
	if listed := caretest.Show[payment.Tables](f.station, who, "payment.debts", nil)[0].Rows; len(listed) != debts {
		f.t.Errorf("%s has the debts %+v, want %d", who.Role, listed, debts)
	}
}

func TestWhoeverTakesMoneySeesADoctorsUnpaidOrder(t *testing.T) {
	f := setUp(t)
	id := f.fillForBo(village)
	f.station.Do(village, "order.submit", form{"id": id, "start": f.slot})
	f.expectFees(village, 1, 1)

	cashier := caretest.Staff("t14", care.Cashier)
	f.county.Seed(care.StaffKind.Ref(cashier.ID), "", &care.StaffMember{Roles: []care.Role{care.Cashier}, Organisation: "v01"})
	f.order(f.station, anna, glucose) // a resident's own order is only among the debts
	f.expectFees(cashier, 1, 2)
	f.expectFees(village, 0, 2)
	f.station.Do(cashier, "payment.cash", form{"order": bill(id), "shown": 6300})
	f.expectFees(cashier, 0, 1)
}

func TestAFeeFromAPhoneIsAmongTheDebtsOnly(t *testing.T) {
	f := setUp(t)
	f.county.Seed(consultation.CaseKind.Ref("case"), bo.ID, &consultation.Case{
		ID: "case", Type: consultation.Question, Person: bo.ID, By: bo.ID, Site: protocol.County, State: consultation.Unpaid, Fen: 1000, At: f.Now(),
	})
	f.expectFees(village, 0, 1)
}

func TestATreatingDoctorsAdviceReplacesTheReview(t *testing.T) {
	for _, row := range []struct {
		who      care.Actor
		confirms bool
		want     servicerequest.Status
	}{{village, true, servicerequest.Unpaid}, {village, false, servicerequest.InReview}, {bo, true, servicerequest.InReview}} {
		f := setUp(t)
		f.station.Seed(chart.MedicationStatementKind.Ref("t1"), bo.ID, &chart.MedicationStatement{Person: bo.ID, Name: "盐酸二甲双胍片", From: "2020-01-01", Until: "2099-01-01"})
		id := f.fillForBo(row.who)
		last := caretest.Show[order.Sheet](f.station, row.who, "order.sheet", form{"id": id, "slot": f.slot.Unix()})
		advice := "早上先不吃药"
		if row.who == village {
			if len(last.Forms) != 1 || last.Notice != nil {
				t.Fatalf("the last step is %+v", last)
			}
			advice = last.Forms[0].Fields[0].Value
		}
		if !row.confirms {
			advice = ""
		}
		f.station.Do(row.who, "order.submit", form{"id": id, "start": f.slot, "advice": advice})
		for _, test := range f.get(id).Requisition {
			f.expect(test, row.want)
		}
		if row.want == servicerequest.InReview {
			advice = ""
		} else {
			f.expectTasks(f.county, id)
		}
		if got := f.sheet(id).Instruction; got != advice {
			t.Errorf("%+v: the patient reads %q", row, got)
		}
	}
}

func TestAdviceLeavesOtherConcernsToTheReview(t *testing.T) {
	f := setUp(t)
	id := f.fillForBo(village)
	f.station.Do(village, "order.answer", form{"id": id, "question": "fasting", "reply": "unknown"})
	f.station.Do(village, "order.submit", form{"id": id, "start": f.slot, "advice": "早上先不吃药"})
	f.expect(id, servicerequest.InReview)
}

func TestAnUnpaidOrderIsOneToDoWithItsFee(t *testing.T) {
	f := setUp(t)
	f.orderBoth(f.station, "no")
	f.Settle()
	steps := caretest.Show[parts.Waiting](f.station, anna, parts.WaitingView, form{}).Steps
	if len(steps) != 1 || steps[0].Fen != 6300 {
		t.Errorf("the to-dos are %+v", steps)
	}
}

func TestBackLeadsFromAnOrderToItsOpenConsultation(t *testing.T) {
	f := setUp(t)
	f.bookBoWith(doctor)
	id := f.orderForBo(doctor, glucose)
	for state, want := range map[consultation.State]string{consultation.Active: "/consult/case/case", consultation.Closed: "/order/person/bo"} {
		f.county.Seed(consultation.CaseKind.Ref("case"), bo.ID, &consultation.Case{
			ID: "case", Type: consultation.Question, Person: bo.ID, Doctor: doctor.ID, State: state, At: f.Now(),
		})
		var frame screen.Chrome
		caretest.Show[order.Sheet](f.county, doctor, "order.sheet", form{"id": id}).Frame(&frame)
		if frame.Back != want {
			t.Errorf("with the case %s, Back leads to %s", state, frame.Back)
		}
	}
}
