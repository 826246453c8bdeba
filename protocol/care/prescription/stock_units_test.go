package prescription

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

func TestSingleBagsAreNotCountedAsBoxes(t *testing.T) {
	v := treatmentRoom(t)
	v.v01.Do(doctor, "prescription.stock-in", map[string]any{
		"place": "v01", "medicine": saline, "batch": "BAGS", "packs": 20, "expires": dayOf(v.Now().AddDate(2, 0, 0)),
	})
	id := v.approveAndChoose(v.infusion())
	v.v01.Do(doctor, actSkinTest, reading(id, care.SkinNegative))
	lots := caretest.Show[lotsPage](v.v01, doctor, "prescription.lots", ledgerInput{Medicine: saline})
	if label := lots.CountFields(0)[0].Label; label != "实有袋数" {
		t.Errorf("the stocktake asks for %s", label)
	}
	units := map[string]string{"stocktake": lots.UnitOf(0)}
	lots.Lots[0].PerPack = 10
	if label := lots.CountFields(0)[0].Label; label != "实有盒数" {
		t.Errorf("the stocktake of a lot in boxes of ten asks for %s", label)
	}
	for _, row := range caretest.Show[CounterPage](v.v01, doctor, "prescription.counter", Question{v.code(id)}).Rows {
		if row.Medicine == saline {
			units["counter"] = row.PackUnit
		}
	}
	for _, row := range caretest.Show[stockPage](v.v01, doctor, "prescription.stock", nil).Table.Rows {
		if row.Cells[1].Text == "BAGS" {
			units["stock"] = row.Cells[3].Note
		}
	}
	for _, page := range []string{"stocktake", "counter", "stock"} {
		if units[page] != "袋" {
			t.Errorf("%s counts bags in %q", page, units[page])
		}
	}
}
