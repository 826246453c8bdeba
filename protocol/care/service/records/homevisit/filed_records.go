package homevisit

import (
	"errors"
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
)

// createdBy lists the records that some Changes added to a person's chart, and the consents that they recorded.
func createdBy(d *care.Deed, person care.ID, changes []string) (created []protocol.Ref, _ error) {
	if len(changes) == 0 {
		return nil, nil
	}
	revisions, err := d.AllAbout(person)
	if err != nil {
		return nil, fmt.Errorf("list what an entry filed: %w", err)
	}
	for i := range revisions {
		h := &revisions[i]
		if !slices.Contains(changes, h.Position.String()) {
			continue
		}
		voidable := h.Ref.Kind == care.KindStatement || retractableOf(d.Roster(), h.Ref.Kind) != nil
		if voidable && len(h.Parents) == 0 || h.Ref.Kind == care.KindConsent {
			created = append(created, h.Ref)
		}
	}
	return created, nil
}

func retractableOf(roster []care.Service, kind protocol.Kind) *care.Retractable {
	for _, k := range care.Retractables(roster) {
		if k.Kind == kind {
			return &k
		}
	}
	return nil
}

// counting lists the Records that are not void. One that this site lacks, or the reader may not read, is among them.
func (h *Held) counting(r protocol.Reader, roster []care.Service) (left []protocol.Ref, _ error) {
	for _, ref := range h.Records {
		void, err := isVoid(r, roster, h.Person, ref)
		if err != nil && !unreadable(err) {
			return nil, err
		}
		if err != nil || !void {
			left = append(left, ref)
		}
	}
	return left, nil
}

func unreadable(err error) bool { return errors.Is(err, protocol.ErrNotFound) || care.IsRefusal(err) }

func isVoid(r protocol.Reader, roster []care.Service, person care.ID, ref protocol.Ref) (bool, error) {
	if ref.Kind == care.KindStatement {
		return statementEnded(r, person, ref)
	}
	if ref.Kind == care.KindConsent {
		c, _, err := care.Read(r, care.ConsentKind, ref.ID)
		return !c.Given, err
	}
	k := retractableOf(roster, ref.Kind)
	if k == nil || k.Voided == nil {
		return care.Retracted(r, ref)
	}
	record, err := r.Get(ref)
	if err != nil {
		return false, err
	}
	return k.Voided(&record)
}

// statementEnded reports whether the summary no longer rests on a statement. A denial of allergies cannot be voided, so
// it ends with the next answer.
func statementEnded(r protocol.Reader, person care.ID, ref protocol.Ref) (bool, error) {
	filed, _, err := care.Read(r, chart.StatementKind, ref.ID)
	if err != nil {
		return false, err
	}
	s, err := chart.SummaryOf(r, person, filed.Fact)
	if err != nil {
		return false, err
	}
	if filed.Status == summary.None {
		return len(s.Allergies) > 0 || len(s.AllergyAnswers) == 0 || s.AllergyAnswers[0].ID != ref.ID, nil
	}
	for _, e := range s.Entries() {
		if slices.ContainsFunc(e.Holding(), func(held *summary.Statement) bool { return held.ID == ref.ID }) {
			return false, nil
		}
	}
	return true, nil
}
