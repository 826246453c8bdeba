package consult

import (
	_ "embed"
	"regexp"
	"strings"
)

// These files each hold a regular expression in which white space is ignored.
var (
	//go:embed question_clause.txt
	questionClauseText string
	//go:embed advice_cue.txt
	adviceCueText string
	//go:embed allergy_question.txt
	allergyQuestionText string
	//go:embed allergy_detail.txt
	allergyDetailText string
	//go:embed medicine_topic.txt
	medicineTopicText string
	//go:embed which_medicine.txt
	whichMedicineText string
)

var (
	// A colon takes the lines after it into its sentence, since they may list what to watch for.
	sentencePattern = regexp.MustCompile(`(?:[:：]\s*\n[^。！!？?]*[^。！!？?\n](?:。|$)|[^。！!？?\n.]|\.\S)*[。！!？?.]*`)
	clausePattern   = regexp.MustCompile(`[^\s\p{Z}，,；;。！!]+`)
	// markedQuestion matches a sentence that ends in a question mark, 吗 or 呢. It captures all but the last clause.
	markedQuestion  = regexp.MustCompile(`^(?:(.*)[，,；;])?.*(?:[?？][！!]*|[\x{5417}\x{5462}])。?$`)
	questionClause  = compileSpaced(questionClauseText)
	adviceCue       = compileSpaced(adviceCueText)
	allergyQuestion = compileSpaced(allergyQuestionText)
	medicineTopic   = compileSpaced(medicineTopicText)
	whichMedicine   = compileSpaced(whichMedicineText)
	// allergyDetail matches words of medicineTopic where they describe an allergy, as in 吃了起疹子.
	allergyDetail = compileSpaced(allergyDetailText)
)

func compileSpaced(text string) *regexp.Regexp {
	return regexp.MustCompile(strings.Join(strings.Fields(text), ""))
}

// adviceIn is a doctor's message without its questions, the greeting and the request for another photo. An unmarked
// sentence is left out only if each of its clauses asks: a stray question does less harm than lost advice.
func adviceIn(message string) string {
	for _, phrase := range defaultPhrases[:2] {
		message = strings.ReplaceAll(message, phrase, "")
	}
	return strings.TrimSpace(sentencePattern.ReplaceAllStringFunc(message, func(sentence string) string {
		if marked := markedQuestion.FindStringSubmatch(sentence); marked != nil {
			if adviceCue.MatchString(marked[1]) {
				return marked[1] + "\n"
			}
			return ""
		}
		for _, clause := range clausePattern.FindAllString(sentence, -1) {
			asks := questionClause.MatchString(clause) || whichMedicine.MatchString(clause)
			if adviceCue.MatchString(clause) || !asks {
				return sentence
			}
		}
		return ""
	}))
}

// lastQuestion is the sentence of a doctor's message that a bare reply answers. Of unmarked questions only those about
// allergies count, so that a doubtful one never hides them.
func lastQuestion(message string) string {
	last := ""
	for line := range strings.Lines(message) {
		for _, sentence := range sentencePattern.FindAllString(line, -1) {
			if markedQuestion.MatchString(sentence) || allergyQuestion.MatchString(sentence) {
				last = sentence
			}
		}
	}
	return last
}

// openAllergyQuestion is the question about allergies that is open after a doctor's message. It stays open through
// other questions and the follow-up 什么药, until the talk turns to medicines.
func openAllergyQuestion(open, message string) string {
	for _, sentence := range sentencePattern.FindAllString(message, -1) {
		switch {
		case allergyQuestion.MatchString(sentence):
			open = sentence
		case medicineTopic.MatchString(sentence) && !whichMedicine.MatchString(sentence):
			open = ""
		}
	}
	return open
}
