package medicine

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
)

// pharmacy stores products with their ingredients as typed, as the first release did for names that it did not know.
type pharmacy struct {
	*caretest.Site
	count  int
	seeded []care.ID
}

func (p *pharmacy) stock(m chart.Medicine) chart.Dosage {
	p.count++
	id := care.ID("m" + strconv.Itoa(p.count))
	if m.Routes == nil {
		m.Routes = []string{"1"}
	}
	p.Seed(chart.MedicineKind.Ref(id), "", &m)
	return chart.Dosage{Medicine: id, Dose: "1", Often: "qd", Days: 3, Route: m.Routes[0]}
}

// prescribe reads "ingredient" or "ingredient/ATC", joined by +.
func (p *pharmacy) prescribe(names string) (out []chart.Dosage) {
	for _, name := range strings.Split(names, "+") {
		name, atc, _ := strings.Cut(name, "/")
		out = append(out, p.stock(chart.Medicine{Ingredients: []string{name}, Group: atc, Unit: "片"}))
	}
	return out
}

// judge gives the patient normal laboratory results.
func (p *pharmacy) judge(c chart.Course) (found []chart.Finding) {
	p.Look(func(r protocol.Reader) (err error) {
		today := func(value float64) chart.Measurement {
			return chart.Measurement{Value: value, Source: care.FactSource{At: r.Now()}}
		}
		c.Facts.EGFR, c.Facts.Potassium, c.Facts.ALT, c.Facts.Platelets = today(95), today(4.2), today(20), today(200)
		found, err = Judge(r, c)
		return err
	})
	return found
}

// codes marks findings that need a reason with !, and checks that were not made with ?. It leaves out the
// skin-test reminder that every penicillin gets.
func (p *pharmacy) codes(c chart.Course) string {
	var out []string
	for _, f := range p.judge(c) {
		code := string(f.Code)
		if code == "skin-test" {
			continue
		}
		if f.Grade == chart.GradeNeedsReason {
			code += "!"
		} else if f.Unchecked {
			code += "?"
		}
		out = append(out, code)
	}
	return strings.Join(out, " ")
}

var allergyCases = map[string]string{
	"allergy!": "芬必得>布洛芬 复方氨酚烷胺片>复方氨酚烷胺 红霉素>阿奇霉素 β-内酰胺类>阿莫西林 阿莫仙>阿莫西林 PG皮试(+)>阿莫西林 " +
		"青黴素>阿莫西林 双氯芬酸>布洛芬 非甾体抗炎药>布洛芬 安乃近>布洛芬 氟哌酸>左氧氟沙星 喹诺酮>奈诺沙星 甲硝唑>替硝唑 磺胺>塞来昔布 " +
		"磺胺>吲达帕胺 复方新诺明>甲氧苄啶 二甲双胍>盐酸二甲双胍/A10BA02 头孢、青霉素>阿莫西林 去痛片>阿司匹林 洁霉素>克林霉素 " +
		"卡马西平>苯妥英钠 感康>对乙酰氨基酚 示例牌>头孢克洛 苄丙酮香豆素>苄丙酮香豆素/B01AA03",
	"allergy-near":       "头孢>阿莫西林 青霉素>美罗培南 磺胺>格列齐特 头孢类抗生素>阿莫西林",
	"allergy-unchecked?": "某某灵>阿莫西林 有药物过敏史>阿莫西林",
	"": "花粉>阿莫西林 青霉素>阿奇霉素 否认青霉素过敏>阿莫西林 呋喃西林>阿莫西林 布洛芬>氨基葡萄糖 克林霉素>红霉素 " +
		"示例牌>布洛芬 青霉素类抗生素>阿奇霉素",
}

func TestAHerbalAllergyMakesAPatentMedicineNeedAReason(t *testing.T) {
	p := pharmacy{Site: stocked(t)}
	p.stock(chart.Medicine{Generic: "黄芪", Ingredients: []string{"黄芪"}})
	for c, want := range map[string]string{
		"黄芪>玉屏风颗粒": "formula-unchecked!", "黄芪>阿莫西林": "", "青霉素>玉屏风颗粒": "",
		"一种中药>玉屏风颗粒": "formula-unchecked! allergy-unchecked?", "否认中药过敏>玉屏风颗粒": "allergy-unchecked?",
	} {
		history, drug, _ := strings.Cut(c, ">")
		if got := p.codes(chart.Course{Allergies: []string{history}, Lines: p.prescribe(drug)}); got != want {
			t.Errorf("%s: %q, want %q", c, got, want)
		}
	}
}

func TestAllergyCoversNamesAndClasses(t *testing.T) {
	p := pharmacy{Site: stocked(t)}
	p.stock(chart.Medicine{Trade: "示例牌", Ingredients: []string{"cefalexin"}})
	for want, cases := range allergyCases {
		for _, c := range strings.Fields(cases) {
			history, drug, _ := strings.Cut(c, ">")
			if got := p.codes(chart.Course{Allergies: []string{history}, Lines: p.prescribe(drug)}); got != want {
				t.Errorf("%s: %q, want %q", c, got, want)
			}
		}
	}
}

func TestAllergyOrderNeverChangesAFinding(t *testing.T) {
	p, random := pharmacy{Site: stocked(t)}, rand.New(rand.NewPCG(2030, 1))
	histories := strings.Fields("青霉素 头孢 磺胺 芬必得 红霉素 花粉 某某灵 扑热息痛 格列齐特 β-内酰胺类 无 不详 否认青霉素过敏 头孢皮试阴性")
	drugs := p.prescribe("阿莫西林+头孢呋辛+布洛芬+对乙酰氨基酚+氢氯噻嗪+阿奇霉素")
	for range 150 {
		var entries []string
		for range 2 + random.IntN(4) {
			entries = append(entries, histories[random.IntN(len(histories))])
		}
		line := []chart.Dosage{drugs[random.IntN(len(drugs))]}
		want := p.judge(chart.Course{Allergies: entries, Lines: line})
		random.Shuffle(len(entries), reflect.Swapper(entries))
		course := chart.Course{Allergies: entries, Lines: line}
		if got := p.judge(course); !reflect.DeepEqual(got, want) {
			t.Fatalf("%q: %+v, in another order %+v", entries, got, want)
		}
		// An entry that raises the alert alone raises it in any company, also within one text.
		alone := slices.ContainsFunc(entries, func(e string) bool {
			return p.codes(chart.Course{Allergies: []string{e}, Lines: line}) == "allergy!"
		})
		joined := p.codes(chart.Course{Allergies: []string{strings.Join(entries, "，")}, Lines: line})
		if alone != strings.Contains(p.codes(course), "allergy!") || alone && !strings.Contains(joined, "allergy!") {
			t.Fatalf("%q: alone %v, together %q, in one text %q", entries, alone, p.codes(course), joined)
		}
	}
}

func TestDangerousPrescriptionsNeedAReason(t *testing.T) {
	p := pharmacy{Site: stocked(t)}
	for _, c := range []struct {
		course          chart.Course
		dangerous, fine string
	}{
		{chart.Course{}, "华法林钠/B01AA03+左氧氟沙星 苄丙酮香豆素/B01AA03+克拉霉素 华法林钠+华法林 盐酸二甲双胍+二甲双胍 " +
			"硫酸氢氯吡格雷+奥美拉唑 阿托伐他汀钙+克拉霉素 克拉霉素+秋水仙碱 克拉霉素+多潘立酮 克拉霉素+替格瑞洛 克拉霉素+胺碘酮 " +
			"克拉霉素+卡马西平 华法林+胺碘酮 碳酸锂+依那普利 碳酸锂+呋塞米 甲氧苄啶+依那普利 硝苯地平+克拉霉素 华法林+利伐沙班 螺内酯+氯化钾 " +
			"碳酸锂+布洛芬 泼尼松+布洛芬 甲氨蝶呤 消渴丸+格列齐特 藿香正气水+甲硝唑 曲马多+舍曲林 利福平+左炔诺孕酮 诺欣妥+依那普利",
			"氨氯地平+缬沙坦+二甲双胍+阿托伐他汀+阿司匹林 氯吡格雷+泮托拉唑 布洛芬+氨基葡萄糖 阿莫西林+克拉霉素+奥美拉唑+枸橼酸铋钾 " +
				"氯化钠+葡萄糖氯化钠"},
		{chart.Course{}, "单硝酸异山梨酯+他达拉非 倍他乐克+异搏定 非布司他+硫唑嘌呤 地高辛+可达龙 氨茶碱+环丙沙星 波立维+耐信 " +
			"艾司唑仑+曲马多 达比加群酯+双氯芬酸钠 辛伐他汀+伊曲康唑 厄贝沙坦+贝那普利 格列美脲+氟康唑 庆大霉素+速尿 " +
			"氨酚黄那敏+对乙酰氨基酚 华法林+去痛片 莫西沙星+胺碘酮 氯氮平+氯硝西泮 普罗帕酮+美托洛尔", "二甲双胍+阿卡波糖 氨溴索+头孢克洛"},
		{chart.Course{Pregnant: true}, "缬沙坦 瑞舒伐他汀钙 多西环素 病毒唑 米索前列醇 雷公藤多苷", "对乙酰氨基酚 左甲状腺素钠"},
		{chart.Course{Birth: "2029-01-01"}, "氟哌酸 土霉素 复方甘草片 胃复安 易蒙停 赖氨匹林", "蒙脱石"},
		{chart.Course{Pregnant: true}, "华法林钠 丙戊酸钠 利巴韦林 苯妥英 阿苯达唑 卡前列甲酯 利伐沙班 阿维A 麝香", "叶酸 阿莫西林 拉贝洛尔"},
		{chart.Course{Birth: "2029-01-01"}, "安乃近 尼美舒利 异丙嗪 安痛定 吡哌酸", "布洛芬 复方新诺明"},
		{chart.Course{Birth: "2029-12-01"}, "布洛芬 复方新诺明", "阿莫西林"},
	} {
		for cases, want := range map[string]bool{c.dangerous: true, c.fine: false} {
			for _, names := range strings.Fields(cases) {
				c.course.Lines = p.prescribe(names)
				for range 2 {
					if got := p.codes(c.course); strings.Contains(got, "!") != want {
						t.Errorf("%s: %q", names, got)
					}
					slices.Reverse(c.course.Lines)
				}
			}
		}
	}
	if got := p.codes(chart.Course{Lines: p.prescribe("布洛芬+小儿氨酚黄那敏")}); !strings.Contains(got, "two-antipyretics") {
		t.Errorf("two antipyretics: %q", got)
	}
}

func TestDosesAndGaps(t *testing.T) {
	p := pharmacy{Site: stocked(t)}
	tablet := func(ingredient, unit string, each protocol.Decimal) chart.Medicine {
		return chart.Medicine{Ingredients: []string{ingredient}, Form: "01", Unit: unit, Each: each, Usual: each, Often: "qd"}
	}
	amlodipine, paracetamol := tablet("amlodipine", "mg", "5"), tablet("paracetamol", "g", "0.5")
	paracetamol.Most = "2"
	syrup := chart.Medicine{Ingredients: []string{"ibuprofen"}, Unit: "ml", Strength: "100ml：2g"}
	pessary := chart.Medicine{Ingredients: []string{"carboprost"}, Routes: []string{"605"}}
	toddler := func(kg float64) chart.Course { return chart.Course{Birth: "2029-01-01", WeightKg: kg} }
	for i, c := range []struct {
		course      chart.Course
		medicine    chart.Medicine
		dose        protocol.Decimal
		often, want string
	}{
		{chart.Course{}, amlodipine, "1", "qd", "dose-indivisible!"},
		{chart.Course{}, amlodipine, "2.5", "qd", ""},
		{chart.Course{}, amlodipine, "10", "qd", ""},
		{chart.Course{}, amlodipine, "15", "qd", "dose-high!"},
		{chart.Course{}, tablet("lacidipine", "mg", "4"), "8", "qd", "dose-unchecked?"},
		{chart.Course{}, amlodipine, "50", "qd", "dose-high!"},
		{chart.Course{}, tablet("methotrexate", "mg", "2.5"), "2.5", "qw", ""},
		{chart.Course{}, tablet("某某草", "g", "1"), "1", "qd", "ingredient-unchecked?"},
		{toddler(0), paracetamol, "0.5", "qid", "dose-child-high! dose-child?"},
		{toddler(100), paracetamol, "0.5", "qid", "dose-child-high! dose-child?"},
		{toddler(10), paracetamol, "0.125", "qid", ""},
		{toddler(8), paracetamol, "0.25", "bid", "dose-child-high!"},
		{toddler(10), syrup, "4", "tid", ""},
		{toddler(10), syrup, "10", "tid", "dose-child-high!"},
		{toddler(10), amlodipine, "5", "qd", "dose-child-high! dose-child?"},
		{chart.Course{Pregnant: true}, pessary, "1", "st", "pregnancy!"},
		{chart.Course{PregnancyUnknown: true}, pessary, "1", "st", "pregnancy-unchecked?"},
		{chart.Course{Pregnant: true}, amlodipine, "5", "qd", "pregnancy-no-rule?"},
	} {
		line := p.stock(c.medicine)
		line.Dose, line.Often = c.dose, c.often
		c.course.Lines = []chart.Dosage{line}
		if got := p.codes(c.course); got != c.want {
			t.Errorf("case %d: %q, want %q", i, got, c.want)
		}
	}
}

func TestEntryResolvesSaltsWithoutATC(t *testing.T) {
	e := tablets()
	e.Ingredients = "盐酸二甲双胍、Warfarin sodium/阿莫西林克拉维酸钾"
	got := e.medicine(chart.Medicine{}).Ingredients
	if err := e.Check(); err != nil || strings.Join(got, " ") != "metformin warfarin amoxicillin clavulanic-acid" {
		t.Errorf("%v, %v", got, err)
	}
}
