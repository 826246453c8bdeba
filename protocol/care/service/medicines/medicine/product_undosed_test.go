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
)

func TestAProductWithoutADoseIsImportedAndItsDoseStaysUnchecked(t *testing.T) {
	w, _ := county(t)
	for _, c := range []struct {
		row       Product
		read      string // content, unit and routes
		unchecked protocol.Code
	}{
		{Product{Name: "富马酸亚铁片", Specification: "0.2g*60片"}, "200 mg [1]", "dose-unchecked"},
		{Product{Name: "示例口服液", Specification: "10ml*10支/盒", Approval: "Z99020008"}, "10 ml [1]", "dose-unchecked"},
		{Product{Name: "示例清热片", Specification: "0.3g*24片", Approval: "Z99020009"}, "1 片 [1]", "dose-unchecked"},
		{Product{Name: "示例阴道片", Specification: "0.3g*6片", Approval: "Z99020010"}, "1 片 []", "route-unchecked"},
	} {
		c.row.Price = "9"
		id := listed(w.County(), c.row)
		w.County().Look(func(r protocol.Reader) error {
			m, _, err := chart.FindMedicine(r, id)
			if err != nil {
				return err
			}
			if got := fmt.Sprint(m.Each, " ", m.Unit, " ", m.Routes); got != c.read || m.Usual != "" || m.Most != "" {
				t.Errorf("%s: %s with the dose %q, want %s and none", m.Generic, got, m.Usual, c.read)
			}
			line := chart.Dosage{Medicine: id, Dose: m.Each, Route: "1", Often: "qd", Days: 3}
			found, err := Judge(r, chart.Course{Birth: "1990-01-01", Sex: "2", Lines: []chart.Dosage{line}})
			if !slices.ContainsFunc(found, func(f chart.Finding) bool { return f.Code == c.unchecked && f.Unchecked }) {
				t.Errorf("%s: no %s in %+v", m.Generic, c.unchecked, found)
			}
			return err
		})
	}
}

func TestAnOperatorsListWaitsForAPharmacist(t *testing.T) {
	w, _ := county(t)
	c, operator := w.County(), caretest.Staff("o1", care.Operator)
	id := c.Do(operator, "medicine.import-product", Product{Name: "氯雷他定片", Specification: "10mg*6片", Price: "6"}).About.ID
	if got := found(t, c, "氯雷他定"); len(got) != 0 {
		t.Errorf("in use without a review: %v", got)
	}
	c.Refused("role", operator, "medicine.accept", Reviewed{[]string{string(id) + "/1"}})
	c.Do(reviews, "medicine.accept", Reviewed{[]string{string(id) + "/1"}})
}

func TestAGenericThatTheCountyLeftOutIsUnsure(t *testing.T) {
	w, _ := county(t)
	w.County().Seed(starterRef, "", &StarterApproval{Version: 1, Generics: []string{"another"}})
	row := Product{Name: "氯雷他定片", Specification: "10mg*6片", Price: "6"}
	if caretest.Show[chart.RowPreview](w.County(), writes, "medicine.preview-product", row).Doubt == nil {
		t.Error("its dose is taken without a question")
	}
}

func TestAnInjectionOfAnotherConcentrationBorrowsNoDose(t *testing.T) {
	w, _ := county(t)
	id := listed(w.County(), Product{Name: "葡萄糖注射液", Specification: "20ml:10g*5支", Price: "3"})
	w.County().Look(func(r protocol.Reader) error {
		m, found, err := chart.FindMedicine(r, id)
		if !found || m.Usual != "" || m.Most != "" {
			t.Errorf("the entry is %+v", m)
		}
		return err
	})
}

func TestTheEntryFormSuitsItsDosageForm(t *testing.T) {
	for _, form := range []string{"", "01", chart.FormHerb} {
		text := fmt.Sprint(*Entry{Form: form}.ownForm())
		if strings.Contains(text, "特殊煎法") != (form == chart.FormHerb) || strings.Contains(text, "擦皮肤") {
			t.Errorf("the form of %q is %s", form, text)
		}
	}
}
