package summary

import (
	_ "embed"
	"slices"
	"strings"

	"xiangyi/protocol/clinical"
	"xiangyi/protocol/clinical/diagnosis"
)

//go:embed treatments.txt
var treatmentTable string

// Indication is the diagnoses that a renewal proposes. The first is the principal one, and decides the insurance cover.
type Indication struct {
	Diagnosis, Code string

	// Rank is the position that the treated diagnosis had, or their number if none is treated. Of several medicines,
	// the one with the lowest rank leads.
	Rank int
}

// TreatedFirst moves the first diagnosis that one of the substances treats to the front. It moves nothing unless each
// code has its own name.
func TreatedFirst(text, code string, substances []clinical.Substance) Indication {
	entries := diagnosis.Split(text, code)
	at := slices.IndexFunc(entries, func(e diagnosis.Entry) bool { return treats(substances, e.Code) })
	if at < 0 {
		return Indication{text, code, len(entries)}
	}
	if at == 0 || len(diagnosis.Statements(text)) != len(entries) {
		return Indication{text, code, at}
	}
	var names, codes []string
	for _, e := range slices.Concat(entries[at:at+1], entries[:at], entries[at+1:]) {
		names, codes = append(names, e.Name), append(codes, e.Code)
	}
	return Indication{strings.Join(names, "；"), strings.Join(codes, ","), at}
}

func treats(substances []clinical.Substance, code string) bool {
	category := code[:min(len(code), len("I10"))]
	for line := range strings.Lines(treatmentTable) {
		row := strings.Fields(line)
		if len(row) == 0 || row[0] == "#" {
			continue
		}
		if row[0] <= category && category <= row[1] && clinical.DrugSet(row[2:]).Contains(substances...) {
			return true
		}
	}
	return false
}

// Substances gives the ingredients of a medicine's statement.
func (s *Statement) Substances() []clinical.Substance {
	return clinical.Drugs().Resolve(s.Name, strings.Fields(s.Code), "")
}
