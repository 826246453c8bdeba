package prescription_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/go-json-experiment/json"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/service/medicines/medicine"
	"xiangyi/protocol/care/service/medicines/medicine/starter"
	. "xiangyi/protocol/care/service/medicines/prescription"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
	"xiangyi/protocol/clinical"
)

// starterCatalogue is a county with one product of each starter medicine, imported as a pharmacist does it.
type starterCatalogue struct {
	*caretest.Site
	products map[string]chart.Medicine // by starter.Generic.Digest
}

func newStarterCatalogue(t *testing.T) *starterCatalogue {
	form := care.Service{Name: "prescription", Views: []care.View{MedicineSuggestions()}}
	for _, kind := range []protocol.Kind{care.KindDossier, care.KindDossierPolicy} {
		spec := protocol.KindSpec{Kind: kind, Class: protocol.ClassPublic, Retention: protocol.RetainClinical}
		form.Kinds = append(form.Kinds, care.Kind{KindSpec: spec})
	}
	c := &starterCatalogue{caretest.New(t, medicine.Service(), form).County(), map[string]chart.Medicine{}}
	reviewer := Pharmacist
	reviewer.ID = "y02"
	c.Do(Pharmacist, "medicine.approve-starter", medicine.WholeStarter())
	for _, g := range starter.Generics() {
		if g.Herb {
			continue
		}
		product := medicine.Product{Name: g.Names[0], Specification: g.Specification, Price: "10"}
		id := c.Do(Pharmacist, "medicine.import-product", product).About.ID
		c.Do(reviewer, "medicine.accept", medicine.Reviewed{Drafts: []string{string(id) + "/1"}})
		c.Look(func(r protocol.Reader) (err error) {
			c.products[g.Digest], _, err = chart.FindMedicine(r, id)
			return err
		})
	}
	return c
}

func (c *starterCatalogue) options(t *testing.T, in OptionsInput) (out []care.Suggestion) {
	t.Helper()
	if err := json.Unmarshal(caretest.Show[care.File](c.Site, Paediatric, "prescription.options", in).Data, &out); err != nil {
		t.Fatal(err)
	}
	return out
}

// product finds the one with a generic name, also under another salt or a related form.
func (c *starterCatalogue) product(name, strength string) (chart.Medicine, bool) {
	g, _ := starter.Match(name, "", strength)
	if g == nil || g.Herb {
		return chart.Medicine{}, false
	}
	return c.products[g.Digest], true
}

// labelledSets runs a test for each testdata/typed/<kind>*.tsv, whose first row is a heading. A development set must
// be met whole; any other may miss 5 %.
func labelledSets(t *testing.T, kind string, columns int, test func(t *testing.T, rows [][]string) (right, of int)) {
	files, err := filepath.Glob("testdata/typed/" + kind + "*.tsv")
	if err != nil || len(files) == 0 {
		t.Fatalf("no sets of %s: %v", kind, err)
	}
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			text, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			var rows [][]string
			for line := range strings.Lines(string(text)) {
				if line = strings.TrimRight(line, "\r\n"); line != "" && line[0] != '#' {
					rows = append(rows, append(strings.Split(line, "\t"), make([]string, columns)...))
				}
			}
			right, of := test(t, rows[1:])
			t.Logf("%d of %d are right", right, of)
			if right*100 < of*95 || right < of && strings.Contains(file, "development") {
				t.Error("too many misses")
			}
		})
	}
}

// Columns: typed, right products (| between), substances (+ between), kind. The kind "sure" must be preselected, and
// "doubtful" must not.
func TestTypedNames(t *testing.T) {
	c := newStarterCatalogue(t)
	byLabel := map[string]chart.Medicine{}
	for _, m := range c.products {
		byLabel[m.Generic+" "+m.Strength] = m
	}
	labelledSets(t, "names", 4, func(t *testing.T, rows [][]string) (right, listed int) {
		preselected := 0
		for _, row := range rows {
			typed, substances, kind := row[0], row[2], row[3]
			var wanted []string
			for name := range strings.SplitSeq(row[1], "|") {
				if m, found := c.product(name, ""); found {
					wanted = append(wanted, m.Generic+" "+m.Strength)
					continue
				}
				for label, m := range byLabel { // a name without a dosage form stands for any form
					if strings.Contains(m.Generic, name) && consistsOf(m, substances) {
						wanted = append(wanted, label)
					}
				}
			}
			first, sure := "", false
			if found := c.options(t, OptionsInput{SearchText: care.SearchText{Q: typed}}); len(found) > 0 {
				first, sure = found[0].Label, found[0].Values["doubtful"] == ""
			}
			if strings.HasSuffix(first, " 复方") {
				t.Errorf("the label %q shows the placeholder for a strength", first)
			}
			if _, compound := byLabel[first+" 复方"]; compound {
				first += " 复方"
			}
			isRight := slices.Contains(wanted, first)
			if sure && !isRight && !consistsOf(byLabel[first], substances) {
				t.Errorf("%s preselects another substance: %s, want %s", typed, first, row[1])
			}
			if kind == "sure" && !sure || kind == "doubtful" && sure {
				t.Errorf("%s gives %q, preselected: %v", typed, first, sure)
			}
			if wanted == nil {
				t.Logf("not listed: %s (%s) gives %q, preselected: %v", typed, row[1], first, sure)
				continue
			}
			listed++
			switch {
			case !isRight:
				t.Logf("miss: %s (%s) gives %q, want %s", typed, kind, first, row[1])
			case sure:
				right, preselected = right+1, preselected+1
			default:
				right++
			}
		}
		t.Logf("%d rows, %d not listed, %d right and preselected", len(rows), len(rows)-listed, preselected)
		return right, listed
	})
}

func consistsOf(m chart.Medicine, substances string) bool {
	var codes []string
	if substances != "" && clinical.Drugs().Lookup(substances) == nil && strings.HasPrefix(m.Generic, substances) {
		return true // a patent medicine or mixture, labelled by its name
	}
	for name := range strings.SplitSeq(substances, "+") {
		codes = append(codes, clinical.Drugs().Lookup(name)...)
	}
	return len(codes) > 0 && slices.Equal(slices.Sorted(slices.Values(codes)), slices.Sorted(slices.Values(m.Ingredients)))
}

func TestSearchNeverPreselectsWhatOnlyContainsTheName(t *testing.T) {
	v := Clinic(t)
	for i, name := range []string{"氨氯地平贝那普利片", "醋酸泼尼松龙片", "维生素B12片", "硝酸甘油片", "乳酸锌片", "10%氯化钠注射液"} {
		v.County.Seed(chart.MedicineKind.Ref(care.ID(fmt.Sprint("m", i))), "", &chart.Medicine{Generic: name}) // without stored keys
	}
	v.Settle()
	for typed, want := range map[string]string{
		"氨氯地平贝": "sure", "贝那普利": "doubtful", "泼尼松": "doubtful", "强的松": "doubtful", "pns": "doubtful", "强的松龙": "sure",
		"维生素B1": "doubtful", "VB12": "sure", "甘油": "doubtful", "乳酸钙": "none", "NS": "doubtful", "10%氯化钠": "sure",
	} {
		answer := string(caretest.Show[care.File](v.V01, Doctor, "prescription.options", care.SearchText{Q: typed}).Data)
		got := "none"
		if strings.Contains(answer, "doubtful") {
			got = "doubtful"
		} else if strings.Contains(answer, "label") {
			got = "sure"
		}
		if got != want {
			t.Errorf("%s is %s, want %s: %s", typed, got, want, answer)
		}
	}
}

func TestSearchPreselectsTheStockedProductUnlessAnotherIsNamed(t *testing.T) {
	v := Clinic(t)
	for id, name := range map[care.ID]string{"a": "头孢克洛片", "b": "头孢克洛胶囊"} {
		m := chart.Medicine{Generic: name, Strength: "0.25g", Pack: 12, Ingredients: []string{"cefaclor"}, Routes: []string{"1"}}
		v.County.Seed(chart.MedicineKind.Ref(id), "", &m)
	}
	v.Settle()
	first := func(typed string) string {
		var out []care.Suggestion
		answer := caretest.Show[care.File](v.V01, Doctor, "prescription.options", care.SearchText{Q: typed})
		if err := json.Unmarshal(answer.Data, &out); err != nil {
			t.Fatal(err)
		}
		return out[0].Label + out[0].Values["doubtful"]
	}
	if got := first("头孢克洛"); got != "头孢克洛片 0.25g" {
		t.Fatalf("without stock, the first is %s", got)
	}
	lot := medicationdispense.Lot{Batch: "B1", Expires: v.Now().AddDate(1, 0, 0).Format("2006-01-02"), Packs: 5}
	v.V01.Do(Doctor, "prescription.stock-in", StockDelivery{StockIn: StockIn{Place: "v01", Medicine: "b", Lot: lot}})
	for typed, want := range map[string]string{"头孢克洛": "头孢克洛胶囊 0.25g", "头孢克洛片": "头孢克洛片 0.25g"} {
		if got := first(typed); got != want {
			t.Errorf("%s preselects %s, want %s", typed, got, want)
		}
	}
}

func TestTheWordForPlasterListsPlastersAndPreselectsNone(t *testing.T) {
	c := newStarterCatalogue(t)
	for _, typed := range []string{"膏药", "gaoyao"} {
		found := c.options(t, OptionsInput{SearchText: care.SearchText{Q: typed}})
		for name, want := range map[string]bool{"麝香壮骨膏": true, "消痛贴膏": true, "软膏": false, "枇杷膏": false, "脐贴": false} {
			if strings.Contains(fmt.Sprint(found), name) != want {
				t.Fatalf("%s should list %s: %v; got %v", typed, name, want, found)
			}
		}
		if found[0].Values["doubtful"] == "" {
			t.Errorf("%s preselects %s", typed, found[0].Label)
		}
	}
}
