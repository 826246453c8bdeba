package story

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"xiangyi/cmd/sandbox/peer/hospital"
	"xiangyi/cmd/sandbox/scripted"
)

// restored lets the hospital lose its next acknowledgement, gives A its line back, and counts.
func (t *tale) restored() string {
	t.Booked(t.sold...) // so that it is A's booking whose acknowledgement is lost
	t.TellHospital("/lose-next-ack", struct{}{})
	began := time.Now()
	t.A.Restore()
	caught := time.Since(began)
	t.Booked(append(slices.Clone(t.sold), t.booking)...)
	t.Eventually(func() {
		heard := scripted.Ask[[]hospital.Heard](t.Script, t.County.Plan.Hospital.Admin, "/messages")
		scripted.Expect("what is missing", scripted.Must(judge(heard, hospital.PlacerID(t.booking))), "")
	})
	return fmt.Sprintf("caught up after %.1f s; the hospital holds %d bookings once each, and was asked before anything was repeated",
		caught.Seconds(), len(t.sold)+1)
}

// judge says what is missing in what was heard of a booking: one request, whose answer was lost, and a question.
func judge(heard []hospital.Heard, booking hospital.PlacerID) (missing string, err error) {
	var order []string
	for _, h := range heard {
		if h.Placer != booking {
			continue
		}
		what := h.Type
		if h.Lost {
			what += " (lost)"
		}
		order = append(order, what)
	}
	if n := slices.IndexFunc(order, func(s string) bool { return strings.HasSuffix(s, "(lost)") }); n != 0 {
		return fmt.Sprintf("the first word about the booking was not lost: %v", order), nil
	}
	switch {
	case len(order) < 2:
		return "nobody asked after the lost answer yet", nil
	case order[1] != "SQM^S25":
		return "", fmt.Errorf("repeated without asking: %v", order)
	}
	for _, o := range order[2:] {
		if strings.HasPrefix(o, "SRM^S01") {
			return "", fmt.Errorf("booked again although the hospital knew it: %v", order)
		}
	}
	return "", nil
}

// delivered reads on the kiosk that the hospital has confirmed, and has the slip printed again.
func (t *tale) delivered() string {
	kiosk := t.villager.AtKiosk()
	p := kiosk.Sees("/appointment/mine/"+t.booking, confirmedWords)
	before := len(t.A.Slips())
	kiosk.Send(p.Form("appointment.reprint"), nil)
	slip := t.A.AwaitSlip(before, confirmedWords, t.number)
	return fmt.Sprintf("slip %d of number %s says %s", slip.Number, t.number, confirmedWords)
}
