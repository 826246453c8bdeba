package clinical

import "regexp"

// Names of parts of the body whose last character is another part by itself: 膝头 is the knee, and 心口 the chest.
// Model-written, not clinician-reviewed.
var (
	bodyWord = regexp.MustCompile(`^([膝肩膊指趾舌骨乳喉龟]头|[心胸伤刀]口[干苦臭痛疼])`)
	// Here the two characters may belong to two words, and in doubt a mention is kept. 奶头 and 心头 are left out
	// above for the same reason: 我奶头痛, 恶心头痛.
	twoWords = regexp.MustCompile(`(胳膊|[颈背腰]肩|咽喉|[哺母]乳)头|头[晕昏部皮脑颅破孢]|([恶烧]心|[受外]伤)口`)
)

// endsBodyWord reports whether the character at a position only ends such a name, so that it begins no other word.
func endsBodyWord(text []rune, at int) bool {
	if at == 0 || text[at] != '头' && text[at] != '口' {
		return false
	}
	end := min(at+2, len(text))
	return bodyWord.MatchString(string(text[at-1:end])) && !twoWords.MatchString(string(text[max(at-2, 0):end]))
}
