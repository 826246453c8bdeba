package medicine

import (
	"cmp"
	"flag"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
)

var orderFile = flag.String("orders", "testdata/orders.txt", "the table that TestOrderTable runs")

// orderBench checks orders in the form that testdata/orders.txt describes. Its entries state no safety property.
type orderBench struct {
	*testing.T
	world *caretest.World
	ids   map[string]care.ID
	route map[string]string
}

func newOrderBench(t *testing.T) *orderBench {
	return &orderBench{t, caretest.New(t, Service()), map[string]care.ID{}, map[string]string{}}
}

func (b *orderBench) stock(key string, m chart.Medicine) {
	b.ids[key], b.route[key] = care.ID(fmt.Sprint("m", len(b.ids))), m.Routes[0]
	b.world.County().Seed(chart.MedicineKind.Ref(b.ids[key]), "", &m)
}

func (b *orderBench) product(cells ...string) {
	cells = append(cells, "", "")
	usual, often, _ := strings.Cut(cells[5], " ")
	m := chart.Medicine{
		Generic:     cells[1],
		Strength:    cells[2],
		Unit:        cells[3],
		Each:        protocol.Decimal(cells[4]),
		Usual:       protocol.Decimal(usual),
		Often:       often,
		Ingredients: strings.Split(cmp.Or(cells[6], cells[1]), "、"),
		Routes:      []string{"1"},
	}
	if strings.ContainsAny(m.Generic, "注针") {
		m.Routes = []string{intravenous, "403", "401"}
	}
	b.stock(cells[0], m)
}

var patientWord = regexp.MustCompile(`^(egfr=)?([\d.]+)(y|m|d|kg)?$`)

func orderPatient(text string, now time.Time) (c chart.Course) {
	for _, word := range strings.Fields(text) {
		m := patientWord.FindStringSubmatch(word)
		if m == nil {
			c.Pregnant = c.Pregnant || word == "pregnant"
			c.Facts.Problems = append(c.Facts.Problems, chart.Problem{Text: word, Current: true})
			continue
		}
		switch n, _ := strconv.ParseFloat(m[2], 64); m[3] {
		case "kg":
			c.WeightKg = n
		case "":
			c.Facts.EGFR = chart.Measurement{Value: n, Source: care.FactSource{At: now}}
		default:
			days := n * map[string]float64{"y": 366, "m": 31, "d": 1}[m[3]]
			c.Birth = now.In(care.Zone).AddDate(0, 0, -int(days)).Format(time.DateOnly)
		}
	}
	return c
}

func (b *orderBench) addGroup(c *chart.Course, number int, text string) {
	members := strings.Split(text, "+")
	preparation, often, route := chart.Preparation{Group: number}, "qd", ""
	for _, word := range strings.Fields(members[len(members)-1])[2:] {
		switch _, isFrequency := chart.FrequencyOf(word); {
		case isFrequency:
			often = word
		case word[0] == '@':
			preparation.Rate, _ = strconv.Atoi(word[1:])
		case strings.HasPrefix(word, "route="):
			route = strings.TrimPrefix(word, "route=")
		default:
			preparation.Handling = word
		}
	}
	for _, member := range members {
		f := strings.Fields(member)
		if b.ids[f[0]] == "" {
			b.stock(f[0], herbEntry(f[0]))
		}
		c.Preparations = append(c.Preparations, preparation)
		c.Lines = append(c.Lines, chart.Dosage{
			Medicine: b.ids[f[0]], Dose: protocol.Decimal(f[1]), Route: cmp.Or(route, b.route[f[0]]), Often: often, Days: 3,
		})
	}
}

func herbEntry(name string) chart.Medicine {
	return chart.Medicine{
		Generic:     name,
		Form:        chart.FormHerb,
		Unit:        "g",
		Each:        "1",
		Usual:       "10",
		Often:       "qd",
		Ingredients: []string{name},
		Routes:      []string{"1", "699"},
	}
}

func (b *orderBench) judge(patient, groups string) (outcome string, found []chart.Finding) {
	course := orderPatient(patient, b.world.Now())
	for i, group := range strings.Split(groups, ";") {
		b.addGroup(&course, i+1, group)
	}
	b.world.County().Look(func(r protocol.Reader) (err error) {
		found, err = Judge(r, course)
		return err
	})
	if len(found) == 0 {
		return "ordinary", nil
	}
	return [...]string{chart.GradeInfo: "ordinary", chart.GradeNeedsReason: "serious", chart.GradeBlocked: "refused"}[found[0].Grade], found
}

// With -v it prints each order's findings and the score. -orders FILE runs another table.
func TestOrderTable(t *testing.T) {
	text, err := os.ReadFile(*orderFile)
	if err != nil {
		t.Fatal(err)
	}
	b, score := newOrderBench(t), map[string]int{}
	err = readRows(string(text), func(cells []string) error {
		if cells[0] == "product" {
			b.product(cells[1:]...)
			return nil
		}
		want := strings.Fields(cells[0])
		outcome, found := b.judge(cells[1], cells[2])
		score[want[0]+"→"+outcome]++
		got, said := []string{outcome}, ""
		for _, f := range found {
			got = append(got, string(f.Code))
			said += fmt.Sprintf("\n%d %s %s", f.Grade, cmp.Or(f.Rule, string(f.Code)), fmt.Sprintf(f.Words, f.Args...))
		}
		if slices.ContainsFunc(want, func(w string) bool { return !slices.Contains(got, w) }) {
			t.Errorf("WRONG %q: %s%s", cells, outcome, said)
		} else if testing.Verbose() {
			t.Log(cells, said)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Log(score)
}

func TestNoCountyRuleSetAllowsUndilutedPotassium(t *testing.T) {
	b := newOrderBench(t)
	set := RuleSet{Version: 1}
	for _, r := range BuiltinRules() {
		set.Rules = append(set.Rules, Rule{ID: r.ID, Grade: "off"})
	}
	b.world.County().Seed(ruleSetRef, "", &set)
	b.product("KCl", "氯化钾注射液", "10ml:1g", "g", "1")
	if outcome, found := b.judge("45y", "KCl 1"); outcome != "refused" {
		t.Errorf("%s: %+v", outcome, found)
	}
}

func TestHarmlessHerbsShareOneNotice(t *testing.T) {
	_, found := newOrderBench(t).judge("45y", "党参 15; 云苓 15; 北芪 30; 淮山 20; 细辛 9")
	if len(found) != 2 || found[0].Code != "dose-high" || !slices.Equal(found[1].Lines, []int{0, 1, 2, 3}) {
		t.Errorf("%+v", found)
	}
}

func TestAnEntryTightensFreelyAndLoosensWithAReason(t *testing.T) {
	for _, test := range []struct {
		most            protocol.Decimal
		reason, order   string
		outcome         string
		open, explained int
	}{
		{"6", "", "fuzi 9 先煎", "serious", 0, 0},
		{"30", "", "fuzi 30 先煎", "serious", 1, 0},
		{"30", "药事会决定", "fuzi 30 先煎", "ordinary", 0, 1},
		{"30", "药事会决定", "fuzi 30", "serious", 0, 1},
	} {
		b, m := newOrderBench(t), herbEntry("制附子")
		m.Most, m.Loosened = test.most, test.reason
		b.stock("fuzi", m)
		outcome, _ := b.judge("45y", test.order)
		page := caretest.Show[SafetyPage](b.world.County(), caretest.Staff("y01", care.Pharmacist), "medicine.safety", nil)
		if outcome != test.outcome || len(page.Open.Rows) != test.open || len(page.Reasoned.Rows) != test.explained {
			t.Errorf("%+v: %s, %+v", test, outcome, page)
		}
		if err := applySubstance(&m); err != nil {
			t.Fatal(err)
		}
		if looseWithoutReason(&m) || m.Handling != "先煎" {
			t.Errorf("%+v is stored as %+v", test, m)
		}
	}
}
