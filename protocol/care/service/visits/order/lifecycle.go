package order

import (
	"bytes"
	"cmp"
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/records/servicerequest"
)

func load(r protocol.Reader, id care.ID) (*servicerequest.ServiceRequest, error) {
	s, err := care.ReadOrNone(r, servicerequest.RequestKind, id)
	if err == nil && s.Person == "" {
		err = notFound()
	}
	return &s, err
}

func ordersOf(r protocol.Reader, person care.ID) ([]care.Found[servicerequest.ServiceRequest], error) {
	return care.All(r, servicerequest.RequestKind, servicerequest.RequestsByPerson.For(person).NewestFirst())
}

func requestPath(s *servicerequest.ServiceRequest) string { return sheetPath + string(s.ID) }
func writeRequest(d *care.Deed, s *servicerequest.ServiceRequest) error {
	return put(d, servicerequest.RequestKind, s.ID, s.Person, s.Site, s)
}

// updateRequest applies a change in the county, then all that follows from it, and writes the order if it differs.
func updateRequest(d *care.Deed, s *servicerequest.ServiceRequest, change func() error) error {
	s.Transmit = false
	was, wasHeld := s.Status, s.Held()
	before, err := protocol.Encode(s)
	if err := cmp.Or(err, change()); err != nil {
		return err
	}
	if err := advanceRequest(d, s); err != nil {
		return err
	}
	if s.Status != was {
		s.Changed, s.Transmit = d.Now(), s.Interfaced && s.Is(servicerequest.Active, servicerequest.Cancelling)
	} else if s.Held() != wasHeld {
		s.Transmit = s.Interfaced && s.Status == servicerequest.Active
	}
	if err := cmp.Or(notifyPatient(d, s), runTimers(d, s)); err != nil {
		return err
	}
	after, err := protocol.Encode(s)
	if err != nil || bytes.Equal(before, after) {
		return err
	}
	return writeRequest(d, s)
}

// placeRequest screens a request against the county's records, which may know more than the station did, and takes its slot.
func placeRequest(d *care.Deed, s *servicerequest.ServiceRequest, a *Application) error {
	if s.Status != servicerequest.Requested || d.Clock().Frozen { // after a restore, the slot counts may be behind
		return nil
	}
	o, err := offered(d, offeringIDOf(&s.Test))
	if _, refused := protocol.AsRefusal(err); refused {
		return endRequest(d, s, causeStopped)
	}
	screened, screenErr := screenFor(d, o, s.Person, s.ID)
	gone, readErr := withdrawn(d, s.ID)
	if err := cmp.Or(err, screenErr, readErr); err != nil || gone {
		return err
	}
	for _, other := range screened.earlier {
		if gone, err := withdrawn(d, other.Ref.ID); err != nil {
			return err
		} else if !gone && other.Value.Upcoming() {
			return endRequest(d, s, causeDuplicate)
		}
	}
	if taken, err := takeSlot(d, s); err != nil {
		return err
	} else if !taken {
		return endRequest(d, s, causeNoSlot)
	}
	s.Status, s.Unsigned, s.Concerns = servicerequest.Unpaid, true, screened.concerns(a, s.Advice != "")
	doctor, err := staffMember(d, s.Doctor)
	if !practisesAt(&doctor, s.Org) {
		s.Concerns = append(s.Concerns, "责任医师已不在岗")
	}
	if o.SignFirst || len(s.Concerns) > 0 {
		s.Status = servicerequest.InReview
	}
	return err
}

// advanceRequest applies a withdrawal, the deadline and payment.
func advanceRequest(d *care.Deed, s *servicerequest.ServiceRequest) error {
	switch gone, err := withdrawn(d, s.ID); {
	case err != nil:
		return err
	case gone && s.Delivered():
		return tellPatient(d, s, "sampled", "您的检查已经开始，不能取消和退费。")
	case gone && s.Cancellable():
		return cancelRequest(d, s, causeWithdrawn)
	case s.Is(servicerequest.InReview, servicerequest.Unpaid) && !d.Now().Before(s.Start):
		if s.Status == servicerequest.InReview || s.Held() {
			err = openTask(d, s, taskUnreviewed)
		}
		return cmp.Or(err, endRequest(d, s, causeExpired))
	case s.Status != servicerequest.Unpaid, s.Held():
		return nil
	}
	invoice, err := invoiceOf(d, s)
	if err != nil {
		return err
	}
	prepay, err := care.ItemOpen(d, billing.PaymentItem)
	if err != nil {
		return err
	}
	if !prepay || invoice.Due == 0 {
		s.Status = servicerequest.Active
	}
	return nil
}

// cancelRequest waits for the hospital if a sample may have been taken that the county has not heard of. Without an
// interface that is possible from the day of the slot, and staff confirm it.
func cancelRequest(d *care.Deed, s *servicerequest.ServiceRequest, cause string) error {
	if s.Status == servicerequest.Active && (s.Interfaced || dateOf(d.Now()) >= dateOf(s.Start)) {
		s.Status, s.Cause = servicerequest.Cancelling, cause
		return nil
	}
	return endRequest(d, s, cause)
}

// endRequest cancels for good. The payment service then refunds.
func endRequest(d *care.Deed, s *servicerequest.ServiceRequest, cause string) error {
	if s.Status != servicerequest.Requested {
		if err := releaseSlot(d, s); err != nil {
			return err
		}
	}
	s.Status, s.Cause, s.Unsigned = servicerequest.Cancelled, cmp.Or(s.Cause, cause), false
	return announceCancellation(d, s)
}

func advance(d *care.Deed, in ByID) error {
	s, readErr := load(d, in.ID)
	a, err := application(d, in.ID)
	if err := cmp.Or(readErr, err); err != nil || s.Status == servicerequest.Cancelled {
		return err
	}
	return updateRequest(d, s, func() error { return cmp.Or(placeRequest(d, s, a), holdIfPregnant(d, s, a)) })
}

func systemRequest(name protocol.ActionName, id care.ID) (care.Request, error) {
	raw, err := protocol.Encode(ByID{id})
	return care.Request{Actor: care.Machine("order"), Name: name, Input: raw}, err
}

// react follows stations' requests, withdrawals, payments, pregnancies, reports and restores.
func (p Ports) react(r protocol.Reader, c protocol.Change) (out []care.Request, err error) {
	add := func(name protocol.ActionName, id care.ID) {
		q, failed := systemRequest(name, id)
		out, err = append(out, q), errors.Join(err, failed)
	}
	advancePaid := func(order care.ID) {
		source := care.OrderSource(order)
		if source.Kind != servicerequest.KindRequest && source.Kind != KindApplication {
			return
		}
		s, failed := care.ReadOrNone(r, servicerequest.RequestKind, source.ID)
		err = errors.Join(err, failed)
		for _, id := range s.Ids() {
			add(actAdvance, cmp.Or(id, source.ID))
		}
	}
	for i := range c.Writes {
		switch at := c.Writes[i].Ref; {
		case at.Kind == KindWithdrawal, at.Kind == servicerequest.KindRequest && c.Site != protocol.County:
			add(actAdvance, at.ID)
		case at.Kind == servicerequest.KindRequest: // the rest of its requisition may have waited for it
			s, failed := care.ReadOrNone(r, servicerequest.RequestKind, at.ID)
			if err = errors.Join(err, failed); s.Status == servicerequest.Cancelled {
				for _, id := range s.Requisition {
					add(actAdvance, id)
				}
			}
		case at.Kind == billing.KindOrder:
			advancePaid(at.ID)
		case at.Kind == billing.KindPayment:
			paid, failed := care.ReadOrNone(r, billing.PaymentKind, at.ID)
			err = errors.Join(err, failed)
			if paid.State == billing.PaymentPaid {
				advancePaid(paid.Order)
			}
		case slices.Contains(pregnancySources, at.Kind) && c.Writes[i].Subject != "":
			ids, failed := ordersToRescreen(r, c.Writes[i].Subject)
			err = errors.Join(err, failed)
			for _, id := range ids {
				add(actAdvance, id)
			}
		case at.Kind == protocol.KindHead:
			orgs, failed := untoldHospitals(r, at.ID)
			if err = errors.Join(err, failed); len(orgs) > 0 {
				add(actRestored, at.ID)
			}
		case at.Kind == p.ReportKind:
			m, failed := p.matches(r, at.ID)
			if err = errors.Join(err, failed); m.unclear || len(m.orders) > 0 {
				add(actMatch, at.ID)
			}
		}
	}
	return out, err
}

func due(r protocol.Reader) (out []care.Request, err error) {
	if r.Site() != protocol.County || r.Clock().Frozen {
		return nil, nil
	}
	for rec, err := range care.Every(r, servicerequest.RequestsByDue.Before(r.Now()).Unopened()) {
		q, failed := systemRequest(actAdvance, rec.Ref.ID)
		if err := cmp.Or(err, failed); err != nil {
			return nil, err
		}
		out = append(out, q)
	}
	return out, nil
}
