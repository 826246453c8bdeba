package counter_test

import (
	"slices"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
)

// signedAt has a prescription that waits for its review.
func signedAt(v *Village, note care.ID, e prescription.Entry) care.ID {
	v.T.Helper()
	id := v.Prescribe(note, e)
	v.V01.Do(Doctor, "people.sign", SignInput{ID: id, As: prescription.AsPrescriber})
	return id
}

func TestAnEstimateIsDroppedWhenTheProposalChanges(t *testing.T) {
	week := OralLine("metformin", "0.5", "tid", 7)
	review := func(v *Village, id care.ID) {
		v.V01.Restore()
		v.Settle()
		v.County.Do(Pharmacist, "people.sign", SignInput{ID: id, As: prescription.AsReviewer})
		v.Settle()
	}
	for _, tc := range []struct {
		name    string
		play    func(v *Village, note care.ID, ask func())
		due     string
		dropped bool
	}{
		{"the review lifts the limit of days", func(v *Village, note care.ID, ask func()) {
			outage(v, 3)
			id := signedAt(v, note, week)
			ask()
			review(v, id)
		}, "17.60", true},
		{"the review releases the medicines", func(v *Village, note care.ID, ask func()) {
			id := signedAt(v, note, week)
			ask()
			review(v, id)
		}, "17.60", true},
		{"a prescription follows an estimate of the fee", func(v *Village, note care.ID, ask func()) {
			ask()
			review(v, signedAt(v, note, week))
		}, "17.60", true},
		{"the review changes no quantity", func(v *Village, note care.ID, ask func()) {
			outage(v, 7)
			id := signedAt(v, note, week)
			ask()
			review(v, id)
		}, "17.60", false},
		{"a second prescription has its own checkout", func(v *Village, note care.ID, ask func()) {
			review(v, signedAt(v, note, week))
			ask()
			review(v, signedAt(v, note, OralLine("loratadine", "10", "qd", 3)))
		}, "17.60", false},
	} {
		t.Run(tc.name, func(t *testing.T) {
			v := InsuredClinic(t)
			v.Settle()
			note := v.Note()
			tc.play(v, note, func() {
				form := v.FormOf(note)
				form.Set("insure", InsureAsk)
				if !v.Bill(note).Ready() {
					form.Set("only", "true")
				}
				v.MustSubmit(ActCheckout, form)
			})
			page := v.Bill(note)
			if page.Due().Yuan() != tc.due || page.Only || (page.Estimate == nil) != tc.dropped {
				t.Fatalf("%s is due, fees only: %t, estimate: %+v", page.Due().Yuan(), page.Only, page.Estimate)
			}
			if !tc.dropped {
				return
			}
			v.ExpectPage("prescription/checkout", page, "请重新试算")
			buttons := page.Tender(screen.Page{}).Buttons
			if key := buttons[slices.IndexFunc(buttons, func(b screen.Button) bool { return b.Key == "F8" })]; key.Value != InsureAsk {
				t.Errorf("F8 presses %s", key.Label)
			}
		})
	}
}
