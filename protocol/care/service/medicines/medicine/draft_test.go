package medicine

import (
	"slices"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
)

func TestLooseningFurtherNeedsANewReason(t *testing.T) {
	c := caretest.New(t, Service()).County()
	e := Entry{
		ID: "fuzi", Generic: "制附子", Form: chart.FormHerb, Approval: "无", Usual: "10", Most: "30", Price: "0.08", For: "调理",
		Loosened: "药事会决定",
	}
	c.Do(writes, "medicine.enter", e)
	c.Do(reviews, "medicine.accept", Reviewed{[]string{"fuzi/1"}})

	higher, lower, handling := e, e, e
	higher.Most, lower.Most, handling.Handling = "60", "20", "后下"
	c.Do(writes, "medicine.enter", e)
	c.Do(writes, "medicine.enter", lower)
	for _, looser := range []Entry{higher, handling} {
		c.Refused("reason-outdated", writes, "medicine.enter", looser)
		looser.Loosened += "；专家会诊"
		c.Do(writes, "medicine.enter", looser)
	}
}

// A hospital's list says 外用 of whatever is not swallowed or injected.
func TestAnImportedProductForExternalUseGetsTheRouteOfItsForm(t *testing.T) {
	w, _ := starterCounty(t)
	for _, test := range [][3]string{
		{"红霉素软膏", "10g:0.1g*1支", "612"}, {"氧氟沙星滴耳液", "5ml:15mg*1支", "699"}, {"妥布霉素滴眼液", "5ml:15mg*1支", "607"},
	} {
		name, want := test[0], test[2]
		id := listed(w.County(), Product{Name: name, Specification: test[1], Price: "3", Routes: []string{"612"}})
		w.County().Look(func(r protocol.Reader) error {
			m, _, err := chart.FindMedicine(r, id)
			if !slices.Equal(m.Routes, []string{want}) {
				t.Errorf("%s has the routes %v, want %s", name, m.Routes, want)
			}
			return err
		})
	}
}

func TestOliguriaInARecentNoteCountsAgainstPotassium(t *testing.T) {
	b := newOrderBench(t)
	b.product("KCl", "氯化钾注射液", "10ml:1g", "g", "1")
	b.product("NS", "0.9%氯化钠注射液", "100ml:0.9g", "ml", "100", "100 qd", "氯化钠")
	for _, test := range []struct {
		text    string
		daysAgo int
		serious bool
	}{
		{"腹泻两天，今晨起尿量明显减少", 0, true},
		{"腹泻两天，今日无尿", 0, true},
		{"腹泻两天，尿少", 8, false},
		{"腹泻两天，无少尿", 0, false},
		{"腹泻两天，无尿频、尿急", 0, false},
		{"如出现少尿及时复诊", 0, false},
		{"担心是高钾血症", 0, false},
	} {
		course := orderPatient("63y", b.world.Now())
		b.addGroup(&course, 1, "KCl 1 + NS 500 @40")
		source := care.FactSource{At: b.world.Now().AddDate(0, 0, -test.daysAgo)}
		course.Facts.Narratives = []chart.Narrative{{Text: test.text, Source: source}}
		b.world.County().Look(func(r protocol.Reader) error {
			found, err := Judge(r, course)
			if serious := len(found) > 0 && found[0].Grade == chart.GradeNeedsReason; serious != test.serious {
				t.Errorf("%s, %d days ago: %+v", test.text, test.daysAgo, found)
			}
			return err
		})
	}
}
