package triage

import (
	"regexp"

	"xiangyi/protocol/clinical"
)

// extraDoseQuestion is the named question for a text that says that a risky medicine was taken more than once.
const extraDoseQuestion = namedQuestion + overdoseFlag + ":dose"

// The cues are wide, since a false match only asks. They are model-written, not clinician-reviewed.
var (
	medicineWord = regexp.MustCompile(`[药片粒颗丸剂]|胶囊|单位|胰岛素|降[糖压脂]|\b(medic|pill|tablet|dos|insulin)`)

	takenAgain = regexp.MustCompile(`([又再多]|重复|加倍)[吃食服打][了咗]|[吃食服打][重多][了咗]|` +
		`[吃食服打][了咗][^\pP]{0,6}([两二俩三四2-4][回次遍份顿针]|[双两][倍份])`)
	takenWrongly = regexp.MustCompile(`[吃食服吞喝打喂用][错反混重多]|过量|[误偷][吃食服吞喝]|[全都][吃食吞喝]|` +
		`[了咗][^\pP]{0,6}([两二俩三四五六七八九十几半2-9]|\d\d|一[大小整]?[把瓶板盒])[^\pP]?([片粒颗把瓶板盒包支]|单位|\pP|$)|` +
		`\b(again|twice|double|extra|wrong|too m)`)
	// Any number above one counts: whether it is too many depends on medicine and patient.
	statedAmount = regexp.MustCompile(`([两二俩三四五六七八九十2-9]|\d\d|好几)[^\pP]?([次回遍顿片粒颗包袋支瓶克]|单位|毫[升克]|m[lg])|` +
		`一[大小整]?[把瓶板盒]|\b([2-9]|\d\d|two|three|four|five|six|seven|eight|nine|ten) (times|pill|tablet|dose)`)
	// These need no word for a medicine, as in 白的那个整了双份.
	secondHelping = regexp.MustCompile(`[双两][份倍]|当成[^\pP]{0,6}[吃食服吞咽喝打喂]|[又还][^\pP]{1,2}[了咗](一[份遍回次]|俩)`)

	// Medicines of which one extra dose can harm, and an unnamed one whose first dose was forgotten.
	riskyMedicine = regexp.MustCompile(`降[糖压]|(血[糖压]|糖尿病|心脏病?|安眠|睡觉|抗凝)的?药|胰岛素|消渴丸|忘.*药|药.*忘`)
	riskyDrugs    = clinical.DrugSet{"A10", "B01A", "C01", "C02", "C03", "C07", "C08", "C09", "N03", "N05"}
)

// MayTellOfWrongDose reports a text that needs the danger screen on every channel, whatever was answered before.
func MayTellOfWrongDose(text string) bool {
	text = clinical.FoldText(text)
	if secondHelping.MatchString(text) {
		return true
	}
	if !takenAgain.MatchString(text) && !takenWrongly.MatchString(text) {
		return false
	}
	return namesMedicine(text)
}

// statesDoses reports a text that gives a number of doses of a medicine, as a question about an overdose does.
func statesDoses(text string) bool {
	text = clinical.FoldText(text)
	return statedAmount.MatchString(text) && namesMedicine(text)
}

func namesMedicine(text string) bool {
	return medicineWord.MatchString(text) || len(clinical.Drugs().Mentioned(text)) > 0
}

// mayTellOfExtraDose reports a text that names a risky medicine, and something taken more than once. It is a suspicion,
// so leaving its question unanswered calls a doctor.
func (p passage) mayTellOfExtraDose() bool {
	text := string(p.text)
	if !takenAgain.MatchString(text) {
		return false
	}
	return riskyMedicine.MatchString(text) || riskyDrugs.Contains(clinical.Drugs().Mentioned(text)...)
}
