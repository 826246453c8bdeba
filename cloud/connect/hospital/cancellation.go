package hospital

import (
	"context"
	"slices"

	"xiangyi/cloud/connect"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/codec/hl7"
)

// cancellation reads SIU^S15, S16 and S17 that name a slot of the county but none of its appointments.
func (in *Inbox) cancellation(ctx context.Context, m *hl7.Message) (out []deed, err error) {
	err = connect.View(ctx, in.Store, in.Engine, func(r protocol.Reader) error {
		id, err := cancelledBooking(r, m)
		if err != nil || id == "" {
			return err
		}
		a, _, err := care.Read(r, appointment.AppointmentKind, id)
		out = cancelBooking(id, &a)
		return err
	})
	return out, err
}

// cancelledBooking finds the appointment by its slot and the hospital's number (SCH-2). It
// is empty for a booking of the hospital's own.
func cancelledBooking(r protocol.Reader, m *hl7.Message) (care.ID, error) {
	sch, slotID := m.First("SCH"), care.ID(m.First("AIG").Text(3))
	unclear := wrong(hl7.UnknownKey, "SCH", 1, "无法确定取消的是哪个预约，请在 SCH-1 填县里的预约编号")
	if !slotID.Valid() {
		return "", unclear
	}
	slot, err := care.ReadOrNone(r, appointment.SlotKind, slotID)
	if err != nil || slot.State != appointment.SlotBooked {
		return "", err
	}
	sent, err := care.Deliveries(r, appointment.AppointmentKind.Ref(slot.Appointment))
	if err == nil && !slices.ContainsFunc(sent, func(d care.Delivery) bool { return d.Foreign != "" && d.Foreign == sch.Text(2) }) {
		return "", unclear
	}
	return slot.Appointment, err
}
