package triage

import (
	"slices"
	"strings"

	"xiangyi/protocol/clinical"
)

// A wording with a gap (~) can join unrelated words: 狗把鞋咬了 tells of no bite. If it skips any text, it only
// suggests its symptom, and an urgent one is asked about.

// skipped gives the positions that a mention's gaps have skipped: those at which any character would match as well.
func (e *Engine) skipped(m mention) (out []int) {
	const anyCharacter = '鼐' // in no table
	vocabulary := e.vocabulary
	concept, isSign := strings.CutPrefix(m.Concept, "s:")
	if isSign {
		vocabulary = clinical.DangerSigns()
	}
	for at := 1; at < length(m)-1; at++ {
		probe := []rune(m.Text)
		probe[at] = anyCharacter
		whole := func(x mention) bool { return x.Concept == concept && length(x) == len(probe) }
		if slices.ContainsFunc(vocabulary.Locate(string(probe)), whole) {
			out = append(out, m.Start+at)
		}
	}
	return out
}

// joinedMentions lists the mentions of urgent symptoms that skip text, or whose last word may belong to what follows.
func (e *Engine) joinedMentions(p passage) []mention {
	return slices.DeleteFunc(slices.Clone(p.mentions), func(m mention) bool {
		s := e.symptoms[m.Concept]
		return s == nil || s.urgency != Urgent || len(e.skipped(m)) == 0 && !e.leadsIntoQuestion(p, m)
	})
}

// leadsIntoQuestion tells the 不知道 of 大便不知道怎么回事 from that of somebody who does not feel the stool pass.
func (e *Engine) leadsIntoQuestion(p passage, m mention) bool {
	if !strings.HasSuffix(m.Text, "不知道") {
		return false
	}
	return slices.ContainsFunc(e.clauses.Locate(string(p.text[m.End:])), func(cue mention) bool {
		return cue.Concept == "question" && cue.Start <= 1 // 为 of 为什么 is no part of the cue
	})
}

// suggestions lists the symptoms that some passage suggests, and none states.
func suggestions(passages []passage) map[string]bool {
	out := map[string]bool{}
	for _, p := range passages {
		for _, m := range p.mentions {
			if only, seen := out[m.Concept]; m.Present() && (only || !seen) {
				out[m.Concept] = slices.Contains(p.joined, m)
			}
		}
	}
	return out
}

// weighSuggestion lets a choice, an answer or a rule settle a suggested symptom.
func (a *assessment) weighSuggestion(s *Symptom, c Case) {
	if !a.suggested[s.ID] {
		return
	}
	answer := c.Answers[s.ID]
	if answer == Yes || slices.Contains(c.Chosen, s.ID) || s.when.holds(a.facts) {
		delete(a.suggested, s.ID)
	} else if answer == No {
		a.holds[s.ID] = false
		a.raise(Routine, "") // something was meant, and nobody knows what
	}
}

// askSuggested asks about an urgent symptom that is only suggested, unless the named question has covered it.
func (a *assessment) askSuggested(named *Question, answers map[string]Answer) {
	var covered []string
	if named != nil {
		covered, _ = named.when.match(a.facts)
	}
	for _, s := range a.Symptoms {
		asked := a.unconfirmed || slices.Contains(covered, s.ID)
		if a.Confirm || asked || !a.suggested[s.ID] {
			continue
		}
		if answers[s.ID] == Unsure {
			a.Task = CallBack
			continue
		}
		text := Text{"有没有这种情况：" + s.Name.ZH + "？", s.Name.EN + ": is that so?"}
		a.ask(&Question{ID: s.ID, Text: text, Danger: true}, generalFlag, CallBack)
	}
}
