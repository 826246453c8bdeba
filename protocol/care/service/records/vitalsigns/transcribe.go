package vitalsigns

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/observation"
)

// Transcribe files values that a doctor typed into another service's form. It opens no task: that service validates
// the values and acts on critical ones.
func Transcribe(d *care.Deed, id care.ID, e Entry, weight protocol.Decimal) error {
	site, err := e.site(d)
	if err != nil {
		return err
	}
	o := observation.Observation{
		Person: e.Person, FirstFor: e.Person, Site: site, Terminal: d.Actor.Terminal, By: d.Actor.ID,
		Method: observation.ByHand, Technique: e.Technique, ObservedAt: e.At, Received: d.Now(), TimeRule: observation.TimeStated,
		Status: observation.Final, Values: e.values(), Meal: e.Meal,
	}
	if weight != "" {
		o.Values = append(o.Values, valueOf(Reading{Code: loincBodyWeight, Value: weight, Unit: "kg"}))
	}
	if len(o.Values) == 0 {
		return nil
	}
	cross(o.Values)
	return writeAssessed(d, &o, id)
}

func writeAssessed(d *care.Deed, o *observation.Observation, id care.ID) error {
	p, err := personOf(d, o.Person)
	if err != nil {
		return err
	}
	if err := notePregnancy(d, o, p); err != nil {
		return err
	}
	assessObservation(o, p)
	return care.Put(d, observation.ObservationKind, id, o)
}

// VoidTranscribed marks what Transcribe filed, if anything, as entered in error.
func VoidTranscribed(d *care.Deed, id care.ID, reason string) error {
	o, err := care.ReadOrNone(d, observation.ObservationKind, id)
	if err != nil || !o.Counts() {
		return err
	}
	o.Status, o.Fault = observation.EnteredInError, &observation.Fault{Reason: reason, By: d.Actor.ID, At: d.Now()}
	_, err = care.Write(d, observation.ObservationKind, protocol.Draft{Ref: observation.ObservationKind.Ref(id)}, &o)
	return err
}

// MarkFasting says that a day's glucose of this value, whose meal was unknown, was taken fasting. found is false if
// there is none.
func MarkFasting(d *care.Deed, person care.ID, start time.Time, glucose protocol.Decimal) (found bool, _ error) {
	all, err := care.All(d, observation.ObservationKind, observation.ObservationsByPerson.For(person).Since(start).Before(start.AddDate(0, 0, 1)))
	if err != nil {
		return false, err
	}
	for _, f := range slices.Backward(all) {
		o := &f.Value
		unmarked := o.Meal == "" && o.Counts() && !f.Conflicted()
		if v := o.Value(observation.CodeSugar); v == nil || v.Value != glucose || !unmarked {
			continue
		}
		o.Meal = observation.Fasting
		return true, writeAssessed(d, o, f.Ref.ID)
	}
	return false, nil
}
