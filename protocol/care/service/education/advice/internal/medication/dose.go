package medication

import (
	"regexp"
	"slices"
	"sync"

	"xiangyi/protocol/clinical"
)

// DoseChoice is one situation on the card for questions about a dose. Its texts are in Chinese.
type DoseChoice struct {
	Label   string
	Answers []string // one for each kind of medicine that the question names
	Mishap  bool     // a dose was missed, may have been, or was wrong
}

// DoseCard has fixed answers, of which the question or the resident picks one.
type DoseCard struct {
	Choices  []DoseChoice
	Source   string
	Cautions []string    // about a medicine whose usual mistake can kill, whatever was asked
	Stated   *DoseChoice // the situation that the question states, if any
}

// The two rows of doses.txt that no set of medicines selects.
const anyMedicine, strictest = "any", "strictest"

type doseAnswer struct {
	choice, selector, text string // a caution has no choice
	medicines              clinical.DrugSet
}

var doseTable = sync.OnceValues(func() (card DoseCard, answers []doseAnswer) {
	sets := map[string]string{}
	for _, row := range rows("doses.txt", 3) {
		switch row[0] {
		case "source":
			card.Source = row[2]
		case "set":
			sets[row[1]] = row[2]
		case "caution":
			answers = append(answers, doseAnswer{"", row[1], row[2], drugSet(sets[row[1]])})
		case "choice":
			card.Choices = append(card.Choices, DoseChoice{Label: row[2]})
		default:
			label := card.Choices[len(card.Choices)-1].Label
			answers = append(answers, doseAnswer{label, row[1], row[2], drugSet(sets[row[1]])})
		}
	}
	return card, answers
})

// situations recognise the choices of doses.txt, by their place there. The first that matches counts, so one whose
// answer forbids a further dose comes before one whose answer may allow it. The other choices stay one tap away.
var situations = []struct {
	choice int
	mishap bool
	words  *regexp.Regexp
}{
	{2, true, regexp.MustCompile(`[多重错误][吃打服用][了咗]|[吃打服用][多重错反][了咗药]|[吃打服]了.{0,6}([两俩二2][遍份]|双[份倍])|又[吃打服]了`)},
	{1, true, regexp.MustCompile(`记不[清得起]|[不唔]记得|想不起|不确定|拿不准|[吃打]没[吃打]|有没有[吃打]|[吃打]过没|是不是[吃打]过|` +
		`忘.*[吃打](了没|过)|吐[了出]`)},
	{3, false, regexp.MustCompile(`多[吃打服][一半两点]|加(量|药|大|倍|[一半两]|点)`)},
	{0, true, regexp.MustCompile(`(^|[^老总是常易爱])忘|漏[吃打服了]|落了`)},
	{4, false, regexp.MustCompile(`停|断[了药]|减[量药点半]|不[吃打](了|行|可以)|不想[吃打]|[不还]用[再吃打]|[吃用]完了|没药`)},
	{5, false, regexp.MustCompile(`[吃打服用](几[片粒颗包袋]|多少)|剂量|用量|药量`)},
}

// DoseCardFor gives the card for a question that speaks of a medicine, or nil. withEarlier also has the question that
// it continues. With strict, every answer is the strictest.
func DoseCardFor(question, withEarlier string, medicines []clinical.Substance, strict bool) *DoseCard {
	if len(medicines) == 0 && !Mentioned(withEarlier) {
		return nil
	}
	if len(medicines) == 0 {
		medicines = []clinical.Substance{{}}
	}
	table, answers := doseTable()
	card := DoseCard{Source: table.Source}
	for _, a := range answers {
		if a.choice == "" && a.medicines.Contains(medicines...) {
			card.Cautions = append(card.Cautions, a.text)
		}
	}
	for _, choice := range table.Choices {
		for _, medicine := range medicines {
			at := slices.IndexFunc(answers, func(a doseAnswer) bool {
				fits := a.medicines.Contains(medicine) && !strict || a.selector == strictest && strict
				return a.choice == choice.Label && (fits || a.selector == anyMedicine)
			})
			if text := answers[at].text; !slices.Contains(choice.Answers, text) {
				choice.Answers = append(choice.Answers, text)
			}
		}
		card.Choices = append(card.Choices, choice)
	}
	for _, s := range situations {
		if s.words.MatchString(clinical.FoldText(question)) {
			card.Stated = &card.Choices[s.choice]
			card.Stated.Mishap = s.mishap
			break
		}
	}
	return &card
}
