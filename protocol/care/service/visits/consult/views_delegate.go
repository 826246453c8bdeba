package consult

import (
	"cmp"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/consultation"
)

// kinships are the codes of GB/T 4761 that a relation can hold.
var kinships = []care.Coded{
	{Code: "10", Label: "丈夫或妻子"}, {Code: "20", Label: "儿子"}, {Code: "30", Label: "女儿"}, {Code: "40", Label: "孙子或孙女"},
	{Code: "51", Label: "父亲"}, {Code: "52", Label: "母亲"}, {Code: "97", Label: "其他亲属"}, {Code: "99", Label: "邻居或朋友"},
}

// relativeOf names who wrote for the patient; both results are empty for the patient.
func relativeOf(l *care.Look, c *consultation.Case, by care.ID) (name, kinship string, err error) {
	if self, err := care.SamePerson(l, by, c.Person); self || err != nil {
		return "", "", err
	}
	name, rel, err := l.Proxy(by, c.Person)
	if rel.Guardian != "" && rel.Guards() {
		return name, "监护人", err
	}
	return name, cmp.Or(care.CodedLabel(kinships, rel.Relation), "代办人"), err
}

// relativePane says who opened a case for the patient, and whether the doctor waits for the patient.
type relativePane struct {
	Name, Kinship string
	Awaited       bool
	MayAsk        bool // the viewer is the responsible doctor
	IsPatient     bool // the viewer is
	WrittenReply  bool // the viewer cannot send a voice message
	NeedsPatient  bool // nor any other, until the patient is present
}

func (p *CasePage) addRelative(l *care.Look) (err error) {
	if rulesOf(p.CaseRow.Case).StaffOnly {
		return nil
	}
	pane := relativePane{MayAsk: l.Actor.ID == p.Doctor && p.State == consultation.Active}
	if pane.Name, pane.Kinship, err = relativeOf(l, p.CaseRow.Case, p.By); pane.Kinship == "" || err != nil {
		return err
	}
	if pane.IsPatient, err = care.SamePerson(l, l.Actor.ID, p.Person); err != nil {
		return err
	}
	if pane.WrittenReply, err = needsWrittenReply(l, p.CaseRow.Case, l.Actor); err != nil {
		return err
	}
	if pane.MayAsk {
		if pane.NeedsPatient, err = speaksPastPatient(l, p.CaseRow.Case, l.Actor); err != nil {
			return err
		}
	}
	if p.State == consultation.Active {
		pane.Awaited, err = awaitsPatient(l, p.CaseRow.Case)
	}
	p.Relative = &pane
	return err
}
