package rxtest

import (
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

func MetforminDelivery(batch, expires string, packs int, codes string) stock.StockDelivery {
	return stock.StockDelivery{StockIn: stock.StockIn{Place: "v01", Medicine: "metformin", Lot: medicationdispense.Lot{Batch: batch, Expires: expires, Packs: packs}}, Codes: codes}
}

func (v *Village) ReviseMetformin(change func(*chart.Medicine)) {
	var m chart.Medicine
	v.County.Look(func(r protocol.Reader) (err error) {
		m, _, err = chart.FindMedicine(r, "metformin")
		return err
	})
	change(&m)
	v.County.Seed(chart.MedicineKind.Ref("metformin"), "", &m)
	v.Settle()
}

type LotsInput struct {
	Medicine care.ID `json:"medicine"`
}

// Stock books in metformin that expires in some days, also of a batch that was delivered before.
func (v *Village) Stock(at *caretest.Site, who care.Actor, place care.ID, batch string, days, packs int) stock.StockIn {
	v.T.Helper()
	in := stock.StockIn{Place: place, Medicine: "metformin", Lot: medicationdispense.Lot{Batch: batch, Expires: rx.DayOf(v.Now().AddDate(0, 0, days)), Packs: packs}}
	at.Do(who, "prescription.stock-in", stock.StockDelivery{StockIn: in, BatchConfirmed: batch})
	v.Settle()
	return in
}

// ExpectStock compares a place's shelf, as the county's page shows it, with "BATCH:PACKS …".
func (v *Village) ExpectStock(place care.ID, want string) {
	v.T.Helper()
	v.Settle()
	var got []string
	for _, row := range caretest.Show[stock.ListPage](v.County, Pharmacist, "prescription.stock", stock.ListInput{Place: place}).Table.Rows {
		got = append(got, row.Cells[1].Text+":"+row.Cells[4].Text)
	}
	if strings.Join(got, " ") != want {
		v.T.Errorf("stock of %s is %v, want %s", place, got, want)
	}
}

func (v *Village) Has(at *caretest.Site, ref protocol.Ref) (there bool) {
	at.Look(func(r protocol.Reader) (err error) {
		there, err = care.Exists(r, ref)
		return err
	})
	return there
}
