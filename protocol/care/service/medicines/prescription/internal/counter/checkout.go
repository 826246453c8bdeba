package counter

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/internal/visitmove"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
	"xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

// ActCheckout records the patient's choice of this station, takes payment and dispenses, in one Change. A cashier's
// leaves the medicines to the pharmacy: see advance.go.
const ActCheckout protocol.ActionName = "prescription.checkout"

// CheckoutInput is the input of prescription.checkout. Note and Paid are enough: each line is then given in full, from
// the batches that expire first.
type CheckoutInput struct {
	Note         care.ID `json:"note"`
	Prescription care.ID `json:"prescription,omitempty"` // that the form showed
	Slip
}

// Slip is what every form of the checkout sends: what is given line by line, the other charges, and the payment. It is
// the whole input of prescription.hand-out.
type Slip struct {
	Code    string `json:"code,omitempty"`    // the pick-up code; only prescription.hand-out reads it
	Waybill string `json:"waybill,omitempty"` // of a delivery

	Batch    []string `json:"batch,omitempty"`
	Packs    []string `json:"packs,omitempty" form:"int"`
	Pieces   []string `json:"pieces,omitempty" form:"int"` // of a split pack, on top of Packs
	Doses    string   `json:"doses,omitempty" form:"int"`  // 剂 of a formula, in place of its herbs' grams
	Codes    string   `json:"codes,omitempty"`             // traceability codes, one a line
	Why      string   `json:"why,omitempty"`
	Verified string   `json:"verified,omitempty"`
	Only     bool     `json:"only,omitzero"`  // no medicine now: the patient may collect it elsewhere
	Forgo    bool     `json:"forgo,omitzero"` // the remainder is not wanted

	Extra []string `json:"extra,omitempty"` // codes of the station's price list
	Count []string `json:"count,omitempty" form:"int"`
	Waive bool     `json:"waive,omitzero"` // the visit fee

	Paid       string  `json:"paid"` // this group as in billing.Tender
	Amount     string  `json:"amount,omitempty"`
	Cover      string  `json:"cover,omitempty"`
	Reason     string  `json:"reason,omitempty"`
	Estimate   care.ID `json:"estimate,omitempty"`
	Settlement string  `json:"settlement,omitempty"`
	Authorised bool    `json:"authorised,omitzero"`
	Later      bool    `json:"later,omitzero"`

	Copay   string `json:"copay,omitempty"`  // yuan that the resident pays of a terminal settlement
	CopayQR bool   `json:"copayQR,omitzero"` // by the payment QR code, not in cash
	Insure  string `json:"insure,omitempty"` // the insurance button, whose press attests the resident's consent
	SelfPay bool   `json:"selfPay,omitzero"` // the resident declines the estimate
	ClaimOptions

	Displayed

	defaults bool // batches, quantities and the basis may be left out
}

// The values of Slip.Insure.
const (
	InsureAsk   = "ask"   // for the estimate; nothing is handed out
	InsureLater = "later" // the county settles it without an estimate
	InsureOrder = "order" // it is settled on the order's page
)

func checkoutAction(k *safety.Checker) care.Action {
	a := forms.ClinicalAction(ActCheckout, "收费发药", checkoutRoles...)
	a.Lane, a.Place = protocol.Administrative, care.AtStation
	return care.Do(a, func(d *care.Deed, in CheckoutInput) error {
		b, err := visitDraft(d, k, d.Actor, in.Note, in.Prescription)
		if err != nil {
			return err
		}
		if in.Paid == billing.SoldInsurance && !in.Authorised {
			return notAuthorised()
		}
		in.defaults = true
		return completeCheckout(d, k, b, &in.Slip)
	})
}

// completeCheckout is the checkout. Every action that charges a visit or hands medicine out ends here.
func completeCheckout(d *care.Deed, k *safety.Checker, b *draft, in *Slip) error {
	if in.Forgo && !b.cashier {
		return b.next.forgo(d)
	}
	if err := b.addEntered(d, in); err != nil {
		return err
	}
	q, err := b.displayedQuote(in)
	if err != nil {
		return err
	}
	tender, err := in.tender()
	if err != nil {
		return err
	}
	if err := b.confirmTerms(d, in, tender); err != nil {
		return err
	}
	if err := excessFees(&q); err != nil {
		return err
	}
	if sawNoFees := in.Basis == "" || tender.Paid == Prepaid; sawNoFees { // such a form proposes none, so it waives none
		q.Waived = nil
	}
	if in.Basis == "" && !in.defaults { // its payment could mean the medicines alone, or the visit's fees too
		return protocol.Refuse("basis-missing", "请重新打开发药页面，核对合计后再发药")
	}
	id, sale := d.NewID(), b.sale(d)
	sale.By, sale.Lines, sale.Waived = d.Actor.ID, q.Others, q.Waived
	for i := range sale.Lines {
		sale.Lines[i].Key = cmp.Or(sale.Lines[i].Key, "x."+string(id)+"."+strconv.Itoa(i))
	}
	onlyWaived := len(sale.Lines) == 0 && b.fee != nil && b.next == nil
	claims := in.Insure == InsureAsk || tender.Estimate != "" && tender.Paid != billing.SoldFree
	switch {
	case b.next != nil && !in.Only && b.cashier:
		return b.sellAdvance(d, q.Medicines, sale, in, tender)
	case b.next != nil && !in.Only:
		return dispense(d, k, b, q.Medicines, sale, in, tender)
	case onlyWaived && claims: // the page may still show an own share
		return protocol.Refuse("nothing-to-claim", "费用已全部减免，不用医保结算。请按“免费”").OnField("waive")
	case onlyWaived: // the fee is sold free, or it would be proposed again
		sale.Lines = b.visitFee()
		return b.sell(d, id, sale, billing.Tender{Paid: billing.SoldFree, Amount: tender.Amount})
	case len(sale.Lines) == 0:
		return protocol.Refuse("nothing-to-charge", "这次就诊没有要收的费用，或已经收过").OnField("extra")
	case in.Insure == InsureAsk:
		return billing.AskEstimateOf(d, sale, b.proposalSum())
	}
	return b.sell(d, id, sale, tender)
}

// sell puts a sale on the visit's bill.
func (b *draft) sell(d *care.Deed, id care.ID, s *billing.Sale, t billing.Tender) error {
	if t.Paid == Prepaid && s.Total() > b.credit {
		return notPaid()
	}
	if err := needNoIncomingSale(d, b.note); err != nil {
		return err
	}
	return billing.Sell(d, id, s, nil, t)
}

// needNoIncomingSale refuses to charge a moved visit whose sales have not arrived, since the patient has paid those.
func needNoIncomingSale(r protocol.Reader, note care.ID) error {
	m, err := care.ReadOrNone(r, visitmove.MoveKind, note)
	if err != nil {
		return err
	}
	incoming := func(s visitmove.Step) bool { return s.About.Kind == billing.KindSale && s.Moves && s.State == "" }
	if slices.ContainsFunc(m.Steps, incoming) {
		return protocol.Refuse("being-moved", "这次就诊已收的费用正在转入，请稍后再看是否还要收费")
	}
	return nil
}

// dispense hands the next prescription out, together with the other lines.
func dispense(d *care.Deed, k *safety.Checker, b *draft, medicines []billing.BillLine, others *billing.Sale, in *Slip, tender billing.Tender) error {
	p := b.next
	h, err := p.handout(d, in, medicines)
	if err != nil {
		return err
	}
	paysAgain := tender.Paid != Prepaid || tender.Amount != "" || len(others.Lines) > 0
	if p.advance != nil && paysAgain {
		return alreadyPaid()
	}
	id := p.handoutID(d)
	h.First = p.balance.FirstID
	sale, err := priceHandout(d, h, id)
	if err != nil {
		return err
	}
	sale.Waived, others.Waived = others.Waived, nil
	if b.onBill() {
		h.Bill, sale.Visit, sale.Lines = b.note, b.note, append(sale.Lines, others.Lines...)
	}
	if in.Insure == InsureAsk {
		if h.Bill == "" {
			return b.askOwnEstimate(d, sale)
		}
		return billing.AskEstimateOf(d, sale, b.proposalSum())
	}
	if h.Verified, err = p.verify(in.Verified, h.Lines); err != nil {
		return err
	}
	switch h.Paid = tender.Method(); {
	case p.advance != nil:
		err = p.deliver(d, h, sale)
	case h.Bill == "":
		err = b.sellApart(d, h, sale, others, tender)
	default:
		err = b.sellTogether(d, h, sale, tender)
	}
	if err != nil {
		return err
	}
	if err := h.BookDrawn(d); err != nil {
		return err
	}
	if p.continues() {
		return nil
	}
	if err := addToMedicationList(d, &h.Handout, id, p.sheet.Lines); err != nil {
		return err
	}
	if err := p.acceptVerified(d, &h.Handout); err != nil {
		return err
	}
	if h.Shipment != "" {
		if err := dispatchParcel(d, k, &p.pickupSlip, id, in); err != nil {
			return err
		}
	}
	return p.spend(d, id)
}

func (b *draft) sellTogether(d *care.Deed, h *stock.Picking, sale *billing.Sale, t billing.Tender) error {
	if err := writeHandout(d, &h.Handout, sale.Handout); err != nil {
		return err
	}
	return b.sell(d, sale.Handout, sale, t)
}

// sellApart leaves the medicines on the prescription's own order, and puts any other lines on the visit's bill.
func (b *draft) sellApart(d *care.Deed, h *stock.Picking, sale, others *billing.Sale, t billing.Tender) error {
	own, wholeAtOnce := t, t.Amount == "" && slices.Contains([]string{billing.SoldCash, billing.SoldQR, Prepaid}, h.Paid)
	switch {
	case b.next.paid >= h.Fen && (len(others.Lines)+len(sale.Waived) > 0 || b.next.known != nil):
		h.Paid, own = Prepaid, billing.Tender{Paid: Prepaid}
		if len(others.Lines) == 0 {
			own.Amount = t.Amount // Sell refuses it, since no bill would take the money
		}
	case len(others.Lines) > 0 && !wholeAtOnce:
		return protocol.Refuse("part-paid", "药费已经缴过一部分，剩下的请收现金或用收款码").OnField("paid")
	}
	v, err := openOwnOrder(d, h, sale)
	if err != nil {
		return err
	}
	if err := writeHandout(d, &h.Handout, sale.Handout); err != nil {
		return err
	}
	sale.Visit = v.Visit
	if err := billing.Sell(d, sale.Handout, sale, v, own); err != nil {
		return err
	}
	if len(others.Lines) == 0 { // a waived fee is sold free, or it would be proposed again
		others.Lines, t = b.visitFee(), billing.Tender{Paid: billing.SoldFree}
	}
	if len(others.Lines) == 0 {
		return nil
	}
	return b.sell(d, sale.Handout+feeSaleSuffix, others, t)
}

func (p *pickup) chooseHere(d *care.Deed) error {
	p.choice.By, p.choice.At, p.choice.Code = d.Actor.ID, d.Now(), p.code
	return rx.WriteChoice(d, p.known, &p.choice)
}

// spend records the patient's choice of this station, and that the prescription is dispensed.
func (p *pickup) spend(d *care.Deed, handout care.ID) error {
	c := p.known
	if c == nil {
		return p.use(d, handout)
	}
	if err := p.chooseHere(d); err != nil {
		return err
	}
	if p.code != "" {
		return p.use(d, handout)
	}
	issue := rx.OfflineIssue{Handout: handout, Revision: c.Review.Revision}
	_, err := care.Write(d, rx.OfflineKind, protocol.Draft{Ref: rx.OfflineKind.Ref(c.ID), Subject: c.Person}, &issue)
	return err
}

// verify refuses to pass over a new alert, or before review over a check that could not be made, without a reason.
func (p *pickup) verify(reason string, given []medicationdispense.Given) (string, error) {
	reason = strings.TrimSpace(reason)
	switch n := len([]rune(reason)); {
	case p.check.Verified == nil, p.avoidsAlerts(given):
		return "", nil
	case n >= 2 && n <= safety.MaxVerified:
		return reason, nil
	case p.firstBeforeReview():
		return "", protocol.Refuse("unchecked", uncheckedWords).OnField("verified")
	}
	return "", protocol.Refuse("alert-new", safety.NewAlertWords).OnField("verified")
}
