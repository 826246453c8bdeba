package counter_test

import (
	"fmt"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/screen"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
	"xiangyi/protocol/care/service/visits/payment"
)

// receipt prints a visit's receipt, and gives its facts and the record that is stored for it.
func receipt(v *Village, who protocol.Actor, note care.ID) (facts, stored string) {
	v.T.Helper()
	ref := v.V01.Do(who, payment.ActPrint, payment.ByOrder{Order: BillOrder(note)}).About
	v.V01.Look(func(r protocol.Reader) error {
		rec, err := r.Get(ref)
		if err != nil {
			return err
		}
		slip, err := payment.SlipOf(r, ref.ID)
		facts, stored = fmt.Sprint(slip.Facts), string(rec.Head().Value)
		return err
	})
	return facts, stored
}

func TestTheReceiptNamesThePatientAndTheLines(t *testing.T) {
	v := Clinic(t)
	note, _ := v.Visit()
	sale := v.V01.Do(Doctor, ActCheckout, Pay(note, "cash")).About.ID
	v.GiveBack(sale, []string{"1", "1"}, nil)
	for _, who := range []protocol.Actor{Doctor, Herself} {
		facts, stored := receipt(v, who, note)
		for _, want := range []string{"[就诊人 石*妹]", "[盐酸二甲双胍片 1盒 3.80元]", "[一般诊疗费 1次 10.00元]"} {
			if !strings.Contains(facts, want) {
				t.Errorf("the %s's receipt lacks %s: %s", who.Role, want, facts)
			}
		}
		if strings.Count(facts, "一般诊疗费") != 1 || !strings.Contains(facts, "[收费时间 ") {
			t.Errorf("the receipt repeats the visit fee, or misnames its time: %s", facts)
		}
		if !strings.Contains(facts, "[金额（元） 13.80] [其中药费（元） 3.80]") {
			t.Errorf("the subtotal does not follow the total: %s", facts)
		}
		if strings.Contains(facts, "氯雷他定") {
			t.Errorf("the receipt lists a returned medicine: %s", facts)
		}
		if strings.Contains(stored, "二甲双胍") {
			t.Errorf("the print record holds health data: %s", stored)
		}
	}

	paper, _ := receipt(v, Doctor, note)
	v.V01.Do(Doctor, payment.ActPrint, map[string]any{"order": BillOrder(note), "browser": true})
	file := caretest.Show[parts.Slip](v.V01, Doctor, payment.BrowserFile, payment.ByOrder{Order: BillOrder(note)})
	if got := fmt.Sprint(file.Facts); got != paper {
		t.Errorf("the browser prints %s, and the station %s", got, paper)
	}
}

func TestTheReceiptOfProtectedCareHasNoLines(t *testing.T) {
	v := Clinic(t)
	note := v.CaseOf(v.Risperidone()).Note
	v.V01.Do(Doctor, ActCheckout, Pay(note, "cash"))
	for _, who := range []protocol.Actor{Doctor, Herself} {
		facts, _ := receipt(v, who, note)
		if strings.Contains(facts, "利培酮") || strings.Contains(facts, "1盒") || !strings.Contains(facts, "13.00") {
			t.Errorf("the %s's receipt is %s", who.Role, facts)
		}
	}
}

func TestTheReceiptOfADebtDatesEachPayment(t *testing.T) {
	v := Clinic(t)
	note := v.Note()
	v.V01.Do(Doctor, ActCheckout, Pay(note, billing.SoldOnAccount))
	var want []string
	for _, part := range []payment.TenderInput{{Shown: 1000, Amount: "4.00"}, {Shown: 600, Amount: "6.00"}} {
		v.Advance(Day)
		part.Order, part.Paid = BillOrder(note), billing.SoldCash
		v.V01.Do(Doctor, "payment.tender", part)
		want = append(want, "[收款 "+screen.Stamp(v.Now())+" 现金 "+part.Amount+"]")
	}
	if facts, _ := receipt(v, Doctor, note); !strings.Contains(facts, strings.Join(want, " ")) {
		t.Errorf("the receipt is %s, want %s", facts, want)
	}
}

func TestTheAmountFieldNamesTheDepositBesideADeferredClaim(t *testing.T) {
	bill := Checkout{Claim: billing.ClaimFindings{Offered: true}}
	var offline screen.Page
	offline.Freshness.Sync.Network = "down"
	if label := bill.Tender(offline).Fields[0].Label; !strings.Contains(label, "押金") {
		t.Errorf("the field is %s", label)
	}
}
