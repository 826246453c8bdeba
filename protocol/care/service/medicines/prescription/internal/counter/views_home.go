package counter

import (
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paths"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
)

// homeDays is how long an uncharged visit or an unpaid refund stays on the home page. An advance stays until it ends.
const homeDays = 3

// homeCourseDays is how long it lists the further days of a course. The dispensing page has later ones, and charges them.
const homeCourseDays = 7

// deskRows is a cashier's or pharmacist's work on the station's own visits. No row names a medicine.
func deskRows(l *care.Look) (out []care.Task, _ error) {
	notes, err := unsettledVisits(l)
	if err != nil {
		return nil, err
	}
	for _, note := range notes {
		rows, err := visitRows(unmasked{l.Unmasked(), l.Roster()}, l.Actor, note)
		if err := forms.UnlessRefusal(err); err != nil { // it took place elsewhere, or was withdrawn
			return nil, err
		}
		out = append(out, rows...)
	}
	return out, nil
}

// unsettledVisits leaves out the many visits that one sale has settled, since pricing each would be slow.
func unsettledVisits(l *care.Look) ([]care.ID, error) {
	r := care.Unmasked(l)
	recently := l.Now().AddDate(0, 0, -homeDays)
	notes, notesErr := care.IDs(r, chart.AllVisitNotes.Since(recently))
	plans, plansErr := care.IDs(r, administration.AllTreatmentPlans.Since(recently))
	sales, salesErr := care.All(r, billing.SaleKind, billing.AllSales.Since(recently))
	advances, advancesErr := care.All(r, billing.SaleKind, openAdvances)
	rights, rightsErr := unusedRights(r)
	remainders, err := RemaindersDue(l, medicationdispense.AllHandouts.Since(l.Now().AddDate(0, 0, -homeCourseDays)))
	if err = errors.Join(err, notesErr, plansErr, salesErr, advancesErr, rightsErr); errors.Is(err, protocol.ErrNoIndex) {
		return nil, protocol.Refuse("indexing", "正在办理，请稍等，不用再点") // the home page says that it is incomplete
	}
	if err != nil {
		return nil, err
	}
	open, charged := plans, map[care.ID]bool{}
	for _, f := range append(sales, advances...) {
		s := &f.Value
		if charged[s.Visit] = true; s.Advance || s.Of != "" || s.Paid == billing.SoldInsurance && !s.Authorised {
			open = append(open, s.Visit)
		}
	}
	var prescriptions []care.ID
	for i := range rights {
		prescriptions = append(prescriptions, rights[i].Value.Prescription)
	}
	for i := range remainders {
		prescriptions = append(prescriptions, remainders[i].Prescription)
	}
	for _, id := range prescriptions {
		p, _, err := rx.Find(r, id)
		if err := forms.UnlessRefusal(err); err != nil {
			return nil, err
		}
		open = append(open, p.Note)
	}
	open = append(open, slices.DeleteFunc(notes, func(note care.ID) bool { return charged[note] })...)
	sorting.Sort(open)
	return slices.Compact(open), nil
}

func visitRows(r Session, who care.Actor, note care.ID) (out []care.Task, _ error) {
	cashier := care.Actor{ID: who.ID, Role: care.Cashier} // whose draft tells the paid from the unpaid
	b, err := visitDraft(r, &safety.Checker{}, cashier, note, "")
	if err != nil {
		return nil, err
	}
	add := func(words, path string, own bool) {
		row := care.Task{About: billing.BillKind.Ref(note), Person: b.visit.Person, Words: words, Path: path, Opened: b.visit.At}
		if !own {
			row.Reason = care.AwaitsPatient
		}
		out = append(out, row)
	}
	u := b.unbilled()
	if who.Role == care.Pharmacist {
		for _, p := range slices.Concat(b.paidFor, b.open) {
			switch {
			case p.waiting() != nil:
			case (p.advance != nil || u.Next == 0) && !b.awaitsPayment(p.advance):
				add("待发药（已缴费）", paths.Checkout(p.known.ID), true)
			default:
				add("待发药（未缴费）", paths.Checkout(p.known.ID), false)
			}
		}
		if b.next == nil && u.Next > 0 {
			add("待收费", paths.Charge(note), false)
			out[len(out)-1].Fen = u.Next
		}
		return out, nil
	}
	account, err := b.withEndedOrders(r)
	if err != nil {
		return nil, err
	}
	treatments, err := b.visit.Treatments.ReadOpen(r, b.visit.Account)
	stranded := slices.ContainsFunc(b.advances(""), func(a openAdvance) bool { return a.Stranded })
	ofNext := func(s billing.NetSale) bool { return s.Prescription == b.next.right.Prescription }
	// A credit for the same medicines, with nothing to add, is what the patient asked to have back.
	setsOff := b.creditIsKept() && (u.Next > 0 || !slices.ContainsFunc(b.visit.Account.Sales, ofNext))
	switch step := account.Step(); {
	case setsOff: // one row has the difference, and replaces the county's task to refund the whole credit
		words, fen := "待收费", u.Next
		if u.Next == 0 && u.Overpaid > 0 {
			words, fen = "待退费", u.Overpaid
		}
		add(words, paths.Charge(note), b.next.waiting() == nil)
		out[0].About, out[0].Fen = billing.OrderKind.Ref(step.Order), fen
	case stranded || treatments.Refund > 0 || step.State == billing.MoneyRefund:
		add("待退费", paths.Charge(note), true)
		for i := range b.visit.Account.Sales {
			for _, back := range b.visit.Account.Sales[i].Returns {
				out[0].Opened = rx.LaterOf(out[0].Opened, back.At)
			}
		}
		if step.State == billing.MoneyRefund {
			out[0].About, out[0].Fen = billing.OrderKind.Ref(step.Order), step.Fen
		}
	case u.Next > 0 && (b.next == nil || b.next.waiting() == nil):
		add("待收费", paths.Charge(note), true)
		out[0].Fen = u.Next
	case step.State == billing.MoneyUnconfirmed:
		add(step.Words, billing.OrderPath(step.Order), true)
	}
	return out, err
}

// lastReceipt leads from the home page, where a payment ends, to the receipt of the viewer's latest sale.
func lastReceipt(l *care.Look) ([]care.Count, error) {
	if l.Actor.Role != care.Cashier || l.Site() == protocol.County {
		return nil, nil
	}
	q := care.QueryToday(l, billing.AllSales)
	q.Latest = true
	for f, err := range care.Each(care.Unmasked(l), billing.SaleKind, q) {
		if err != nil {
			return nil, err
		}
		if s := &f.Value; s.By == l.Actor.ID && s.Of == "" {
			return []care.Count{{Label: "上一笔缴费凭证", Icon: "printer", Path: billing.OrderPath(s.Order), Count: 1}}, nil
		}
	}
	return nil, nil
}
