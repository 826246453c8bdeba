package vitalsigns

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/clinical"
)

// RuleSet is the value of Observation.Rules in records assessed without age bands, pregnancy or fasting state.
// New records carry clinical.VitalLimitsVersion.
const RuleSet = "vitals/2026-11"

// vitalOf names the limits for a code. It is empty for what is only recorded, such as weight.
func vitalOf(code string) clinical.Vital {
	if observation.Measures[code].What == observation.Temperature {
		return clinical.VitalTemperature
	}
	return vitals[code]
}

var vitals = map[string]clinical.Vital{
	observation.CodeSystolic: clinical.VitalSystolic, observation.CodeDiastolic: clinical.VitalDiastolic, observation.CodePulse: clinical.VitalPulse,
	observation.CodeBreath: clinical.VitalRespiration, observation.CodeOxygen: clinical.VitalOxygen, observation.CodeSugar: clinical.VitalGlucose,
}

// assessObservation interprets the values for a person, who is nil when unknown. It runs again when the reading gets another
// person or a question is answered.
func assessObservation(o *observation.Observation, p *care.Person) {
	o.Flag, o.Alarms, o.Rules, o.Quality = "", nil, clinical.VitalLimitsVersion, ""
	for i := range o.Values {
		v := &o.Values[i]
		if o.Quality == "" || v.Quality.Rank() < o.Quality.Rank() {
			o.Quality = v.Quality
		}
		rule := assessValue(v, gradedPatient(o, p, v.Code))
		if rule == "" && o.WithheldPregnancy {
			rule = alarmIfPregnant(v, gradedPatient(o, p, v.Code))
		}
		if rule != "" && !slices.Contains(o.Alarms, rule) {
			o.Alarms = append(o.Alarms, rule)
		}
		if v.Flag.Rank() > o.Flag.Rank() {
			o.Flag = v.Flag
		}
	}
	if o.Flag == observation.Normal && hasUnchecked(o) {
		o.Flag = ""
	}
	sorting.Sort(o.Alarms)
	o.Code = codeOf(o.Values)
}

// Critical reports whether a reading meets an alarm limit for an unknown person.
func (r Reading) Critical() bool {
	v := valueOf(r)
	assessValue(&v, clinical.Patient{})
	return v.Flag.Alarming()
}

// gradedPatient gathers what the limits for a code depend on.
func gradedPatient(o *observation.Observation, p *care.Person, code string) clinical.Patient {
	out := clinical.Patient{Fasting: fastingStates[o.Meal]}
	if p != nil {
		out.Age, out.Sex = clinical.AgeAt(p.Birth, o.ObservedAt.In(care.Zone)), clinical.ParseSex(p.Sex)
	}
	switch {
	case o.Pregnancy == chart.PregnancyYes:
		out.Pregnant = clinical.Yes
	case o.Pregnancy == chart.PregnancyBreastfeeding && observation.Measures[code].What == observation.Pressure:
		out.Pregnant = clinical.Yes // the referral rule for blood pressure covers both
	case o.Pregnancy != chart.PregnancyUnknown:
		out.Pregnant = clinical.No
	}
	return out
}

// assessValue sets the flag and range, and returns the red-flag rule of a critical value.
func assessValue(v *observation.Value, p clinical.Patient) (rule string) {
	v.Flag, v.Range = "", nil
	if v.Doubt == "unknown-unit" {
		assumeUnitIfCritical(v, p)
	}
	if !v.Kept() {
		return ""
	}
	r := clinical.AssessVital(vitalOf(v.Code), v.Quantity(), p)
	v.Flag = observation.Flag(r.Assessment)
	if r.Low != "" {
		v.Range = &observation.Range{Low: protocol.Decimal(r.Low), High: protocol.Decimal(r.High)}
	}
	return r.Rule
}

// alarmIfPregnant applies the critical limits of pregnancy, under a rule whose words do not mention it.
func alarmIfPregnant(v *observation.Value, p clinical.Patient) (rule string) {
	p.Pregnant = clinical.Yes
	pregnant := *v
	if rule = assessValue(&pregnant, p); rule != "" {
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
func assumeUnitIfCritical(v *observation.Value, p clinical.Patient) {
	if v.Raw == nil {
		return
	}
	guess := valueOf(Reading{Code: v.Code, Value: v.Raw.Value, Unit: observation.Measures[v.Code].Unit})
	guess.Comparator = v.Comparator
	if guess.Quality == observation.OK && clinical.AssessVital(vitalOf(v.Code), guess.Quantity(), p).Assessment.IsCritical() {
		v.Value, v.Unit, v.Doubt = guess.Value, guess.Unit, "assumed-unit"
	}
}

// isUnassessed reports whether a usable vital sign got no verdict.
func isUnassessed(v observation.Value) bool { return v.Kept() && v.Flag == "" && vitalOf(v.Code) != "" }

// isUninterpreted reports whether the instrument sent a result that could not be used. A value that the instrument
// itself marks as absent, invalid or a demonstration is understood.
func isUninterpreted(v observation.Value) bool {
	if v.Kept() || slices.Contains(derivedCodes, v.Code) {
		return false
	}
	return v.Absent == "out-of-range" || v.Doubt != "absent" && v.Doubt != "instrument"
}

// derivedCodes are body mass index and perfusion index, which instruments add routinely and nobody needs to review.
var derivedCodes = []string{"39156-5", "61006-3"}

// isIncomplete reports whether anything stands in the way of calling the whole observation normal.
func isIncomplete(o *observation.Observation) bool { return isHalfPressure(o) || hasUnchecked(o) }

func hasUnchecked(o *observation.Observation) bool {
	return slices.ContainsFunc(o.Values, isUnassessed) || slices.ContainsFunc(o.Values, isUninterpreted)
}

func isHalfPressure(o *observation.Observation) bool {
	return (valueFor(o, []string{observation.CodeSystolic}) == nil) != (valueFor(o, []string{observation.CodeDiastolic}) == nil)
}

// hasValue reports whether the observation holds a usable value of a thing.
func hasValue(o *observation.Observation, w observation.What) bool {
	return valueFor(o, w.Codes()) != nil
}
