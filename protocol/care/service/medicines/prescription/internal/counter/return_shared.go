package counter

import (
	"errors"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

// needOwnMoney refuses a return that would be set against another place's sale on the same order. A lower price first
// clears a debt, then an online payment, and last a counter's money, whichever sale they belong to.
func (p *returnPart) needOwnMoney(r protocol.Reader) error {
	s := p.sale
	if s.Prescription == "" || s.OnBill() || s.Paid == billing.SoldFree {
		return nil
	}
	v, err := OwnOrder(r, s.Prescription)
	if errors.Is(err, protocol.ErrNotFound) { // the prescription was withdrawn
		return nil
	}
	if err != nil {
		return err
	}
	if len(v.Shares) < 2 {
		return nil
	}
	own, all := notPaidAtCounter(v, s.Site)
	back := billing.Sale{Lines: p.lines}
	debtIsOthers := v.Due > 0 && s.Takings.Online > 0
	if own == all || back.Total() <= own && !debtIsOthers {
		return nil
	}
	const words = "这张处方在两处都发了药，另一处的药费还欠着或是线上付的，在这里退会退错钱。请把多的药退到另一处；两处都退不了的，请找县里财务"
	return protocol.Refuse("dispensed-twice", words)
}

// notPaidAtCounter is what is owed or was paid online: of one site's share, and of the whole order.
func notPaidAtCounter(v *billing.Invoice, site protocol.Site) (own, all care.Fen) {
	own, all = v.Shares[site], v.Total()
	for i := range v.Payments {
		p := &v.Payments[i]
		if !p.Method.AtCounter() || p.State != billing.PaymentPaid {
			continue
		}
		kept := v.Held(p) - v.Surplus[p.Number]
		if all -= kept; p.Site == site {
			own -= kept
		}
	}
	return min(max(own, 0), all), all
}
