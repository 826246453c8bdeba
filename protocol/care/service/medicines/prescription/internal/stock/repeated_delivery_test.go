package stock_test

import (
	"strconv"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

func TestFormAndImportNoticeTheSameRepeats(t *testing.T) {
	v := Clinic(t)
	expires := rx.DayOf(v.Now().AddDate(1, 0, 0))
	for i, c := range []struct {
		name          string
		first, second string // note numbers
		packs         int    // the first has 10
		repeat        bool
	}{
		{"the same row", "XS1", "XS1", 10, true},
		{"the same note, typed otherwise", "XS1", " xs1", 12, true},
		{"no numbers", "", "", 10, true},
		{"a number only the first time", "XS1", "", 12, true},
		{"a number only the second time", "", "XS1", 10, true},
		{"another note", "XS1", "XS2", 10, false},
	} {
		batch := "B" + strconv.Itoa(i)
		in := StockDelivery{Document: c.first}
		in.StockIn = StockIn{Place: "v01", Medicine: "metformin", Lot: medicationdispense.Lot{Batch: batch, Expires: expires, Packs: 10}}
		v.V01.Do(Doctor, ActStockIn, in)

		row := StockRow{Name: "盐酸二甲双胍片", Batch: batch, Expires: expires, Quantity: strconv.Itoa(c.packs), Document: c.second}
		in.Document, in.Packs, in.BatchConfirmed = c.second, c.packs, "another batch"
		if !c.repeat {
			v.V01.Do(Doctor, ActStockIn, in)
			row.Document += "-next"
		}
		noticed := caretest.Show[chart.RowPreview](v.V01, Doctor, "prescription.preview-stock", row).Doubt != nil
		if !noticed {
			_, err := v.V01.Try(Doctor, ActStockImport, row)
			no, refused := protocol.AsRefusal(err)
			noticed = refused && no.Code == "batch-imported"
		}
		if noticed != c.repeat {
			t.Errorf("%s: the import notices a repeat: %v", c.name, noticed)
		}
		if c.repeat {
			v.V01.Refused(care.NeedsConfirmation, Doctor, ActStockIn, in)
			in.BatchConfirmed = batch
			v.V01.Do(Doctor, ActStockIn, in)
		}
	}
	v.ExpectStock("v01", "B0:20 B1:22 B2:20 B3:22 B4:20 B5:30")
}

func TestAReversedOrWhollyScannedDeliveryIsNoRepeat(t *testing.T) {
	v := Clinic(t)
	in := StockDelivery{StockIn: v.Stock(v.V01, Doctor, "v01", "A", 400, 1), Codes: "89910010000000010000"}
	v.V01.Refused(care.NeedsConfirmation, Doctor, ActStockIn, in) // it may be the pack that was not scanned
	v.V01.Do(Doctor, ActReverseReceipt, ReceiptReversal{lastReceipt(v, v.V01, Doctor), "没有扫码"})
	v.V01.Do(Doctor, ActStockIn, in)
	in.Codes = "89910010000000020000"
	v.V01.Do(Doctor, ActStockIn, in)
	v.ExpectStock("v01", "A:2")
}

// confirmed is a further delivery of a batch that is in stock.
func confirmed(in StockDelivery) StockDelivery {
	in.BatchConfirmed = care.Confirmation(in.Batch)
	return in
}

func TestAnUnscannedDeliveryBookedAtTwoSitesOpensATask(t *testing.T) {
	for _, c := range []struct {
		name            string
		station, county string // note numbers
		offline         bool
		tasks           int
	}{
		{"one number is missing", "", "XS1", true, 1},
		{"two notes", "XS1", "XS2", true, 0},
		{"the county confirmed a second delivery", "", "", false, 0},
	} {
		t.Run(c.name, func(t *testing.T) {
			v, in := NewVillage(t), confirmed(MetforminDelivery("A", "2031-01", 10, ""))
			if c.offline {
				v.V01.Cut()
			}
			in.Document = c.station
			v.V01.Do(Doctor, ActStockIn, in)
			own := lastReceipt(v, v.V01, Doctor)
			v.Settle()
			in.Document = c.county
			v.County.Do(Pharmacist, ActStockIn, in)
			v.V01.Restore()
			v.ExpectTasks(care.Pharmacist, ReceivedTwice.Reason, c.tasks)
			v.ExpectStock("v01", "A:20")
			v.V01.Do(Doctor, ActReverseReceipt, ReceiptReversal{own, "重复"})
			v.ExpectTasks(care.Pharmacist, ReceivedTwice.Reason, 0)
			v.ExpectStock("v01", "A:10")
		})
	}
}

func TestADeliveryThatIsCertainlyBookedTwiceCountsOnce(t *testing.T) {
	numbered := MetforminDelivery("A", "2031-01", 2, "")
	numbered.Document = "XS1"
	for name, in := range map[string]StockDelivery{"one note": numbered, "the same codes": MetforminDelivery("A", "2031-01", 0, twoCodes)} {
		t.Run(name, func(t *testing.T) {
			v := NewVillage(t)
			v.V01.Cut()
			v.V01.Do(Doctor, ActStockIn, in)
			v.County.Do(Pharmacist, ActStockIn, in)
			v.V01.Restore()
			v.ExpectTasks(care.Pharmacist, ReceivedTwice.Reason, 0)
			v.ExpectStock("v01", "A:2")
		})
	}
}
