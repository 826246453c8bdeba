package counter

import (
	"errors"
	"slices"
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/encounter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paths"
	"xiangyi/protocol/care/service/medicines/prescription/internal/quote"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
	"xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

// A resident who collects at the village station of the visit can ask for an advance on account, and pay its order.
// Only that station sells it, so the desk always knows of it.

const actFollowChoice protocol.ActionName = "prescription.follow-choice"

// RequestValidity limits a request from a phone. After an outage, a payment of the medicines alone may be on its way.
const RequestValidity = 30 * time.Second

// JointTotal is the price of a visit's fees and a prescription if its patient can pay them together, and otherwise zero.
func JointTotal(r Session, c *rx.Case) (care.Fen, error) {
	b, err := jointDraft(care.Unmasked(r), c)
	if b == nil {
		return 0, forms.UnlessRefusal(err)
	}
	onShelf, err := AvailabilityAt(r, c, b.place)
	if err != nil || onShelf == stock.OutOfStock {
		return 0, err
	}
	return b.total, nil
}

// jointBill is a draft with the treatments and materials that its checkout would propose.
type jointBill struct {
	*draft
	rows  []quote.Row
	total care.Fen
}

// jointDraft is nil if no visit fee is due, or a line cannot go out. A skin test that is still to be done is charged too.
func jointDraft(r protocol.Reader, c *rx.Case) (*jointBill, error) {
	untouched, err := awaitsFirstPayment(r, c)
	if err != nil || !untouched {
		return nil, err
	}
	v, err := encounter.Load(r, nil, c.Person, c.Note)
	if err != nil {
		return nil, err
	}
	b, err := readDraft(r, new(safety.Checker), &v)
	if b == nil {
		return nil, err
	}
	at := slices.IndexFunc(b.open, func(p *pickup) bool { return p.known.ID == c.ID })
	if at < 0 || b.fee == nil || b.visit.Site != c.Site {
		return nil, nil
	}
	b.next, b.cashier, b.selfService = b.open[at], true, true
	b.next.paysAhead = true
	needsStaff := func(p portion) bool {
		return p.proposed == 0 || p.hold != rx.NoHold && slices.Contains(b.next.allergic, p.Medicine)
	}
	if b.next.right.Holder != c.Site || slices.ContainsFunc(b.next.portions, needsStaff) {
		return nil, nil
	}
	b.next.proposeWhole()
	in := b.quoteInput()
	in.Groups = DoseGroups(b.next.balance, c.ID) // also in the county, where the medicines cannot go out
	in.Events = append(in.Events, b.next.awaitedTests(in.ProposedPieces())...)
	choices := quote.Choices{Pieces: in.ProposedPieces(), Rows: in.Propose(in.ProposedPieces())}
	q := in.Quote(choices)
	if leavesFees := b.wholeOrder(in, choices).fees != q.OtherFen; leavesFees || len(choices.Rows) > maxExtras {
		return nil, nil
	}
	return &jointBill{b, choices.Rows, q.Due}, nil
}

// awaitsFirstPayment reports a village station's prescription that can be paid online, with no payment made or under way.
func awaitsFirstPayment(r protocol.Reader, c *rx.Case) (bool, error) {
	_, station, err := care.OrganisationAt(r, c.Site)
	if err != nil || station.Type != "village" {
		return false, err
	}
	own, err := OwnOrder(r, c.ID)
	if err != nil {
		return false, err
	}
	begun := slices.ContainsFunc(own.Payments, func(p billing.Payment) bool { return p.State != billing.PaymentClosed })
	if begun || c.State != medicationrequest.Good || !own.Payable() {
		return false, nil
	}
	return care.ItemOpen(r, billing.PaymentItem)
}

// BillJointly sells the advance that a choice asks for. It does nothing at any site but the visit's.
func BillJointly(d *care.Deed, c *rx.Case, want *medicationrequest.Choice) error {
	if want.Total == 0 || c.Site != d.Site() || d.Now().Sub(want.At) > RequestValidity {
		return nil
	}
	b, err := jointDraft(care.Unmasked(d), c)
	if err != nil {
		return err
	}
	if b == nil || b.total != want.Total {
		return protocol.Refuse("amount-changed", "费用刚有变化，请回到处方再看一下").Offer(paths.Resident(c.ID))
	}
	in := &Slip{Paid: billing.SoldOnAccount, defaults: true}
	for _, row := range b.rows {
		in.Extra, in.Count = append(in.Extra, row.Price.Code), append(in.Count, strconv.Itoa(row.Count))
	}
	return completeCheckout(d, nil, b.draft, in)
}

// followChoice sells the advance that a phone has asked for, and returns the medicines of one that is abandoned.
func followChoice() care.Action {
	a := forms.ClinicalAction(actFollowChoice, "自助缴费入账", care.System)
	a.Lane, a.Place = protocol.Administrative, care.AtStation
	return care.Do(a, func(d *care.Deed, in forms.PrescriptionInput) error {
		sales, err := abandonedAdvances(d)
		if err != nil {
			return err
		}
		if i := slices.IndexFunc(sales, func(s abandoned) bool { return s.Prescription == in.Prescription }); i >= 0 {
			return endAdvance(d, &sales[i].NetSale, sales[i].why, nil, nil)
		}
		c, err := rx.Read(d, in.Prescription)
		if err != nil {
			return err
		}
		want, err := rx.ReadChoice(d, c.ID)
		if err != nil {
			return err
		}
		return BillJointly(d, &c, &want)
	})
}

type abandoned struct {
	billing.NetSale
	why string // for the return
}

// abandonedAdvances are this station's self-service ones whose prescription has ended or gone elsewhere, or has
// a stopped or adjusted medicine before it is paid. So is a cashier's whose prescription was cancelled for a positive skin
// test. What a counter took then pays for the replacement.
func abandonedAdvances(r protocol.Reader) (out []abandoned, _ error) {
	found, err := care.All(r, billing.SaleKind, openAdvances)
	if err != nil {
		return nil, err
	}
	for _, f := range found {
		if f.Value.Site != r.Site() {
			continue
		}
		s, err := billing.ReadSale(r, f.Ref.ID)
		if err != nil {
			return nil, err
		}
		c, err := rx.Read(r, s.Prescription)
		if err := forms.UnlessRefusal(err); err != nil { // a withdrawn one has no state
			return nil, err
		}
		why, err := whyAbandoned(r, &c, &s.Sale)
		if err != nil {
			return nil, err
		}
		if s.Advance && why != "" {
			out = append(out, abandoned{s, why})
		}
	}
	return out, nil
}

// whyAbandoned is empty for an advance that stands.
func whyAbandoned(r protocol.Reader, c *rx.Case, s *billing.Sale) (string, error) {
	if s.SelfService {
		away, err := CollectedElsewhere(r, c, s.Site)
		if err != nil {
			return "", err
		}
		if away || c.State != medicationrequest.Good {
			return billing.WhyPrescriptionEnded, nil
		}
		changed, err := changedBeforePayment(r, c, s)
		if !changed {
			return "", err
		}
		return billing.WhyMedicineChanged, nil
	}
	if c.State != medicationrequest.Stopped {
		return "", nil
	}
	holds, err := rx.ReadHolds(r, c)
	if !slices.Contains(holds, rx.HoldPositive) {
		return "", err
	}
	return whyUndispensed, err
}

// changedBeforePayment reports an unpaid advance with a medicine that a doctor has stopped or adjusted. That is paid only
// at a counter, which asks about it.
func changedBeforePayment(r protocol.Reader, c *rx.Case, s *billing.Sale) (bool, error) {
	changed, err := rx.ChangedLines(r, c)
	if err := forms.UnlessRefusal(err); err != nil {
		return false, err
	}
	if !slices.Contains(changed, true) {
		return false, nil
	}
	bill, err := billing.BillCharge(r, care.OrderSource(s.Order).ID)
	if err != nil {
		return false, err
	}
	order, err := billing.ReadInvoice(r, bill)
	if err != nil {
		return false, err
	}
	return order.Payable(), nil
}

// followRequests lists the work for abandoned advances, and for the prescriptions that are named.
func followRequests(r protocol.Reader, ids ...care.ID) (out []care.Request, _ error) {
	sales, err := abandonedAdvances(r)
	if errors.Is(err, protocol.ErrNoIndex) { // it is being built after an upgrade
		return nil, nil
	}
	for i := range sales {
		ids = append(ids, sales[i].Prescription)
	}
	for _, id := range ids {
		in, err := protocol.Encode(forms.PrescriptionInput{Prescription: id})
		if err != nil {
			return nil, err
		}
		out = append(out, care.Request{Actor: care.Machine("prescription"), Name: actFollowChoice, Input: in})
	}
	return out, err
}

// advanceActions can ask for an advance, or end one.
var advanceActions = []protocol.ActionName{"prescription.choose", "prescription.cancel", rx.ActDeliver, administration.ActSkinTest}

// affectsAdvances reports one of advanceActions, or any write to somebody's medicines while a self-service advance is open.
func affectsAdvances(r protocol.Reader, c *protocol.Change) (bool, error) {
	if slices.Contains(advanceActions, c.Action) {
		return true, nil
	}
	kinds := rx.UseKinds()
	if !slices.ContainsFunc(c.Writes, func(w protocol.Write) bool { return slices.Contains(kinds, w.Ref.Kind) }) {
		return false, nil
	}
	open, err := care.All(r, billing.SaleKind, openAdvances)
	if errors.Is(err, protocol.ErrNoIndex) { // it is being built after an upgrade
		return false, nil
	}
	return slices.ContainsFunc(open, func(f care.Found[billing.Sale]) bool { return f.Value.SelfService }), err
}

// choiceFollower acts at once on a Change that affects advances. A chore finds the prescriptions that end otherwise.
var choiceFollower = care.Reaction{
	Name:   "prescription-self-service",
	Place:  care.AtStation,
	Unread: true,
	Do: func(r protocol.Reader, c protocol.Change) ([]care.Request, error) {
		affects, err := affectsAdvances(r, &c)
		if err != nil {
			return nil, err
		}
		if !affects {
			return nil, nil
		}
		if c.About().Kind != chart.KindPharmacyChoice || c.Site == r.Site() {
			return followRequests(r)
		}
		want, err := rx.ReadChoice(r, c.About().ID)
		if err != nil {
			return nil, err
		}
		if want.Total == 0 || want.Site != r.Site() {
			return followRequests(r)
		}
		return followRequests(r, c.About().ID)
	},
}

// awaitsPayment reports a self-service advance that its patient has yet to pay.
func (b *draft) awaitsPayment(s *billing.NetSale) bool {
	return s != nil && s.SelfService && slices.ContainsFunc(b.visit.Account.Orders, func(v *billing.Invoice) bool {
		return v.ID == s.Order && v.Payable() && !v.Step().Waits
	})
}
