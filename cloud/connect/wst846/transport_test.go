package wst846

import (
	"errors"
	"strings"
	"testing"

	"xiangyi/cloud/connect"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/care/service/visits/appointment"
)

const notFound = `<acknowledgement typeCode="AE"/><queryResponseCode code="NF"/>`

func (f *fixture) deliver(l connect.Letter) connect.Answer {
	f.t.Helper()
	a, err := l.Send(f.t.Context())
	if err = errors.Join(err, l.Settle(f.t.Context(), a)); err != nil {
		f.t.Fatal(err)
	}
	return a
}

func TestBookingOnTheHospitalsSchedule(t *testing.T) {
	const add, update = "OutPatientAppointStatusInfoAdd", "OutPatientAppointStatusInfoUpdate"
	f := setUp(t)
	bookings, _ := Connectors(f.config, f.to, "")
	f.receive("departments", f.example("SourceAndScheduleInfoAdd"))
	f.receive("成功", f.example("SourceAndScheduleInfoAdd", `"31"`, `"c1-03"`))
	place := func() protocol.Ref {
		all := read[appointment.Published](f, appointment.PublishedRef("PB77-203001140830")).Slots
		return appointment.SlotKind.Ref(all[len(all)-1])
	}
	request := func() protocol.Ref {
		return f.Do(caretest.Resident(f.person), "appointment.request", appointment.RequestInput{Slot: place().ID}).About
	}
	expect := func(visit protocol.Ref, want appointment.State) {
		t.Helper()
		if got := read[appointment.Appointment](f, visit).State; got != want {
			t.Fatalf("the appointment is %s, want %s", got, want)
		}
	}
	if a := f.deliver(f.letter(bookings, place())); !a.Accepted() || len(f.sent) > 0 {
		t.Errorf("reservation: %+v", a)
	}
	visit := request()
	l := f.letter(bookings, visit)
	f.deliver(l)
	f.checkSent(add, string(visit.ID), "visit-1")
	expect(visit, appointment.Booked)

	_, ours, _ := strings.Cut(f.example(add, "visit-1", string(visit.ID)), "?>")
	for reply, want := range map[string][2]bool{accepted + ours: {true, false}, notFound: {false, false}, accepted: {false, true}} {
		f.reply <- reply
		if _, known, err := l.Ask(t.Context()); [2]bool{known, errors.Is(err, connect.ErrCannotAsk)} != want {
			t.Errorf("%.60s: known %v, %v", reply, known, err)
		}
		f.checkSent("OutPatientAppointStatusInfoQuery")
	}
	f.Do(planner, "appointment.cancel", appointment.CancelInput{Appointment: visit.ID, Reason: "本人来电取消"})
	f.deliver(f.letter(bookings, visit))
	f.checkSent(update, string(visit.ID), "visit-1")

	sale := []string{"visit-1", "GH100", identityNumber, "990101195003070025", "20300107090000", "20300107100000"}
	f.receive("矛盾", f.example(add, `code="0"`, `code="1"`))
	f.receive("成功", f.example(add, sale...))
	if s := read[appointment.Slot](f, place()).State; s != appointment.SlotWithdrawn {
		t.Errorf("after a counter sale the slot is %s", s)
	}
	sale[5] = "20300107110000"
	f.receive("成功", f.example(update, sale...))
	visit = request()
	f.reply <- `<acknowledgement typeCode="AE"><text value="号源已满"/></acknowledgement>`
	f.deliver(f.letter(bookings, visit))
	expect(visit, appointment.Displaced)
}

func TestOrdersAndTheirCancellation(t *testing.T) {
	f := setUp(t)
	bookings, _ := Connectors(f.config, f.to, "")
	for service, category := range map[string]servicerequest.Category{"ExamAppInfo": servicerequest.Laboratory, "CheckAppInfo": servicerequest.ECG} {
		s := servicerequest.ServiceRequest{ID: care.ID(category), Person: f.person, Number: "XY0001", Start: now, Changed: now, Transmit: true}
		s.Org, s.Doctor, s.Category, s.Code, s.Name, s.Status = "c1", "d01", category, "X01", "示例项目", servicerequest.Active
		ref := protocol.Ref{Kind: servicerequest.KindRequest, ID: s.ID}
		f.Seed(ref, f.person, &s)
		f.deliver(f.letter(bookings, ref))
		f.checkSent(service + "Add")
		s = read[servicerequest.ServiceRequest](f, ref)
		s.Status = servicerequest.Cancelling
		f.Seed(ref, f.person, &s)
		f.deliver(f.letter(bookings, ref))
		f.checkSent(service + "Update")
		if s = read[servicerequest.ServiceRequest](f, ref); s.Accepted.IsZero() || s.Status != servicerequest.Cancelled {
			t.Errorf("%s: accepted %v, %s", service, s.Accepted, s.Status)
		}
	}
	s := servicerequest.ServiceRequest{ID: "o3", Person: f.person, Number: "XY0002", Status: servicerequest.Active}
	ref := protocol.Ref{Kind: servicerequest.KindRequest, ID: s.ID}
	f.Seed(ref, f.person, &s)
	f.receive("成功", f.example("ExamStatusInfoUpdate"))
	if got := read[servicerequest.ServiceRequest](f, ref).Status; got != servicerequest.Collected {
		t.Errorf("after SE02 the order is %s", got)
	}
}

func TestDocumentIsLookedUpBeforeItIsRepeated(t *testing.T) {
	f := setUp(t)
	_, documents := Connectors(f.config, f.to, "")
	ref := protocol.Ref{Kind: chart.KindVisitNote, ID: "n1"}
	f.Seed(ref, f.person, &chart.Note{Person: f.person, By: "d01", At: now})
	f.SignNote(ref.ID)
	l, reply := f.letter(documents, ref), notFound
	for _, want := range []int{1, 0} {
		f.reply <- reply
		if _, _, err := l.Ask(t.Context()); err != nil {
			t.Fatal(err)
		}
		f.checkSent("DocumentRetrieve")
		if a := f.deliver(l); !a.Accepted() || len(f.sent) != want || documents.Name() != "hospital-records" {
			t.Fatalf("%s: %+v after %d requests, want %d", documents.Name(), a, len(f.sent), want)
		}
		if want == 1 {
			reply = accepted + string((<-f.sent).Body)
		}
	}
}
