package order

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/servicerequest"
)

// A requisition is the tests that were ordered on one form. They share the answers, one place in a slot, the
// countersignature and the payment. Each has its own ServiceRequest, so the hospital accepts, cancels and reports it alone.

// maxTests keeps a requisition and its tasks within one Change.
const maxTests = 8

func (a *Application) tests() []servicerequest.Test {
	return append([]servicerequest.Test{a.Test}, a.More...)
}

// each loads the named requests one after another, so that each sees what was written for those before it.
func each(r protocol.Reader, ids []care.ID, do func(*servicerequest.ServiceRequest) error) error {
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

// membersOf reads the requisition, with s as it stands in memory. A withdrawal shows on the others.
func membersOf(r protocol.Reader, s *servicerequest.ServiceRequest) (out []*servicerequest.ServiceRequest, err error) {
	if len(s.Requisition) == 0 {
		return []*servicerequest.ServiceRequest{s}, nil
	}
	err = each(r, s.Requisition, func(m *servicerequest.ServiceRequest) error {
		if m.ID == s.ID {
			out = append(out, s)
			return nil
		}
		out = append(out, m)
		return showWithdrawal(r, m)
	})
	return out, err
}

// progress orders the statuses by which of them speaks for a requisition.
var progress = []servicerequest.Status{servicerequest.Requested, servicerequest.InReview, servicerequest.Unpaid, servicerequest.Active, servicerequest.Collected, servicerequest.Completed, servicerequest.Cancelling, servicerequest.Cancelled}

// leading is the request that speaks for a requisition: the least advanced of those that go ahead.
func leading(members []*servicerequest.ServiceRequest) *servicerequest.ServiceRequest {
	rank := func(s *servicerequest.ServiceRequest) int {
		if s.Held() || s.Unconfirmed() {
			return slices.Index(progress, servicerequest.Unpaid) // not booked yet
		}
		return slices.Index(progress, s.Status)
	}
	return slices.MinFunc(members, func(a, b *servicerequest.ServiceRequest) int { return rank(a) - rank(b) })
}

// ahead lists the tests that are still to be done.
func ahead(members []*servicerequest.ServiceRequest) (out []servicerequest.Test) {
	for _, m := range members {
		if m.Cancellable() {
			out = append(out, m.Test)
		}
	}
	return out
}

// preparation has each different note of the tests on a line.
func preparation(tests []servicerequest.Test) string {
	// One test's 不用空腹 must not be read as holding for the whole form.
	fasting := slices.ContainsFunc(tests, func(t servicerequest.Test) bool {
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
func requisitions(r protocol.Reader, all []care.Found[servicerequest.ServiceRequest]) (out [][]*servicerequest.ServiceRequest, err error) {
	for i := range all {
		s := &all[i].Value
		if s.ID != s.Ids()[0] {
			continue
		}
		if err := showWithdrawal(r, s); err != nil {
			return nil, err
		}
		members, err := membersOf(r, s)
		if err != nil {
			return nil, err
		}
		out = append(out, members)
	}
	return out, nil
}
