package order

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// A requisition is the tests that were ordered on one form. They share the answers, one place in a slot, the
// countersignature and the payment. Each has its own ServiceRequest, so the hospital accepts, cancels and reports it alone.

// maxTests keeps a requisition and its tasks within one Change.
const maxTests = 8

// sharesSlot reports whether one visit can do both tests.
func (t *Test) sharesSlot(other *Test) bool {
	return t.Org == other.Org && t.Category == other.Category && t.Category != Checkup
}

func (a *Application) tests() []Test { return append([]Test{a.Test}, a.More...) }

// ids names the requests of the requisition. The first is also the ID of the form.
func (s *ServiceRequest) ids() []care.ID {
	if len(s.Requisition) == 0 {
		return []care.ID{s.ID}
	}
	return s.Requisition
}

func (s *ServiceRequest) price() care.Fen { return s.Fen + s.Share }

// each loads the named requests one after another, so that each sees what was written for those before it.
func each(r protocol.Reader, ids []care.ID, do func(*ServiceRequest) error) error {
	for _, id := range ids {
		s, err := load(r, id)
		if err != nil {
			return err
		}
		if err := do(s); err != nil {
			return err
		}
	}
	return nil
}

// members reads the requisition, with s as it stands in memory. A withdrawal shows on the others.
func (s *ServiceRequest) members(r protocol.Reader) (out []*ServiceRequest, err error) {
	if len(s.Requisition) == 0 {
		return []*ServiceRequest{s}, nil
	}
	err = each(r, s.Requisition, func(m *ServiceRequest) error {
		if m.ID == s.ID {
			out = append(out, s)
			return nil
		}
		out = append(out, m)
		return m.showWithdrawal(r)
	})
	return out, err
}

// progress orders the statuses by which of them speaks for a requisition.
var progress = []Status{Requested, InReview, Unpaid, Active, Collected, Completed, Cancelling, Cancelled}

// leading is the request that speaks for a requisition: the least advanced of those that go ahead.
func leading(members []*ServiceRequest) *ServiceRequest {
	rank := func(s *ServiceRequest) int {
		if s.held() || s.unconfirmed() {
			return slices.Index(progress, Unpaid) // not booked yet
		}
		return slices.Index(progress, s.Status)
	}
	return slices.MinFunc(members, func(a, b *ServiceRequest) int { return rank(a) - rank(b) })
}

// ahead lists the tests that are still to be done.
func ahead(members []*ServiceRequest) (out []Test) {
	for _, m := range members {
		if m.cancellable() {
			out = append(out, m.Test)
		}
	}
	return out
}

// preparation has each different note of the tests on a line.
func preparation(tests []Test) string {
	// One test's 不用空腹 must not be read as holding for the whole form.
	fasting := slices.ContainsFunc(tests, func(t Test) bool {
		return fastingWord.MatchString(noFasting.ReplaceAllString(t.Preparation, ""))
	})
	var notes []string
	for _, t := range tests {
		note := t.Preparation
		if fasting {
			note = noFasting.ReplaceAllString(note, "")
		}
		if !slices.Contains(notes, note) {
			notes = append(notes, note)
		}
	}
	silent := func(note string) bool { return !fastingWord.MatchString(note) }
	if onFasting := slices.DeleteFunc(slices.Clone(notes), silent); len(onFasting) > 1 { // in other words
		notes = append(notes, "只要有一项要空腹，就要空腹来。")
	}
	return strings.Join(notes, "\n")
}

// requisitions groups a person's requests, with their withdrawals shown.
func requisitions(r protocol.Reader, all []care.Found[ServiceRequest]) (out [][]*ServiceRequest, err error) {
	for i := range all {
		s := &all[i].Value
		if s.ID != s.ids()[0] {
			continue
		}
		if err := s.showWithdrawal(r); err != nil {
			return nil, err
		}
		members, err := s.members(r)
		if err != nil {
			return nil, err
		}
		out = append(out, members)
	}
	return out, nil
}
