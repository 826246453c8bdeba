package record

import (
	"cmp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/screen"
)

var pregnancyWords = map[summary.Status]string{summary.Active: "妊娠期", summary.Breastfeeding: "哺乳期"}

// outwardSummary is a care.PatientSummary: allergies, conditions and pregnancy. It is dated now, so that a size limit
// cuts old notes first.
func outwardSummary(r protocol.Reader, person care.ID) ([]care.Told, error) {
	s, err := chart.ShownSummary(r, person, summary.Allergy, summary.Condition, summary.Pregnancy)
	if err != nil {
		return nil, err
	}
	told := care.Told{At: r.Now(), Title: "患者摘要"}
	add := func(name, value string, by summary.Reporter) {
		if value != "" {
			told.Lines = append(told.Lines, care.ToldLine{Name: name, Value: value, Note: chart.ReporterLabel(by)})
		}
	}
	for i := range s.Allergies {
		add("过敏史", prose.AllergyWords(&s.Allergies[i]), s.Allergies[i].Reporter)
	}
	add("疾病和既往史", s.PastHistory(), "")
	add("孕产状态", pregnancyWords[s.Pregnancy.Status], s.Pregnancy.Reporter)
	if len(told.Lines) == 0 {
		return nil, nil
	}
	return []care.Told{told}, nil
}

// ownSummary tells residents their allergies and conditions. Others see the screen, so it names nothing protected and
// no pregnancy. It is nil if it has nothing to say.
func ownSummary(l *care.Look, me care.ID) (*screen.Summary, error) {
	s, err := chart.ShownSummary(care.WithoutProtected(l), me, summary.Allergy, summary.Condition)
	if err != nil {
		return nil, err
	}
	var confirmed, reported []string
	for _, e := range s.Allergies {
		if words := cmp.Or(care.Nameable(e.AllergyWords()), care.NotListed); e.Reported() {
			reported = append(reported, words)
		} else {
			confirmed = append(confirmed, words)
		}
	}
	s.Conditions = slices.DeleteFunc(s.Conditions, func(e summary.Entry) bool { return care.Nameable(e.Name) == "" })
	rows := slices.DeleteFunc([]screen.SummaryRow{
		{Key: "过敏的有", Value: strings.Join(confirmed, "；"), Recorded: true},
		{Key: "可能过敏||own", Value: strings.Join(reported, "；"), Recorded: true},
		{Key: "得过的病", Value: s.PastHistory(), Recorded: true},
	}, func(row screen.SummaryRow) bool { return row.Value == "" })
	if len(rows) == 0 {
		return nil, nil
	}
	return &screen.Summary{Rows: rows}, nil
}
