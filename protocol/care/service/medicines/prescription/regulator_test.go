package prescription_test

import (
	"fmt"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/medicines/medicine"
	. "xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/shipping"
)

// a regulator reads that prescriptions were written and what was used, of no resident, and nobody finds out of it which doctor prescribes what.
func TestNobodyCanRankDoctorsByMedicines(t *testing.T) {
	v := NewVillage(t)
	id := v.Reviewed()
	v.V01.Do(Herself, Choose, Wanted{id, "v01"})
	v.V01.Do(Doctor, "prescription.hand-out", v.V01.AtCounter(Doctor, v.Slip(id)))
	v.Settle()
	v.County.Look(func(r protocol.Reader) error {
		said, err := caretest.Watched(r, []care.Service{Service(medicine.Judge, nil)}, v.Now().Add(-Day), v.Now().Add(Day))
		if err != nil || len(said) != 2 || len(said[0].Rows) != 1 || len(said[1].Rows) != 1 {
			t.Fatalf("it says %+v, %v", said, err)
		}
		written, used := fmt.Sprint(said[0].Rows), fmt.Sprint(said[1].Rows)
		if !strings.Contains(written, string(Doctor.ID)) || !strings.Contains(written, "y01") || !strings.Contains(used, "盐酸二甲双胍片") {
			t.Errorf("it lacks who or what: %s, %s", written, used)
		}
		for _, medicine := range []string{"metformin", "二甲双胍"} {
			if strings.Contains(written, medicine) {
				t.Errorf("who prescribed and what stand together: %s", written)
			}
		}
		for _, of := range []care.ID{Doctor.ID, Pharmacist.ID, Granny} {
			if strings.Contains(used, string(of)) {
				t.Errorf("what was used names %s: %s", of, used)
			}
		}
		if strings.Contains(written, string(Granny)) || strings.Contains(written, "石大妹") || strings.Contains(written, "糖尿病") {
			t.Errorf("a resident is in it: %s", written)
		}
		return nil
	})
}

// A doctor of another county reads what she takes, and not what was called off.
func TestAnotherCountysDoctorReadsWhatWasPrescribed(t *testing.T) {
	v := NewVillage(t)
	v.Reviewed()
	v.Signed(v.V01) // nobody has reviewed it
	off := v.Reviewed()
	v.V01.Do(Doctor, "prescription.cancel", forms.Reason{Prescription: off, Why: "写错了"})
	v.V01.Look(func(r protocol.Reader) error {
		told, err := Outward(r, Granny)
		if len(told) != 1 || told[0].Words != "2型糖尿病" || told[0].Lines[0].Name != "盐酸二甲双胍片 0.5g" || told[0].Lines[0].Value != "口服，每次 0.5 g，每天 2 次，7 天" {
			t.Errorf("told is %+v", told)
		}
		return err
	})
}

func TestDeliveryIsRequestedOfflineAndTraced(t *testing.T) {
	v, request, slip := Deliverable(t)
	id := request.Prescription
	v.V01.Cut()
	shipment := v.V01.Do(Herself, rx.ActDeliver, request).About.ID
	v.V01.Refused("elsewhere", Doctor, "prescription.hand-out", slip)
	v.V01.Restore()
	v.Settle()
	v.County.Refused("not-under-way", Pharmacist, "prescription.track", shipping.Tracking{Shipment: shipment, State: rx.ShipDelivered, Words: "本人"})
	bad := slip
	bad.Paid = "cash"
	v.County.Refused("not-paid", Pharmacist, "prescription.hand-out", v.County.AtCounter(Pharmacist, bad))
	v.Prepay(id)
	bad.Paid, bad.Waybill = counter.Prepaid, ""
	v.County.Refused("waybill-missing", Pharmacist, "prescription.hand-out", v.County.AtCounter(Pharmacist, bad))

	v.V01.Cut() // she changes her mind, too late
	v.V01.Do(Herself, Choose, Wanted{id, "v01"})
	v.County.Do(Pharmacist, "prescription.hand-out", v.County.AtCounter(Pharmacist, slip))
	v.V01.Refused("elsewhere", Doctor, "prescription.hand-out", slip)
	v.V01.Restore()
	v.County.Refused("other-employer", DoctorAsPharmacist, "prescription.track", shipping.Tracking{Shipment: shipment, State: rx.ShipLost, Words: "不见了"})
	for _, state := range []string{rx.ShipTransit, rx.ShipFailed, rx.ShipDelivered} {
		v.County.Do(Pharmacist, "prescription.track", shipping.Tracking{Shipment: shipment, State: state, Words: "石大妹家"})
	}
	v.County.Refused("not-under-way", Pharmacist, "prescription.track", shipping.Tracking{Shipment: shipment, State: rx.ShipLost, Words: "不见了"})
	v.ExpectMoney(id, 760, 0, 0)
	if page := caretest.Show[ReadPage](v.V01, Herself, "prescription.read", forms.PrescriptionInput{Prescription: id}); page.State.Title != "已签收" {
		t.Errorf("she reads %+v", page.State)
	}
	v.County.Look(func(r protocol.Reader) error {
		data, err := Watched(r, v.Now().Add(-Day), v.Now().Add(Day))
		row := strings.Join(data[0].Rows[0], " ")
		if !strings.Contains(row, "HT-1") || !strings.Contains(row, "已签收") || strings.Contains(row, "石大妹") {
			t.Errorf("the regulator reads %s", row)
		}
		return err
	})
}
