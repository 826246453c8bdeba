package billing

import "xiangyi/protocol/care"

// A partial refund of prepaid medicines is a discount, and belongs to all of them alike. The hand-out writes off the share
// of what goes out, and a return refunds the price that the patient really paid.

// share is the part of an amount that falls on part of a whole, rounded to the fen.
func share(amount, part, whole care.Fen) care.Fen {
	if whole <= 0 {
		return 0
	}
	return (amount*min(part, whole) + whole/2) / whole
}

// DiscountOn is the share of finance staff's discount that falls on a price. A whole refund is no discount.
func (v *Invoice) DiscountOn(price care.Fen) care.Fen {
	if v.Paid == 0 {
		return 0
	}
	return share(v.Waived(), price, v.Total())
}

// WriteOffDiscount books a hand-out's discount.
func (v *Invoice) WriteOffDiscount(d *care.Deed, fen care.Fen) error {
	v.Discount += fen
	return v.take(d, Payment{Method: PayWriteOff, Fen: fen, Detail: v.Order.Reason, Discount: true})
}

// discountHeld is what the write-offs of discounts cover, up to a limit. It counts before any payment.
func (v *Invoice) discountHeld(limit care.Fen) (sum care.Fen) {
	for i := range v.Payments {
		if p := &v.Payments[i]; p.Discount {
			sum += v.Held(p)
		}
	}
	return min(sum, limit)
}
