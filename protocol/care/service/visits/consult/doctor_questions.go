package consult

import (
	_ "embed"
	"regexp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/screening"
)

// These files each hold a regular expression in which white space is ignored.
var (
	//go:embed question_clause.txt
	questionClauseText string
	//go:embed advice_cue.txt
	adviceCueText string
	//go:embed which_medicine.txt
	whichMedicineText string
)

var (
	// A colon takes the lines after it into its sentence, since they may list what to watch for.
	sentencePattern = regexp.MustCompile(`(?:[:：]\s*\n[^。！!？?]*[^。！!？?\n](?:。|$)|[^。！!？?\n.]|\.\S)*[。！!？?.]*`)
	clausePattern   = regexp.MustCompile(`[^\s\p{Z}，,；;。！!]+`)
	// markedQuestion matches a sentence that ends in a question mark, 吗 or 呢. It captures all but the last clause.
	markedQuestion = regexp.MustCompile(`^(?:(.*)[，,；;])?.*(?:[?？][！!]*|[\x{5417}\x{5462}])。?$`)
	// chiefComplaint ends with the clause that holds the eighth character, so that it is more than a greeting.
	chiefComplaint = regexp.MustCompile(`(?s)^.{0,8}[^，,；;。！!？?\n]*`)
	questionClause = compileSpaced(questionClauseText)
	adviceCue      = compileSpaced(adviceCueText)
	whichMedicine  = compileSpaced(whichMedicineText)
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

// splitMessage follows the doctor's mark, and otherwise the wording.
func splitMessage(e *Entry) (questions []string, advice string) {
	switch e.Label {
	case labelQuestion:
		return []string{e.Text}, ""
	case labelAdvice:
		return nil, e.Text
	}
	return slices.DeleteFunc(sentencePattern.FindAllString(e.Text, -1), func(s string) bool {
		return adviceIn(s) == strings.TrimSpace(s) || slices.Contains(defaultPhrases, s)
	}), adviceIn(e.Text)
}

// historyLine words a resident's entry for 现病史, after the questions that it answers. The safety checks read that
// section, so a question that they would take for a finding is not quoted.
func historyLine(asked []string, e *Entry, byRelative bool, now time.Time) string {
	question := strings.Join(asked, " ")
	complaint, answer := "患者自述：", "答："
	if byRelative {
		complaint, answer = "家属代述：", "家属答："
	}
	if question == "" {
		return map[string]string{labelComplaint: complaint, labelDuration: "病程："}[e.Label] + e.Text
	}
	findings := len(prose.MentionedAllergies(question, "")) + len(prose.SuspectedReactions(question)) + len(prose.Results(question, now))
	if findings > 0 || screening.RedFlag(question) != "" || prose.Pregnancy("", "", question, now).Status != "" {
		question = "（见问诊记录）"
	}
	return "问：" + question + "\n" + answer + e.Text
}
