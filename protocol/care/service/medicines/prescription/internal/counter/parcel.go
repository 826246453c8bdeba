package counter

import (
	"cmp"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
	"xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

// MayShip refuses medicines that may not be sent today.
func MayShip(r protocol.Reader, k *safety.Checker, lines []chart.PrescriptionLine) error {
	course := chart.Course{Posted: true}
	for i := range lines {
		course.Lines = append(course.Lines, lines[i].Dosage)
	}
	found, err := k.Judge(r, course)
	if len(found) > 0 && found[0].Grade == chart.GradeBlocked {
		return found[0].Refusal()
	}
	return err
}

// dispatchParcel gives a hand-out to the courier, who collects no money.
func dispatchParcel(d *care.Deed, k *safety.Checker, t *pickupSlip, handout care.ID, in *Slip) error {
	s, err := rx.FindShipment(d, t.choice.Shipment)
	if err != nil {
		return err
	}
	use, useErr := care.ReadOrNone(d, care.UseKind, s.Partner)
	payable, err := care.ItemOpen(d, billing.PaymentItem)
	waybill := stock.BatchNumber(in.Waybill)
	switch err = cmp.Or(err, useErr, care.MayGive(d, s.Partner), MayShip(d, k, t.sheet.Lines),
		care.NeedConsent(d, d.Actor, s.Person, care.ConsentHealth)); {
	case err != nil:
		return err
	case payable && in.Paid != Prepaid && in.Paid != "free":
		return protocol.Refuse("not-paid", "本人缴清药费后才能寄出").OnField("paid")
	case len(waybill) < 4 || len(waybill) > 40:
		return protocol.Refuse("waybill-missing", "请写运单号，4 到 40 位").OnField("waybill")
	}
	s.Handout, s.Contract, s.At = handout, use.InForce(d.Now()).Contract, d.Now()
	return rx.AddShipmentStep(d, &s, t.choice.Shipment, rx.ShipDispatched, waybill)
}
