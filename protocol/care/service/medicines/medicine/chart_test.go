package medicine

import (
	"maps"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

// products are "generic name: ingredients, amount in a piece, unit, usual dose, usual frequency, route".
var products = map[string]string{
	"普萘洛尔": "普萘洛尔 10 mg 10 tid 1", "美托洛尔": "美托洛尔 25 mg 25 bid 1", "双氯芬酸": "双氯芬酸钠 25 mg 25 tid 1",
	"双氯芬酸凝胶": "双氯芬酸 1 次 1 tid 612", "复方磺胺甲噁唑": "磺胺甲噁唑、甲氧苄啶 1 片 2 bid 1", "二甲双胍": "二甲双胍 0.5 g 0.5 bid 1",
	"螺内酯": "螺内酯 20 mg 20 qd 1", "达比加群": "达比加群酯 110 mg 110 bid 1", "依那普利": "依那普利 10 mg 10 qd 1",
	"阿仑膦酸钠": "阿仑膦酸钠 70 mg 70 qw 1", "甘精胰岛素": "甘精胰岛素 300 IU 10 qd 401", "门冬胰岛素": "门冬胰岛素 300 IU 6 tid 401",
	"地特胰岛素": "地特胰岛素 300 IU 10 qd 401", "华法林": "华法林钠 2.5 mg 2.5 qd 1", "阿奇霉素": "阿奇霉素 100 mg 500 qd 1",
	"孟鲁司特": "孟鲁司特钠 10 mg 10 qd 1", "维生素D滴剂": "维生素D3 400 单位 400 qd 1", "叶酸": "叶酸 0.4 mg 0.4 qd 1",
	"头孢氨苄": "头孢氨苄 0.25 g 0.5 qid 1", "呋塞米": "呋塞米 20 mg 20 qd 1", "缬沙坦氢氯噻嗪": "缬沙坦、氢氯噻嗪 1 片 1 qd 1",
	"胺碘酮": "胺碘酮 0.2 g 0.2 qd 1", "诺氟沙星": "诺氟沙星 0.1 g 0.4 bid 1", "秋水仙碱": "秋水仙碱 0.5 mg 0.5 bid 1",
	"环孢素": "环孢素 25 mg 100 bid 1", "阿托伐他汀": "阿托伐他汀钙 20 mg 20 qd 1", "阿司匹林": "阿司匹林 100 mg 100 qd 1",
	"噻吗洛尔滴眼液": "噻吗洛尔 1 滴 1 bid 607", "柴胡注射液": "柴胡 2 ml 2 qd 403", "柴胡口服液": "柴胡 10 ml 10 tid 1",
	"蒙脱石散": "蒙脱石 3 g 3 tid 1", "左氧氟沙星注射液": "左氧氟沙星 0.5 g 0.5 qd 404", "头孢曲松": "头孢曲松 1 g 1 qd 403",
	"葡萄糖酸钙口服液": "葡萄糖酸钙 1 g 1 tid 1", "甲硝唑片": "甲硝唑 0.2 g 0.4 tid 1", "甲硝唑栓": "甲硝唑 0.5 g 0.5 hs 605",
	"氨氯地平": "氨氯地平 5 mg 5 qd 1", "去痛片": "去痛片 1 片 1 tid 1", "艾司唑仑": "艾司唑仑 1 mg 1 hs 1",
	"地塞米松": "地塞米松 5 mg 5 qd 403", "地塞米松乳膏": "地塞米松 10 g 1 bid 612",
	"口服补液盐Ⅲ": "氯化钠、氯化钾、枸橼酸钠、葡萄糖 1 袋 1 tid 1",
	"甲丸":     "附子（制）、党参、炒白术、干姜、甘草 1 丸 1 bid 1",
	"小活络丸":   "胆南星、制川乌、制草乌、地龙、乳香（制）、没药（制） 1 丸 1 bid 1",
	"桂枝茯苓胶囊": "桂枝、茯苓、牡丹皮、桃仁、白芍 1 粒 3 tid 1",
	"十滴水":    "樟脑、干姜、大黄、小茴香、肉桂、辣椒、桉油 5 ml 5 st 1",
	"通宣理肺丸":  "紫苏叶、前胡、桔梗、苦杏仁、麻黄、甘草、陈皮、半夏（姜炙、炒）、茯苓、枳壳（炒）、黄芩 1 丸 2 bid 1",
	"逍遥丸":    "柴胡、当归、白芍、炒白术、茯苓、炙甘草、薄荷、生姜 1 丸 1 bid 1",
	"乙丸":     "当归、某某草 1 丸 1 bid 1",
	"感冒灵颗粒":  "三叉苦、岗梅、金盏银盘、薄荷油、野菊花、马来酸氯苯那敏、咖啡因、对乙酰氨基酚 1 袋 1 tid 1",
	"维C银翘片":  "山银花、连翘、荆芥、马来酸氯苯那敏、对乙酰氨基酚、维生素C、薄荷素油 1 片 2 tid 1",
}

// chart builds a course from words. A medicine is name or name/dose/frequency/days; the others are key=value, and
// @days makes a fact that old.
func (p *pharmacy) chart(t *testing.T, now time.Time, text string) chart.Course {
	t.Helper()
	number := func(s string) float64 {
		n, err := strconv.ParseFloat(s, 64)
		if err != nil {
			t.Fatal(err)
		}
		return n
	}
	line := func(word string) chart.Dosage {
		f := strings.Split(word, "/")
		e := strings.Fields(products[f[0]])
		entry := Entry{
			Generic: f[0], Ingredients: e[0], Each: protocol.Decimal(e[1]), Unit: e[2],
			Usual: protocol.Decimal(e[3]), Often: e[4], Routes: e[5:],
		}
		id := care.ID("p" + strconv.Itoa(slices.Index(slices.Sorted(maps.Keys(products)), f[0])))
		if !slices.Contains(p.seeded, id) {
			m := entry.medicine(chart.Medicine{})
			p.seeded = append(p.seeded, id)
			p.Seed(chart.MedicineKind.Ref(id), "", &m)
		}
		f = append(f, []string{e[3], e[4], "3"}[len(f)-1:]...)
		return chart.Dosage{Medicine: id, Dose: protocol.Decimal(f[1]), Often: f[2], Days: int(number(f[3])), Route: e[5]}
	}
	c := chart.Course{Birth: "1980-05-01"}
	f := &c.Facts
	labs := map[string]*chart.Measurement{"egfr": &f.EGFR, "k": &f.Potassium, "alt": &f.ALT, "plt": &f.Platelets}
	for _, word := range strings.Fields(text) {
		word, age, old := strings.Cut(word, "@")
		key, value, _ := strings.Cut(word, "=")
		source := care.FactSource{Ref: protocol.Ref{Kind: "note", ID: care.ID(key)}, At: now}
		if old {
			source.At = now.AddDate(0, 0, -int(number(age)))
		}
		switch key {
		case "dx", "history":
			f.Problems = append(f.Problems, chart.Problem{Text: value, Past: key == "history", Source: source})
		case "icd":
			f.Problems = append(f.Problems, chart.Problem{Code: value, Source: source})
		case "egfr", "k", "alt", "plt":
			*labs[key] = chart.Measurement{Value: number(value), Source: source}
		case "days":
			c.Birth = now.AddDate(0, 0, -int(number(value))).Format(time.DateOnly)
		case "kg":
			c.WeightKg = number(value)
		case "pregnant":
			c.Pregnant, f.Pregnancy = true, chart.PregnancyFact{Status: chart.PregnancyYes, Source: source}
		case "allergy":
			c.Allergies = append(c.Allergies, value)
		case "outside":
			f.Outside = append(f.Outside, chart.OutsideMedicine{Name: value, Source: source})
		case "takes":
			c.Taking = append(c.Taking, line(value).Medicine)
		case "established":
			f.Established, f.Continuing = append(f.Established, line(value)), append(f.Continuing, line(value))
		case "earlier":
			f.Established = append(f.Established, line(value))
		default:
			c.Lines = append(c.Lines, line(word))
		}
	}
	return c
}

// run checks a chart under a rule set. Findings are code, ! or ?, and <the facts that it rests on.
func (p *pharmacy) run(t *testing.T, a *aid, text string) (found []chart.Finding, summary string) {
	t.Helper()
	var now time.Time
	p.Look(func(r protocol.Reader) error { now = r.Now(); return nil })
	course := p.chart(t, now, text)
	p.Look(func(r protocol.Reader) (err error) {
		found, err = check(r, a, course)
		return err
	})
	var out []string
	for _, f := range found {
		code := string(f.Code)
		if f.Grade == chart.GradeNeedsReason {
			code += "!"
		} else if f.Unchecked {
			code += "?"
		}
		for _, source := range f.Basis {
			code += "<" + string(source.Ref.ID)
		}
		out = append(out, code)
	}
	return found, strings.Join(out, " ")
}

func TestRulesReadTheChart(t *testing.T) {
	p := pharmacy{Site: stocked(t)}
	for text, want := range map[string]string{
		// Diseases
		"icd=J45.9 普萘洛尔":            "asthma!<icd",
		"history=哮喘20年@900 噻吗洛尔滴眼液": "asthma!<history",
		"history=否认哮喘史 普萘洛尔":        "",
		"history=母亲有哮喘 普萘洛尔":        "",
		"dx=胃溃疡伴出血@20 双氯芬酸":         "gut-bleeding!<dx",
		"dx=胃溃疡伴出血@20 双氯芬酸凝胶":       "",
		"dx=胃溃疡@20 阿司匹林":            "gut-bleeding!<dx",
		"dx=胃溃疡@800 阿司匹林":           "gut-bleeding<dx",
		"dx=G6PD缺乏症@2000 复方磺胺甲噁唑":   "g6pd!<dx",
		"dx=二度房室传导阻滞 美托洛尔":          "heart-block!<dx",
		"dx=三度房室传导阻滞，起搏器植入术后 美托洛尔":  "",
		// Laboratory results
		"egfr=9@20 二甲双胍":             "kidney!<egfr",
		"egfr=80@20 二甲双胍":            "",
		"二甲双胍":                       "egfr-unchecked?",
		"egfr=80@500 二甲双胍":           "egfr-unchecked?<egfr",
		"egfr=20@500 二甲双胍":           "kidney!<egfr egfr-unchecked?<egfr",
		"dx=慢性肾功能不全 二甲双胍":            "kidney!<dx",
		"dx=慢性肾功能不全 egfr=70@20 二甲双胍": "",
		"dx=尿毒症 egfr=70@200 二甲双胍":    "kidney!<dx",
		"dx=CKD2期 二甲双胍":              "egfr-unchecked?",
		"k=5.9@20 egfr=80 螺内酯":       "potassium-high!<k",
		"egfr=80 螺内酯":                "potassium-unchecked?",
		"k=5.9@200 依那普利":             "potassium-unchecked?<k",
		"依那普利 阿托伐他汀 阿司匹林":            "",
		"egfr=11@20 达比加群":            "kidney!<egfr",
		"alt=260 阿托伐他汀":              "liver!<alt",
		"plt=30 阿司匹林":                "platelets!<plt",
		"takes=依那普利 口服补液盐Ⅲ":          "",
		// Pregnancy
		"pregnant 依那普利": "pregnancy!<pregnant",
		"pregnant 叶酸":   "",
		// Interval, age band and course
		"阿仑膦酸钠/70/qd":                          "interval! weekly-only!",
		"阿仑膦酸钠/70/qw/28":                       "",
		"甘精胰岛素/10/tid":                         "interval!",
		"华法林/2.5/tid":                          "interval!",
		"days=1500 kg=16 阿奇霉素/160/qd/7":        "course!",
		"days=1500 kg=16 阿奇霉素/160/qd/3":        "",
		"days=1500 kg=17 孟鲁司特/10":              "dose-child-high!",
		"days=1500 孟鲁司特/4":                     "",
		"days=60 维生素D滴剂/400/qd/30":             "",
		"甘精胰岛素 门冬胰岛素":                          "",
		"甘精胰岛素 地特胰岛素":                          "class-twice!",
		"甘精胰岛素/44":                             "dose-high!",
		"established=甘精胰岛素/44 甘精胰岛素/46":        "",
		"established=甘精胰岛素/10 甘精胰岛素/44":        "dose-high!",
		"established=甘精胰岛素/44 甘精胰岛素/44/tid/28": "dose-high! interval!",
		// Herbs
		"pregnant 甲丸":       "pregnancy!<pregnant",
		"pregnant 桂枝茯苓胶囊":   "pregnancy!<pregnant",
		"pregnant 十滴水":      "pregnancy!<pregnant",
		"小活络丸 甲丸":           "ingredient-twice!",
		"通宣理肺丸 甲丸":          "herb-clash!",
		"通宣理肺丸 逍遥丸":         "",
		"乙丸":                "ingredient-unchecked?",
		"days=1500 柴胡注射液/1": "age-low! dose-child?",
		"days=1500 柴胡口服液/5": "dose-child?",
		// Severity, three drugs and properties
		"allergy=青霉素过敏性休克 头孢氨苄":       "allergy-near!",
		"allergy=青霉素皮疹 头孢氨苄":          "allergy-near",
		"takes=依那普利 takes=呋塞米 双氯芬酸":   "kidney-triple! diuretic-nsaid raas-nsaid",
		"takes=缬沙坦氢氯噻嗪 双氯芬酸":          "kidney-triple! diuretic-nsaid raas-nsaid",
		"takes=缬沙坦氢氯噻嗪 takes=双氯芬酸 叶酸": "",
		"takes=胺碘酮 诺氟沙星":              "qt-prolonged!",
		"秋水仙碱 阿奇霉素":                   "colchicine-raised!",
		"egfr=80 达比加群 takes=环孢素":      "antithrombotic-raised!",
		"outside=华法林钠片 双氯芬酸":          "anticoagulant-bleeding!<outside",
		"outside=双氯芬酸乳膏 华法林":          "",
		"outside=附子理中丸 通宣理肺丸":         "herb-clash!<outside",
		"outside=一种白色药片 叶酸":           "taking-unchecked?<outside",
	} {
		if _, got := p.run(t, tables(), text); got != want {
			t.Errorf("%s: %q, want %q", text, got, want)
		}
	}
}

func TestDuplicateNamesEverySharedSubstance(t *testing.T) {
	p := pharmacy{Site: stocked(t)}
	found, summary := p.run(t, tables(), "感冒灵颗粒 维C银翘片")
	if summary != "ingredient-twice!" || found[0].Args[0] != "对乙酰氨基酚、氯苯那敏、薄荷" {
		t.Errorf("%+v", found)
	}
}

func TestRuleSetIsAParameter(t *testing.T) {
	p := pharmacy{Site: stocked(t)}
	gel := p.chart(t, time.Time{}, "双氯芬酸凝胶").Lines[0].Medicine
	rows := append(BuiltinRules(),
		Rule{ID: "label.1", Drugs: "product:" + string(gel), Condition: "孕妇，K25-K28", Grade: "reason", Message: "禁用", Source: "说明书"})
	for i := range rows {
		if grade := map[string]string{"kidney.metformin": "off", "asthma.beta-blocker": "tell"}[rows[i].ID]; grade != "" {
			rows[i].Grade = grade
		}
	}
	a, faults := compileRules(rows)
	if len(faults) > 0 {
		t.Fatal(faults)
	}
	for text, want := range map[string]string{"二甲双胍": "", "dx=哮喘 普萘洛尔": "asthma<dx", "icd=K26.9 双氯芬酸凝胶": "label!<icd"} {
		if _, got := p.run(t, a, text); got != want {
			t.Errorf("%s: %q, want %q", text, got, want)
		}
	}
	if found, _ := p.run(t, a, "pregnant 双氯芬酸凝胶"); len(found) != 1 || found[0].Rule != "label.1" || found[0].Citation != "说明书" {
		t.Errorf("%+v", found)
	}
}
