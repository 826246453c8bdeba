package administration

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// offerChange tells the prescriber of a positive skin test on the visit's latest prescription, with the button that
// changes the drug. The button cancels a prescription that has not gone out, and opens the order form with its other
// lines, so that the patient has one prescription to pay for and collect.
func (t *Treatment) offerChange(l *care.Look, cases []rx.Case) {
	latest := slices.IndexFunc(cases, func(c rx.Case) bool { return c.Formula == nil })
	if latest < 0 {
		return
	}
	c := &cases[latest]
	mayPrescribe := c.By == l.Actor.ID && c.Site == l.Site() && l.Now().Sub(c.At) <= rx.NoteValidity
	positive := func(o TreatmentOrder) bool { return o.Prescription == c.ID && o.positive }
	if !mayPrescribe || !slices.ContainsFunc(t.Orders, positive) {
		return
	}
	form := "/visit/note/" + string(c.Note) + "?open=true"
	button := &screen.Button{Label: "更换药品", Icon: "pencil", Look: screen.Primary}
	switch c.State {
	case medicationrequest.Handed, medicationrequest.Void:
		button.Href = form
	case medicationrequest.Stopped:
		button.Href = form + "&copy=" + string(c.ID)
	case medicationrequest.Draft, medicationrequest.Returned:
		button.Href = form + "&edit=" + string(c.ID)
	default:
		button.Action = "/do/prescription.cancel"
		button.Fields = []screen.Hidden{
			{Name: "prescription", Value: string(c.ID)},
			{Name: "why", Value: "皮试阳性"},
			{Name: "next", Value: form + "&copy=" + string(c.ID)},
		}
	}
	t.Change = &screen.Notice{Kind: screen.Bad, Title: positiveWords, Action: button}
	if c.State == medicationrequest.Handed || c.State == medicationrequest.Void { // nothing of it waits for the decision
		t.Change.Kind, button.Look = screen.Warn, ""
	}
	if button.Action != "" {
		t.Change.Text = "更换药品会作废这张处方，其余的药带入新处方。"
	}
}

// addChange is offerChange for the page of one prescription.
func (t *Treatment) addChange(l *care.Look, c *rx.Case) error {
	if c.By != l.Actor.ID {
		return nil
	}
	cases, err := rx.OfNote(l, c.Person, c.Note)
	t.offerChange(l, cases)
	return err
}

// WithoutPositive gives a prescription's lines without those that a positive skin test has stopped. A bag goes as a
// whole, since its solvent was chosen for the tested medicine, and could be signed unnoticed as a drip of its own.
func WithoutPositive(r protocol.Reader, c *rx.Case) (out []chart.PrescriptionLine, _ error) {
	holds, err := rx.ReadHolds(r, c)
	if err != nil {
		return nil, err
	}
	for i, l := range c.Lines {
		if holds[i] != rx.HoldPositive {
			out = append(out, l)
		}
	}
	return out, nil
}
