package prescription

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paths"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// offerReminder offers reminders once nothing is left to pay, if a medicine has times of day.
func (p *ReadPage) offerReminder(l *care.Look, c *rx.Case) error {
	scheduled := func(line chart.PrescriptionLine) bool {
		return (&chart.MedicationStatement{Dosage: line.Dosage}).DoseTimes(0) != nil
	}
	if p.Due > 0 || !slices.ContainsFunc(c.Lines, scheduled) {
		return nil
	}
	wanted, err := care.Exists(l, counter.ReminderKind.Ref(c.ID))
	if err != nil {
		return err
	}
	back := paths.Resident(c.ID) + "#more" // on a phone, what became of the reminder is below the first screen
	if !wanted {
		p.Remind = &screen.Button{
			Label: "添加用药提醒", Icon: "bell-ring", Action: "/do/prescription.remind",
			Fields: []screen.Hidden{{Name: "prescription", Value: string(c.ID)}, {Name: "next", Value: back}},
		}
		return nil
	}
	p.SMS, err = l.OfferSMS(c.Person, back)
	if err != nil {
		return err
	}
	stepLeft := p.SMS != nil && p.SMS.Button.Label != ""
	if !stepLeft {
		p.Reminder = &screen.Notice{Kind: screen.Good, Title: "已添加用药提醒", Text: "发药以后，按处方上的次数提醒您。"}
	} else if p.Next != nil {
		p.SMS.Button.Look = screen.Secondary
	}
	return nil
}

// dosesButton leads from a dispensed prescription to the medication list and its paper. Unlike the prescription, the
// list follows later stops and changes of dose.
func dosesButton(l *care.Look, c *rx.Case) *screen.Button {
	b := listButton(l)
	if b == nil || c.State != medicationrequest.Handed || c.Formula != nil || l.Site() == protocol.County {
		return nil
	}
	b.Label, b.Icon = "打印用法用量", "printer"
	return b
}
