package prescription

import (
	"errors"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/internal/visitmove"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
)

// prescriptionPart writes a visit's prescriptions anew for the right patient, with the hand-outs that she got.
func prescriptionPart(k *safety.Checker) visitmove.Part {
	return visitmove.Part{
		Kind:  chart.KindPrescription,
		Stage: visitmove.StageOrder,
		Items: prescriptionItems,
		Move:  movePrescription,
		Alerts: func(after protocol.Reader, m *visitmove.Move) ([]visitmove.Alert, error) {
			return movedAlerts(after, k, m)
		},
	}
}

func prescriptionItems(r protocol.Reader, v *visitmove.Visit) (out []visitmove.Item, _ error) {
	cases, err := rx.OfNote(r, v.Person, v.Note)
	if err != nil {
		return nil, err
	}
	for _, c := range slices.Backward(cases) {
		withdrawn, err := care.Retracted(r, c.Rec.Ref)
		if err != nil {
			return nil, err
		}
		if ended := withdrawn || c.State == medicationrequest.Stopped || c.State == medicationrequest.Void; ended && c.State != medicationrequest.Handed {
			continue
		}
		var names []string
		for i := range c.Lines {
			names = append(names, c.Lines[i].Name+" "+rx.DoseWords(&c.Lines[i], nil))
		}
		item := visitmove.Item{Ref: c.Rec.Ref, Label: "处方", Text: strings.Join(names, " · "), Link: visitmove.Optional, Writes: 1}
		if c.State == medicationrequest.Handed {
			if err := describeSupply(r, &c, &item); err != nil {
				return nil, err
			}
		}
		out = append(out, item)
	}
	return out, nil
}

func describeSupply(r protocol.Reader, c *rx.Case, item *visitmove.Item) error {
	given, err := counter.HandoutsOf(r, c)
	if err != nil {
		return err
	}
	doses, err := administration.ReadDoses(r, c)
	if err != nil {
		return err
	}
	use, err := rx.ReadUse(r, c)
	if err != nil {
		return err
	}
	entries := len(c.Lines)
	if c.Formula != nil {
		entries = 1
	}
	item.Label, item.Link, item.Writes = "已发药的处方", visitmove.Fixed, 4+2*len(given)+4*entries
	if use.Returned {
		item.Label = "已退药的处方"
		return nil
	}
	elsewhere := func(h care.Found[medicationdispense.Handout]) bool {
		return h.Value.Site != r.Site() || h.Value.Shipment != ""
	}
	item.Supply = &visitmove.Supply{Returnable: len(doses) == 0 && !slices.ContainsFunc(given, elsewhere)}
	return nil
}

func movePrescription(d *care.Deed, m *visitmove.Move, s visitmove.Step) error {
	c, err := rx.Read(d, s.About.ID)
	if err != nil {
		return err
	}
	given, err := counter.HandoutsOf(d, &c)
	if err != nil {
		return err
	}
	if c.State == medicationrequest.Handed && len(given) == 0 {
		return protocol.Refuse("handout-missing", "这张处方的发药记录还没有传到这里，请联网后再试")
	}
	follows := len(given) > 0 && m.Holder != visitmove.HeldByChart && m.Holder != visitmove.HeldByNobody
	switch {
	case follows && s.Moves:
		return moveDispensed(d, m, &c, given)
	case follows:
		return counter.EndWrongPlans(d, given)
	case m.Holder == visitmove.HeldByNobody:
		if err := counter.TakeBackAll(d, given); err != nil {
			return err
		}
	}
	if !s.Moves {
		return nil
	}
	p, err := prescribeAgain(d, m, &c)
	if err != nil {
		return err
	}
	if rx.DayOf(p.At) != rx.DayOf(d.Now()) { // a prescription is signed on its day
		p.At = d.Now()
	}
	if !safety.HasOwnReason(&p) { // it rested on the other patient's earlier prescriptions
		p.Why = ""
	}
	if err := explainRefills(d, &p); err != nil {
		return err
	}
	return rx.Save(d, m.NewID(d, c.ID), &p)
}

// prescribeAgain copies a prescription without what was true only of the wrong chart.
func prescribeAgain(r protocol.Reader, m *visitmove.Move, c *rx.Case) (chart.Prescription, error) {
	p := c.Prescription
	who, err := care.ReadOrNone(r, care.ResidentKind, m.Person)
	if err != nil {
		return p, err
	}
	p.Person, p.Note, p.Age, p.Lines = m.Person, m.ID(r), parts.AgeText(who.Birth, p.At), slices.Clone(c.Lines)
	for i := range p.Lines {
		p.Lines[i].From, p.Lines[i].Overrules = "", ""
	}
	if !safety.OverLimits(&p, nil) { // the reason answered the other patient's alerts
		p.Why = ""
	}
	own, err := chart.PregnancyOf(r, m.Person)
	if err != nil {
		return p, err
	}
	if safety.PregnancyAnswers[p.Expects] != own.Status { // the form was preset from the wrong chart
		p.Expects = ""
	}
	return p, nil
}

// moveDispensed gives the right patient a prescription that is already handed out, and still has to be signed and
// reviewed. Its lines overrule only the visit's own decisions, since the prescriber never saw her others.
func moveDispensed(d *care.Deed, m *visitmove.Move, c *rx.Case, given []care.Found[medicationdispense.Handout]) error {
	p, err := prescribeAgain(d, m, c)
	if err != nil {
		return err
	}
	s, err := chart.SummaryOf(d, m.Person, summary.Medicine)
	if err != nil {
		return err
	}
	if err := rx.MarkSeen(d, &p, &s); err != nil {
		return err
	}
	for i := range p.Lines {
		unseen := func(id string) bool {
			return !slices.ContainsFunc(m.Steps, func(s visitmove.Step) bool { return string(m.NewID(d, s.About.ID)) == id })
		}
		p.Lines[i].Overrules = strings.Join(slices.DeleteFunc(strings.Fields(p.Lines[i].Overrules), unseen), " ")
	}
	id := m.NewID(d, c.ID)
	revision, err := care.Write(d, chart.PrescriptionKind, protocol.Draft{Ref: chart.PrescriptionKind.Ref(id), Subject: m.Person}, &p)
	if err != nil {
		return err
	}
	issue := OfflineIssue{Handout: m.NewID(d, given[0].Ref.ID), Revision: revision.String(), Moved: true}
	if _, err := care.Write(d, rx.OfflineKind, protocol.Draft{Ref: rx.OfflineKind.Ref(id), Subject: m.Person}, &issue); err != nil {
		return err
	}
	if err := counter.MoveHandouts(d, m, given, p.Lines); err != nil {
		return err
	}
	if objected := !c.Stop.At.IsZero() && c.Stop.Why != withdrawnWhy || c.Review.State == medicationrequest.Returned; objected {
		if err := carryObjection(d, id, endReason(c)); err != nil {
			return err
		}
	}
	if rx.IssuedOffline(&c.Offline) {
		c.Offline.Back = d.Now()
		if err := care.Put(d, rx.OfflineKind, c.ID, &c.Offline); err != nil {
			return err
		}
	}
	stop := Stop{Person: c.Person, By: d.Actor.ID, At: d.Now(), Why: withdrawnWhy, Moved: true}
	return care.Put(d, rx.StopKind, c.ID, &stop)
}

// carryObjection keeps a pharmacist's rejection or a cancellation in force for the patient who has the medicine.
func carryObjection(d *care.Deed, id care.ID, why string) error {
	c, err := rx.Read(d, id)
	if err != nil {
		return err
	}
	if err := rx.Cancel(d, &c, why); err != nil {
		return err
	}
	return contactPatient(d, &c, false)
}

func movedAlerts(after protocol.Reader, k *safety.Checker, m *visitmove.Move) (out []visitmove.Alert, _ error) {
	for _, s := range m.Steps {
		if s.About.Kind != chart.KindPrescription || !s.Moves || k.Judge == nil {
			continue
		}
		c := rx.Case{ID: m.NewID(after, s.About.ID), State: medicationrequest.Draft}
		var err error
		c.Prescription, c.Rec, err = care.Read(after, chart.PrescriptionKind, c.ID)
		if errors.Is(err, protocol.ErrNotFound) { // a later step writes it
			out = append(out, visitmove.Alert{Kind: screen.Warn, Sentence: care.Sentence{Words: "有处方要在转移后才能核对，请在签名前查看提示"}})
			continue
		}
		if err != nil {
			return nil, err
		}
		found, err := k.Findings(after, &c)
		if err != nil {
			return nil, err
		}
		for i := range found {
			if found[i].Grade == chart.GradeInfo && !found[i].Unchecked {
				continue // the signing page lists those
			}
			said, err := safety.AlertOf(after, &c, &found[i], true)
			if err != nil {
				return nil, err
			}
			out = append(out, visitmove.Alert{Kind: said.Kind, About: said.With, Sentence: care.Sentence{Words: said.Words, Args: said.Args}})
		}
	}
	return out, nil
}
