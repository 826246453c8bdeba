package prescription

import (
	"slices"
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/encounter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paths"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
	"xiangyi/protocol/care/service/medicines/prescription/internal/shipping"
	"xiangyi/protocol/care/service/medicines/prescription/internal/status"
)

// residentStep is a prescription's state for its patient. The home card, the list and the page all show it.
type residentStep struct {
	screen.Notice
	code   status.Code
	pickup status.Pickup

	choice   medicationrequest.Choice // zero until a place is chosen for this review
	order    care.ID
	shipment *care.Found[rx.Shipment]
}

func readResidentStep(r protocol.Reader, c *rx.Case) (s residentStep, err error) {
	if s.code, err = rx.StatusOf(r, c); err != nil {
		return s, err
	}
	if s.shipment, err = rx.CurrentShipment(r, c); err != nil {
		return s, err
	}
	if s.choice, err = rx.ReadChoice(r, c.ID); err != nil {
		return s, err
	}
	if c.State == medicationrequest.Good && s.code != status.Changed {
		if err := s.addPickup(r, c); err != nil {
			return s, err
		}
	}
	if s.code == status.Approved {
		s.code = s.pickup.Code()
	}
	s.Notice = s.code.Notice()
	s.Action = s.button(c.ID)
	if s.shipment == nil {
		return s, nil
	}
	err = shipping.DescribeParcel(r, s.shipment, s.code, &s.Notice)
	return s, err
}

func (s *residentStep) addPickup(r protocol.Reader, c *rx.Case) (err error) {
	if s.order, s.pickup.Medicines, err = amountDue(r, c, &s.choice); err != nil {
		return err
	}
	s.pickup.Fees, err = unbilledFees(care.Unmasked(r), c) // it gives only an amount
	if err := forms.UnlessRefusal(err); err != nil {
		return err
	}
	shipped := s.choice.Shipment != ""
	failed := shipped && (s.shipment == nil || !rx.ParcelOpen(&s.shipment.Value))
	if s.choice.Code != c.Review.Code || failed {
		s.choice = medicationrequest.Choice{}
		return nil
	}
	right, err := rx.KnownRight(r, c)
	if err != nil {
		return err
	}
	rec, err := r.Get(medicationrequest.PharmacyChoiceKind.Ref(c.ID))
	if err != nil {
		return err
	}
	unheard, err := choiceUnheard(r, c.ID, &s.choice)
	if err != nil {
		return err
	}
	level, err := care.LevelOf(r, &rec)
	unsent := unheard || level == protocol.SavedHere && s.choice.Site != r.Site()
	s.pickup.Chosen, s.pickup.Shipped, s.pickup.Moving = true, shipped, unsent || right.Holder != s.choice.Site
	if s.pickup.Moving && !shipped { // nobody is asked to pay for what cannot be collected yet
		s.pickup.Medicines = 0
	}
	return err
}

// unbilledFees is what the visit's station has yet to charge beside the medicines.
func unbilledFees(r protocol.Reader, c *rx.Case) (care.Fen, error) {
	v, err := encounter.Load(r, nil, c.Person, c.Note)
	if err != nil {
		return 0, err
	}
	u, err := counter.ReadUnbilled(r, new(safety.Checker), &v)
	return u.AllFees, err
}

// amountDue gives a prescription's order and what can be paid on it now.
func amountDue(r protocol.Reader, c *rx.Case, choice *medicationrequest.Choice) (care.ID, care.Fen, error) {
	v, err := counter.PickupOrder(r, c, choice)
	if err != nil {
		return "", 0, err
	}
	open, err := care.ItemOpen(r, billing.PaymentItem)
	if err != nil {
		return "", 0, err
	}
	if !open || !v.Payable() || v.Sold && v.Step().Waits {
		return "", 0, nil
	}
	return v.ID, v.Due, nil
}

func (s *residentStep) button(id care.ID) *screen.Button {
	primary := func(label, icon, href string) *screen.Button {
		return &screen.Button{Label: label, Icon: icon, Href: href, Look: screen.Primary}
	}
	code := s.code
	if code == status.Alerted { // the counter asks about it, so the way there stays open
		code = s.pickup.Code()
	}
	switch code {
	case status.ChoosePlace:
		return primary("选择到哪里取药", "map-pin", "/prescription/places/"+string(id))
	case status.PayBeforePickup, status.PayBeforeShipping:
		return primary("去缴费", "wallet", billing.OrderPath(s.order))
	case status.AwaitParcel:
		return primary("配送进度", "send", "/prescription/shipment/"+string(s.shipment.Ref.ID))
	}
	if s.code.InUse() {
		return &screen.Button{Label: "添加用药提醒", Icon: "bell-ring", Href: "/taking"}
	}
	return nil
}

// number is empty until there is a counter to say it at.
func (s *residentStep) number() string {
	if !s.pickup.Chosen || s.pickup.Shipped {
		return ""
	}
	return rx.PickupNumber(s.choice.Code)
}

// card is the step on the resident's home page. It stays open until the remainder is out or the parcel has arrived.
func (s *residentStep) card(c *rx.Case) parts.CareStep {
	step := parts.CareStep{Stage: parts.StagePharmacy, Done: c.State == medicationrequest.Handed, At: c.At, About: chart.PrescriptionKind.Ref(c.ID)}
	step.Path, step.Due = paths.Resident(c.ID), c.Until().Add(-time.Minute)
	step.Label, step.Icon, step.Code, step.Fen, step.Org = s.Title, "pill", s.number(), s.pickup.Medicines, s.choice.Place
	switch {
	case s.code.ToDo() != "":
		step.Label, step.Done, step.Due = s.code.ToDo(), false, time.Time{}
	case c.State == medicationrequest.Handed && s.shipment != nil:
		step.Icon, step.Done = "send", !rx.ParcelOpen(&s.shipment.Value)
	case c.State == medicationrequest.Good && s.Action != nil:
		step.Icon = s.Action.Icon
	}
	if s.shipment != nil && step.Org != "" {
		step.Org, step.Address, step.Due = "", s.shipment.Value.Address, time.Time{}
	}
	return step
}

// careSteps gives a card for each prescription that can be collected, has been, or is awaited from the county.
func careSteps(r protocol.Reader, person care.ID, since time.Time) (out []parts.CareStep, err error) {
	unmasked := func(c *rx.Case) bool { return !care.Locked(&c.Rec) || len(c.Lines) > 0 }
	cases, err := rx.ReadCases(r, chart.PrescriptionsByPerson.For(person).Since(since), unmasked)
	for _, c := range cases {
		awaited := c.State == medicationrequest.Sent && c.Site == protocol.County // its patient waits at home for the review
		if c.State != medicationrequest.Good && c.State != medicationrequest.Handed && !awaited {
			continue
		}
		next, err := readResidentStep(r, &c)
		if err != nil {
			return nil, err
		}
		step := next.card(&c)
		named := c
		if next.code.AwaitsDoses() {
			named.Lines = slices.DeleteFunc(slices.Clone(c.Lines), func(l chart.PrescriptionLine) bool { return !rx.Injected(l.Route) })
			if step.Due, err = administration.NextDose(care.Unmasked(r), &c); err != nil { // it gives only a time
				return nil, err
			}
			step.Booked = !step.Due.IsZero()
		}
		if step.Subject, step.Count, err = rx.Headline(r, &named); err != nil {
			return nil, err
		}
		if !step.Done {
			if step.Instruction, err = rx.Instruction(r, &c); err != nil {
				return nil, err
			}
		}
		out = append(out, step)
	}
	return out, err
}

// offerJointPayment offers the visit's station with one bill. Nothing is chosen until the patient presses it.
func (p *ReadPage) offerJointPayment(l *care.Look, c *rx.Case, step *residentStep) error {
	order, err := counter.PickupOrder(l, c, &step.choice)
	if err != nil {
		return err
	}
	if p.WithFee = order.Sold && !order.Step().Waits; p.WithFee {
		if p.Visit != nil && p.Visit.Order == order.ID && p.Due > 0 {
			p.Visit = nil // it says the same
		}
		p.Pay, err = billing.PayPromptFor(l, order.Charge)
		return err
	}
	if step.choice.Total > 0 && l.Site() != c.Site {
		if l.Now().Sub(step.choice.At) <= counter.RequestValidity {
			p.Due, p.VisitFee, p.Pay = 0, 0, nil
			p.Next = &screen.Button{Label: "卫生站正在算账，半分钟内就好。点这里再看", Icon: "hourglass", Href: paths.Resident(c.ID)}
		}
		return nil // an offline station makes no bill: the medicines are then paid alone
	}
	total, err := counter.JointTotal(l, c)
	if total == 0 {
		return err
	}
	place, station, err := care.OrganisationAt(l, c.Site)
	next := billing.OrderPath(care.OrderID(billing.BillKind.Ref(c.Note)))
	if l.Site() != c.Site { // this page shows the bill once the station has made it
		next = paths.Resident(c.ID)
	}
	p.Joint = &jointOffer{Station: station.Name, Total: total, Button: screen.Button{
		Label: "在这个卫生站取，一起缴费", Icon: "wallet", Look: screen.Primary, Action: "/do/" + string(Choose),
		Fields: []screen.Hidden{
			{Name: "prescription", Value: string(c.ID)}, {Name: "place", Value: string(place)},
			{Name: "total", Value: strconv.Itoa(int(total))}, {Name: "next", Value: next},
		},
	}}
	return err
}

type jointOffer struct {
	Station string
	Total   care.Fen
	Button  screen.Button
}
