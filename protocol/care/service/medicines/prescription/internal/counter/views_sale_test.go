package counter_test

import (
	"testing"

	"xiangyi/protocol/care/caretest"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
)

func TestTheReturnPageCountsAmpoulesAndShowsItsTotalOnce(t *testing.T) {
	v := Clinic(t)
	note, _ := v.Injections(1)
	sale := v.MustSubmit(ActCheckout, v.FormOf(note))
	show := func() SalePage { return caretest.Show[SalePage](v.V01, Doctor, "prescription.sale", SaleInput{sale}) }
	if page := show(); len(page.Account.Payers) != 1 || len(page.Facts.Rows) != 1 {
		t.Errorf("the page has %v and %v", page.Account.Payers, page.Facts.Rows)
	}
	v.ExpectPage("prescription/sale", show(), "<details><summary>其他退款方式")
	v.V01.Do(Doctor, rx.ActReturnSale, SaleReturn{Sale: sale, Packs: []string{"0"}, Pieces: []string{"1"}, Why: "不打了"})
	v.ExpectPage("prescription/sale", show(), `"可退">0 支<`)
}

func TestTheReturnPageLeadsBackToItsVisit(t *testing.T) {
	v := Clinic(t)
	note, _ := v.Injections(1)
	sale := v.MustSubmit(ActCheckout, v.FormOf(note))
	v.V01.Do(Doctor, rx.ActReturnSale, SaleReturn{Sale: sale, Packs: []string{"0"}, Pieces: []string{"1"}, Why: "开错了"})
	page := caretest.Show[SalePage](v.V01, Doctor, "prescription.sale", SaleInput{sale})
	v.ExpectPage("prescription/sale", page, `href="/visit/note/`+string(note)+`"`)
}
