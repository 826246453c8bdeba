package counter_test

import (
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
	"xiangyi/protocol/care/service/visits/payment"
)

// countyPrescription is an approved pack of metformin at 3.80.
func countyPrescription(v *Village) care.ID {
	v.County.StateReason(Paediatric, Granny)
	id := v.DraftAt(v.County, Paediatric, Granny, OralLine("metformin", "0.5", "bid", 7))
	v.County.Do(Paediatric, "people.sign", SignInput{ID: id, As: prescription.AsPrescriber})
	v.County.Do(Pharmacist, "people.sign", SignInput{ID: id, As: prescription.AsReviewer})
	v.Settle()
	return id
}

// takenOver moves a right from the offline home station to a place.
func takenOver(t *testing.T, place care.ID) (*Village, care.ID) {
	v := Clinic(t)
	id := countyPrescription(v)
	v.V01.Do(Herself, prescription.Choose, prescription.Wanted{Prescription: id, Place: "v01"})
	v.Settle()
	v.V01.Cut()
	takeOver(v, id, place)
	return v, id
}

func takeOver(v *Village, id, place care.ID) {
	in := map[string]any{"prescription": id, "place": place}
	v.County.Refused("reason-missing", Pharmacist, "prescription.take-over", in)
	in["why"] = "卫生站断网"
	v.County.Do(Pharmacist, "prescription.take-over", in)
	v.Settle()
}

func TestAPatientIsListedWhileAnOfflineStationHasTheRight(t *testing.T) {
	v := Clinic(t)
	_, id := v.Visit()
	v.V02.Cut()
	waiting := func(place care.ID) []screen.Row {
		v.V01.Do(Herself, prescription.Choose, prescription.Wanted{Prescription: id, Place: place})
		v.Settle()
		return caretest.Show[CounterPage](v.V01, Doctor, "prescription.counter", Question{}).Wait.Rows
	}
	if rows := waiting("v02"); len(rows) != 0 {
		t.Errorf("listed at home after choosing another station: %+v", rows)
	}
	rows := waiting("v01")
	if len(rows) != 1 {
		t.Fatalf("%d rows after choosing the home station again", len(rows))
	}
	if mark := rows[0].Cells[0].Mark; mark == nil || mark.Text != "等待发药权" {
		t.Errorf("the row is marked %+v", mark)
	}
	if page := caretest.Show[CounterPage](v.V01, Doctor, "prescription.counter", Question{v.Code(id)}); page.Transit == "" {
		t.Error("the row's page does not say that the right is elsewhere")
	}
}

func TestTheOldHolderObeysATakeover(t *testing.T) {
	v, id := takenOver(t, "v02")
	v.V01.Restore()
	v.Settle()
	v.V01.Refused("elsewhere", Doctor, ActHandOut, v.Slip(id))
	v.V02.Do(Colleague, ActHandOut, v.V02.AtCounter(Colleague, v.Slip(id)))
	v.ExpectTasks(care.Doctor, "dispensed-twice", 0)
	v.ExpectMoney(id, 380, 0, 0)
}

func TestAHandoutBehindTheFenceUsesTheRight(t *testing.T) {
	v, id := takenOver(t, "c1")
	sale := v.V01.Do(Doctor, ActHandOut, v.V01.AtCounter(Doctor, v.Slip(id))).About.ID
	v.V01.Restore()
	v.ExpectTasks(care.Doctor, "dispensed-twice", 0)
	v.County.Refused("used", Pharmacist, ActHandOut, v.Slip(id))
	v.V01.Do(Doctor, "prescription.take-back", Mistake{sale, "拿错了"})
	v.Settle()
	if got := v.State(v.County, id); got != medicationrequest.Good {
		t.Errorf("%s after it was taken back", got)
	}
}

func TestBothHandoutsAreChargedAndCanBeReturned(t *testing.T) {
	for _, place := range []care.ID{"c1", "v02"} {
		for _, returner := range []int{0, 1} {
			v, id := takenOver(t, place)
			sites, staff := []*caretest.Site{v.V01, v.County}, []care.Actor{Doctor, Pharmacist}
			if place == "v02" {
				sites[1], staff[1] = v.V02, Colleague
			}
			var sales []care.ID
			for i, at := range sites {
				sales = append(sales, at.Do(staff[i], ActHandOut, at.AtCounter(staff[i], v.Slip(id))).About.ID)
			}
			v.Settle()
			v.V01.Restore()
			v.ExpectTasks(care.Doctor, "dispensed-twice", 1)
			v.ExpectMoney(id, 760, 0, 0)
			invoice := func(at *caretest.Site) (order *billing.Invoice) {
				at.Look(func(r protocol.Reader) (err error) { order, err = OwnOrder(r, id); return err })
				return order
			}
			for i, at := range sites {
				if got := invoice(at); got.Due != 0 || got.Refunding != 0 {
					t.Errorf("%s, site %d: %d due, %d to refund", place, i, got.Due, got.Refunding)
				}
			}
			sites[returner].Refused("dispensed-twice", staff[returner], "prescription.take-back", Mistake{sales[returner], "重复"})
			sites[returner].Do(staff[returner], rx.ActReturnSale, SaleReturn{Sale: sales[returner], Packs: []string{"1"}, Why: "重复"})
			v.Settle()
			for i, at := range sites {
				if got := invoice(at); got.Paid != 380 || got.Refunded+got.Refunding != 380 {
					t.Errorf("%s, site %d after a return at %d: %+v", place, i, returner, got)
				}
				for _, p := range invoice(at).Payments {
					own := p.By == staff[returner].ID
					if kept := invoice(at).Held(&p) - invoice(at).Surplus[p.Number]; own != (kept == 0) {
						t.Errorf("%s, site %d after a return at %d: %s keeps %d", place, i, returner, p.Site, kept)
					}
				}
			}
		}
	}
}

func TestAVisitsCheckoutCrossesATakeover(t *testing.T) {
	v := Clinic(t)
	note, id := v.Visit()
	v.V01.Cut()
	takeOver(v, id, "c1")
	sale := v.County.Do(Pharmacist, ActHandOut, v.County.AtCounter(Pharmacist, Slip{Code: v.Code(id), Batch: []string{"A", "B"}, Packs: []string{"2", "1"}, Paid: "cash"})).About.ID
	v.V01.Do(Doctor, ActCheckout, Pay(note, "cash"))
	v.V01.Restore()
	v.ExpectTasks(care.Doctor, "dispensed-twice", 1)
	v.ExpectMoney(id, 2*1360+1000, 0, 0)
	v.County.Do(Pharmacist, "prescription.take-back", Mistake{sale, "重复"})
	v.ExpectTasks(care.Finance, "cash-refund", 1)
	if got := v.State(v.County, id); got != medicationrequest.Handed {
		t.Errorf("%s although one hand-out stands", got)
	}
}

func TestCashTakenByTheOldHolderIsRefundedOnce(t *testing.T) {
	v, id := Payable(t)
	v.V01.Cut()
	v.V01.Do(Doctor, "payment.cash", payment.Cash{Order: care.OrderID(chart.PrescriptionKind.Ref(id)), Shown: 760})
	v.Advance(time.Minute)
	takeOver(v, id, "c1")
	v.County.Do(Pharmacist, ActHandOut, v.County.AtCounter(Pharmacist, Slip{Code: v.Code(id), Batch: []string{"A"}, Packs: []string{"2"}, Paid: "cash"}))
	v.V01.Restore()
	v.ExpectTasks(care.Finance, "cash-refund", 1)
	v.ExpectTasks(care.Doctor, "cash-refund", 0)
	v.ExpectMoney(id, 760, 0, 0)
}

// soldTwice has the offline home station and another place each sell the prescription.
func soldTwice(t *testing.T, place care.ID, homePays string) (v *Village, id, home, other care.ID) {
	v, id = takenOver(t, place)
	at, who := v.County, Pharmacist
	if place == "v02" {
		at, who = v.V02, Colleague
	}
	slip := v.Slip(id)
	slip.Paid = homePays
	home = v.V01.Do(Doctor, ActHandOut, v.V01.AtCounter(Doctor, slip)).About.ID
	v.Advance(time.Minute)
	return v, id, home, at.Do(who, ActHandOut, at.AtCounter(who, v.Slip(id))).About.ID
}

func TestAReturnDoesNotSettleTheOtherPlacesDebt(t *testing.T) {
	for _, place := range []care.ID{"c1", "v02"} {
		v, id, home, other := soldTwice(t, place, billing.SoldOnAccount)
		v.V01.Restore()
		v.Settle()
		at, who := v.County, Pharmacist
		if place == "v02" {
			at, who = v.V02, Colleague
		}
		back := func(sale care.ID) SaleReturn { return SaleReturn{Sale: sale, Packs: []string{"1"}, Why: "重复"} }
		at.Refused("dispensed-twice", who, rx.ActReturnSale, back(other))
		v.V01.Do(Doctor, rx.ActReturnSale, back(home))
		v.ExpectMoney(id, 380, 0, 0)
		at.Do(who, rx.ActReturnSale, back(other))
		v.Settle()
		v.County.Look(func(r protocol.Reader) error {
			order, err := OwnOrder(r, id)
			if order.Owed != 0 || order.Refunded+order.Refunding != 380 {
				t.Errorf("%s, after both returns: %+v", place, order)
			}
			return err
		})
	}
}

func TestAReturnDoesNotRefundTheOtherSalesOnlinePayment(t *testing.T) {
	v, id := Payable(t)
	v.V01.Do(Herself, prescription.Choose, prescription.Wanted{Prescription: id, Place: "v01"})
	v.Settle()
	v.Prepay(id)
	v.V01.Cut()
	takeOver(v, id, "c1")
	slip := Slip{Code: v.Code(id), Batch: []string{"A"}, Packs: []string{"2"}, Paid: Prepaid}
	v.V01.Do(Doctor, ActHandOut, v.V01.AtCounter(Doctor, slip))
	sale := v.County.Do(Pharmacist, ActHandOut, v.County.AtCounter(Pharmacist, slip)).About.ID
	v.V01.Restore()
	v.Settle()
	v.County.Do(Pharmacist, "payment.cash", payment.Cash{Order: care.OrderID(chart.PrescriptionKind.Ref(id)), Shown: 760})
	v.County.Refused("dispensed-twice", Pharmacist, rx.ActReturnSale, SaleReturn{Sale: sale, Packs: []string{"2"}, Why: "重复"})
}

func TestASiteThatTookItsHandoutBackUnawareRefundsItsOwnCash(t *testing.T) {
	for _, place := range []care.ID{"c1", "v02"} {
		v, id, home, _ := soldTwice(t, place, billing.SoldCash)
		v.V01.Do(Doctor, "prescription.take-back", Mistake{home, "拿错了"})
		v.V01.Restore()
		v.Settle()
		sites := []*caretest.Site{v.V01, v.County}
		if place == "v02" {
			sites = append(sites, v.V02)
		}
		for i, at := range sites {
			at.Look(func(r protocol.Reader) error {
				order, err := OwnOrder(r, id)
				if own := order.SurplusAt("v01"); own != 380 || order.Refunding != 380 {
					t.Errorf("%s, site %d: the home station refunds %d of %d", place, i, own, order.Refunding)
				}
				return err
			})
		}
	}
}

func TestRefundNoticeSaysCashOnlyForCash(t *testing.T) {
	for paid, want := range map[string]string{"cash": "一笔现金", "qr": "一笔费用"} {
		v, id := Payable(t)
		v.V01.Do(Doctor, "payment.tender", payment.TenderInput{Order: care.OrderID(chart.PrescriptionKind.Ref(id)), Shown: 760, Paid: paid})
		v.V01.Do(Doctor, "prescription.cancel", forms.Reason{Prescription: id, Why: "开错了"})
		v.Settle()
		var texts string
		v.County.Look(func(r protocol.Reader) error {
			query := care.NoticesByPerson.For(Granny)
			notices, err := care.All(r, care.NoticeKind, query)
			for _, n := range notices {
				texts += n.Value.Text
			}
			return err
		})
		if !strings.Contains(texts, want+"可以退还") {
			t.Errorf("paid by %s, she is told %q", paid, texts)
		}
	}
}

func TestCashForAHandoutThatWasTakenBackDoesNotPayTheOtherPlacesDebt(t *testing.T) {
	for _, place := range []care.ID{"c1", "v02"} {
		v, id := takenOver(t, place)
		at, who := v.County, Pharmacist
		if place == "v02" {
			at, who = v.V02, Colleague
		}
		slip := v.Slip(id)
		home := v.V01.Do(Doctor, ActHandOut, v.V01.AtCounter(Doctor, slip)).About.ID
		v.V01.Do(Doctor, "prescription.take-back", Mistake{home, "拿错了"})
		slip.Paid = billing.SoldOnAccount
		at.Do(who, ActHandOut, at.AtCounter(who, slip))
		v.V01.Restore()
		v.Settle()
		for i, site := range []*caretest.Site{v.V01, v.County, at} {
			site.Look(func(r protocol.Reader) error {
				order, err := OwnOrder(r, id)
				if back := order.SurplusAt("v01"); back != 380 || order.Due != 380 {
					t.Errorf("%s, site %d: the home station refunds %d, and %d are due", place, i, back, order.Due)
				}
				return err
			})
		}
		order := care.OrderID(chart.PrescriptionKind.Ref(id))
		v.V01.Do(Doctor, "payment.tender", payment.TenderInput{Order: order, Shown: 380, Refund: true, Paid: billing.SoldCash})
		at.Do(who, "payment.cash", payment.Cash{Order: order, Shown: 380})
		v.ExpectMoney(id, 380, 380, 0)
	}
}

func TestCashForAHandoutThatWasTakenBackLeavesAnOnlinePaymentInPlace(t *testing.T) {
	v, id := Payable(t)
	v.V01.Do(Herself, prescription.Choose, prescription.Wanted{Prescription: id, Place: "v01"})
	v.Settle()
	v.V01.Cut()
	v.Prepay(id)
	takeOver(v, id, "c1")
	slip := Slip{Code: v.Code(id), Batch: []string{"A"}, Packs: []string{"2"}, Paid: Prepaid}
	v.County.Do(Pharmacist, ActHandOut, v.County.AtCounter(Pharmacist, slip))
	slip.Paid = billing.SoldCash
	home := v.V01.Do(Doctor, ActHandOut, v.V01.AtCounter(Doctor, slip)).About.ID
	v.V01.Do(Doctor, "prescription.take-back", Mistake{home, "拿错了"})
	v.V01.Restore()
	v.ExpectMoney(id, 760, 0, 0)
	v.ExpectTasks(care.Doctor, "cash-refund", 1)
}

func TestCashThatTheNextPlaceFoundPaidStaysPaid(t *testing.T) {
	v := Clinic(t)
	id := countyPrescription(v)
	v.V01.Do(Herself, prescription.Choose, prescription.Wanted{Prescription: id, Place: "v01"})
	v.Settle()
	slip := v.Slip(id)
	home := v.V01.Do(Doctor, ActHandOut, v.V01.AtCounter(Doctor, slip)).About.ID
	v.V01.Do(Doctor, "prescription.take-back", Mistake{home, "拿错了"})
	v.Settle()
	takeOver(v, id, "c1")
	slip.Paid = Prepaid
	v.County.Do(Pharmacist, ActHandOut, v.County.AtCounter(Pharmacist, slip))
	v.ExpectMoney(id, 380, 0, 0)
	v.ExpectTasks(care.Doctor, "cash-refund", 0)
}
