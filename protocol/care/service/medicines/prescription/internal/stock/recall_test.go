package stock_test

import (
	"fmt"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

// soldBatchA has both places stock batch A, and the village sell five tablets of it.
func soldBatchA(t *testing.T) (v *Village, sale care.ID) {
	v = Clinic(t)
	v.Stock(v.County, Pharmacist, "c1", "A", 400, 10)
	v.Stock(v.V01, Doctor, "v01", "A", 400, 10)
	sale = book(v, v.V01, Doctor, counter.ActCheckout, tablets(v, 5, ""))
	v.Settle()
	return v, sale
}

// expectList finds the one open list at a site, and compares its names.
func expectList(v *Village, at *caretest.Site, who care.Actor, want string) RecallPage {
	v.T.Helper()
	var open []care.Found[care.Task]
	at.Look(func(r protocol.Reader) (err error) {
		open, err = care.TaskType{Reason: "batch-recall", For: []care.Role{who.Role}}.List(r, "")
		return err
	})
	if len(open) != 1 {
		v.T.Fatalf("%d lists are open", len(open))
	}
	page := caretest.Show[RecallPage](at, who, ViewRecall, object{"task": open[0].Ref.ID})
	var names []string
	for _, row := range page.Table.Rows {
		names = append(names, row.Cells[1].Text)
	}
	if got := strings.Join(names, " "); got != want {
		v.T.Errorf("the list has %q, want %q", got, want)
	}
	return page
}

func outcomeFor(page RecallPage, outcome string) object {
	return object{"task": page.Task, "handout": page.Fields[0].Options[1].Value, "outcome": outcome}
}

func returnTablets(v *Village, sale care.ID, seen int, pieces string) {
	back := counter.SaleReturn{Sale: sale, Seen: seen, Packs: []string{"0"}, Pieces: []string{pieces}, Why: "召回"}
	book(v, v.V01, Doctor, rx.ActReturnSale, back)
}

func TestAStoppedBatchHasOneListOfPatients(t *testing.T) {
	v, _ := soldBatchA(t)
	book(v, v.V01, Doctor, counter.ActCheckout, tablets(v, 5, ""))
	v.Settle()
	v.V01.Cut()
	book(v, v.County, Pharmacist, actStop, batchA("c1"))
	v.Settle()
	book(v, v.V01, Doctor, actStop, batchA("v01"))
	expectList(v, v.V01, Doctor, "石大妹")
	v.V01.Restore()
	v.Advance(60 * Day) // using the tablets up takes nobody off it
	v.ExpectTasks(care.Doctor, "batch-recall", 1)
	v.ExpectTasks(care.Pharmacist, "batch-recall", 0)
	page := expectList(v, v.V01, Doctor, "石大妹")
	v.ExpectPage("prescription/recall", page, "厂家召回")
	v.County.ShowRefused("not-own-stock", Colleague, ViewRecall, object{"task": page.Task})
	v.V01.Refused("outcome-missing", Doctor, ActRecordRecall, outcomeFor(page, ""))
	v.V01.Refused("reason-missing", Doctor, ActRecordRecall, outcomeFor(page, "other"))

	v.V01.Cut()
	book(v, v.V01, Doctor, ActRecordRecall, outcomeFor(page, "told"))
	v.V01.Refused("not-listed", Doctor, ActRecordRecall, outcomeFor(page, "told"))
	book(v, v.County, Pharmacist, ActRecordRecall, outcomeFor(page, "none-left"))
	v.V01.Restore()
	v.ExpectTasks(care.Doctor, "batch-recall", 0)
}

func TestAListEndsWithTheDanger(t *testing.T) {
	for name, end := range map[string]func(v *Village, sale care.ID){
		"returned": func(v *Village, sale care.ID) {
			returnTablets(v, sale, 0, "2")
			v.ExpectTasks(care.Doctor, "batch-recall", 1)
			returnTablets(v, sale, 1, "3")
		},
		"taken back": func(v *Village, sale care.ID) {
			book(v, v.V01, Doctor, "prescription.take-back", counter.Mistake{Handout: sale, Why: "召回"})
		},
		"resumed": func(v *Village, _ care.ID) { book(v, v.County, Pharmacist, actResume, batchA("c1")) },
	} {
		t.Run(name, func(t *testing.T) {
			v, sale := soldBatchA(t)
			book(v, v.County, Pharmacist, actStop, batchA("c1"))
			v.ExpectTasks(care.Doctor, "batch-recall", 1)
			end(v, sale)
			v.ExpectTasks(care.Doctor, "batch-recall", 0)
		})
	}
}

func TestAProtectedPatientIsListedWithoutAName(t *testing.T) {
	v := Clinic(t)
	lot := medicationdispense.Lot{Batch: "A", Expires: rx.DayOf(v.Now().AddDate(1, 0, 0)), Packs: 5}
	note := v.CaseOf(v.Risperidone()).Note
	v.V01.Do(Doctor, "prescription.stock-in", StockIn{Place: "v01", Medicine: "risperidone", Lot: lot})
	sale := book(v, v.V01, Doctor, counter.ActCheckout, Pay(note, "cash"))
	v.Advance(2 * Day) // the doctor's opening has ended
	book(v, v.V01, Doctor, actStop, BatchDecision{"v01", "risperidone", "A", "厂家召回"})
	v.Settle()
	page := expectList(v, v.V01, Doctor, care.NotListed)
	if text := fmt.Sprintf("%+v", page); strings.Contains(text, "石大妹") || !strings.Contains(text, "/sale/"+string(sale)) {
		t.Errorf("the list names her, or does not lead to her sale: %s", text)
	}
	book(v, v.V01, Doctor, ActRecordRecall, outcomeFor(page, "told"))
	v.ExpectTasks(care.Doctor, "batch-recall", 0)
}

func TestASupplyThatRanOutIsNotListed(t *testing.T) {
	v, _ := soldBatchA(t)
	v.Advance(30 * Day)
	book(v, v.County, Pharmacist, actStop, batchA("c1"))
	v.ExpectTasks(care.Doctor, "batch-recall", 0)
}

func TestAnOutcomeDoesNotAnswerALaterStop(t *testing.T) {
	v, _ := soldBatchA(t)
	for range 2 {
		book(v, v.County, Pharmacist, actStop, batchA("c1"))
		v.Settle()
		book(v, v.V01, Doctor, ActRecordRecall, outcomeFor(expectList(v, v.V01, Doctor, "石大妹"), "told"))
		v.ExpectTasks(care.Doctor, "batch-recall", 0)
		book(v, v.County, Pharmacist, actResume, batchA("c1"))
		v.Settle()
	}
}

func TestASaleThatCrossedAStopTakesThePatientOffTheList(t *testing.T) {
	for _, resumed := range []bool{false, true} {
		v, _ := soldBatchA(t)
		second := tablets(v, 5, "")
		v.V01.Cut()
		book(v, v.County, Pharmacist, actStop, batchA("c1"))
		v.ExpectTasks(care.Doctor, "batch-recall", 1)
		sale := book(v, v.V01, Doctor, counter.ActCheckout, second)
		v.V01.Restore()
		v.ExpectTasks(care.Doctor, "stopped-batch", 1)
		v.ExpectTasks(care.Doctor, "batch-recall", 0)
		if resumed {
			book(v, v.County, Pharmacist, actResume, batchA("c1"))
			v.ExpectTasks(care.Doctor, "batch-recall", 0)
		} else {
			returnTablets(v, sale, 0, "5")
			v.ExpectTasks(care.Doctor, "batch-recall", 1) // she still has the first sale's tablets
		}
		v.ExpectTasks(care.Doctor, "stopped-batch", 0)
	}
}

func TestAHospitalsListGoesToItsPharmacists(t *testing.T) {
	v := Clinic(t)
	v.Stock(v.County, Pharmacist, "c1", "A", 400, 10)
	id := v.Reviewed()
	v.V01.Do(Herself, prescription.Choose, prescription.Wanted{Prescription: id, Place: "c1"})
	v.Settle()
	slip := v.Slip(id)
	slip.Batch = []string{"A"}
	book(v, v.County, Pharmacist, counter.ActHandOut, v.County.AtCounter(Pharmacist, slip))
	book(v, v.County, Pharmacist, actStop, batchA("c1"))
	v.ExpectTasks(care.Doctor, "batch-recall", 0)
	book(v, v.County, Pharmacist, ActRecordRecall, outcomeFor(expectList(v, v.County, Pharmacist, "石大妹"), "exchanged"))
	v.ExpectTasks(care.Pharmacist, "batch-recall", 0)
}

func TestASupplyWithoutABatchIsListed(t *testing.T) {
	v := Clinic(t)
	book(v, v.V01, Doctor, counter.ActCheckout, tablets(v, 5, "")) // the village keeps no stock
	v.Stock(v.County, Pharmacist, "c1", "A", 400, 10)
	book(v, v.County, Pharmacist, actStop, batchA("c1"))
	v.Settle()
	page := expectList(v, v.V01, Doctor, "石大妹")
	v.ExpectPage("prescription/recall", page, "未记录")
	book(v, v.V01, Doctor, ActRecordRecall, outcomeFor(page, "none-left"))
	v.ExpectTasks(care.Doctor, "batch-recall", 0)
}
