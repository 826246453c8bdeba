package triage

import (
	"regexp"

	"xiangyi/protocol/clinical"
)

// extraDoseQuestion tells a doubled dose from two regular ones, which 吃了两回 can also mean.
const extraDoseQuestion = namedQuestion + overdoseFlag + ":dose"

// The cues are wide, since a false match only asks. They are model-written, not clinician-reviewed.
var (
	takenAgain = regexp.MustCompile(`([又再多]|重复|加倍)[吃食服打][了咗]|[吃食服打][重多][了咗]|` +
		`[吃食服打][了咗][^\pP]{0,6}([两二俩三四2-4][回次遍份顿针]|[双两][倍份])`)

	// Medicines of which one extra dose can harm, and an unnamed one whose first dose was forgotten.
	riskyMedicine = regexp.MustCompile(`降[糖压]|(血[糖压]|糖尿病|心脏病?|安眠|睡觉|抗凝)的?药|胰岛素|消渴丸|忘.*药|药.*忘`)
	riskyDrugs    = clinical.DrugSet{"A10", "B01A", "C01", "C02", "C03", "C07", "C08", "C09", "N03", "N05"}
)

// mayTellOfExtraDose reports a text that names a risky medicine, and something taken more than once.
func (p passage) mayTellOfExtraDose() bool {
	text := string(p.text)
	if !takenAgain.MatchString(text) {
		return false
	}
	return riskyMedicine.MatchString(text) || riskyDrugs.Contains(clinical.Drugs().Mentioned(text)...)
}
