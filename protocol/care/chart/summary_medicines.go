package chart

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/clinical"
)

// notSupplied are the values of Taking.Ended which say that the patient never had the medicine, or gave it back.
var notSupplied = []string{"已退药", "药发错了，已收回", "已退回药房", "丢失或损坏", takingWithdrawn}

const takingWithdrawn = "录入有误，已作废"

// Supplied reports whether the entry's medicine reached the patient and was not given back.
func (t *MedicationStatement) Supplied() bool { return !slices.Contains(notSupplied, t.Ended) }

// Stopped reports whether the entry itself records a stop, and does not merely repeat a statement.
func (t *MedicationStatement) Stopped() bool {
	return t.Ended != "" && t.Ended != takingRenewed && t.EndedBy == "" && t.Supplied()
}

// LastDay is the day until which the entry would last if nothing had ended it.
func (t *MedicationStatement) LastDay() string {
	switch {
	case t.Ended == "":
		return t.Until
	case t.Planned != "":
		return t.Planned
	case t.Days == 0:
		return forGood
	}
	return t.At.In(care.Zone).AddDate(0, 0, t.Days-1).Format(time.DateOnly)
}

// stoppedAt is the start of the day on which the entry was stopped, which is all that it records.
func (t *MedicationStatement) stoppedAt() time.Time {
	last, _ := time.ParseInLocation(time.DateOnly, t.Until, care.Zone)
	if day := last.AddDate(0, 0, 1); day.After(t.At) && t.Until != forGood {
		return day
	}
	return t.At
}

// MedicationSince lists a person's entries from a time on, oldest first. See care.RecordsSince.
func MedicationSince(r protocol.Reader, person care.ID, from time.Time) ([]care.Found[MedicationStatement], error) {
	return care.RecordsSince(r, MedicationStatementKind, person, from)
}

// DosageOf is an order of the summary as a line of a prescription.
func DosageOf(o summary.Order) Dosage {
	return Dosage{
		Medicine:   o.Medicine,
		Dose:       o.Dose,
		DoseMin:    o.DoseMin,
		Route:      o.Route,
		Often:      o.Often,
		Days:       o.Days,
		AsNeeded:   o.AsNeeded,
		Unmeasured: o.Unmeasured,
	}
}

// MedicineUse is the statement that a person takes a medicine as t says. For a product of the catalogue t needs only its
// Dosage. The result's Key finds that medicine's entry in a summary. Its LongTerm reads the days as those of a
// prescription's supply; days from any other source end the medicine.
func MedicineUse(r protocol.Reader, t *MedicationStatement) (summary.Statement, error) {
	s := summary.Statement{Person: t.Person, Fact: summary.Medicine, Status: summary.Active, Name: t.Name}
	s.Order = summary.Order{
		Medicine:   t.Medicine,
		Dose:       t.Dose,
		DoseMin:    t.DoseMin,
		Amount:     t.Amount,
		Route:      t.Route,
		Often:      t.Often,
		Days:       t.Days,
		AsNeeded:   t.AsNeeded,
		Unmeasured: t.Unmeasured,
	}
	m, listed, err := FindMedicine(r, t.Medicine)
	if err != nil {
		return s, err
	}
	if listed {
		s.Name, s.Order.Amount = cmp.Or(t.Name, m.Generic), cmp.Or(t.Amount, t.FormatDose(m.Amount))
		s.Order.Strength, s.Order.Unit = m.Strength, m.Unit
	} else {
		m.Generic, m.Ingredients = t.Name, clinical.Drugs().Lookup(t.Name)
		if unit, ofDose := strings.CutPrefix(t.Amount, t.DoseRange()+" "); ofDose {
			s.Order.Unit = unit
		}
	}
	p := summary.Product{Name: s.Name, Substances: clinical.Drugs().Resolve(m.Generic, m.Ingredients, m.Group)}
	s.Key, s.Code, s.Order.LongTerm = p.Key(t.Route), p.Codes(), p.LongTerm(s.Order)
	if t.formula() {
		s.Key, s.Order.LongTerm = string(t.Because.ID), false
	}
	return s, nil
}

// formula reports whether the entry is a prescribed herbal formula. Two of them can share a name.
func (t *MedicationStatement) formula() bool {
	return t.Medicine == "" && t.Because.ID != "" && t.Because.ID != t.Statement
}

// takingStatements is the adapter of the medication list. An entry is an order with the entry's own ID, and also a stop if
// a doctor ended it.
func takingStatements(r protocol.Reader, person care.ID, _ []summary.Fact) ([]summary.Statement, error) {
	found, err := care.RecordsOf(r, MedicationStatementKind, person)
	if err != nil {
		return nil, err
	}
	entries := make([]*care.Found[MedicationStatement], len(found))
	for i := range found {
		entries[i] = &found[i]
	}
	slices.SortStableFunc(entries, func(a, b *care.Found[MedicationStatement]) int { return a.Value.At.Compare(b.Value.At) })
	list := takingList{
		r:          r,
		today:      care.Today(r).Format(time.DateOnly),
		uses:       map[takenAs]summary.Statement{},
		statements: make([]summary.Statement, 0, len(found)),
	}
	for _, f := range entries {
		if err := list.add(f); err != nil {
			return nil, err
		}
	}
	stored, err := care.RecordsOf(r, StatementKind, person)
	if err != nil {
		return nil, err
	}
	var decided []care.ID
	for i := range stored {
		if stored[i].Value.Fact == summary.Medicine {
			decided = append(decided, stored[i].Value.Replaces...)
		}
	}
	if err := list.addWithdrawn(decided); err != nil {
		return nil, err
	}
	return list.statements, list.protect(decided)
}

// addWithdrawn adds the withdrawn entries that a later statement replaces, which scans hide. Without them, what they had
// replaced would count again beside that statement.
func (l *takingList) addWithdrawn(decided []care.ID) error {
	named, known := slices.Clone(decided), map[care.ID]bool{}
	for i := range l.statements {
		named, known[l.statements[i].ID] = append(named, l.statements[i].Replaces...), true
	}
	for i := 0; i < len(named); i++ {
		ref := MedicationStatementKind.Ref(named[i])
		if known[ref.ID] || !care.RetractionRef(ref).ID.Valid() {
			continue
		}
		known[ref.ID] = true
		withdrawn, err := care.Retracted(l.r, ref)
		if err != nil {
			return err
		}
		if !withdrawn {
			continue
		}
		history, err := l.r.History(ref)
		if care.IsRefusal(err) || errors.Is(err, protocol.ErrNotFound) {
			continue // it belongs to a record that has been separated
		}
		if err != nil {
			return err
		}
		var t MedicationStatement
		if err := history[0].Decode(&t); err != nil {
			return err
		}
		named = append(named, t.Replaces...)
		void := summary.Statement{ID: ref.ID, Fact: summary.Medicine, Replaces: t.Replaces, Void: true}
		void.Withdrawn = t.Because.IsZero()
		l.statements = append(l.statements, void)
	}
	return nil
}

// takingList turns a person's entries into statements, oldest first.
type takingList struct {
	r          protocol.Reader
	today      string
	uses       map[takenAs]summary.Statement // most entries repeat an earlier one
	statements []summary.Statement
	entries    []*care.Found[MedicationStatement] // of each statement, except those of addWithdrawn
	heads      []int                              // the statements that no later entry has replaced
}

type takenAs struct {
	Dosage
	name, amount string
}

func (l *takingList) add(f *care.Found[MedicationStatement]) (err error) {
	t := &f.Value
	s, known := l.uses[takenAs{t.Dosage, t.Name, t.Amount}]
	if !known || t.Medicine == "" {
		if s, err = MedicineUse(l.r, t); err != nil {
			return err
		}
		l.uses[takenAs{t.Dosage, t.Name, t.Amount}] = s
	}
	s.ID, s.Person, s.Source, s.By, s.At = f.Ref.ID, t.Person, f.Ref, t.By, t.At
	s.Order.Prescription, s.Replaces, s.Inferred = t.Because.ID, t.Replaces, t.Use == ""
	s.Void = !t.Supplied() || t.Statement != ""
	s.Withdrawn = t.Ended == takingWithdrawn && t.Because.IsZero()
	if last := t.LastDay(); last != forGood {
		s.Until = last
	}
	short := !s.Order.LongTerm
	if !s.Inferred {
		s.Order.LongTerm = t.Use == useLongTerm
	} else { // a returned supply too: its stop covers the supply that the return resumes
		l.inferReplaced(&s)
	}
	s.TopUp = short && s.Order.LongTerm
	doubtStatedDays(&s, t)
	l.append(s, f)
	if t.Stopped() {
		s.ID, s.Replaces, s.Void, s.Inferred = summary.DerivedID(f.Ref.ID, "stop"), []care.ID{s.ID}, false, true
		s.Status, s.Detail, s.By, s.At = summary.Stopped, t.Ended, "", t.stoppedAt()
		l.append(s, f)
	}
	return nil
}

func (l *takingList) append(s summary.Statement, f *care.Found[MedicationStatement]) {
	if !s.Void {
		l.heads = slices.DeleteFunc(l.heads, func(i int) bool { return slices.Contains(s.Replaces, l.statements[i].ID) })
	}
	if f.Value.Supplied() {
		l.heads = append(l.heads, len(l.statements))
	}
	l.statements, l.entries = append(l.statements, s), append(l.entries, f)
}

// supersedes reports whether a new order takes the place of an earlier statement that its author has seen.
func supersedes(s, earlier *summary.Statement) bool {
	return s.Key == earlier.Key && !s.Beside(earlier)
}

// continuesLongTerm keeps a top-up for three days from turning a long-term medicine into a course.
func continuesLongTerm(s, earlier *summary.Statement) bool {
	return earlier.Holds() && earlier.Order.LongTerm && s.Order.AsNeeded == earlier.Order.AsNeeded
}

// protect reads the protection of the statements that can be shown, or that a stored one inherits from. It costs a read
// of the prescription, so the others simply count as protected.
func (l *takingList) protect(decided []care.ID) (err error) {
	needed := map[care.ID]bool{}
	for _, id := range decided {
		needed[id] = true
	}
	for _, i := range l.heads {
		needed[l.statements[i].ID] = true
	}
	for i := range l.entries {
		s := &l.statements[i]
		if s.Protected = true; !needed[s.ID] {
			continue
		}
		if s.Protected, err = care.IsProtected(l.r, l.entries[i].Head()); err != nil {
			return err
		}
		if t := &l.entries[i].Value; !s.Protected && t.Because.Kind != KindPrescription {
			if s.Protected, err = MedicationLocked(l.r, t); err != nil {
				return err
			}
		}
	}
	return nil
}
