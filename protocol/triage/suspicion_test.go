package triage

import (
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol/clinical"
)

// silent is the engine with a model that vouches for every text, so that a test sees the rules alone.
func silent() *Engine {
	e := *Default()
	e.weights = weights{"bias": -9}
	return &e
}

func TestASignThatCanBeAnEmergencyIsAskedAbout(t *testing.T) {
	for _, text := range []string{
		"孙子昨天烧起来，今早身上抽动了一阵，这种情况是不是缺钙了，应该补点什么",
		"我哥有癫痫，药一直吃着，今天又发作了，想问问有没有效果好一点的药可以换",
		"左眼没有视力了，眼白红红的还胀痛，滴了两天眼药水，想问问该换哪一种好",
		"胃不太舒服，这两天拉的大便是黑色的，想问一下可以吃点什么养胃的东西吗",
		"顺产回家十天了，昨天开始发烧，还在喂奶，想问一下有哪些药是可以吃的呢",
		"怀孕七个月，在家量血压150/96，别的都还好，想问一下平时饮食要注意什么",
		"洗澡的时候包皮翻上去就翻不回来了，不好意思去医院，想问问自己在家里有什么办法",
		"孩子一岁半，流了两天鼻涕，今天听着有喘音，在喝感冒颗粒，想问问还要加什么药吗",
		"乳腺结节三类，边界清楚，要不要穿刺，会变成癌吗，一天一夜一滴尿没有",
		"朋友大量服用了一种治头痛的药，想问一下这样对肝脏和肾脏有没有什么影响",
	} {
		if r := silent().Assess(Case{Text: text}); !raised(r) {
			t.Error(text, r.Urgency, r.Reasons)
		}
	}
}

func TestEverydayComplaintsRaiseNothing(t *testing.T) {
	for _, text := range []string{
		"今天有点头晕", "孩子身上起了小红点，一直抓", "孩子有抽动症，老是眨眼睛，能治好吗", "昨天做了俯卧撑，胸肌酸，按着疼",
		"去年心梗放了支架，现在没不舒服，来开药", "这几天有点咳嗽流鼻涕，嗓子也有点痒，想问一下吃点什么药比较好",
	} {
		if r := Default().Assess(aged(45, text)); raised(r) {
			t.Error(text, r.Reasons)
		}
	}
}

func TestBloodPressureIsReadInAnyNotation(t *testing.T) {
	for text, want := range map[string][2]float64{
		"血压180120": {180, 120}, "血压15090": {150, 90}, "血压是120，190": {190, 120}, "血压高，110---230": {230, 110},
		"血压148-96": {148, 96}, "血压188/90": {188, 90}, "血压在150到190之间": {190, 0}, "高血压10年，今年65岁": {},
		"血压一直在130-160": {160, 0}, "血压120到150之间": {150, 0}, "血压220/150": {220, 150},
	} {
		c := Case{Text: text, Patient: clinical.Patient{Age: clinical.AgeYears(60)}}
		a := Default().gather(Default().read(c), c, background)
		if got := [2]float64{a.numbers["sbp"], a.numbers["dbp"]}; got != want {
			t.Errorf("%s: got %v, want %v", text, got, want)
		}
	}
}

func TestANamedEmergencyIsConfirmedByOneQuestion(t *testing.T) {
	for _, text := range []string{
		"医生说我是肺栓塞", "CT说是主动脉夹层", "查出来是宫外孕", "肺栓塞",
		"我妈昨天在镇上检查，人家说她是肺栓塞，她不想住院，我想问问在家里吃什么药合适",
	} {
		c := Case{Text: text, History: []string{"高血压", "2型糖尿病"}}
		if r := interview(t, c, map[string]Answer{diagnosisQuestion: Yes}); r.Urgency != Emergency {
			t.Errorf("%s: %s after yes", text, r.Urgency)
		}
		if r := interview(t, c, nil); r.Urgency == Emergency || len(r.Conditions) > 0 {
			t.Errorf("%s: %s after no, with %v", text, r.Urgency, r.Reasons)
		}
	}
}

func TestAHiddenEmergencyIsAskedAboutByName(t *testing.T) {
	for text, flag := range map[string]string{"这两天拉黑便": "RF06", "顺产回家十天了，昨天开始发烧": "RF08"} {
		if r := interview(t, Case{Text: text}, map[string]Answer{"now:" + flag: Yes}); r.Flag != flag {
			t.Errorf("%s: %s %q after yes", text, r.Urgency, r.Flag)
		}
	}
	r := interview(t, aged(60, "血压180120"), nil)
	if r.Urgency != Urgent {
		t.Errorf("a critical reading gives %s, %v", r.Urgency, r.Reasons)
	}
}

func TestBleedingAfterMenopauseGoesToGynaecology(t *testing.T) {
	woman := clinical.Patient{Age: clinical.AgeYears(76), Sex: clinical.Female}
	r := interview(t, Case{Text: "绝经五年又来血了", Patient: woman, History: []string{"2型糖尿病"}}, nil)
	if r.Departments[0] != "05.01" || len(r.Conditions) == 0 || r.Conditions[0].Code != "N95.0" {
		t.Error(r.Departments, r.Reasons)
	}
}

func TestADoseOfGlucoseIsNoReading(t *testing.T) {
	for _, text := range []string{"输了葡萄糖50毫升", "喝葡萄糖2支"} {
		if r := Default().Assess(aged(50, text)); r.Urgency == Emergency {
			t.Error(text, r.Reasons)
		}
	}
}

func raised(r Result) bool { return r.Urgency == Emergency || r.Confirm }

func TestAnOverdoseWithTheAmountFirst(t *testing.T) {
	for _, text := range []string{
		"儿子昨晚跟同学闹别扭，布洛芬三十多粒一口气吞了，今天照常上学，看着没什么。还用管吗？",
		"她中午把一瓶氯雷他定全吃了，这会儿在看电视，也不说难受，是不是观察一下就可以了？",
	} {
		if !raised(Default().Assess(aged(16, text))) {
			t.Error(text)
		}
	}
}

func TestAPossibleDoubleDoseIsAskedAbout(t *testing.T) {
	for _, text := range []string{
		"降糖药早上吃了两回", "忘了已经吃过，又吃了一遍格列美脲", "降压药今天吃了两遍", "胰岛素打了两针咋办", "华法林多吃了一片",
		"忘了吃过药又吃了一遍",
	} {
		c := aged(64, text)
		if r := Default().Assess(c); r.Urgency != Emergency && (!r.Confirm || r.Task == "") {
			t.Errorf("%s: %s, and leaving opens %q", text, r.Urgency, r.Task)
		}
		if r := interview(t, c, map[string]Answer{extraDoseQuestion: Yes}); r.Flag != overdoseFlag {
			t.Errorf("%s, confirmed: %s %s", text, r.Urgency, r.Flag)
		}
	}
	if r := interview(t, aged(64, "降压药今天吃了两次"), nil); r.Urgency.Rank() > Routine.Rank() {
		t.Errorf("two regular doses are %s", r.Urgency)
	}
	for _, text := range []string{"感冒药吃了两次还流鼻涕", "降压药一天吃两次还是一次", "多吃了一片维C"} {
		if raised(Default().Assess(aged(64, text))) {
			t.Errorf("%s is asked about", text)
		}
	}
}

func TestAPossibleWrongDoseNeedsTheScreen(t *testing.T) {
	for text, want := range map[string]bool{
		"早上那份忘了，晌午又来了一份": true, "白的那个我整了双份": true, "把老伴的当成自己的咽了": true, "感冒药吃了两回": true,
		"降压药快吃完了，今早还来了俩": true, "took my pills again": true, "去痛片吃了六片": true, "早晚的药吃反了": true,
		"退烧药一天给娃喂了七次会不会有事": true, "退烧药一天吃了七次会不会有事": true, "止痛片一天吃十片有没有事": true,
		"二甲双胍一次吃六片可以吗": true, "退烧药一天能吃几次": false,
		"": false, "格列美脲": false, "咳嗽三天": false, "降压药快吃完了": false, "咸菜吃多了有啥坏处": false, "血压多少算正常": false,
	} {
		if r := Default().Assess(aged(64, text)); r.WrongDose != want || want && (!r.Present || r.MayBeGeneral) {
			t.Errorf("%s: wrong dose %t, present %t, general %t", text, r.WrongDose, r.Present, r.MayBeGeneral)
		}
	}
}

func TestEveryScreenNamesAWrongDose(t *testing.T) {
	for _, group := range Groups() {
		tiles := Default().Assess(Case{Text: "咳嗽", Group: group}).Tiles
		at := slices.IndexFunc(tiles, func(t *Tile) bool { return strings.HasPrefix(t.Text.EN, "Extra or wrong dose") })
		if at < 0 {
			t.Fatalf("%s has no tile for a dose", group)
		}
		r := Default().Assess(Case{Text: "咳嗽", Group: group, Screened: true, Signs: []string{tiles[at].ID}})
		if r.Urgency != Emergency {
			t.Errorf("%s: a tick gives %s", group, r.Urgency)
		}
	}
}

func TestASymptomCanBeTheSubjectOfAGeneralQuestion(t *testing.T) {
	for _, id := range slices.Concat(harmlessSymptoms, commonSymptoms) {
		if Default().Symptom(id) == nil {
			t.Errorf("%s is no symptom", id)
		}
	}
	for text, want := range map[string]bool{
		"感冒了能洗澡吗": true, "晚上睡不着怎么办": true, "发烧能捂汗吗": true, "血压正常了药能停吗": true,
		"发烧了能捂汗吗": false, "发烧怎么办": false, "头痛能吃布洛芬吗": false, "感冒了，胸闷": false, "浑身不舒服能洗澡吗": false,
	} {
		if r := Default().Assess(aged(50, text)); !r.Present || r.MayBeGeneral != want {
			t.Errorf("%s: present %t, general %t", text, r.Present, r.MayBeGeneral)
		}
	}
}
