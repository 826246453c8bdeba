package chart

import (
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/screen"
)

// SummaryPath gives the patient banner the staff page on which a person's summary is edited.
type SummaryPath func(person care.ID) string

func (SummaryPath) IsContribution() {}

// SummarySection adds a table to the staff page of the patient summary, below allergies and conditions. s is the
// ShownSummary, and the buttons stand under the table.
type SummarySection func(l *care.Look, person care.ID, s *summary.Summary) (screen.Table, []screen.Button, error)

func (SummarySection) IsContribution() {}

// SummaryQuestions lists the reports and proposals that one tap answers. They stand on the summary's page and on a
// saved visit. next is the page to which an answer returns.
type SummaryQuestions func(l *care.Look, person care.ID, s *summary.Summary, next string) ([]screen.Prompt, error)

func (SummaryQuestions) IsContribution() {}

// SummaryPrompts gathers the SummaryQuestions of all services. Without the patient's consent there are none.
func SummaryPrompts(l *care.Look, person care.ID, next string) (out []screen.Prompt, _ error) {
	may, err := l.MayShow(person, care.ConsentHealth)
	if err != nil {
		return nil, err
	}
	if !may {
		return nil, nil
	}
	s, err := ShownSummary(l, person)
	if err != nil {
		return nil, err
	}
	for _, questions := range care.Contributions[SummaryQuestions](l.Roster()) {
		more, err := questions(l, person, &s, next)
		if err != nil {
			return nil, err
		}
		out = append(out, more...)
	}
	return out, nil
}

var reporterLabels = map[summary.Reporter]string{
	summary.ByResident:     "本人自述，待核实",
	summary.ByLetter:       "转诊单记载，待核实",
	summary.ByHospital:     "医院记载，待核实",
	summary.ByPrescription: "开方时勾选",
	summary.ByProse:        "病历提及，待核实",
	summary.ByImport:       "原系统导入，待核实",
	summary.ByDose:         "同组给药时出现反应，待核实",
}

// ReporterLabel tells staff where an unconfirmed statement comes from, in zh-CN. It is empty for a clinician's.
func ReporterLabel(r summary.Reporter) string { return reporterLabels[r] }
