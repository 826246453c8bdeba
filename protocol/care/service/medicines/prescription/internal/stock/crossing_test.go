package stock_test

import (
	"strconv"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

func countAs(v *Village, in StockIn, shown, counted int) {
	in.Packs = shown
	book(v, v.V01, Doctor, "prescription.stocktake", Stocktake{in, strconv.Itoa(counted), "清点"})
}

func wantSides(v *Village, reason string, want ...string) {
	v.T.Helper()
	v.ExpectTasks(care.Doctor, reason, 1)
	tt := care.TaskTypesOf([]care.Service{AddTo(care.Service{})})[reason]
	v.V01.Look(func(r protocol.Reader) error {
		open, err := tt.List(r, "v01")
		if len(open) != 1 {
			v.T.Fatalf("%d tasks at the desk: %v", len(open), err)
		}
		sides, err := tt.Sides(care.NewLook(r, Doctor), open[0].Ref.ID, open[0].Value)
		if len(sides) != len(want) {
			v.T.Fatalf("sides %+v: %v", sides, err)
		}
		for i, s := range sides {
			if s.Did != want[i] || !strings.Contains(s.What, "二甲双胍") {
				v.T.Errorf("side %d is %+v", i, s)
			}
		}
		return err
	})
}

func TestACountThatCrossedTheCountysBookingIsRepeated(t *testing.T) {
	for did, tt := range map[string]struct{ onShelf, afterSync int }{"药品入库": {430, 450}, "冲销入库": {390, 370}} {
		v := NewVillage(t)
		in := v.Stock(v.V01, Doctor, "v01", "A", 400, 390)
		v.Advance(time.Second)
		v.Stock(v.County, Pharmacist, "v01", "A", 400, 20)
		v.V01.Cut()
		if did == "药品入库" {
			v.Stock(v.County, Pharmacist, "v01", "A", 400, 20)
		} else {
			book(v, v.County, Pharmacist, "prescription.reverse-receipt", ReceiptReversal{lastReceipt(v, v.County, Pharmacist), "写错了"})
		}
		countAs(v, in, 410, tt.onShelf)
		countAs(v, in, tt.onShelf, tt.onShelf)
		v.V01.Restore()
		v.Settle()
		wantSides(v, "stock-recount", did, "盘点")

		countAs(v, in, tt.afterSync, tt.onShelf)
		v.Settle()
		v.ExpectTasks(care.Doctor, "stock-recount", 0)
		countAs(v, in, tt.onShelf, tt.onShelf) // refused unless that is the balance
	}
}

func TestACountThatCrossedNothingStands(t *testing.T) {
	v := NewVillage(t)
	in := v.Stock(v.County, Pharmacist, "v01", "A", 400, 20)
	v.V01.Cut()
	v.Stock(v.County, Pharmacist, "v01", "B", 400, 5)
	countAs(v, in, 20, 18)
	v.V01.Refused("stock-changed", Doctor, "prescription.stocktake", Stocktake{in, "18", "清点"})
	v.County.Refused("not-own-stock", Doctor, "prescription.stocktake", Stocktake{in, "18", "清点"})
	v.Advance(time.Hour)
	v.V01.Restore()
	v.Settle()
	v.ExpectTasks(care.Doctor, "stock-recount", 0)
}

func TestAReleasedStationsCountIsRepeatedIfItArrivesLate(t *testing.T) {
	for delay, tasks := range map[time.Duration]int{time.Second: 0, time.Hour: 1} {
		v := NewVillage(t)
		in := v.Stock(v.County, Pharmacist, "v01", "A", 400, 20)
		line := MovementLine{Medicine: in.Medicine, Batch: in.Batch, Expires: in.Expires}
		count := Movement{Place: "v01", Type: MovedCount, Lines: []MovementLine{line}, At: v.Now()}
		_, err := v.V01.Model.Do(t.Context(), protocol.Order{Action: "prescription.stocktake"}, func(tx protocol.Tx) error {
			return care.Put(tx, MovementKind, tx.NewID(), &count)
		})
		if err != nil {
			t.Fatal(err)
		}
		v.Advance(delay)
		v.Settle()
		v.ExpectTasks(care.Doctor, "stock-recount", tasks)
	}
}

func TestAHandoutThatCrossedABatchStopCallsThePatientBack(t *testing.T) {
	for _, stopped := range []string{"FIRST", "LAST"} {
		v := Clinic(t)
		v.Stock(v.V01, Doctor, "v01", "FIRST", 60, 5)
		v.Stock(v.V01, Doctor, "v01", "LAST", 900, 5)
		sale := tablets(v, 11, "")
		v.V01.Cut()
		book(v, v.County, Pharmacist, "prescription.stop-batch", BatchDecision{"v01", "metformin", stopped, "厂家召回"})
		book(v, v.V01, Doctor, counter.ActCheckout, sale)
		v.V01.Restore()
		v.Settle()
		if stopped == "FIRST" {
			wantSides(v, "stopped-batch", "批号停售", "发药")
		} else {
			v.ExpectTasks(care.Doctor, "stopped-batch", 0)
		}
	}
}
