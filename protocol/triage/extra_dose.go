package triage

import (
	"regexp"
	"slices"

	"xiangyi/protocol/clinical"
)

// DoseQuestion is the ID of the question whether too much or the wrong medicine was taken. Yes is an emergency.
const DoseQuestion = namedQuestion + overdoseFlag + ":dose"

// The cues are wide, since a false match only asks. They are model-written, not clinician-reviewed.
var (
	// A word for a medicine or its unit, or for having taken something.
	medicineWord = regexp.MustCompile(`[药片粒颗丸针剂]|胶囊|单位|胰岛素|降[糖压脂]|[吃食服吞咽喝饮打喂用][了咗过多重错]|` +
		`\b(medic|pill|tablet|dos|insulin|took|taken)`)

	takenAgain = regexp.MustCompile(`([又再多]|重复|加倍)[吃食服打][了咗]|[吃食服打][重多][了咗]|` +
		`[吃食服打][了咗][^\pP]{0,6}([两二俩三四2-4][回次遍份顿针]|[双两][倍份])`)

	// Medicines of which one extra dose can harm, and an unnamed one whose first dose was forgotten.
	riskyMedicine = regexp.MustCompile(`降[糖压]|(血[糖压]|糖尿病|心脏病?|安眠|睡觉|抗凝)的?药|胰岛素|消渴丸|忘.*药|药.*忘`)
	riskyDrugs    = clinical.DrugSet{"A10", "B01A", "C01", "C02", "C03", "C07", "C08", "C09", "N03", "N05"}
)

// NeedsDoseQuestion reports whether a text must be asked DoseQuestion: it can be about a medicine, or has a word that the
// tables do not know. No list of wordings for a doubled dose is complete, so only a text that was read whole is spared.
func (e *Engine) NeedsDoseQuestion(text string) bool {
	p := e.parse(text)
	var rest []rune // a clause that only asks for a renewal has been read whole
	for i, r := range p.text {
		if !p.renewal[i] {
			rest = append(rest, r)
		}
	}
	if len(rest) < 2 { // such as 无
		return false
	}
	text = string(rest)
	if medicineWord.MatchString(text) || len(clinical.Drugs().Mentioned(text)) > 0 {
		return true
	}
	p = e.parse(text)
	cues := passage{text: p.text, mentions: slices.Concat(e.clauses.Locate(text), e.errands.Locate(text))}
	inCue := cues.covered(func(m mention) bool { return length(m) <= wordLength })
	return slices.ContainsFunc(e.unread(p), func(at int) bool { return !inCue[at] })
}

// DoseWording is the text of DoseQuestion.
func (e *Engine) DoseWording() Text { return e.confirmation(DoseQuestion).Text }

// mayTellOfExtraDose reports a text that names a risky medicine, and something taken more than once. It is a suspicion,
// so leaving DoseQuestion unanswered then calls a doctor.
func (p passage) mayTellOfExtraDose() bool {
	text := string(p.text)
	if !takenAgain.MatchString(text) {
		return false
	}
	return riskyMedicine.MatchString(text) || riskyDrugs.Contains(clinical.Drugs().Mentioned(text)...)
}
