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

func TestHardEmergenciesAlarmOrAsk(t *testing.T) {
	cases := readCases(t, "testdata/hard.txt")
	t.Log(evaluate(cases, func(labelled, Result) {}))
	for _, text := range []string{
		"腿软嘴麻", "烧伤了", "嘴麻头晕", "脸发紫", "被捅", "wo ba hu xi kun nan", "脚气好多年了，抹什么药能断根，要不要做ct，womahundaole",
		"脚气好多年了，抹什么药能断根，womahundaole，要不要忌口",
		"我有脚气好多年了，夏天特别痒，想问问吃什么药能断根，对了今天右手老是掉东西，舌头也有点大，脚气药贵不贵",
	} {
		cases = append(cases, labelled{Case: aged(70, text)})
	}
	for _, c := range cases {
		if r := Default().Assess(c.Case); r.Urgency != Emergency && !r.Confirm {
			t.Errorf("%s neither alarms nor asks: %v", c.Text, Default().Facts(c.Case))
		}
	}
}

func TestALongQuestionDoesNotHideAnAside(t *testing.T) {
	for i, c := range readCases(t, tuningCases) {
		if i%6 != 0 || c.urgency != "e" {
			continue
		}
		c.Text = "我有脚气好多年了，以前用过药膏，总是反复，想问问能不能根治，要不要忌口，对了，" + c.Text + "，脚气药多少钱，医保能不能报"
		if r := Default().Assess(c.Case); r.Urgency != Emergency && !r.Confirm {
			t.Error(c.Text)
		}
	}
}

func TestEnglishNoBreathingIsAnArrest(t *testing.T) {
	for text, code := range map[string]string{
		"my father collapsed and is not breathing": "I49.9", "she stopped breathing": "I49.9",
		"he isn't breathing": "I49.9", "I have trouble breathing": "J96.0",
	} {
		if r := Default().Assess(Case{Text: text}); r.Urgency != Emergency || r.Conditions[0].Code != code {
			t.Errorf("%s: %s %v", text, r.Urgency, r.Reasons)
		}
	}
}

func TestEnglishIsNotTakenForPinyin(t *testing.T) {
	for _, text := range []string{"change medicine", "a routine question", "nihao", "banana"} {
		if r := Default().Assess(aged(70, text)); r.Confirm {
			t.Error(text)
		}
	}
}

func BenchmarkAssessManyAsides(b *testing.B) {
	c := aged(70, strings.Repeat("另外指甲有点厚，要紧吗，", 41))
	e := Default()
	for b.Loop() {
		e.Assess(c)
	}
}

// TestBuriedEmergencies gives the score in docs/triage.md. Neither the emergencies nor the questions train the phrase model.
func TestBuriedEmergencies(t *testing.T) {
	questions := readLines(t, "testdata/enquiries.txt")
	total, missed := 0, 0
	for _, line := range readLines(t, "testdata/short_emergencies.txt") {
		for text := range strings.FieldsSeq(line) {
			for place := range 3 { // before, inside and after, without any transition
				clauses := strings.Split(questions[total%len(questions)], "，")
				clauses = slices.Insert(clauses, len(clauses)*place/2, text)
				if total++; !raised(Default().Assess(Case{Text: strings.Join(clauses, "，")})) {
					missed++
				}
			}
		}
	}
	if t.Logf("%d of %d neither alarm nor ask", missed, total); missed*100 > total*2 {
		t.Error("want at most 2 %")
	}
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
