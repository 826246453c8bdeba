package counter_test

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
	"xiangyi/protocol/care/service/visits/payment"
)

func TestPrepaidAndPartlyDispensedInAnotherVillage(t *testing.T) {
	v, id := Payable(t)
	v.Prepay(id)
	v.V01.Do(Herself, prescription.Choose, prescription.Wanted{Prescription: id, Place: "v02"})
	v.Settle()
	slip := v.Slip(id)
	slip.Why = "缺货"
	v.V02.Refused("already-paid", Colleague, "prescription.hand-out", v.V02.AtCounter(Colleague, slip))
	slip.Paid = caretest.Show[CounterPage](v.V02, Colleague, "prescription.counter", Question{v.Code(id)}).Checkout.Tender(screen.Page{}).Hidden[0].Value
	v.V02.Do(Colleague, "prescription.hand-out", v.V02.AtCounter(Colleague, slip))
	v.ExpectMoney(id, 380, 380, 0)
}

func TestDispensedOfflineAfterPayingOnline(t *testing.T) {
	for how, want := range map[string]struct {
		paid, refunds care.Fen
		differences   int
	}{"cash": {760, 760, 0}, "free": {0, 760, 0}} {
		t.Run(how, func(t *testing.T) {
			v, id := Payable(t)
			v.V01.Do(Herself, prescription.Choose, prescription.Wanted{Prescription: id, Place: "v01"})
			v.V01.Cut()
			v.Prepay(id)
			slip := v.Slip(id)
			slip.Packs, slip.Paid = []string{"2"}, Prepaid
			v.V01.Refused("not-paid", Doctor, "prescription.hand-out", v.V01.AtCounter(Doctor, slip))
			slip.Paid = how
			v.V01.Do(Doctor, "prescription.hand-out", v.V01.AtCounter(Doctor, slip))
			v.V01.Restore()
			v.ExpectMoney(id, want.paid, want.refunds, want.differences)
		})
	}
}

func TestAStoredHandOutPaidByPhoneIsDisputedAfterPayingOnline(t *testing.T) {
	v, id := Payable(t)
	v.V01.Do(Herself, prescription.Choose, prescription.Wanted{Prescription: id, Place: "v01"})
	v.Settle()
	v.V01.Cut()
	v.Prepay(id)
	var right rx.Right
	var stored protocol.Record
	v.V01.Look(func(r protocol.Reader) (err error) {
		right, stored, err = rx.RightOf(r, v.Code(id))
		return err
	})
	right.Used, right.Handout = "yes", "h1"
	v.V01.Seed(medicationdispense.HandoutKind.Ref("h1"), Granny, &medicationdispense.Handout{
		Person: Granny, Prescription: id, Code: v.Code(id), Place: "v01", Site: "v01", By: Doctor.ID, At: v.Now(),
		Lines: []medicationdispense.Given{{Medicine: "metformin", Batch: "A", Packs: 2}}, Fen: 760, Paid: "telephone",
	})
	v.V01.Seed(stored.Ref, "", &right)
	v.V01.Restore()
	v.ExpectMoney(id, 760, 0, 1)
}

func TestCancelledOrUncollectedPrescriptionIsRefunded(t *testing.T) {
	v, id := Payable(t)
	v.Prepay(id)
	v.V01.Do(Doctor, "prescription.cancel", forms.Reason{Prescription: id, Why: "不用了"})
	v.ExpectMoney(id, 0, 760, 0)

	v, id = Payable(t)
	v.Prepay(id)
	v.Advance(OfflineGrace)
	v.Chores()
	v.ExpectMoney(id, 760, 0, 0)
	v.Advance(Day)
	v.Chores()
	v.ExpectMoney(id, 0, 760, 0)
}

func TestARelativeDoesNotSeeTheFeeOfAProtectedPrescription(t *testing.T) {
	v, ordinary := Payable(t)
	protected := v.Risperidone()
	son := v.County.MayActFor("son", Granny, care.ErrandResults)
	if rows := caretest.Show[payment.MinePage](v.County, Herself, "payment.mine", nil).Rows; len(rows) != 2 {
		t.Errorf("she sees %v", rows)
	}
	rows := caretest.Show[payment.MinePage](v.County, son, "payment.mine", nil).Rows
	if len(rows) != 1 || rows[0].Href != billing.OrderPath(care.OrderID(chart.PrescriptionKind.Ref(ordinary))) {
		t.Errorf("he sees %v", rows)
	}
	v.County.ShowRefused("not-asked", son, "payment.order", map[string]care.ID{"order": care.OrderID(chart.PrescriptionKind.Ref(protected))})
	v.County.Do(son, "payment.start", payment.Start{Order: care.OrderID(chart.PrescriptionKind.Ref(ordinary)), Shown: 760, Method: billing.PayWeChat})
}

func TestAFailedClaimsTaskClosesWhenThePrescriptionExpires(t *testing.T) {
	v := Clinic(t)
	v.County.Seed(payment.SettingsRef, "", &payment.Settings{National: true}) // no partner agreement, so a claim fails
	id := v.Reviewed()
	v.V01.Do(Doctor, "payment.await-insurance", payment.Deferral{Order: care.OrderID(chart.PrescriptionKind.Ref(id)), Shown: 380, Authorised: true})
	v.ExpectTasks(care.Doctor, "insurance", 1)
	v.Advance(Day)
	v.Chores()
	v.ExpectTasks(care.Doctor, "insurance", 0)
}
