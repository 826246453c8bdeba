package counter_test

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
)

func TestFinanceRefundsSomeTabletsOfAWholePack(t *testing.T) {
	v, finance := Clinic(t), caretest.Staff("f01", care.Finance)
	note, _ := v.Visit()
	sale := v.V01.Do(Doctor, ActCheckout, Pay(note, "cash")).About.ID
	v.Settle()
	if page := caretest.Show[SalePage](v.County, finance, "prescription.sale", SaleInput{sale}); !page.Lines[0].Split {
		t.Error("finance has no field for tablets")
	}
	v.County.Do(finance, rx.ActReturnSale, SaleReturn{Sale: sale, Pieces: []string{"5"}, Why: "多收"})
	v.Settle()
	if kept := v.Sale(sale).Kept[0]; kept.Quantity != 1 || kept.Pieces != 15 || kept.Fen != 665 {
		t.Errorf("%+v stays charged", kept)
	}
	expectState(v, note, "待退|95|去退款")
}
