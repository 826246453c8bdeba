package prescription

import (
	"fmt"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

// deliverable is a payable prescription, a courier under contract, and the inputs to request and dispatch it.
func deliverable(t *testing.T) (*village, DeliveryRequest, Slip) {
	v, id := payable(t)
	courier := CourierEntry{Place: "c1", Name: "示例邮政", Open: true}
	v.county.Refused("partner-unknown", supervisor, "prescription.courier", courier)
	v.county.Seed(care.UseRef(courier.ID()), "", &care.Use{Terms: []care.Term{{Contract: "HT-1", Since: v.Now(), Until: "2099-01-01"}}})
	v.county.Do(supervisor, "prescription.courier", courier)
	v.stock(v.county, pharmacist, "c1", "A", 400, 10)
	return v, DeliveryRequest{id, courier.ID(), "清溪村一组12号", "138 0000 0001", true},
		Slip{Code: v.code(id), Batch: []string{"A"}, Packs: []string{"2"}, Paid: prepaid, Waybill: "YZ123456"}
}

func TestDeliveryIsRequestedOfflineAndTraced(t *testing.T) {
	v, request, slip := deliverable(t)
	id := request.Prescription
	v.v01.Cut()
	shipment := v.v01.Do(herself, actDeliver, request).About.ID
	v.v01.Refused("elsewhere", doctor, "prescription.hand-out", slip)
	v.v01.Restore()
	v.Settle()
	v.county.Refused("not-under-way", pharmacist, "prescription.track", Tracking{shipment, shipDelivered, "本人"})
	bad := slip
	bad.Paid = "cash"
	v.county.Refused("not-paid", pharmacist, "prescription.hand-out", bad)
	v.prepay(id)
	bad.Paid, bad.Waybill = prepaid, ""
	v.county.Refused("waybill-missing", pharmacist, "prescription.hand-out", bad)

	v.v01.Cut() // she changes her mind, too late
	v.v01.Do(herself, Choose, Wanted{id, "v01"})
	v.county.Do(pharmacist, "prescription.hand-out", slip)
	v.v01.Refused("elsewhere", doctor, "prescription.hand-out", slip)
	v.v01.Restore()
	v.county.Refused("elsewhere", both, "prescription.track", Tracking{shipment, shipLost, "不见了"})
	for _, state := range []string{shipTransit, shipFailed, shipDelivered} {
		v.county.Do(pharmacist, "prescription.track", Tracking{shipment, state, "石大妹家"})
	}
	v.county.Refused("not-under-way", pharmacist, "prescription.track", Tracking{shipment, shipLost, "不见了"})
	v.expectMoney(id, 760, 0, 0)
	if page := caretest.Show[ReadPage](v.v01, herself, "prescription.read", oneInput{id}); page.State.Title != "已签收" {
		t.Errorf("she reads %+v", page.State)
	}
	v.county.Look(func(r protocol.Reader) error {
		data, err := watched(r, v.Now().Add(-day), v.Now().Add(day))
		row := strings.Join(data[0].Rows[0], " ")
		if !strings.Contains(row, "HT-1") || !strings.Contains(row, "已签收") || strings.Contains(row, "石大妹") {
			t.Errorf("the regulator reads %s", row)
		}
		return err
	})
}

func TestAPharmacistIsOfferedNoStationPrinterBesideAShipment(t *testing.T) {
	v, request, _ := deliverable(t)
	v.county.Do(herself, actDeliver, request)
	sheet := caretest.Show[SheetPage](v.county, pharmacist, "prescription.sheet", oneInput{request.Prescription})
	if len(sheet.Papers) != 1 || len(sheet.BrowserPapers) != 2 {
		t.Errorf("the pharmacist is offered %+v and %+v, want the shipment and the browser's printer", sheet.Papers, sheet.BrowserPapers)
	}
}

func TestLostParcelIsRefundedAndNotRestocked(t *testing.T) {
	v, request, slip := deliverable(t)
	shipment := v.county.Do(herself, actDeliver, request).About.ID // by phone: the station passes the right on
	v.prepay(request.Prescription)
	given := v.county.Do(pharmacist, "prescription.hand-out", slip).About.ID
	v.county.Refused("shipped", pharmacist, "prescription.take-back", Mistake{given, "寄错了"})
	v.Advance(5 * day)
	v.county.Do(pharmacist, "prescription.track", Tracking{shipment, shipLost, "运输中丢失"})
	v.expectMoney(request.Prescription, 0, 760, 0)
	v.expectStock("c1", "A:8")
}

func TestDeliveryRefusals(t *testing.T) {
	v, request, slip := deliverable(t)
	for code, spoil := range map[protocol.Code]func(*DeliveryRequest){
		"no-courier":    func(r *DeliveryRequest) { r.Courier = "other" },
		"address-wrong": func(r *DeliveryRequest) { r.Address = "  家  " },
		"phone-wrong":   func(r *DeliveryRequest) { r.Phone = "" },
		"not-agreed":    func(r *DeliveryRequest) { r.Agreed = false },
		"not-ready":     func(r *DeliveryRequest) { r.Prescription = v.signed(v.v01) },
	} {
		bad := request
		spoil(&bad)
		v.v01.Refused(code, herself, actDeliver, bad)
	}
	v.v01.Do(herself, actDeliver, request)
	v.prepay(request.Prescription)
	v.county.Seed(care.UseRef(request.Courier), "", &care.Use{Terms: []care.Term{{Since: v.Now(), Until: "2020-01-01"}}})
	v.county.Refused("partner-over", pharmacist, "prescription.hand-out", slip)
}

func TestDeliveryNamesTheAddressAndNoCounter(t *testing.T) {
	v, request, slip := deliverable(t)
	id := request.Prescription
	shipment := v.county.Do(herself, actDeliver, request).About.ID
	expect := func(label string, done bool) {
		t.Helper()
		v.Settle()
		v.v01.Look(func(r protocol.Reader) error {
			steps, err := careSteps(r, herself.ID, v.Now().Add(-day))
			if s := steps[0]; s.Label != label || s.Done != done || s.Address != request.Address || s.Org != "" || s.Code != "" {
				t.Errorf("%s: the step is %+v", label, s)
			}
			return err
		})
		page := caretest.Show[ReadPage](v.v01, herself, "prescription.read", oneInput{id})
		if page.Address != request.Address || page.Place+page.Code+page.Number != "" {
			t.Errorf("%s: the page is %+v", label, page)
		}
		if row := caretest.Show[MinePage](v.v01, herself, "prescription.mine", pageInput{}).Rows[0]; row.Mark.Text != label {
			t.Errorf("%s: the list says %q", label, row.Mark.Text)
		}
	}
	expect("请缴药费，缴了才寄出", false)
	v.prepay(id)
	expect("等药送上门", false)
	v.v01.Look(func(r protocol.Reader) error {
		paper, err := SlipOf(r, id)
		if text := fmt.Sprint(paper); !strings.Contains(text, request.Address) || strings.Contains(text, "取药") {
			t.Errorf("the slip is %s", text)
		}
		return err
	})
	v.county.Do(pharmacist, "prescription.hand-out", slip)
	expect("已寄出", false)
	v.county.Do(pharmacist, "prescription.track", Tracking{shipment, shipDelivered, "本人"})
	expect("已签收", true)
}

func TestPaidPrescriptionOffersRemindersThatBeginAtTheHandOut(t *testing.T) {
	for _, wanted := range []bool{true, false} {
		v, request, slip := deliverable(t)
		id := request.Prescription
		v.county.Do(herself, actDeliver, request)
		offered := func() bool {
			v.Settle()
			notice := caretest.Show[ReadPage](v.v01, herself, "prescription.read", oneInput{id}).Reminder
			return notice != nil && notice.Action != nil
		}
		taken := func() (all []care.Found[care.Taking]) {
			v.county.Look(func(r protocol.Reader) (err error) {
				all, err = care.Takes(r, herself.ID)
				return err
			})
			return all
		}
		if offered() {
			t.Error("offered before payment")
		}
		if v.prepay(id); !offered() {
			t.Error("not offered after payment")
		}
		if wanted {
			v.v01.Cut()
			v.v01.Do(herself, "prescription.remind", oneInput{id})
			v.county.Do(herself, "prescription.remind", oneInput{id})
			if v.v01.Restore(); offered() || len(taken()) > 0 {
				t.Error("it is offered again, or has begun without the medicine")
			}
		}
		v.county.Do(pharmacist, "prescription.hand-out", slip)
		if times := taken()[0].Value.Reminders(); (len(times) > 0) != wanted {
			t.Errorf("wanted %v: reminders at %v", wanted, times)
		}
	}
}
