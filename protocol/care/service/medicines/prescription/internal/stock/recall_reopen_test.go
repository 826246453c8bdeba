package stock_test

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/medicationadministration"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

// withdrawDose writes what the service correction would, for her first dose.
func withdrawDose(v *Village) {
	var doses []care.ID
	v.V01.Look(func(r protocol.Reader) (err error) {
		doses, err = care.IDs(r, medicationadministration.DosesByPerson.For(Granny))
		return err
	})
	dose := protocol.Ref{Kind: medicationadministration.KindDose, ID: doses[0]}
	v.V01.Seed(care.RetractionRef(dose), Granny, &care.Retraction{Person: Granny, About: dose, At: v.Now()})
	v.Settle()
}

func TestAWithdrawnDosePutsThePatientOnTheList(t *testing.T) {
	for _, stopFirst := range []bool{false, true} {
		v := Clinic(t)
		note, id := v.Injections(1)
		lot := medicationdispense.Lot{Batch: "A", Expires: rx.DayOf(v.Now().AddDate(1, 0, 0)), Packs: 5}
		book(v, v.V01, Doctor, ActStockIn, StockIn{Place: "v01", Medicine: "ampoule", Lot: lot})
		book(v, v.County, Pharmacist, ActStockIn, StockIn{Place: "c1", Medicine: "ampoule", Lot: lot})
		v.MustSubmit(counter.ActCheckout, v.FormOf(note))
		v.GiveDose(id, "ampoule", 1)
		v.Settle()
		stop := BatchDecision{"c1", "ampoule", "A", "厂家召回"}
		if stopFirst {
			book(v, v.County, Pharmacist, actStop, stop)
			v.ExpectTasks(care.Doctor, "batch-recall", 0)
		}
		withdrawDose(v)
		if !stopFirst {
			book(v, v.County, Pharmacist, actStop, stop)
		}
		v.Settle()
		expectList(v, v.V01, Doctor, "石大妹")
	}
}

func TestALateSupplyWithoutABatchIsListed(t *testing.T) {
	v := Clinic(t)
	v.Stock(v.County, Pharmacist, "c1", "A", 400, 10)
	sale := tablets(v, 5, "")
	v.V01.Cut()
	book(v, v.V01, Doctor, counter.ActCheckout, sale) // the village keeps no stock
	book(v, v.County, Pharmacist, actStop, batchA("c1"))
	v.ExpectTasks(care.Doctor, "batch-recall", 0)
	v.V01.Restore()
	v.Settle()
	expectList(v, v.V01, Doctor, "石大妹")
}

func TestACrossingsTaskDoesNotAnswerTheStopOfAnotherBatch(t *testing.T) {
	v := Clinic(t)
	v.Stock(v.V01, Doctor, "v01", "A", 60, 1)
	v.Stock(v.V01, Doctor, "v01", "B", 900, 5)
	sale := tablets(v, 0, "")
	sale.Packs[0], sale.Pieces[0] = "1", "1"
	v.V01.Cut()
	book(v, v.County, Pharmacist, actStop, batchA("v01"))
	book(v, v.V01, Doctor, counter.ActCheckout, sale)
	v.V01.Restore()
	v.ExpectTasks(care.Doctor, "stopped-batch", 1)
	v.ExpectTasks(care.Doctor, "batch-recall", 0)
	book(v, v.County, Pharmacist, actStop, BatchDecision{"v01", "metformin", "B", "厂家召回"})
	v.Settle()
	expectList(v, v.V01, Doctor, "石大妹")
}

func TestLiftingOneOfTwoStopsLeavesTheListAsItIs(t *testing.T) {
	for _, contacted := range []bool{false, true} {
		v, _ := soldBatchA(t)
		book(v, v.County, Pharmacist, actStop, batchA("c1"))
		v.Settle()
		open := 1
		if contacted {
			book(v, v.V01, Doctor, ActRecordRecall, outcomeFor(expectList(v, v.V01, Doctor, "石大妹"), "told"))
			open = 0
		} else {
			v.Advance(60 * Day) // a first stop would no longer find her
		}
		book(v, v.V01, Doctor, actStop, batchA("v01"))
		v.Settle()
		book(v, v.County, Pharmacist, actResume, batchA("c1"))
		v.ExpectTasks(care.Doctor, "batch-recall", open)
	}
}
