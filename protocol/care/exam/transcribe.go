package exam

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Transcribe files values that a doctor typed into another service's form. It opens no task: that service validates
// the values and acts on critical ones.
func Transcribe(d *care.Deed, id care.ID, e Entry, weight protocol.Decimal) error {
	o := Observation{
		Person: e.Person, FirstFor: e.Person, Site: d.Site(), Terminal: d.Actor.Terminal, By: d.Actor.ID,
		Method: ByHand, Technique: e.Technique, ObservedAt: e.At, Received: d.Now(), TimeRule: TimeStated,
		Status: Final, Values: e.values(), Meal: e.Meal,
	}
	if weight != "" {
		o.Values = append(o.Values, valueOf(Reading{Code: loincBodyWeight, Value: weight, Unit: "kg"}))
	}
	p, err := personOf(d, e.Person)
	if err != nil || len(o.Values) == 0 {
		return err
	}
	if err := o.notePregnancy(d, p); err != nil {
		return err
	}
	cross(o.Values)
	o.assess(p)
	_, err = care.Write(d, protocol.Draft{Ref: Ref(id), Subject: o.Person}, &o)
	return err
}

// VoidTranscribed marks what Transcribe filed, if anything, as entered in error.
func VoidTranscribed(d *care.Deed, id care.ID, reason string) error {
	o, err := care.ReadOrNone[Observation](d, Ref(id))
	if err != nil || !o.Counts() {
		return err
	}
	o.Status, o.Fault = EnteredInError, &Fault{Reason: reason, By: d.Actor.ID, At: d.Now()}
	_, err = care.Write(d, protocol.Draft{Ref: Ref(id)}, &o)
	return err
}
