package screening

import (
	"slices"
	"strings"

	"xiangyi/protocol/triage"
)

// The steps of the danger screen. Their answers are Replies like any other. The choice of a yes follows a colon in
// Reply.Question: "who:child", "signs:breath".
const (
	WhoQuestion   = "who"   // no: the person whose record it is; yes: see screening_patient.go
	SignsQuestion = "signs" // no: none of them; yes: one triage.Tile, or an unnamed sign

	recalledSigns = "signs-recalled" // they were denied for the same complaint in this sitting
)

var (
	whoWording       = triage.Text{ZH: "是谁不舒服？", EN: "Who is ill?"}
	groupWording     = triage.Text{ZH: "不舒服的人是哪一种？", EN: "Which of these is the person who is ill?"}
	signsWording     = triage.Text{ZH: "有没有下面的情况？", EN: "Is any of these happening?"}
	moreSignsWording = triage.Text{ZH: "还有别的情况吗？", EN: "Is any other of these happening?"}

	// As a clinician reads an answer without a choice.
	otherPersonWording = triage.Text{ZH: "病人是本档案以外的人吗？", EN: "Is the patient somebody other than this chart's?"}
	noSignsWording     = triage.Text{ZH: "有（其他）危险征象吗？", EN: "Any (other) danger sign?"}
	recalledWording    = triage.Text{ZH: "有（其他）危险征象吗？（沿用此前的回答）", EN: "Any (other) danger sign? (answered earlier)"}
)

// Step is the question that the reply answers, without its choice.
func (r Reply) Step() string {
	step, _ := r.split()
	return step
}

func (r Reply) split() (step, choice string) {
	step, choice, _ = strings.Cut(r.Question, ":")
	if r.Question == triage.NowQuestion || step != WhoQuestion && step != SignsQuestion {
		return r.Question, ""
	}
	return step, choice
}

func (r Reply) isTick() bool {
	step, tile := r.split()
	return step == SignsQuestion && tile != "" && r.Value == triage.Yes
}

// endsScreen reports an answer about the danger signs that ticks none of them.
func (r Reply) endsScreen() bool { return r.Question == SignsQuestion || r.Question == recalledSigns }

func (r Reply) answersNamedQuestion() bool { return strings.HasPrefix(r.Question, "now:") }

// addTo gives a reply to the engine. Only the latest tick counts, since each earlier one was said not to be new.
func (r Reply) addTo(c *triage.Case) {
	step, choice := r.split()
	switch {
	case r.Question == otherAnswer:
	case step == WhoQuestion:
		c.Group = triage.Group(choice)
	case r.isTick():
		c.Screened, c.Signs = true, []string{choice}
		delete(c.Answers, triage.NowQuestion)
	case r.endsScreen() && r.Value == triage.No:
		c.Screened = true
	default:
		c.Answers[r.Question] = r.Value
	}
}

// last is the index of the latest answer to a step, or -1.
func (c Complaint) last(step string) int {
	for i, r := range slices.Backward(c.Answers) {
		if r.Step() == step {
			return i
		}
	}
	return -1
}

func (c Complaint) who() Reply {
	if at := c.last(WhoQuestion); at >= 0 {
		return c.Answers[at]
	}
	return Reply{}
}

// standingTick is the tick that was not said to be old, or the zero value.
func (c Complaint) standingTick() (tick Reply) {
	for _, r := range c.Answers {
		if r.isTick() {
			tick = r
		} else if r.Question == triage.NowQuestion && r.Value == triage.No {
			tick = Reply{}
		}
	}
	return tick
}

// Open is the question about danger that comes before the result r, or the zero value.
func (c Complaint) Open(r triage.Result) Reply {
	var asked Reply
	if r.Confirm {
		asked = Reply{Question: r.Next.ID, Wording: r.Next.Text}
	}
	switch {
	case r.Urgency == triage.Emergency, r.Pressing, !c.Screen, asked.Question == triage.NowQuestion:
		return asked
	case c.last(WhoQuestion) < 0:
		return Reply{Question: WhoQuestion, Wording: whoWording}
	case c.who().Question == otherAnswer:
		return Reply{Question: WhoQuestion, Wording: groupWording}
	case c.WhoOnly, slices.ContainsFunc(c.Answers, Reply.endsScreen):
		return asked
	case c.last(SignsQuestion) >= 0:
		return Reply{Question: SignsQuestion, Wording: moreSignsWording}
	}
	return Reply{Question: SignsQuestion, Wording: signsWording}
}

// Reopen drops the latest answer to a step and those after it. It returns that answer, or the zero value.
func (c *Complaint) Reopen(step string) Reply {
	at := c.last(step)
	if at < 0 {
		return Reply{}
	}
	dropped := c.Answers[at]
	c.Answers = c.Answers[:at]
	return dropped
}

// Add records a reply to a step, and reports whether it was on offer. tiles are those of this complaint's screen.
func (c *Complaint) Add(r Reply, choice string, tiles []*triage.Tile) bool {
	switch {
	case r.Question != WhoQuestion && r.Question != SignsQuestion:
		if choice != "" || answerTexts[r.Value].ZH == "" {
			return false
		}
	case choice == "" && answerTexts[r.Value].ZH != "":
		if r.Wording = noSignsWording; r.Question == WhoQuestion {
			r.Wording = otherPersonWording
		}
	case r.Value != triage.Yes:
		return false
	case r.Question == WhoQuestion && choice == ChoiceOther:
		r.Wording = otherPersonWording
	case r.Question == WhoQuestion:
		name := triage.Group(choice).Name()
		if name.ZH == "" {
			return false
		}
		r.Wording = triage.Text{ZH: "不舒服的是：" + name.ZH, EN: "Who is ill: " + name.EN}
	default:
		at := slices.IndexFunc(tiles, func(t *triage.Tile) bool { return t.ID == choice })
		if at < 0 {
			return false
		}
		r.Wording = tiles[at].Text
	}
	if r.Question == WhoQuestion && triage.Group(choice).Name().ZH == "" { // only a group adds to the answer before
		c.Answers = slices.DeleteFunc(c.Answers, func(earlier Reply) bool { return earlier.Step() == WhoQuestion })
	}
	if choice != "" {
		r.Question += ":" + choice
	}
	if r.isTick() {
		c.dropTick(r.Question)
	}
	c.Answers = append(c.Answers, r)
	return true
}

// dropTick removes an earlier tick of the same tile with its answer, which bounds the list.
func (c *Complaint) dropTick(question string) {
	from := slices.IndexFunc(c.Answers, func(r Reply) bool { return r.Question == question })
	if from < 0 {
		return
	}
	to := from + 1
	if to < len(c.Answers) && c.Answers[to].Question == triage.NowQuestion {
		to++
	}
	c.Answers = slices.Delete(c.Answers, from, to)
}

// Changed forgets that danger was denied, because the complaint is no longer the same. Ticks stay on record.
func (c *Complaint) Changed() {
	c.Answers = slices.DeleteFunc(c.Answers, func(r Reply) bool { return r.endsScreen() || r.answersNamedQuestion() })
}

// Account is the text of an alarm: the resident's words, then who is ill and the ticked sign, one a line.
func (c Complaint) Account() string {
	lines := []string{c.Text}
	who, group := c.who(), c.Case().Group
	anotherAdult := who.Value == triage.Yes && (group == "" || group == triage.Adult) // other groups may be the person's own
	if c.Unregistered() || anotherAdult {
		lines = append(lines, "不舒服的不是本人，姓名、电话和档案都是求助人的")
	}
	if group != "" {
		lines = append(lines, who.Wording.ZH)
	}
	if tick := c.standingTick(); tick.Question != "" {
		lines = append(lines, "点选的危险征象："+tick.Wording.ZH)
	}
	return strings.Join(slices.DeleteFunc(lines, func(line string) bool { return line == "" }), "\n")
}
