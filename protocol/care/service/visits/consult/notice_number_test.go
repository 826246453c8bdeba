package consult_test

import (
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/visits/appointment"
)

func TestBookingNoticeIsShortOnScreenAndWholeInSMS(t *testing.T) {
	r := newRegular(t)
	id := r.do(r.station, patient, "appointment.book", form{"slot": r.sessions[0] + ".0800.1"})
	r.do(r.station, patient, "appointment.cancel", form{"appointment": id})
	ref := appointment.AppointmentKind.Ref(id)
	var booking appointment.Appointment
	var sms care.Notice
	r.county.Look(func(rd protocol.Reader) (err error) {
		if booking, _, err = care.Read(rd, appointment.AppointmentKind, ref.ID); err != nil {
			return err
		}
		sms, _, err = care.Read(rd, care.NoticeKind, care.NoticeRef(ref, "booked").ID)
		return err
	})
	if !strings.Contains(sms.Text, "预约号 "+booking.Number+"。") {
		t.Errorf("the SMS lacks %s: %s", booking.Number, sms.Text)
	}
	short, found := "预约号尾号 "+appointment.Visit{Number: booking.Number}.Short()+"。", 0
	for _, n := range caretest.Show[appointment.Notices](r.station, patient, "appointment.notices", form{}).List.Items {
		if strings.Contains(n.Text, booking.Number) {
			t.Errorf("the whole number is on the screen: %s", n.Text)
		}
		found += strings.Count(n.Text, short)
	}
	if found != 2 {
		t.Errorf("%d notices say %s, want the booking and the cancellation", found, short)
	}
}
