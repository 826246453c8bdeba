package counter

import (
	"slices"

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

const maxExtras = 10

// draft is what can be charged and handed out now. The visit, the counter and dispensing before review each make one.
type draft struct {
	note      care.ID         // empty away from the visit's station, where a prescription's own order takes its price
	visit     encounter.Visit // only its note, if note is empty
	place     stock.Pharmacy
	prices    []billing.Price
	entered   map[string]billing.Price // by the codes of a submitted form
	schedule  quote.Schedule
	consented bool           // without it, doses, skin tests and waiting treatments are not charged
	fee       *billing.Price // the visit fee, while it is open
	feeByHand string         // its code, if it is open but not proposed
	credit    care.Fen       // paid on the bill for what was taken back, and not refunded yet
	noFee     bool           // the station's price list names none
	repeat    bool           // another visit of the same day bears the fee

	next *pickup   // the prescription that is dispensed here next, now or once it may be
	open []*pickup // the visit's prescriptions with something left to dispense here, next among them; nil at the counter
	away []care.ID // prescriptions that the patient collects elsewhere
	only care.ID   // the one prescription that was considered, if not all

	unchecked   bool      // it only gives amounts, so the safety check is not repeated
	cashier     bool      // the medicines are charged now, and handed out later
	selfService bool      // and at the patient's own request
	paidFor     []*pickup // those with an advance; a cashier's draft has them in neither next nor open
}

// Session is a *care.Deed or a *care.Look.
type Session interface {
	protocol.Reader
	Roster() []care.Service
}

// openDraft loads a visit, if that took place at this station.
func openDraft(r Session, note care.ID) (b *draft, err error) {
	b = &draft{visit: encounter.Visit{Account: &billing.VisitAccount{}}}
	if b.place, err = stock.PharmacyAt(r, r.Site()); err != nil {
		return nil, err
	}
	if !note.Valid() || r.Site() == protocol.County {
		return b, nil
	}
	if b.visit.Note, err = care.ReadOrNone(care.Unmasked(r), chart.VisitNoteKind, note); err != nil {
		return nil, err
	}
	if b.visit.Site != r.Site() {
		return b, nil
	}
	b.note = note
	if b.consented, err = care.Consented(r, b.visit.Person, care.ConsentHealth); err != nil {
		return nil, err
	}
	if b.consented {
		b.visit, err = encounter.Load(r, r.Roster(), b.visit.Person, note)
	} else {
		b.visit, err = encounter.LoadCharges(r, r.Roster(), note)
	}
	if err != nil {
		return nil, err
	}
	return b, b.addPrices(r)
}

// addPrices reads the station's price list, and the visit fee or else the credit on the bill.
func (b *draft) addPrices(r protocol.Reader) (err error) {
	if b.prices, err = administration.PlacePrices(r, b.place.ID); err != nil {
		return err
	}
	_, station, err := care.OrganisationAt(r, b.visit.Site)
	if err != nil {
		return err
	}
	if b.schedule, err = administration.FeeSchedule(r, &station, b.prices); err != nil {
		return err
	}
	if !slices.ContainsFunc(b.visit.Account.Sales, func(s billing.NetSale) bool { return s.OnBill() }) {
		if b.repeat, err = FeeCharged(r, &b.visit.Note); err != nil {
			return err
		}
		return b.addFee(r)
	}
	v, err := billing.OpenOrder(r, &billing.Sale{Visit: b.note})
	if err != nil {
		return err
	}
	for _, p := range v.Payments {
		if p.Method != billing.PayInsurance { // a settlement holds only for its own total
			b.credit += v.Surplus[p.Number]
		}
	}
	return nil
}

// sale is an empty sale on the visit's bill.
func (b *draft) sale(r protocol.Reader) *billing.Sale {
	return &billing.Sale{Person: b.visit.Person, Visit: b.note, Place: b.place.ID, Site: r.Site(), At: r.Now()}
}

// visitDraft takes the oldest prescription that can be dispensed, or only the named one.
func visitDraft(r Session, k *safety.Checker, who care.Actor, note, only care.ID) (*draft, error) {
	b, err := openDraft(r, note)
	if err != nil {
		return nil, err
	}
	if b.note == "" {
		return nil, protocol.Refuse("visit-elsewhere", "本站没有这次就诊，不能在这里收费")
	}
	if err := needOwnStaff(r, who, b.place.ID); err != nil {
		return nil, err
	}
	b.only, b.cashier = only, who.Role == care.Cashier
	b.unchecked = b.cashier
	return b, b.addPickups(r, k, func(*rx.Case) care.Actor { return who })
}

// addPickups prepares the visit's prescriptions, oldest first, for whoever would dispense each.
func (b *draft) addPickups(r protocol.Reader, k *safety.Checker, dispenser func(*rx.Case) care.Actor) error {
	for _, o := range slices.Backward(b.visit.Orders) {
		if b.only != "" && o.ID != b.only {
			continue
		}
		away, err := CollectedElsewhere(r, o.Case, b.visit.Site)
		if err != nil {
			return err
		}
		if away {
			b.away = append(b.away, o.ID)
			continue
		}
		p, err := pickupOf(r, k, dispenser(o.Case), b, &o)
		if err != nil {
			return err
		}
		b.add(p)
	}
	return nil
}

func (b *draft) add(p *pickup) {
	if p == nil || b.cashier && (p.advance != nil || !p.earlyFor.IsZero()) {
		return
	}
	b.open = append(b.open, p)
	if p.rank() > b.next.rank() {
		b.next = p
	}
}

func needOwnStaff(r protocol.Reader, who care.Actor, place care.ID) error {
	if who.Role == care.Doctor {
		return nil
	}
	own, err := stock.Employer(r, who.ID)
	if err != nil {
		return err
	}
	if own != place {
		return protocol.Refuse("elsewhere", "只有本站的医生和药师能在这里收费发药")
	}
	return nil
}

// CollectedElsewhere reports whether the patient chose another place than a station, or a delivery.
func CollectedElsewhere(r protocol.Reader, c *rx.Case, site protocol.Site) (bool, error) {
	if c.State != medicationrequest.Good {
		return false, nil
	}
	choice, err := rx.ReadChoice(r, c.ID)
	if err != nil {
		return false, err
	}
	here, _, err := care.OrganisationAt(r, site)
	return choice.Place != "" && (choice.Place != here || choice.Shipment != ""), err
}

// rank puts what can go out first, a new prescription before a remainder, and a due dose before a later one.
func (p *pickup) rank() int {
	if p == nil {
		return 0
	}
	n := 1
	if p.waiting() == nil {
		n += 4
	}
	if !p.continues() {
		n += 2
	}
	if p.earlyFor.IsZero() {
		n++
	}
	return n
}

// counterDraft finds the prescription by its pick-up code.
func counterDraft(r Session, k *safety.Checker, who care.Actor, code string) (*draft, error) {
	t, err := readPickupSlip(r, who, code)
	if err != nil {
		return nil, err
	}
	err = rx.NeedUsableRight(r, &t.right)
	if no, refused := protocol.AsRefusal(err); refused && t.right.Handout != "" {
		return nil, no.Offer(paths.Sale(t.right.Handout)) // another village has no chart in which to find the sale
	}
	if err != nil {
		return nil, err
	}
	if t.choice.Site != r.Site() { // the right has yet to follow, and the stock and the bill would be that place's
		return nil, protocol.Refuse("elsewhere", rx.InTransit)
	}
	b, err := openDraft(r, t.note)
	if err != nil {
		return nil, err
	}
	b.place.ID, b.only = t.choice.Place, t.right.Prescription
	if b.next, err = pickupOfSlip(r, t); err != nil {
		return nil, err
	}
	b.next.proposeFirst(b.note != "" && t.site == r.Site() && t.choice.Shipment == "")
	return b, b.completePickup(r, k, b.next)
}

// offlineDraft is for a prescription that the policy allows before its review. If the approval has arrived since its
// form was opened, it is the ordinary checkout.
func offlineDraft(r Session, k *safety.Checker, who care.Actor, c *rx.Case) (*draft, error) {
	if c.State == medicationrequest.Good {
		b, err := visitDraft(r, k, who, c.Note, c.ID)
		if err != nil {
			return nil, err
		}
		if b.next == nil { // the patient has chosen another place
			return nil, amountChanged()
		}
		return b, nil
	}
	if err := care.NeedConsent(r, who, c.Person, care.ConsentHealth); err != nil {
		return nil, err
	}
	if _, err := MayIssueOffline(r, k, who, c); err != nil {
		return nil, err
	}
	b, err := openDraft(r, c.Note)
	if err != nil {
		return nil, err
	}
	o, err := administration.ReadOrder(r, c)
	if err != nil {
		return nil, err
	}
	b.only = c.ID
	b.next, err = pickupOf(r, k, who, b, &o)
	return b, err
}

// onBill reports whether the visit's bill takes the medicines. Those paid beforehand stay on their own order.
func (b *draft) onBill() bool { return b.note != "" && (b.next == nil || b.next.paid == 0) }

// addFee proposes the visit fee for the doctor's title or for all doctors, if the station lists one. A patient owes it
// once a day, and not for a note that only adopts advice.
func (b *draft) addFee(r protocol.Reader) error {
	doctor, err := care.ReadOrNone(r, care.StaffKind, b.visit.By)
	if err != nil {
		return err
	}
	fee, err := billing.VisitPrice(r, b.place.ID, "", doctor.Title)
	switch b.noFee = fee.Code == ""; {
	case b.noFee, b.repeat:
	case b.visit.OnlyAdopts():
		b.feeByHand = fee.Code
	default:
		b.fee = &fee
	}
	return err
}

// FeeCharged reports whether the station has charged the patient a visit fee for the day of a visit. It goes by the
// visits' days, so that it does not matter when, or in which order, they are paid.
func FeeCharged(r protocol.Reader, visit *chart.Note) (bool, error) {
	r = care.Unmasked(r) // it names no medicine
	q := billing.SalesByPerson.For(visit.Person)
	q.From = care.StartOfDay(visit.At)
	sales, err := care.All(r, billing.SaleKind, q)
	if err != nil {
		return false, forms.UnlessRefusal(err)
	}
	for i := range sales {
		s := &sales[i].Value
		if s.Of != "" || s.Site != visit.Site || s.Paid == billing.SoldFree || !slices.ContainsFunc(s.Lines, isVisitFee) {
			continue
		}
		other, err := care.ReadOrNone(r, chart.VisitNoteKind, s.Visit)
		if err := forms.UnlessRefusal(err); err != nil {
			return false, err
		}
		withdrawn, err := care.Retracted(r, chart.VisitNoteKind.Ref(s.Visit)) // its bill is to be refunded
		if err := forms.UnlessRefusal(err); err != nil {
			return false, err
		}
		if withdrawn || rx.DayOf(other.At) != rx.DayOf(visit.At) {
			continue
		}
		net, err := billing.ReadSale(r, sales[i].Ref.ID)
		if err != nil {
			return false, err
		}
		if slices.ContainsFunc(net.Kept, isVisitFee) {
			return true, nil
		}
	}
	return false, nil
}

func isVisitFee(l billing.BillLine) bool { return l.Type == billing.LineVisitFee && l.Fen > 0 }

// addEntered reads the prices of the rows that a form has. An order may name an item that the list no longer offers.
func (b *draft) addEntered(r protocol.Reader, in *Slip) (err error) {
	b.entered = map[string]billing.Price{}
	for _, code := range in.Extra[:min(len(in.Extra), maxExtras)] {
		if code == "" || !billing.PriceRef(b.place.ID, code).ID.Valid() {
			continue
		}
		if b.entered[code], err = billing.FindPrice(r, b.place.ID, code); err != nil {
			return err
		}
	}
	return nil
}

// OwnVisitFee is what a visit of this doctor costs here; nil if the price list does not say.
func OwnVisitFee(l *care.Look) (*billing.Price, error) {
	b, err := openDraft(l, "")
	if err != nil {
		return nil, err
	}
	b.visit.By = l.Actor.ID
	if err := b.addFee(l); err != nil {
		return nil, err
	}
	return b.fee, nil
}
