package followup

import (
	_ "embed"
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/clinical"
)

//go:embed rules.json
var rulesFile []byte

var rules = func() (r struct {
	Version                                                   string
	MinAge, ElderlyAge                                        int
	Systolic, ElderlySystolic, Diastolic, Glucose, FedGlucose float64
	DangerSystolic, DangerDiastolic, LowSystolic              float64
	DangerGlucose, LowGlucose, DangerPulse, DangerTemperature float64
	DangerSymptoms                                            []string
	RoutineMonths, RecheckDays, UpcomingDays                  int
	RiskDays, LostDays, ReturnDays                            int
	RiskGlucose, RiskHbA1c                                    float64
	HiddenDays                                                map[string]int
}) {
	if err := json.Unmarshal(rulesFile, &r); err != nil {
		panic(err) // only a broken build
	}
	return r
}()

// num is NaN for a missing value, which therefore fails every comparison.
func num(d protocol.Decimal) float64 {
	if f, ok := d.Float(); ok {
		return f
	}
	return math.NaN()
}

func dayOf(t time.Time) string { return t.In(care.Zone).Format(time.DateOnly) }

// parseDay is a date as indexes hold it, or the zero time if it is malformed.
func parseDay(day string) time.Time {
	t, _ := time.Parse(time.DateOnly, day)
	return t
}

func addDays(day string, n int) string { return dayOf(parseDay(day).AddDate(0, 0, n)) }

// addMonths stays within the target month: three months after 31 March is 30 June.
func addMonths(day string, n int) string {
	t := parseDay(day)
	return min(dayOf(t.AddDate(0, n, 0)), dayOf(t.AddDate(0, n+1, -t.Day())))
}

func bmi(kg, cm protocol.Decimal) protocol.Decimal {
	if kg == "" || cm == "" {
		return ""
	}
	return protocol.Decimal(fmt.Sprintf("%.1f", num(kg)/num(cm)/num(cm)*1e4))
}

func (f *Findings) faceToFace() bool { return f.Mode == "clinic" || f.Mode == "home" }

func (m *Measurements) pressureRaised() bool {
	return num(m.Systolic) >= rules.Systolic || num(m.Diastolic) >= rules.Diastolic
}

func (m *Measurements) pressureCritical() bool {
	return num(m.Systolic) >= rules.DangerSystolic || num(m.Diastolic) >= rules.DangerDiastolic ||
		num(m.Systolic) < rules.LowSystolic
}

func (m *Measurements) glucoseCritical() bool {
	critical := func(g float64) bool { return g >= rules.DangerGlucose || g <= rules.LowGlucose }
	return m.OffScale != "" || critical(num(m.Glucose)) || critical(num(m.RandomGlucose))
}

// control compares the deciding measurement of a condition with the patient's target on the day of the visit.
func (p *patient) control(condition string, f *Findings) (control, target string) {
	met, measured, critical := num(f.Glucose) < rules.Glucose, f.Glucose != "", f.glucoseCritical()
	target = fmt.Sprintf("<%.1f mmol/L", rules.Glucose)
	if condition == Hypertension {
		limit := p.systolicTarget(f.Date)
		met = num(f.Systolic) < limit && num(f.Diastolic) < rules.Diastolic
		measured, critical = f.Systolic != "", f.pressureCritical()
		target = fmt.Sprintf("<%g/%g mmHg", limit, rules.Diastolic)
	}
	switch {
	case met && !critical:
		return Controlled, target
	case measured || critical:
		return Uncontrolled, target
	}
	return Unassessed, target
}

func (v *Visit) referIf(indicated bool, reason string) {
	if indicated && !slices.Contains(v.Refer, reason) {
		v.Refer = append(v.Refer, reason)
	}
}

// alarms applies the station's general alarm limits for adults.
func alarms(vital clinical.Vital, value protocol.Decimal, unit string) bool {
	q, ok := clinical.ParseQuantity(string(value), unit)
	return ok && clinical.AssessVital(vital, q, clinical.Patient{}).Assessment.IsCritical()
}

func (v *Visit) findDangers(diabetic, pregnantOrNursing bool) {
	v.referIf(v.pressureCritical(), "血压达到危急范围")
	v.referIf(v.glucoseCritical(), "血糖达到危急范围")
	v.referIf(diabetic && num(v.Pulse) > rules.DangerPulse, "糖尿病伴心动过速")
	v.referIf(diabetic && num(v.Temperature) > rules.DangerTemperature, "糖尿病伴高热")
	v.referIf(alarms(clinical.VitalPulse, v.Pulse, "/min") || alarms(clinical.VitalTemperature, v.Temperature, "Cel"),
		"心率或体温达到危急范围")
	raised := v.pressureRaised() || num(v.Glucose) >= rules.Glucose || num(v.RandomGlucose) >= rules.RiskGlucose
	v.referIf(pregnantOrNursing && raised, Label("dangerSigns", "pregnancy"))
	for _, code := range v.DangerSigns {
		v.referIf(true, Label("dangerSigns", code))
	}
	for _, code := range v.Symptoms {
		v.referIf(slices.Contains(rules.DangerSymptoms, code), Label("symptoms", code))
	}
	for _, text := range []string{v.OtherSymptoms, v.OtherSigns, v.Details, v.ReferralReason} {
		v.referIf(text != "" && screening.RedFlag(text) != "", "文字记录中有危险征象")
	}
	v.Urgent = len(v.Refer) > 0
}

// assess computes BMI, classes, referral and next dates. p's visits end on the day of v.
func (p *patient) assess(v *Visit, pregnantOrNursing bool) {
	v.BMI, v.GoalBMI, v.Rules = bmi(v.Weight, v.Height), bmi(v.GoalWeight, v.Height), rules.Version
	v.findDangers(p.has(Diabetes), pregnantOrNursing)
	v.referIf(v.Complication == "yes", "新发或加重的并发症")
	v.referIf(strings.TrimSpace(v.ReferralReason) != "", v.ReferralReason)
	anyBegun := slices.ContainsFunc(p.enrolments, func(e Enrolment) bool { return e.Since <= v.Date })
	for _, e := range p.enrolments {
		// A past visit need not have covered a register that the patient joined later.
		if o := p.classify(e.Condition, v); e.Since <= v.Date || o.Control != Unassessed || !anyBegun {
			v.Outcomes = append(v.Outcomes, o)
		}
	}
	for i := range v.Outcomes {
		o := &v.Outcomes[i]
		o.Next = p.nextAfter(v, o)
	}
}

// nextAfter is the date that an outcome sets. A telephone visit never postpones the face-to-face one, even if that is
// overdue.
func (p *patient) nextAfter(v *Visit, o *Outcome) string {
	routine := addMonths(v.Date, rules.RoutineMonths)
	if !v.faceToFace() {
		routine = p.faceToFaceDue(o.Condition)
	}
	if o.Class == Controlled && len(v.Refer) == 0 {
		return routine
	}
	return min(routine, addDays(v.Date, rules.RecheckDays))
}

func (f *Findings) hasSideEffect(condition string) bool {
	return f.SideEffect == "yes" || condition == Diabetes && f.Hypoglycaemia != "" && f.Hypoglycaemia != "none"
}

// classify also refers for a finding that repeats. A visit that did not check the finding does not break the run.
func (p *patient) classify(condition string, v *Visit) Outcome {
	o := Outcome{Condition: condition}
	o.Control, o.Target = p.control(condition, &v.Findings)
	measured := p.last(condition, func(b *Visit) bool { return b.Date < v.Date && b.measured(condition) })
	v.referIf(o.Control == Uncontrolled && measured != nil && measured.Outcome(condition).Control == Uncontrolled,
		"连续两次控制不满意")
	asked := p.last(condition, func(b *Visit) bool {
		return b.Date < v.Date && (b.SideEffect != "" || b.hasSideEffect(condition))
	})
	v.referIf(v.hasSideEffect(condition) && asked != nil && asked.hasSideEffect(condition), "药物不良反应持续")
	switch {
	case v.Complication == "yes":
		o.Class = Complication
	case v.hasSideEffect(condition):
		o.Class = SideEffect
	case v.Urgent && o.Control == Controlled:
		o.Class = Uncontrolled
	default:
		o.Class = o.Control
	}
	return o
}

func (v *Visit) measured(condition string) bool { return v.Outcome(condition).Control != Unassessed }
