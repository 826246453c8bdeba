package medication

import (
	"regexp"
	"slices"
	"strings"

	"xiangyi/protocol/clinical"
)

var (
	genericWords = regexp.MustCompile(`药|抗生素|头孢|霉素|沙星|止[痛疼]片|头[痛疼][散粉]|退烧针`)
	// notMedicines are pesticides, veterinary products, the yam and rubbing alcohol.
	notMedicines = regexp.MustCompile(`农药|打药|[鼠兽山]药|酒精`)
)

// Mentioned reports whether a text speaks of a medicine, by name or in general words.
func Mentioned(text string) bool {
	text = notMedicines.ReplaceAllString(clinical.FoldText(text), " ")
	if genericWords.MatchString(text) {
		return true
	}
	hasATC := func(s clinical.Substance) bool { return len(s.ATC) > 0 } // herbs have none, and many are foods
	return slices.ContainsFunc(clinical.Drugs().Mentioned(text), hasATC)
}

// The patterns that end in $ match the clause up to the medicine. They allow for the start of a longer name: 利伐沙班.
var (
	ongoingBefore = regexp.MustCompile(`((在|一直|继续|还要|还得)[吃服用打食]|[吃服用打食][着了紧]|停|漏|忘)\p{Han}{0,3}$`)
	ongoingAfter  = regexp.MustCompile(`停|漏|忘|继续|一起|同时|期间|[吃服打](着|了|多|重)|^片?(每天|一天)`)
	permission    = regexp.MustCompile(`(能|可以|要不要|需要|该|敢|想)[^吃服用打吗不]{0,5}[吃服用打食喂]\p{Han}{0,3}$`)
	takingVerb    = regexp.MustCompile(`[吃服用打食]\p{Han}{0,2}$`)
	verdict       = regexp.MustCompile(`^(肠溶)?片?(退烧|止[痛疼])?(行|好[吗不]|中不|管用|有用|可以[吗不]|可不可以|(能|可以)(退烧|止|治|预防))`)
	whether       = regexp.MustCompile(`能|可以|吗|要不要|[行好中]不|管用|有用`)
	atHand        = regexp.MustCompile(`(有|买了?|剩)\p{Han}{0,3}$`)
)

const clauseSeparators = ",。.;?!\n"

// OnlyAskedAbout reports whether the medicine between two parts of a folded question is one that the patient considers,
// as in 能吃点阿司匹林不, rather than takes. In doubt it is taken, since a missing warning does more harm than a spare one.
func OnlyAskedAbout(before, after string) bool {
	for _, separator := range strings.Split(clauseSeparators, "") {
		if at := strings.LastIndex(before, separator); at >= 0 {
			before = before[at+len(separator):]
		}
		after, _, _ = strings.Cut(after, separator)
	}
	switch {
	case ongoingBefore.MatchString(before):
		return false
	case permission.MatchString(before):
		return true
	case ongoingAfter.MatchString(after):
		return false
	case takingVerb.MatchString(before): // 吃华法林能喝酒吗 takes it; 吃阿司匹林行不行 asks
		return verdict.MatchString(after)
	}
	return whether.MatchString(after) || atHand.MatchString(before)
}
