package counter

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/reception"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/quote"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
	"xiangyi/protocol/care/service/medicines/prescription/internal/status"
)

// Checkout is the one form that charges and dispenses, for the template "prescription/checkout".
type Checkout struct {
	forms.CounterFields
	Note      care.ID
	Charged   []ChargedSale
	Medicines []CheckoutLine     // of the prescription that is dispensed next
	Others    []billing.BillLine // the fee, treatments and materials
	Prepaid   care.Fen           // of the medicines, on their own order
	Unpaid    bool               // Prepaid is on a bill that the patient has yet to pay
	Credit    care.Fen           // left on the bill by a wrong hand-out
	Overpaid  care.Fen           // of Prepaid and Credit: it goes back after this checkout
	Total     care.Fen
	Fee       care.Fen   // the part of Total that can be waived
	NoFee     bool       // the station's price list has no visit fee
	Whole     wholeOrder // on the visit page only

	Prescription care.ID
	Waiting      *protocol.Refusal // why the medicines cannot be handed over yet
	Unsigned     bool
	NeedsReview  []rx.Said // why, once signed, they could not go out before review
	Unreviewed   bool      // they would go out before review
	Away         []care.ID
	Verified     *screen.Field
	Alerts       []rx.Said
	EarlyFor     time.Time // when the next dose is due, if drawing it now would be early

	Paid   screen.Field // stays empty: the methods are the buttons of Tender
	Prices []billing.Price

	Counted string // the fees that are due for the form's quantities, as in RequoteInput
	Free    bool   // the medicines replace a free hand-out that was taken back

	Action     protocol.ActionName
	Hidden     []screen.Hidden
	Here, Next string // the page of the form, and the one after the hand-over
	Fields     []screen.Field
	Pharmacist bool // the viewer opens no doctor's page
	Cashier    bool // the viewer hands nothing out
	HandsOn    bool // a doctor leaves the checkout to the station's cashier
	Repeat     bool // another visit of the same day bears the visit fee
	AtCounter  bool // the dispenser names the batches
	Days       int  // the supply that goes out before review, if that is not all
	Remainder  bool // an earlier hand-out gave the first part
	Further    bool // the visit has another prescription, which takes a checkout of its own
	MostDoses  int  // 剂 of a formula

	Account  Account
	Advances []openAdvance
	Debts    []billing.MoneyStep // of other visits
	Claim    billing.ClaimFindings
	Estimate *billing.Estimate
	Remarks  []billing.ClaimRemark // the insurer's, on Estimate
	Terms    TermsForm

	// As proposed, or as the estimate was asked for.
	Doses       int
	Extras      []billing.BillLine
	Waive, Only bool

	onBill, outdated bool
	advance          bool   // a cashier has charged the medicines
	itemsDue         bool   // treatments or materials, which Total leaves out
	superseded       bool   // the visit's estimate was asked for another proposal
	ownEstimate      bool   // the prescription's own order can be estimated
	inCounty         bool   // and it is dispensed by a pharmacy in the portal
	countyClaims     bool   // the station lacks the note for an estimate, so the county settles the sale by itself
	totals           totals // of the form as it is filled
}

// CheckoutLine is a prescribed medicine with what the form proposes.
type CheckoutLine struct {
	billing.BillLine
	Course int    // pieces that the course needs, if that is less than the packs hold
	Hold   string // zh-CN
	Short  bool

	Split bool   // loose pieces can be sold
	Daily bool   // one day of a course is proposed
	Most  int    // of a herb: the grams in MostDoses
	Batch string // proposed

	Stopped []string // batches that are stopped and still on the books, so the dispenser could pick one up
}

// ChargedSale is an earlier sale of the visit, as it stands after returns.
type ChargedSale struct {
	ID, Order care.ID
	At        time.Time
	Fen, Due  care.Fen
	Dispensed bool
	Advance   bool // its medicines have yet to go out
	Returned  bool
	Estimate  bool // the insurer's estimate was asked for, and nothing is settled yet
	Awaiting  bool // the county is going to settle it, so Due is not what the resident will owe
}

// Open reports whether there is something to charge now.
func (c *Checkout) Open() bool {
	return len(c.Others)+len(c.Medicines)+len(c.Extras) > 0 || c.Estimate != nil
}

// Ready reports whether the medicines can be handed over now.
func (c *Checkout) Ready() bool { return len(c.Medicines) > 0 && c.Waiting == nil }

// HandsOut reports whether the form hands the medicines over.
func (c *Checkout) HandsOut() bool { return c.Ready() && !c.Cashier }

// AllPrepaid reports whether the medicines can go out, and nothing is left to pay. The form then has no way to pay.
func (c *Checkout) AllPrepaid() bool {
	return c.HandsOut() && (c.advance || c.Total == 0 && c.Prepaid > 0 && !c.itemsDue)
}

// PaidAhead reports whether a cashier has been paid for this hand-out, so that the form has no total of its own.
func (c *Checkout) PaidAhead() bool { return c.HandsOut() && c.advance && !c.Unpaid }

// Partial reports whether the form may propose other quantities than the prescription states.
func (c *Checkout) Partial() bool {
	return c.Days > 0 || c.Remainder || c.advance || slices.ContainsFunc(c.Medicines, func(l CheckoutLine) bool { return l.Daily })
}

// Say words the reason for waiting in the page's language.
func (c *Checkout) Say(page screen.Page) string { return page.T(c.Waiting.Words, c.Waiting.Args...) }

// AwaitsTest reports whether the medicines wait for a skin test whose form is on the same page.
func (c *Checkout) AwaitsTest() bool {
	return c.Waiting != nil && c.Waiting.Code == "skin-test-pending" && !c.AtCounter && !c.Pharmacist
}

// AwaitsSignature reports whether the medicines wait for the prescriber or the pharmacist, as the visit's status says.
func (c *Checkout) AwaitsSignature() bool {
	if c.Waiting == nil || c.AtCounter || c.Pharmacist {
		return false
	}
	awaitsReview := c.Waiting.Code == "not-ready" || c.Waiting.Code == "not-listed"
	return c.Unsigned || c.Unreviewed && awaitsReview
}

// OffersInsurance reports whether one of the buttons sends the bill to the insurer.
func (*Checkout) OffersInsurance(f *billing.TenderForm) bool {
	return slices.ContainsFunc(f.Buttons, func(b screen.Button) bool { return b.Name == "insure" })
}

// ExtraRows numbers the form's blank rows for treatments and materials, which follow those of Extras.
func (c *Checkout) ExtraRows() (rows []int) {
	for n := len(c.Extras) + 1; n <= min(len(c.Extras)+3, maxExtras); n++ {
		rows = append(rows, n)
	}
	return rows
}

// FilledRows numbers the rows of Extras.
func (c *Checkout) FilledRows() (rows []int) {
	for i := range c.Extras {
		rows = append(rows, i+1)
	}
	return rows
}

// ExtraRow is a row of the form for the template "prescription/extra".
type ExtraRow struct {
	billing.BillLine
	Number int
	Prices []billing.Price
}

// Row is the row of a number, from 1.
func (c *Checkout) Row(n int) ExtraRow { return ExtraRow{c.Extra(n), n, c.Prices} }

// Due is the total of the form as it is filled. While the medicines cannot go out, it is that of the whole order.
func (c *Checkout) Due() care.Fen { return c.totals.due }

// Later is what the visit's further checkouts are going to charge.
func (c *Checkout) Later() care.Fen { return max(c.Whole.Due-c.Due(), 0) }

// TreatmentFen is the price of the form's treatments and materials.
func (c *Checkout) TreatmentFen() care.Fen { return c.totals.treatments }

// MedicineFen is the price of the form's medicines.
func (c *Checkout) MedicineFen() care.Fen { return c.totals.medicines }

// FeesDue is the total of a checkout without the medicines.
func (c *Checkout) FeesDue() care.Fen { return c.totals.fees }

// CheckoutForm builds the bill of a visit. It is nil anywhere but at the station where the visit took place.
func CheckoutForm(l *care.Look, judge chart.CheckMedicines, _, note care.ID) (*Checkout, error) {
	if l.Site() == protocol.County || l.Actor.Role != care.Doctor {
		return nil, nil
	}
	k := &safety.Checker{Judge: judge, Roster: l.Roster()}
	b, err := visitDraft(l, k, l.Actor, note, "")
	if no, refused := protocol.AsRefusal(err); refused && no.Code == "visit-elsewhere" {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	p, err := b.form(l, ActCheckout, "/visit/note/"+string(note))
	if err != nil {
		return nil, err
	}
	desk, err := reception.DeskOf(l)
	p.HandsOn = desk.Cashier
	return p, err
}

func (b *draft) form(l *care.Look, action protocol.ActionName, next string) (*Checkout, error) {
	p := &Checkout{
		Note:       b.note,
		Others:     b.visitFee(),
		Credit:     b.credit,
		Total:      b.total(),
		NoFee:      b.noFee,
		Repeat:     b.repeat,
		Away:       b.away,
		Further:    len(b.open) > 1,
		Action:     action,
		Pharmacist: l.Actor.Role != care.Doctor,
		Cashier:    b.cashier,
		Advances:   b.advances(next),
		Here:       next,
		Next:       next,
		AtCounter:  action != ActCheckout,
		onBill:     b.onBill(),
	}
	if err := p.addAccount(l, b); err != nil {
		return nil, err
	}
	if b.fee != nil {
		p.Fee = b.fee.Fen
	}
	if b.next != nil {
		if err := p.addMedicines(l, b); err != nil {
			return nil, err
		}
	}
	p.Hidden = []screen.Hidden{{Name: "prescription", Value: string(cmp.Or(p.Prescription, b.only))}}
	switch action {
	case ActCheckout:
		p.Hidden = append(p.Hidden, screen.Hidden{Name: "note", Value: string(b.note)})
	case ActHandOut:
		p.Hidden, p.Here = []screen.Hidden{{Name: "code", Value: b.next.code}}, next+"?code="+b.next.code
	}
	p.Hidden = append(p.Hidden, screen.Hidden{Name: "basis", Value: b.basis()})
	in := b.quoteInput()
	p.Free = in.Free
	if b.note != "" {
		if err := p.addBill(l, b, in); err != nil {
			return nil, err
		}
	}
	if err := p.addOwnEstimate(l, b, in); err != nil {
		return nil, err
	}
	if p.Open() && !p.AllPrepaid() && !p.Free {
		p.Account.nameAsArrears()
	}
	p.addTotals(b, in)
	return p, nil
}

// pieces are the quantities that the form's fields start with.
func (p *Checkout) pieces() (out []int) {
	if p.Only && p.Ready() {
		return nil
	}
	for i := range p.Medicines {
		l := &p.Medicines[i]
		out = append(out, l.Quantity*l.PerPack+l.Pieces)
	}
	return out
}

func (p *Checkout) addTotals(b *draft, in *quote.Input) {
	c := quote.Choices{WaiveFee: p.Waive}
	for _, l := range p.Extras {
		if i := slices.IndexFunc(p.Prices, func(price billing.Price) bool { return price.Code == l.Code }); i >= 0 {
			c.Rows = append(c.Rows, quote.Row{Price: p.Prices[i], Count: l.Quantity})
		}
	}
	c.Pieces = p.pieces()
	q := in.Quote(c)
	p.Counted = countedFees(in.Propose(c.Pieces)).Encode()
	booked := q.Others
	if p.Ready() {
		booked = slices.Concat(q.Medicines, booked)
	}
	p.outdated = p.Estimated() && !p.Estimate.Covers(booked)
	p.Overpaid = b.overpaid(&q)
	p.totals = b.totals(in, c)
	if len(b.open) > 0 {
		p.Whole = p.totals.whole
	}
}

// addBill adds what only the visit's own station knows: its account, the fees that are due, and the insurance.
func (p *Checkout) addBill(l *care.Look, b *draft, in *quote.Input) error {
	p.addCharged(b.visit.Account)
	due := in.Propose(in.ProposedPieces())
	parcel := b.next != nil && b.next.choice.Shipment != "" // nobody is there to pay
	p.itemsDue = len(due) > 0 && !parcel
	p.addPrices(b)
	if len(p.Prices) > 0 {
		for _, row := range due {
			p.Extras = append(p.Extras, row.Line())
		}
	}
	debts, err := billing.DebtsOf(l, l.Roster(), b.visit.Person)
	if err != nil {
		return err
	}
	p.Debts = slices.DeleteFunc(debts, func(debt billing.MoneyStep) bool {
		return slices.ContainsFunc(p.Charged, func(s ChargedSale) bool { return s.Order == debt.Order })
	})
	return p.addInsurance(l, b, in)
}

// addPrices offers the station's price list, without the visit fee while that is on the bill. A form that takes no
// money offers none: further items are charged after the hand-over.
func (p *Checkout) addPrices(b *draft) {
	if p.AllPrepaid() || p.Free {
		return
	}
	prices := slices.Clone(b.prices)
	p.Prices = slices.DeleteFunc(prices, func(price billing.Price) bool { return p.Fee != 0 && price.Code == b.fee.Code })
}

func (p *Checkout) addMedicines(r protocol.Reader, b *draft) error {
	t := b.next
	p.Prescription, p.Prepaid, p.Waiting, p.EarlyFor = t.right.Prescription, t.prepaid(), t.waiting(), t.earlyFor
	p.advance, p.Unpaid = t.advance != nil, b.awaitsPayment(t.advance)
	p.Days, p.Remainder, p.MostDoses, p.Doses = t.days, t.continues(), t.formulaDoses(), t.formulaDoses()
	if c := t.known; c != nil {
		p.Unreviewed, p.Unsigned = c.State == medicationrequest.Sent || rx.Unreviewed(c), rx.ReviewFacts(c).Code().By() == status.Author
	}
	if p.Unsigned && !b.cashier {
		var err error
		if p.NeedsReview, err = ForeseeOffline(r, t.known); err != nil {
			return err
		}
	}
	proposal := b.proposal()
	for i, line := range t.supplied(b.pricing().ProposedPieces()) {
		part := &t.portions[i]
		row := CheckoutLine{
			BillLine: proposal.Medicines[i],
			Hold:     cmp.Or(part.withheld, part.hold.Words()),
			Split:    part.Entry.Splittable(),
			Daily:    part.proposed > 0 && part.proposed < part.most && rx.GivenByStaff(&line),
			Most:     part.proposed,
		}
		if n := quote.CoursePieces(&part.Entry, &part.Dosage) - part.Handed; n > 0 && n <= part.most && (row.Daily || row.Split && n < part.proposed) {
			row.Course = part.Dispensable(n)
		}
		batches, short, err := proposeBatches(r, b.place, &line, row.BillLine)
		if err != nil {
			return err
		}
		shelf, err := b.place.Shelf(r, line.Medicine)
		if err != nil {
			return err
		}
		row.Short, row.Stopped = short, shelf.StoppedBatches()
		if p.AtCounter && len(row.Stopped) == 0 { // otherwise the dispenser reads the batch off the pack
			row.Batch = batches
		}
		p.Medicines = append(p.Medicines, row)
	}
	if p.Verified = t.check.Verified; p.Verified != nil {
		p.Alerts = slices.DeleteFunc(slices.Concat(t.check.Alerts, t.check.Unchecked), safety.SaysHistoryUnknown)
	}
	return nil
}
