package triage

import (
	"slices"
	"strings"
)

// SignStands reports whether an unfinished doubt rests on more than a model's score: on a sign that the rules name and
// that was not denied, or on one that the person chose or affirmed. open is the ID of the open question, if any.
func (e *Engine) SignStands(c Case, suspected, open string) bool {
	namesSign := func(question string) bool { return strings.HasPrefix(question, nowQuestion+":RF") }
	denied := c.Answers[nowQuestion] == No
	for id, answer := range c.Answers {
		asksDanger := slices.ContainsFunc(e.Questions, func(q *Question) bool { return q.ID == id && q.Danger })
		switch {
		case namesSign(id) && answer == No:
			denied = true
		case namesSign(id), asksDanger && answer == Yes:
			return true
		}
	}
	chosen := len(c.Chosen) > 0 && suspected != "" && suspected != generalFlag
	return namesSign(open) || chosen && !denied
}
