package stock_test

import (
	"maps"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paper"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

func TestSingleBagsAreNotCountedAsBoxes(t *testing.T) {
	v := TreatmentRoom(t)
	v.V01.Do(Doctor, "prescription.stock-in", map[string]any{
		"place": "v01", "medicine": Saline, "batch": "BAGS", "packs": 20, "expires": rx.DayOf(v.Now().AddDate(2, 0, 0)),
	})
	id := v.ApproveAndChoose(v.Infusion())
	v.V01.Do(Doctor, administration.ActSkinTest, SkinResult(id, chart.SkinNegative))
	lots := caretest.Show[LotsPage](v.V01, Doctor, "prescription.lots", LedgerInput{Medicine: Saline})
	units := map[string]string{"stocktake": lots.CountFields(0)[0].Unit}
	for _, row := range caretest.Show[counter.CounterPage](v.V01, Doctor, "prescription.counter", counter.Question{Code: v.Code(id)}).Rows {
		if row.Medicine == Saline {
			units["counter"] = row.PackUnit
		}
	}
	for _, row := range caretest.Show[ListPage](v.V01, Doctor, "prescription.stock", nil).Table.Rows {
		if row.Cells[1].Text == "BAGS" {
			units["stock"] = row.Cells[3].Text
		}
	}
	for _, page := range []string{"stocktake", "counter", "stock"} {
		if units[page] != "袋" {
			t.Errorf("%s counts bags in %q", page, units[page])
		}
	}
}

func TestLinesAndLotsKeepTheirPackUnit(t *testing.T) {
	v := SearchableClinic(t)
	receive := func(batch, unit string, pack int) {
		var m chart.Medicine
		v.County.Look(func(r protocol.Reader) (err error) {
			m, _, err = chart.FindMedicine(r, "tablets")
			return err
		})
		m.PackUnit, m.Pack = unit, pack
		v.County.Seed(chart.MedicineKind.Ref("tablets"), "", &m)
		v.Settle()
		v.V01.Do(Doctor, ActStockIn, map[string]any{
			"place": "v01", "medicine": "tablets", "batch": batch, "packs": 5, "expires": rx.DayOf(v.Now().AddDate(2, 0, 0)),
		})
	}
	expectLots := func(want map[string]string) {
		t.Helper()
		got := map[string]string{}
		for _, l := range caretest.Show[LotsPage](v.V01, Doctor, "prescription.lots", LedgerInput{Medicine: "tablets"}).Lots {
			got[l.Batch] = l.Unit
		}
		if !maps.Equal(got, want) {
			t.Errorf("lots are counted in %v, want %v", got, want)
		}
	}
	receive("A", "瓶", 20)
	id := v.MustSubmit("prescription.compose", v.OrderOf(v.Note(), SixTablets+"&quantity=1瓶"))
	receive("B", "袋", 20)
	expectLots(map[string]string{"A": "瓶", "B": "袋"})
	l := v.CaseOf(id).Lines[0]
	if !strings.Contains(paper.LineInWords(&l), "× 1 瓶") || rx.OrderedLine(&l).Unit != "瓶" || rx.QuantityOf(&l, 20).Unit != "瓶" {
		t.Errorf("the line reads %s", paper.LineInWords(&l))
	}
	if l.PackUnit = ""; rx.QuantityWords(&l) != "1 盒" {
		t.Errorf("a line of an earlier release reads %s", rx.QuantityWords(&l))
	}
	receive("C", "支", 1) // as earlier releases allowed
	expectLots(map[string]string{"A": "盒", "B": "盒", "C": "支"})
}
