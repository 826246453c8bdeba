package payment

import (
	"cmp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/internal/wayfinding"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/screen"
)

// The records, beside prescriptions and consultations, whose step follows their payment.
const (
	bookingKind protocol.Kind = "appointment"
	testKind    protocol.Kind = "service-request"

	requisitionKind protocol.Kind = "order-application" // bills several tests of one form
)

// addErrand puts a resident's order into its errand: what is left to pay, or else what happens next.
func (b Books) addErrand(l *care.Look, p *OrderPage, v *billing.Invoice) (err error) {
	p.awaitsDoctor = v.About.Kind == onlineCase && !v.Closed && !v.Delivered
	p.WhyLowered = v.WhyLowered
	settled := v.Paid > 0 && v.Due == 0
	switch {
	case settled && v.About.Kind == onlineCase:
		p.Back = &screen.Button{Label: "回到问诊", Icon: "message-circle", Href: v.Path}
	case settled && v.About.Kind == prescriptionKind:
		p.Back = &screen.Button{Label: "看处方", Icon: "pill", Href: v.Path}
	case settled && v.About.Kind == bookingKind:
		p.Back = &screen.Button{Label: "查看这个预约", Icon: "calendar-check", Href: v.Path}
	case v.Path != "":
		p.Buttons = append(p.Buttons, screen.Button{Label: "看这笔费用的详情", Icon: "file-text", Href: v.Path})
	}
	if v.Refunding+v.Refunded == 0 {
		p.Paid = v.Paid
	}
	if !settled {
		p.remainder, err = remainderMethod(l, v)
		return err
	}
	if p.Next, err = parts.NextStep(l, v.Person, v.Path); err != nil {
		return err
	}
	if p.Next != nil {
		route, err := wayfinding.To(l, p.Next.CareStep)
		if err != nil {
			return err
		}
		p.Next.Route = strings.Join(route, "\n")
		if care.Self(l.Actor) != l.Actor.ID { // this view reads unmasked
			p.Next.Instruction = p.Next.PublicInstruction()
		}
	}
	if p.Onward, err = b.dueWith(l, v); err != nil {
		return err
	}
	if p.Next != nil && l.Site() != protocol.County {
		p.Onward = append(p.Onward, slipButtons(p.Next.About)...)
	}
	if p.Back != nil {
		p.Onward = append(p.Onward, *p.Back)
	}
	if len(p.Onward) > 0 {
		p.Onward[0].Look = screen.Primary
	}
	return nil
}

// forTests reports an order of tests, which the hospital does not get until it is paid.
func forTests(v *billing.Invoice) bool { return isTestKind(v.About.Kind) }

func isTestKind(kind protocol.Kind) bool { return kind == testKind || kind == requisitionKind }

// dueWith leads to the next unpaid order of the same visit, or from one order of tests to another.
func (b Books) dueWith(l *care.Look, paid *billing.Invoice) ([]screen.Button, error) {
	if paid.Visit == "" && !forTests(paid) {
		return nil, nil
	}
	all, err := b.invoicesOf(l, paid.Person, screen.TilesThrough(1), anyInvoice)
	for _, v := range all {
		related := v.Visit != "" && v.Visit == paid.Visit || forTests(v) && forTests(paid)
		due := related && v.Payable() && !v.AwaitsInsurance()
		if due && mayPayFor(l, l.Actor, v) == nil {
			href := cmp.Or(v.Path, billing.OrderPath(v.ID)) // a prescription may need its pickup place first
			return []screen.Button{{Label: "还有一笔，接着缴", Icon: "wallet", Href: href}}, nil
		}
	}
	return nil, err
}

// slipButtons print the slip of an errand that has one.
func slipButtons(about protocol.Ref) []screen.Button {
	id := string(about.ID)
	button := func(action string, fields ...string) []screen.Button {
		fields = append(fields, "next", "/printing/"+string(about.Kind)+"/"+id)
		return []screen.Button{{Label: "打印凭条", Icon: "printer", Action: "/do/" + action, Fields: hidden(fields...)}}
	}
	switch about.Kind {
	case prescriptionKind:
		return button("prescription.print", "prescription", id, "on", "slip")
	case bookingKind:
		return button("appointment.reprint", "appointment", id)
	case testKind:
		return button("order.print", "id", id)
	}
	return nil
}

// remainderMethod proposes, right after an insurance settlement, the way in which the viewer paid last time.
func remainderMethod(l *care.Look, v *billing.Invoice) (billing.PayMethod, error) {
	if v.Settlement == nil || v.Settlement.Number != v.Payments[len(v.Payments)-1].Number {
		return "", nil
	}
	q := billing.PaymentsByPerson.For(v.Person).NewestFirst()
	recent, _, err := care.First(l, billing.PaymentKind, q, maxAttempts) // an older one is no habit
	at := slices.IndexFunc(recent, func(p care.Found[billing.Payment]) bool {
		return p.Value.Received() > 0 && p.Value.Method != billing.PayInsurance
	})
	if at < 0 || recent[at].Value.By != l.Actor.ID {
		return "", err
	}
	return recent[at].Value.Method, err
}

// Remainder is the way to pay that the page opens by itself, or nil. Somebody with a bound card or credit chooses,
// since those debit without a confirmation at the provider.
func (p BrowserOrder) Remainder() (proposed *screen.Tile) {
	for _, tile := range p.methods {
		if !slices.Contains(tile.Fields, screen.Hidden{Name: "mandate"}) {
			return nil
		}
		if slices.Contains(tile.Fields, screen.Hidden{Name: "method", Value: string(p.remainder)}) {
			proposed = &tile
		}
	}
	return proposed
}

// Facts is the summary without a total that the page's heading already gives.
func (p BrowserOrder) Facts() screen.Summary {
	headed := !p.Cashier && (p.Attempt != nil || len(p.methods) > 0 || p.Offline)
	return screen.Summary{Rows: slices.DeleteFunc(slices.Clone(p.Summary.Rows), func(row screen.SummaryRow) bool {
		return headed && row.Key == totalLabel && row.Value == p.Due.Yuan()
	})}
}
