package followup

import (
	"regexp"
	"slices"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/clinical"
)

// ICD-10 codes of the conditions that have a target or tighten one.
var (
	hypertensionCode = regexp.MustCompile(`\bI1[0-5]`)
	diabetesCode     = regexp.MustCompile(`\bE1[0-4]`)
	kidneyCode       = regexp.MustCompile(`\b(N1[89]|I1[23])`)
)

func (p *patient) systolicTarget(day string) float64 {
	if p.Age(parseDay(day)) >= rules.ElderlyAge && !p.has(Diabetes) && !slices.Contains(p.risks(), "kidney") {
		return rules.ElderlySystolic
	}
	return rules.Systolic
}

// controlTargets also serves a patient who has the diagnosis and is not yet on the register.
func controlTargets(l *care.Look, person care.ID, at time.Time) (map[clinical.Vital]float64, error) {
	p, err := loadPatient(l, person, dayOf(at))
	if err != nil {
		return nil, err
	}
	if p.Person, err = care.ReadOrNone(l, care.ResidentKind, p.id); err != nil {
		return nil, err
	}
	s, err := chart.SummaryOf(l, p.id, summary.Condition)
	if err != nil {
		return nil, err
	}
	for _, problem := range s.ConditionHistory() {
		p.assume(problem)
	}
	targets := map[clinical.Vital]float64{}
	if p.has(Hypertension) {
		targets[clinical.VitalSystolic], targets[clinical.VitalDiastolic] = p.systolicTarget(p.today), rules.Diastolic
	}
	if p.has(Diabetes) {
		targets[clinical.VitalGlucose], targets[parts.TargetFedGlucose] = rules.Glucose, rules.FedGlucose
	}
	return targets, nil
}

// assume adds the enrolments that a diagnosis implies, in memory only. A protected one must not show in a target.
func (p *patient) assume(problem *summary.Statement) {
	undiagnosed := problem.Status == summary.Suspected && problem.Code == ""
	if !problem.Holds() || undiagnosed || problem.Protected {
		return
	}
	if hypertensionCode.MatchString(problem.ICD()) {
		p.enrolments = append(p.enrolments, Enrolment{Condition: Hypertension})
	}
	if diabetesCode.MatchString(problem.ICD()) {
		p.enrolments = append(p.enrolments, Enrolment{Condition: Diabetes})
	}
	if kidneyCode.MatchString(problem.ICD()) {
		p.enrolments = append(p.enrolments, Enrolment{Risks: []string{"kidney"}})
	}
}
