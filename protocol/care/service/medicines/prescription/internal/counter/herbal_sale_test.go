package counter_test

import (
	"strconv"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
)

func TestAFormulaDoesNotGoOutWithoutAWithdrawnHerb(t *testing.T) {
	v, note := ApprovedFormula(t)
	v.County.Do(Pharmacist, "medicine.withdraw", map[string]any{"medicine": "herb-2", "why": "质量问题"})
	v.Settle()
	if v.Bill(note).Waiting == nil {
		t.Error("the checkout offers it")
	}
	v.V01.Refused("formula-incomplete", Doctor, ActCheckout, Pay(note, "cash"))
}

func TestReturnedDosesAreRefundedProRata(t *testing.T) {
	const whole = 3 * 32 * 8
	for doses := 1; doses <= 7; doses++ {
		for _, byFinance := range []bool{false, true} {
			v, note := ApprovedFormula(t)
			sale := v.V01.Do(Doctor, ActCheckout, Pay(note, "cash")).About.ID
			v.Settle()
			site, who := v.V01, Doctor
			if byFinance {
				site, who = v.County, caretest.Staff("f01", care.Finance)
			}
			site.Do(who, rx.ActReturnSale, SaleReturn{Sale: sale, Doses: strconv.Itoa(doses), Why: "不吃了"})
			v.Settle()
			v.V01.Look(func(r protocol.Reader) error {
				s, err := billing.ReadSale(r, sale)
				var got care.Fen
				for i := range s.Kept {
					got += s.Lines[i].Fen - s.Kept[i].Fen
				}
				if want := care.Fen((whole*doses + 3) / 7); got != want {
					t.Errorf("%d 剂 by %s: refunded %d, want %d", doses, who.Role, got, want)
				}
				return err
			})
		}
	}
}
