package kiosk

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"xiangyi/devices/voicecommand"
	"xiangyi/protocol/clinical"
	"xiangyi/protocol/codec/pinyin"
)

var (
	// courtesy matches words around a command that do not change it.
	courtesy = regexp.MustCompile(`^(你好|请|麻烦|帮我|我想要|我想|我要|打开|please|iwantto|open)+|(一下|谢谢|啊|呀|吧|please)+$`)
	// accent merges sounds that many southern speakers do not distinguish.
	accent = strings.NewReplacer("zh", "z", "ch", "c", "sh", "s", "ng", "n")
)

// matchCommands ranks the commands that a transcript may mean. It is sure only if the whole transcript is a phrase of
// one command, so "我不要挂号" is at most offered.
func matchCommands(transcript string, phrases []voicecommand.Phrase) (commands []voicecommand.Command, sure bool) {
	const exact, contained, minSimilarity = 1, 0.9, 0.7
	said, saidSound := matchKeys(transcript)
	scores := map[voicecommand.Command]float64{}
	for _, p := range phrases {
		words, sound := matchKeys(p.Words)
		var score float64
		switch {
		case said == "" || words == "":
		case strings.ReplaceAll(said, words, "") == "", // also repeated: 救命救命
			saidSound == sound && utf8.RuneCountInString(words) > 2: // shorter homophones are other words: 返回, 反悔
			score = exact
		case strings.Contains(saidSound, sound):
			score = contained
		default:
			score = min(contained, 1-float64(editDistance(saidSound, sound))/float64(max(len(saidSound), len(sound))))
		}
		if score < minSimilarity {
			continue
		}
		if scores[p.Command] == 0 {
			commands = append(commands, p.Command)
		}
		scores[p.Command] = max(scores[p.Command], score)
	}
	slices.SortStableFunc(commands, func(a, b voicecommand.Command) int { return cmp.Compare(scores[b], scores[a]) })
	return commands, len(commands) > 0 && scores[commands[0]] == exact && (len(commands) == 1 || scores[commands[1]] < exact)
}

// matchKeys returns a text without punctuation and courtesies, and the same in toneless pinyin: a recogniser often
// picks the wrong homophone in a short phrase.
func matchKeys(text string) (words, sound string) {
	parts := strings.FieldsFunc(clinical.FoldText(text), func(r rune) bool { return !unicode.In(r, unicode.L, unicode.N) })
	words = courtesy.ReplaceAllString(strings.Join(parts, ""), "")
	var b strings.Builder
	for _, r := range words {
		b.WriteString(accent.Replace(cmp.Or(pinyin.Syllable(r), string(r))))
	}
	return words, b.String()
}

// editDistance is the Levenshtein distance in bytes.
func editDistance(a, b string) int {
	row := make([]int, len(b)+1)
	for j := range row {
		row[j] = j
	}
	for i := range len(a) {
		diagonal := row[0]
		row[0]++
		for j := range len(b) {
			if a[i] != b[j] {
				diagonal++
			}
			diagonal, row[j+1] = row[j+1], min(diagonal, row[j]+1, row[j+1]+1)
		}
	}
	return row[len(b)]
}
