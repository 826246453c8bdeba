package consult

import (
	"cmp"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/handover"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/screen"
)

// MayOrder refuses unless who has signed this decision to examine the person further.
func MayOrder(r protocol.Reader, who care.Actor, decision, person care.ID) error {
	v, readErr := care.ReadOrNone(r, DecisionKind, decision)
	theirs, linkErr := care.SamePerson(r, v.Person, person)
	signed, err := decisionSigned(r, (&consultation.Case{ID: v.Case}), decision)
	if err = cmp.Or(readErr, linkErr, err); err == nil && (!signed || v.Action != "examine" || v.By != who.ID || !theirs) {
		err = protocol.Refuse("decision-needed", "请在收到会诊意见后选择处理方式并签名")
	}
	return err
}

// addOrderForm turns the decision's form into a visit's note with the order form.
func (p *signedForm) addOrderForm(l *care.Look, chart Chart, allergies string, a handover.Advice) error {
	if chart.VisitOrderForm == nil {
		return nil
	}
	request, _, err := care.Read(l, InvitationKind, p.Case.ID) // unlike invitationOf, it keeps protection
	if err != nil && !isRefusal(err) {
		return err
	}
	text, err := a.Proposed(l, p.Case.Person)
	if err != nil {
		return err
	}
	if p.Held, err = chart.heldItems(l, p.Case.Person); err != nil {
		return err
	}
	p.Fields = []screen.Field{
		{Name: "complaint", Label: "主诉", Value: request.complaint()},
		{Name: "allergies", Label: "过敏史", Value: allergies, Hint: "没有就写“无”"},
		{Name: "findings", Label: "体格检查", Value: seeRequest},
		{Name: "diagnosis", Label: "诊断", Value: text.Diagnosis},
		{Name: "code", Label: "ICD-10", Hint: "自动补上", Optional: true},
		{Name: "plan", Label: "医嘱", Value: text.Plan, Type: "textarea"},
	}
	for _, orders := range care.Contributions[handover.Orders](l.Roster()) {
		p.Orders, err = orders.Adopt(l, p.Case.Person, &a)
		return err
	}
	p.Orders, err = chart.VisitOrderForm(l, p.Case.Person)
	return err
}

// OrderPage is the page for the order form's templates.
func (p signedForm) OrderPage(page screen.Page) screen.Page {
	page.Body = p.Orders
	return page
}

// LinkOrder adds an order's page to the timeline of a decision's case.
func LinkOrder(d *care.Deed, decision care.ID, path string) error {
	v, _, err := care.Read(d, DecisionKind, decision)
	if err != nil {
		return err
	}
	c, err := Load(d, v.Case)
	if err != nil {
		return err
	}
	return followedUp(d, c, Entry{Label: labelOrdered, Path: path})
}
