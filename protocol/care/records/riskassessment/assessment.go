// Package riskassessment has the record of a triage or self-check (FHIR RiskAssessment). The triage service evaluates
// and writes it.
package riskassessment

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screening"
	rules "xiangyi/protocol/triage"
)

// KindAssessment is the kind of triage assessments and self-checks.
const KindAssessment protocol.Kind = "triage"

// AssessmentKind declares assessments.
var (
	AssessmentKind = care.Declare[Assessment](KindAssessment, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Subject: "person", Edits: care.EditedWhole, Decider: care.Doctor})
	AssessmentsByPerson = AssessmentKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
)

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

// OpenTo keeps what an adult wrote from a proxy, who sees only the assessments that they made themself.
func (a *Assessment) OpenTo(r protocol.Reader, who care.Actor) error {
	if who.ID == care.Self(who) || who.ID == a.By {
		return nil
	}
	return care.MayActFor(r, who.ID, who.For, care.ErrandWhole)
}

func (a *Assessment) AsComplaint() screening.Complaint {
	c := screening.Complaint{Text: a.Complaint, Symptoms: a.Symptoms, NoRecords: a.NoRecords, Screen: a.SelfCheck == ""}
	for _, reply := range a.Answers {
		c.Answers = append(c.Answers, reply.Shared())
	}
	return c
}

// AboutAnother reports whether the patient is somebody else than Person, who then only asked.
func (a *Assessment) AboutAnother(r protocol.Reader) (bool, error) {
	return a.AsComplaint().AboutAnother(r, a.Person, a.At)
}

func (a *Assessment) SetAnswers(c screening.Complaint) {
	a.Answers = nil
	for _, r := range c.Answers {
		a.Answers = append(a.Answers, Reply{r.Question, r.Wording, r.Value})
	}
}

// Verdict says what to do.
func (a Assessment) Verdict() screen.Notice {
	switch {
	case a.Flag == "RF12":
		return screen.Notice{Kind: screen.Bad, Title: "请现在就找人陪着", Text: "可以打心理援助热线 12356。有危险马上打 120。"}
	case a.Urgency == rules.Emergency:
		return screen.Notice{Kind: screen.Bad, Title: "可能是急症，马上打 120", Text: "不要等预约，不要自己开车。请身边的人帮忙。"}
	case a.Pending.Question != "":
		return screen.Notice{Kind: screen.Calm, Title: "还没有答完"}
	case a.Urgency == rules.Urgent:
		return screen.Notice{Kind: screen.Warn, Title: "请今天就看医生", Text: "不要等改天的号。加重时打 120。"}
	case a.Voice != "":
		return screen.Notice{Kind: screen.Info, Title: "录音已经留给医生", Text: "机器听不懂录音，要等医生来听。等不及请直接找村医，加重时打 120。"}
	case a.Urgency != rules.SelfCare:
		return screen.Notice{Kind: screen.Info, Title: "建议这几天看门诊", Text: "等待期间如果加重，请马上找医生。"}
	case a.SelfCheck != "":
		return screen.Notice{Kind: screen.Good, Title: "这次查到的风险不多", Text: "自查不能排除疾病，不舒服请看医生。"}
	}
	return screen.Notice{Kind: screen.Good, Title: "可以先在家调养", Text: "病了三天还不见好、加重或不放心，请看村医。"}
}

// Label is the answer in words.
func (r Reply) Label() string { return AnswerLabels[r.Value] }

// Card tells about one possible condition.
type Card struct {
	Code   string     `json:"code,omitempty"` // ICD-10
	Name   rules.Text `json:"name"`
	Advice rules.Text `json:"advice"`
}

// Reply is a question with its answer.
type Reply struct {
	Question string       `json:"question"`
	Text     rules.Text   `json:"text"`
	Value    rules.Answer `json:"value,omitempty"`
}

func (r Reply) Shared() screening.Reply {
	return screening.Reply{Question: r.Question, Value: r.Value, Wording: r.Text}
}

var AnswerLabels = map[rules.Answer]string{rules.Yes: "有，是的", rules.No: "没有，不是", rules.Unsure: "说不准"}
