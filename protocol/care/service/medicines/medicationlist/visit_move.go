package medicationlist

import (
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/visitmove"
)

// visitPart moves the medicines that a doctor noted as in use. Those that were handed out follow their prescription.
var visitPart = visitmove.Part{Kind: chart.KindMedicationStatement, Stage: visitmove.StageFacts, Items: notedItems, Move: moveNoted}

func notedItems(r protocol.Reader, v *visitmove.Visit) (out []visitmove.Item, _ error) {
	all, err := plansOf(r, v.Person)
	if err != nil {
		return nil, err
	}
	for _, f := range all {
		t := &f.Value
		if noted := t.Because.IsZero() && t.Statement == ""; !noted || !v.Near(t.By, "", t.At) {
			continue
		}
		out = append(out, visitmove.Item{
			Ref:    f.Ref,
			Label:  "正在用的药",
			Text:   strings.TrimSpace(t.Name + " " + t.Amount),
			Link:   visitmove.Unlinked,
			Likely: v.During(t.By, t.At),
			Writes: 8,
		})
	}
	return out, nil
}

func moveNoted(d *care.Deed, m *visitmove.Move, s visitmove.Step) error {
	old, _, err := visitmove.Original(d, chart.MedicationStatementKind, s.About.ID)
	if err != nil {
		return err
	}
	if err := m.Withdraw(d, retractable, s.About.ID); err != nil {
		return err
	}
	if !s.Moves {
		return nil
	}
	id, then := m.NewID(d, s.About.ID), d.As(old.By, old.At)
	t := chart.MedicationStatement{Person: m.Person, Dosage: old.Dosage, Name: old.Name, Amount: old.Amount, Use: old.Use}
	if t.Medicine == "" {
		return chart.StartOutsideMedication(then, id, t)
	}
	return chart.StartMedication(then, id, t)
}
