package medicine

import (
	"fmt"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/codec/pinyin"
)

// shelf has one medicine for each thing that is judged.
var shelf = map[care.ID]chart.Medicine{
	"metformin":   {Generic: "盐酸二甲双胍片", Unit: "g", Each: "0.5", Most: "2", Ingredients: []string{"metformin"}},
	"valsartan":   {Generic: "缬沙坦胶囊", Unit: "mg", Each: "80", Most: "320", Ingredients: []string{"valsartan"}},
	"enalapril":   {Generic: "马来酸依那普利片", Unit: "mg", Each: "10", Most: "40", Ingredients: []string{"enalapril"}},
	"paracetamol": {Generic: "对乙酰氨基酚片", Unit: "g", Each: "0.5", Most: "2", Ingredients: []string{"paracetamol"}},
	"cold":        {Generic: "复方氨酚烷胺片", Unit: "片", Each: "1", Most: "2", Ingredients: []string{"paracetamol", "amantadine", "chlorphenamine", "caffeine"}},
	"amoxicillin": {Generic: "阿莫西林胶囊", Unit: "g", Each: "0.25", Most: "4", Ingredients: []string{"amoxicillin"}, Antibiotic: "1", SkinTest: true},
	"cefuroxime":  {Generic: "头孢呋辛酯片", Unit: "g", Each: "0.25", Most: "1", Ingredients: []string{"cefuroxime"}, Antibiotic: "1"},
	"levofloxacin": {Generic: "左氧氟沙星片", Unit: "g", Each: "0.5", Most: "0.5", Ingredients: []string{"levofloxacin"},
		Antibiotic: "2"},
	"tigecycline":  {Generic: "注射用替加环素", Unit: "mg", Each: "50", Group: "J01AA12", Antibiotic: "3", Routes: []string{"404"}},
	"estazolam":    {Generic: "艾司唑仑片", Unit: "mg", Each: "1", Most: "2", Ingredients: []string{"estazolam"}, Special: "psychotropic-2"},
	"morphine":     {Generic: "盐酸吗啡片", Unit: "mg", Each: "5", Group: "N02AA01", Special: "narcotic"},
	"ceftriaxone":  {Generic: "注射用头孢曲松钠", Unit: "g", Each: "1", Ingredients: []string{"ceftriaxone"}, Routes: []string{"403", "404"}},
	"insulin":      {Generic: "甘精胰岛素注射液", Unit: "IU", Each: "300", Ingredients: []string{"insulin"}, Routes: []string{"401"}},
	"itraconazole": {Generic: "伊曲康唑胶囊", Unit: "g", Each: "0.1", Ingredients: []string{"itraconazole"}},
	"eye-drops":    {Generic: "左氧氟沙星滴眼液", Unit: "滴", Each: "1", Ingredients: []string{"levofloxacin"}, Routes: []string{"607"}},
	"recalled":     {Generic: "某某片", Unit: "mg", Each: "1", Withdrawn: &chart.MedicineWithdrawn{From: "2030-01-07", Why: "召回"}},
	"leaving":      {Generic: "某某丸", Unit: "mg", Each: "1", Withdrawn: &chart.MedicineWithdrawn{From: "2030-01-08", Why: "停产"}},
}

func stocked(t *testing.T) *caretest.Site {
	t.Helper()
	c := caretest.New(t, Service()).County()
	_, err := c.Model.Do(t.Context(), protocol.Order{Action: "test"}, func(tx protocol.Tx) error {
		for id, m := range shelf {
			if m.Routes == nil {
				m.Routes = []string{"1"}
			}
			m.Keys = pinyin.Index(m.Generic)
			if _, err := care.Write(tx, chart.MedicineKind, protocol.Draft{Ref: chart.MedicineKind.Ref(id), Scopes: []protocol.Scope{protocol.CatalogueScope}}, &m); err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// line is "medicine dose often days route", the end of which may be left out.
func lines(t *testing.T, of ...string) (out []chart.Dosage) {
	t.Helper()
	for _, text := range of {
		f := append(strings.Fields(text), []string{"1", "qd", "7", "1"}[len(strings.Fields(text))-1:]...)
		d := chart.Dosage{Medicine: care.ID(f[0]), Dose: protocol.Decimal(f[1]), Often: f[2], Route: f[4]}
		if _, err := fmt.Sscan(f[3], &d.Days); err != nil {
			t.Fatal(err)
		}
		out = append(out, d)
	}
	return out
}

func TestWhatSpeaksAgainstACourseIsSaid(t *testing.T) {
	c := stocked(t)
	for name, test := range map[string]struct {
		course chart.Course
		lines  []string
		want   string // codes with grade and lines
	}{
		"nothing":                               {lines: []string{"metformin 0.5 bid"}},
		"unknown medicine":                      {lines: []string{"nothing"}, want: "medicine-out/3[0]"},
		"recalled today":                        {lines: []string{"recalled"}, want: "medicine-out/3[0]"},
		"withdrawn tomorrow":                    {lines: []string{"leaving"}},
		"no dose":                               {lines: []string{"metformin 0"}, want: "dosage-missing/3[0]"},
		"too much on a day":                     {lines: []string{"metformin 0.85 tid"}, want: "dose-high/2[0]"},
		"as much as may be":                     {lines: []string{"metformin 0.5 qid"}},
		"once a week is one dose":               {lines: []string{"metformin 2 qw"}},
		"injected":                              {lines: []string{"metformin 0.5 bid 7 403"}, want: "route/2[0]"},
		"one substance in two":                  {lines: []string{"paracetamol 0.5", "cold"}, want: "ingredient-twice/2[0 1]"},
		"the same in what they take":            {course: chart.Course{Taking: []care.ID{"cold"}}, lines: []string{"paracetamol 0.5"}, want: "ingredient-twice/2[0]+cold"},
		"written again":                         {course: chart.Course{Taking: []care.ID{"metformin"}}, lines: []string{"metformin 0.5"}},
		"pril and sartan":                       {lines: []string{"valsartan 80", "enalapril 10"}, want: "acei-arb/2[0 1]"},
		"pregnant":                              {course: chart.Course{Pregnant: true}, lines: []string{"valsartan 80"}, want: "pregnancy/2[0]"},
		"a child":                               {course: chart.Course{Birth: "2020-01-07"}, lines: []string{"levofloxacin 0.1"}, want: "age-low/2[0] antibiotic-senior/2[0] dose-child/1[0]"},
		"a child's eyes":                        {course: chart.Course{Birth: "2020-01-07"}, lines: []string{"eye-drops 1 tid 5 607"}, want: "dose-child/1[0]"},
		"on the eighteenth birthday":            {course: chart.Course{Birth: "2012-01-07"}, lines: []string{"levofloxacin 0.5"}, want: "antibiotic-senior/2[0]"},
		"allergic to penicillin":                {course: chart.Course{Allergies: []string{"青霉素过敏（皮疹）"}}, lines: []string{"amoxicillin 0.5 tid"}, want: "allergy/2[0]"},
		"to penicillin, and a cephalosporin":    {course: chart.Course{Allergies: []string{"Penicillin"}}, lines: []string{"cefuroxime 0.25 bid"}, want: "allergy-near/1[0]"},
		"to the substance by name":              {course: chart.Course{Allergies: []string{"吃缬沙坦后脸肿"}}, lines: []string{"valsartan 80"}, want: "allergy/2[0]"},
		"a sedative for a week":                 {lines: []string{"estazolam 1 hs 7"}},
		"for longer":                            {lines: []string{"estazolam 1 hs 8"}, want: "special-days/2[0]"},
		"and online":                            {course: chart.Course{Online: true}, lines: []string{"estazolam 1 hs 7"}, want: "online/3[0]"},
		"a narcotic by post":                    {course: chart.Course{Posted: true}, lines: []string{"morphine 5"}, want: "post/3[0] special-paper/3[0]"},
		"tablets by post":                       {course: chart.Course{Posted: true}, lines: []string{"metformin 0.5"}},
		"an injection by post":                  {course: chart.Course{Posted: true}, lines: []string{"ceftriaxone 1 qd 3 403"}, want: "post/3[0]"},
		"insulin by post":                       {course: chart.Course{Posted: true}, lines: []string{"insulin 10 qd 28 401"}},
		"a single substance of the list":        {course: chart.Course{Posted: true}, lines: []string{"itraconazole 0.2"}, want: "post/3[0]"},
		"and online without the post":           {course: chart.Course{Online: true}, lines: []string{"itraconazole 0.2"}},
		"narcotics have a paper of their own":   {lines: []string{"morphine 5"}, want: "special-paper/3[0]"},
		"what is for wards":                     {lines: []string{"tigecycline 50 q12h 7 404"}, want: "antibiotic-ward/3[0] push/2[0]"},
		"two antibiotics, the gravest in front": {lines: []string{"cefuroxime 0.25", "levofloxacin 0.5"}, want: "antibiotic-senior/2[1] antibiotics-together/1[0 1]"},
	} {
		t.Run(name, func(t *testing.T) {
			test.course.Lines = lines(t, test.lines...)
			if test.course.Birth == "" {
				test.course.Birth = "1980-05-01"
			}
			c.Look(func(r protocol.Reader) error {
				test.course.Facts.EGFR = chart.Measurement{Value: 95, Source: care.FactSource{At: r.Now()}}
				test.course.Facts.ALT = chart.Measurement{Value: 20, Source: care.FactSource{At: r.Now()}}
				found, err := Judge(r, test.course)
				var got []string
				for _, f := range found {
					said := fmt.Sprintf("%s/%d%v", f.Code, f.Grade, f.Lines)
					for _, id := range f.With {
						said += "+" + string(id)
					}
					got = append(got, said)
				}
				if text := strings.Join(got, " "); text != test.want {
					t.Errorf("found %q, want %q", text, test.want)
				}
				return err
			})
		})
	}
}

func TestAMedicineIsFoundByHowItsNameBegins(t *testing.T) {
	c := stocked(t)
	c.Look(func(r protocol.Reader) error {
		for typed, want := range map[string]string{"阿莫": "阿莫西林胶囊", "amxl": "阿莫西林胶囊", "xieshatan": "缬沙坦胶囊", "moumou": "某某丸", "": "", "没有": ""} {
			found, err := chart.SearchMedicines(r, typed)
			if err != nil {
				return err
			}
			var names []string
			for _, f := range found {
				names = append(names, f.Value.Generic)
			}
			if got := strings.Join(names, " "); got != want {
				t.Errorf("%q finds %q, want %q", typed, got, want)
			}
		}
		if _, found, err := chart.FindMedicine(r, "../x"); found || err != nil {
			t.Errorf("a name that is none: %v, %v", found, err)
		}
		return nil
	})
}

// A new edition of the list begins on its day, and the old one ends on the day before.
func TestABanHoldsOnItsDays(t *testing.T) {
	ref := *references()
	ref.bans = nil
	if readRows("post | soon | | any | * |", ref.ban) == nil {
		t.Error("a ban without a day is read")
	}
	if err := readRows("post | 2022-12-01 | 2026-06-30 | any | digoxin |", ref.ban); err != nil {
		t.Fatal(err)
	}
	d := ref.drug(&chart.Medicine{Ingredients: []string{"digoxin"}}, "digoxin", 0)
	for day, want := range map[string]bool{"2022-11-30": false, "2022-12-01": true, "2026-06-30": true, "2026-07-01": false} {
		if ref.bans[0].holds(&d, day) != want {
			t.Errorf("on %s it holds: %v", day, !want)
		}
	}
}
