package vitalsigns

import (
	"cmp"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/bodyweight"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/clinical"
)

// Entry is the input of exam.enter: a spot check typed in by hand. The units
// are those of the form; an empty value was not measured.
type Entry struct {
	Person      care.ID          `json:"person"`
	Systolic    protocol.Decimal `json:"systolic,omitempty" form:"pair=diastolic"` // mmHg
	Diastolic   protocol.Decimal `json:"diastolic,omitempty"`                      // mmHg
	Pulse       protocol.Decimal `json:"pulse,omitempty"`                          // per minute
	Breath      protocol.Decimal `json:"breath,omitempty"`                         // per minute
	Temperature protocol.Decimal `json:"temperature,omitempty"`                    // ℃, axillary
	Oxygen      protocol.Decimal `json:"oxygen,omitempty"`                         // %
	Sugar       protocol.Decimal `json:"sugar,omitempty"`                          // mmol/L, capillary
	Weight      protocol.Decimal `json:"weight,omitempty" form:"kg"`
	Technique   string           `json:"technique"`
	At          time.Time        `json:"at,omitzero"` // zero is now

	SugarOffScale string                `json:"sugarOffScale,omitempty"` // HI or LO, in place of Sugar
	Meal          observation.Meal      `json:"meal,omitempty"`
	Pregnancy     chart.PregnancyStatus `json:"pregnancy,omitempty"` // empty: as recorded for the person
	Confirmed     bool                  `json:"confirmed,omitzero"`  // extreme values were checked, and are not questionable

	WeightConfirmed protocol.Decimal `json:"weightConfirmed,omitempty" form:"kg"` // see care.NeedsConfirmation
}

var offScaleWords = map[string]clinical.Comparator{"HI": clinical.GreaterThan, "LO": clinical.LessThan}

const techniqueTold = "told"

// TechniqueHomeVisit marks what a doctor measured at the resident's home.
const TechniqueHomeVisit = "home-visit"

// Techniques are the ways in which a doctor measures, with their zh-CN names.
var Techniques = []struct{ Code, Label string }{
	{"own-device", "本站仪器，手工抄录"},
	{"auscultation", "水银或表式血压计，听诊"},
	{"counted", "数脉搏、数呼吸"},
	{techniqueTold, "居民自测后告知"},
	{TechniqueHomeVisit, "入户测量"},
}

func techniqueLabel(code string) string {
	for _, t := range Techniques {
		if t.Code == code {
			return t.Label
		}
	}
	return ""
}

// Subject is who was measured.
func (e Entry) Subject() care.ID { return e.Person }

// Check asks for a technique and one value, and refuses what a slip of the
// hand makes: somebody is there to correct it.
func (e Entry) Check() error {
	if !e.Person.Valid() {
		return protocol.Refuse("no-person", "请先选择这是谁的读数").OnField("person")
	}
	if techniqueLabel(e.Technique) == "" {
		return protocol.Refuse("no-technique", "请选择是怎么测的").OnField("technique")
	}
	if err := (Answer{Pregnancy: e.Pregnancy, Meal: e.Meal}).Check(); err != nil {
		return err
	}
	if e.SugarOffScale != "" && (e.Sugar != "" || offScaleWords[e.SugarOffScale] == "") {
		return protocol.Refuse("sugar-twice", "血糖请填数值，或者选 HI、LO，只填一处").OnField("sugarOffScale")
	}
	readings := e.readings()
	if len(readings) == 0 {
		return protocol.Refuse("no-value", "请至少填写一项")
	}
	if (e.Systolic == "") != (e.Diastolic == "") {
		return protocol.Refuse("half-pressure", "高压和低压请一起填写").OnField(missing(e.Systolic == "", "systolic", "diastolic"))
	}
	for _, r := range readings {
		if v := valueOf(r.Reading); v.Quality == observation.Invalid {
			return protocol.Refuse("implausible", "这个数不可能，请检查有没有写错").OnField(r.field)
		}
	}
	systolic, _ := e.Systolic.Float()
	if diastolic, given := e.Diastolic.Float(); given && diastolic >= systolic {
		for _, r := range readings { // 13/86 lacks a digit; it is not swapped
			if (r.field == "systolic" || r.field == "diastolic") && valueOf(r.Reading).Quality != observation.OK {
				return protocol.Refuse("implausible", "这个数不可能，请检查有没有写错").OnField(r.field)
			}
		}
		return protocol.Refuse("diastolic-above-systolic", "低压不能比高压高，请检查有没有写反").OnField("diastolic")
	}
	return nil
}

func missing(first bool, a, b string) string {
	if first {
		return a
	}
	return b
}

type typed struct {
	Reading
	field string
}

func (e Entry) readings() []typed {
	var out []typed
	for _, r := range []typed{
		{Reading{Code: observation.CodeSystolic, Value: e.Systolic, Unit: "mm[Hg]"}, "systolic"},
		{Reading{Code: observation.CodeDiastolic, Value: e.Diastolic, Unit: "mm[Hg]"}, "diastolic"},
		{Reading{Code: observation.CodePulse, Value: e.Pulse, Unit: "/min"}, "pulse"},
		{Reading{Code: observation.CodeBreath, Value: e.Breath, Unit: "/min"}, "breath"},
		{Reading{Code: "8328-7", Value: e.Temperature, Unit: "Cel"}, "temperature"},
		{Reading{Code: observation.CodeOxygen, Value: e.Oxygen, Unit: "%"}, "oxygen"},
		{Reading{Code: observation.CodeSugar, Value: e.Sugar, Unit: "mmol/L", Comparator: offScaleWords[e.SugarOffScale]}, "sugar"},
		{Reading{Code: loincBodyWeight, Value: e.Weight, Unit: "kg"}, "weight"},
	} {
		if r.Value != "" || r.Comparator != "" {
			out = append(out, r)
		}
	}
	return out
}

func (e Entry) values() []observation.Value {
	var out []observation.Value
	for _, r := range e.readings() {
		v := valueOf(r.Reading)
		if e.Confirmed && v.Doubt == "extreme" {
			v.Quality, v.Doubt = observation.OK, ""
		}
		out = append(out, v)
	}
	return out
}

// site is whose reading an entry is. One from a home visit is the doctor's station's, also when the county files it.
func (e Entry) site(d *care.Deed) (protocol.Site, error) {
	if e.Technique != TechniqueHomeVisit || d.Site() != protocol.County {
		return d.Site(), nil
	}
	station, err := care.StationOf(d, d.Actor.ID)
	return cmp.Or(station, d.Site()), err
}

func enter() care.Action {
	return care.Do(care.Action{
		Name: "exam.enter", Title: "体征录入", Roles: care.Roles(care.Clinicians, care.Nurse),
		Purpose: care.ForCare, Lane: protocol.Urgent, Consent: care.ConsentHealth,
	}, func(d *care.Deed, e Entry) error {
		if err := known(d, e.Person); err != nil {
			return err
		}
		site, err := e.site(d)
		if err != nil {
			return err
		}
		now := d.Now()
		o := observation.Observation{
			Person: e.Person, Site: site, Terminal: d.Actor.Terminal, Method: observation.ByHand, Technique: e.Technique,
			By: d.Actor.ID, ObservedAt: now, Received: now, TimeRule: observation.TimeReceived, Status: observation.Final,
			ClockSuspect: d.Clock().Suspect, Values: e.values(), Meal: e.Meal, Pregnancy: e.Pregnancy,
		}
		if !e.At.IsZero() {
			if e.At.After(now) || now.Sub(e.At) > tooOld {
				return protocol.Refuse("bad-time", "测量时间不能晚于现在，也不能早于 30 天前").OnField("at")
			}
			o.ObservedAt, o.TimeRule = e.At, observation.TimeStated
		}
		cross(o.Values)
		contested, err := care.ContestedName(d, e.Person)
		if err != nil {
			return err
		}
		if contested != "" {
			return hold(d, Held{Why: heldOtherName, Name: contested, Reading: o})
		}
		weight := bodyweight.Typed{Kg: e.Weight, Confirmed: e.WeightConfirmed, At: e.At}
		if err := bodyweight.Check(d, e.Person, weight); err != nil {
			return err
		}
		if err := file(d, d.NewID(), &o); err != nil || e.Pregnancy == chart.PregnancyUnknown {
			return err
		}
		return chart.RecordPregnancy(d, e.Person, e.Pregnancy, "")
	})
}
