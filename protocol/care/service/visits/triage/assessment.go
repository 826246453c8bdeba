package triage

import (
	"errors"
	"fmt"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/riskassessment"
	"xiangyi/protocol/care/screening"
	rules "xiangyi/protocol/triage"
)

func notFound() error { return protocol.Refuse("not-found", "没有找到这次导诊").Offer("/") }

func find(r protocol.Reader, id care.ID) (riskassessment.Assessment, error) {
	a, _, err := care.Read(r, riskassessment.AssessmentKind, id)
	if errors.Is(err, protocol.ErrNotFound) {
		err = notFound()
	}
	return a, err
}

// findOwn reads an assessment for a resident.
func findOwn(r protocol.Reader, who care.Actor, id care.ID) (riskassessment.Assessment, error) {
	a, err := find(r, id)
	if err != nil {
		return a, err
	}
	if err = care.OwnLinked(r, who, a.Person); err == nil {
		err = a.OpenTo(r, who)
	}
	return a, err
}

// maxDaily limits a person's new assessments in 24 hours, and the length of their lists.
const maxDaily = 20

func recent(person care.ID, since time.Time) protocol.Query {
	return riskassessment.AssessmentsByPerson.For(person).Since(since).NewestFirst()
}

// evaluateAssessment runs the rules on what has been said so far, and keeps their result.
func evaluateAssessment(d *care.Deed, a *riskassessment.Assessment) (r rules.Result, err error) {
	c := a.AsComplaint()
	a.Cards = nil
	if check := rules.Default().SelfCheck(a.SelfCheck); check != nil {
		if r = check.Assess(c.Case().Answers); r.Urgency != rules.Emergency {
			a.Cards = []riskassessment.Card{{Name: check.Name, Advice: check.Prevention}}
		}
	} else if r, err = screening.Assess(d, a.Person, &c); err != nil {
		return r, err
	}
	keepVerdict(a, c, r)
	return r, nil
}

func keepVerdict(a *riskassessment.Assessment, c screening.Complaint, r rules.Result) {
	a.NoRecords, a.Version = c.NoRecords, rules.Default().Version
	a.Urgency, a.Flag, a.Errand, a.Suggested, a.Reasons = r.Urgency, r.Flag, r.Errand, r.Departments, r.Reasons
	for _, condition := range r.Conditions {
		card := riskassessment.Card{Code: condition.Code, Name: condition.Name, Advice: adviceFor(r, condition)}
		a.Cards = append(a.Cards, card)
	}
	open := openQuestion(c, r)
	a.Pending = riskassessment.Reply{Question: open.Question, Text: open.Wording}
	if open.Question == "" && r.Next != nil && a.Voice == "" {
		a.Pending = riskassessment.Reply{Question: r.Next.ID, Text: r.Next.Text}
	}
}

// openQuestion is the question about danger that comes before the result. A text that only asks for a service has none.
func openQuestion(c screening.Complaint, r rules.Result) screening.Reply {
	if r.Errand != "" && len(c.Symptoms)+len(c.Answers) == 0 && rules.Default().OnlyErrand(c.Text) {
		return screening.Reply{}
	}
	return c.Open(r)
}

func screeningID(assessment care.ID) care.ID { return "triage-" + assessment }

// screenAssessment keeps the assessment's screening up to date, which asks about danger and repeats "today" on other pages.
func screenAssessment(d *care.Deed, a *riskassessment.Assessment, id care.ID, r rules.Result) (alerted bool, _ error) {
	s, err := care.ReadOrNone(d, screening.ScreeningKind, screeningID(id))
	if err != nil {
		return false, err
	}
	alarms := r.Urgency == rules.Emergency && a.SelfCheck == "" // the asker can still say who is ill
	needed := alarms || r.Urgency == rules.Urgent || openQuestion(a.AsComplaint(), r).Question != ""
	if s.State == "" && !needed {
		return false, nil
	}
	s.Person, s.By, s.About, s.Path, s.Complaint = a.Person, a.By, riskassessment.AssessmentKind.Ref(id), casePath+string(id), a.AsComplaint()
	err = s.Save(d, screeningID(id), r)
	return !s.Alerted.IsZero(), err
}

// save evaluates and writes an assessment. An emergency, a voice message or an unclear result alerts a clinician.
func (s service) save(d *care.Deed, id care.ID, a *riskassessment.Assessment) error {
	r, err := evaluateAssessment(d, a)
	if err != nil {
		return err
	}
	a.AILabel = "AI 生成的参考建议，不是诊断，内容未经医生审核。"
	a.AIGC = fmt.Sprintf(`{"AIGC":{"Label":"1","ContentProducer":"xiangyi","ProduceID":%q}}`, id)
	emergency := a.Urgency == rules.Emergency
	// Unknown words beside a known symptom are common in dialect. The screen has covered them, so they call nobody.
	ordinary := len(r.Symptoms) > 0 && r.Urgency == rules.Routine
	unclear := r.Unclear && !ordinary && r.Errand == "" && a.Pending.Question == ""
	alert := emergency || unclear || a.Voice != ""
	if alert {
		a.Alerted = d.Now()
	}
	if emergency {
		a.Department = ""
		d.Hurry()
	}
	if err := care.Put(d, riskassessment.AssessmentKind, id, a); err != nil {
		return err
	}
	if called, err := screenAssessment(d, a, id, r); err != nil || !alert || called && !emergency && a.Voice == "" {
		return err
	}
	return s.alert(d, id, a)
}
