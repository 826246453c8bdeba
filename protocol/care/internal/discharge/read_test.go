package discharge

import (
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/sig"
	"xiangyi/protocol/clinical"
)

// conclusions words a reading: a name alone is possibly in use, name=… has directions, and !name is a possible allergy.
func conclusions(r Reading) (out []string) {
	for _, m := range r.Medicines {
		switch d := sig.ReadDirections(m.Directions); {
		case m.Allergen:
		case m.Directions == "":
			out = append(out, m.Name)
		case d.Days > 0:
			out = append(out, fmt.Sprintf("%s=%s/%s/%d", m.Name, d.Each, d.Often, d.Days))
		default:
			out = append(out, fmt.Sprintf("%s=%s/%s", m.Name, d.Each, d.Often))
		}
	}
	for _, a := range r.Allergies {
		for _, s := range prose.StatedAllergies(a.Name) {
			out = append(out, "!"+s.Key)
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// samples gives each text of testdata/texts.txt with its conclusions.
func samples(t *testing.T) (out [][2]string) {
	table, err := os.ReadFile("testdata/texts.txt")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(table)) {
		if text, want, ok := strings.Cut(line, "|"); ok && line[0] != '#' {
			out = append(out, [2]string{strings.ReplaceAll(strings.TrimSpace(text), "⏎", "\n"), want})
		}
	}
	return out
}

func TestRead(t *testing.T) {
	for _, sample := range samples(t) {
		want := slices.Sorted(slices.Values(strings.Fields(sample[1])))
		if got := conclusions(Read(sample[0])); !slices.Equal(got, want) {
			t.Errorf("%q\n gives %v, want %v", sample[0], got, want)
		}
	}
}

// TestOwnTexts prints the reading of each paragraph of the file that DISCHARGE_TEXTS names, or else of one sample. It
// checks that each medicine is quoted with its own sentence.
func TestOwnTexts(t *testing.T) {
	texts := []byte("出院医嘱：1.华法林减量至1.25mg qd；2.复查INR")
	if path := os.Getenv("DISCHARGE_TEXTS"); path != "" {
		var err error
		if texts, err = os.ReadFile(path); err != nil {
			t.Fatal(err)
		}
	}
	for text := range strings.SplitSeq(string(texts), "\n\n") {
		r := Read(text)
		t.Logf("%s\n=> %v\n%+v", text, conclusions(r), r)
		for _, m := range r.Medicines {
			if !strings.Contains(strings.ReplaceAll(m.Sentence, " ", ""), strings.ReplaceAll(m.Name, " ", "")) {
				t.Errorf("%s is quoted with %q", m.Name, m.Sentence)
			}
		}
	}
}

// wrap breaks a text before some characters, and trims the lines as a sender of one OBX a line does.
func wrap(text string, breaks func(at int) bool) string {
	lines := []string{""}
	for at, r := range []rune(text) {
		if breaks(at) {
			lines[len(lines)-1] = strings.TrimSpace(lines[len(lines)-1])
			lines = append(lines, "")
		}
		lines[len(lines)-1] = strings.TrimLeft(lines[len(lines)-1]+string(r), " ")
	}
	return strings.Join(lines, "\n")
}

func TestLineBreaksRemoveNoWarningAndAddNoDose(t *testing.T) {
	all, random := samples(t), rand.New(rand.NewPCG(1, 2))
	check := func(text string, breaks func(int) bool) {
		t.Helper()
		wrapped := wrap(text, breaks)
		before, after := conclusions(Read(text)), conclusions(Read(wrapped))
		for _, c := range before {
			if name, _, _ := strings.Cut(c, "="); !slices.Contains(after, c) && !slices.Contains(after, name) {
				t.Errorf("%q loses %s: %v", wrapped, c, after)
			}
		}
		for _, c := range after {
			if strings.Contains(c, "=") && !slices.Contains(before, c) {
				t.Errorf("%q gains %s: %v", wrapped, c, before)
			}
		}
	}
	for _, sample := range all {
		for place := range len([]rune(sample[0])) {
			check(sample[0], func(at int) bool { return at == place })
		}
	}
	for range 300 {
		text := all[random.IntN(len(all))][0] + []string{"。", "；", "\n"}[random.IntN(3)] + all[random.IntN(len(all))][0]
		width := 2 + random.IntN(30)
		check(text, func(int) bool { return random.IntN(width) == 0 })
	}
}

func TestALineBreakMakesNoAllergenAMedicine(t *testing.T) {
	for _, text := range []string{
		"既往史：胃炎5年，对布洛芬过敏。",
		"既往史：布洛芬、青霉素过敏史10年。",
		"既往史：对布洛芬过敏性休克。",
		"出院医嘱：患者对布洛芬过敏。",
		"过敏史：布洛芬、青霉素（皮疹）、阿司匹林。",
	} {
		want := conclusions(Read(text))
		if slices.ContainsFunc(want, func(c string) bool { return c[0] != '!' }) || len(want) == 0 {
			t.Errorf("%q gives %v, want only allergies", text, want)
		}
		for place := range len([]rune(text)) {
			wrapped := wrap(text, func(at int) bool { return at == place })
			if got := conclusions(Read(wrapped)); !slices.Equal(got, want) {
				t.Errorf("%q gives %v, want %v", wrapped, got, want)
			}
		}
	}
	for _, text := range []string{"出院带药：华法林\n过敏者停药", "诊疗经过：予华法林\n过敏性鼻炎未治", "过敏史：青霉素\n华法林 3mg qd"} {
		if got := conclusions(Read(text)); !slices.Contains(got, "华法林") {
			t.Errorf("%q gives %v, without warfarin", text, got)
		}
	}
}

func TestDiagnosesSurviveWrapping(t *testing.T) {
	for text, want := range map[string]string{
		"出院诊断：1.冠心病 2.胃溃\n疡\n3.2型糖尿病\n出院医嘱：随诊": "冠心病;胃溃疡;2型糖尿病",
		"出院诊断：高血\n压\n冠心病\n治疗结果：好转":             "高血压;冠心病",
	} {
		var got []string
		for _, d := range prose.Diagnoses(strings.Join(Read(text).Diagnoses, ";"), "") {
			got = append(got, d.Name)
		}
		if strings.Join(got, ";") != want {
			t.Errorf("%q gives %q, want %q", text, got, want)
		}
	}
}

func TestHighAlertMedicinesAreKnown(t *testing.T) {
	if _, err := clinical.Drugs().ParseSet(strings.Join(highAlert, " ")); err != nil {
		t.Error(err)
	}
	for name := range strings.FieldsSeq("华法林钠片 拜瑞妥 泰毕全 速碧林 波立维 来得时 诺和锐30 优泌林 亚莫利 消渴丸 地高辛 可达龙 " +
		"甲氨蝶呤 普乐可复 替吉奥胶囊 泰瑞沙 美施康定 芬太尼透皮贴剂 德巴金 碳酸锂 补达秀 氨茶碱") {
		if found := Read("带回" + name + "一盒").Medicines; len(found) != 1 || !HighAlert(found[0].Name) {
			t.Errorf("%s: %+v", name, found)
		}
	}
	if HighAlert("阿莫西林胶囊") {
		t.Error("amoxicillin is high-alert")
	}
}

func TestAMarkIsQuotedWithItsOrder(t *testing.T) {
	for _, text := range []string{"出院用药：地高辛片 0.25mg qd 【停】", "出院用药：【停】地高辛片 0.25mg qd"} {
		if found := Read(text).Medicines; len(found) != 1 || !strings.Contains(found[0].Sentence, "【停】") {
			t.Errorf("%s: %+v", text, found)
		}
	}
}
