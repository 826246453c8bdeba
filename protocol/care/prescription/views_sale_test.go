package prescription

import (
	"testing"

	"xiangyi/protocol/care/caretest"
)

func TestTheReturnPageCountsAmpoulesAndShowsItsTotalOnce(t *testing.T) {
	v := clinic(t)
	note, _ := v.injections(1)
	sale := v.mustSubmit(actCheckout, v.formOf(note))
	show := func() SalePage { return caretest.Show[SalePage](v.v01, doctor, "prescription.sale", saleInput{sale}) }
	if page := show(); len(page.Account.Payers) != 1 || len(page.Facts.Rows) != 1 {
		t.Errorf("the page has %v and %v", page.Account.Payers, page.Facts.Rows)
	}
	v.expectPage("prescription/sale", show(), "<details><summary>其他退款方式")
	v.v01.Do(doctor, actReturnSale, SaleReturn{Sale: sale, Packs: []string{"0"}, Pieces: []string{"1"}, Why: "不打了"})
	v.expectPage("prescription/sale", show(), `"可退">0 支<`)
}

func TestTheReturnPageLeadsBackToItsVisit(t *testing.T) {
	v := clinic(t)
	note, _ := v.injections(1)
	sale := v.mustSubmit(actCheckout, v.formOf(note))
	v.v01.Do(doctor, actReturnSale, SaleReturn{Sale: sale, Packs: []string{"0"}, Pieces: []string{"1"}, Why: "开错了"})
	page := caretest.Show[SalePage](v.v01, doctor, "prescription.sale", saleInput{sale})
	v.expectPage("prescription/sale", page, `href="/visit/note/`+string(note)+`"`)
}
