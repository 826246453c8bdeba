package consult

import (
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/screen"
)

const reassignPath = "/consult/reassign/"

// endings declares open cases, and lets a supervisor decide on those whose doctor has left.
func endings() care.Service {
	supervisor := care.Roles(care.Supervisor)
	return care.Service{
		Actions: []care.Action{
			care.Do(careAction("consult.reassign", "改派离岗医生的问诊", care.InCounty, supervisor), reassign),
		},
		Views: []care.View{care.Show(careView("consult.reassign-form", care.InCounty, supervisor), reassignForm)},
		Pages: []care.Page{{
			Path: reassignPath + "{case}", Channels: "portal", View: "consult.reassign-form", Template: "consult/reassign",
			Title: "改派问诊",
		}},
		Contributes: []care.Contribution{care.Commitments{
			Kind: consultation.KindCase, Label: "网上问诊", Roles: countyDoctor,
			OfPatient: care.Indexed(consultation.CasesByPerson), OfStaff: openCasesOfDoctor, Open: openCase,
		}},
	}
}

func openCasesOfDoctor(r protocol.Reader, e care.Ending) (ids []care.ID, err error) {
	for _, state := range []consultation.State{consultation.Unpaid, consultation.Queued, consultation.Active} {
		more, err := care.Indexed(consultation.CasesByDoctor, string(state))(r, e)
		if err != nil {
			return nil, err
		}
		ids = append(ids, more...)
	}
	return ids, nil
}

func openCase(r protocol.Reader, id care.ID) (*care.Commitment, error) {
	c, err := Load(r, id)
	if isRefusal(err) {
		return nil, nil
	}
	if err != nil || c.State == consultation.Closed {
		return nil, err
	}
	served, err := isServed(r, c)
	finish := func(outcome consultation.Outcome, e care.Ending) care.Settlement {
		return care.Settlement{Cancel: func(d *care.Deed) error { return finishCase(d, c, outcome, e.Cause.Label()) }}
	}
	return &care.Commitment{Person: c.Person, Staff: c.Doctor, Path: c.Path(), Settle: func(e care.Ending) care.Settlement {
		switch {
		case e.OfPatient():
			return finish(consultation.Cancelled, e)
		case c.State == consultation.Unpaid:
			return finish(consultation.Declined, e)
		}
		s := care.Settlement{To: care.Supervisor, Path: reassignPath + string(id), Words: "问诊的接诊医生已离岗，请改派或结束"}
		if !served {
			s.Announce = func(d *care.Deed) error { return announceDeparture(d, c) }
		}
		return s
	}}, err
}

// isServed reports whether the doctor has given an opinion that nobody else can continue.
func isServed(r protocol.Reader, c *consultation.Case) (bool, error) {
	if !c.Signed.IsZero() {
		return true, nil
	}
	notes, err := r.Heads(chart.VisitNoteKind.Ref(c.ID))
	if errors.Is(err, protocol.ErrNotFound) {
		err = nil
	}
	return len(notes) > 0, err
}

func announceDeparture(d *care.Deed, c *consultation.Case) error {
	if err := recordEvent(d, c, "医生不再接诊，医院正在安排别的医生", ""); err != nil {
		return err
	}
	return notifyOfCase(d, c, "doctor-left", "您有一条新的通知，请到村卫生站的自助机看“我的通知”，或者问村医。")
}

// orphanedCase loads an open case whose doctor has left.
func orphanedCase(r protocol.Reader, id care.ID) (c *consultation.Case, served bool, err error) {
	if c, err = Load(r, id); err != nil {
		return nil, false, err
	}
	if err := c.NeedState(consultation.Queued, consultation.Active); err != nil {
		return nil, false, err
	}
	var e care.Ending
	if c.Doctor != "" {
		e, err = care.StaffEnding(r, c.Doctor, countyDoctor...)
	}
	if err != nil {
		return nil, false, err
	}
	if e.Cause == "" {
		return nil, false, protocol.Refuse("doctor-present", "接诊医生在岗，不用改派").Offer(c.Path())
	}
	served, err = isServed(r, c)
	return c, served, err
}

type reassignInput struct {
	ByCase
	Doctor care.ID `json:"doctor,omitempty"`
	Close  bool    `json:"close,omitzero"` // instead of a doctor
}

// reassign keeps the payment. Closing refunds it, unless the case was served.
func reassign(d *care.Deed, in reassignInput) error {
	c, served, err := orphanedCase(d, in.Case)
	switch {
	case err != nil:
		return err
	case in.Close && served:
		return finishCase(d, c, consultation.Completed, "")
	case in.Close:
		return finishCase(d, c, consultation.Declined, care.EndedByDeparture.Label())
	case served:
		return protocol.Refuse("note-written", "原医生已写病历或已签名，只能结束这次问诊")
	}
	if c.State == consultation.Active && !slices.Contains(c.Members, c.Doctor) {
		c.Members = append(c.Members, c.Doctor)
	}
	if err := assignDoctor(d, c, in.Doctor); err != nil {
		return err
	}
	if err := recordEvent(d, c, "已转交另一位医生", ""); err != nil {
		return err
	}
	return notifyOfCase(d, c, "reassigned."+string(in.Doctor), "您的问诊已转给另一位医生，不用再缴费。")
}

type reassignPage struct {
	caseForm
	Facts  screen.Summary
	Doctor *screen.Field // nil if no colleague can take it
	Served bool
}

func reassignForm(l *care.Look, in ByCase) (p reassignPage, err error) {
	if p.Case, p.Served, err = orphanedCase(l, in.Case); err != nil {
		return p, err
	}
	c := p.Case
	l.Saw(c.Person, 1)
	p.Facts.Rows = []screen.SummaryRow{
		{Key: "事项", Value: rulesOf(c).Title},
		{Key: "离岗人员", Value: care.StaffLabel(l, c.Doctor)},
		{Key: "时间", Value: screen.Stamp(c.At)},
	}
	doctors, err := availableDoctors(l)
	field := screen.Field{Name: "doctor", Label: "接手医生", Type: "select", Options: []screen.Option{{Label: "请选择"}}}
	for i := range doctors {
		if v := &doctors[i]; v.Organisation == c.Organisation && !p.Served {
			field.Options = append(field.Options, screen.Option{Value: string(v.ID), Label: v.Name + " " + v.Specialty})
			p.Doctor = &field
		}
	}
	return p, err
}
