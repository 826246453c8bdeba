package consult

import (
	"cmp"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/consultation"
)

// defaultTimeout applies to payment, acceptance and the first reply. It runs from when the county learns of the
// step, so a request written offline does not arrive expired.
const defaultTimeout = 24 * time.Hour

// concludeWithin runs from the first reply. It frees the patient and the fee if the doctor never returns.
const concludeWithin = 14 * 24 * time.Hour

// expireCase closes an overdue case. One with a visit note was served, and waits for its doctor.
func expireCase(d *care.Deed, c *consultation.Case) error {
	noted, err := care.Exists(d, chart.VisitNoteKind.Ref(c.ID))
	if err != nil {
		return err
	}
	if !noted {
		return finishCase(d, c, consultation.Expired, "")
	}
	c.Due = time.Time{}
	return saveCase(d, c)
}

func deadlineOf(c *consultation.Case, now time.Time) time.Time {
	return now.Add(cmp.Or(rulesOf(c).Timeout, defaultTimeout))
}

// advanceAction applies what happened outside the case record: a Stop, a payment, a void, a refund or a timeout.
// It is idempotent.
func advanceAction() care.Action {
	return care.Do(careAction("consult.advance", "更新问诊状态", care.InCounty, system), func(d *care.Deed, in ByCase) error {
		stored, err := care.ReadOrNone(d, consultation.CaseKind, in.Case)
		if err != nil || stored.ID == "" || stored.State == consultation.Closed {
			return err
		}
		c, paid, refunded := &stored, false, false
		prepaid := c.State == consultation.Queued && c.Fen > 0 && c.Accepted.IsZero()
		if err = applyStop(d, c); err == nil && (c.State == consultation.Unpaid || prepaid) {
			paid, refunded, err = isPaid(d, c)
		}
		switch {
		case err != nil:
			return err
		case c.State == consultation.Closed:
			return finishCase(d, c, c.Outcome, "")
		case prepaid && refunded:
			return finishCase(d, c, consultation.Cancelled, "费用已全额退回")
		case prepaid && !paid:
			c.State, c.Queued, c.Due = consultation.Unpaid, time.Time{}, deadlineOf(c, d.Now())
			return recordEvent(d, c, "收费已撤销，缴费后重新排队", "")
		case c.State == consultation.Unpaid && paid:
			c.State, c.Queued, c.Due = consultation.Queued, d.Now(), deadlineOf(c, d.Now())
			return recordEvent(d, c, "已缴费，开始排队", "")
		case c.Due.IsZero() && c.State != consultation.Active:
			c.Due = deadlineOf(c, d.Now())
			return saveCase(d, c)
		case !c.Due.IsZero() && !d.Now().Before(c.Due):
			return expireCase(d, c)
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
		if about.Kind != consultation.KindCase || about.ID == seen {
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
	case w.Ref.Kind == consultation.KindStop, w.Ref.Kind == consultation.KindCase && len(w.Parents) == 0:
		about = consultation.CaseKind.Ref(w.Ref.ID)
	case w.Ref.Kind == billing.KindOrder:
		about = care.OrderSource(w.Ref.ID)
	case w.Ref.Kind == billing.KindPayment:
		var p billing.Payment
		if p, err = care.ReadOrNone(r, billing.PaymentKind, w.Ref.ID); p.State == billing.PaymentPaid {
			about = care.OrderSource(p.Order)
		}
	}
	return about, err
}

func overdueCases(r protocol.Reader) (out []care.Request, err error) {
	if r.Site() != protocol.County {
		return nil, nil
	}
	for rec, err := range care.Every(r, consultation.CasesByDue.Before(r.Now()).Unopened()) {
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
