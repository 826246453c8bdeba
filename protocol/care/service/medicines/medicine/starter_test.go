package medicine

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/medicine/starter"
	"xiangyi/protocol/clinical"
	"xiangyi/protocol/codec/pinyin"
)

func starterCounty(t *testing.T) (*caretest.World, *caretest.Site) {
	w, station := county(t)
	w.County().Do(writes, "medicine.approve-starter", WholeStarter())
	return w, station
}

// listed imports a product and approves it.
func listed(c *caretest.Site, p Product) care.ID {
	id := c.Do(writes, "medicine.import-product", p).About.ID
	c.Do(reviews, "medicine.accept", Reviewed{[]string{string(id) + "/1"}})
	return id
}

// shelved shows a reader's catalogue with more medicines, which saves a Change for each.
type shelved struct {
	protocol.Reader
	medicines map[care.ID]*chart.Medicine
}

func (s shelved) Get(ref protocol.Ref) (protocol.Record, error) {
	if ref.Kind != chart.KindMedicine || s.medicines[ref.ID] == nil {
		return s.Reader.Get(ref)
	}
	value, err := protocol.Encode(s.medicines[ref.ID])
	return protocol.Record{Ref: ref, Heads: []protocol.Head{{Write: protocol.Write{Ref: ref, Value: value}}}}, err
}

func TestEveryUsualDoseAndSetPassesTheSafetyRules(t *testing.T) {
	if len(starter.Generics()) < 300 || len(starter.Sets()) != 20 {
		t.Errorf("%d generics and %d sets", len(starter.Generics()), len(starter.Sets()))
	}
	w, _ := starterCounty(t)
	w.County().Look(func(r protocol.Reader) error {
		s, ids := shelved{r, map[care.ID]*chart.Medicine{}}, map[string]care.ID{}
		for _, g := range starter.Generics() {
			row := Product{Herb: g.Herb, Name: g.Names[0], Specification: g.Specification, Price: "10"}
			if g.Herb {
				row.PriceUnit = "kg"
			}
			p, err := readProduct(r, row)
			if err != nil {
				t.Errorf("%s: %+v", row.Name, err)
				continue
			}
			m := p.entry.medicine(chart.Medicine{})
			if p.doubts != nil || !known(&m) {
				t.Errorf("%s: unsure (%v), or %v is unknown", row.Name, p.doubts, m.Ingredients)
			}
			if !slices.ContainsFunc(m.Keys, func(key string) bool { return strings.HasPrefix(key, pinyin.Normal(m.Generic)) }) {
				t.Errorf("%s is not found by its name", m.Generic)
			}
			s.medicines[p.entry.ID], ids[row.Name] = &m, p.entry.ID
		}
		for id, m := range s.medicines {
			s.mustPass(t, m.Generic, chart.Dosage{Medicine: id, Dose: m.Usual, Route: m.Routes[0], Often: m.Often, Days: 3})
			singleUse := strings.Contains(m.Generic, "注射") && !strings.Contains(m.Generic, "胰岛素")
			if singleUse {
				whole := chart.Dosage{Medicine: id, Dose: m.Each, Route: m.Routes[0], Often: m.Often, Days: 3}
				s.mustPass(t, "one ampoule of "+m.Generic, whole)
			}
		}
		for _, set := range starter.Sets() {
			var lines []chart.Dosage
			for _, line := range set.Lines {
				id := ids[line.Names[0]]
				d, ok := line.DosageOf(id, s.medicines[id])
				if lines = append(lines, d); !ok {
					t.Errorf("%s: no product gives %v", set.Name, line)
				}
			}
			s.mustPass(t, set.Name, lines...)
		}
		return nil
	})
}

// mustPass judges lines for a healthy adult.
func (s shelved) mustPass(t *testing.T, name string, lines ...chart.Dosage) {
	course := chart.Course{Birth: "1990-01-01", Sex: "1", WeightKg: 60, Lines: lines}
	if lines[0].Route == "605" {
		course.Sex = "2"
	}
	s.prepare(&course)
	found, err := Judge(s, course)
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range found {
		if f.Grade >= chart.GradeNeedsReason {
			t.Errorf("%s: %s %s", name, f.Rule, fmt.Sprintf(f.Words, f.Args...))
		}
	}
}

// prepare gives each herb its handling, and drips an intravenous line slowly, in saline unless it is a bag itself.
func (s shelved) prepare(c *chart.Course) {
	for _, line := range c.Lines {
		handling := s.medicines[line.Medicine].Controlled().Handling
		c.Preparations = append(c.Preparations, chart.Preparation{Group: 1, Rate: 30, Handling: handling})
	}
	fluid := c.Lines[0]
	if fluid.Route != intravenous || s.medicines[fluid.Medicine].Form == formInfusion {
		return
	}
	for id, m := range s.medicines {
		if m.Generic == "氯化钠注射液" {
			fluid.Medicine, fluid.Dose = id, "500"
		}
	}
	c.Lines, c.Preparations = append(c.Lines, fluid), append(c.Preparations, c.Preparations[0])
}

func TestOnlyApprovedSetsAreOffered(t *testing.T) {
	w, station := county(t)
	c := w.County()
	row := Product{Name: "苯磺酸氨氯地平片", Specification: "0.005g*14片", Price: "6"}
	if page := caretest.Show[StarterPage](c, writes, "medicine.starter", nil); page.Approved != 0 {
		t.Errorf("a new county has approved %d rows", page.Approved)
	}
	c.Refused("edited", writes, "medicine.approve-starter", StarterChoice{Items: []string{"of-another-release"}})
	choice := WholeStarter()
	c.Do(writes, "medicine.approve-starter", choice)
	c.Refused("edited", reviews, "medicine.approve-starter", choice)
	id := listed(c, row)
	listed(c, Product{Name: "缬沙坦胶囊", Specification: "160mg*7粒", Price: "6"}) // cannot give 80 mg
	choice.Version, choice.Items = 1, slices.DeleteFunc(choice.Items, func(digest string) bool {
		return slices.ContainsFunc(starter.Sets(), func(s starter.Set) bool { return s.Digest == digest && s.Name == "高血压单药" })
	})
	c.Do(reviews, "medicine.approve-starter", choice)
	w.Settle()
	station.Cut()
	station.Look(func(r protocol.Reader) error {
		sets, err := SharedSets(r)
		if len(sets) != 1 || sets[0].Lines[0].Medicine != id || sets[0].Lines[0].Dose != "5" || len(sets[0].Missing) != 1 {
			t.Errorf("the station offers %+v", sets)
		}
		return err
	})
}

func TestAProductIsMatchedDoubtedOrRefused(t *testing.T) {
	w, _ := starterCounty(t)
	for row, want := range map[string]string{ // name, specification, price, its unit, usual dose; ?doubt or !refusal
		"(基)阿莫西林胶囊|250mg×12粒×2板|8.4||":    "阿莫西林 250mg × 24 粒 (0.25g/粒) 0.5 g 每天 3 次 口服 ¥8.40",
		"维生素C注射液|0.5g:2ml*10支|0.3125|支|":  "¥3.13",
		"布洛芬混悬液|100ml:4g|20|瓶|":           "(4000mg/瓶) 200 mg",
		"10%葡萄糖注射液|500ml|3|袋|":            "250 ml",
		"硝苯地平缓释片(II)|20mg*30片|9||":        "20 mg",
		"二甲双胍片|0.25g*48片|3||":             "?name",
		"氯雷他定糖浆|60ml:60mg|9||":            "?name",
		"叶酸片|5mg*100片|3||":                "?specification",
		"硫酸阿托品注射液|1ml:5mg*10支|9||":        "?specification",
		"硫酸阿托品注射液|2ml:1mg*10支|9||":        "(1mg/支) 0.5 mg",
		"复方丹参片|0.8g*30片|9||":              "?specification",
		"布洛芬混悬液|100mg/5ml|9||":            "?specification",
		"板蓝根颗粒|10g*20袋|9|包|":              "?priceUnit",
		"葡萄糖注射液|20ml:10g*5支|3||":          "?specification",
		"硝苯地平片|10mg*100片|3||":             "?name",
		"富马酸亚铁片|0.2g*60片|3||":             "?name",
		"阿莫东林胶囊|0.25g*24粒|3||":            "!ingredient-unknown",
		"阿莫西林|0.25g*24粒|3||":              "!form-unknown",
		"阿莫西林胶囊|0.25g|3||":                "!pack-missing",
		"阿莫西林胶囊|0.25*24|3||":              "!content-unknown",
		"阿莫西林胶囊|0.25g*24粒|300|箱|":         "!price-unit",
		"华法林钠片|2.5mg*60片|9||2.5mg":        "华法林 2.5mg × 60 片 2.5 mg",
		"华法林钠片|2.5mg*60片|9||1":            "!usual-unit",
		"头孢克肟片|0.1g*6片|9||0.1g":           "!antibiotic-unknown",
		"清开灵注射液|2ml*10支|9||2ml":           "!approval-missing",
		"0.9%氯化钠注射液(软袋)|100ml:0.9g|3|袋|":  "?name",
		"10%氯化钾注射液|10ml:1g*5支|3||":        "?name",
		"10%氯化钠注射液|10ml*5支|3||":           "?specification",
		"10%葡萄糖注射液|250ml:12.5g|3||":       "!strength-differs",
		"5%葡萄糖注射液|500ml:25g*30瓶/箱|2.9|瓶|": "500ml:25g × 1 瓶 (500ml/瓶)",
		"盐酸氨溴索口服溶液|5ml:30mg|15|瓶|":        "?specification",
		"盐酸氨溴索口服溶液|10ml:30mg*6支|15||":     "(30mg/支)",
		"硫酸沙丁胺醇气雾剂|14g:28mg*200揿|19||":    "!content-unknown",
		"卡托普利片|25mg*100片*10瓶|2.5|瓶|":      "?priceUnit",
		"卡托普利片|25mg*100片*1瓶|2.5|瓶|":       "¥2.50",
		"替硝唑片|0.5g*8片|0.3|最小单位|":          "¥2.40",
		"川芎|herb|68|g|":                   "?price",
		"陈皮|herb|0.05|kg|":                "?price",
		"石膏|herb|0.16|10g|":               "石膏 30 g ¥16.00/kg",
		"北芪|herb|86.5元/公斤||":              "黄芪 15 g ¥86.50/kg",
		"石膏|herb|0.016||":                 "?price",
		"石膏|herb|16||":                    "!price-unit",
		"生半夏|herb|90|kg|":                 "?name",
	} {
		f := strings.Split(row, "|")
		p := Product{Herb: f[1] == "herb", Name: f[0], Specification: f[1], Price: f[2], PriceUnit: f[3], Usual: f[4]}
		if p.Usual != "" {
			p.Often, p.Routes = "qd", []string{"1", "403"}
		}
		if code, refused := strings.CutPrefix(want, "!"); refused {
			w.County().Refused(protocol.Code(code), writes, "medicine.import-product", p)
			continue
		}
		preview := caretest.Show[chart.RowPreview](w.County(), writes, "medicine.preview-product", p)
		got := strings.Join(preview.Reading, " ")
		if preview.Doubt != nil {
			got = "?" + preview.Doubt.Field
		}
		if !strings.Contains(got, want) {
			t.Errorf("%s: %s, want %s", row, got, want)
		}
	}
}

func TestARowIsComparedWithItsOtherCellsAndTheCatalogue(t *testing.T) {
	w, _ := starterCounty(t)
	listed(w.County(), Product{Name: "氯雷他定片", Specification: "10mg*6片", Price: "6"})
	for _, c := range []struct {
		row            Product
		doubt, reading string // the doubt's field
	}{
		{Product{Name: "甲硝唑片", Form: "阴道泡腾片", Specification: "0.2g*14片", Price: "5"}, "form", "口服"},
		{Product{Name: "硝苯地平控释片", Form: "缓释片", Specification: "30mg*7片", Price: "5"}, "", "30 mg"},
		{Product{Name: "速效救心丸", Specification: "40mg*60粒*3瓶", Price: "19/瓶"}, "priceUnit", "¥57.00"},
		{Product{Name: "氯雷他定片", Specification: "10mg*6片", Price: "1"}, "price", "6.00"},
		{Product{Name: "氯雷他定片", Specification: "10mg*6片", Price: "9"}, "", "¥9.00"},
		{Product{Name: "叶酸片", Specification: "5mg*100片", Price: "0"}, "specification", "价格是 0"},
		{Product{Herb: true, Name: "白芍", Specification: "3g/袋", Price: "0.25", PriceUnit: "袋"}, "", "¥83.33/kg"},
		{Product{Herb: true, Name: "白术", Specification: "1kg/袋", Price: "120元/袋"}, "", "¥120.00/kg"},
	} {
		preview := caretest.Show[chart.RowPreview](w.County(), writes, "medicine.preview-product", c.row)
		doubt := ""
		if preview.Doubt != nil {
			doubt = preview.Doubt.Field
		}
		if doubt != c.doubt || !strings.Contains(strings.Join(preview.Reading, " "), c.reading) {
			t.Errorf("%+v: doubt about %q, read as %v", c.row, doubt, preview.Reading)
		}
	}
}

// A list may name a herb in one way, and the doctor in another.
func TestAllNamesOfAStarterHerbHaveOneStandardName(t *testing.T) {
	for _, g := range starter.Generics() {
		for _, name := range g.Names[1:] {
			if standard := clinical.Drugs().HerbName(name); g.Herb && standard != g.Names[0] {
				t.Errorf("%s stands for %q, want %s", name, standard, g.Names[0])
			}
		}
	}
}

func TestAnInsertIsReadInItsUsualWords(t *testing.T) {
	for text, want := range map[string]string{ // bans, cautions and what is unread
		"孕妇及2岁以下小儿禁用":      "[孕妇 2岁以下] [] []",
		"本品禁用于18周岁以下的儿童":   "[18岁以下] [] []",
		"哺乳期妇女不得使用；孕妇不宜服用": "[哺乳期妇女] [孕妇] []",
		"运动员或高血压患者慎用":      "[] [高血压] [运动员]",
		"孕妇不必禁用":           "[] [] [孕妇不必]",
		"孕妇可以使用":           "[] [] []",
	} {
		var c insertConditions
		c.read(text, false)
		if got := fmt.Sprint(c.bans, c.cautions, c.unread); got != want {
			t.Errorf("%s: %s, want %s", text, got, want)
		}
	}
}

func TestAnEntryIsAsStrictAsItsSubstanceUnlessItGivesAReason(t *testing.T) {
	w, _ := starterCounty(t)
	c := w.County()
	id := listed(c, Product{Name: "阿莫西林胶囊", Specification: "0.25g*24粒", Price: "8"})
	var e Entry
	c.Look(func(r protocol.Reader) error {
		m, _, err := chart.FindMedicine(r, id)
		if e = entryOf(id, &m); !m.SkinTest {
			t.Error("an imported penicillin needs no skin test")
		}
		return err
	})
	for reason, want := range map[string]int{"": 0, "说明书写明免皮试": 1} {
		e.SkinTest, e.Loosened = false, reason
		c.Do(writes, "medicine.enter", e)
		page := caretest.Show[DraftPage](c, reviews, "medicine.draft", Named{id})
		if len(page.Loosened.Rows) != want || len(page.Changes.Rows) != 2*want {
			t.Errorf("with the reason %q the reviewer sees %+v", reason, page)
		}
		if own := caretest.Show[DraftPage](c, writes, "medicine.draft", Named{id}); (own.Notice.Text == keptStrictWords) != (reason == "") {
			t.Errorf("with the reason %q the writer is told %q", reason, own.Notice.Text)
		}
	}
}

func TestALongOrMixedNameIsFoundWhole(t *testing.T) {
	w, _ := starterCounty(t)
	for name, specification := range map[string]string{
		"0.9%氯化钠注射液": "100ml", "维生素B12注射液": "1ml:0.5mg*10支", "盐酸左氧氟沙星氯化钠注射液": "100ml:0.5g",
	} {
		listed(w.County(), Product{Name: name, Specification: specification, Price: "3"})
		if got := found(t, w.County(), name); len(got) != 1 {
			t.Errorf("%s finds %v", name, got)
		}
	}
}

func TestAListRepricesATypedEntryAndRevivesNone(t *testing.T) {
	w, _ := county(t)
	c := w.County()
	c.Do(writes, "medicine.enter", tablets())
	c.Do(reviews, "medicine.accept", Reviewed{[]string{"metformin-500/1"}})
	row := Product{Name: "盐酸二甲双胍片", Specification: "500mg*20片", Price: "3.50"}
	c.Do(writes, "medicine.import-product", row)
	if page := caretest.Show[DraftPage](c, reviews, "medicine.draft", Named{"metformin-500"}); len(page.Changes.Rows) != 1 {
		t.Errorf("the list changes %+v", page.Changes.Rows)
	}
	c.Do(reviews, "medicine.withdraw", Withdrawal{Medicine: "metformin-500", Why: "有杂质", Recall: true})
	c.Refused("withdrawn", writes, "medicine.import-product", row)
}

func TestAnotherStrengthOrPackIsANewEntry(t *testing.T) {
	w, _ := county(t)
	c := w.County()
	c.Do(writes, "medicine.enter", tablets())
	c.Do(reviews, "medicine.accept", Reviewed{[]string{"metformin-500/1"}})
	for _, change := range []func(*Entry){
		func(e *Entry) { e.Pack = 10 }, func(e *Entry) { e.Strength = "0.25g" }, func(e *Entry) { e.Each = "0.25" },
		func(e *Entry) { e.Unit = "mg" }, func(e *Entry) { e.Piece = "板" },
	} {
		e := tablets()
		change(&e)
		c.Refused("product-changed", writes, "medicine.enter", e)
		e.ID = ""
		c.Do(reviews, "medicine.accept", Reviewed{[]string{string(c.Do(writes, "medicine.enter", e).About.ID) + "/1"}})
	}
	respelt := tablets()
	respelt.Strength = "500 mg"
	c.Do(writes, "medicine.enter", respelt)
}

func TestAPackSplitsByItsFormUnlessTheCatalogueSays(t *testing.T) {
	for row, want := range map[[3]string]bool{
		{"01", "片"}: true, {"23", "支"}: true, {"57", "揿"}: false, {"60", "粒"}: false, {"23", "ml"}: false,
		{"01", "片", chart.SplitNo}: false, {"60", "粒", chart.SplitYes}: true,
	} {
		if m := (chart.Medicine{Form: row[0], Piece: row[1], Split: row[2], Pack: 20}); m.Splittable() != want {
			t.Errorf("%v: want %v", row, want)
		}
	}
}

func TestAnInsertAddsTheConditionsThatRulesCanExpress(t *testing.T) {
	w, _ := starterCounty(t)
	c := w.County()
	id := listed(c, Product{Name: "板蓝根颗粒", Specification: "10g*20袋", Price: "9"})
	in := Insert{
		Name: "板蓝根颗粒", For: "治嗓子疼",
		Contraindications: "1.对本品过敏者禁用。2.孕妇及哺乳期妇女禁用，高血压患者慎用。3.脾胃虚寒者。",
		Precautions:       "忌烟酒。下列情况慎用：糖尿病。",
	}
	preview := caretest.Show[chart.RowPreview](c, writes, "medicine.preview-insert", in)
	if preview.Doubt == nil || preview.Doubt.Args[0] != "脾胃虚寒" {
		t.Errorf("the doubt is %+v", preview.Doubt)
	}
	c.Do(writes, "medicine.import-insert", in)
	c.Refused("in-review", reviews, "medicine.import-insert", Insert{Name: in.Name, Contraindications: "哮喘"})
	c.Do(reviews, actApproveRules, Decision{Edit: 1, Note: "已核对"})
	c.Do(reviews, "medicine.accept", Reviewed{[]string{string(id) + "/2"}})
	c.Look(func(r protocol.Reader) error {
		set, err := ruleSetInForce(r)
		if got := set.label(id); got != (Label{id, "孕妇；哺乳期妇女", "高血压；糖尿病"}) {
			t.Errorf("the label is %+v", got)
		}
		return err
	})
}

func TestResidentsReadTheWholeInsert(t *testing.T) {
	w, _ := starterCounty(t)
	c := w.County()
	id := listed(c, Product{Name: "板蓝根颗粒", Specification: "10g*20袋", Price: "9"})
	in := Insert{Name: "板蓝根颗粒", Text: strings.Repeat("药", maxInsertText+1)}
	c.Refused("too-long", writes, "medicine.import-insert", in)
	in.Text = strings.Repeat("【成份】\n", maxInsertText/5)
	c.Do(writes, "medicine.import-insert", in)
	c.Do(writes, "medicine.import-insert", Insert{Name: in.Name, For: "治嗓子疼"})
	station := w.Station("v01")
	w.Settle()
	if page := caretest.Show[LeafletPage](station, caretest.Resident("p1"), "medicine.leaflet", Named{id}); page.Insert != in.Text {
		t.Errorf("the page has %d bytes of %d", len(page.Insert), len(in.Text))
	}
	if !caretest.Show[chart.RowPreview](c, writes, "medicine.preview-insert", in).Unchanged {
		t.Error("the same text counts as a change")
	}
}
