package knowledge

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

var (
	sentence = regexp.MustCompile(`[^。；;\n]+[。；;]?`)
	// prohibition finds 不要, and the bare 不 before a verb by which articles also forbid.
	prohibition = regexp.MustCompile(`不要|不能|不可|不宜|不得|禁止|切勿|避免|避开|停用|停吃|停戴|(^|[^分特区个性级])别[^的人嘌]|` +
		`不(自己|随[便地]|超过说明书|空腹|独自|共用|[吃喝用加买打喂吸嚼挑挤揉敷涂撒捂骑爬搬提开让给靠信憋冲催减久在和做放去熬暴咬乱借拿看争])`)
)

func containsAny(text string, words []string) bool {
	return slices.ContainsFunc(words, func(word string) bool { return strings.Contains(text, word) })
}

// keepSentences removes the other sentences from each line of a text.
func keepSentences(text string, keep func(string) bool) string {
	lines := Lines(sentence.ReplaceAllStringFunc(text, func(s string) string {
		if keep(s) {
			return s
		}
		return ""
	}))
	return strings.TrimSpace(strings.ReplaceAll(strings.Join(lines, "\n")+"\n", "；\n", "。\n"))
}

// Prohibitions lists the sentences of the summary and steps that forbid something. Each stays whole, since its other
// clauses say when it applies.
func (a *Article) Prohibitions() []string {
	return Lines(keepSentences(a.Summary+"\n"+a.Steps, prohibition.MatchString))
}

// Remaining gives the sentences of an answer that the summary or the steps have.
func (a *Article) Remaining(answer string) string {
	return keepSentences(answer, func(s string) bool { return strings.Contains(a.Summary+a.Steps, strings.TrimRight(s, "。；")) })
}

func (a *Article) note(label string) string {
	for _, n := range a.TraitNotes() {
		if n.Label == label {
			return n.Text
		}
	}
	return ""
}

// For gives the article without the sentences that Withheld keeps from people with the traits, and the notes that
// replace them. Without a declaration, a starter article's steps keep the starter's.
func (a *Article) For(traits []string) (rest Article, instead []Note) {
	rest, rules := *a, *a
	if a.Withheld == "" {
		rules = a.starter()
	}
	for _, rule := range parseNotes(rules.Withheld) {
		if !slices.Contains(traits, TraitOf(rule.Label).Code) {
			continue
		}
		keep := func(s string) bool { return rule.Text != "" && !containsAny(s, strings.Fields(rule.Text)) }
		rest.Summary, rest.Steps = keepSentences(rest.Summary, keep), keepSentences(rest.Steps, keep)
		rest.EnglishSummary = ""
		instead = append(instead, Note{rule.Label, cmp.Or(a.note(rule.Label), rules.note(rule.Label))})
	}
	return rest, instead
}
