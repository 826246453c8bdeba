package stock_test

import (
	"fmt"
	"strings"
	"testing"

	"xiangyi/protocol/care/caretest"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

const actCount = "prescription.stocktake"

// filledSheet opens the count sheet, and enters packs, or packs+pieces, in its rows.
func filledSheet(v *Village, counts ...string) object {
	lines := object{}
	for i, row := range caretest.Show[SheetPage](v.V01, Doctor, "prescription.count-sheet", nil).Rows {
		packs, pieces, _ := strings.Cut(counts[i], "+")
		key := strings.TrimSuffix(strings.TrimPrefix(row.Counted.Name, "lines."), ".packs")
		lines[key] = object{"packs": packs, "pieces": pieces}
	}
	return object{"place": "v01", "why": "月末盘点", "lines": lines}
}

func TestACountSheetBooksItsFilledLines(t *testing.T) {
	v := Clinic(t)
	for i, batch := range []string{"A", "B.1 ~2", "C", "D"} {
		v.V01.Do(Doctor, ActStockIn, MetforminDelivery(batch, fmt.Sprint("2033-0", i+1), 5, ""))
	}
	v.V01.Refused("lines-wrong", Doctor, actCount, filledSheet(v, "", "", "", ""))
	v.V01.Refused("packs-wrong", Doctor, actCount, filledSheet(v, "4", "+3", "", ""))
	v.County.Refused("not-own-stock", Pharmacist, actCount, filledSheet(v, "4", "", "", ""))
	v.V01.Do(Doctor, actCount, filledSheet(v, "４", "6+3", "", "0"))
	v.ExpectShelf("A:4+0 B.1 ~2:6+3 C:5+0")
}

func TestACountSheetBooksNothingIfABatchHasMoved(t *testing.T) {
	v := Clinic(t)
	for i, batch := range []string{"A", "B", "C"} {
		v.V01.Do(Doctor, ActStockIn, MetforminDelivery(batch, fmt.Sprint("2033-0", i+1), 5, ""))
	}
	sheet := filledSheet(v, "4", "4", "4")
	v.V01.Do(Doctor, actCount, filledSheet(v, "", "3", "2"))
	v.V01.Refused("stock-changed", Doctor, actCount, sheet)
	v.ExpectShelf("A:5+0 B:3+0 C:2+0")
	for _, row := range caretest.Show[SheetPage](v.V01, Doctor, "prescription.count-sheet", object{"lines": sheet["lines"]}).Rows {
		if row.Moved != (row.Batch != "A") {
			t.Errorf("batch %s is marked as moved: %t", row.Batch, row.Moved)
		}
	}
}

func TestACountSheetAsksForNoRecountOfABatchThatRanOut(t *testing.T) {
	v := Clinic(t)
	for i, batch := range []string{"A", "B"} {
		v.V01.Do(Doctor, ActStockIn, MetforminDelivery(batch, fmt.Sprint("2033-0", i+1), 5, ""))
	}
	sheet := filledSheet(v, "4", "4")
	v.V01.Do(Doctor, actCount, filledSheet(v, "", "0"))
	v.V01.Refused("batch-gone", Doctor, actCount, sheet)
	v.ExpectShelf("A:5+0")
}

func TestAFullPageOfTheCountSheetFitsOneChange(t *testing.T) {
	v := Clinic(t)
	var counts []string
	for i := range 25 {
		v.V01.Do(Doctor, ActStockIn, MetforminDelivery(fmt.Sprint("L", i), "2033-01", 5, ""))
		counts = append(counts, "0")
	}
	other := MetforminDelivery("Z", "2033-01", 5, "")
	other.Medicine = "amlodipine"
	v.V01.Do(Doctor, ActStockIn, other)
	first := caretest.Show[SheetPage](v.V01, Doctor, "prescription.count-sheet", nil)
	if len(first.Rows) != 25 || first.Next != "/prescription/stocktake?from=amlodipine" {
		t.Fatalf("the first page has %d rows, and leads to %q", len(first.Rows), first.Next)
	}
	v.V01.Do(Doctor, actCount, filledSheet(v, counts...))
	v.ExpectShelf("")
	second := caretest.Show[SheetPage](v.V01, Doctor, "prescription.count-sheet", object{"from": "amlodipine"})
	if len(second.Rows) != 1 || second.Next != "" {
		t.Errorf("the second page has %d rows, and leads to %q", len(second.Rows), second.Next)
	}
}
