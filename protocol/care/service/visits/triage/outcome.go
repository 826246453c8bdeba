package triage

import (
	"errors"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screening"
	rules "xiangyi/protocol/triage"
)

// urgencyOptions are in the order of rules.Urgency.Rank.
var urgencyOptions = []screen.Option{
	{Value: string(rules.SelfCare), Label: "可居家观察"},
	{Value: string(rules.Routine), Label: "可择期就诊"},
	{Value: string(rules.Urgent), Label: "需今日就医"},
	{Value: string(rules.Emergency), Label: "需急诊处置"},
}

type outcomeInput struct {
	ID      care.ID       `json:"id"`
	Urgency rules.Urgency `json:"urgency"`
}

// Check implements care.Checked.
func (in outcomeInput) Check() error {
	if in.Urgency.Rank() < 0 {
		return protocol.Refuse("choice-unknown", "没有这个选项，请重新选择")
	}
	return nil
}

// recordOutcome keeps how urgent a complaint proved to be. It may be corrected, and changes no advice or task.
func recordOutcome(d *care.Deed, in outcomeInput) error {
	s, _, err := care.Read(d, screening.ScreeningKind, in.ID)
	if errors.Is(err, protocol.ErrNotFound) {
		return notFound()
	}
	if err != nil {
		return err
	}
	s.Outcome = screening.Outcome{Urgency: in.Urgency, By: d.Actor.ID, At: d.Now()}
	return care.Put(d, screening.ScreeningKind, in.ID, &s)
}

// screeningEntry leaves out the resident's words: a question to the advice service is not addressed to a doctor.
type screeningEntry struct {
	ID       care.ID
	At       string
	Rating   string
	Withheld bool
	Answers  []screening.Reply
	Outcomes []screen.Option
}

func screeningsPage(l *care.Look, in care.AboutPerson) (out []screeningEntry, _ error) {
	found, err := care.All(l, screening.ScreeningKind, screening.ScreeningsByPerson.For(in.Person).NewestFirst())
	if err != nil {
		return nil, err
	}
	for i := range found {
		s := &found[i].Value
		other, err := s.Complaint.AboutAnother(l, s.Person, s.At)
		if err != nil {
			return nil, err
		}
		if other || s.Unscreened() {
			continue
		}
		e := screeningEntry{ID: found[i].Ref.ID, At: screen.Stamp(s.At), Rating: "还没有答完"}
		if e.Withheld = s.Complaint.Text == care.Withheld; !e.Withheld {
			e.Answers = s.Complaint.Answers
		}
		for _, o := range urgencyOptions {
			if s.Question == "" && o.Value == string(s.Urgency) {
				e.Rating = o.Label
			}
			o.Checked = o.Value == string(s.Outcome.Urgency)
			e.Outcomes = append(e.Outcomes, o)
		}
		out = append(out, e)
	}
	l.Saw(in.Person, max(len(out), 1))
	return out, nil
}
