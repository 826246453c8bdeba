package billing

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Debt follows an order that its own counter's money does not settle, so that the site can list what it is owed, and
// report each change once. The amount is the Invoice's. Only the selling site writes it. ID: the order's.
type Debt struct {
	Person    care.ID       `json:"person"`
	Site      protocol.Site `json:"site"`
	At        time.Time     `json:"at"`
	Insurance bool          `json:"insurance,omitzero"` // the insurer is expected to pay part of it
	Open      bool          `json:"open,omitzero"`      // indexed
	By        care.ID       `json:"by,omitempty"`       // whose till gets later changes; empty: never posted
	Posted    Balance       `json:"posted,omitzero"`    // what the tills have been told so far
	Unpaid    []unpaidShare `json:"unpaid,omitempty"`   // which shifts report Posted.Owed, oldest first
	Rest      protocol.Rest `json:",unknown"`
}

var (
	DebtKind = care.Declare[Debt](KindDebt, protocol.ClassPersonal, protocol.RetainClinical,
		care.Kind{Decider: care.Finance})
	DebtsByOpen = DebtKind.Index(protocol.Index{Name: "open", Fields: []string{"site", "open"}, Time: "at"})
)

// unpaidShare is the part of a debt that one cashier's shift left unpaid.
type unpaidShare struct {
	By    care.ID  `json:"by"`
	Shift care.ID  `json:"shift"`
	Fen   care.Fen `json:"fen"`
}

// OpenDebts selects a site's unpaid orders, oldest first.
func OpenDebts(site protocol.Site) protocol.Query {
	return DebtsByOpen.Where(string(site), "true")
}

// beyondCounter is the balance without the site's own takings, which its tills count as they move.
func (v *Invoice) beyondCounter(site protocol.Site) Balance {
	if !v.Sold || v.SoldAt != site {
		return Balance{}
	}
	b := v.ByPayer()
	b.Charged, b.Cash, b.QR, b.Terminal = 0, 0, 0, 0
	for i := range v.Payments {
		if p := &v.Payments[i]; p.Method.AtCounter() && p.Site != site {
			b.Online += v.Held(p)
		}
	}
	return b
}

// debt reads this site's Debt, and gives it as it should stand.
func (v *Invoice) debt(r protocol.Reader) (old, now Debt, err error) {
	if old, err = care.ReadOrNone(r, DebtKind, v.ID); err != nil {
		return old, now, err
	}
	if old.Site != r.Site() {
		old = Debt{}
	}
	now = old
	now.Person, now.Site, now.At, now.Insurance = v.Person, r.Site(), v.At, v.ForInsurer
	now.Open, now.Posted = v.SoldAt == r.Site() && v.Payable(), v.beyondCounter(r.Site())
	return old, now, nil
}

func (v *Invoice) putDebt(d *care.Deed, debt *Debt) error {
	scopes := []protocol.Scope{protocol.SiteScope(d.Site())}
	_, err := care.Write(d, DebtKind, protocol.Draft{Ref: DebtKind.Ref(v.ID), Subject: v.Person, Scopes: scopes}, debt)
	return err
}

// Track precedes a cashier's change to an order. It takes the balance of one that was never posted as
// reported already, so that Post reports only the change.
func (v *Invoice) Track(d *care.Deed) error {
	if !keepsBooks(d.Roster()) {
		return nil
	}
	old, now, err := v.debt(d)
	if err != nil {
		return err
	}
	now.Posted.ToRefund -= min(now.Posted.ToRefund, v.Waived()) // no till has heard of a refund by finance staff
	if old.By != "" || old.Posted == now.Posted {
		return nil
	}
	return v.putDebt(d, &now)
}

// Unposted reports that the order has changed since this site last posted it.
func (v *Invoice) Unposted(r protocol.Reader) (bool, error) {
	old, now, err := v.debt(r)
	return old.By != "" && (old.Posted != now.Posted || old.Open != now.Open), err
}

// Post adds the change in the order's balance to a cashier's till; "" is the one who last dealt with the order. What an
// insurer or provider reports after a close thus goes into the next, and a close never reads an order.
func (v *Invoice) Post(d *care.Deed, cashier care.ID) error {
	old, now, err := v.debt(d)
	if err != nil {
		return err
	}
	now.By = cmp.Or(cashier, old.By)
	claimed := v.SoldAt == d.Site() && slices.ContainsFunc(v.Payments, func(p Payment) bool { return p.Direct })
	unchanged := old.Posted == now.Posted && old.Open == now.Open && (old.By != "" || !claimed)
	if now.By == "" || unchanged {
		return nil
	}
	change := now.Posted.add(old.Posted, -1)
	relieved, err := now.relieveColleagues(d, -change.Owed)
	if err != nil {
		return err
	}
	return updateTill(d, now.By, "", func(t *Till) error {
		t.Posted = t.Posted.Plus(change).Plus(Balance{Owed: relieved, Colleague: -relieved})
		if change.Owed > 0 && t.Shift != "" {
			now.Unpaid = append(now.Unpaid, unpaidShare{now.By, t.Shift, change.Owed})
		}
		return v.putDebt(d, &now)
	})
}

// relieveColleagues takes a settled amount off the shifts that left it unpaid, and gives the part that was in other
// cashiers' open shifts. A closed shift stays as it was signed.
func (debt *Debt) relieveColleagues(d *care.Deed, settled care.Fen) (relieved care.Fen, _ error) {
	for settled > 0 && len(debt.Unpaid) > 0 {
		share := &debt.Unpaid[0]
		fen := min(settled, share.Fen)
		settled -= fen
		if share.Fen -= fen; share.Fen == 0 {
			debt.Unpaid = debt.Unpaid[1:]
		}
		till, err := care.ReadOrNone(d, TillKind, TillRef(d.Site(), share.By).ID)
		if err != nil {
			return 0, err
		}
		if share.By == debt.By || till.Shift != share.Shift {
			continue
		}
		relieved += fen
		err = updateTill(d, share.By, "", func(t *Till) error {
			t.Posted = t.Posted.Plus(Balance{Owed: -fen, Colleague: fen})
			return nil
		})
		if err != nil {
			return 0, err
		}
	}
	return relieved, nil
}
