package counter

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paths"
	"xiangyi/protocol/care/service/medicines/prescription/internal/quote"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

// unusedRights lists this site's rights and those that may be on their way: the county's, or there every station's.
func unusedRights(r protocol.Reader) ([]care.Found[rx.Right], error) {
	if r.Site() == protocol.County {
		return unusedRightsAnywhere(r)
	}
	return unusedRightsAt(r, r.Site(), protocol.County)
}

// unusedRightsAnywhere lists every unused right that this site knows of. It costs a query for each station.
func unusedRightsAnywhere(r protocol.Reader) ([]care.Found[rx.Right], error) {
	places, err := care.All(r, care.OrganisationKind, care.AllOrganisations)
	if err != nil {
		return nil, err
	}
	holders := []protocol.Site{r.Site(), protocol.County}
	for i := range places {
		holders = append(holders, rx.SiteOf(&places[i].Value))
	}
	return unusedRightsAt(r, holders...)
}

func unusedRightsAt(r protocol.Reader, holders ...protocol.Site) (out []care.Found[rx.Right], _ error) {
	sorting.Sort(holders)
	for _, site := range slices.Compact(holders) {
		q := rx.RightsByHolder.Where(string(site), "no").Since(r.Now())
		held, err := care.All(r, rx.RightKind, q)
		if err != nil {
			return nil, err
		}
		out = append(out, slices.DeleteFunc(held, func(f care.Found[rx.Right]) bool { return f.Custodian().Custodian != site })...)
	}
	return out, nil
}

// showTransit makes a live page of the refusal for a right that is on its way. A county pharmacist can take any over.
func (p *CounterPage) showTransit(l *care.Look, code string, no *protocol.Refusal) error {
	t, _ := readPickupSlip(l, l.Actor, code) // it gives the right even if it refuses
	p.Transit, p.Prescription, p.Field.Value = no.Words, t.right.Prescription, t.code
	if !mayTakeOver(l) {
		if no.Words != rx.InTransit {
			return no
		}
		l.Saw(t.choice.Person, 1)
		return nil
	}
	c, err := rx.Read(l, p.Prescription)
	if err != nil {
		return err
	}
	l.Saw(c.Person, 1)
	p.Written = screen.Stamp(c.At) + " · " + care.StaffLabel(l, c.By)
	proposed, err := stock.Employer(l, l.Actor.ID)
	if err != nil {
		return err
	}
	if t.choice.Place != "" && t.choice.Site != t.right.Holder { // the patient's choice still waits for the right
		proposed = t.choice.Place
	}
	place := screen.Field{Name: "place", Label: "取药地点", Type: "select", Value: string(proposed), Options: []screen.Option{{Label: "请选择"}}}
	places, err := care.All(l, care.OrganisationKind, care.AllOrganisations)
	for _, o := range places {
		place.Options = append(place.Options, screen.Option{Value: string(o.Ref.ID), Label: o.Value.Name})
		if o.Value.Site == t.right.Holder {
			p.Holder = o.Value.Name
		}
	}
	p.Takeover = []screen.Field{place, {Name: "why", Label: "原因", MaxLength: 200, Optional: Unclaimed(&t.right, &t.choice)}}
	return errors.Join(err, rx.NeedCollectable(&c))
}

type counterInput struct {
	Question
	list.Query
	Name string `json:"name,omitempty"`
}

// addCollectable lists for a county pharmacist the prescriptions with a number or a patient's whole name,
// wherever they are to be collected. With neither it lists those of the pharmacist's hospital that have no place yet.
func (p *CounterPage) addCollectable(l *care.Look, number typedNumber, name string) error {
	own, err := stock.Employer(l, l.Actor.ID)
	if err != nil {
		return err
	}
	held, err := unusedRights(l)
	search := number != "" || name != ""
	for _, right := range held {
		code := string(right.Ref.ID)
		if !number.fitsCode(code) || !search && right.Value.Holder != protocol.County {
			continue
		}
		c, err := rx.Read(care.Unmasked(l), right.Value.Prescription) // the row names no medicine
		if err := forms.UnlessRefusal(err); err != nil {
			return err
		}
		wanted, err := number.fitsVisit(l, c.Note)
		if err != nil {
			return err
		}
		if !wanted || c.State != medicationrequest.Good || c.Review.Code != code {
			continue
		}
		patient, nameErr := forms.PatientName(l, c.Person)
		choice, choiceErr := rx.ReadChoice(care.Unmasked(l), c.ID)
		writtenAt, err := stock.Employer(l, c.By)
		if err := errors.Join(nameErr, choiceErr, err); err != nil {
			return err
		}
		free := Unclaimed(&right.Value, &choice)
		if name != "" && patient != name || !search && (!free || writtenAt != own) {
			continue
		}
		if p.Wait.Capped = len(p.Wait.Rows) == MaxCounterRows; p.Wait.Capped {
			break
		}
		open := screen.Button{Label: "发药", Icon: "pill", Href: "/prescription/counter?code=" + code}
		if free {
			open = collectHere("在本院取药", "/do/prescription.take-over", &c, own)
		}
		l.Offers(c.Person)
		p.Wait.Rows = append(p.Wait.Rows, screen.Row{Cells: []screen.Cell{
			{Text: patient, Note: rx.PickupNumber(code)}, {Text: rx.DayOf(c.Until().AddDate(0, 0, -1))}, {Buttons: []screen.Button{open}},
		}})
	}
	return err
}

// Unclaimed reports that moving a right overrules neither a station nor the patient, and so needs no reason.
func Unclaimed(right *rx.Right, choice *medicationrequest.Choice) bool {
	return right.Holder == protocol.County && choice.Place == ""
}

func mayTakeOver(l *care.Look) bool {
	return l.Site() == protocol.County && l.Actor.Role == care.Pharmacist
}

// collectHere records the choice with one press, and opens the checkout or the page that waits for the right.
func collectHere(label, action string, c *rx.Case, place care.ID) screen.Button {
	return screen.Button{Label: label, Icon: "pill", Action: action, Fields: []screen.Hidden{
		{Name: "prescription", Value: string(c.ID)}, {Name: "place", Value: string(place)},
		{Name: "next", Value: "/prescription/counter?code=" + c.Review.Code},
	}}
}

// chargeAfterTakeover adds up all hand-outs, so that the payment for a second one is not refunded as surplus.
func chargeAfterTakeover(r protocol.Reader, base billing.Charge, c *rx.Case, right *rx.Right) (billing.Charge, error) {
	if right.Taken == "" {
		return base, nil
	}
	twoSellers, err := rx.HandedOutAtTwoSites(r, c.Person, c.ID)
	if err != nil {
		return base, err
	}
	given, err := rx.StandingHandouts(r, c.Person, c.ID)
	sum, shares := base, map[protocol.Site]care.Fen{}
	for _, h := range given {
		one, err := dispensedCharge(r, base, c.Lines, h.Ref.ID)
		if !one.Cancelled {
			shares[h.Value.Site] += one.Total()
		}
		switch {
		case err != nil:
			return sum, err
		case !sum.Delivered || sum.Cancelled:
			sum = one
		case !one.Cancelled:
			sum.Items, sum.Sales = append(sum.Items, one.Items...), append(sum.Sales, one.Sales...)
			sum.Sites, sum.Offset = append(sum.Sites, one.Sites...), sum.Offset+one.Offset
			sum.Prepaid += one.Prepaid
			sum.Discount += one.Discount
			sum.Closed, sum.Disputed = sum.Closed && one.Closed, sum.Disputed || one.Disputed
		}
	}
	// With shares, a site that took its hand-out back before it heard of the other refunds its own takings.
	if len(given) > 1 || twoSellers || right.TwoSellers {
		sum.Shares = shares
	}
	if onlySheet := len(c.Rec.Heads) == 0; onlySheet && right.Twice { // this station does not see the other sale
		order, unread := care.ReadOrNone(r, billing.OrderKind, care.OrderID(sum.About))
		sum.Shares, shares[""] = shares, max(order.Fen-sum.Total(), 0)
		sum.Items = append(sum.Items, billing.ChargeItem{Name: "药费", Quantity: 1, Fen: shares[""]})
		return sum, errors.Join(err, unread)
	}
	return sum, err
}

// Recount brings a right that was taken over in line with the hand-outs, of which its old holder may have made one.
func Recount(d *care.Deed, c *rx.Case) error {
	was, rec, err := rx.RightOf(d, c.Review.Code)
	if was.Taken == "" {
		return forms.UnlessRefusal(err)
	}
	given, err := rx.StandingHandouts(d, c.Person, c.ID)
	if err != nil {
		return err
	}
	right := was
	if right.TwoSellers, err = rx.HandedOutAtTwoSites(d, c.Person, c.ID); err != nil {
		return err
	}
	right.Used, right.Handout, right.Twice = "no", "", len(given) > 1
	if len(given) > 0 {
		right.Used, right.Handout, right.Holder = "yes", given[0].Ref.ID, given[0].Value.Site
	}
	if right.Handout == was.Handout && right.Twice == was.Twice && right.TwoSellers == was.TwoSellers {
		return nil
	}
	if err := rx.TakeRight(d, &right, &rec, right.Holder); err != nil || !right.Twice {
		return err
	}
	who, err := care.ReadOrNone(d, care.ResidentKind, c.Person)
	if err != nil {
		return err
	}
	if err := care.Notify(d, care.Notice{
		Person: c.Person, About: chart.PrescriptionKind.Ref(c.ID), Reason: dispensedTwice.Reason, Path: paths.Resident(c.ID),
		Text: "同一张处方的药您取了两次。请不要重复吃，马上联系村医。",
	}); err != nil {
		return err
	}
	site, path := cmp.Or(who.Home, c.Site), paths.Sheet(c.ID)
	if i := slices.IndexFunc(given, func(h care.Found[medicationdispense.Handout]) bool { return h.Value.Site == site }); i >= 0 {
		path = paths.Sale(given[i].Ref.ID) // a site can take back only what it sold
	}
	return dispensedTwice.Open(d, "dispensed-twice-"+given[1].Ref.ID, care.Task{
		Site: site, About: chart.PrescriptionKind.Ref(c.ID), Person: c.Person, Path: path, Now: true,
		Words: "同一张处方在两处都发了药。请马上联系本人：不要重复服用，多的药退回发药的地方",
	})
}

var dispensedTwice = care.TaskType{
	Reason:       "dispensed-twice",
	Label:        "重复发药",
	For:          []care.Role{care.Doctor},
	Paths:        []string{paths.Sale("{id}"), paths.Sheet("{id}")},
	OpensChart:   true,
	ClosedByHand: true,
	Sides:        handoutSides,
}

func handoutSides(l *care.Look, _ care.ID, t care.Task) (sides []care.CrossingSide, _ error) {
	given, err := rx.StandingHandouts(l, t.Person, t.About.ID)
	for _, h := range given {
		sale, err := care.ReadOrNone(l, billing.SaleKind, h.Ref.ID)
		if err != nil {
			return nil, err
		}
		var lines []string
		for _, line := range sale.Lines {
			lines = append(lines, line.Name+" × "+quote.Words(&line))
		}
		sides = append(sides, care.SideOf(h.Head(), h.Value.By, h.Value.At, "发药", strings.Join(lines, "、")))
	}
	return sides, err
}
