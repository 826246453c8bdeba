package appointment

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/codec/normal"
	"xiangyi/protocol/internal/merge"
	"xiangyi/protocol/triage"
)

// KindPrevisit is the kind of answers before a visit. ID: the appointment's.
const KindPrevisit protocol.Kind = "previsit"

// Previsit is what a person answered before a visit. Each answer is saved as it
// is given: walking away loses nothing.
type Previsit struct {
	Appointment care.ID       `json:"appointment"`
	Form        care.ID       `json:"form"`
	Version     int           `json:"version"`
	Answers     []Answer      `json:"answers"`
	Rest        protocol.Rest `json:",unknown"`
}

var PrevisitKind = care.Declare[Previsit](KindPrevisit, protocol.ClassHealth, protocol.RetainClinical, care.Kind{
	Edits:   care.MergeRules{Keys: map[string][]string{"answers": {"question"}}},
	Merge:   mergePrevisit,
	Decider: care.Scheduler,
})

// Answer is one of them.
type Answer struct {
	Question string    `json:"question"`
	Value    string    `json:"value"`
	Flag     string    `json:"flag,omitempty"` // the red flag that it raised
	At       time.Time `json:"at"`
}

// AnswerInput answers one question. Skip passes over one that need not be
// answered.
type AnswerInput struct {
	Appointment care.ID `json:"appointment"`
	Question    string  `json:"question"`
	Value       string  `json:"value"`
}

type answerInput struct {
	AnswerInput
	Also []string `json:"also,omitempty"` // questions of the same screen that the button denies, confirms or skips
}

// answer saves one answer. One that points to an emergency raises the alarm in
// the same Change: the page that follows says what to do now.
var answer = care.Do(care.Action{
	Name: "appointment.answer", Title: "填写就诊前问答", Roles: bookers,
	Purpose: care.ForCare, Errand: care.ErrandBooking, Lane: protocol.Clinical, Asks: care.AsksHealth, Triaged: true,
}, func(d *care.Deed, in answerInput) error {
	a, _, err := readAppointment(d, d.Actor, in.Appointment)
	if err != nil {
		return err
	}
	if a.State != Requested && a.State != Booked && a.State != CheckedIn {
		return protocol.Refuse("not-open", "这个预约已经不用填写问答").Offer("/appointment/mine/" + string(in.Appointment))
	}
	formID, form, err := formOf(d, &a)
	if err != nil {
		return err
	}
	p, _, err := readPrevisit(d, in.Appointment)
	if err != nil {
		return err
	}
	p.Appointment, p.Form, p.Version = in.Appointment, formID, form.Version
	if err := p.putDefaults(&form, in.Also, d.Now()); err != nil {
		return err
	}
	if in.Question != "" || len(in.Also) == 0 {
		return p.answer(d, &a, &form, in.AnswerInput)
	}
	if err := care.NotWithdrawn(d, d.Actor, a.Person, care.ConsentHealth); err != nil {
		return err
	}
	_, err = care.Write(d, PrevisitKind, protocol.Draft{Ref: PrevisitKind.Ref(in.Appointment), Subject: a.Person}, &p)
	return err
})

// answer checks, screens and writes the answer to one question.
func (p *Previsit) answer(d *care.Deed, a *Appointment, form *Form, in AnswerInput) error {
	i := slices.IndexFunc(form.Questions, func(q Question) bool { return q.ID == in.Question })
	if i < 0 {
		return protocol.Refuse("no-question", "没有找到这个问题").Offer("/appointment/previsit/" + string(in.Appointment))
	}
	if n, err := normal.Number(in.Value); err == nil && form.Questions[i].Type == Number {
		in.Value = n
	}
	flag, err := form.Questions[i].accepts(in.Value)
	if err != nil {
		return err
	}
	var said screening.Complaint // a choice or a number says nothing without its question
	var urgency triage.Result
	if form.Questions[i].Type == Text && in.Value != "" {
		said.Text = in.Value
		if urgency, err = screening.Assess(d, a.Person, &said); err != nil {
			return err
		}
		flag = urgency.Flag
		if d.Actor.Role != care.Resident && urgency.Confirm { // staff have no confirming page
			flag, urgency = screening.RedFlag(in.Value), triage.Result{}
		}
	}
	if flag == "" { // an emergency is taken whatever was withdrawn
		if err := care.NotWithdrawn(d, d.Actor, a.Person, care.ConsentHealth); err != nil {
			return err
		}
	}
	p.put(Answer{in.Question, in.Value, flag, d.Now()})
	draft := protocol.Draft{Ref: PrevisitKind.Ref(in.Appointment), Subject: a.Person}
	if _, err := care.Write(d, PrevisitKind, draft, p); err != nil {
		return err
	}
	if flag != "" {
		return raise(d, a.Person, flag, said.Text)
	}
	return screening.Screen(d, a.Person, said, urgency, PrevisitKind.Ref(in.Appointment), "/appointment/previsit/"+string(in.Appointment))
}

// onEmergency flags the answer whose doubt was confirmed.
var onEmergency = screening.OnEmergency{Kind: KindPrevisit, Raise: func(d *care.Deed, id care.ID, flag, text string) error {
	p, rec, err := care.Read(d, PrevisitKind, id)
	if err != nil {
		return err
	}
	for i := range p.Answers {
		if strings.HasPrefix(text+"\n", p.Answers[i].Value+"\n") { // text is a screening.Complaint.Account
			p.Answers[i].Flag = flag
		}
	}
	if err := care.Put(d, PrevisitKind, id, &p); err != nil {
		return err
	}
	return raise(d, rec.Head().Subject, flag, text)
}}

// formOf is the form that an appointment's department asks to fill in.
func formOf(r protocol.Reader, a *Appointment) (care.ID, Form, error) {
	dep, err := readDepartment(r, a.Department)
	if err != nil {
		return "", Form{}, err
	}
	if dep.Form == "" {
		return "", Form{}, protocol.Refuse("no-form", "这个科室没有就诊前问答").Offer("/appointment/mine")
	}
	form, err := readForm(r, dep.Form)
	return dep.Form, form, err
}

func (p *Previsit) put(a Answer) {
	i := slices.IndexFunc(p.Answers, func(o Answer) bool { return o.Question == a.Question })
	if i < 0 {
		p.Answers = append(p.Answers, a)
		return
	}
	p.Answers[i] = a
}

// given is the answer to a question, if there is one.
func (p *Previsit) given(question string) (Answer, bool) {
	i := slices.IndexFunc(p.Answers, func(o Answer) bool { return o.Question == question })
	if i < 0 {
		return Answer{}, false
	}
	return p.Answers[i], true
}

// mergePrevisit unites answers that were given at two places; of two answers
// to one question the one that raises a flag stays, else the newer.
var mergePrevisit = merge.Decoded(func(x, y *Previsit) (*Previsit, bool) {
	for _, theirs := range y.Answers {
		ours, there := x.given(theirs.Question)
		graver := theirs.Flag != "" && ours.Flag == ""
		newer := theirs.At.After(ours.At) && (ours.Flag == "") == (theirs.Flag == "")
		if !there || graver || newer {
			x.put(theirs)
		}
	}
	sorting.SortFunc(x.Answers, func(a, b Answer) int { return cmp.Compare(a.Question, b.Question) })
	return x, true
})
