package payment

import (
	"errors"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
)

// mayPayFor refuses a resident who acts for somebody an order outside their errands. The fee for something specially
// protected would show that it exists, so it is for the person and their guardian alone.
func mayPayFor(r protocol.Reader, who care.Actor, v *billing.Invoice) error {
	ward := care.Self(who)
	if ward == who.ID || who.Role != care.Resident {
		return nil
	}
	protected, err := protectedCharge(r, &v.Charge)
	if err != nil {
		return err
	}
	if protected {
		return care.MayActFor(r, who.ID, ward, care.ErrandWhole)
	}
	return care.MayActFor(r, who.ID, ward, v.Errand)
}

func protectedCharge(r protocol.Reader, c *billing.Charge) (bool, error) {
	for _, item := range c.Items {
		if care.Nameable(item.Name) != item.Name {
			return true, nil
		}
	}
	for _, id := range c.Sales { // a sale follows its prescription, which may be protected although the note is not
		sale, err := care.Unmasked(r).Get(billing.SaleKind.Ref(id))
		if err != nil {
			return true, err
		}
		protected, err := care.IsProtected(r, sale.Head())
		if err != nil || protected {
			return true, err
		}
	}
	switch c.About.Kind {
	case onlineCase: // its errand already depends on who opened it
		return false, nil
	case billing.KindBill: // a bill needs no note
		note, err := care.Unmasked(r).Get(chart.VisitNoteKind.Ref(c.Visit))
		if errors.Is(err, protocol.ErrNotFound) {
			return false, nil
		}
		return err != nil || care.Locked(&note), err
	}
	return care.LockedRef(r, c.About)
}
