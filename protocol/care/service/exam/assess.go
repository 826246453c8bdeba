package exam

import (
	"math"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/clinical"
)

// RuleSet is the value of Observation.Rules in records assessed without age bands, pregnancy or fasting state.
// New records carry clinical.VitalLimitsVersion.
const RuleSet = "vitals/2026-11"

// vitalOf names the limits for a code. It is empty for what is only recorded, such as weight.
func vitalOf(code string) clinical.Vital {
	if measures[code].What == Temperature {
		return clinical.VitalTemperature
	}
	return vitals[code]
}

var vitals = map[string]clinical.Vital{
	codeSystolic: clinical.VitalSystolic, codeDiastolic: clinical.VitalDiastolic, codePulse: clinical.VitalPulse,
	codeBreath: clinical.VitalRespiration, codeOxygen: clinical.VitalOxygen, codeSugar: clinical.VitalGlucose,
}

// assess interprets the values for a person, who is nil when unknown. It runs again when the reading gets another
// person or a question is answered.
func (o *Observation) assess(p *care.Person) {
	o.Flag, o.Alarms, o.Rules, o.Quality = "", nil, clinical.VitalLimitsVersion, ""
	for i := range o.Values {
		v := &o.Values[i]
		if o.Quality == "" || v.Quality.rank() < o.Quality.rank() {
			o.Quality = v.Quality
		}
		rule := v.assess(o.patient(p, v.Code))
		if rule == "" && o.withheldPregnancy {
			rule = v.alarmIfPregnant(o.patient(p, v.Code))
		}
		if rule != "" && !slices.Contains(o.Alarms, rule) {
			o.Alarms = append(o.Alarms, rule)
		}
		if v.Flag.rank() > o.Flag.rank() {
			o.Flag = v.Flag
		}
	}
	if o.Flag == Normal && o.hasUnchecked() {
		o.Flag = ""
	}
	slices.Sort(o.Alarms)
	o.Code = codeOf(o.Values)
}

// Critical reports whether a reading meets an alarm limit for an unknown person.
func (r Reading) Critical() bool {
	v := valueOf(r)
	v.assess(clinical.Patient{})
	return v.Flag.Alarming()
}

// patient gathers what the limits for a code depend on.
func (o *Observation) patient(p *care.Person, code string) clinical.Patient {
	out := clinical.Patient{Fasting: fastingStates[o.Meal]}
	if p != nil {
		out.Age, out.Sex = clinical.AgeAt(p.Birth, o.ObservedAt.In(care.Zone)), clinical.ParseSex(p.Sex)
	}
	switch {
	case o.Pregnancy == chart.PregnancyYes:
		out.Pregnant = clinical.Yes
	case o.Pregnancy == chart.PregnancyBreastfeeding && measures[code].What == Pressure:
		out.Pregnant = clinical.Yes // the referral rule for blood pressure covers both
	case o.Pregnancy != chart.PregnancyUnknown:
		out.Pregnant = clinical.No
	}
	return out
}

// assess sets the flag and range, and returns the red-flag rule of a critical value.
func (v *Value) assess(p clinical.Patient) (rule string) {
	v.Flag, v.Range = "", nil
	if v.Doubt == "unknown-unit" {
		v.assumeUnitIfCritical(p)
	}
	if !v.kept() {
		return ""
	}
	r := clinical.AssessVital(vitalOf(v.Code), v.quantity(), p)
	v.Flag = Flag(r.Assessment)
	if r.Low != "" {
		v.Range = &Range{protocol.Decimal(r.Low), protocol.Decimal(r.High)}
	}
	return r.Rule
}

// alarmIfPregnant applies the critical limits of pregnancy, under a rule whose words do not mention it.
func (v *Value) alarmIfPregnant(p clinical.Patient) (rule string) {
	p.Pregnant = clinical.Yes
	pregnant := *v
	if rule = pregnant.assess(p); rule != "" {
		pregnant.Range = v.Range
		*v = pregnant
	}
	if rule == rulePregnancy {
		return rulePressure
	}
	return rule
}

// assumeUnitIfCritical reads a number without a usable unit in the customary one, if it is then both plausible and
// critical. A guess can raise an alarm but never an all-clear.
func (v *Value) assumeUnitIfCritical(p clinical.Patient) {
	if v.Raw == nil {
		return
	}
	guess := valueOf(Reading{Code: v.Code, Value: v.Raw.Value, Unit: measures[v.Code].Unit})
	guess.Comparator = v.Comparator
	if guess.Quality == OK && clinical.AssessVital(vitalOf(v.Code), guess.quantity(), p).Assessment.IsCritical() {
		v.Value, v.Unit, v.Doubt = guess.Value, guess.Unit, "assumed-unit"
	}
}

// quantity is a kept value as the limits take it. HI and LO lie beyond every limit on their side.
func (v *Value) quantity() clinical.Quantity {
	q := clinical.Quantity{Comparator: v.Comparator, Unit: clinical.Unit(measures[v.Code].Unit)}
	q.Value, _ = v.Value.Float()
	if v.offScale() && v.above() {
		q.Value = math.MaxFloat64
	}
	return q
}

// unassessed reports whether a usable vital sign got no verdict.
func (v Value) unassessed() bool { return v.kept() && v.Flag == "" && vitalOf(v.Code) != "" }

// uninterpreted reports whether the instrument sent a result that could not be used. A value that the instrument
// itself marks as absent, invalid or a demonstration is understood.
func (v Value) uninterpreted() bool {
	if v.kept() || slices.Contains(derivedCodes, v.Code) {
		return false
	}
	return v.Absent == "out-of-range" || v.Doubt != "absent" && v.Doubt != "instrument"
}

// derivedCodes are body mass index and perfusion index, which instruments add routinely and nobody needs to review.
var derivedCodes = []string{"39156-5", "61006-3"}

// incomplete reports whether anything stands in the way of calling the whole observation normal.
func (o *Observation) incomplete() bool { return o.halfPressure() || o.hasUnchecked() }

func (o *Observation) hasUnchecked() bool {
	return slices.ContainsFunc(o.Values, Value.unassessed) || slices.ContainsFunc(o.Values, Value.uninterpreted)
}

func (o *Observation) halfPressure() bool {
	return (valueFor(o, []string{codeSystolic}) == nil) != (valueFor(o, []string{codeDiastolic}) == nil)
}

// has reports whether the observation holds a usable value of a thing.
func (o *Observation) has(w What) bool { return valueFor(o, w.Codes()) != nil }
