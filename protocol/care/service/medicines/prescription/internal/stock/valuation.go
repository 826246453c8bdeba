package stock

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Stock is valued at cost by batch (个别计价法), and first in, first out where a batch has several receipts. A value
// depends only on the quantity and the receipts up to then, so every report gives the same value to one month's end.

// figure is a quantity in the smallest unit, and its cost.
type figure struct {
	quantity int
	fen      care.Fen // of the part whose cost is known
	unpriced bool     // some part has no known cost
}

func (f figure) plus(o figure) figure {
	return figure{f.quantity + o.quantity, f.fen + o.fen, f.unpriced || o.unpriced}
}

func (f figure) negated() figure { return figure{-f.quantity, -f.fen, f.unpriced} }

// costLayer is one receipt of a batch.
type costLayer struct {
	movement     care.ID // that booked it
	at, reversed time.Time
	quantity     int
	cost         *care.Fen // of per pieces; nil: unknown
	per          int
}

// price rounds to the nearest fen.
func (c *costLayer) price(quantity int) figure {
	switch {
	case quantity == 0:
		return figure{}
	case quantity < 0:
		return c.price(-quantity).negated()
	case c.cost == nil:
		return figure{quantity: quantity, unpriced: true}
	}
	per := care.Fen(c.per)
	return figure{quantity: quantity, fen: (*c.cost*care.Fen(quantity) + per/2) / per}
}

// costLayers are a batch's receipts, newest first.
type costLayers []costLayer

func (p Pharmacy) costLayers(r protocol.Reader, medicine care.ID, batch batchKey, perPack int) (out costLayers, _ error) {
	receipts, err := care.All(r, ReceiptKind, p.receiptQuery(ReceiptsByBatch, string(medicine), batch.batch))
	if err != nil {
		return nil, err
	}
	for i := range receipts {
		if receipts[i].Value.Expires != batch.expires {
			continue
		}
		layer, err := receipts[i].Value.costLayer(r, receipts[i].Ref.ID, perPack)
		if err != nil {
			return nil, err
		}
		if layer.quantity > 0 {
			out = append(out, layer)
		}
	}
	return out, nil
}

// costLayer takes quantity and pack size from the movement, which leaves out the part of a transfer that was booked by
// hand. perPack is for a receipt whose movement this site lacks.
func (in *Receipt) costLayer(r protocol.Reader, id care.ID, perPack int) (costLayer, error) {
	c := costLayer{movement: id, at: in.At, quantity: in.Packs*perPack + in.Pieces, cost: in.Cost, per: perPack}
	if in.Transfer != "" {
		c.movement = (&transfer{ID: in.Transfer}).ref(stepArrival).ID
	}
	booked, err := care.ReadOrNone(r, MovementKind, c.movement)
	if err != nil {
		return c, err
	}
	for _, l := range booked.Lines {
		if l.Medicine == in.Medicine && l.batchKey() == (batchKey{in.Batch, in.Expires}) {
			c.quantity, c.per = l.Quantity, cmp.Or(l.PerPack, perPack)
		}
	}
	if in.CostPerKg != 0 {
		const gramsPerKg = 1000
		c.cost, c.per = &in.CostPerKg, gramsPerKg
	}
	reversal, err := care.ReadOrNone(r, MovementKind, reversalID(id))
	c.reversed = reversal.At
	return c, err
}

// before is the receipts that stood just before a time.
func (all costLayers) before(t time.Time) costLayers {
	return slices.DeleteFunc(slices.Clone(all), func(c costLayer) bool {
		reversed := !c.reversed.IsZero() && c.reversed.Before(t)
		return reversed || !c.at.Before(t)
	})
}

// value prices a balance, which consists of the latest receipts. What they do not cover, after a count that found more
// or below zero, has the latest cost. It also gives the number of pieces without a cost.
func (all costLayers) value(quantity int) (sum figure, unpriced int) {
	add := func(part figure) {
		if sum = sum.plus(part); part.unpriced {
			unpriced += part.quantity
		}
	}
	latest := &costLayer{}
	if len(all) > 0 {
		latest = &all[0]
	}
	for i := range all {
		add(all[i].price(min(max(quantity-sum.quantity, 0), all[i].quantity)))
	}
	add(latest.price(quantity - sum.quantity))
	return sum, unpriced
}

// change prices a step from one balance to another as the difference of their values, so that roundings never add up.
func (all costLayers) change(from, to int) figure {
	before, unpricedBefore := all.value(from)
	after, unpricedAfter := all.value(to)
	return figure{quantity: to - from, fen: after.fen - before.fen, unpriced: unpricedBefore != unpricedAfter}
}

// price gives a receipt and its reversal the delivery note's cost, and any other movement its change of the value.
func (all costLayers) price(e *ledgerEntry, balance int) figure {
	for i := range all {
		if e.movement == all[i].movement || e.movement == reversalID(all[i].movement) {
			return all[i].price(e.quantity)
		}
	}
	return all.before(e.at.Add(time.Nanosecond)).change(balance, balance+e.quantity)
}
