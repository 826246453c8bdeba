package knowledge

import (
	"slices"
	"sync"

	"xiangyi/protocol/clinical"
)

func vocabulary(file string) func() *clinical.Vocabulary {
	return sync.OnceValue(func() *clinical.Vocabulary { return must(clinical.ParseVocabulary(dataFile(file))) })
}

var phrasings = vocabulary("phrasings.txt")

// interpret reads a question, with the keywords that its lay descriptions stand for.
func (x *Index) interpret(question string) *complaint {
	spelled := withoutEnded(spelling().Replace(x.correctHomophones(clinical.FoldText(question))))
	c := newComplaint(synonyms().Replace(spelled))
	for _, text := range slices.Compact([]string{spelled, c.text}) {
		runes := []rune(text)
		offset := func(at int) int { return min(len(synonyms().Replace(string(runes[:at]))), len(c.text)) }
		if text == c.text {
			offset = func(at int) int { return byteOffset(text, at) }
		}
		for _, m := range phrasings().Locate(text) {
			found := implication{span{offset(m.Start), offset(m.End)}, canonical(m.Concept)}
			asserted := found.start < found.end && !deniedAt(c.text, found.start) && !c.breaksWord(found.span)
			if asserted && !slices.Contains(c.implied, found) {
				c.implied = append(c.implied, found)
			}
		}
	}
	c.setBackgroundAside()
	return c
}

// concepts lists what a folded text asserts. Mention.Negated is not used, since many complaints contain a negation.
func concepts(v *clinical.Vocabulary, text string) (out []string) {
	for _, m := range v.Find(text) {
		if !slices.Contains(out, m.Concept) && asserts(text, m.Text) {
			out = append(out, m.Concept)
		}
	}
	return out
}
