package vitalsigns

import (
	"cmp"
	"fmt"
	"maps"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/bodyweight"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/screen"
)

// VisitVitals are the vital signs typed on the visit page. Their observation has the ID of the note.
type VisitVitals struct {
	Temperature protocol.Decimal `json:"temperature,omitempty"`
	Systolic    protocol.Decimal `json:"systolic,omitempty" form:"pair=diastolic"`
	Diastolic   protocol.Decimal `json:"diastolic,omitempty"`
	Pulse       protocol.Decimal `json:"pulse,omitempty"`
	Breath      protocol.Decimal `json:"breath,omitempty"`
	Oxygen      protocol.Decimal `json:"oxygen,omitempty"`
	Weight      protocol.Decimal `json:"weight,omitempty" form:"kg"`
	Sugar       protocol.Decimal `json:"sugar,omitempty"` // mmol/L, capillary
	Meal        observation.Meal `json:"meal,omitempty"`

	WeightConfirmed protocol.Decimal `json:"weightConfirmed,omitempty" form:"kg"` // see care.NeedsConfirmation
}

// mealWords follow a glucose in the note.
var mealWords = map[observation.Meal]string{observation.Fasting: "空腹", observation.Fed: "非空腹"}

// VisitFields are the inputs of VisitVitals, named with a prefix.
func VisitFields(prefix string) (out []screen.Field) {
	for _, f := range [][3]string{
		{"temperature", "体温", "℃"}, {"systolic", "收缩压", "mmHg"}, {"diastolic", "舒张压", "mmHg"}, {"pulse", "脉搏", "次/分"},
		{"breath", "呼吸", "次/分"}, {"oxygen", "血氧", "%"}, {"weight", "体重", "kg"}, {"sugar", "血糖", "mmol/L"},
	} {
		out = append(out, screen.Field{Name: prefix + f[0], Label: f[1], Hint: f[2], Type: "number", Optional: true})
	}
	return append(out, screen.Field{Name: prefix + "meal", Label: "进食", Type: "select", Optional: true, Options: []screen.Option{
		{Label: "不详"}, {Value: string(observation.Fasting), Label: mealWords[observation.Fasting]}, {Value: string(observation.Fed), Label: mealWords[observation.Fed]},
	}})
}

func (v VisitVitals) entry(person care.ID) Entry {
	if v.Sugar == "" {
		v.Meal = ""
	}
	return Entry{
		Person: person, Technique: "own-device", Temperature: v.Temperature, Systolic: v.Systolic, Diastolic: v.Diastolic,
		Pulse: v.Pulse, Breath: v.Breath, Oxygen: v.Oxygen, Sugar: v.Sugar, Meal: v.Meal, Weight: v.Weight,
	}
}

// Text words them for the note's physical examination.
func (v VisitVitals) Text() string {
	var parts []string
	add := func(name string, value protocol.Decimal, unit string) {
		if value != "" {
			parts = append(parts, name+" "+string(value)+" "+unit)
		}
	}
	add("体温", v.Temperature, "℃")
	if v.Systolic != "" {
		add("血压", v.Systolic+"/"+v.Diastolic, "mmHg")
	}
	add("脉搏", v.Pulse, "次/分")
	add("呼吸", v.Breath, "次/分")
	add("血氧", v.Oxygen, "%")
	add("体重", v.Weight, "kg")
	if meal := mealWords[v.Meal]; meal != "" {
		add("血糖", v.Sugar, "mmol/L（"+meal+"）")
	} else {
		add("血糖", v.Sugar, "mmol/L")
	}
	if parts == nil {
		return ""
	}
	return strings.Join(parts, "，") + "。"
}

// values refuses every impossible value, each at its field.
func (v VisitVitals) values(person care.ID) ([]observation.Value, error) {
	e := v.entry(person)
	readings := e.readings()
	var errs []error
	if len(readings) > 0 {
		errs = append(errs, e.Check())
	}
	var values []observation.Value
	for _, r := range readings {
		value := valueOf(r.Reading)
		if values = append(values, value); value.Quality == observation.Invalid {
			errs = append(errs, protocol.Refuse("implausible", "这个数不可能，请检查有没有写错").OnField(r.field))
		}
	}
	return values, care.JoinRefusals(errs...)
}

// File stores them as exam.enter would, with its alarms. Without health consent they wait for FileDeferred,
// and a critical reading rings meanwhile.
func (v VisitVitals) File(d *care.Deed, note, person care.ID) error {
	values, err := v.values(person)
	if err != nil || len(values) == 0 {
		return err
	}
	if err := bodyweight.Check(d, person, bodyweight.Typed{Kg: v.Weight, Confirmed: v.WeightConfirmed}); err != nil {
		return err
	}
	consented, err := care.Consented(d, person, care.ConsentHealth)
	if err != nil {
		return err
	}
	if !consented {
		h := Held{Site: d.Site(), Reading: typedNow(d, v.entry(person), values)}
		return h.holdForConsent(d, note, person)
	}
	return fileTyped(d, note, v.entry(person), values)
}

func typedNow(d *care.Deed, e Entry, values []observation.Value) observation.Observation {
	cross(values)
	return observation.Observation{
		Person: e.Person, Site: d.Site(), Terminal: d.Actor.Terminal, Method: observation.ByHand, Technique: e.Technique,
		By: d.Actor.ID, ObservedAt: d.Now(), Received: d.Now(), TimeRule: observation.TimeReceived, Status: observation.Final,
		ClockSuspect: d.Clock().Suspect, Values: values, Meal: e.Meal,
	}
}

// fileTyped stores values that were measured just now, and sends an alarm ahead of other changes.
func fileTyped(d *care.Deed, id care.ID, e Entry, values []observation.Value) error {
	o := typedNow(d, e, values)
	contested, err := care.ContestedName(d, e.Person)
	if err != nil {
		return err
	}
	if contested != "" {
		return hold(d, Held{Why: heldOtherName, Name: contested, Reading: o})
	}
	if err := file(d, id, &o); err != nil {
		return err
	}
	if o.Flag.Alarming() {
		d.Hurry()
	}
	return nil
}

// refusedVitals is the part of a visit's form that holdCritical takes.
type refusedVitals struct {
	Person care.ID     `json:"person"`
	Vitals VisitVitals `json:"vitals,omitzero"`
}

// holdCritical is run by the host when a note is refused for a contested name. Ordinary values stay in the draft, and
// are saved with the note once the patient is identified.
var holdCritical = care.Do(care.Action{
	Name: "exam.hold-critical", Title: "记录未保存病历中的危急值", Roles: care.Clinicians,
	Purpose: care.ForCare, Lane: protocol.Urgent, Place: care.AtStation,
}, func(d *care.Deed, in refusedVitals) error {
	contested, err := care.ContestedName(d, in.Person)
	if err != nil {
		return err
	}
	if contested == "" {
		return nil
	}
	return holdIfCritical(d, Held{Why: heldOtherName, Name: contested}, in.Vitals.entry(in.Person))
})

func holdIfCritical(d *care.Deed, h Held, e Entry) error {
	trial := Held{Reading: typedNow(d, e, e.values())}
	if err := trial.assess(d); err != nil {
		return err
	}
	if !trial.Reading.Flag.Alarming() {
		return nil
	}
	h.Reading = typedNow(d, e, e.values())
	return hold(d, h)
}

// Void withdraws what File stored for a note, if anything.
func (VisitVitals) Void(d *care.Deed, note care.ID, reason string) error {
	o, err := care.ReadOrNone(d, observation.ObservationKind, note)
	if err != nil {
		return err
	}
	if o.Person == "" {
		return voidDeferred(d, note, reason)
	}
	if !o.Counts() {
		return nil
	}
	return spoil(d, note, &o, reason, "")
}

// maxMeasuredPeople bounds the scan of a day's readings. The home page shows the latest 50 who have no note yet.
const maxMeasuredPeople = 500

// MeasuredToday lists this station's usable readings of the day, the first of each person, oldest first. It goes back
// only as far as the latest 500 people were measured.
func MeasuredToday(r protocol.Reader) ([]observation.Observation, error) {
	q := care.QueryToday(r, observation.ObservationsBySite.Where(string(r.Site())))
	q.Latest = true
	first := map[care.ID]observation.Observation{}
	for rec, err := range care.Every(r, q) {
		if err != nil {
			return nil, fmt.Errorf("list today's readings: %w", err)
		}
		o, err := current(&rec)
		if err != nil {
			return nil, err
		}
		if o.Person == "" || !o.Counts() || o.Technique == TechniqueHomeVisit { // nobody waits at the station then
			continue
		}
		if _, listed := first[o.Person]; !listed && len(first) == maxMeasuredPeople {
			break
		}
		first[o.Person] = o
	}
	return sorting.SortedFunc(maps.Values(first), func(a, b observation.Observation) int {
		return cmp.Or(a.ObservedAt.Compare(b.ObservedAt), cmp.Compare(a.Person, b.Person))
	}), nil
}
