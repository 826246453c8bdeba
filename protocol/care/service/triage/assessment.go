package triage

import (
	"errors"
	"fmt"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screening"
	rules "xiangyi/protocol/triage"
)

// KindAssessment is the kind of triage assessments and self-checks.
const KindAssessment protocol.Kind = "triage"

// Assessment is one complaint or self-check. It keeps the wording that the person saw, since the tables change.
type Assessment struct {
	Person    care.ID       `json:"person"`
	By        care.ID       `json:"by"` // the person or a proxy
	At        time.Time     `json:"at"`
	Complaint string        `json:"complaint,omitempty"`
	Symptoms  []string      `json:"symptoms,omitempty"`
	SelfCheck string        `json:"selfCheck,omitempty"`
	Voice     care.ID       `json:"voice,omitempty"`    // the media record of a message for the doctor
	NoRecords bool          `json:"noRecords,omitzero"` // diagnoses, medicines and readings are not used
	Answers   []Reply       `json:"answers,omitempty"`
	Pending   Reply         `json:"pending,omitzero"` // the open question
	Version   string        `json:"version"`          // of the tables
	Urgency   rules.Urgency `json:"urgency"`
	Flag      string        `json:"flag,omitempty"`
	Errand    rules.Errand  `json:"errand,omitempty"`
	Suggested []string      `json:"suggested,omitempty"` // 诊疗科目 codes
	Reasons   []rules.Text  `json:"reasons,omitempty"`
	Cards     []Card        `json:"cards,omitempty"`

	// The visible label and the metadata label (JSON) are stored, so that every copy has them.
	AILabel string `json:"aiLabel,omitempty"`
	AIGC    string `json:"aigc,omitempty"`

	Department care.ID       `json:"department,omitempty"` // chosen by the person; it starts the care path
	Alerted    time.Time     `json:"alerted,omitzero"`     // when a clinician's task was opened
	Rest       protocol.Rest `json:",unknown"`
}

// Reply is a question with its answer.
type Reply struct {
	Question string       `json:"question"`
	Text     rules.Text   `json:"text"`
	Value    rules.Answer `json:"value,omitempty"`
}

func (r Reply) shared() screening.Reply {
	return screening.Reply{Question: r.Question, Value: r.Value, Wording: r.Text}
}

// Card tells about one possible condition.
type Card struct {
	Code   string     `json:"code,omitempty"` // ICD-10
	Name   rules.Text `json:"name"`
	Advice rules.Text `json:"advice"`
}

func assessmentRef(id care.ID) protocol.Ref { return protocol.Ref{Kind: KindAssessment, ID: id} }

func notFound() error { return protocol.Refuse("not-found", "没有找到这次导诊").Offer("/") }

func find(r protocol.Reader, id care.ID) (Assessment, error) {
	a, _, err := care.Read[Assessment](r, assessmentRef(id))
	if errors.Is(err, protocol.ErrNotFound) {
		err = notFound()
	}
	return a, err
}

// findOwn reads an assessment for a resident.
func findOwn(r protocol.Reader, who care.Actor, id care.ID) (Assessment, error) {
	a, err := find(r, id)
	if err != nil {
		return a, err
	}
	if err = care.OwnLinked(r, who, a.Person); err == nil {
		err = a.openTo(r, who)
	}
	return a, err
}

// openTo keeps what an adult wrote from a proxy, who sees only the assessments that they made themself.
func (a *Assessment) openTo(r protocol.Reader, who care.Actor) error {
	if who.ID == care.Self(who) || who.ID == a.By {
		return nil
	}
	return care.MayActFor(r, who.ID, who.For, care.ErrandWhole)
}

// maxDaily limits a person's new assessments in 24 hours, and the length of their lists.
const maxDaily = 20

func recent(person care.ID, since time.Time) protocol.Query {
	return protocol.Query{
		Kind: KindAssessment, Index: "person", Match: []string{string(person)}, From: since, Latest: true,
	}
}

func (a *Assessment) complaint() screening.Complaint {
	c := screening.Complaint{Text: a.Complaint, Symptoms: a.Symptoms, NoRecords: a.NoRecords, Screen: a.SelfCheck == ""}
	for _, reply := range a.Answers {
		c.Answers = append(c.Answers, reply.shared())
	}
	return c
}

// aboutAnother reports whether the patient is somebody else than Person, who then only asked.
func (a *Assessment) aboutAnother(r protocol.Reader) (bool, error) {
	return a.complaint().AboutAnother(r, a.Person, a.At)
}

func (a *Assessment) setAnswers(c screening.Complaint) {
	a.Answers = nil
	for _, r := range c.Answers {
		a.Answers = append(a.Answers, Reply{r.Question, r.Wording, r.Value})
	}
}

// evaluate runs the rules on what has been said so far, and keeps their result.
func (a *Assessment) evaluate(d *care.Deed) (r rules.Result, err error) {
	c := a.complaint()
	a.Cards = nil
	if check := rules.Default().SelfCheck(a.SelfCheck); check != nil {
		if r = check.Assess(c.Case().Answers); r.Urgency != rules.Emergency {
			a.Cards = []Card{{Name: check.Name, Advice: check.Prevention}}
		}
	} else if r, err = screening.Assess(d, a.Person, &c); err != nil {
		return r, err
	}
	a.keep(c, r)
	return r, nil
}

func (a *Assessment) keep(c screening.Complaint, r rules.Result) {
	a.NoRecords, a.Version = c.NoRecords, rules.Default().Version
	a.Urgency, a.Flag, a.Errand, a.Suggested, a.Reasons = r.Urgency, r.Flag, r.Errand, r.Departments, r.Reasons
	for _, condition := range r.Conditions {
		a.Cards = append(a.Cards, Card{condition.Code, condition.Name, adviceFor(r, condition)})
	}
	open := openQuestion(c, r)
	a.Pending = Reply{Question: open.Question, Text: open.Wording}
	if open.Question == "" && r.Next != nil && a.Voice == "" {
		a.Pending = Reply{Question: r.Next.ID, Text: r.Next.Text}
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

// screen keeps the assessment's screening up to date, which asks about danger and repeats "today" on other pages.
func (a *Assessment) screen(d *care.Deed, id care.ID, r rules.Result) (alerted bool, _ error) {
	s, err := care.ReadOrNone[screening.Screening](d, screening.Ref(screeningID(id)))
	if err != nil {
		return false, err
	}
	alarms := r.Urgency == rules.Emergency && a.SelfCheck == "" // the asker can still say who is ill
	needed := alarms || r.Urgency == rules.Urgent || openQuestion(a.complaint(), r).Question != ""
	if s.State == "" && !needed {
		return false, nil
	}
	s.Person, s.By, s.About, s.Path, s.Complaint = a.Person, a.By, assessmentRef(id), casePath+string(id), a.complaint()
	err = s.Save(d, screeningID(id), r)
	return !s.Alerted.IsZero(), err
}

// save evaluates and writes an assessment. An emergency, a voice message or an unclear result alerts a clinician.
func (s service) save(d *care.Deed, id care.ID, a *Assessment) error {
	r, err := a.evaluate(d)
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
	if _, err := care.Write(d, protocol.Draft{Ref: assessmentRef(id), Subject: a.Person}, a); err != nil {
		return err
	}
	if called, err := a.screen(d, id, r); err != nil || !alert || called && !emergency && a.Voice == "" {
		return err
	}
	return s.alert(d, id, a)
}
