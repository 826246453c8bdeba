package clinic

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"xiangyi/cmd/internal/demo"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
)

// maxPresses bounds the forms of one stage of an encounter. More means that a page keeps asking for the same step.
const maxPresses = 8

// Encounter is a visit at a Station whose note is signed.
type Encounter struct {
	Prescription care.ID   // waits for review; empty if the doctor wrote none
	Signed       time.Time // by the machine's clock: when the doctor submitted the last signature
	Insured      bool      // after Finish: the bill goes to the insurer

	station *Station
	note    care.ID
	dice    dice
}

func (e *Encounter) path() string { return "/visit/note/" + string(e.note) }

// Begin takes a patient's vital signs, and writes and signs the note and prescription that the seed draws.
func (s *Station) Begin(ctx context.Context, p Patient, seed uint64) (*Encounter, error) {
	e := &Encounter{station: s, dice: dice(seed).roll("encounter")}
	if err := s.measure(ctx, p, e.dice); err != nil {
		return nil, err
	}
	f, err := e.form(ctx, "/visit/new/"+string(p.ID), "record.write")
	if err != nil {
		return nil, err
	}
	herbsApart := fillNote(f, e.dice, sampleProducts)
	if e.note, err = s.submit(ctx, f, e.dice); err != nil {
		return nil, err
	}
	if herbsApart {
		if f, err = e.form(ctx, e.path()+"?open=true#edit", "prescription.compose"); err != nil {
			return nil, err
		}
		enterFormula(f, e.dice)
		if _, err := s.submit(ctx, f, e.dice); err != nil {
			return nil, err
		}
	}
	return e, e.sign(ctx)
}

func (s *Station) measure(ctx context.Context, p Patient, d dice) error {
	in := input{
		"person":      p.ID,
		"technique":   "own-device",
		"systolic":    protocol.Decimal(fmt.Sprint(108 + d.below("systolic", 40))),
		"diastolic":   protocol.Decimal(fmt.Sprint(66 + d.below("diastolic", 24))),
		"pulse":       protocol.Decimal(fmt.Sprint(62 + d.below("pulse", 30))),
		"temperature": protocol.Decimal(fmt.Sprint("36.", 2+d.below("temperature", 7))),
	}
	if female := demo.Card(p.card).Number[16]%2 == 0; female {
		in["pregnancy"] = "no"
	}
	_, err := s.do(ctx, s.Doctor, "exam.enter", in)
	return err
}

// form opens a page and takes its first form for an action.
func (e *Encounter) form(ctx context.Context, address, action string) (*form, error) {
	p, err := e.station.open(ctx, address)
	if err != nil {
		return nil, err
	}
	offers := p.offering(action)
	if len(offers) == 0 {
		return nil, fmt.Errorf("%s does not offer %s: %s", address, action, p.text())
	}
	return offers[0].open(), nil
}

// press submits a form with plain answers. Every skin test is negative, so that every prescription is dispensed.
func (e *Encounter) press(ctx context.Context, f *form) error {
	e.station.play(ctx).fillPlainly(f, e.dice)
	f.set("result", "negative")
	_, err := e.station.submit(ctx, f, e.dice)
	return err
}

// sign signs until the prescription is sent for review. A long course or an alert takes a second signature.
func (e *Encounter) sign(ctx context.Context) error {
	for range maxPresses {
		f, err := e.form(ctx, e.path(), "signature.sign")
		if err != nil {
			return err
		}
		if id := prescriptionIn(f); id != "" {
			e.Prescription = id
		}
		e.Signed = time.Now()
		if err := e.press(ctx, f); err != nil {
			return err
		}
		if e.Prescription == "" {
			return nil
		}
		review, err := readAt(ctx, e.station, medicationrequest.ReviewKind, e.reviewRef().ID)
		if err != nil {
			return err
		}
		if review.State == medicationrequest.Sent {
			return nil
		}
	}
	return fmt.Errorf("%s is not sent for review", e.path())
}

func (e *Encounter) reviewRef() protocol.Ref {
	return medicationrequest.ReviewKind.Ref(e.Prescription)
}

// prescriptionIn finds the prescription among the records that a form signs.
func prescriptionIn(f *form) care.ID {
	for _, record := range append(f.values()["also"], f.get("kind")+" "+f.get("id")) {
		if parts := strings.Fields(record); len(parts) > 1 && parts[0] == string(chart.KindPrescription) {
			return care.ID(parts[1])
		}
	}
	return ""
}

// Finish waits until the pharmacist's review reaches the station, and then charges, dispenses and gives the first dose.
func (e *Encounter) Finish(ctx context.Context) error {
	if err := e.station.await(ctx, e.reviewed); err != nil {
		return fmt.Errorf("await the review of %s: %w", e.path(), err)
	}
	infused, err := e.checkOut(ctx)
	if err != nil {
		return err
	}
	if !infused {
		return nil
	}
	f, err := e.form(ctx, e.path(), "prescription.administer")
	if err != nil {
		return err
	}
	return e.press(ctx, f)
}

func (e *Encounter) reviewed(r protocol.Reader) (bool, error) {
	if e.Prescription == "" {
		return true, nil
	}
	review, err := care.ReadOrNone(r, medicationrequest.ReviewKind, e.reviewRef().ID)
	return review.State == medicationrequest.Good, err
}

// checkOut presses what the visit page asks for until the sale is made, and reports whether it includes an infusion.
func (e *Encounter) checkOut(ctx context.Context) (infused bool, err error) {
	asked := false // for an estimate
	for range maxPresses {
		p, err := e.station.open(ctx, e.path())
		if err != nil {
			return false, err
		}
		action := p.nextStep()
		offers := slices.DeleteFunc(ranked(e.dice, p.offering(action), usualWeight), func(o offer) bool {
			return asked && o.button.attr("name") == "insure"
		})
		if len(offers) == 0 {
			if nothingToPay := e.Prescription == "" && strings.Contains(p.text(), "当天已收过一般诊疗费"); nothingToPay {
				return false, nil
			}
			return false, fmt.Errorf("%s offers no checkout: %s", e.path(), p.text())
		}
		f := offers[0].open()
		if err := e.press(ctx, f); err != nil {
			return false, err
		}
		switch {
		case action != "prescription.checkout":
		case f.get("insure") == "ask":
			asked = true
			if err := e.station.await(ctx, e.estimated); err != nil {
				return false, fmt.Errorf("await the estimate of %s: %w", e.path(), err)
			}
		default:
			e.Insured = f.get("estimate") != ""
			return slices.ContainsFunc(f.named("packs"), isInfused), nil
		}
	}
	return false, fmt.Errorf("%s is not checked out", e.path())
}

func isInfused(c *field) bool {
	return productOf(c.medicine()).injected()
}

func (e *Encounter) estimated(r protocol.Reader) (bool, error) {
	estimate, err := billing.ReadEstimate(r, e.note)
	if err != nil {
		return false, err
	}
	if estimate == nil {
		return false, nil
	}
	if estimate.State != billing.EstimateRefused {
		return estimate.State == billing.EstimateReady, nil
	}
	// A day's second visit has no fee, so a bill of unmapped medicines has nothing to claim.
	if strings.Contains(estimate.Detail, "只能自费") {
		return true, nil
	}
	return false, fmt.Errorf("the insurer refuses: %s", estimate.Detail)
}
