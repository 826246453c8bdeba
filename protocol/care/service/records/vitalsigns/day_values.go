package vitalsigns

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/observation"
)

// DayValues are a person's latest values of one day, for filling in a form.
type DayValues struct {
	Systolic, Diastolic, Pulse, Temperature, Weight, Height protocol.Decimal
	FastingGlucose, OtherGlucose                            protocol.Decimal
	GlucoseOffScale                                         string // HI or LO
}

// ValuesOfDay leaves out withdrawn readings, and doubtful values unless they are critical.
func ValuesOfDay(r protocol.Reader, person care.ID, start time.Time) (out DayValues, err error) {
	found, err := care.All(r, observation.ObservationKind, observation.ObservationsByPerson.For(person).Since(start).Before(start.AddDate(0, 0, 1)))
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

func (d *DayValues) update(o *observation.Observation) {
	o.Values = slices.DeleteFunc(o.Values, func(v observation.Value) bool {
		exact := v.Comparator == "" && v.Quality == observation.OK
		return !v.Kept() || !exact && !o.Flag.Alarming()
	})
	if high, low := o.Value(observation.CodeSystolic), o.Value(observation.CodeDiastolic); high != nil && low != nil {
		d.Systolic, d.Diastolic = high.Value, low.Value
	}
	fields := map[observation.What]*protocol.Decimal{
		observation.Pulse: &d.Pulse, observation.Temperature: &d.Temperature, observation.Weight: &d.Weight, observation.Height: &d.Height, observation.Sugar: &d.OtherGlucose,
	}
	if o.Meal == observation.Fasting {
		fields[observation.Sugar] = &d.FastingGlucose
	}
	for _, v := range o.Values {
		switch field := fields[observation.Measures[v.Code].What]; {
		case v.Code == observation.CodeSugar && v.OffScale() && v.Above():
			d.GlucoseOffScale = "HI"
		case v.Code == observation.CodeSugar && v.OffScale():
			d.GlucoseOffScale = "LO"
		case field != nil:
			*field = v.Value
		}
	}
}
