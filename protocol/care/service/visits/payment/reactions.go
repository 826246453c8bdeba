package payment

import (
	"errors"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

// Request makes a request of the system to this service.
func Request(name protocol.ActionName, in any) (care.Request, error) {
	raw, err := protocol.Encode(in)
	return care.Request{Actor: care.Machine("payment"), Name: name, Input: raw}, err
}

// react has the county follow up on stations' entries, and on any write that changes what an order costs.
func (b Books) react(r protocol.Reader, c protocol.Change) (out []care.Request, err error) {
	add := func(name protocol.ActionName, in any) {
		q, failed := Request(name, in)
		out, err = append(out, q), errors.Join(err, failed)
	}
	settled := c.Site == protocol.County && strings.HasPrefix(string(c.Action), "payment.")
	var orders []care.ID
	for i := range c.Writes {
		at := c.Writes[i].Ref
		if at.Kind == billing.KindSale {
			settings, err := care.ReadOrNone(r, SettingsKind, SettingsRef.ID)
			if err != nil {
				return nil, err
			}
			if settings.National {
				add(actQueueUpload, Numbered{at.ID})
			}
		}
		switch {
		case at.Kind == billing.KindPayInstruction:
			add(actApply, Numbered{at.ID})
		case at.Kind == KindClose:
			add(actCheckClose, Numbered{at.ID})
		case !settled || at.Kind == care.KindTask: // the engine ends a review after the action that settled
			order, err := b.affected(r, at)
			if err != nil && !errors.Is(err, protocol.ErrNotFound) {
				return nil, err
			}
			if order != "" && !slices.Contains(orders, order) {
				orders = append(orders, order)
				add(actSettle, ByOrder{order})
			}
		}
	}
	return out, err
}

// affected names the order that a write concerns, or "". Records that nobody tried to pay have none.
func (b Books) affected(r protocol.Reader, at protocol.Ref) (order care.ID, err error) {
	if at.Kind == billing.KindRefund {
		refund, _, err := care.Read(r, billing.RefundKind, at.ID)
		return refund.Order, err
	}
	if at.Kind == billing.KindPayment {
		entry, _, err := care.Read(r, billing.PaymentKind, at.ID)
		if entry.EstimateOf != "" {
			return "", err
		}
		return entry.Order, err
	}
	if at.Kind == care.KindTask {
		return reviewedOrder(r, at)
	}
	if at.Kind == billing.KindClaimTerms {
		terms, _, err := care.Read(r, billing.ClaimTermsKind, at.ID)
		if terms.Replaces == "" {
			return "", err
		}
		return at.ID, nil
	}
	if withdrawn, ok := care.RetractedRef(at); ok {
		if !slices.ContainsFunc(b, func(source billing.Billable) bool { return source.Kind == withdrawn.Kind }) {
			return "", nil
		}
		at = withdrawn
	}
	for _, source := range b {
		var id care.ID
		if at.Kind == source.Kind {
			id = at.ID
		} else if source.Affects != nil {
			if id, err = source.Affects(r, at); err != nil {
				return "", err
			}
		}
		if id == "" {
			continue
		}
		c, err := source.Charge(r, id)
		if err != nil {
			return "", err
		}
		if _, err := r.Heads(billing.OrderKind.Ref(care.OrderID(c.About))); err != nil {
			return "", err
		}
		return care.OrderID(c.About), nil
	}
	return "", nil
}

// expired lists the orders whose charge time alone has changed.
func expired(r protocol.Reader) (out []care.Request, err error) {
	if r.Site() != protocol.County {
		return nil, nil
	}
	for rec, err := range care.Every(r, billing.OrdersByReview.Before(r.Now()).Unopened()) {
		if err != nil {
			return nil, err
		}
		q, err := Request(actSettle, ByOrder{rec.Ref.ID})
		if err != nil {
			return nil, err
		}
		out = append(out, q)
	}
	return out, nil
}
