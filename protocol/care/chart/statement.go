package chart

import (
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/summary"
)

var (
	StatementKind = care.Declare[summary.Statement](care.KindStatement, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Subject: "person", Decider: care.Doctor})
	StatementsByPerson = StatementKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
	StatementsByUntil  = StatementKind.Index(protocol.Index{Name: "until", Fields: []string{"fact", "status"}, Time: "until"})
)

// RecordStatement stores a statement by the actor, and returns its ID. Whatever a resident states is a report.
func RecordStatement(d *care.Deed, s summary.Statement) (care.ID, error) {
	id := d.NewID()
	return id, RecordStatementAs(d, id, s)
}

// RecordStatementAs is State under a derived ID, for a statement that two sites or two attempts must not store twice.
func RecordStatementAs(d *care.Deed, id care.ID, s summary.Statement) error {
	s.By, s.Site, s.At = d.Actor.ID, d.Site(), d.Now()
	if d.Actor.Role == care.Resident {
		s.Reporter = summary.ByResident
	}
	names, err := care.Names(d, s.Person)
	if err != nil {
		return err
	}
	if len(names) > 1 {
		s.Linked = names
	}
	return care.Put(d, StatementKind, id, &s)
}

// ChosenEntry finds the entry that a form names by its Handle, for a clinician's decision. It refuses one that has changed
// since the page was shown, or that the actor may not see.
func ChosenEntry(d *care.Deed, person care.ID, handle string, facts ...summary.Fact) (summary.Entry, error) {
	s, err := SummaryOf(d, person, facts...)
	if err != nil {
		return summary.Entry{}, err
	}
	for _, e := range s.Entries() {
		if e.Handle() != handle {
			continue
		}
		if e.Protected {
			return e, care.NeedOpeningOf(d, d.Actor, person)
		}
		return e, nil
	}
	return summary.Entry{}, protocol.Refuse("summary-changed", "这一项刚有变动，请核对后重新选择")
}

// storedStatements reads a person's statements, each with the present state of its source.
func storedStatements(r protocol.Reader, person care.ID, facts []summary.Fact) (out []summary.Statement, _ error) {
	found, err := care.RecordsOf(r, StatementKind, person)
	if err != nil {
		return nil, err
	}
	for i := range found {
		s := found[i].Value
		if !slices.Contains(facts, s.Fact) {
			continue
		}
		s.ID, s.Stored = found[i].Ref.ID, true
		s.Unread = s.Fact == summary.Allergy && s.Holds() && prose.Allergens(s.Name).Unread
		if s.Protected, err = care.IsProtected(r, found[i].Head()); err != nil {
			return nil, err
		}
		if err := followSource(r, &s); err != nil {
			return nil, err
		}
		if err := followSeparation(r, &s); err != nil {
			return nil, err
		}
		if err := followCatalogue(r, &s); err != nil {
			return nil, err
		}
		out = append(out, s)
	}
	return out, nil
}

// followSeparation lets a decision that was made under a wrong link overrule nothing, since the doctor may have had the
// other person in front of them. An allergy or condition then stands, and a medicine is disputed.
func followSeparation(r protocol.Reader, s *summary.Statement) error {
	if len(s.Linked) == 0 {
		return nil
	}
	names, err := care.Names(r, s.Person)
	s.Separated = slices.ContainsFunc(s.Linked, func(id care.ID) bool { return !slices.Contains(names, id) })
	return err
}

// followCatalogue gives a decision the key that its product's supplies have now, since a pharmacist can correct the
// ingredients or the ATC code.
func followCatalogue(r protocol.Reader, s *summary.Statement) error {
	if s.Order.Medicine == "" {
		return nil
	}
	use, err := MedicineUse(r, &MedicationStatement{Dosage: DosageOf(s.Order), Name: s.Name})
	s.Key = use.Key
	return err
}

// followSource leaves a statement as it is if its source has not reached this site.
func followSource(r protocol.Reader, s *summary.Statement) (err error) {
	if s.Source.IsZero() {
		return nil
	}
	if s.Void, err = care.Retracted(r, s.Source); err != nil {
		return err
	}
	if s.Void || s.Protected || !care.IsDocument(s.Source.Kind) {
		return nil
	}
	rec, err := r.Get(s.Source)
	if errors.Is(err, protocol.ErrNotFound) {
		return nil
	}
	s.Protected = care.Locked(&rec)
	return err
}
