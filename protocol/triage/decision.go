package triage

import (
	"cmp"
	"slices"
)

// Task is what a clinician gets if the person stops at a Result. It is empty if nobody need be told.
type Task string

// The tasks.
const (
	Alarm    Task = "alarm"
	CallBack Task = "callback"
)

// NowQuestion is the ID of the question that follows a tick. Only No prevents an emergency.
const NowQuestion = "signs:now"

var (
	resemblesEmergency = Text{"这样的描述和急症相似，需要医生判断", "This resembles descriptions of emergencies; a doctor should judge it"}
	needsConfirming    = Text{"还不能排除急症，需要先确认一个问题", "An emergency is not ruled out yet; one question comes first"}
	confirmedByAnswer  = Text{"您回答有危险信号", "You confirmed a danger sign"}
	deniedSign         = Text{"您说没有急症的情况，也请医生看看", "You denied an emergency, but see a doctor about this"}
	earlierSign        = Text{"您选的情况不是新出现的，也请找医生看看", "The sign that you chose is not new, but see a doctor about it"}
)

// decide joins the description and the ticks. Either can raise the urgency, and neither lowers what the other found.
func (e *Engine) decide(m message, c Case, ticks []*Tile) *assessment {
	a := e.applyRules(m, c, background)
	if a.Flag != "" && e.certain(m, c, a) {
		return a
	}
	// The suspicion ignores the answers, so that it stays the same while they are given.
	described, unanswered := a, c
	if unanswered.Answers = nil; len(c.Answers) > 0 {
		described = e.applyRules(m, unanswered, background)
	}
	s := e.suspect(m, unanswered, described)
	s = e.withQuestion(s, m, described)
	denied := s.question != nil && c.Answers[s.question.ID] == No // before the patient's age was known
	if s.clear && !denied {
		if a.Flag == "" { // no rule names the sign, so neither does the alarm
			a.raise(Emergency, cmp.Or(a.sign(), generalFlag))
			a.doubt(Emergency, resemblesEmergency)
		}
		return a
	}
	if s.question != nil && c.Answers[s.question.ID] == Yes {
		a.raise(Emergency, s.flag)
		a.notes = append(a.notes, confirmedByAnswer)
		return a
	}
	now := c.Answers[NowQuestion]
	current := slices.DeleteFunc(slices.Clone(ticks), func(t *Tile) bool { return !t.Immediate && now != Yes && now != Unsure })
	if a.Flag != "" && !covers(current, a.Flag) { // unconfirmed, so its first aid must not be shown
		a = e.withoutEmergencies(m, c)
		a.unconfirmed = true
	}
	for _, t := range current {
		a.raise(Emergency, e.flagOf(t, a.facts))
		a.notes = append(a.notes, Text{"您选了：" + t.Text.ZH, "You chose: " + t.Text.EN})
	}
	switch {
	case len(current) > 0:
	case len(ticks) > 0 && now != No:
		a.ask(e.confirmation(NowQuestion), e.flagOf(ticks[0], a.facts), Alarm)
	default:
		a.settle(s, ticks, c.Answers)
		a.askSuggested(s.question, c.Answers)
	}
	return a
}

func (e *Engine) withoutEmergencies(m message, c Case) *assessment {
	a := e.gather(m, c, background)
	e.grade(a, Urgent)
	return a
}

// covers reports whether a red flag is the main one of any of the tiles.
func covers(tiles []*Tile, flag string) bool {
	return flag != generalFlag && slices.ContainsFunc(tiles, func(t *Tile) bool { return t.Flag == flag })
}

// settle asks a suspicion's one question, or applies an answer other than yes. old are ticks that are not new.
func (a *assessment) settle(s suspicion, old []*Tile, answers map[string]Answer) {
	if len(old) > 0 {
		a.raise(Routine, "")
		a.notes = append(a.notes, earlierSign)
	}
	if s.question == nil {
		return
	}
	a.Suspected = s.flag
	a.raise(s.floor, "")
	switch answer := answers[s.question.ID]; {
	case answer == Unsure:
		a.doubt(Urgent, dangerUnsure)
		if a.Task = s.task; a.Task == "" {
			a.Task = CallBack
		}
	case answer == No && s.floor != "":
		a.notes = append(a.notes, deniedSign)
	case answer == No, covers(old, s.flag):
	default:
		a.ask(s.question, s.flag, s.task)
		a.Pressing = s.pressing
	}
}

func (a *assessment) ask(q *Question, flag string, onLeaving Task) {
	a.Confirm, a.Next, a.Suspected, a.Task = true, q, flag, onLeaving
	a.raise(Urgent, "")
	a.notes = append(a.notes, needsConfirming)
}

// emergencies lists the entries of the tables that make the result an emergency.
func (a *assessment) emergencies() (out []*disposition) {
	for _, c := range a.Conditions {
		out = append(out, &c.disposition)
	}
	for _, s := range a.Symptoms {
		out = append(out, &s.disposition)
	}
	return slices.DeleteFunc(out, func(d *disposition) bool { return d.urgency != Emergency })
}

// certain reports whether an emergency rests on an answer, a chosen symptom or a reading, which leave no doubt.
func (e *Engine) certain(m message, c Case, a *assessment) bool {
	if len(c.Answers)+len(c.Chosen)+len(c.Vitals) == 0 {
		return false
	}
	textAlone := c
	textAlone.Answers, textAlone.Chosen, textAlone.Vitals = nil, nil, nil
	written := e.applyRules(m, textAlone, background).emergencies()
	return slices.ContainsFunc(a.emergencies(), func(d *disposition) bool { return !slices.Contains(written, d) }) ||
		e.applyRules(message{listed: m.listed}, c, background).Flag != ""
}
