package printing

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/care/service/medicines/medicationlist"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/operations/printing"
	"xiangyi/protocol/care/service/records/record"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/care/service/visits/order"
	"xiangyi/protocol/care/service/visits/payment"
	"xiangyi/protocol/care/service/visits/referral"
)

// orders are the actions that lead to paper, and the paper that each leads to.
var orders = map[protocol.ActionName]func(c *protocol.Change) (printing.Order, error){
	"appointment.book":       slipOrder,
	"appointment.request":    slipOrder,
	"appointment.cancel":     slipOrder,
	"appointment.reschedule": slipOrder,
	"appointment.reprint":    reprintOrder,
	report.Asked:             reportOrder,
	prescription.Choose:      collectOrder,
	prescription.Ask:         prescriptionOrder,
	payment.ActPrint:         receiptOrder,
	referral.ActPrint:        referralOrder,
	order.ActPrint:           preparationOrder,
	medicationlist.ActPrint:  medicationListOrder,
	record.ActPrint:          slipOrder,
	vitalsigns.ActPrint:      slipOrder,
}

// PaperOf is the paper of an action that does nothing but print, and empty for any other. on is a prescription's format.
func PaperOf(action protocol.ActionName, on string) printing.What {
	switch action {
	case report.Asked, referral.ActPrint, medicationlist.ActPrint:
		return printing.Report
	case "appointment.reprint", payment.ActPrint, order.ActPrint, record.ActPrint, vitalsigns.ActPrint:
		return printing.Slip
	case prescription.Ask:
		if on == prescription.Page || on == prescription.OnInfusionSheet {
			return printing.Report
		}
		return printing.Slip
	}
	return ""
}

func slipOrder(c *protocol.Change) (printing.Order, error) {
	return printing.Order{What: printing.Slip, About: c.About()}, nil
}

// reprintOrder is about the appointment, not about the record that counts.
func reprintOrder(c *protocol.Change) (printing.Order, error) {
	var again appointment.Reprint
	if err := c.Writes[0].Decode(&again); err != nil {
		return printing.Order{}, err
	}
	return printing.Order{What: printing.Slip, About: appointment.AppointmentKind.Ref(again.Appointment), Copy: again.Count}, nil
}

// reportOrder is about the copy that the report service counted.
func reportOrder(c *protocol.Change) (printing.Order, error) {
	var copied report.Print
	if err := c.Writes[0].Decode(&copied); err != nil {
		return printing.Order{}, err
	}
	return printing.Order{What: printing.Report, About: c.About(), Reason: copied.Reason}, nil
}

// collectOrder is the slip with which a medicine is collected where the person chose.
func collectOrder(c *protocol.Change) (printing.Order, error) {
	return printing.Order{What: printing.Slip, About: chart.PrescriptionKind.Ref(c.About().ID)}, nil
}

// prescriptionOrder is about the prescription. An infusion sheet or label is about the record that counts it.
func prescriptionOrder(c *protocol.Change) (printing.Order, error) {
	var p prescription.Print
	if err := c.Writes[0].Decode(&p); err != nil {
		return printing.Order{}, err
	}
	o := printing.Order{What: PaperOf(c.Action, p.On), About: chart.PrescriptionKind.Ref(p.Prescription), Copy: p.Copy()}
	if p.On == prescription.OnInfusionSheet || p.On == prescription.OnLabels {
		o.About = c.About()
	}
	return o, nil
}

func receiptOrder(c *protocol.Change) (printing.Order, error) {
	var p payment.Print
	err := c.Writes[0].Decode(&p)
	return printing.Order{What: printing.Slip, About: c.About(), Copy: p.Copy}, err
}

func referralOrder(c *protocol.Change) (printing.Order, error) {
	var p referral.Print
	err := c.Writes[0].Decode(&p)
	about := referral.LetterKind.Ref(p.Referral)
	return printing.Order{What: printing.Report, About: about, Copy: p.Copy}, err
}

func preparationOrder(c *protocol.Change) (printing.Order, error) {
	var p order.Print
	err := c.Writes[0].Decode(&p)
	return printing.Order{What: printing.Slip, About: servicerequest.RequestKind.Ref(p.Order), Copy: p.Copy}, err
}

func medicationListOrder(c *protocol.Change) (printing.Order, error) {
	return printing.Order{What: printing.Report, About: c.About()}, nil
}

// asks reports whether a person's deed asks for paper.
func asks(c *protocol.Change) bool {
	return orders[c.Action] != nil && c.Outcome == protocol.Done && len(c.Writes) > 0 && c.Actor.Role != care.System
}

// needsNoJob reports a copy that the user's browser prints, and a choice whose slip is offered after its payment.
func needsNoJob(c *protocol.Change) (bool, error) {
	var target parts.BrowserPrint
	switch c.Action {
	case prescription.Choose:
		var choice medicationrequest.Choice
		err := c.Writes[0].Decode(&choice)
		return choice.Total > 0, err
	case prescription.Ask, payment.ActPrint, referral.ActPrint, report.Asked, order.ActPrint:
		err := c.Writes[0].Decode(&target)
		return target.Browser, err
	}
	return false, nil
}

// orderOf is the paper that a Change asks for. Only people who stand in this
// station ask for paper: what the county or another station did does not.
func (p *Printing) orderOf(c *protocol.Change) (printing.Order, bool, error) {
	if c.Site != p.Site || !asks(c) {
		return printing.Order{}, false, nil
	}
	skip, err := needsNoJob(c)
	if err != nil {
		return printing.Order{}, false, err
	}
	if skip {
		return printing.Order{}, false, nil
	}
	o, err := orders[c.Action](c)
	if err != nil {
		return o, false, err
	}
	o.Person, o.Terminal, o.Cause, o.Source = c.Writes[0].Subject, c.Actor.Terminal, c.Action, c.Position.String()
	o.Asker = printing.AskerOf(c.Actor)
	return o, true, nil
}
