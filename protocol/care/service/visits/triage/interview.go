package triage

import (
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/riskassessment"
	"xiangyi/protocol/care/screening"
	rules "xiangyi/protocol/triage"
)

const (
	maxComplaint = 500            // characters
	validity     = 24 * time.Hour // after which an assessment cannot be continued
)

// Description starts an assessment with a text, a symptom or a self-check. With an ID it adds to one.
type Description struct {
	ID        care.ID `json:"id,omitempty"`
	Text      string  `json:"text,omitempty"`
	Symptom   string  `json:"symptom,omitempty"`
	SelfCheck string  `json:"check,omitempty"`
}

// Check implements care.Checked.
func (in Description) Check() error {
	switch said := strings.TrimSpace(in.Text) + in.Symptom; {
	case said == "" && in.SelfCheck == "":
		return protocol.Refuse("text-missing", "请写下哪里不舒服").OnField("text")
	case utf8.RuneCountInString(in.Text) > rules.MaxText:
		return tooLong()
	case in.Symptom != "" && rules.Default().Symptom(in.Symptom) == nil,
		in.SelfCheck != "" && (rules.Default().SelfCheck(in.SelfCheck) == nil || said != "" || in.ID != ""):
		return unknownChoice()
	}
	return nil
}

func tooLong() error {
	return protocol.Refuse("text-long", "一共最多 500 字，请挑要紧的写").OnField("text")
}

func unknownChoice() error {
	return protocol.Refuse("choice-unknown", "没有这个选项，请重新选择").Offer("/triage")
}

func expired() error {
	return protocol.Refuse("expired", "这次导诊已超过一天，情况可能变了，请重新开始").Offer("/triage")
}

func emergencyRefusal(flag string) error {
	return protocol.Refuse("red-flag", "可能有急症，请马上拨打 120 或找村医").Offer("/appointment/emergency/" + flag)
}

func (s service) describe(d *care.Deed, in Description) error {
	err := s.addDescription(d, in)
	if _, refused := protocol.AsRefusal(err); refused {
		// Neither a missing consent nor a limit may hide the emergency advice.
		if flag := rules.Default().Assess(rules.Case{Text: in.Text, Chosen: []string{in.Symptom}}).UnaskedFlag(); flag != "" {
			return emergencyRefusal(flag)
		}
	}
	return err
}

func (s service) addDescription(d *care.Deed, in Description) (err error) {
	a := riskassessment.Assessment{Person: care.Self(d.Actor), By: d.Actor.ID, At: d.Now(), SelfCheck: in.SelfCheck}
	if in.ID == "" {
		in.ID, err = d.NewID(), begin(d, &a)
	} else if a, err = resume(d, in.ID); err == nil && a.SelfCheck != "" {
		err = unknownChoice()
	}
	if err != nil {
		return err
	}
	if a.Complaint = strings.TrimSpace(a.Complaint + "\n" + in.Text); utf8.RuneCountInString(a.Complaint) > maxComplaint {
		return tooLong()
	}
	if in.Symptom != "" && !slices.Contains(a.Symptoms, in.Symptom) {
		a.Symptoms = append(a.Symptoms, in.Symptom)
	}
	c := a.AsComplaint()
	c.Changed()
	a.SetAnswers(c)
	return s.save(d, in.ID, &a)
}

// begin admits a new assessment, which inherits the person's last choice about the use of their records.
func begin(d *care.Deed, a *riskassessment.Assessment) error {
	if err := care.NeedItem(d, Item); err != nil {
		return err
	}
	if err := care.NeedConsent(d, d.Actor, a.Person, care.ConsentHealth); err != nil {
		return err
	}
	earlier, _, err := care.First(d, riskassessment.AssessmentKind, recent(a.Person, time.Time{}), maxDaily) // enough to check the quota
	if len(earlier) == maxDaily && d.Now().Sub(earlier[maxDaily-1].Value.At) < validity {
		return protocol.Refuse("too-many", "一天最多导诊 20 次，请直接找村医")
	}
	if i := slices.IndexFunc(earlier, func(f care.Found[riskassessment.Assessment]) bool { return f.Value.By == a.By }); i >= 0 {
		a.NoRecords = earlier[i].Value.NoRecords
	}
	return err
}

// resume reads an assessment that may still change. An emergency is final.
func resume(d *care.Deed, id care.ID) (riskassessment.Assessment, error) {
	a, err := findOwn(d, d.Actor, id)
	switch {
	case err != nil:
		return a, err
	case a.Urgency == rules.Emergency:
		return a, emergencyRefusal(a.Flag)
	case d.Now().Sub(a.At) > validity:
		return a, expired()
	}
	return a, care.NeedConsent(d, d.Actor, a.Person, care.ConsentHealth)
}

// Answer answers the open question, or an earlier one anew, which drops the answers after it. Without a value it
// reopens that question.
type Answer struct {
	ID       care.ID      `json:"id"`
	Question string       `json:"question"`
	Value    rules.Answer `json:"value,omitempty"`
	Choice   string       `json:"choice,omitempty"` // with yes: who is ill, or the danger sign
	Named    bool         `json:"named,omitzero"`   // the page named the patient, whom the answer confirms
}

func (s service) answer(d *care.Deed, in Answer) error {
	a, err := resume(d, in.ID)
	if err != nil {
		return err
	}
	return s.record(d, &a, in)
}

// apply puts the answer into a complaint about a record.
func (in Answer) apply(d *care.Deed, person care.ID, about protocol.Ref, c *screening.Complaint, open screening.Reply) error {
	if in.Named && in.Question == screening.SignsQuestion && open.Question == screening.WhoQuestion {
		c.Add(screening.Reply{Question: screening.WhoQuestion, Value: rules.No}, "", nil)
		open = screening.Reply{Question: screening.SignsQuestion}
	}
	if in.Question != open.Question {
		open = c.Reopen(in.Question)
	}
	if open.Question == "" {
		return unknownChoice()
	}
	if in.Value == "" {
		return nil
	}
	var tiles []*rules.Tile
	if in.Question == screening.SignsQuestion && in.Choice != "" {
		r, err := screening.Assess(d, person, c)
		if err != nil {
			return err
		}
		tiles = r.Tiles
	}
	if !c.Add(screening.Reply{Question: in.Question, Value: in.Value, Wording: open.Wording}, in.Choice, tiles) {
		return unknownChoice()
	}
	if in.Question == screening.WhoQuestion {
		return screening.Recall(d, person, c, about)
	}
	return nil
}

func (s service) record(d *care.Deed, a *riskassessment.Assessment, in Answer) error {
	c := a.AsComplaint()
	if err := in.apply(d, a.Person, riskassessment.AssessmentKind.Ref(in.ID), &c, a.Pending.Shared()); err != nil {
		return err
	}
	a.SetAnswers(c)
	return s.save(d, in.ID, a)
}

// Personalisation switches the use of the person's records off or on.
type Personalisation struct {
	ID        care.ID `json:"id"`
	NoRecords bool    `json:"noRecords"`
}

func (s service) personalise(d *care.Deed, in Personalisation) error {
	a, err := resume(d, in.ID)
	if err != nil {
		return err
	}
	a.NoRecords = in.NoRecords
	return s.save(d, in.ID, &a)
}
