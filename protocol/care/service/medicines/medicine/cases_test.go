package medicine

import (
	"encoding/json"
	"maps"
	"os"
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

// prescribingCase is a chart and a prescription from testdata/cases.json. The cases are model-written and
// model-labelled, by an author who had not seen the rules.
type prescribingCase struct {
	Kind, Text, Sex string
	Serious         bool
	AgeDays         int
	WeightKg        float64
	Pregnant        bool
	Problems        []struct {
		Text, Code    string
		Current, Past bool
		DaysAgo       int
	}
	Labs               map[string]float64 // 20 days old
	Allergies, Outside []string
	Taking             []care.ID
	Established, Lines []chart.Dosage
}

func (c *prescribingCase) course(now time.Time) chart.Course {
	ago := func(days int) care.FactSource { return care.FactSource{At: now.AddDate(0, 0, -days)} }
	out := chart.Course{
		Birth: ago(c.AgeDays).At.In(care.Zone).Format(time.DateOnly), Sex: c.Sex, WeightKg: c.WeightKg, Pregnant: c.Pregnant,
		Allergies: c.Allergies, Taking: c.Taking, Lines: c.Lines,
	}
	f := &out.Facts
	f.Established = c.Established
	for _, p := range c.Problems {
		f.Problems = append(f.Problems, chart.Problem{Code: p.Code, Text: p.Text, Current: p.Current, Past: p.Past, Source: ago(p.DaysAgo)})
	}
	for _, name := range c.Outside {
		f.Outside = append(f.Outside, chart.OutsideMedicine{Name: name, Source: ago(0)})
	}
	labs := map[string]*chart.Measurement{"egfr": &f.EGFR, "k": &f.Potassium, "alt": &f.ALT, "ast": &f.AST, "plt": &f.Platelets}
	for name, value := range c.Labs {
		*labs[name] = chart.Measurement{Value: value, Source: ago(20)}
	}
	return out
}

func readTestdata(t *testing.T, name string, into any) {
	t.Helper()
	data, err := os.ReadFile("testdata/" + name)
	if err == nil {
		err = json.Unmarshal(data, into)
	}
	if err != nil {
		t.Fatal(err)
	}
}

// With -v it prints every case's findings and the score of each kind.
func TestPrescribingCases(t *testing.T) {
	var entries []Entry
	var cases []prescribingCase
	readTestdata(t, "drugs.json", &entries)
	readTestdata(t, "cases.json", &cases)
	site := stocked(t)
	for _, e := range entries {
		m := e.medicine(chart.Medicine{})
		site.Seed(chart.MedicineKind.Ref(e.ID), "", &m)
	}
	right, all := map[string]int{}, map[string]int{}
	for _, c := range cases {
		site.Look(func(r protocol.Reader) error {
			found, err := Judge(r, c.course(r.Now()))
			var serious, unchecked []string
			for _, f := range found {
				switch {
				case f.Grade == chart.GradeBlocked:
					t.Errorf("%s: refused: %s", c.Text, f.Code)
				case f.Grade == chart.GradeNeedsReason:
					serious = append(serious, string(f.Code)+"/"+f.Rule)
				case f.Unchecked:
					unchecked = append(unchecked, string(f.Code))
				}
			}
			// Metformin is the one ordinary medicine here that needs a result.
			if !c.Serious && slices.ContainsFunc(unchecked, func(code string) bool { return code != "egfr-unchecked" }) {
				t.Errorf("%s: not checked: %v", c.Text, unchecked)
			}
			kind := c.Kind + map[bool]string{false: " clean"}[c.Serious]
			t.Log(kind, c.Text, serious, unchecked)
			if all[kind]++; c.Serious == (len(serious) > 0) {
				right[kind]++
			} else {
				t.Errorf("%s %s: serious alerts %v", kind, c.Text, serious)
			}
			return err
		})
	}
	for _, kind := range slices.Sorted(maps.Keys(all)) {
		t.Logf("%s: %d of %d", kind, right[kind], all[kind])
	}
}
