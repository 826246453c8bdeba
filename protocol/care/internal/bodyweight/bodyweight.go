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

// Doubt is the question about a weight at a time, or nil.
func Doubt(kg float64, at time.Time, birth string, last chart.Measurement) *protocol.Refusal {
	usual := limitsAt(birth, at)
	if last.Known() {
		days := math.Abs(at.Sub(last.Source.At).Hours() / 24)
		expected := last.Value * usual.median / limitsAt(birth, last.Source.At).median
		factor, day := limits().factorAfter(days), last.Source.At.In(care.Zone).Format(time.DateOnly)
		switch {
		case twice(kg, expected):
			return ask("上次体重（%s）是 %s kg，这次约是两倍。如果称的是斤，请改填 %s", day, exact(last.Value), exact(kg/2))
		case kg > expected*factor || kg < expected/factor:
			return ask("上次体重（%s）是 %s kg，这次相差较大，请核对", day, exact(last.Value))
		case days <= vouchingDays:
			return nil
		}
	}
	low, high := math.Floor(usual.low*10)/10, math.Ceil(usual.high*10)/10
	fits := func(kg float64) bool { return kg >= low && kg <= high }
	switch {
	case fits(kg):
		return nil
	case fits(kg / 2):
		return ask("这个年龄的体重一般在 %s 至 %s kg。如果称的是斤，请改填 %s", exact(low), exact(high), exact(kg/2))
	}
	return ask("这个年龄的体重一般在 %s 至 %s kg，请核对", exact(low), exact(high))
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
