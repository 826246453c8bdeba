package rx_test

import (
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
)

func TestAShortTopUpKeepsALongerSupplyOnTheList(t *testing.T) {
	for name, c := range map[string]struct {
		often    string
		returned bool
		want     int
	}{
		"the same dosage":         {"tid", false, 1},
		"another dosage":          {"bid", false, 0},
		"the longer one returned": {"tid", true, 0},
	} {
		t.Run(name, func(t *testing.T) {
			v := Clinic(t)
			note, _ := v.Visit() // seven days of metformin
			first := v.V01.Do(Doctor, counter.ActCheckout, Pay(note, "cash")).About.ID
			topUp(v, c.often)
			if c.returned {
				v.V01.Do(Doctor, ActReturnSale, counter.SaleReturn{Sale: first, Packs: []string{"2"}, Why: "家里还有"})
			}
			v.Advance(4 * 24 * time.Hour)
			v.ExpectPlans(c.want)
		})
	}
}

func TestALongerSupplyResumesBehindATopUpThatHasRunOut(t *testing.T) {
	v := Clinic(t)
	note, _ := v.Visit() // seven days of metformin
	v.V01.Do(Doctor, counter.ActCheckout, Pay(note, "cash"))
	topUp(v, "tid")
	v.Advance(4 * 24 * time.Hour)
	v.V01.Do(Doctor, "prescription.take-back", counter.Mistake{Handout: topUp(v, "tid"), Why: "发错了"})
	v.ExpectPlans(1)
	v.Advance(60 * 24 * time.Hour)
	v.ExpectPlans(0)
}

// topUp hands out one day of metformin.
func topUp(v *Village, often string) (sale care.ID) {
	v.Advance(time.Minute)
	note := v.Note()
	id := v.Prescribe(note, OralLine("metformin", "0.5", often, 1))
	v.V01.Do(Doctor, "people.sign", SignInput{ID: id, As: prescription.AsPrescriber})
	v.Settle()
	v.County.Do(Pharmacist, "people.sign", SignInput{ID: id, As: prescription.AsReviewer})
	v.Settle()
	return v.V01.Do(Doctor, counter.ActCheckout, Pay(note, "cash")).About.ID
}
