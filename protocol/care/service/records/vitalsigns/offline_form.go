package vitalsigns

import (
	"net/url"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/offlineform"
	"xiangyi/protocol/care/records/observation"
)

// offlineSigns are the fields of exam.enter that a home visit has.
var offlineSigns = []struct {
	field, code string
	reading     offlineform.Reading
}{
	{"systolic", observation.CodeSystolic, offlineform.Pressure},
	{"diastolic", observation.CodeDiastolic, offlineform.Pressure},
	{"pulse", observation.CodePulse, offlineform.Pulse},
	{"weight", loincBodyWeight, offlineform.Weight},
	{"sugar", observation.CodeSugar, offlineform.Glucose},
}

func offlineForm() offlineform.Form {
	var controls []offlineform.Control
	for _, s := range offlineSigns {
		c := offlineform.Control{Field: numberField(s.field, s.code), Reading: s.reading}
		bounds, widened := extremes[vitalOf(s.code)]
		if !widened {
			bounds = [2]string{observation.Measures[s.code].Least, observation.Measures[s.code].Most}
		}
		c.Low, _ = protocol.Decimal(bounds[0]).Float()
		c.High, _ = protocol.Decimal(bounds[1]).Float()
		c.Optional = true
		if s.code == observation.CodeSystolic {
			c.Above = "diastolic"
		}
		controls = append(controls, c)
	}
	meal := optionalSelect("meal", "测血糖时是否空腹", mealOptions)
	offScale := optionalSelect("sugarOffScale", "血糖仪超出量程", offScaleOptions)
	controls = append(controls,
		offlineform.Control{Field: meal, Quick: true},
		offlineform.Control{Field: offScale, Quick: true, Reading: offlineform.Glucose})
	return offlineform.Form{
		Name:     "readings",
		Title:    "体征",
		Order:    20,
		InPerson: true,
		Action:   "exam.enter",
		Groups:   []offlineform.Group{{Controls: controls}},
		Fixed:    func(time.Time) url.Values { return url.Values{"technique": {TechniqueHomeVisit}} },
		Fit:      offlineLimits,
	}
}

func offlineLimits(r protocol.Reader, person care.ID) (*offlineform.Fit, error) {
	p, err := personOf(r, person)
	if err != nil {
		return nil, err
	}
	pregnancy, err := chart.PregnancyOf(r, person)
	if err != nil && !care.IsRefusal(err) { // before health consent, the limits go by age alone
		return nil, err
	}
	o := observation.Observation{ObservedAt: r.Now(), Pregnancy: pregnancy.Status}
	limits := []offlineform.Limit{{Field: "sugarOffScale", Codes: []string{"HI", "LO"}, Rule: offlineform.RuleGlucose}}
	for _, s := range offlineSigns {
		limits = append(limits, offlineform.VitalLimits(s.field, vitalOf(s.code), gradedPatient(&o, p, s.code))...)
	}
	return &offlineform.Fit{Limits: limits}, nil
}

func offlineAdvice() offlineform.Advice {
	advice := offlineform.Advice{}
	for rule, a := range urgent {
		advice[rule] = a.Lines
	}
	return advice
}
