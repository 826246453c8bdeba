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
}

// DoseCard has fixed answers, among which the resident chooses.
type DoseCard struct {
	Choices  []DoseChoice
	Source   string
	Cautions []string // about a medicine whose usual mistake can kill, whatever was asked
	Asked    bool     // the question's words suggest a dose; otherwise the card is folded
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

// doseWords only decide whether the card is unfolded, so neither a spare match nor a missed one loses an answer.
var doseWords = regexp.MustCompile(`忘|漏|记不|不记得|唔记得|想不起|没(有)?[吃打服]|[吃打]没[吃打]|补[吃打服上一回不吗救]|[要能再用]补|` +
	`[多少再重错][吃打服]|[吃打服](多|重|错|少)|[加减][量药点大半一到]|[加双]倍|双份|停|断[了药]|不[吃打](了|行|可以|药)|不想[吃打]|[不还]用[再吃打]|吐(了|出)|` +
	`[几两俩二三四半0-9][片粒颗回遍次针包袋]|多少|剂量|用量|药量|单位|隔[一天]|降不下|不管用|[没不]见?效|(吃|用)完了|没药`)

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
	card := DoseCard{Source: table.Source, Asked: doseWords.MatchString(clinical.FoldText(question))}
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
	return &card
}
