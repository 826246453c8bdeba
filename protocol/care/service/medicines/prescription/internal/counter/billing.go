package counter

import (
	"errors"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

// Billing makes a reviewed prescription payable before or when it is dispensed.
var Billing = billing.Billable{Kind: chart.KindPrescription, Charge: charge, Recent: recentlyWritten, Affects: billedBy}

// Prepaid is the Handout.Paid of medicine that the order had covered already.
const Prepaid = billing.SoldPrepaid

// OfflineGrace delays the refund of an expired prescription that a station may have dispensed without its uplink.
const OfflineGrace = 7 * 24 * time.Hour

func charge(r protocol.Reader, id care.ID) (billing.Charge, error) {
	choice, err := rx.ReadChoice(r, id)
	if err != nil {
		return billing.Charge{}, err
	}
	out := billing.Charge{
		About:  chart.PrescriptionKind.Ref(id),
		Payee:  choice.Place,
		Title:  "药费",
		Path:   "/prescription/read/" + string(id),
		Errand: care.ErrandResults,
		Sites:  []protocol.Site{choice.Site},
	}
	c, err := rx.Read(r, id)
	out.Until = c.Until()
	if _, missing := protocol.AsRefusal(err); missing {
		if choice.Sheet == nil {
			return out, protocol.ErrNotFound
		}
		// Another village's station has only the sheet.
		c.Person, c.At, c.Lines, c.Review.Code, c.State = choice.Person, choice.At, choice.Sheet.Lines, choice.Code, medicationrequest.Good
		c.Note, out.Until, out.PatientName = choice.Sheet.Note, choice.Sheet.Until, choice.Sheet.Name
		c.Stop, err = care.ReadOrNone(r, rx.StopKind, id)
	}
	if err != nil {
		return out, err
	}
	out.Person, out.At, out.Visit = c.Person, c.At, c.Note
	for _, l := range c.Lines {
		ordered := rx.OrderedLine(&l)
		item := billing.ChargeItem{Code: ordered.Code, Name: l.Name, Quantity: ordered.Quantity, Fen: ordered.Fen, Type: billing.LineMedicine}
		if ordered.Pieces > 0 {
			item.Pieces, item.PerPack = ordered.Pieces, ordered.PerPack
		}
		out.Items = append(out.Items, item)
	}
	right, err := rx.KnownRight(r, &c)
	if err != nil {
		return out, err
	}
	if sum, err := chargeAfterTakeover(r, out, &c, &right); err != nil || sum.Delivered {
		return sum, err
	}
	if rx.IssuedOffline(&c.Offline) {
		station, _, err := care.OrganisationAt(r, c.Site)
		if err != nil {
			return out, err
		}
		out.Payee, out.Sites = station, []protocol.Site{c.Site}
		return dispensedCharge(r, out, c.Lines, c.Offline.Handout)
	}
	if right.Used == "yes" {
		return dispensedCharge(r, out, c.Lines, right.Handout)
	}
	if out.Review = out.Until; right.Holder != protocol.County || right.Taken != "" {
		out.Review = out.Until.Add(OfflineGrace)
	}
	out.Closed = c.State != medicationrequest.Good
	out.Cancelled = !c.Stop.At.IsZero() || care.Reached(r, out.Review)
	if onlySheet := len(c.Rec.Heads) == 0; out.Closed || onlySheet {
		return out, nil
	}
	err = closeIfForCounter(r, &out, &c, &choice)
	return out, err
}

// closeIfForCounter takes no payment for what the chosen place has charged on the visit's bill. What a doctor has
// stopped or changed since the review is paid only at a counter, which asks about it.
func closeIfForCounter(r protocol.Reader, out *billing.Charge, c *rx.Case, choice *medicationrequest.Choice) error {
	changed, err := rx.ChangedLines(r, c)
	if err := forms.UnlessRefusal(err); err != nil {
		return err
	}
	if slices.Contains(changed, true) {
		out.Closed, out.WhyClosed = true, "医生停用或调整了这张处方上的药，不能先缴费。请到取药的地方核对后再缴。"
	}
	order, err := advanceOrder(r, c.Note, c.ID, choice)
	if order != "" {
		out.Closed, out.Cancelled = true, true
	}
	return err
}

// advanceOrder is the order on which the chosen place has charged a prescription that it has yet to hand out, or "".
func advanceOrder(r protocol.Reader, note, id care.ID, choice *medicationrequest.Choice) (care.ID, error) {
	sales, err := billing.SalesOf(care.Unmasked(r), note)
	for i := range sales {
		if s := &sales[i]; s.Advance && s.Prescription == id && s.Place == choice.Place && choice.Shipment == "" {
			return s.Order, nil
		}
	}
	return "", forms.UnlessRefusal(err)
}

// PickupOrder is where a prescription is paid before its hand-out: on its advance's bill, or else on its own order.
func PickupOrder(r protocol.Reader, c *rx.Case, choice *medicationrequest.Choice) (*billing.Invoice, error) {
	order, err := advanceOrder(r, c.Note, c.ID, choice)
	if err != nil {
		return nil, err
	}
	if order == "" {
		return OwnOrder(r, c.ID)
	}
	bill, err := billing.BillCharge(care.Unmasked(r), care.OrderSource(order).ID)
	if err != nil {
		return nil, err
	}
	return billing.ReadInvoice(r, bill)
}

// dispensedCharge prices the packs that were handed out.
func dispensedCharge(r protocol.Reader, c billing.Charge, lines []chart.PrescriptionLine, handout care.ID) (billing.Charge, error) {
	c.Delivered, c.Closed, c.Until, c.Items = true, true, time.Time{}, slices.Clone(c.Items)
	h, err := care.ReadOrNone(r, medicationdispense.HandoutKind, handout)
	if err != nil || len(h.Lines) != len(lines) {
		return c, err
	}
	if h.Place != "" { // the patient may have chosen another place meanwhile
		if c.Payee, err = care.StoredPlace(r, h.Place, h.Site); err != nil {
			return c, err
		}
		if !slices.Contains(c.Sites, h.Site) {
			c.Sites = append(c.Sites, h.Site)
		}
	}
	for i, given := range h.Lines {
		whole := lines[i] // a hand-out without a sale has whole packs
		whole.Packs, whole.Pieces = given.Packs, 0
		c.Items[i].Quantity, c.Items[i].Pieces, c.Items[i].Fen = given.Packs, 0, rx.LineFee(&whole)
	}
	if h.Bill != "" { // any payment on this order is surplus
		c.Cancelled = true
		return c, nil
	}
	switch s, err := billing.ReadSale(r, handout); {
	case err == nil:
		c.Items = nil
		c.AddSale(&s)
	case !errors.Is(err, protocol.ErrNotFound): // a stored hand-out may have no sale
		return c, err
	}
	switch {
	case h.Billed:
		c.Closed = false
	case h.Paid == "cash" || h.Paid == "free": // settled outside the order, so any payment on it is surplus
		c.Cancelled = true
	default: // "by phone" or "insurance" may mean this order or a second payment
		c.Disputed = true
	}
	return c, nil
}

func recentlyWritten(r protocol.Reader, person care.ID) (ids []care.ID, err error) {
	found, err := care.All(r, medicationrequest.ReviewKind, medicationrequest.ReviewsByPerson.For(person).Since(r.Now().AddDate(0, 0, -30)))
	for i := range found {
		ids = append(ids, found[i].Ref.ID)
	}
	return ids, err
}

func billedBy(r protocol.Reader, ref protocol.Ref) (care.ID, error) {
	switch ref.Kind {
	case medicationrequest.KindReview, rx.KindStop, chart.KindPharmacyChoice:
		return ref.ID, nil
	case medicationdispense.KindHandout:
		h, err := care.ReadOrNone(r, medicationdispense.HandoutKind, ref.ID)
		return h.Prescription, err
	case billing.KindSale:
		s, err := care.ReadOrNone(r, billing.SaleKind, ref.ID)
		return s.Prescription, err
	}
	return "", nil
}

// PayPrompt asks for what is due on a prescription, on its own order or its visit's bill.
func PayPrompt(l *care.Look, id care.ID) (*billing.PayPrompt, error) {
	c, err := charge(l, id)
	if err == nil && c.Cancelled && c.Delivered && c.Visit != "" {
		if bill, unbilled := billing.BillCharge(l, c.Visit); unbilled == nil {
			c = bill
		} else if !errors.Is(unbilled, protocol.ErrNotFound) {
			err = unbilled
		}
	}
	if err != nil {
		return nil, err
	}
	return billing.PayPromptFor(l, c)
}

// prepayment is how much of a hand-out the prescription's own order covers. A partial refund by finance is a discount.
// After a whole one the price is due again, less what a counter has not handed back yet.
func prepayment(v *billing.Invoice) care.Fen {
	b := v.ByPayer()
	if v.Paid == 0 && v.Waived() > 0 {
		return b.ToRefund
	}
	return v.Paid + v.Waived() + v.WrittenOff + b.Borne
}

// openOwnOrder checks what the dispenser says about payment against the prescription's order, and gives that as it stands
// with the hand-out.
func openOwnOrder(d *care.Deed, h *stock.Picking, sale *billing.Sale) (*billing.Invoice, error) {
	v, err := OwnOrder(d, h.Prescription)
	if err != nil {
		return nil, err
	}
	paid := prepayment(v)
	covered := paid > 0 && h.Fen <= paid
	switch {
	case covered && h.Paid != Prepaid:
		return nil, alreadyPaid()
	case !covered && h.Paid == Prepaid:
		return nil, notPaid()
	}
	h.Billed = keepsBooks(d) && h.Paid != billing.SoldFree
	var discount care.Fen
	if h.Billed { // the sale replaces finance's waiver
		discount = v.DiscountOn(h.Fen)
		sale.Offset, sale.Discount, v.Offset = v.Waived(), discount, v.Order.Waived
	}
	v.Items = (&billing.NetSale{Sale: billing.Sale{Paid: h.Paid}, Kept: h.Sold}).Items()
	v.Payee, v.Until, v.Delivered, v.Sold, v.Closed = h.Place, time.Time{}, true, true, !h.Billed
	v.Balance(d.Now())
	if discount > 0 {
		if err := v.WriteOffDiscount(d, discount); err != nil {
			return nil, err
		}
	}
	// Another quantity voids an insurance settlement, which the county makes again. The cashier takes what the page said.
	v.Due = min(v.Due, max(h.Fen-paid, 0))
	return v, nil
}

// priceHandout prices the hand-out.
func priceHandout(d *care.Deed, h *stock.Picking, id care.ID) (*billing.Sale, error) {
	s := &billing.Sale{
		Person: h.Person, Prescription: h.Prescription, Handout: id,
		Place: h.Place, Site: h.Site, By: h.By, At: h.At,
	}
	for i, l := range h.Sold {
		for n := range l.Lots {
			receipt, err := stock.Pharmacy{ID: h.Place}.ReceiptOf(d, stock.ReceiptsByBatch, l.Code, l.Lots[n].Batch)
			if err != nil {
				return nil, err
			}
			l.Lots[n].Made = receipt.Made
		}
		if l.Key = string(rx.TakingID(id, i)); l.Quantity+l.Pieces > 0 {
			s.Lines = append(s.Lines, l)
		}
	}
	return s, nil
}

func alreadyPaid() error {
	return protocol.Refuse("already-paid", "药费已缴，请勿重复收费，并选“已在系统缴费”").OnField("paid")
}

func notPaid() error {
	return protocol.Refuse("not-paid", "这里尚未查到缴清药费的记录，请先收费").OnField("paid")
}

// OwnOrder reads the order on which a prescription is paid apart from a visit's bill.
func OwnOrder(r protocol.Reader, id care.ID) (*billing.Invoice, error) {
	c, err := charge(r, id)
	if err != nil {
		return nil, err
	}
	return billing.ReadInvoice(r, c)
}
