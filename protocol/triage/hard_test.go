package triage

import (
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol/clinical"
)

func aged(years int, text string) Case {
	return Case{Text: text, Patient: clinical.Patient{Age: clinical.AgeYears(years), Sex: clinical.Male}}
}

// checkEmergencies holds the share of emergencies that their text alone raises. The others depend on a tick, so they
// must get the danger screen on every channel.
func checkEmergencies(t *testing.T, cases []Case, percentRaised, maxUnscreened int) {
	t.Helper()
	var unscreened []string
	found := 0
	for _, c := range cases {
		if r := Default().Assess(c); raised(r) {
			found++
		} else if !r.Present {
			unscreened = append(unscreened, c.Text)
		}
	}
	t.Logf("%d of %d alarm or ask; %d are not taken for a present complaint", found, len(cases), len(unscreened))
	if found*100 < percentRaised*len(cases) {
		t.Errorf("want %d %% to alarm or ask", percentRaised)
	}
	if len(unscreened) > maxUnscreened {
		t.Errorf("not taken for a present complaint:\n%s", strings.Join(unscreened, "\n"))
	}
}

func TestHardEmergencies(t *testing.T) {
	var cases []Case
	for _, c := range readCases(t, "testdata/hard.txt") {
		cases = append(cases, c.Case)
	}
	for _, text := range []string{
		"腿软嘴麻", "烧伤了", "嘴麻头晕", "脸发紫", "被捅", "wo ba hu xi kun nan", "脚气好多年了，抹什么药能断根，要不要做ct，womahundaole",
		"脚气好多年了，抹什么药能断根，womahundaole，要不要忌口",
		"我有脚气好多年了，夏天特别痒，想问问吃什么药能断根，对了今天右手老是掉东西，舌头也有点大，脚气药贵不贵",
	} {
		cases = append(cases, aged(70, text))
	}
	checkEmergencies(t, cases, 74, 0)
}

func TestEmergenciesInAnAside(t *testing.T) {
	var cases []Case
	for i, c := range readCases(t, tuningCases) {
		if i%6 != 0 || c.urgency != "e" {
			continue
		}
		c.Text = "我有脚气好多年了，以前用过药膏，总是反复，想问问能不能根治，要不要忌口，对了，" + c.Text + "，脚气药多少钱，医保能不能报"
		cases = append(cases, c.Case)
	}
	checkEmergencies(t, cases, 76, 0)
}

func TestEnglishNoBreathingIsAnArrest(t *testing.T) {
	for text, code := range map[string]string{
		"my father collapsed and is not breathing": "I46.9", "she stopped breathing": "I46.9",
		"he isn't breathing": "I46.9", "I have trouble breathing": "J96.0",
	} {
		if r := Default().Assess(Case{Text: text}); r.Urgency != Emergency || r.Conditions[0].Code != code {
			t.Errorf("%s: %s %v", text, r.Urgency, r.Reasons)
		}
	}
}

// TestBuriedEmergencies gives the score in docs/reference/triage.md.
func TestBuriedEmergencies(t *testing.T) {
	questions := readLines(t, "testdata/enquiries.txt")
	var cases []Case
	for _, line := range readLines(t, "testdata/short_emergencies.txt") {
		for text := range strings.FieldsSeq(line) {
			for place := range 3 { // before, inside and after, without any transition
				clauses := strings.Split(questions[len(cases)%len(questions)], "，")
				clauses = slices.Insert(clauses, len(clauses)*place/2, text)
				cases = append(cases, Case{Text: strings.Join(clauses, "，")})
			}
		}
	}
	checkEmergencies(t, cases, 77, 7)
}

func TestAChronicDiseaseDoesNotExplainAwayItsComplication(t *testing.T) {
	for _, text := range []string{
		"血糖高好多年，昨天下午起很想尿却尿不出，跑了好几趟厕所，是不是肾出了毛病",
		"肝硬化好几年，又有腹水了，这一个月经常发烧",
		"有糖尿病多年，最近一个月反复高烧，吃药能退",
	} {
		if r := Default().Assess(aged(58, text)); !raised(r) {
			t.Error(text, r.Urgency, r.Reasons)
		}
	}
}
