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
)

var (
	// A colon takes the lines after it into its sentence, since they may list what to watch for.
	sentencePattern = regexp.MustCompile(`(?:[:：]\s*\n[^。！!？?]*[^。！!？?\n](?:。|$)|[^。！!？?\n.]|\.\S)*[。！!？?.]*`)
	clausePattern   = regexp.MustCompile(`[^\s\p{Z}，,；;。！!]+`)
	// markedQuestion matches a sentence that ends in a question mark, 吗 or 呢. It captures all but the last clause.
	markedQuestion  = regexp.MustCompile(`^(?:(.*)[，,；;])?.*(?:[?？][！!]*|[\x{5417}\x{5462}])。?$`)
	questionClause  = regexp.MustCompile(strings.Join(strings.Fields(questionClauseText), ""))
	adviceCue       = regexp.MustCompile(strings.Join(strings.Fields(adviceCueText), ""))
	allergyQuestion = regexp.MustCompile(strings.Join(strings.Fields(allergyQuestionText), ""))
)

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
			if adviceCue.MatchString(clause) || !questionClause.MatchString(clause) {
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
