package record

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
)

// Said is what a doctor wrote down, as of the latest note that says so.
type Said struct {
	Words string    `json:"words"`
	At    time.Time `json:"at"`
}

func saidIn(n *chart.Note) Said { return Said{n.Allergies, later(n.At, n.Changed)} }

func notesOf(r protocol.Reader, person care.ID) ([]care.Found[chart.Note], error) {
	return care.All(r, chart.VisitNoteKind, chart.VisitNotesByPerson.For(person))
}

// allergies is the summary's allergies in the form of chart.Allergies.
func allergies(r protocol.Reader, person care.ID) (out []chart.Allergy, _ error) {
	s, err := chart.SummaryOf(r, person, summary.Allergy)
	for i := range s.Allergies {
		out = append(out, chart.AllergyOf(&s.Allergies[i]))
	}
	for _, a := range s.AllergyAnswers {
		none := a.Status == summary.None
		out = append(out, chart.Allergy{Words: a.Name, None: none, Unknown: !none, At: a.At})
	}
	return out, err
}
