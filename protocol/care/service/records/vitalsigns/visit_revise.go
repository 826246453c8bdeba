package vitalsigns

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/bodyweight"
	"xiangyi/protocol/care/records/observation"
)

// observationStatedIn reads Text back from a physical examination: the first mention of each sign that the observation has.
// A later mention is a repeated measurement.
func observationStatedIn(o *observation.Observation, text string) (v VisitVitals, complete bool) {
	const number = `\s*(\d+(?:\.\d+)?)\s*`
	complete = true
	read := func(code, name, form string, into ...*protocol.Decimal) {
		if o.Value(valueOf(Reading{Code: code}).Code) == nil {
			return
		}
		found := regexp.MustCompile(name + `(?i:[:：]?` + form + `)`).FindStringSubmatch(text)
		if found == nil {
			complete = false
			return
		}
		for i, field := range into {
			*field = protocol.Decimal(found[i+1])
		}
	}
	read("8328-7", "体温", number+"℃", &v.Temperature)
	read(observation.CodeSystolic, "血压", number+"/"+number+"mmHg", &v.Systolic, &v.Diastolic)
	read(observation.CodePulse, "脉搏", number+"次/分", &v.Pulse)
	read(observation.CodeBreath, "呼吸", number+"次/分", &v.Breath)
	read(observation.CodeOxygen, "血氧", number+"%", &v.Oxygen)
	read(loincBodyWeight, "体重", number+"kg", &v.Weight)
	read(observation.CodeSugar, "血糖", number+"mmol/L", &v.Sugar)
	for meal, word := range mealWords {
		if strings.Contains(text, string(v.Sugar)+" mmol/L（"+word) {
			v.Meal = meal
		}
	}
	return v, complete
}

// CheckCorrection refuses a change to a note's physical examination from which it cannot read the vital signs, since
// dropping a value could end an alarm, and keeping it could pass an overdose. It asks about a changed weight that is a
// likely slip, unless the doctor has confirmed the new text.
func (VisitVitals) CheckCorrection(d *care.Deed, reading, person care.ID, before, after string, confirmed bool) error {
	o, err := care.ReadOrNone(d, observation.ObservationKind, reading)
	if err != nil {
		return err
	}
	held, err := care.ReadOrNone(d, HeldKind, reading)
	if err != nil {
		return err
	}
	if held.awaitsConsent() {
		o = held.Reading
		o.Person = person
	}
	was, _ := observationStatedIn(&o, before)
	now, _ := observationStatedIn(&o, after)
	if now == was || !o.Counts() {
		return nil
	}
	if _, err := valuesIn(&o, after); err != nil {
		return err
	}
	if now.Weight == was.Weight || confirmed {
		return nil
	}
	return bodyweight.Check(d, o.Person, bodyweight.Typed{Kg: now.Weight, At: o.ObservedAt, Corrects: observation.ObservationKind.Ref(reading)})
}

// valuesIn fails only with a refusal.
func valuesIn(o *observation.Observation, findings string) ([]observation.Value, error) {
	stated, complete := observationStatedIn(o, findings)
	if !complete {
		return nil, protocol.Refuse("vitals-reworded", "体征已存为测量记录，请只改数字，保留名称和单位。要删去，请先在测量记录里作废")
	}
	return stated.values(o.Person)
}

// Reconcile revises and reassesses what File stored, if the note's physical examination states other values. Wording
// that it cannot read leaves the reading as it is, and goes to the doctor.
func (VisitVitals) Reconcile(d *care.Deed, reading, person care.ID, findings string) error {
	rec, err := d.Get(observation.ObservationKind.Ref(reading))
	if isNotFound(err) {
		return reviseDeferred(d, reading, person, findings)
	}
	if err != nil {
		return err
	}
	o, err := current(&rec)
	if err != nil {
		return err
	}
	if !o.Counts() {
		return nil
	}
	values, unreadable := valuesIn(&o, findings)
	if unreadable != nil {
		return care.Task{
			Reason: TaskReview,
			For:    care.Doctor,
			Site:   o.Site,
			About:  rec.Ref,
			Person: o.Person,
			Path:   "/exam/reading/" + string(reading),
			Words:  wordsMismatch,
		}.Open(d, reviewTask(reading), protocol.SiteScope(o.Site))
	}
	alarms, err := alarmsByPregnancy(d, o)
	if err != nil {
		return err
	}
	if changed := restate(&o, values, findings); !changed && !alarms {
		return nil
	}
	noteCorrection(d, &o)
	return file(d, reading, &o)
}

// restate gives a reading the values and the meal that its note states, and reports whether they differ from its own.
func restate(o *observation.Observation, values []observation.Value, findings string) bool {
	differs := func(v observation.Value) bool {
		stored := o.Value(v.Code)
		return stored == nil || stored.Value != v.Value
	}
	stated, _ := observationStatedIn(o, findings)
	meal := cmp.Or(stated.Meal, o.Meal)
	changed := slices.ContainsFunc(values, differs) || meal != o.Meal
	o.Values, o.Meal = values, meal
	cross(o.Values)
	return changed
}

// alarmsByPregnancy reports whether a recent reading has become critical, because a correction added a pregnancy.
func alarmsByPregnancy(r protocol.Reader, o observation.Observation) (bool, error) {
	if o.Flag.Alarming() || r.Now().Sub(o.Received) > answerWindow {
		return false, nil
	}
	p, err := personOf(r, o.Person)
	if err != nil {
		return false, err
	}
	if err := notePregnancy(r, &o, p); err != nil {
		return false, err
	}
	o.Values = slices.Clone(o.Values)
	assessObservation(&o, p)
	return o.Flag.Alarming(), nil
}

// Refile moves what File stored to the right person, under the ID as. It refuses without their health consent, since
// dropping the reading would end its alarm.
func (v VisitVitals) Refile(d *care.Deed, reading, as, person care.ID, reason string) error {
	o, err := care.ReadOrNone(d, observation.ObservationKind, reading)
	if err != nil {
		return err
	}
	if o.Person == "" {
		return v.refileDeferred(d, reading, as, person, reason)
	}
	if !o.Counts() {
		return nil
	}
	consented, err := care.Consented(d, person, care.ConsentHealth)
	if err != nil {
		return err
	}
	if !consented {
		const words = "这位居民没有同意使用健康信息，体征转不过去。请先登记同意，或先在测量记录里作废这次体征"
		return protocol.Refuse("refile-no-consent", words).OnField("to")
	}
	return moveObservation(d, &o, as, Move{Observation: reading, Person: person, Reason: reason})
}
