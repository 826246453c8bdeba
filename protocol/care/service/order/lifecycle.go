package order

import (
	"bytes"
	"cmp"
	"errors"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

func load(r protocol.Reader, id care.ID) (*ServiceRequest, error) {
	s, err := care.ReadOrNone[ServiceRequest](r, Ref(id))
	if err == nil && s.Person == "" {
		err = notFound()
	}
	return &s, err
}

func find(r protocol.Reader, index string, match ...string) ([]care.Found[ServiceRequest], error) {
	q := protocol.Query{Kind: KindRequest, Index: index, Match: match, Latest: true}
	return care.All[ServiceRequest](r, q)
}

func personSince(kind protocol.Kind, person care.ID, since time.Time) protocol.Query {
	return protocol.Query{Kind: kind, Index: "person", Match: []string{string(person)}, From: since}
}

func ordersOf(r protocol.Reader, person care.ID) ([]care.Found[ServiceRequest], error) {
	return find(r, "person", string(person))
}

func (s *ServiceRequest) is(statuses ...Status) bool { return slices.Contains(statuses, s.Status) }
func (s *ServiceRequest) cancellable() bool          { return s.is(Requested, InReview, Unpaid, Active) }
func (s *ServiceRequest) delivered() bool            { return s.is(Collected, Completed) }
func (s *ServiceRequest) unconfirmed() bool {
	return s.Status == Active && s.Interfaced && s.Accepted.IsZero()
}
func (s *ServiceRequest) path() string             { return sheetPath + string(s.ID) }
func (s *ServiceRequest) write(d *care.Deed) error { return put(d, Ref(s.ID), s.Person, s.Site, s) }

// update applies a change in the county, then all that follows from it, and writes the order if it differs.
func (s *ServiceRequest) update(d *care.Deed, change func() error) error {
	s.Transmit = false
	was, wasHeld := s.Status, s.held()
	before, err := protocol.Encode(s)
	if err := cmp.Or(err, change()); err != nil {
		return err
	}
	if err := s.proceed(d); err != nil {
		return err
	}
	if s.Status != was {
		s.Changed, s.Transmit = d.Now(), s.Interfaced && s.is(Active, Cancelling)
	} else if s.held() != wasHeld {
		s.Transmit = s.Interfaced && s.Status == Active
	}
	if err := cmp.Or(s.notify(d), s.runTimers(d)); err != nil {
		return err
	}
	after, err := protocol.Encode(s)
	if err != nil || bytes.Equal(before, after) {
		return err
	}
	return s.write(d)
}

// place screens a request against the county's records, which may know more than the station did, and takes its slot.
func (s *ServiceRequest) place(d *care.Deed, a *Application) error {
	if s.Status != Requested || d.Clock().Frozen { // after a restore, the slot counts may be behind
		return nil
	}
	o, err := offered(d, s.offeringID())
	if _, refused := protocol.AsRefusal(err); refused {
		return s.end(d, causeStopped)
	}
	screened, screenErr := screenFor(d, o, s.Person, s.ID)
	gone, readErr := withdrawn(d, s.ID)
	if err := cmp.Or(err, screenErr, readErr); err != nil || gone {
		return err
	}
	for _, other := range screened.earlier {
		if gone, err := withdrawn(d, other.Ref.ID); err != nil {
			return err
		} else if !gone && other.Value.upcoming() {
			return s.end(d, causeDuplicate)
		}
	}
	if taken, err := s.takeSlot(d); err != nil {
		return err
	} else if !taken {
		return s.end(d, causeNoSlot)
	}
	s.Status, s.Unsigned, s.Concerns = Unpaid, true, screened.concerns(a, s.Advice != "")
	doctor, err := staffMember(d, s.Doctor)
	if !practisesAt(&doctor, s.Org) {
		s.Concerns = append(s.Concerns, "责任医师已不在岗")
	}
	if o.SignFirst || len(s.Concerns) > 0 {
		s.Status = InReview
	}
	return err
}

// proceed applies a withdrawal, the deadline and payment.
func (s *ServiceRequest) proceed(d *care.Deed) error {
	switch gone, err := withdrawn(d, s.ID); {
	case err != nil:
		return err
	case gone && s.delivered():
		return s.tell(d, "sampled", "您的检查已经开始，不能取消和退费。")
	case gone && s.cancellable():
		return s.cancel(d, causeWithdrawn)
	case s.is(InReview, Unpaid) && !d.Now().Before(s.Start):
		if s.Status == InReview || s.held() {
			err = s.openTask(d, taskUnreviewed)
		}
		return cmp.Or(err, s.end(d, causeExpired))
	case s.Status != Unpaid, s.held():
		return nil
	}
	invoice, err := s.invoice(d)
	if err != nil {
		return err
	}
	prepay, err := care.ItemOpen(d, billing.PaymentItem)
	if err != nil {
		return err
	}
	if !prepay || invoice.Due == 0 {
		s.Status = Active
	}
	return nil
}

// cancel waits for the hospital if a sample may have been taken that the county has not heard of. Without an
// interface that is possible from the day of the slot, and staff confirm it.
func (s *ServiceRequest) cancel(d *care.Deed, cause string) error {
	if s.Status == Active && (s.Interfaced || dateOf(d.Now()) >= dateOf(s.Start)) {
		s.Status, s.Cause = Cancelling, cause
		return nil
	}
	return s.end(d, cause)
}

// end cancels for good. The payment service then refunds.
func (s *ServiceRequest) end(d *care.Deed, cause string) error {
	if s.Status != Requested {
		if err := s.releaseSlot(d); err != nil {
			return err
		}
	}
	s.Status, s.Cause, s.Unsigned = Cancelled, cmp.Or(s.Cause, cause), false
	return s.announceCancellation(d)
}

func advance(d *care.Deed, in ByID) error {
	s, readErr := load(d, in.ID)
	a, err := application(d, in.ID)
	if err := cmp.Or(readErr, err); err != nil || s.Status == Cancelled {
		return err
	}
	return s.update(d, func() error { return cmp.Or(s.place(d, a), s.holdIfPregnant(d, a)) })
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
		if source.Kind != KindRequest && source.Kind != KindApplication {
			return
		}
		s, failed := care.ReadOrNone[ServiceRequest](r, Ref(source.ID))
		err = errors.Join(err, failed)
		for _, id := range s.ids() {
			add(actAdvance, cmp.Or(id, source.ID))
		}
	}
	for i := range c.Writes {
		switch at := c.Writes[i].Ref; {
		case at.Kind == KindWithdrawal, at.Kind == KindRequest && c.Site != protocol.County:
			add(actAdvance, at.ID)
		case at.Kind == KindRequest: // the rest of its requisition may have waited for it
			s, failed := care.ReadOrNone[ServiceRequest](r, at)
			if err = errors.Join(err, failed); s.Status == Cancelled {
				for _, id := range s.Requisition {
					add(actAdvance, id)
				}
			}
		case at.Kind == billing.KindOrder:
			advancePaid(at.ID)
		case at.Kind == billing.KindPayment:
			paid, failed := care.ReadOrNone[billing.Payment](r, at)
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
	for rec, err := range care.Every(r, protocol.Query{Kind: KindRequest, Index: "due", To: r.Now(), Shut: true}) {
		q, failed := systemRequest(actAdvance, rec.Ref.ID)
		if err := cmp.Or(err, failed); err != nil {
			return nil, err
		}
		out = append(out, q)
	}
	return out, nil
}
