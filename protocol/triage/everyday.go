package triage

import (
	"slices"
	"strings"

	"xiangyi/protocol/clinical"
)

// everydayCue is an entry of everyday.txt: wordings of a danger sign that usually mean something harmless.
type everydayCue struct {
	concepts    []string
	wordings    *clinical.Vocabulary
	literalWhen rule
}

func (l *loader) addEverydayCue(e entry) error {
	wordings, err := clinical.ParseVocabulary("cue | " + strings.Join(e.words, " "))
	l.everyday = append(l.everyday, everydayCue{strings.Fields(e.cells[0]), wordings, e.when})
	return err
}

// inEverydaySense returns the message with its everyday cues marked as hypothetical, so that neither the rules nor the
// model count them. It ignores the answers, so that the reading stays the same while they are given.
func (e *Engine) inEverydaySense(literal message, c Case) message {
	c.Answers = nil
	m := literal
	m.texts = slices.Clone(literal.texts)
	for i := range m.texts {
		p := &m.texts[i]
		for _, cue := range e.everyday {
			spans := cue.wordings.Locate(string(p.text))
			if len(spans) == 0 || cue.literalWhen.holds(e.gather(literal, c, background).facts) {
				continue
			}
			m.literal, p.mentions = &literal, slices.Clone(p.mentions)
			for j, x := range p.mentions {
				inCue := slices.ContainsFunc(spans, func(span mention) bool { return overlaps(span, x) })
				if inCue && slices.Contains(cue.concepts, x.Concept) {
					p.mentions[j].Hypothetical = true
				}
			}
		}
	}
	if m.literal != nil && e.score(e.gather(m, c, background)) >= supportScore { // the rest of the text speaks of danger
		return literal
	}
	return m
}

// everydayFlag is the red flag that the everyday cues would give if they were meant literally. It is empty once the
// person has denied that sign on the danger screen.
func (e *Engine) everydayFlag(m message, c Case) string {
	if m.literal == nil {
		return ""
	}
	flag := e.applyRules(*m.literal, c, background).Flag
	if _, tiles := e.screen(m, c); c.Screened && len(c.Signs) == 0 && covers(tiles, flag) {
		return ""
	}
	return flag
}
