package triage

import (
	"math"
	"slices"
	"unicode"
)

// The severity model scores a whole message, so a long question dilutes one dangerous clause. The phrase model is a
// logistic regression that scores each clause alone. What surrounds a clause cannot lower its score.
const (
	phraseLength = 14 // characters; a clause that is much longer is read in overlapping phrases
	phraseStride = 6
	longestGram  = 3
)

// Thresholds on Engine.phraseScore, from which the engine asks.
const (
	phraseAskScore  = -1.5
	phraseLowScore  = -2.5 // where no symptom was recognised, so that the rules vouch for nothing
	phraseHighScore = 1.0  // in a short text, which hides nothing, and in a conversation, which a doctor reads
)

// phrases cuts a passage at punctuation and spaces, and leaves out denied complaints, renewals and general questions.
func (e *Engine) phrases(p passage) (out [][]rune) {
	denied := p.covered(func(m mention) bool { return m.Negated && e.isComplaint(m) })
	for start, end := 0, 0; start < len(p.text); start = end + 1 {
		for end = start; end < len(p.text) && !denied[end] && !p.endsPhrase(end); {
			end++
		}
		clause := p.text[start:end]
		if len(clause) > phraseLength+phraseStride-2 {
			for ; len(clause) > phraseLength; clause = clause[phraseStride:] {
				out = append(out, clause[:phraseLength])
			}
		}
		if len(clause) > 0 {
			out = append(out, clause)
		}
	}
	return out
}

func (p passage) endsPhrase(at int) bool {
	r := p.text[at]
	if r == '.' && at > 0 && unicode.IsDigit(p.text[at-1]) { // a decimal point
		return false
	}
	return !unicode.IsLetter(r) && !unicode.IsDigit(r) || p.renewal[at] || p.topics[at] == general
}

// phraseGrams lists the distinct runs of up to three characters.
func phraseGrams(phrase []rune) (out []string) {
	for i := range phrase {
		for n := 1; n <= longestGram && i+n <= len(phrase); n++ {
			out = append(out, string(phrase[i:i+n]))
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}

func phraseScale(grams []string) float64 { return 1 / math.Sqrt(float64(max(len(grams), 6))) }

// phraseScore is the log odds that a phrase tells of an emergency.
func (e *Engine) phraseScore(phrase []rune) float64 {
	grams := phraseGrams(phrase)
	return e.phraseWeights.sum(grams, phraseScale(grams))
}

// hasDangerousPhrase reports whether any phrase of the free text is a reason to ask.
func (e *Engine) hasDangerousPhrase(m message, c Case, a *assessment) bool {
	for _, p := range m.texts {
		threshold := phraseAskScore
		if a.holds["unclear"] {
			threshold = phraseLowScore
		}
		if c.Reply || countHan(p.text) <= shortStatement {
			threshold = phraseHighScore
		}
		for _, phrase := range e.phrases(p) {
			if e.phraseScore(phrase) >= threshold || !c.Reply && isPinyin(string(phrase)) {
				return true
			}
		}
	}
	return false
}
