package counter

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paths"
	"xiangyi/protocol/care/service/medicines/prescription/internal/quote"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
	"xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

// pickup is one prescription at the checkout.
type pickup struct {
	pickupSlip
	known    *rx.Case // nil if it came by its pick-up code
	balance  *rx.Balance
	holds    []rx.Hold
	stops    []care.ID // as in administration.Order
	portions []portion
	rest     []int            // as in rx.Fulfilment.Remainder
	days     int              // the policy's limit, if that holds a part back until the review
	paid     care.Fen         // on its own order
	own      *billing.Invoice // that order; nil for a remainder
	advance  *billing.NetSale // that has charged it on the visit's bill
	check    safety.Recheck
	alerted  []int             // the lines whose new alerts ask for check.Verified; nil: it is asked for any line
	childKg  float64           // zero for an adult
	allergic []care.ID         // medicines whose skin test is not priced in advance
	Blocked  *protocol.Refusal // why not now
	earlyFor time.Time         // when the next dose is due, if drawing it now would be early

	replacesFree bool // see the function
	paysAhead    bool // it is only being charged, at its patient's request, so it waits for no skin test
}

// portion is how much of a line goes out now, in pieces.
type portion struct {
	*rx.LineBalance
	most, proposed int
	enough         int // less needs a reason
	hold           rx.Hold
	test           *quote.Event // the skin test that it waits for, if that is priced in advance
	stopped        bool         // by a doctor, since it was signed
	withheld       string       // zh-CN: why none is proposed

	incomplete *protocol.Refusal // a line of its bag is stopped, or no longer available
}

// continues reports whether an earlier hand-out has used the right.
func (p *pickup) continues() bool { return p.balance.FirstID != "" }

// noteNotice goes by the sheet at a station that has nothing else.
func (p *pickup) noteNotice(r protocol.Reader) (*screen.Notice, error) {
	if p.known != nil {
		return rx.NoteNotice(r, p.known)
	}
	if p.note == "" {
		return rx.RevisionNotice(p.sheet.Revised), nil
	}
	c, err := rx.Read(care.Unmasked(r), p.right.Prescription) // the notice quotes nothing
	if err != nil {
		return nil, forms.UnlessRefusal(err)
	}
	return rx.NoteNotice(r, &c)
}

func pickupAt(o *administration.Order, place stock.Pharmacy) *pickup {
	return &pickup{known: o.Case, balance: o.Balance, holds: o.Holds, stops: o.Stops, pickupSlip: pickupSlip{
		code:   o.Review.Code,
		right:  rx.Right{Prescription: o.ID},
		choice: medicationrequest.Choice{Person: o.Person, Place: place.ID, Site: place.Site},
	}}
}

// block keeps the first refusal for the page and the action, and returns any other error.
func (p *pickup) block(err error) error {
	no, refused := protocol.AsRefusal(err)
	if !refused {
		return err
	}
	p.Blocked = cmp.Or(p.Blocked, no)
	return nil
}

// pickupOf loads and plans a prescription at the station of its visit. It is nil if nothing of it is to be handed out.
func pickupOf(r protocol.Reader, k *safety.Checker, who care.Actor, b *draft, o *administration.Order) (p *pickup, err error) {
	c, here := o.Case, o.Site == b.place.Site
	switch {
	case c.State == medicationrequest.Stopped || c.State == medicationrequest.Void || len(c.Lines) == 0:
		return nil, nil
	case c.State == medicationrequest.Handed && !here:
		return nil, nil
	case c.State == medicationrequest.Handed:
		if p = remainderPickup(r, o, b.place); p == nil {
			return nil, nil
		}
	default:
		p = pickupAt(o, b.place)
		if err := p.block(needDispensable(r, k, who, p)); err != nil {
			return nil, err
		}
		if p.own, err = OwnOrder(r, p.right.Prescription); err != nil {
			return nil, err
		}
		p.proposeFirst(here)
	}
	if p.sheet, err = rx.DispensingSheet(r, c); err != nil {
		return nil, err
	}
	if p.allergic, err = k.AllergicTo(r, c); err != nil {
		return nil, err
	}
	return p, b.completePickup(r, k, p)
}

// completePickup withholds what cannot go out, applies the visit's earlier sales, and repeats the safety check.
func (b *draft) completePickup(r protocol.Reader, k *safety.Checker, p *pickup) (err error) {
	if p.replacesFree, err = replacesFree(r, b.visit.Account.Sales, p.right.Prescription); err != nil {
		return err
	}
	now := care.Midnight(r)
	if slices.Contains(p.holds, rx.HoldUntested) { // a visit's state that asks for the time is not reused
		now = r.Now()
	}
	p.withhold(now)
	b.applyAdvance(p)
	if b.unchecked || p.Blocked != nil {
		return nil
	}
	err = p.recheck(r, k)
	unanswered := func(s rx.Said) bool { return !safety.SaysHistoryUnknown(s) }
	if p.firstBeforeReview() && slices.ContainsFunc(p.check.Unchecked, unanswered) {
		p.check.Verified = &screen.Field{Name: "verified", Label: "核实情况", Hint: uncheckedWords, MaxLength: safety.MaxVerified}
		p.alerted = nil
	}
	return p.block(err)
}

// needDispensable applies the rules of the right, or those of dispensing before review.
func needDispensable(r protocol.Reader, k *safety.Checker, who care.Actor, p *pickup) (err error) {
	switch c := p.known; c.State {
	case medicationrequest.Good:
		if p.right, p.rec, err = rx.RightOf(r, p.code); err != nil {
			p.right.Prescription = c.ID
			return err
		}
		return rx.NeedUsableRight(r, &p.right)
	case medicationrequest.Sent:
		if p.code = ""; who.Role == care.Cashier {
			return rx.NeedCollectable(c)
		}
		p.days, err = MayIssueOffline(r, k, who, c)
		if no, refused := protocol.AsRefusal(err); refused {
			return whyAwaitReview(r, c, no)
		}
		return err
	}
	return notSigned()
}

// whyAwaitReview keeps a refusal of the offline policy only if it says more than "not reviewed", as one does that names
// the time from which the prescription may be dispensed.
func whyAwaitReview(r protocol.Reader, c *rx.Case, no *protocol.Refusal) error {
	if no.Code == "offline-off" || no.Code == Sending || no.Code == "county-has-it" && len(no.Args) == 0 {
		return rx.NeedCollectable(c)
	}
	if !MattersOnlyOffline(no) {
		return no
	}
	cutOff, err := CutOff(r, c)
	if err != nil {
		return err
	}
	if cutOff {
		return no
	}
	return rx.NeedCollectable(c)
}

func notSigned() *protocol.Refusal { return protocol.Refuse("not-signed", "处方还没有签好名") }

// pickupOfSlip loads a prescription that came by its pick-up code. Another village's station has only the sheet, which
// asks for a check of stopped injections.
func pickupOfSlip(r protocol.Reader, t pickupSlip) (p *pickup, err error) {
	p = &pickup{pickupSlip: t}
	if p.balance, err = rx.ReadBalance(r, t.sheet.Lines, ""); err != nil {
		return nil, err
	}
	if p.own, err = OwnOrder(r, t.right.Prescription); err != nil {
		return nil, err
	}
	c, err := rx.Read(care.Unmasked(r), t.right.Prescription)
	if elsewhere := care.IsRefusal(err); elsewhere {
		p.holds = rx.SheetHolds(&t.sheet, p.balance)
		return p, nil
	}
	if err != nil {
		return nil, err
	}
	if p.stops, err = rx.StoppedInjections(r, &c); err != nil {
		return nil, err
	}
	c.Lines = t.sheet.Lines
	p.holds, err = rx.ReadHolds(r, &c)
	return p, err
}

// withhold takes off the proposal what is held, stopped or no longer available.
func (p *pickup) withhold(now time.Time) {
	for i := range p.portions {
		part := &p.portions[i]
		if part.hold = p.holds[i]; part.hold == rx.HoldPositive {
			part.proposed, part.withheld = 0, part.hold.Words()
		} else if part.unavailable(now) != nil {
			part.proposed, part.withheld = 0, "已停用或规格有变"
			if part.Herb { // the rest is another formula, which nobody has signed or reviewed
				no := protocol.Refuse("formula-incomplete", "%s已停用或规格有变，饮片方不能缺味发药。请医生另开处方", part.Name)
				p.Blocked = cmp.Or(p.Blocked, no.Offer(paths.Sheet(p.right.Prescription)))
			}
		}
		// The hold is on the rest of its bag too.
		if part.hold == rx.HoldUntested && part.NeedsSkinTest() && !slices.Contains(p.allergic, part.Medicine) {
			part.test = new(quote.SkinTest(part.Medicine, now, false))
		}
	}
	p.withholdIncomplete(now)
	if !p.continues() {
		p.withholdStopped()
	}
}

// withholdStopped holds back the injections that a doctor has stopped before their first hand-out.
func (p *pickup) withholdStopped() {
	for i := range min(len(p.stops), len(p.portions)) {
		if part := &p.portions[i]; p.stops[i] != "" {
			part.stopped, part.proposed, part.withheld = true, 0, "医生已停用"
			part.incomplete = protocol.Refuse("injection-stopped", "医生已停用这组注射或输液，不能发药").
				Offer(paths.Sheet(p.right.Prescription))
		}
	}
}

// withholdIncomplete holds back a bag that lacks a line, since it was signed and checked as a whole.
func (p *pickup) withholdIncomplete(now time.Time) {
	for i := range p.portions {
		lacking := &p.portions[i]
		if lacking.unavailable(now) == nil || lacking.CoversDose() {
			continue
		}
		for j := range p.portions {
			if part := &p.portions[j]; j != i && lacking.sameBag(part) {
				part.proposed, part.withheld = 0, cmp.Or(part.withheld, "同组的药已停用或规格有变")
				part.incomplete = protocol.Refuse("group-unavailable", "%s已停用或规格有变，同组的药不能单独发，请另开处方", lacking.Name).
					Offer(paths.Sheet(p.right.Prescription))
			}
		}
	}
}

func (p *portion) sameBag(other *portion) bool { return p.Group != 0 && p.Group == other.Group }

func (p *pickup) firstBeforeReview() bool { return p.code == "" && !p.continues() }

// proposeFirst sets the quantities of a first hand-out. byDay: a course's later days can be drawn here.
func (p *pickup) proposeFirst(byDay bool) {
	limited := false
	for i := range p.balance.Lines {
		l := &p.balance.Lines[i]
		most := min(l.BeforeReview(p.days), l.StatutoryLimit())
		part := portion{LineBalance: l, most: most, proposed: most, enough: min(most, cmp.Or(quote.CoursePieces(&l.Entry, &l.Dosage), most))}
		if byDay && rx.GivenByStaff(&l.PrescriptionLine) {
			part.proposed, part.enough = min(l.NextDay(), most), min(l.ForDoses(1), most)
		}
		p.portions, limited = append(p.portions, part), limited || l.BeforeReview(p.days) < l.Prescribed()
	}
	if !limited {
		p.days = 0
	}
	if p.paid = prepayment(p.own); p.paid > 0 {
		p.proposeWhole()
	}
}

// proposeWhole proposes all days of a course, as is done when its patient pays for it beforehand.
func (p *pickup) proposeWhole() {
	for i := range p.portions {
		if part := &p.portions[i]; part.withheld == "" {
			part.proposed = part.most
		}
	}
}

// unavailable refuses a medicine that was withdrawn, or whose entry is no longer what was signed.
func (p *portion) unavailable(now time.Time) *protocol.Refusal {
	switch {
	case p.Entry.Generic == "" || !p.Entry.Usable(now):
		return protocol.Refuse("medicine-out", "%s：不在药品目录里，或已停用，请换一种", p.Name).OnField("packs")
	case !p.Entry.SameStrength(p.Strength, p.Unit):
		return protocol.Refuse("strength-changed", "%s：目录里的规格与处方不同，请另开处方", p.Name).OnField("packs")
	}
	return nil
}

func (p *portion) awaitsTest() bool { return p.hold == rx.HoldUntested && p.most > 0 && !p.stopped }

// waiting is why the page offers no hand-over; nil if it does.
func (p *pickup) waiting() *protocol.Refusal {
	signed := p.known == nil || p.known.State != medicationrequest.Draft
	for i := range p.portions {
		if part := &p.portions[i]; signed && part.awaitsTest() && !p.paysAhead {
			return rx.HoldRefusal(rx.HoldUntested, p.right.Prescription, part.Name)
		}
	}
	if p.Blocked != nil || slices.ContainsFunc(p.portions, func(part portion) bool { return part.proposed > 0 }) {
		return p.Blocked
	}
	for i := range p.portions {
		if no := p.portions[i].incomplete; no != nil {
			return no
		}
	}
	return protocol.Refuse("nothing-available", "处方上的药都已停用或规格有变，请另开处方").Offer(paths.Sheet(p.right.Prescription))
}

// HomeRows are the patients who chose the viewer's pharmacy and have not come yet, and at a desk its own visits.
func HomeRows(l *care.Look) (out []care.Task, _ error) {
	slips, err := new(CounterPage).waiting(l, "")
	if err != nil {
		return nil, err
	}
	if l.Site() != protocol.County {
		slips = slices.DeleteFunc(slips, func(t pickupSlip) bool { return t.site == l.Site() && t.choice.Shipment == "" })
		out, err = deskRows(l)
	}
	for _, t := range slips {
		out = append(out, care.Task{
			Reason: care.AwaitsPatient, About: chart.PrescriptionKind.Ref(t.right.Prescription), Person: t.choice.Person, Site: t.site,
			Words: "待取药", Path: "/prescription/counter?code=" + t.code, Opened: t.choice.At,
		})
	}
	return out, err
}
