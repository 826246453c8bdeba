package safety

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/clinical"
)

// 长期处方管理规范（试行）, 2021, allows a stable chronic patient four weeks, and up to twelve after an assessment. It
// excludes controlled medicines, antimicrobials and medicines that need special storage. The text is recalled, and the
// way in which earlier prescriptions show a stable treatment is not clinician-reviewed.
const (
	longTermDays     = 14 // an earlier line this long shows a long-term treatment
	UsualLongDays    = 28 // a longer refill needs an earlier line of at least this length
	antiInfectiveATC = "J"
)

// IsRefill reports whether a line continues a signed long-term line unchanged, for the same condition, within the
// long-prescription rule.
func IsRefill(r protocol.Reader, p *chart.Prescription, l *chart.PrescriptionLine) (bool, error) {
	if l.From == "" || p.Urgent || rx.Injected(l.Route) {
		return false, nil
	}
	m, _, err := chart.FindMedicine(r, l.Medicine)
	if err != nil {
		return false, err
	}
	if !AllowsLongSupply(&m) {
		return false, nil
	}
	source, err := rx.Read(r, l.From)
	if _, unreadable := protocol.AsRefusal(err); unreadable {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	at := rx.LineIndex(&source.Prescription, l.Medicine)
	if at < 0 || !SignedAndStanding(&source) || !sharesDiagnosis(p, &source.Prescription) {
		return false, nil
	}
	was := &source.Lines[at]
	stable := was.Days >= UsualLongDays || was.Days >= longTermDays && l.Days <= UsualLongDays
	if !sameUse(l, was) || !stable {
		return false, nil
	}
	return care.SamePerson(r, p.Person, source.Person)
}

// AllowsLongSupply is false for antimicrobials and controlled medicines, however long they have been taken.
func AllowsLongSupply(m *chart.Medicine) bool {
	antimicrobial := m.Antibiotic != "" || strings.HasPrefix(m.Group, antiInfectiveATC)
	return !antimicrobial && m.Controlled().Special == ""
}

func sameUse(l *chart.PrescriptionLine, was *chart.PrescriptionLine) bool {
	return was.Dose == l.Dose && was.Unit == l.Unit && was.Route == l.Route && was.FrequencyChoice() == l.FrequencyChoice()
}

// SignedAndStanding is also true once the prescription has expired or been handed out.
func SignedAndStanding(c *rx.Case) bool {
	signed := c.Review.State == medicationrequest.Sent || c.Review.State == medicationrequest.Good
	return signed && c.State != medicationrequest.Draft && c.Stop.At.IsZero()
}

// sharesDiagnosis compares ICD-10 categories, and the diagnoses' names for notes without a code.
func sharesDiagnosis(p *chart.Prescription, other *chart.Prescription) bool {
	conditions := func(p *chart.Prescription) []string {
		out := strings.FieldsFunc(p.Diagnosis, func(r rune) bool { return strings.ContainsRune(";；、", r) })
		codes, _ := clinical.ParseICD10(p.Code)
		for _, code := range codes {
			out = append(out, code[:3])
		}
		return out
	}
	earlier := conditions(other)
	return slices.ContainsFunc(conditions(p), func(c string) bool { return slices.Contains(earlier, c) })
}
