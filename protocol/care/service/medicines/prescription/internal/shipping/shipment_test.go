package shipping_test

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/shipping"
)

func TestAPharmacistIsOfferedNoStationPrinterBesideAShipment(t *testing.T) {
	v, request, _ := Deliverable(t)
	v.County.Do(Herself, rx.ActDeliver, request)
	sheet := caretest.Show[prescription.SheetPage](v.County, Pharmacist, "prescription.sheet", forms.PrescriptionInput{Prescription: request.Prescription})
	if len(sheet.Papers) != 1 || len(sheet.BrowserPapers) != 2 {
		t.Errorf("the pharmacist is offered %+v and %+v, want the shipment and the browser's printer", sheet.Papers, sheet.BrowserPapers)
	}
}

func TestLostParcelIsRefundedAndNotRestocked(t *testing.T) {
	v, request, slip := Deliverable(t)
	shipment := v.County.Do(Herself, rx.ActDeliver, request).About.ID // by phone: the station passes the right on
	v.Prepay(request.Prescription)
	given := v.County.Do(Pharmacist, "prescription.hand-out", v.County.AtCounter(Pharmacist, slip)).About.ID
	v.County.Refused("shipped", Pharmacist, "prescription.take-back", counter.Mistake{Handout: given, Why: "寄错了"})
	v.Advance(5 * Day)
	v.County.Do(Pharmacist, "prescription.track", Tracking{shipment, rx.ShipLost, "运输中丢失"})
	v.ExpectMoney(request.Prescription, 0, 760, 0)
	v.ExpectStock("c1", "A:8")
}

func TestDeliveryRefusals(t *testing.T) {
	v, request, slip := Deliverable(t)
	for code, spoil := range map[protocol.Code]func(*DeliveryRequest){
		"no-courier":    func(r *DeliveryRequest) { r.Courier = "other" },
		"address-wrong": func(r *DeliveryRequest) { r.Address = "  家  " },
		"phone-wrong":   func(r *DeliveryRequest) { r.Phone = "" },
		"not-agreed":    func(r *DeliveryRequest) { r.Agreed = false },
		"not-ready":     func(r *DeliveryRequest) { r.Prescription = v.Signed(v.V01) },
	} {
		bad := request
		spoil(&bad)
		v.V01.Refused(code, Herself, rx.ActDeliver, bad)
	}
	v.V01.Do(Herself, rx.ActDeliver, request)
	v.Prepay(request.Prescription)
	v.County.Seed(care.UseKind.Ref(request.Courier), "", &care.Use{Terms: []care.Term{{Since: v.Now(), Until: "2020-01-01"}}})
	v.County.Refused("partner-over", Pharmacist, "prescription.hand-out", v.County.AtCounter(Pharmacist, slip))
}

func TestPaidPrescriptionOffersRemindersThatBeginAtTheHandOut(t *testing.T) {
	for _, wanted := range []bool{true, false} {
		v, request, slip := Deliverable(t)
		id := request.Prescription
		v.County.Do(Herself, rx.ActDeliver, request)
		offered := func() bool {
			v.Settle()
			page := caretest.Show[prescription.ReadPage](v.V01, Herself, "prescription.read", forms.PrescriptionInput{Prescription: id})
			return page.Remind != nil
		}
		taken := func() (all []care.Found[chart.MedicationStatement]) {
			v.County.Look(func(r protocol.Reader) (err error) {
				all, err = chart.Takes(r, Herself.ID)
				return err
			})
			return all
		}
		if offered() {
			t.Error("offered before payment")
		}
		if v.Prepay(id); !offered() {
			t.Error("not offered after payment")
		}
		if wanted {
			v.V01.Cut()
			v.V01.Do(Herself, "prescription.remind", forms.PrescriptionInput{Prescription: id})
			v.County.Do(Herself, "prescription.remind", forms.PrescriptionInput{Prescription: id})
			if v.V01.Restore(); offered() || len(taken()) > 0 {
				t.Error("it is offered again, or has begun without the medicine")
			}
		}
		v.County.Do(Pharmacist, "prescription.hand-out", v.County.AtCounter(Pharmacist, slip))
		if times := taken()[0].Value.Reminders(); (len(times) > 0) != wanted {
			t.Errorf("wanted %v: reminders at %v", wanted, times)
		}
	}
}
