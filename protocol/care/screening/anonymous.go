package screening

import (
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/triage"
)

// maxAnonymousAnswers exceeds every tile ticked and denied, with all other questions.
const maxAnonymousAnswers = 40

// AnonymousComplaint is a complaint of which nothing is stored. Each form carries all of it to screen.SeekPath, and
// the host seals it into the address.
type AnonymousComplaint struct {
	Text    string // the field "q"
	Symptom string // "symptom"
	Answers string // "answers", as in "who:child=yes signs=no"
}

// Assess replays the answers. With a refusal, the result is that of the answers before the wrong one.
func (a AnonymousComplaint) Assess() (Complaint, triage.Result, error) {
	c := Complaint{Text: a.Text, Screen: true}
	if a.Symptom != "" {
		c.Symptoms = []string{a.Symptom}
	}
	var err error
	var tiles []*triage.Tile
	for i, answer := range strings.Fields(a.Answers) {
		question, value, _ := strings.Cut(answer, "=")
		step, choice := Reply{Question: question}.split()
		if step == SignsQuestion && choice != "" && tiles == nil {
			tiles = triage.Default().Assess(c.Case()).Tiles
		}
		if i == maxAnonymousAnswers || !c.Add(Reply{Question: step, Value: triage.Answer(value)}, choice, tiles) {
			err = protocol.Refuse("choice-unknown", "没有这个选项，请重新选择").Offer("/")
			break
		}
	}
	return c, triage.Default().Assess(c.Case()), err
}

// AnonymousPrompt offers the answers to a question about an AnonymousComplaint. It is nil without a question.
func (c Complaint) AnonymousPrompt(open Reply, r triage.Result) *Prompt {
	if open.Question == "" {
		return nil
	}
	p := c.Prompt(open, signTiles(r.Tiles), screen.SeekPath)
	p.Anonymous = true
	p.offerFirstAid(r.Suspected, r.Task)
	if open.Question == WhoQuestion { // "myself" tells nothing without a chart
		p.Options = groupOptions()
	}
	var earlier string
	for _, reply := range c.Answers {
		earlier += reply.Question + "=" + string(reply.Value) + " "
	}
	for i, o := range p.Options {
		question := strings.TrimSuffix(open.Question+":"+o.Choice, ":")
		p.Options[i].Fields = []screen.Hidden{
			{Name: "_health", Value: "1"},
			{Name: "q", Value: c.Text},
			{Name: "symptom", Value: strings.Join(c.Symptoms, "")},
			{Name: "answers", Value: earlier + question + "=" + string(o.Value)},
		}
	}
	return p
}
