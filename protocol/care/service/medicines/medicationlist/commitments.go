package medicationlist

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

// commitments stops reminders. The medicine stays on record, for safety checks. The deceased get no notices anyway.
var commitments = care.Commitments{
	Kind: chart.KindMedicationStatement, Label: "用药提醒", OfPatient: care.Indexed(chart.MedicationStatementsByPerson),
	Open: func(r protocol.Reader, id care.ID) (*care.Commitment, error) {
		t, err := care.ReadOrNone(r, chart.MedicationStatementKind, id)
		if len(t.Times) == 0 || t.Until < care.Today(r).Format(time.DateOnly) || err != nil {
			return nil, err
		}
		return &care.Commitment{Person: t.Person, Path: "/taking/person/" + string(t.Person), Settle: func(e care.Ending) (s care.Settlement) {
			if e.Cause != care.EndedByDeath {
				s.Cancel = func(d *care.Deed) error { return setTimes(d, id, &t, nil) }
			}
			return s
		}}, nil
	},
	Resume: func(d *care.Deed, id care.ID) error {
		t, _, err := care.Read(d, chart.MedicationStatementKind, id)
		if len(t.Times) > 0 || t.Ended != "" || err != nil {
			return err
		}
		history, err := d.History(chart.MedicationStatementKind.Ref(id))
		for _, h := range slices.Backward(history) {
			var was chart.MedicationStatement
			if err := h.Decode(&was); err != nil {
				return err
			}
			if len(was.Times) > 0 {
				return setTimes(d, id, &t, was.Times)
			}
		}
		return err
	},
}

func setTimes(d *care.Deed, id care.ID, t *chart.MedicationStatement, times []string) error {
	t.Times, t.Since = times, d.Now()
	_, err := care.Write(d, chart.MedicationStatementKind, protocol.Draft{Ref: chart.MedicationStatementKind.Ref(id)}, t)
	return err
}
