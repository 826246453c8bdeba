package consult

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/clinical"
)

// caseAllergies sets the messages that a viewer may read against the patient summary.
type caseAllergies struct {
	messages []care.Found[Entry]
	summary  summary.Summary // with protected statements, so only for comparing
}

func allergiesOf(l *care.Look, c *consultation.Case, messages protocol.Reader) (caseAllergies, error) {
	return allergiesFor(c, l.Actor, l, messages)
}

func allergiesFor(c *consultation.Case, who care.Actor, r, messages protocol.Reader) (a caseAllergies, err error) {
	if a.messages, err = entriesOf(messages, c); err != nil {
		return a, err
	}
	a.messages = slices.DeleteFunc(a.messages, func(e care.Found[Entry]) bool {
		return !e.Value.isMessage() || care.NeedOpening(r, who, e.Head()) != nil
	})
	a.summary, err = chart.SummaryOf(r, c.Person, summary.Allergy)
	return a, err
}

// unconfirmed words the case's reports that await a doctor.
func (a *caseAllergies) unconfirmed() (text string) {
	for _, s := range allergiesIn(a.messages) {
		if e, _ := a.summary.Find(summary.Allergy, s.Key); e.Holds() && e.Reported() {
			text = prose.WithAllergies(text, allergyWords(&s))
		}
	}
	return text
}

func allergyWords(s *summary.Statement) string {
	return prose.AllergyWords(&summary.Entry{Statement: *s, Current: []*summary.Statement{s}})
}

// history completes a note's allergy history. It denies what the doctor has refuted, since the note quotes the
// messages and would otherwise propose it again.
func (a *caseAllergies) history(known string) string {
	text := prose.WithAllergies(known, a.unconfirmed())
	for _, s := range allergiesIn(a.messages) {
		e, found := a.summary.Find(summary.Allergy, s.Key)
		quoted := s.Passage != "" && s.Code != ""
		if refuted := found && !e.Holds(); refuted && quoted && !prose.Answers(text, strings.Fields(s.Code)) {
			text += clinical.AllergyDenial(s.Name)
		}
	}
	return strings.TrimPrefix(text, "；")
}

// doubtful lists the possibleAllergies that the summary has not settled.
func (a *caseAllergies) doubtful() []summary.Statement {
	listed := map[string]bool{}
	return slices.DeleteFunc(possibleAllergies(a.messages), func(s summary.Statement) bool {
		e, charted := a.summary.Find(summary.Allergy, s.Key)
		if settled := charted && (e.Holds() || !e.At.Before(s.At)); settled || listed[s.Key] {
			return true
		}
		listed[s.Key] = true
		return false
	})
}

func (p *CasePage) addAllergies(l *care.Look) (err error) {
	p.AllergyAsked = p.Viewer == care.Resident && p.State == consultation.Active && awaitsAllergyAnswer(p.Items)
	if p.Record == nil {
		return nil
	}
	if p.Prompts, err = chart.SummaryPrompts(l, p.Person, p.Path()); err != nil {
		return err
	}
	if !p.InCare() {
		return nil
	}
	a, err := allergiesOf(l, p.CaseRow.Case, l)
	if err != nil {
		return err
	}
	p.UnchartedAllergy = a.unconfirmed()
	other, err := screening.OtherPatient(l, p.Person, consultation.CaseKind.Ref(p.ID))
	if err != nil {
		return err
	}
	for _, s := range a.doubtful() {
		p.Prompts = append(p.Prompts, doubtPrompt(p.CaseRow.Case, &s, other != ""))
	}
	return nil
}

func doubtPrompt(c *consultation.Case, s *summary.Statement, otherPatient bool) screen.Prompt {
	prompt := screen.Prompt{
		Question: "请核实是否过敏：%s",
		Subject:  allergyWords(s),
		Source:   "问诊中提到，未记入本档案",
		Quote:    care.Abridge(s.Passage),
	}
	if !otherPatient {
		prompt.Answers = []screen.Button{{Label: "是本人过敏，记入", Action: "/do/record.state-allergy", Fields: []screen.Hidden{
			{Name: "person", Value: string(c.Person)},
			{Name: "allergen", Value: prompt.Subject},
			{Name: "next", Value: c.Path()},
		}}}
	}
	return prompt
}

// ReportedAllergy is a case's unconfirmed allergies for a referral letter, which takes nothing specially protected. The
// caller has passed DraftReferral.
func ReportedAllergy(l *care.Look, id care.ID) (string, error) {
	c, err := Load(l, id)
	if err != nil {
		return "", err
	}
	if !c.InCare() {
		return "", nil
	}
	a, err := allergiesOf(l, c, care.WithoutProtected(l))
	if err != nil {
		return "", err
	}
	return a.unconfirmed(), nil
}
