package care

import (
	"errors"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/clinical"
)

// Locked reports whether any head of a record is Protected.
func Locked(rec *protocol.Record) bool {
	return slices.ContainsFunc(rec.Heads, func(h protocol.Head) bool { return Protected(&h) })
}

// LockedRef is Locked for the record from which an item derives. One that has not arrived here counts as locked,
// as does one whose own source a doctor protected afterwards.
func LockedRef(r protocol.Reader, ref protocol.Ref) (bool, error) {
	rec, err := Unmasked(r).Get(ref)
	if errors.Is(err, protocol.ErrNotFound) {
		return true, nil
	}
	if err != nil || Locked(&rec) {
		return true, err
	}
	return protectedUnlabelled(Unmasked(r), rec.Head())
}

// Nameable returns the name of a medicine, test or department, or "" if it points to a specially protected condition.
func Nameable(name string) string {
	if clinical.ProtectedMedicine(name) || clinical.ProtectedService(name) || len(clinical.ProtectedTerms(name, false)) > 0 {
		return ""
	}
	return name
}

// FactSource says where and when a fact was recorded.
type FactSource struct {
	Ref       protocol.Ref // the ID may be empty
	At        time.Time
	Protected bool // the record is specially protected: check it, but show nothing of it to who has not opened it
}

// SourceOf describes a record that was read without masking as the source of a fact.
func SourceOf(r protocol.Reader, rec *protocol.Record) (FactSource, error) {
	protected, err := IsProtected(r, rec.Head())
	return FactSource{Ref: rec.Ref, Protected: protected || Locked(rec)}, err
}

// MayShowFact reports whether a fact of a person may be shown through a reader. A protected one needs a view whose
// viewer has opened the person's protected records.
func MayShowFact(r protocol.Reader, person ID, source FactSource) (bool, error) {
	l := scopeOf(r)
	if !source.Protected || !l.is(ofView) {
		return !source.Protected, nil
	}
	// An opening at a visited station covers only what that station may read.
	limited := NeedChart(l, person)
	if IsRefusal(limited) && source.Ref.ID != "" {
		limited = l.mayRead(source.Ref)
	}
	if IsRefusal(limited) {
		return false, nil
	}
	if limited != nil {
		return false, limited
	}
	return isOpen(l, l.actor, person)
}

// MayShowStatement reports whether a statement about a person may be shown through a reader. What is stored or sent
// has an imported one only after the person's consent.
func MayShowStatement(r protocol.Reader, person ID, s *summary.Statement) (bool, error) {
	scope := scopeOf(r)
	if forOthers := !scope.has(ofView) || scope.actor.Role == System; forOthers && s.Imported() {
		given, err := Consented(r, person, ConsentHealth)
		if err != nil {
			return false, err
		}
		if !given {
			return false, nil
		}
	}
	if !scope.has(ofView) {
		return !s.Protected, nil
	}
	l := scope.without(withoutProtected)
	err := NeedChart(l, person)
	if IsRefusal(err) {
		err = l.mayRead(StatementRecord(s))
	}
	if IsRefusal(err) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	if !s.Protected {
		return true, nil
	}
	if scope.has(withoutProtected) || !l.has(ruleClearance) || l.clearance.shared {
		return false, nil
	}
	open, err := MayShowFact(l, person, FactSource{Ref: StatementRecord(s), Protected: true})
	l.clearance.withheld = l.clearance.withheld || !open // the banner then offers the opening
	return open, err
}

// ReadsForDisplay reports whether a reader is a view's, or one that leaves out protected records.
func ReadsForDisplay(r protocol.Reader) bool { return scopeOf(r).has(ofView | withoutProtected) }
