package triage

import (
	"slices"
	"strings"
)

// timeCritical is the fact, defined in symptoms.txt, for signs at which minutes decide.
const timeCritical = "aux:time-critical"

// statesTimeCritical reports a time-critical sign in a present complaint that nothing in the text asks about, guesses or
// frames. Unknown words do not hold such an alarm back.
func (e *Engine) statesTimeCritical(m message, c Case, all *assessment, score float64) bool {
	if score < askScore || all.setting.frames() {
		return false
	}
	stated := message{part: m.part, values: m.values, listed: m.listed}
	for _, p := range m.texts {
		if slices.ContainsFunc(e.splitClauses(p), clause.asks) {
			return false
		}
		stated.texts = append(stated.texts, e.withoutFigures(p))
	}
	a := e.applyRules(stated, c, complaint)
	return a.Flag != "" && a.holds[timeCritical]
}

// withoutFigures leaves out what an unfamiliar 得 makes a figure of speech (困得要昏迷), or 过 a past event (抽搐过).
func (e *Engine) withoutFigures(p passage) passage {
	mentions := slices.Clone(p.mentions)
	for _, at := range e.unread(p) {
		if !strings.ContainsRune("得过", p.text[at]) || e.familiar.covers(p.text, at) {
			continue
		}
		mentions = slices.DeleteFunc(mentions, func(m mention) bool {
			if p.text[at] == '过' {
				return m.End == at
			}
			return m.End > at && m.Start < p.clauseEnd(at)
		})
	}
	p.mentions = mentions
	return p
}
