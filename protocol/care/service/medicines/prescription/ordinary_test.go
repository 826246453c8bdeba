package prescription_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/medicine"
	"xiangyi/protocol/care/service/medicines/medicine/starter"
	. "xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
	"xiangyi/protocol/clinical"
	"xiangyi/protocol/codec/drugspec"
)

// ordinaryRow is an appropriate prescription, as a line of a JSONL file. The rows are model-written and model-labelled.
type ordinaryRow struct {
	ID                    any
	Sex, Diagnosis, ICD10 string
	AgeYears              float64 `json:"age_years"`
	WeightKg              float64 `json:"weight_kg"`
	Problems, Current     []string
	Lines                 []ordinaryLine
}

type ordinaryLine struct {
	Product, Strength, Unit, Frequency, Route string
	Dose                                      float64
	Days                                      int
	Group                                     any
}

// What the rows leave out.
const (
	lastSupplyDays = 28
	adultDrops     = 30 // a minute
	childDrops     = 20
)

var ordinaryRoutes = map[string]string{
	"口服": "1", "静脉滴注": rx.Intravenous, "肌内注射": rx.Intramuscular, "外用": "612", "滴眼": "607", "吸入": "5", "舌下含服": "3", "皮下注射": "401",
}

// ordinaryBench is a county that imports each product from the starter formulary when a row first names it.
type ordinaryBench struct {
	*Village
	desk     *safety.Checker
	products map[string]care.ID
}

func newOrdinaryBench(t *testing.T) *ordinaryBench {
	b := &ordinaryBench{NewVillage(t), &safety.Checker{Judge: medicine.Judge}, map[string]care.ID{}}
	b.County.Do(Pharmacist, "medicine.approve-starter", medicine.WholeStarter())
	return b
}

// product is empty if the starter formulary lacks it. A strength that cannot be imported gives way to the starter's.
func (b *ordinaryBench) product(name, strength string) care.ID {
	g, _ := starter.Match(name, "", strength)
	if g == nil {
		return ""
	}
	key := name + strength
	for _, p := range []medicine.Product{
		{Name: name, Specification: strength + "*10" + starter.FormOf(name).Piece, Price: "10"},
		{Name: g.Names[0], Specification: g.Specification, Price: "10"},
	} {
		if b.products[key] != "" || p.Specification[0] == '*' {
			continue
		}
		done, err := b.County.Try(Pharmacist, "medicine.import-product", p)
		if err != nil {
			b.T.Logf("%s %s is not imported: %v", p.Name, p.Specification, err)
			continue
		}
		if done.About.ID == "" { // another spelling of it is in the catalogue
			b.products[key] = b.products[p.Name+p.Specification]
			continue
		}
		b.products[key], b.products[p.Name+p.Specification] = done.About.ID, done.About.ID
		b.County.Do(secondPharmacist, "medicine.accept", medicine.Reviewed{Drafts: []string{string(done.About.ID) + "/1"}})
	}
	return b.products[key]
}

var secondPharmacist = protocol.Actor{ID: "y02", Role: care.Pharmacist, Method: care.ByPassword, Assurance: 2, Terminal: "portal"}

func (b *ordinaryBench) entry(id care.ID) (m chart.Medicine) {
	b.County.Look(func(r protocol.Reader) (err error) {
		m, _, err = chart.FindMedicine(r, id)
		return err
	})
	return m
}

// dose converts a line's dose to the entry's unit. 适量, and what is no measure of a local medicine, is the usual dose.
func (l *ordinaryLine) dose(m *chart.Medicine) (protocol.Decimal, bool) {
	decimal := func(n float64) protocol.Decimal { return protocol.Decimal(strconv.FormatFloat(n, 'g', 9, 64)) }
	in := func(text, unit string) float64 {
		amounts, _ := drugspec.Amounts(text)
		for _, a := range amounts {
			if n, ok := a.In(unit); ok {
				return n
			}
		}
		return 0
	}
	each, _ := m.Each.Float()
	typed := fmt.Sprint(l.Dose, l.Unit)
	switch perPiece := in(m.Strength, l.Unit); {
	case l.Unit == m.Unit:
		return decimal(l.Dose), true
	case in(typed, m.Unit) > 0:
		return decimal(in(typed, m.Unit)), true
	case l.Unit == "适量", m.Piece == "揿", m.Piece == "吸", m.Unit == "滴":
		return m.Usual, true
	case strings.Contains("片粒袋支", l.Unit):
		return decimal(l.Dose * each), true
	case perPiece > 0:
		return decimal(l.Dose / perPiece * each), true
	}
	return "", false
}

func (b *ordinaryBench) line(row *ordinaryRow, l *ordinaryLine) (chart.PrescriptionLine, bool) {
	id := b.product(l.Product, l.Strength)
	if id == "" {
		return chart.PrescriptionLine{}, false
	}
	m := b.entry(id)
	dose, ok := l.dose(&m)
	if !ok {
		b.T.Errorf("%v: %v %s of %s is no dose in %s", row.ID, l.Dose, l.Unit, l.Product, m.Unit)
	}
	d := chart.Dosage{Medicine: id, Dose: dose, Route: ordinaryRoutes[l.Route], Often: l.Frequency, Days: l.Days}
	switch d.Often {
	case "qn":
		d.Often = "hs"
	case "prn":
		d.Often, d.AsNeeded = m.Often, true
	}
	if l.Route == "外用" && (m.Routes[0] == "2" || m.Routes[0][0] == '6') { // the rows have one word for all of these
		d.Route = m.Routes[0]
	}
	line := rx.NewLine(&m, d)
	if d.Route == rx.Intravenous {
		line.Group = 1 + slices.IndexFunc(row.Lines, func(first ordinaryLine) bool { return first.Group == l.Group })
		if line.Rate = adultDrops; row.AgeYears < 14 {
			line.Rate = childDrops
		}
	}
	return line, true
}

func sameSubstances(a, b string) bool {
	first := clinical.Drugs().Lookup(starter.Stem(a))
	return len(first) > 0 && slices.Equal(first, clinical.Drugs().Lookup(starter.Stem(b)))
}

// renew makes a line the ticked renewal of a signed one.
func (b *ordinaryBench) renew(c *rx.Case, l *chart.PrescriptionLine) chart.Dosage {
	earlier, was := c.Prescription, *l
	was.Days = lastSupplyDays
	earlier.Lines, l.From = []chart.PrescriptionLine{was}, c.Person+"-"+l.Medicine
	b.County.Seed(chart.PrescriptionKind.Ref(l.From), c.Person, &earlier)
	review := medicationrequest.Review{Person: c.Person, State: medicationrequest.Good}
	b.County.Look(func(r protocol.Reader) error {
		rec, err := r.Get(chart.PrescriptionKind.Ref(l.From))
		review.Revision = rec.Head().String()
		return err
	})
	b.County.Seed(medicationrequest.ReviewKind.Ref(l.From), c.Person, &review)
	return was.Dosage
}

// interruptions lists what would ask for a reason or refuse. listed is false if a product is not in the starter formulary.
func (b *ordinaryBench) interruptions(row *ordinaryRow) (causes []string, listed bool) {
	c := rx.Case{Prescription: chart.Prescription{Person: care.ID(fmt.Sprint("p-", row.ID)), At: b.Now(), Diagnosis: row.Diagnosis, Code: row.ICD10}}
	who := care.Person{Name: "示例", Sex: "1", Birth: b.Now().AddDate(0, -int(row.AgeYears*12), -7).Format("2006-01-02")}
	if clinical.ParseSex(row.Sex) == clinical.Female || strings.EqualFold(row.Sex, "f") {
		who.Sex = "2"
	}
	b.County.Seed(care.ResidentKind.Ref(c.Person), c.Person, &who)
	var facts chart.PatientFacts
	others := slices.Clone(row.Current)
	listed = true
	for i := range row.Lines {
		l, found := b.line(row, &row.Lines[i])
		same := func(name string) bool {
			return name == row.Lines[i].Product || sameSubstances(name, row.Lines[i].Product)
		}
		if listed = listed && found; !found {
			continue
		}
		if slices.ContainsFunc(others, same) {
			others = slices.DeleteFunc(others, same)
			facts.Established = append(facts.Established, b.renew(&c, &l))
		}
		c.Lines = append(c.Lines, l)
	}
	var taking []care.ID
	for _, name := range others { // the rows give no dose for these
		if id := b.product(name, ""); id != "" {
			taking, facts.Established = append(taking, id), append(facts.Established, chart.Dosage{Medicine: id, Days: lastSupplyDays})
			continue
		}
		source := care.FactSource{Ref: protocol.Ref{ID: care.ID(name)}}
		facts.Outside = append(facts.Outside, chart.OutsideMedicine{Name: name, Substances: clinical.Drugs().Lookup(name), Source: source})
	}
	for _, code := range row.Problems {
		facts.Problems = append(facts.Problems, chart.Problem{Code: code, Source: care.FactSource{At: b.Now().AddDate(0, 0, -lastSupplyDays)}})
	}
	b.County.Look(func(r protocol.Reader) error {
		check, err := b.desk.Load(r, &c)
		if err != nil {
			return err
		}
		course := &check.Course
		course.WeightKg, course.Facts.Established, course.Facts.Outside = row.WeightKg, facts.Established, facts.Outside
		course.Facts.Continuing = facts.Established
		course.Taking, course.Facts.Problems = taking, append(course.Facts.Problems, facts.Problems...)
		if err := check.Run(r); err != nil {
			return err
		}
		for _, f := range check.Found {
			if f.Grade >= chart.GradeNeedsReason {
				causes = append(causes, cmp.Or(f.Rule, string(f.Code))+" "+c.Lines[f.Lines[0]].Name+" "+fmt.Sprintf(f.Words, f.Args...))
			}
		}
		long, err := ExcessOf(r, &c, nil)
		for _, e := range long {
			causes = append(causes, "over-7-days "+e.About+" "+fmt.Sprintf(e.Words, e.Args...))
		}
		return err
	})
	return causes, listed
}

// With -v it prints each interruption, and the shares. The ceilings are the counts in the manual.
func TestOrdinaryPrescriptionsSeldomInterrupt(t *testing.T) {
	b := newOrdinaryBench(t)
	for _, set := range []struct {
		file    string
		ceiling int
	}{
		{"ordinary_development.jsonl", 2},
		{"ordinary_blind.jsonl", 5},
	} {
		text, err := os.ReadFile("testdata/" + set.file)
		if err != nil {
			t.Fatal(err)
		}
		all, stopped, byCause := map[bool]int{}, map[bool]int{}, map[string]int{}
		for line := range strings.Lines(string(text)) {
			if line = strings.TrimSpace(line); line == "" || line[0] == '#' {
				continue
			}
			var row ordinaryRow
			if err := json.Unmarshal([]byte(line), &row); err != nil {
				t.Fatal(err)
			}
			causes, listed := b.interruptions(&row)
			if all[listed]++; len(causes) == 0 {
				continue
			}
			stopped[listed]++
			byCause[strings.Fields(causes[0])[0]]++
			t.Logf("%v %s (all listed: %v): %s", row.ID, row.Diagnosis, listed, strings.Join(causes, "; "))
		}
		for _, cause := range slices.Sorted(maps.Keys(byCause)) {
			t.Logf("first cause %s: %d", cause, byCause[cause])
		}
		t.Logf("%s: %d of %d interrupt, and %d of %d with an unlisted product", set.file, stopped[true], all[true], stopped[false], all[false])
		if total := stopped[true] + stopped[false]; total > set.ceiling || all[true] == 0 {
			t.Errorf("%s: %d interrupt, want at most %d", set.file, total, set.ceiling)
		}
	}
}
