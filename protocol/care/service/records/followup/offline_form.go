package followup

import (
	"net/url"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/offlineform"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/clinical"
)

const offlineName = "followup"

func init() { offlineform.RegisterStatements(offlineName, offlineMedicines) }

// offlineMedicines reads the rows as reportMedicines does.
func offlineMedicines(r protocol.Reader, typed url.Values) (out []summary.Statement, _ error) {
	for _, name := range typed["drug"] {
		drug := Drug{Name: strings.TrimSpace(name)}
		if drug.Name == "" || slices.Contains(strings.Fields(noMedicine), drug.Name) {
			continue
		}
		use, err := chart.MedicineUse(r, &chart.MedicationStatement{Name: drug.withoutStrength()})
		if err != nil {
			return nil, err
		}
		out = append(out, use)
	}
	return out, nil
}

// readingItems are the values that a visit also files as readings.
var readingItems = map[string]offlineform.Reading{
	"systolic":      offlineform.Pressure,
	"diastolic":     offlineform.Pressure,
	"pulse":         offlineform.Pulse,
	"weight":        offlineform.Weight,
	"glucose":       offlineform.Glucose,
	"randomGlucose": offlineform.Glucose,
	"offScale":      offlineform.Glucose,
}

// normalAnswers are those of the items that are asked at every visit, which a phone shows as buttons.
var normalAnswers = map[string]string{"adherence": "regular", "sideEffect": "no", "complication": "no", "hypoglycaemia": "none"}

// itemConditions are the contradictions of VisitInput.Check, as data.
var itemConditions = map[string]*offlineform.Condition{
	"otherSymptoms": {Not: "symptoms=none", Words: symptomsContradict},
	"details": {
		AnyOf: []string{"sideEffect=yes", "complication=yes", "hypoglycaemia=occasional", "hypoglycaemia=frequent"},
		Words: detailsContradict,
	},
}

// screenedItems are the texts that findDangers screens.
var screenedItems = []string{"otherSymptoms", "otherSigns", "details", "referralReason"}

func (i item) control() offlineform.Control {
	c := offlineform.Control{Field: i.Field, Low: i.low, High: i.high, Reading: readingItems[i.Name]}
	c.Normal, c.Condition = normalAnswers[i.Name], itemConditions[i.Name]
	c.Optional, c.Quick, c.Screened = true, c.Normal != "", slices.Contains(screenedItems, i.Name)
	if i.Type == "" {
		c.MaxLength = maxText
	}
	if i.Name == "systolic" {
		c.Above = "diastolic"
	}
	return c
}

func offlineForm() offlineform.Form {
	controls := map[string][]offlineform.Control{}
	for _, s := range new(Findings).sections() {
		for _, i := range s.items {
			group := s.name
			if group == "response" && !i.control().Quick {
				group = "remarks"
			}
			controls[group] = append(controls[group], i.control())
		}
	}
	symptoms := offlineform.Checkboxes(choices("symptoms", "症状", nil))
	symptoms.Exclusive, symptoms.Normal = "none", "none"
	dangers := offlineform.Checkboxes(choices("dangerSigns", "危险征象（有任何一项须立即转诊）", nil))
	drugs := []offlineform.Control{
		text("drug", "药物名称", "").control(), text("dose", "每次剂量", "").control(), text("frequency", "用药频次", "").control(),
	}
	return offlineform.Form{
		Name:     offlineName,
		Title:    "慢病随访",
		Order:    10,
		InPerson: true,
		Action:   "followup.visit",
		Groups: []offlineform.Group{
			{Controls: controls["signs"]},
			{Controls: []offlineform.Control{dangers}},
			{Title: "症状和用药反应，逐项填写", Folded: true, Controls: append([]offlineform.Control{symptoms}, controls["response"]...)},
			{Title: "用药情况", Rows: maxDrugs, Controls: drugs},
			{Title: "目前生活方式", Folded: true, Controls: controls["habits"]},
			{Title: "下次随访目标", Folded: true, Controls: controls["goals"]},
			{Title: "心理、遵医行为和补充说明", Folded: true, Controls: controls["remarks"]},
			{Title: "辅助检查、年度体检和转诊", Folded: true, Controls: controls["more"]},
		},
		Fixed:    func(visited time.Time) url.Values { return url.Values{"date": {dayOf(visited)}, "mode": {"home"}} },
		Fit:      fitOfflineForm,
		Previous: previousValues,
		Due:      dueSoon,
	}
}

func dueSoon(r protocol.Reader, person care.ID) (string, error) {
	enrolled, err := everEnrolled(r, person)
	if !enrolled {
		return "", err
	}
	p, err := loadPatient(r, person, dayOf(r.Now()))
	if err != nil {
		return "", err
	}
	if len(p.enrolments) == 0 || !slices.Contains([]string{"overdue", "upcoming", "called"}, p.worklist()) {
		return "", nil
	}
	return p.nextDue(), nil
}

// fitOfflineForm gives limits also for somebody who is on no register any more, since an entry may be held for that.
func fitOfflineForm(r protocol.Reader, person care.ID) (*offlineform.Fit, error) {
	p, err := loadPatient(r, person, dayOf(r.Now()))
	if err != nil {
		return nil, err
	}
	pregnancy, err := chart.PregnancyOf(r, person)
	if err != nil {
		return nil, err
	}
	pregnantOrNursing := pregnancy.Status == chart.PregnancyYes || pregnancy.Status == chart.PregnancyBreastfeeding
	fit := &offlineform.Fit{Closed: len(p.enrolments) == 0, Limits: dangerLimits(p.has(Diabetes), pregnantOrNursing)}
	for _, s := range new(Findings).sections() {
		for _, i := range s.items {
			if i.only != "" && !p.has(i.only) {
				fit.Omit = append(fit.Omit, i.Name)
			}
		}
	}
	for _, o := range valueSets["symptoms"] {
		if !p.asksSymptom(o.Value) {
			fit.Omit = append(fit.Omit, "symptoms="+o.Value)
		}
	}
	return fit, nil
}

// dangerLimits is findDangers as data. A test of package round compares the two at each boundary.
func dangerLimits(diabetic, pregnantOrNursing bool) []offlineform.Limit {
	var signs []string
	for _, o := range valueSets["dangerSigns"] {
		signs = append(signs, o.Value)
	}
	limits := []offlineform.Limit{
		{Field: "offScale", Codes: []string{"HI", "LO"}, Rule: offlineform.RuleGlucose},
		{Field: "dangerSigns", Codes: signs, Rule: offlineform.RuleOther},
		{Field: "symptoms", Codes: rules.DangerSymptoms, Rule: offlineform.RuleOther},
	}
	add := func(field string, c clinical.Comparator, value float64, rule string) {
		limits = append(limits, offlineform.Limit{Field: field, Comparator: c, Value: value, Rule: rule})
	}
	add("systolic", clinical.AtLeast, rules.DangerSystolic, offlineform.RulePressure)
	add("systolic", clinical.LessThan, rules.LowSystolic, offlineform.RuleOther)
	add("diastolic", clinical.AtLeast, rules.DangerDiastolic, offlineform.RulePressure)
	for _, field := range []string{"glucose", "randomGlucose"} {
		add(field, clinical.AtLeast, rules.DangerGlucose, offlineform.RuleGlucose)
		add(field, clinical.AtMost, rules.LowGlucose, offlineform.RuleGlucose)
	}
	if diabetic {
		add("pulse", clinical.GreaterThan, rules.DangerPulse, offlineform.RuleOther)
		add("temperature", clinical.GreaterThan, rules.DangerTemperature, offlineform.RuleOther)
	}
	if pregnantOrNursing {
		add("systolic", clinical.AtLeast, rules.Systolic, offlineform.RulePregnancy)
		add("diastolic", clinical.AtLeast, rules.Diastolic, offlineform.RulePregnancy)
		add("glucose", clinical.AtLeast, rules.Glucose, offlineform.RuleGlucose)
		add("randomGlucose", clinical.AtLeast, rules.RiskGlucose, offlineform.RuleGlucose)
	}
	return slices.Concat(limits,
		offlineform.VitalLimits("pulse", clinical.VitalPulse, clinical.Patient{}),
		offlineform.VitalLimits("temperature", clinical.VitalTemperature, clinical.Patient{}))
}

// previousValues are what the online form offers for confirmation: drugs, habits, goals and height.
func previousValues(l *care.Look, person care.ID) (url.Values, error) {
	p, err := loadPatient(l, person, dayOf(l.Now()))
	if err != nil {
		return nil, err
	}
	var last Visit
	if len(p.visits) > 0 {
		protected, err := care.IsProtected(l, p.visits[0].Head())
		if err != nil {
			return nil, err
		}
		if !protected {
			last = p.visits[0].Value
		}
	}
	values := url.Values{}
	carried := Findings{Habits: last.Habits, Goals: last.Goals, GoalWeight: last.GoalWeight, Height: last.Height}
	for _, s := range carried.sections() {
		for _, i := range s.items {
			if i.Value != "" {
				values.Set(i.Name, i.Value)
			}
		}
	}
	drugs, err := offeredDrugs(l, person, &last)
	for _, d := range drugs[:min(len(drugs), maxDrugs)] {
		values.Add("drug", d.Name)
		values.Add("dose", d.Dose)
		values.Add("frequency", d.Frequency)
	}
	return values, err
}
