package medicine

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
)

func TestACompoundImportsFromASuppliersColumnsWithItsIngredients(t *testing.T) {
	w, _ := starterCounty(t)
	w.County().Look(func(r protocol.Reader) error {
		for _, c := range []struct{ name, specification, form, holds string }{
			{"麝香壮骨膏", "7cm×10cm×5贴×2袋/盒", "65", "aconite musk diphenhydramine"},
			{"麝香壮骨膏(贴膏)", "6.5cm*10cm*8片", "65", "aconite musk diphenhydramine"},
			{"复方醋酸地塞米松乳膏", "20g:15mg/支", "49", "dexamethasone"},
			{"复方醋酸地塞米松乳膏(皮炎平)", "20g", "49", "dexamethasone"},
			{"复方酮康唑软膏", "7g/支", "48", "ketoconazole clobetasol neomycin"},
			{"去痛片", "100片/瓶", "01", "aminophenazone phenacetin phenobarbital"},
			{"小儿氨酚黄那敏颗粒", "6g*10袋", "54", "paracetamol chlorphenamine"},
			{"感冒清胶囊", "0.5g*24粒", "", ""}, // the tablets' dose does not fit
			{"咳特灵胶囊", "30粒", "19", "chlorphenamine"},
			{"藿香正气水", "10ml*10支", "23", "ethanol"},
		} {
			p, err := readProduct(r, Product{Name: c.name, Specification: c.specification, Price: "9"})
			if (err == nil) != (c.form != "") {
				t.Errorf("%s: %+v", c.name, err)
			}
			if err != nil {
				continue
			}
			m := p.entry.medicine(chart.Medicine{})
			var codes []string
			for _, s := range tables().drug(&m, "", 0).substances {
				codes = append(codes, s.Code)
			}
			lacks := slices.ContainsFunc(strings.Fields(c.holds), func(code string) bool { return !slices.Contains(codes, code) })
			if lacks || m.Form != c.form {
				t.Errorf("%s has the form %s and holds %v", c.name, m.Form, codes)
			}
		}
		return nil
	})
}

func TestAnUnknownPatentMedicineImportsAsUnknown(t *testing.T) {
	w, _ := starterCounty(t)
	row := Product{Name: "示例舒筋(贴膏)", Specification: "6贴", Price: "9", Approval: "Z20990001"}
	w.County().Do(writes, "medicine.import-product", row)
	row.Name = "示例活络(贴膏)"
	row.Usual, row.Often, row.Routes = "1贴", "qd", []string{"612"}
	w.County().Look(func(r protocol.Reader) error {
		p, err := readProduct(r, row)
		if err != nil {
			return err
		}
		if m := p.entry.medicine(chart.Medicine{}); known(&m) || m.Form != "65" || len(p.doubts) != 1 {
			t.Errorf("read as %+v, with the doubts %v", m, p.doubts)
		}
		return nil
	})
}

func TestAPageOfDraftsIsShorterOnlyForLongNames(t *testing.T) {
	for _, c := range []struct {
		name, specification string
		pages               int
	}{{"复方利血平氨苯蝶啶片", "30片", 2}, {"替硝唑片", "0.5g*8片", 1}} {
		w, _ := starterCounty(t)
		for i := range mostAtOnce {
			row := Product{Name: c.name, Specification: c.specification, Price: "9", Maker: "示例药业" + strconv.Itoa(i)}
			w.County().Do(writes, "medicine.import-product", row)
		}
		for left := c.pages; left > 0; left-- {
			page := caretest.Show[DraftsPage](w.County(), reviews, "medicine.drafts", nil)
			if page.Table.Pager.Pages != left {
				t.Fatalf("%s has %d pages, want %d", c.name, page.Table.Pager.Pages, left)
			}
			var all Reviewed
			for _, o := range page.Form.Choices[0].Options {
				all.Drafts = append(all.Drafts, o.Value)
			}
			w.County().Do(reviews, "medicine.accept", all)
		}
		w.County().Look(func(r protocol.Reader) error {
			inUse, err := care.All(r, chart.MedicineKind, chart.AllMedicines)
			inUse = slices.DeleteFunc(inUse, func(m care.Found[chart.Medicine]) bool { return m.Value.Generic != c.name })
			if len(inUse) != mostAtOnce {
				t.Errorf("%d of %d are in use", len(inUse), mostAtOnce)
			}
			return err
		})
	}
}

func TestAnImportStoresThePackUnit(t *testing.T) {
	w, _ := starterCounty(t)
	w.County().Look(func(r protocol.Reader) error {
		for _, c := range []struct{ name, specification, priceUnit, want string }{
			{"去痛片", "100片/瓶", "片", "片/瓶"},
			{"去痛片", "100片", "瓶", "片/瓶"},
			{"去痛片", "100片", "", "片/盒"},
			{"去痛片", "20片*3瓶", "瓶", "片/盒"},
			{"藿香正气水", "10ml*10支", "支", "支/盒"},
			{"氯化钠注射液", "250ml:2.25g/袋", "", "袋/袋"},
			{"氯化钠注射液", "250ml:2.25g*1", "瓶", "瓶/瓶"},
			{"氯化钠注射液", "500ml:4.5g", "", "袋/袋"},
			{"氯化钠注射液", "10ml:90mg", "", "支/支"},
		} {
			p, err := readProduct(r, Product{Name: c.name, Specification: c.specification, Price: "9", PriceUnit: c.priceUnit})
			if err != nil {
				return err
			}
			if m := p.entry.medicine(chart.Medicine{}); m.Piece+"/"+m.PackUnit != c.want {
				t.Errorf("%+v: %s/%s", c, m.Piece, m.PackUnit)
			}
		}
		return nil
	})
}
