package exam

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// DayValues are a person's latest values of one day, for filling in a form.
type DayValues struct {
	Systolic, Diastolic, Pulse, Temperature, Weight, Height protocol.Decimal
	FastingGlucose, OtherGlucose                            protocol.Decimal
	GlucoseOffScale                                         string // HI or LO
}

// ValuesOfDay leaves out withdrawn readings, and doubtful values unless they are critical.
func ValuesOfDay(r protocol.Reader, person care.ID, start time.Time) (out DayValues, err error) {
	found, err := care.All[Observation](r, protocol.Query{
		Kind: KindObservation, Index: "person", Match: []string{string(person)}, From: start, To: start.AddDate(0, 0, 1),
	})
	for i := range found {
		o, err := current(&found[i].Record)
		if err != nil {
			return out, err
		}
		if o.Counts() {
			out.update(&o)
		}
	}
	return out, err
}

func (d *DayValues) update(o *Observation) {
	o.Values = slices.DeleteFunc(o.Values, func(v Value) bool {
		exact := v.Comparator == "" && v.Quality == OK
		return !v.kept() || !exact && !o.Flag.Alarming()
	})
	if high, low := o.value(codeSystolic), o.value(codeDiastolic); high != nil && low != nil {
		d.Systolic, d.Diastolic = high.Value, low.Value
	}
	fields := map[What]*protocol.Decimal{
		Pulse: &d.Pulse, Temperature: &d.Temperature, Weight: &d.Weight, Height: &d.Height, Sugar: &d.OtherGlucose,
	}
	if o.Meal == Fasting {
		fields[Sugar] = &d.FastingGlucose
	}
	for _, v := range o.Values {
		switch field := fields[measures[v.Code].What]; {
		case v.Code == codeSugar && v.offScale() && v.above():
			d.GlucoseOffScale = "HI"
		case v.Code == codeSugar && v.offScale():
			d.GlucoseOffScale = "LO"
		case field != nil:
			*field = v.Value
		}
	}
}
