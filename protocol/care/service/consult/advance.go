package consult

import (
	"cmp"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
)

// defaultTimeout applies to payment, acceptance and the first reply. It runs from when the county learns of the
// step, so a request written offline does not arrive expired.
const defaultTimeout = 24 * time.Hour

// concludeWithin runs from the first reply. It frees the patient and the fee if the doctor never returns.
const concludeWithin = 14 * 24 * time.Hour

// expire closes an overdue case. One with a visit note was served, and waits for its doctor.
func (c *Case) expire(d *care.Deed) error {
	noted, err := care.Exists(d, chart.VisitRef(c.ID))
	if err != nil {
		return err
	}
	if !noted {
		return c.finish(d, Expired, "")
	}
	c.Due = time.Time{}
	return c.save(d)
}

func (c *Case) deadline(now time.Time) time.Time {
	return now.Add(cmp.Or(c.rules().Timeout, defaultTimeout))
}

// advanceAction applies what happened outside the case record: a Stop, a payment, a void, a refund or a timeout.
// It is idempotent.
func advanceAction() care.Action {
	return care.Do(careAction("consult.advance", "更新问诊状态", care.InCounty, system), func(d *care.Deed, in ByCase) error {
		stored, err := care.ReadOrNone[Case](d, Ref(in.Case))
		if err != nil || stored.ID == "" || stored.State == Closed {
			return err
		}
		c, paid, refunded := &stored, false, false
		prepaid := c.State == Queued && c.Fen > 0 && c.Accepted.IsZero()
		if err = c.applyStop(d); err == nil && (c.State == Unpaid || prepaid) {
			paid, refunded, err = c.paid(d)
		}
		switch {
		case err != nil:
			return err
		case c.State == Closed:
			return c.finish(d, c.Outcome, "")
		case prepaid && refunded:
			return c.finish(d, Cancelled, "费用已全额退回")
		case prepaid && !paid:
			c.State, c.Queued, c.Due = Unpaid, time.Time{}, c.deadline(d.Now())
			return c.record(d, "收费已撤销，缴费后重新排队", "")
		case c.State == Unpaid && paid:
			c.State, c.Queued, c.Due = Queued, d.Now(), c.deadline(d.Now())
			return c.record(d, "已缴费，开始排队", "")
		case c.Due.IsZero() && c.State != Active:
			c.Due = c.deadline(d.Now())
			return c.save(d)
		case !c.Due.IsZero() && !d.Now().Before(c.Due):
			return c.expire(d)
		}
		return nil
	})
}

// systemRequest makes a request of the system about a case.
func systemRequest(name protocol.ActionName, id care.ID) (care.Request, error) {
	raw, err := protocol.Encode(ByCase{id})
	return care.Request{Actor: care.Machine("consult"), Name: name, Input: raw}, err
}

func followChanges(r protocol.Reader, change protocol.Change) (out []care.Request, err error) {
	var seen care.ID
	for i := range change.Writes {
		about, err := trigger(r, &change.Writes[i])
		if err != nil {
			return nil, err
		}
		if about.Kind != KindCase || about.ID == seen {
			continue
		}
		q, err := systemRequest("consult.advance", about.ID)
		if err != nil {
			return nil, err
		}
		out, seen = append(out, q), about.ID
	}
	return out, nil
}

// trigger names the record that a write may advance.
func trigger(r protocol.Reader, w *protocol.Write) (about protocol.Ref, err error) {
	switch {
	case w.Ref.Kind == KindStop, w.Ref.Kind == KindCase && len(w.Parents) == 0:
		about = Ref(w.Ref.ID)
	case w.Ref.Kind == billing.KindOrder:
		about = care.OrderSource(w.Ref.ID)
	case w.Ref.Kind == billing.KindPayment:
		var p billing.Payment
		if p, err = care.ReadOrNone[billing.Payment](r, w.Ref); p.State == billing.PaymentPaid {
			about = care.OrderSource(p.Order)
		}
	}
	return about, err
}

func overdueCases(r protocol.Reader) (out []care.Request, err error) {
	if r.Site() != protocol.County {
		return nil, nil
	}
	for rec, err := range care.Every(r, protocol.Query{Kind: KindCase, Index: "due", To: r.Now(), Shut: true}) {
		if err != nil {
			return nil, err
		}
		q, err := systemRequest("consult.advance", rec.Ref.ID)
		if err != nil {
			return nil, err
		}
		out = append(out, q)
	}
	return out, nil
}
