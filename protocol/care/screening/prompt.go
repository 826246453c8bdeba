package screening

import (
	"slices"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/triage"
)

var answerTexts = map[triage.Answer]triage.Text{
	triage.Yes:    {ZH: "有，是的", EN: "Yes"},
	triage.No:     {ZH: "没有，不是", EN: "No"},
	triage.Unsure: {ZH: "说不准", EN: "Not sure"},
}

var otherLabel = triage.Text{ZH: "别人（没有登记）", EN: "Somebody else (not registered)"}

// Said is the answer in words.
func (r Reply) Said() triage.Text { return answerTexts[r.Value] }

// Prompt is one question with pictured answers, each a form of its own. It is the body of the template "ui/prompt".
type Prompt struct {
	Question string
	Wording  triage.Text
	Ticked   PromptOption // the sign that the question is about
	Action   string
	Options  []PromptOption

	FirstAid []string // zh-CN; for the case that the answer is yes

	Timed, Alerted bool // leaving calls a doctor; one was called
	Anonymous      bool

	Screening care.ID // set if the resident's relatives are among the answers
	OfSession bool    // the complaint is stored under the session's patient

	// Others is set where an answer about the signs also confirms the patient. It leads to WhoQuestion.
	Others *screen.Button `json:",omitempty"`
}

// offerFirstAid puts a suspected emergency's first aid beside its question, if leaving that would raise an alarm.
func (p *Prompt) offerFirstAid(flag string, onLeaving triage.Task) {
	if onLeaving == triage.Alarm && triage.IsNamedQuestion(p.Question) {
		aid, _ := screen.FirstAidFor(flag)
		p.FirstAid = aid.Steps
	}
}

// PromptOption is one answer.
type PromptOption struct {
	Picture string
	Label   triage.Text
	Value   triage.Answer
	Choice  string
	Old     bool // a sign that was ticked, and said not to be new
	Fields  []screen.Hidden
}

// SignTile is a danger sign as it was offered.
type SignTile struct {
	ID      string      `json:"id"`
	Wording triage.Text `json:"wording"`
}

func signTiles(tiles []*triage.Tile) (out []SignTile) {
	for _, t := range tiles {
		out = append(out, SignTile{t.ID, t.Text})
	}
	return out
}

// Prompt offers the answers to an open question. Each form posts fields, "question", "value" and "choice".
func (c Complaint) Prompt(open Reply, tiles []SignTile, action string, fields ...screen.Hidden) *Prompt {
	p := &Prompt{Question: open.Question, Wording: open.Wording, Action: action}
	switch {
	case open.Question == WhoQuestion && c.who().Question == otherAnswer:
		p.Options = groupOptions()
	case open.Question == WhoQuestion:
		p.Options = []PromptOption{
			{Picture: "self", Label: triage.Text{ZH: "我自己", EN: "Myself"}, Value: triage.No},
			{Picture: "adult", Label: otherLabel, Value: triage.Yes, Choice: ChoiceOther},
		}
	case open.Question == SignsQuestion:
		p.Options = c.signOptions(tiles)
	default:
		for _, value := range []triage.Answer{triage.Yes, triage.No, triage.Unsure} {
			p.Options = append(p.Options, PromptOption{Picture: string(value), Label: answerTexts[value], Value: value})
		}
		tick := c.standingTick()
		_, tile := tick.split()
		p.Ticked = PromptOption{Picture: c.pictureOf(tile), Label: tick.Wording}
	}
	for i, o := range p.Options {
		p.Options[i] = o.withFields(open.Question, fields)
	}
	return p
}

func (o PromptOption) withFields(question string, fields []screen.Hidden) PromptOption {
	o.Fields = slices.Concat(fields, []screen.Hidden{
		{Name: "question", Value: question}, {Name: "value", Value: string(o.Value)}, {Name: "choice", Value: o.Choice},
	})
	return o
}

func groupOptions() (out []PromptOption) {
	for _, g := range triage.Groups() {
		out = append(out, PromptOption{Picture: string(g), Label: g.Name(), Value: triage.Yes, Choice: string(g)})
	}
	return out
}

// Prompt is Complaint.Prompt for a stored screening. WhoQuestion also offers the resident's relatives, and lets a woman
// say that she is pregnant, since few pregnancies are in the chart.
func (s *Screening) Prompt(l *care.Look, id care.ID, open Reply, action string, fields ...screen.Hidden) (*Prompt, error) {
	p := s.Complaint.Prompt(open, s.Tiles, action, fields...)
	p.offerFirstAid(s.Flag, s.Task)
	if open.Question != WhoQuestion || s.Complaint.Unregistered() {
		return p, nil
	}
	patient, err := patientAt(l, s.Person, l.Now())
	if err != nil {
		return nil, err
	}
	if mayBeOneOf(triage.Maternal, patient) {
		pregnant := PromptOption{Picture: "maternal", Label: triage.Maternal.Name(), Value: triage.Yes, Choice: string(triage.Maternal)}
		p.Options = slices.Insert(p.Options, 1, pregnant.withFields(WhoQuestion, fields))
	}
	if _, declared := s.Enquiry(l.Roster()); declared {
		p.Screening = id
	}
	if !care.ActsForAnother(l.Actor) && s.Complaint.mentionsRelative() {
		p.putSelfLast()
	}
	p.OfSession, err = care.SamePerson(l, s.Person, care.Self(l.Actor))
	return p, err
}

// putSelfLast keeps a carer from taking "myself" to mean the one who asks.
func (p *Prompt) putSelfLast() {
	own, other := p.Options[:len(p.Options)-1], p.Options[len(p.Options)-1:]
	own[0].Label = triage.Text{ZH: "不是家里人，生病的是我自己", EN: "Myself, not my relative"}
	p.Options = slices.Concat(other, own)
}

// SignsPrompt turns the prompt for who is ill into the danger signs of the session's patient, if Tiles holds them.
func (s *Screening) SignsPrompt(id care.ID, who *Prompt, fields ...screen.Hidden) *Prompt {
	if s.Question != WhoQuestion || len(s.Tiles) == 0 || !who.OfSession {
		return who
	}
	fields = append(fields, screen.Hidden{Name: "named", Value: "true"})
	p := s.Complaint.Prompt(Reply{Question: SignsQuestion, Wording: signsWording}, s.Tiles, who.Action, fields...)
	p.Others = &screen.Button{Label: "不是这位", Icon: "users", Href: ConfirmPath(id) + "?who=true"}
	if slices.ContainsFunc(who.Options, func(o PromptOption) bool { return o.Choice == string(triage.Maternal) }) {
		p.Others.Label = "怀孕、刚生完，或不是这位"
	}
	return p
}

func (c Complaint) signOptions(tiles []SignTile) (out []PromptOption) {
	none := PromptOption{Picture: "none", Label: triage.Text{ZH: "都没有", EN: "None of these"}, Value: triage.No}
	for _, t := range tiles {
		old := slices.ContainsFunc(c.Answers, func(r Reply) bool { return r.Question == SignsQuestion+":"+t.ID })
		if old {
			none.Label = triage.Text{ZH: "别的都没有", EN: "None of the others"}
		}
		out = append(out, PromptOption{Picture: c.pictureOf(t.ID), Label: t.Wording, Value: triage.Yes, Choice: t.ID, Old: old})
	}
	return append(out, none)
}

// pictureOf prefers a tile's drawing for the chosen group.
func (c Complaint) pictureOf(tile string) string {
	if _, group := c.who().split(); screen.Pictogram(group+":"+tile) != "" {
		return group + ":" + tile
	}
	return tile
}

// Frame makes the question the title. The kiosk waits for the answer as long as it is due, and reads the danger signs
// aloud unless speech was switched off. p may be nil.
func (p *Prompt) Frame(c *screen.Chrome) {
	if p == nil {
		return
	}
	c.Title, c.Rest, c.Handover = p.Wording.In(c.Lang == screen.English), ConfirmWithin, false
	aboutSigns := p.Question == SignsQuestion || p.Question == triage.NowQuestion
	if aboutSigns && c.Mode.Voice.Aloud == "" {
		c.Mode.Voice.Aloud = screen.Wanted
	}
}
