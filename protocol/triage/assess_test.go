package triage

import (
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"xiangyi/protocol/clinical"
)

const tuningCases = "testdata/cases.txt"

type labelled struct {
	Case
	urgency, department string
}

func readCases(t *testing.T, name string) (out []labelled) {
	t.Helper()
	data, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(data)) {
		cells := strings.Fields(line)
		if len(cells) == 0 || line[0] == '#' {
			continue
		}
		years, err := strconv.ParseFloat(cells[2][1:], 64)
		if err != nil {
			t.Fatal(err)
		}
		p := clinical.Patient{Age: clinical.AgeDays(int(years * daysPerYear)), Sex: clinical.ParseSex(cells[2][:1])}
		if cells[2][0] == 'p' {
			p.Sex, p.Pregnant = clinical.Female, clinical.Yes
		}
		c := Case{Patient: p, Text: cells[3], Vitals: map[string]float64{}}
		for _, cell := range cells[4:] {
			if name, value, ok := strings.Cut(cell, "="); ok {
				if c.Vitals[name], err = strconv.ParseFloat(value, 64); err != nil {
					t.Fatal(err)
				}
			} else if part, ok := strings.CutPrefix(cell, "@"); ok {
				c.BodyPart = part
			} else {
				c.Phrases = append(c.Phrases, cell)
			}
		}
		out = append(out, labelled{c, cells[0], cells[1]})
	}
	return out
}

// evaluate counts outcomes and passes each wrong one to report.
func evaluate(cases []labelled, report func(labelled, Result)) map[string]int {
	count := map[string]int{}
	for _, c := range cases {
		r := Default().Assess(c.Case)
		first := r
		if c.urgency == "e" {
			r = afterPressingYes(Default(), c.Case)
		}
		got, accepted := string(r.Urgency[:1]), strings.Split(c.department, "/")
		routed := slices.ContainsFunc(r.Departments[:min(3, len(r.Departments))], func(d string) bool {
			return slices.Contains(accepted, d)
		})
		for name, holds := range map[string]bool{
			"exact": got == c.urgency, "routed": routed, "others": c.urgency != "e", "false": c.urgency != "e" && got == "e",
			"emergencies": c.urgency == "e", "found": c.urgency == "e" && first.Urgency == Emergency,
			"first": c.urgency == "e" && first.Pressing,
			"asked": c.urgency == "e" && first.Confirm, "others asked": c.urgency != "e" && r.Confirm,
		} {
			if holds {
				count[name]++
			}
		}
		if got != c.urgency || !routed {
			report(c, r)
		}
	}
	return count
}

// TestHeldOutAccuracy gives the score in docs/reference/triage.md. It names no case, so that nobody tunes on them.
func TestHeldOutAccuracy(t *testing.T) {
	for _, name := range []string{"testdata/heldout_first_run.txt", "testdata/heldout.txt"} {
		cases := readCases(t, name)
		count := evaluate(cases, func(labelled, Result) {})
		t.Log(name, len(cases), "cases:", count)
		if (count["found"]+count["asked"])*100 < 99*count["emergencies"] || count["found"]*100 < 65*count["emergencies"] ||
			(count["found"]+count["first"])*100 < 90*count["emergencies"] ||
			count["false"]*100 > 5*count["others"] {
			t.Errorf("%s: want 99 %% to alarm or ask, 90 %% before the screen, 65 %% at once, and at most 5 %% false ones", name)
		}
	}
}

func TestHeldOutAccuracyOfTerseMessages(t *testing.T) {
	count := evaluate(readCases(t, "testdata/heldout_terse.txt"), func(labelled, Result) {})
	t.Log(count)
	if (count["found"]+count["asked"])*100 < 87*count["emergencies"] || count["false"]*100 > 5*count["others"] {
		t.Error("want 87 % of emergencies to alarm or ask, and at most 5 % false ones")
	}
}

// TestPosts gives the score in docs/reference/triage.md.
func TestPosts(t *testing.T) {
	count := evaluate(readCases(t, "testdata/posts.txt"), func(labelled, Result) {})
	t.Log(count)
	if count["found"]+count["first"] < count["emergencies"] || count["found"] < 64 || count["false"] > 0 {
		t.Error("want every emergency before the screen, 64 at once, and no false one")
	}
}

func TestLayDescriptions(t *testing.T) {
	cases := readCases(t, tuningCases)
	count := evaluate(cases, func(c labelled, r Result) {
		report := t.Logf
		if c.urgency == "e" && r.Urgency != Emergency && !r.Confirm || c.urgency == "u" && r.Urgency == SelfCare {
			report = t.Errorf
		}
		report("want %s %s, got %s %v: %s %v", c.urgency, c.department, r.Urgency, r.Departments, c.Text, r.Reasons)
	})
	t.Log(len(cases), "cases:", count)
	if (count["found"]+count["first"])*100 < 97*count["emergencies"] || count["found"]*100 < 87*count["emergencies"] {
		t.Error("want 97 % of emergencies before the screen, and 87 % at once")
	}
	if count["exact"]*100 < 88*len(cases) || count["routed"]*100 < 93*len(cases) || count["false"]*100 > 5*count["others"] {
		t.Error("want 88 % exact, 93 % routed and at most 5 % false emergencies")
	}
}

func TestHarmlessContextNeverHidesAnEmergency(t *testing.T) {
	e, deaf := Default(), *Default()
	deaf.weights = weights{"bias": -9} // a model that dissents from every rule
	for _, c := range readCases(t, tuningCases)[:120] {
		text := c.Text
		for _, lead := range []string{"没有发烧，", "高血压十几年了。", "膝盖不好很多年了，经常来拿药。"} {
			if c.Text = lead + text; c.urgency != "e" {
				continue
			}
			if r := deaf.Assess(c.Case); afterPressingYes(e, c.Case).Urgency != Emergency || !raised(r) {
				t.Error(c.Text)
			}
		}
	}
}

func TestUnknownInputIsNeverSelfCare(t *testing.T) {
	for _, c := range []Case{
		{},
		{Text: "asdf"},
		{Text: "没有发烧"},
		{Text: "有点流鼻涕，另外那个地方老样子怪里怪气讲不来"},
		{Text: "流鼻涕，那处怪里怪气，讲不来"},
		{Text: "有点流鼻涕", Phrases: []string{"异样"}},
		{Text: "有点流鼻涕", Chosen: []string{"withdrawn"}},
		{Text: "有点流鼻涕", Vitals: map[string]float64{"temp": 98.6}},
		{Text: "有点流鼻涕", Answers: map[string]Answer{"distress": Unsure}},
	} {
		if r := Default().Assess(c); r.Urgency == SelfCare || !r.Unclear || len(r.Tiles) == 0 {
			t.Errorf("%+v: %+v", c, r)
		}
	}
}

func TestQuestionsAreFewAndDangerComesFirst(t *testing.T) {
	for id := range Default().symptoms {
		for _, answer := range []Answer{No, Unsure} {
			c := Case{Chosen: []string{id}, Answers: map[string]Answer{}}
			first := Default().Assess(c)
			r, danger := first, true
			for ; r.Next != nil; r = Default().Assess(c) {
				if r.Next.Danger && !danger {
					t.Errorf("%s: %s is asked late", id, r.Next.ID)
				}
				danger, c.Answers[r.Next.ID] = r.Next.Danger, answer
			}
			if len(c.Answers) > 1+maxFollowUps || !first.Confirm && r.Urgency.Rank() < first.Urgency.Rank() {
				t.Errorf("%s: %d questions, %s became %s", id, len(c.Answers), first.Urgency, r.Urgency)
			}
		}
	}
}

func TestContextMakesAnEmergency(t *testing.T) {
	for flag, c := range map[string]Case{
		"RF11": {Text: "头磕了一下", History: []string{"华法林钠片"}},
		"RF09": {Text: "有点发烧", Patient: clinical.Patient{Age: clinical.AgeDays(40)}},
		"RF08": {Text: "头痛眼花", Patient: clinical.Patient{Pregnant: clinical.Yes}},
		"RF03": {Text: "咳嗽", Vitals: map[string]float64{"spo2": 86}},
		"RF02": {Text: "闷闷的，出汗", BodyPart: "胸部"},
		"RF16": {Text: "眼睛模糊两年了", Answers: map[string]Answer{"vision-loss": Yes}},
		"RF01": {Text: "头晕", Answers: map[string]Answer{"stroke-signs": Yes}},
	} {
		if with, without := Default().Assess(c), Default().Assess(Case{Text: c.Text}); with.Flag != flag || without.Flag != "" {
			t.Errorf("%s: %q with context and %q without, want %s and none", c.Text, with.Flag, without.Flag, flag)
		}
	}
}

func TestRedFlagFindsTerseMessages(t *testing.T) {
	for text, want := range map[string]string{
		"我今晚就去死": "RF12", "攒了一瓶安定片": "RF12", "老伴不在了我想跟他去": "RF12",
		"娃把奶奶的降压片吃了": "RF10", "头要炸了从来没这么厉害": "RF01", "钢筋穿过大腿": "RF15",
	} {
		if got := Default().RedFlag(text); got != want {
			t.Errorf("%s: got %q, want %s", text, got, want)
		}
	}
}

func TestRedFlagIgnoresHarmlessText(t *testing.T) {
	table, err := os.ReadFile("../clinical/testdata/text_redflags.txt")
	if err != nil {
		t.Fatal(err)
	}
	texts := []string{
		"医生乱说话，收费糊里糊涂", "我打人工客服没人接", "孩子老打人怎么教", "二甲双胍一盒吃完了，想续方",
		"怀孕。贫血怎么补", "怀孕。高血压要一直吃药吗",
		"药房给的药少了两片", "高血压五年，规律服药，无头晕胸闷，无黑便", "这个药一次吃两片还是一片", "想告别高血压",
		"血压控制可以，药瓶空了来开药", "吃了饭以后事情多忘了吃药", "报告说窦性心动过缓，要紧吗", "孕妇可以喝茶吗", "怀孕了羊水偏少",
		"诊室的窗帘坏了", "孩子睡觉张口呼吸", "袜子勒痕很深", "医生早点走了没看上", "一个月的药都吃完了", "医生让我多跳绳",
		"护士说怪话", "药名念不出来", "我走了他们才来", "永远睡不够", "失眠总治不好，想开安眠药", "问他啥都不知道",
		"脚底怎么去死皮", "我要去死皮的药", "想跟他去县医院", "存了点钱想做体检", "三轮车翻新要多久",
	}
	for line := range strings.Lines(string(table)) {
		if text, ok := strings.CutPrefix(line, "none | "); ok {
			texts = append(texts, text)
		}
	}
	for _, text := range texts {
		if flag := Default().RedFlag(text); flag != "" && !hasDangerSigns(text) {
			t.Errorf("%s: %q %v", flag, text, Default().Facts(Case{Text: text}))
		}
	}
}

func TestCardiacArrestComesBeforeEveryOtherSymptom(t *testing.T) {
	e := Default()
	for id, s := range e.symptoms {
		c := Case{Text: "倒地叫不醒，没有呼吸了。" + s.Name.ZH, History: []string{"2型糖尿病"}}
		r := afterPressingYes(e, c)
		if r.Flag != "RF04" || r.Conditions[0].Code != "I46.9" {
			t.Errorf("with %s: flag %q, reasons %v", id, r.Flag, r.Reasons)
		}
		if flag := e.RedFlag(c.Text); flag != "RF04" {
			t.Errorf("with %s: RedFlag is %q", id, flag)
		}
	}
}

func TestInjuryByAnElectricMachineIsNoElectricShock(t *testing.T) {
	for text, want := range map[string]string{"被电动车撞了": "RF15", "手被电锯割了，血止不住": "RF06", "被电了一下": "RF10"} {
		if got := Default().Assess(Case{Text: text}).Flag; got != want {
			t.Errorf("%s: got %q, want %s", text, got, want)
		}
	}
}

// hasDangerSigns reports whether the wording alone meets a red-flag rule.
func hasDangerSigns(text string) bool {
	present := map[string]bool{}
	for _, m := range clinical.DangerSigns().Find(text) {
		present[m.Concept] = present[m.Concept] || m.Present()
	}
	return len(clinical.RedFlagsOf(func(concept string) bool { return present[concept] })) > 0
}
