package tables_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/medicine"
	"xiangyi/protocol/care/service/people/bulkimport"
	"xiangyi/protocol/codec/table"
)

var operator = caretest.Staff("o01", care.Operator)

// bring imports an export's workbooks as a host does. A refused row or a warning fails the test.
func (c *county) bring(dir string) {
	for _, name := range []string{"residents", "histories"} {
		files, err := filepath.Glob(filepath.Join(dir, "import", name+"-*.xlsx"))
		check(c.t, err)
		for _, file := range files {
			c.Advance(time.Minute)
			rows := readWorkbook(c.t, name, file)
			start := bulkimport.StartInput{Table: name, Digest: "00", Content: file, Rows: len(rows)}
			id := c.County().Do(operator, bulkimport.ActStart, start).About.ID
			batch := bulkimport.Batch{Import: id, Table: name, Rows: rows}
			for i, plan := range caretest.Show[[]bulkimport.Plan](c.County(), operator, bulkimport.ViewPlan, batch) {
				if plan.Why != nil || plan.Result == bulkimport.Disputed {
					c.t.Fatalf("%+v: %s %v", rows[i], plan.Result, plan.Why)
				}
				c.County().Do(operator, bulkimport.ActImportRow, bulkimport.RowInput{Import: id, Home: plan.Home, Row: rows[i]})
			}
			c.County().Do(operator, bulkimport.ActProgress, bulkimport.ProgressInput{Import: id, Phase: bulkimport.Running, Last: true})
			c.Settle()
		}
	}
}

func readWorkbook(t *testing.T, name, file string) (out []bulkimport.ListedRow) {
	raw, err := os.ReadFile(file)
	check(t, err)
	sheets, err := table.Read(raw)
	check(t, err)
	format, err := bulkimport.Named(name, care.Operator)
	check(t, err)
	rows := sheets[0].Rows
	heading, err := format.Find(rows)
	check(t, err)
	sheet, err := format.ResidentSheet(heading, rows[0].Cells)
	check(t, err)
	for _, e := range format.Entries(heading, rows) {
		check(t, e.Err)
		out = append(out, sheet.Row(&e))
		check(t, e.Err)
		if len(e.Warnings)+len(sheet.Unread) > 0 {
			t.Errorf("%v: warnings %v, unread columns %v", e.Cells, e.Warnings, sheet.Unread)
		}
	}
	return out
}

// chartOf is what a move to another county must keep.
type chartOf struct {
	person    care.Person
	warnings  []string // for each medicine of the catalogue
	protected []string
	problems  []string
}

// charts has each person by their name.
func (c *county) charts() map[string]chartOf {
	all := map[string]chartOf{}
	c.County().Look(func(stored protocol.Reader) error {
		r := c.County().Engine.ConnectorReader(stored)
		found, err := care.All(r, care.ResidentKind, care.ResidentsByRecent)
		check(c.t, err)
		for _, f := range found {
			all[f.Value.Name] = readChart(c.t, r, f.Ref.ID, f.Value)
		}
		return nil
	})
	return all
}

func readChart(t *testing.T, r protocol.Reader, id care.ID, person care.Person) chartOf {
	out := chartOf{person: person}
	facts, err := chart.FactsOf(r, services(), id)
	check(t, err)
	for product := range catalogue {
		course := facts.Course(id, &person)
		course.Lines = []chart.Dosage{{Medicine: care.ID(product), Dose: "5", Route: "1", Often: "qd", Days: 3}}
		findings, err := medicine.Judge(r, course)
		check(t, err)
		for _, f := range findings {
			out.warnings = append(out.warnings, fmt.Sprintf("%s:%s:%s:%d", product, f.Code, f.Rule, f.Grade))
		}
	}
	for _, e := range facts.Summary.Entries() {
		if e.Protected && e.Holds() {
			out.protected = append(out.protected, e.Name)
		}
	}
	chronic, other := facts.Summary.Problems()
	for _, e := range slices.Concat(chronic, other) {
		out.problems = append(out.problems, e.Name+" "+e.Code)
	}
	for _, list := range [][]string{out.warnings, out.protected, out.problems} {
		slices.Sort(list)
	}
	return out
}

// decide gives a status to the summary's entry with a name.
func (c *county) decide(person care.ID, name, status string) {
	var handle string
	c.station.Look(func(r protocol.Reader) error {
		s, err := chart.SummaryOf(r, person)
		for _, e := range s.Entries() {
			if e.Name == name {
				handle = e.Handle()
			}
		}
		return err
	})
	c.do("record.decide", form{"person": person, "entry": handle, "status": status, "why": "已核实"})
}

func (c *county) takes(person care.ID, name string) protocol.Ref {
	return c.do("taking.note", form{"person": person, "name": name, "dose": 5, "often": "qd", "outside": name == "祖传药酒"})
}

// histories gives each patient a history, and names a warning that it must cause, or with ! must not.
var histories = []struct {
	name, warning string
	record        func(c *county, person care.ID)
}{
	{"何既往", "", func(c *county, p care.ID) {
		c.do("record.write", visit(p, "急性上呼吸道感染", "J06.9", "无")) // it leaves the problem list with time
		c.do("record.write", visit(p, "急性心肌梗死", "I21.9", "无"))
		c.Advance(2 * 365 * 24 * time.Hour)
	}},
	{"何休克", "cefalexin:allergy-near::2", func(c *county, p care.ID) {
		c.do("record.state-allergy", form{"person": p, "allergen": "青霉素", "severe": true})
	}},
	{"何皮疹", "cefalexin:allergy-near::1", func(c *county, p care.ID) {
		c.do("record.write", visit(p, "高血压", "I10.x00", "青霉素（皮疹）；布洛芬过敏"))
	}},
	{"何不识", "allergy-unchecked", func(c *county, p care.ID) {
		c.do("record.state-allergy", form{"person": p, "allergen": "=一种黄色小药片"})
	}},
	{"何无敏", "!allergy", func(c *county, p care.ID) { c.do("record.write", visit(p, "头晕", "", "否认药物过敏史")) }},
	{"何排除", "!allergy", func(c *county, p care.ID) {
		c.do("record.state-allergy", form{"person": p, "allergen": "青霉素"})
		c.decide(p, "青霉素", "refuted")
	}},
	{"何作废", "!propranolol:asthma", func(c *county, p care.ID) {
		note := c.do("record.write", visit(p, "支气管哮喘", "J45.9", "无"))
		c.do("correction.withdraw", form{"kind": note.Kind, "id": note.ID, "reason": "duplicate"})
	}},
	{"何已愈", "ibuprofen:gut-bleeding", func(c *county, p care.ID) {
		c.do("record.write", visit(p, "胃溃疡", "K25.9", "无"))
		c.decide(p, "胃溃疡", "resolved")
	}},
	{"何保护", "propranolol:asthma", func(c *county, p care.ID) {
		marked := visit(p, "支气管哮喘", "J45.9", "无")
		marked.Protected = true
		c.do("record.write", marked)
		c.do("record.write", visit(p, "精神分裂症", "F20.9", "无"))
		c.do("record.write", visit(p, "2型糖尿病", "E11.9", "无"))
	}},
	{"何抗凝", "ibuprofen:anticoagulant-bleeding", func(c *county, p care.ID) {
		c.takes(p, "华法林钠片")
		c.takes(p, "苯磺酸氨氯地平片")
		c.takes(p, "祖传药酒")
	}},
	{"何成药", "omeprazole:clopidogrel-omeprazole", func(c *county, p care.ID) { c.takes(p, "示例牌护心片") }},
	{"何停药", "!anticoagulant-bleeding", func(c *county, p care.ID) {
		c.do("taking.stop", form{"taking": c.takes(p, "华法林钠片").ID, "why": "疗程结束"})
	}},
}

func TestAnotherCountyGivesTheSameWarnings(t *testing.T) {
	old := newCounty(t, "v01")
	for _, h := range histories {
		p := old.man(h.name)
		if h.name == "何皮疹" {
			p.Document, p.Birth, p.BirthEstimate = care.Document{}, "1950-07-01", "1950"
		}
		h.record(old, old.register(p))
	}
	moved := newCounty(t, "v07")
	moved.At(old.Now())
	moved.bring(old.export())
	before, after := old.charts(), moved.charts()
	for _, h := range histories {
		was, is := before[h.name], after[h.name]
		warning, absent := strings.CutPrefix(h.warning, "!")
		if strings.Contains(strings.Join(was.warnings, " "), warning) == absent {
			t.Errorf("%s: want %s among %v", h.name, h.warning, was.warnings)
		}
		for what, lists := range map[string][2][]string{
			"warnings":  {was.warnings, is.warnings},
			"protected": {was.protected, is.protected},
			"problems":  {was.problems, is.problems},
		} {
			if !slices.Equal(lists[0], lists[1]) {
				t.Errorf("%s: %s were\n%v\nand are\n%v", h.name, what, lists[0], lists[1])
			}
		}
	}
	if got := after["何保护"].protected; !slices.Equal(got, []string{"支气管哮喘", "精神分裂症"}) {
		t.Errorf("protected after the import: %v", got)
	}
}

func TestAnotherCountyGetsTheDetailsOfTheLiving(t *testing.T) {
	old := newCounty(t, "v01")
	want := old.man("何示福")
	want.Phone, want.Landline, want.Address, want.Household, want.Group = "13800138003", "06638123456", "=青石村1号", "007", "三组"
	want.RecordNumber, want.InsuranceType = "99010100100100001", "城乡居民医保"
	want.Contract, want.ContractUntil = "signed", "2030-12-31"
	old.register(want)
	old.do("identity.death", form{"person": old.register(old.man("何已故")), "date": old.Now().In(care.Zone).Format(time.DateOnly)})
	moved := newCounty(t, "v07")
	moved.bring(old.export())
	all := moved.charts()
	got := all["何示福"].person
	want.Home, want.Imported = "v07", true
	want.Keys, want.Given, want.Last4, want.Registered = got.Keys, got.Given, got.Last4, got.Registered
	want.Vouched, want.Notices = got.Vouched, got.Notices
	if len(all) != 1 || fmt.Sprint(got) != fmt.Sprint(want) {
		t.Errorf("%d residents; got\n%+v\nwant\n%+v", len(all), got, want)
	}
}

func TestAnotherCountyAsksAboutANamesakeWithoutDocument(t *testing.T) {
	old, moved := newCounty(t, "v01"), newCounty(t, "v07")
	holder := old.man("何示福")
	old.register(holder)
	moved.bring(old.export())
	namesake := holder
	namesake.Document = care.Document{}
	old.do("record.state-allergy", form{"person": old.register(namesake), "allergen": "青霉素"})
	dir := old.export()
	rows := readWorkbook(t, "histories", filepath.Join(dir, "import", "histories-1.xlsx"))
	batch := bulkimport.Batch{Table: "histories", Rows: rows}
	plans := caretest.Show[[]bulkimport.Plan](moved.County(), operator, bulkimport.ViewPlan, batch)
	if len(plans) != 1 || plans[0].Result != bulkimport.Disputed {
		t.Errorf("the namesake's allergy is planned as %+v", plans)
	}
}
