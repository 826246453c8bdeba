package chart

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/summary"
)

const takingStopped = "医生已停用"

// ReconcileMedicationList copies the summary's stops and changes of dose into the Taking records, which carry the
// reminders. The copies are marked, so that they are not read back as news.
// It reports whether a stop or change has ceased to count.
func ReconcileMedicationList(d *care.Deed, person care.ID) (reverted bool, _ error) {
	r := care.NewSummaryReader(d)
	stored, err := care.RecordsOf(r, StatementKind, person)
	if err != nil {
		return false, err
	}
	list, err := care.RecordsOf(r, MedicationStatementKind, person)
	if err != nil {
		return false, err
	}
	decided := func(f care.Found[summary.Statement]) bool { return f.Value.Fact == summary.Medicine }
	placed := func(f care.Found[MedicationStatement]) bool { return f.Value.Use != "" || f.Value.EndedBy != "" }
	if !slices.ContainsFunc(stored, decided) && !slices.ContainsFunc(list, placed) {
		return false, nil
	}
	s, err := SummaryOf(r, person, summary.Medicine)
	if err != nil {
		return false, err
	}
	m := newMedicationList(&s, list, care.Today(d))
	var continued map[care.ID]bool
	if d.Site() == protocol.County {
		continued = m.takeOverEarlier()
	}
	for _, f := range m.records {
		t, id := f.Value, cmp.Or(f.Value.Statement, f.Ref.ID)
		followed, protected := m.follow(&t, id), t.protectLike(m.statements[id])
		if m.remindedByAnother(&f) {
			t.Times, followed = nil, true
		}
		if !followed && !protected && !continued[f.Ref.ID] {
			continue
		}
		reverted = reverted || f.Value.EndedBy != "" && t.Ended == ""
		if _, err := care.Write(d, MedicationStatementKind, protocol.Draft{Ref: f.Ref}, &t); err != nil {
			return false, err
		}
	}
	for i := range s.Medicines {
		for _, order := range s.Medicines[i].Holding() {
			if err := m.copyOrder(d, order); err != nil {
				return false, err
			}
		}
	}
	return reverted, nil
}

// medicationList is a person's Taking records, before any follows its statement, beside the statements that are not void.
type medicationList struct {
	records    []care.Found[MedicationStatement]
	statements map[care.ID]*summary.Statement
	entries    map[care.ID]*summary.Entry // by statement
	today      time.Time
}

func newMedicationList(s *summary.Summary, records []care.Found[MedicationStatement], today time.Time) medicationList {
	m := medicationList{records, map[care.ID]*summary.Statement{}, map[care.ID]*summary.Entry{}, today}
	for _, e := range s.Entries() {
		for _, statement := range e.Statements() {
			m.statements[statement.ID], m.entries[statement.ID] = statement, &e
		}
	}
	return m
}

// follow ends a record whose statement has been replaced, and resumes it when that counts again. It reports whether it
// changed the record.
func (m *medicationList) follow(t *MedicationStatement, id care.ID) bool {
	if t.Stopped() || !t.Supplied() {
		return false
	}
	e, lasts := m.entries[id], t.LastDay() >= m.today.Format(time.DateOnly)
	if e == nil {
		obsoleteCopy := t.Statement != "" && t.Ended == "" && lasts
		return obsoleteCopy && t.endBy(t.Statement, takingRenewed, m.today)
	}
	if !e.Replaced(id) {
		renewalGone := t.Ended == takingRenewed && lasts && !m.runs(t)
		if t.EndedBy == "" && !renewalGone {
			return false
		}
		t.Until, t.Planned, t.EndedBy, t.Ended = t.LastDay(), "", "", ""
		return true
	}
	// A supply that has run out is marked too, for as long as it counts as an established supply.
	if renewable := t.LastDay() >= m.today.AddDate(0, 0, -establishedDays).Format(time.DateOnly); !renewable {
		return false
	}
	by := cmp.Or(e.Successor(id), &e.Statement)
	if t.Ended == "" {
		named := by.Stored && slices.Contains(by.Replaces, id)
		return (lasts || named) && t.endBy(by.ID, endingOf(by), m.today)
	}
	// A prescription reads the stop of its line here, also when a change of dose came first.
	stoppedSince := t.Ended == takingRenewed && !by.Holds()
	stopUndone := t.Ended != takingRenewed && m.statements[t.EndedBy] == nil
	return t.EndedBy != "" && lasts && (stoppedSince || stopUndone) && t.endBy(by.ID, endingOf(by), m.today)
}

// remindedByAnother reports whether two sites wrote the same order, and the other's record lasts longer. It alone reminds.
func (m *medicationList) remindedByAnother(f *care.Found[MedicationStatement]) bool {
	reminding := func(f *care.Found[MedicationStatement]) *summary.Statement {
		id := cmp.Or(f.Value.Statement, f.Ref.ID)
		if e := m.entries[id]; e == nil || e.Replaced(id) || f.Value.Ended != "" || len(f.Value.Times) == 0 {
			return nil
		}
		return m.statements[id]
	}
	own := reminding(f)
	return own != nil && slices.ContainsFunc(m.records, func(g care.Found[MedicationStatement]) bool {
		other := reminding(&g)
		same := other != nil && supersedes(other, own) && other.Order.Equal(own.Order)
		return same && cmp.Or(cmp.Compare(g.Value.Until, f.Value.Until), cmp.Compare(g.Ref.ID, f.Ref.ID)) > 0
	})
}

// runs reports whether a record of the same product is running.
func (m *medicationList) runs(t *MedicationStatement) bool {
	return slices.ContainsFunc(m.records, func(f care.Found[MedicationStatement]) bool {
		return f.Value.Ended == "" && f.Value.Until >= m.today.Format(time.DateOnly) && t.sameMedicine(&f.Value)
	})
}

// protectLike names a prescription in the copy of a protected order, since a Taking inherits protection only from one.
// An order without one gives its own ID: a prescription that no site holds counts as protected. It reports whether it
// changed the record.
func (t *MedicationStatement) protectLike(order *summary.Statement) bool {
	unsourcedCopy := t.Statement != "" && t.Because.IsZero()
	if !unsourcedCopy || order == nil || !order.Protected {
		return false
	}
	t.Because = PrescriptionKind.Ref(cmp.Or(order.Order.Prescription, order.ID))
	return true
}

// endingOf leaves out a reason that is in a note, which may be protected later.
func endingOf(by *summary.Statement) string {
	copied := MedicationStatement{Ended: by.Detail}
	switch {
	case by.Holds():
		return takingRenewed
	case by.Source.IsZero() && copied.Stopped():
		return by.Detail
	}
	return takingStopped
}

// endBy reports whether it changed the record.
func (t *MedicationStatement) endBy(statement care.ID, why string, today time.Time) bool {
	changed := t.EndedBy != statement || t.Ended != why
	t.Planned = t.LastDay()
	t.EndedBy, t.Ended = statement, why
	t.Until = min(t.Until, today.AddDate(0, 0, -1).Format(time.DateOnly))
	return changed
}

// copyOrder gives a stored order its entry, which takes over the reminders of the one that it replaces.
func (m *medicationList) copyOrder(d *care.Deed, order *summary.Statement) error {
	copied := slices.ContainsFunc(m.records, func(f care.Found[MedicationStatement]) bool { return f.Value.Statement == order.ID })
	if !order.Stored || order.Reported() || copied {
		return nil
	}
	ref := MedicationStatementKind.Ref(summary.DerivedID(order.ID, "copy"))
	withdrawn, err := care.Retracted(d, ref)
	if err != nil {
		return err
	}
	if withdrawn {
		return nil
	}
	t := MedicationStatement{
		Person:    order.Person,
		Dosage:    DosageOf(order.Order),
		Name:      order.Name,
		Amount:    order.Order.Amount,
		From:      order.At.In(care.Zone).Format(time.DateOnly),
		Until:     cmp.Or(order.Until, forGood),
		Since:     order.At,
		By:        order.By,
		At:        order.At,
		Use:       useOf(order.Order),
		Statement: order.ID,
		Replaces:  []care.ID{order.ID},
	}
	// Whoever resumes an entry computes its end from Days.
	if t.Days = daysThrough(t.From, order.Until); order.Order.LongTerm {
		t.Days, t.Until = 0, forGood
	}
	if t.Medicine == "" && order.Order.Prescription != "" {
		t.Because = PrescriptionKind.Ref(order.Order.Prescription)
	}
	t.protectLike(order)
	for i := range m.records {
		earlier := &m.records[i].Value
		recent := earlier.Ended == "" && earlier.Until >= m.today.AddDate(0, 0, -maxLapseDays).Format(time.DateOnly)
		if recent && slices.Contains(order.Replaces, cmp.Or(earlier.Statement, m.records[i].Ref.ID)) {
			t.continueFrom(earlier, m.today)
		}
	}
	return care.Put(d, MedicationStatementKind, ref.ID, &t)
}

// daysThrough counts both days. It is zero without a last day.
func daysThrough(first, last string) int {
	from, _ := time.Parse(time.DateOnly, first)
	until, err := time.Parse(time.DateOnly, last)
	if err != nil {
		return 0
	}
	return int(until.Sub(from).Hours()/24) + 1
}
