package stock_test

import (
	"fmt"
	"testing"

	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

func (w *township) expectOrderForm(want string) {
	w.T.Helper()
	got := ""
	for _, row := range w.orderPage().Rows {
		got += fmt.Sprintf("%s:%s ", row.Medicine, row.Field.Value)
	}
	if got != want {
		w.T.Errorf("the order form has %q, want %q", got, want)
	}
}

func (w *township) expectIssueForm(all bool, want string) {
	w.T.Helper()
	w.Settle()
	got := ""
	in := object{"station": "v01", "all": all}
	for _, row := range caretest.Show[IssuePage](w.source, storekeeper, "prescription.transfer-issue", in).Rows {
		got += fmt.Sprintf("%s:%s ", row.Medicine, row.Field.Value)
	}
	if got != want {
		w.T.Errorf("the issue form has %q, want %q", got, want)
	}
}

func TestAVillageEditsItsOrder(t *testing.T) {
	w := newTownship(t, "")
	delivery := w.Stock(w.source, storekeeper, "t1", "A", 400, 20)
	delivery.Medicine = "omeprazole"
	w.source.Do(storekeeper, ActStockIn, delivery)
	w.Stock(w.V01, Doctor, "v01", "V", 400, 1)
	book(w.Village, w.V01, Doctor, counter.ActCheckout, tablets(w.Village, 14, ""))
	advanceDays(w.Village, 7)
	w.expectOrderForm("metformin:3 ")

	w.V01.Refused("order-empty", Doctor, actOrder, w.orderOf())
	w.V01.Refused("order-empty", Doctor, actOrder, w.orderOf("metformin", "", "omeprazole", "0"))
	w.V01.Refused("packs-wrong", Doctor, actOrder, w.orderOf("metformin", "-1"))
	w.V01.Refused("packs-wrong", Doctor, actOrder, with(w.orderOf("metformin", "1"), "medicine", "omeprazole"))
	if _, err := w.V01.Try(Doctor, actOrder, w.orderOf("unlisted", "1")); err == nil {
		t.Error("a medicine outside the catalogue was ordered")
	}

	w.V01.Do(Doctor, actOrder, w.orderOf("metformin", "", "omeprazole", "4"))
	w.expectIssueForm(false, "omeprazole:4 ")
	w.expectIssueForm(true, "omeprazole:4 metformin: ")

	advanceDays(w.Village, 1)
	w.V01.Do(Doctor, actOrder, w.orderOf("metformin", "1", "omeprazole", "4"))
	w.expectOrderForm("metformin:1 omeprazole:4 ")
	w.expectIssueForm(false, "metformin:1 omeprazole:4 ")
}

func TestAnOrderIsOnTopOfTheGoodsInTransitThatItsFormShowed(t *testing.T) {
	w := newTownship(t, "")
	w.Stock(w.source, storekeeper, "t1", "A", 400, 20)
	w.order()
	w.issue(2)
	advanceDays(w.Village, 1)
	form := w.orderOf("metformin", "5")
	w.V01.Do(Doctor, actOrder, form)
	w.expectIssueForm(false, "metformin:5 ")

	w.issue(3)
	advanceDays(w.Village, 1)
	w.V01.Refused("ordered-meanwhile", Doctor, actOrder, form)
	w.V01.Do(Doctor, actOrder, with(form, "replaces", w.orderPage().OrderID)) // from a page opened before that issue
	w.expectIssueForm(false, "metformin:2 ")
}
