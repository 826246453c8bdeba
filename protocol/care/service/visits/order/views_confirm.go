package order

import (
	"errors"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/care/screen"
)

// confirm is the last step of the form.
func (p *Sheet) confirm(l *care.Look, a *Application, id care.ID, start time.Time) (err error) {
	path := sheetPath + string(id)
	submit := post("提交检查申请", "submit", path, "id", string(id), "start", start.Format(time.RFC3339))
	submit.Look, p.Confirming = screen.Primary, true
	p.Buttons, p.Preparation = []screen.Button{submit}, preparation(a.tests())
	if advice := a.adviceField(); advice != nil && p.staff {
		p.Buttons, p.Forms = nil, []Form{{Fields: []screen.Field{*advice}, Submit: submit}}
	}
	if p.Clashes, err = parts.Clashes(l, a.Person, a.Org, start, path); err != nil {
		return err
	}
	p.Facts, err = facts(l, a.tests(), start)
	p.start, p.change = start, map[string]string{factTime: path + "?page=1", factTest: a.Category.Home()}
	return err
}

// returnToConsultation leads a county doctor from their submitted order back to the patient's consultation that they
// still have to conclude.
func (p *Sheet) returnToConsultation(l *care.Look, s *servicerequest.ServiceRequest) error {
	if s.Requester != l.Actor.ID || l.Site() != protocol.County {
		return nil
	}
	q := consultation.CasesByPerson.For(s.Person)
	cases, err := care.All(l, consultation.CaseKind, q)
	if errors.Is(err, protocol.ErrNoIndex) { // the roster has no consultations
		return nil
	}
	for _, c := range cases {
		if c.Value.Doctor == l.Actor.ID && c.Value.State == consultation.Active {
			p.back = "/consult/case/" + string(c.Ref.ID)
		}
	}
	return err
}
