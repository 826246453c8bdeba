package knowledge

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"
	"unicode/utf8"

	"xiangyi/protocol/clinical"
)

// rewriter replaces the words of a table by the first cell of their row, the longest match first.
func rewriter(file string) func() *strings.Replacer {
	return sync.OnceValue(func() *strings.Replacer {
		to := map[string]string{}
		for _, row := range dataRows(file) {
			for _, word := range strings.Fields(row[0] + " " + row[1]) {
				to[clinical.FoldText(word)] = row[0]
			}
		}
		var pairs []string
		for _, from := range slices.SortedFunc(maps.Keys(to), func(a, b string) int { return len(b) - len(a) }) {
			pairs = append(pairs, from, to[from])
		}
		return strings.NewReplacer(pairs...)
	})
}

var spelling, synonyms = rewriter("spelling.txt"), rewriter("synonyms.txt")

// canonical is the form in which both articles and questions are matched.
func canonical(text string) string {
	return synonyms().Replace(spelling().Replace(clinical.FoldText(text)))
}

var questionWords = regexp.MustCompile(`怎么(办|样|回事)?|[为是]?什么|可不可以|可以|能不能|要不要|是不是|有没有|需要|应该|请问|` +
	`如何|注意|哪些|[我的了吗呢啊呀吧那这能要还]|\b(i|a|an|the|is|my|do|to|of|for|and|can|how|what|have|should)\b`)

// queryTerms gives the distinct terms that say what a canonical question is about.
func queryTerms(text string) []string {
	out := terms(questionWords.ReplaceAllString(text, " "))
	slices.Sort(out)
	return slices.Compact(out)
}

var (
	denial     = regexp.MustCompile(`(没有?|不是?|无|\bno )$`)
	askingForm = regexp.MustCompile(`(有没有|是不是|能不|可以不)$`)
)

// deniedAt reports whether what begins at a position is denied, as in 没有发烧.
func deniedAt(text string, start int) bool {
	before := text[max(0, start-12):start]
	return denial.MatchString(before) && !askingForm.MatchString(before)
}

// asserts reports whether text contains word, not denied and not inside a Latin word.
func asserts(text, word string) bool { return len(literally(text, word)) > 0 }

func literally(text, word string) (out []span) {
	letter := func(i int) bool { return i >= 0 && i < len(text) && 'a' <= text[i] && text[i] <= 'z' }
	for end := 0; word != ""; {
		i := strings.Index(text[end:], word)
		if i < 0 {
			break
		}
		start := end + i
		end = start + len(word)
		inside := letter(start-1) && letter(start) || letter(end-1) && letter(end) && text[end] != 's'
		if !inside && !deniedAt(text, start) {
			out = append(out, span{start, end})
		}
	}
	return out
}

// occurrences also finds a word made of a body part and a sensation when a few characters stand between the two, as in
// 腰一弯就痛.
func occurrences(text, word string) []span {
	const sensations, barriers, maxGap = "痛痒肿胀麻酸抖", ",。;?!、 \n不没头腰肚胃牙脚腿手眼耳胸", 6
	out := literally(text, word)
	last, size := utf8.DecodeLastRuneInString(word)
	if len(out) > 0 || size == len(word) || !strings.ContainsRune(sensations, last) {
		return out
	}
	part := word[:len(word)-size]
	before, after, _ := strings.Cut(text, part)
	gap, _, found := strings.Cut(after, string(last))
	if !found || gap == "" || utf8.RuneCountInString(gap) > maxGap || strings.ContainsAny(gap, barriers) {
		return nil
	}
	end := len(before) + len(word) + len(gap)
	return []span{{len(before), len(before) + len(part)}, {end - size, end}}
}
