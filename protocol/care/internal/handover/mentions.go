package handover

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/discharge"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/clinical"
)

// Mention is a medicine that the free text of a handover names, and none of its lines.
type Mention struct {
	Name     string `json:"name"`
	Sentence string `json:"sentence"`
	Allergen bool   `json:"allergen,omitzero"` // it is named only as one
}

// Mentions reads typed texts as the prose of a hospital's document. It takes no directions, since the lines give those.
func Mentions(lines []Line, texts ...string) (out []Mention) {
	for _, m := range discharge.Read(strings.Join(texts, "\f")).Medicines {
		named := clinical.Drugs().Lookup(m.Name)
		decides := func(l Line) bool {
			ingredients, _, _ := strings.Cut(l.Key, "/")
			codes := append(strings.Fields(ingredients), clinical.Drugs().Lookup(l.Name)...)
			lacks := func(code string) bool { return !slices.Contains(codes, code) }
			return l.Name == m.Name || len(named) > 0 && !slices.ContainsFunc(named, lacks)
		}
		if !slices.ContainsFunc(lines, decides) {
			out = append(out, Mention{Name: m.Name, Sentence: m.Sentence, Allergen: m.Allergen})
		}
	}
	return out
}

// Statement is the hospital's report of the medicine, without its person, source and time.
func (m Mention) Statement(r protocol.Reader) (summary.Statement, error) {
	s, err := chart.MedicineUse(r, &chart.MedicationStatement{Name: m.Name})
	s.Reporter, s.Passage, s.Mention, s.OpenEnded = summary.ByHospital, m.Sentence, true, true
	if m.Allergen { // it only questions a medicine in use
		s.Status = summary.Unknown
	}
	return s, err
}
