// Package bodyweight asks about a typed weight that fits neither the last one nor the age. The usual slip is 斤 for
// kilograms, which doubles every dose that is checked by weight.
package bodyweight

import (
	"fmt"
	"math"
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/clinical"
)

// vouchingDays is how long a weight on record spares a similar one the question about the age.
const vouchingDays = 365

// Typed is a form's weight, in kilograms.
type Typed struct {
	Kg        protocol.Decimal
	Confirmed protocol.Decimal // see care.NeedsConfirmation
	At        time.Time        // of the weighing; zero is now
	Corrects  protocol.Ref     // the reading that it replaces, which is then not the last weight
}

// Check refuses a likely slip on the field "weight", unless it is confirmed.
func Check(d *care.Deed, person care.ID, t Typed) error {
	kg, given := t.Kg.Float()
	if !given || t.Kg == t.Confirmed {
		return nil
	}
	who, err := care.ReadOrNone(d, care.ResidentKind, person)
	if err != nil {
		return fmt.Errorf("check a weight: %w", err)
	}
	others := care.Filtered(d, func(rec *protocol.Record) bool { return rec.Ref != t.Corrects })
	facts, err := chart.FactsOf(others, d.Roster(), person)
	if err != nil {
		return fmt.Errorf("check a weight: %w", err)
	}
	if t.At.IsZero() {
		t.At = d.Now()
	}
	if doubt := Doubt(kg, t.At, who.Birth, facts.Weight); doubt != nil {
		return doubt.OnField("weight")
	}
	return nil
}

// Range is the weights, in kilograms, about which one rule does not ask.
type Range struct {
	Low  float64 `json:"low"`
	High float64 `json:"high"`
	Last float64 `json:"last,omitzero"` // the weight from which it follows; zero: it follows from the age
	Day  string  `json:"day,omitempty"` // of Last

	expected float64 // Last, scaled by the growth since
}

func (r Range) has(kg float64) bool { return kg >= r.Low && kg <= r.High }

// Ranges are those that a weight at a time must be in, the last weight's first.
func Ranges(at time.Time, birth string, last chart.Measurement) (out []Range) {
	usual := limitsAt(birth, at)
	if last.Known() {
		days := math.Abs(at.Sub(last.Source.At).Hours() / 24)
		expected := last.Value * usual.median / limitsAt(birth, last.Source.At).median
		factor, day := limits().factorAfter(days), last.Source.At.In(care.Zone).Format(time.DateOnly)
		out = append(out, Range{Low: expected / factor, High: expected * factor, Last: last.Value, Day: day, expected: expected})
		if days <= vouchingDays {
			return out
		}
	}
	return append(out, Range{Low: math.Floor(usual.low*10) / 10, High: math.Ceil(usual.high*10) / 10})
}

// Doubt is the question about a weight at a time, or nil.
func Doubt(kg float64, at time.Time, birth string, last chart.Measurement) *protocol.Refusal {
	for _, r := range Ranges(at, birth, last) {
		switch {
		case r.has(kg):
		case r.Last > 0 && twice(kg, r.expected):
			return ask("上次体重（%s）是 %s kg，这次约是两倍。如果称的是斤，请改填 %s", r.Day, exact(r.Last), exact(kg/2))
		case r.Last > 0:
			return ask("上次体重（%s）是 %s kg，这次相差较大，请核对", r.Day, exact(r.Last))
		case r.has(kg / 2):
			return ask("这个年龄的体重一般在 %s 至 %s kg。如果称的是斤，请改填 %s", exact(r.Low), exact(r.High), exact(kg/2))
		default:
			return ask("这个年龄的体重一般在 %s 至 %s kg，请核对", exact(r.Low), exact(r.High))
		}
	}
	return nil
}

// CheckGoal refuses, on the field "goalWeight", an unconfirmed goal that looks like the present weight in 斤.
func CheckGoal(goal Typed, present protocol.Decimal) error {
	kg, _ := goal.Kg.Float()
	now, weighed := present.Float()
	if !weighed || !twice(kg, now) || goal.Kg == goal.Confirmed {
		return nil
	}
	return ask("目标约是目前体重的两倍。如果写的是斤，请改填 %s", exact(kg/2)).OnField("goalWeight")
}

func limitsAt(birth string, at time.Time) ageLimits {
	return limits().at(clinical.AgeAt(birth, at.In(care.Zone)).Days())
}

// twice reports whether half of a weight is within a fifth of the expected one.
func twice(kg, expected float64) bool { return math.Abs(kg/2-expected) <= expected/5 }

func exact(kg float64) string { return strconv.FormatFloat(kg, 'f', -1, 64) }

func ask(words string, args ...any) *protocol.Refusal {
	return protocol.Refuse(care.NeedsConfirmation, words, args...)
}
