package prescription

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/reception"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paths"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
	"xiangyi/protocol/care/service/medicines/prescription/internal/status"
	"xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

// forResident says the hold in plain words.
func forResident(h rx.Hold, state medicationrequest.State) []rx.Said {
	switch {
	case h == rx.HoldPositive:
		return []rx.Said{{Kind: screen.Bad, Words: "皮试显示过敏，这组药不能用"}}
	case h == rx.HoldUntested && (state == medicationrequest.Sent || state == medicationrequest.Good):
		return []rx.Said{{Kind: screen.Warn, Words: "要先找医生做皮试，才能取这种药"}}
	}
	return nil
}

// offerOffline adds to the sheet the way to dispense offline, or why the policy does not cover it.
func offerOffline(l *care.Look, k *safety.Checker, c *rx.Case, p *SheetPage) error {
	if c.State != medicationrequest.Sent || c.By != l.Actor.ID || l.Actor.Role != care.Doctor || l.Site() == protocol.County {
		return nil
	}
	unsent, err := counter.CutOff(l, c)
	if err != nil {
		return err
	}
	desk, err := reception.DeskOf(l)
	if err != nil {
		return err
	}
	_, err = counter.MayIssueOffline(l, k, l.Actor, c)
	switch refusal, refused := protocol.AsRefusal(err); {
	case err == nil:
		p.Next.Text = "按县里的规定，这张处方可以先发药，联网后由药师补审。"
		p.Next.Action = &screen.Button{Label: "断网时先发药", Icon: "pill", Href: "/prescription/offline/" + string(c.ID)}
		if !unsent {
			p.Next.Text, p.Next.Action.Label = "药师没有按时审核。按县里的规定可以先发药，由药师补审。", "先发药，后补审"
		}
	case !refused:
		return err
	case refusal.Code == counter.Sending:
		p.Next.Text = refusal.Words
	case counter.MattersOnlyOffline(refusal) && !unsent:
	case refusal.Code != "offline-off":
		p.Said = append(p.Said, rx.Said{Kind: screen.Info, Words: refusal.Words, Args: refusal.Args})
	}
	if unsent && desk.Pharmacist {
		p.Next.Text = "请本单位的药师审核，不用等联网。"
	}
	return nil
}

// addPrinting offers the browser's printer once the prescription is valid, and gives the state of the station's latest job.
func (p *SheetPage) addPrinting(l *care.Look, c *rx.Case) (err error) {
	valid := c.State == medicationrequest.Good || c.State == medicationrequest.Handed
	if !valid || p.Return { // the reviewer decides first
		return nil
	}
	fields := []screen.Hidden{{Name: "prescription", Value: string(p.ID)}, {Name: "on", Value: Page}}
	path := "/prescription/pdf/" + string(p.ID)
	p.BrowserPapers = []screen.Button{
		screen.BrowserPrintButton("本机打印 A5", string(Ask), path+"/a5", fields...),
		screen.BrowserPrintButton("本机打印 A4", string(Ask), path+"/a4", fields...),
	}
	p.Printed, err = parts.PrintStatusOf(l, chart.PrescriptionKind.Ref(p.ID))
	return err
}

// Sourced lists the alerts that come from a rule, each rule once.
func (p SheetPage) Sourced() []rx.Said {
	var all []rx.Said
	for i := range p.Rows {
		all = append(all, p.Rows[i].Said...)
	}
	return safety.Recheck{Alerts: append(all, p.Said...)}.Sourced()
}

// Notes lists the folded alerts, each with its medicines.
func (p SheetPage) Notes() (out []rx.Said) {
	for i := range p.Rows {
		for _, s := range safety.NotesIn(p.Rows[i].Said) {
			s.With = strings.TrimSuffix(p.Rows[i].Name+" + "+s.With, " + ")
			out = append(out, s)
		}
	}
	return append(out, safety.NotesIn(p.Said)...)
}

// showSupply adds to the sheet the delivery, and the stock at the patient's station.
func (p *SheetPage) showSupply(l *care.Look, c *rx.Case) error {
	s, err := rx.CurrentShipment(l, c)
	if s != nil {
		p.addFact("配送进度", care.WordOf(rx.ShipmentStates, s.Value.State), false)
		p.Papers = append(p.Papers, screen.Button{Label: "配送进度", Icon: "send", Href: "/prescription/shipment/" + string(s.Ref.ID)})
	}
	if err != nil || c.State == medicationrequest.Handed || c.State == medicationrequest.Stopped || c.State == medicationrequest.Void {
		return err
	}
	who, err := care.ReadOrNone(l, care.ResidentKind, c.Person)
	if l.Site() != protocol.County {
		who.Home = l.Site()
	}
	if err != nil || who.Home == "" {
		return err
	}
	home, err := stock.PharmacyAt(l, who.Home)
	if err != nil {
		return err
	}
	return home.ShowStock(l, p.Rows)
}

// hideTestWait is for a page that has the skin test's form, which says it.
func (p *SheetPage) hideTestWait() {
	for i := range p.Rows {
		p.Rows[i].Said = slices.DeleteFunc(p.Rows[i].Said, func(s rx.Said) bool { return s.Words == rx.HoldUntested.Words() })
	}
	if p.Mark == status.ApprovedUntested.Mark() {
		p.Mark = screen.Mark{Kind: screen.Calm, Text: "审核通过"}
	}
}

// showFulfilment marks what is held, handed out or returned, and offers the treatment page if the prescription has one.
func (p *SheetPage) showFulfilment(c *rx.Fulfilment) {
	p.HandedFee = c.ShowHanded(p.Rows)
	for i, hold := range c.Holds {
		if hold == rx.NoHold && c.Lines[i].Test == rx.TestBefore {
			p.Rows[i].Tested = "皮试阴性"
		}
		if hold == rx.HoldPositive {
			p.Rows[i].Said = append(p.Rows[i].Said, rx.Said{Kind: screen.Bad, Words: hold.Words()})
		} else if hold == rx.HoldUntested && c.State != medicationrequest.Handed {
			p.Rows[i].Said = append(p.Rows[i].Said, rx.Said{Kind: screen.Warn, Words: hold.Words()})
		}
		if line := &c.Lines[i]; hold != rx.NoHold || line.Test != "" || rx.GivenByStaff(line) {
			p.Treatment = paths.Treatment(c.ID)
		}
	}
}
