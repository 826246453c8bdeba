package billing

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Cashiers take and return cash.
var Cashiers = []care.Role{care.Doctor, care.Pharmacist, care.Finance, care.Cashier}

// IsCashier reports whether somebody handles cash at a site. A village doctor does so only at a station.
func IsCashier(who care.Actor, site protocol.Site) bool {
	onlyAtStation := who.Role == care.Doctor || who.Role == care.Cashier
	return slices.Contains(Cashiers, who.Role) && (!onlyAtStation || site != protocol.County)
}

// Till is one cashier's cash and sales at one site since their last daily close. Only that site writes it.
type Till struct {
	Site    protocol.Site `json:"site"`
	By      care.ID       `json:"by"`
	Shift   care.ID       `json:"shift,omitempty"` // number of the first entry; empty after a close
	Since   time.Time     `json:"since,omitzero"`
	Entries int           `json:"entries,omitzero"`
	In      care.Fen      `json:"in,omitzero"`
	Out     care.Fen      `json:"out,omitzero"`
	Sales   int           `json:"sales,omitzero"`
	Returns int           `json:"returns,omitzero"`
	Takings Takings       `json:"takings,omitzero"` // of those sales, less the returns
	Posted  Balance       `json:"posted,omitzero"`  // see Invoice.Post
	Rest    protocol.Rest `json:",unknown"`

	// A till forks when its site goes on from an older disk image, and the drawer then holds the cash of both branches.
	Joined []care.ID `json:"joined,omitempty"` // the other branches' shifts, which end with this one
	Closed []care.ID `json:"closed,omitempty"` // entries of these shifts that another branch has closed
}

// TillKind declares tills. The payment service adds the rule that merges a forked one.
var (
	TillKind = care.Declare[Till](KindTill, protocol.ClassInternal, protocol.RetainClinical,
		care.Kind{Decider: care.Finance})
	TillsByOpen = TillKind.Index(protocol.Index{Name: "open", Time: "since"})
)

// TillRef names a cashier's till.
func TillRef(site protocol.Site, cashier care.ID) protocol.Ref {
	return TillKind.Ref(care.ID(site) + "." + cashier)
}

// TakeCash records cash that the actor received for an order. It needs no uplink.
func (v *Invoice) TakeCash(d *care.Deed, fen care.Fen) error {
	return v.TakeAtCounter(d, PayCash, fen, "")
}

// TakeAtCounter is TakeCash for any method that is AtCounter. reference is the outside settlement's number, if any.
func (v *Invoice) TakeAtCounter(d *care.Deed, m PayMethod, fen care.Fen, reference string) error {
	return v.take(d, Payment{Method: m, Fen: fen, Reference: reference})
}

func (v *Invoice) take(d *care.Deed, p Payment) error {
	p.Number, p.Order, p.Person, p.State = PaymentNumber(d, "P", d.NewID()), v.ID, v.Person, PaymentPaid
	p.Site, p.By, p.At, p.Settled = d.Site(), d.Actor.ID, d.Now(), d.Now()
	return enter(d, v, PaymentKind, p.Number, p.Method, func(t *Till) *Payment {
		if p.Shift = t.Shift; p.Method == PayCash {
			t.In += p.Fen
		}
		v.Payments = append(v.Payments, p)
		return &p
	})
}

// ReturnCash records that the actor handed back part or all of a payment taken at the counter, the way it came.
func (v *Invoice) ReturnCash(d *care.Deed, payment care.ID, fen care.Fen) error {
	method := PayCash
	if i := slices.IndexFunc(v.Payments, func(p Payment) bool { return p.Number == payment }); i >= 0 {
		method = v.Payments[i].Method
	}
	return v.giveBack(d, payment, method, fen)
}

func (v *Invoice) giveBack(d *care.Deed, payment care.ID, m PayMethod, fen care.Fen) error {
	r := Refund{
		Number: PaymentNumber(d, "R", d.NewID()), Order: v.ID, Payment: payment, Person: v.Person,
		Method: m, Fen: fen, State: RefundDone,
		By: d.Actor.ID, At: d.Now(), Settled: d.Now(),
	}
	return enter(d, v, RefundKind, r.Number, m, func(t *Till) *Refund {
		if r.Shift = t.Shift; m == PayCash {
			t.Out += fen
		}
		v.Refunds = append(v.Refunds, r)
		return &r
	})
}

// enter writes an entry and the till that counts it.
func enter[T any](d *care.Deed, v *Invoice, c care.Collection[T], id care.ID, m PayMethod, entry func(*Till) *T) error {
	write := func(t *Till) error {
		t.Entries++
		draft := protocol.Draft{Ref: c.Ref(id), Subject: v.Person, Scopes: v.Scopes(d.Site())}
		_, err := care.Write(d, c, draft, entry(t))
		v.Balance(d.Now())
		return err
	}
	if m == PayWriteOff && v.SoldAt != d.Site() { // the selling site's close reports it
		return write(&Till{})
	}
	return updateTill(d, d.Actor.ID, id, write)
}

// updateTill changes a cashier's till. entry names the shift if it begins with this change; "" begins none.
func updateTill(d *care.Deed, cashier, entry care.ID, change func(*Till) error) error {
	ref := TillRef(d.Site(), cashier)
	t, err := care.ReadOrNone(d, TillKind, ref.ID)
	if err != nil {
		return err
	}
	if t.Site, t.By = d.Site(), cashier; entry != "" {
		t.Shift, t.Since = cmp.Or(t.Shift, entry), cmp.Or(t.Since, d.Now())
	}
	if err := change(&t); err != nil {
		return err
	}
	_, err = care.Write(d, TillKind, protocol.Draft{Ref: ref, Scopes: []protocol.Scope{protocol.SiteScope(d.Site())}}, &t)
	return err
}

// BookSale counts a sale or return in its cashier's daily close.
func (v *Invoice) BookSale(d *care.Deed, id care.ID, s *Sale) error {
	if err := countSale(d, id, s); err != nil {
		return err
	}
	v.SoldAt = d.Site()
	return v.Post(d, cmp.Or(s.By, d.Actor.ID))
}

func countSale(d *care.Deed, id care.ID, s *Sale) error {
	return updateTill(d, cmp.Or(s.By, d.Actor.ID), PaymentNumber(d, "S", id), func(t *Till) error {
		if t.Takings = t.Takings.Plus(s.Takings); s.Of == "" {
			t.Sales++
		} else {
			t.Returns++
		}
		moneyWasTheEntry := s.Paid != soldByPhone && (s.Takings.Cash != 0 || s.Takings.QR != 0 || s.Takings.Terminal != 0)
		if !moneyWasTheEntry {
			t.Entries++
		}
		return nil
	})
}
