package counter_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/quote"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/status"
)

func expectState(v *Village, note care.ID, want string) {
	v.T.Helper()
	s := caretest.Show[prescription.VisitState](v.V01, Doctor, "people.state", NoteOnly{Note: note})
	if got := fmt.Sprint(s.Mark.Text, "|", int64(s.Fen), "|", s.Next); got != want {
		v.T.Errorf("the visit is %s, want %s", got, want)
	}
}

func TestACourseIsDrawnGivenAndReturnedFromOneBalance(t *testing.T) {
	v := TreatmentRoom(t)
	id := v.ApproveAndChoose(v.Infusion())
	note := v.CaseOf(id).Note
	v.V01.Cut()
	expectState(v, note, "待皮试|0|录皮试结果")
	if hers := caretest.Show[prescription.MinePage](v.V01, Herself, "prescription.mine", nil).Rows[0].Mark; hers.Text != status.SkinTestDue.ToDo() {
		t.Errorf("the kiosk says %s", hers.Text)
	}
	v.V01.Do(Doctor, administration.ActSkinTest, SkinResult(id, chart.SkinNegative))
	first := v.V01.Do(Doctor, ActCheckout, v.Proposed(note)).About.ID
	v.ExpectTill(2700, billing.Takings{Cash: 2700})
	expectState(v, note, "给药中|0|记录给药")
	v.V01.Do(Doctor, "prescription.administer", DoseOf(id, 1))
	v.V01.Refused("doses-given", Doctor, rx.ActReturnSale, SaleReturn{Sale: first, Packs: []string{"2", "2"}, Why: "不打了"})
	v.V01.Refused("doses-given", Doctor, "prescription.take-back", Mistake{first, "拿错了"})
	v.V01.Do(Doctor, "prescription.administer", DoseOf(id, 2))
	v.V01.Refused("not-drawn", Doctor, "prescription.administer", DoseOf(id, 3))
	expectState(v, note, "给药中|0|")

	v.Advance(Day) // the prescription itself has expired
	expectState(v, note, "给药中|0|收费发药")
	if due := caretest.Show[CounterPage](v.V01, DoctorAsPharmacist, "prescription.counter", nil).Wait.Rows; len(due) != 1 {
		t.Errorf("on the second day the pharmacist's counter lists %v", due)
	}
	form := v.Proposed(note)
	wrong := v.V01.Do(Doctor, ActCheckout, form).About.ID
	v.V01.Refused("amount-changed", Doctor, ActCheckout, form)
	v.V01.Refused("later-handout", Doctor, "prescription.take-back", Mistake{first, "拿错了"})
	v.V01.Do(Doctor, "prescription.take-back", Mistake{wrong, "拿错了"})
	second := v.V01.Do(Doctor, ActCheckout, v.Proposed(note)).About.ID
	v.ExpectTill(4400, billing.Takings{Cash: 4400})
	v.V01.Refused("doses-given", Doctor, rx.ActReturnSale, SaleReturn{Sale: first, Packs: []string{"2", "2"}, Why: "不打了"})
	infused := caretest.Show[SalePage](v.V01, Doctor, "prescription.sale", SaleInput{first})
	v.ExpectPage("prescription/sale", infused, "/prescription/sale/"+string(second))
	v.V01.Do(Doctor, "prescription.administer", DoseOf(id, 3))
	v.V01.Do(Doctor, rx.ActReturnSale, SaleReturn{Sale: second, Packs: []string{"1", "1"}, Why: "不打了"})
	v.V01.Refused("course-ended", Doctor, "prescription.administer", DoseOf(id, 4))
	expectState(v, note, "已完成|0|")
	v.V01.Restore()
	expectOrder(v, BillOrder(note), 3550, 0, 0)
}

func TestAFormulaIsReturnedByDosesAndCheckedWhileAnyIsLeft(t *testing.T) {
	v, in := Herbalist(t)
	sell := func(herbs string) care.ID {
		in.Herbs = herbs
		id := v.V01.Do(Doctor, ActCompose, in.Form()).About.ID
		v.V01.Do(Doctor, "people.sign", SignInput{ID: id, As: prescription.AsPrescriber})
		v.ApproveAndChoose(id)
		v.ExpectPage("prescription/checkout", v.Bill(in.Note), `name="doses"`)
		form := Pay(in.Note, "cash")
		form.Doses, form.Why = "5", "先吃五剂"
		return v.V01.Do(Doctor, ActCheckout, form).About.ID
	}
	sale := sell("陈皮6g 法半夏9g 炙甘草4.5g")
	sell("陈皮6g 白术10g 茯苓10g") // its entry on the medication list has the same name
	v.ExpectPage("prescription/sale", caretest.Show[SalePage](v.V01, Doctor, "prescription.sale", SaleInput{sale}), "5 剂")
	in.Herbs = "制附子6g 先煎"
	next := v.V01.Do(Doctor, ActCompose, in.Form()).About.ID
	v.V01.Refused("formula-whole", Doctor, rx.ActReturnSale, SaleReturn{Sale: sale, Packs: []string{"30"}, Why: "不要陈皮"})
	v.V01.Refused("return-many", Doctor, rx.ActReturnSale, SaleReturn{Sale: sale, Doses: "6", Why: "不吃了"})
	for left := 4; left >= 0; left-- {
		v.V01.Do(Doctor, rx.ActReturnSale, SaleReturn{Sale: sale, Seen: 4 - left, Doses: "1", Why: "不吃了"})
		sheet := fmt.Sprint(caretest.Show[prescription.SheetPage](v.V01, Doctor, "prescription.sheet", forms.PrescriptionInput{Prescription: next}))
		if warned := strings.Contains(sheet, "十八反"); warned != (left > 0) {
			t.Errorf("with %d 剂 left, 十八反 is raised: %t", left, warned)
		}
	}
	v.ExpectTill(2040, billing.Takings{Cash: 1000 + 130*8})
}

func TestTheChecksSeeASupplyUntilAllOfItIsBack(t *testing.T) {
	v := Clinic(t)
	for _, order := range [][]int{{2, 1, 0}, {0, 1, 2}, {1, 2, 0}} {
		var sales []care.ID
		for range order {
			note, _ := v.Visit()
			sales = append(sales, v.V01.Do(Doctor, ActCheckout, Pay(note, "cash")).About.ID)
			v.Advance(time.Minute)
		}
		for _, i := range order {
			v.ExpectPlans(2)
			v.V01.Do(Doctor, rx.ActReturnSale, SaleReturn{Sale: sales[i], Packs: []string{"2", "1"}, Why: "家里还有"})
		}
		v.ExpectPlans(0)
	}
}

func TestASignedLineKeepsItsPackPriceAndStrength(t *testing.T) {
	v := Clinic(t)
	note, _ := v.Visit()
	smaller, stronger := Catalogue["metformin"], Catalogue["loratadine"] // as a stored catalogue may have changed them
	smaller.Pack, smaller.Fen, stronger.Strength = 10, 999, "20mg"
	v.County.Seed(chart.MedicineKind.Ref("metformin"), "", &smaller)
	v.County.Seed(chart.MedicineKind.Ref("loratadine"), "", &stronger)
	v.Settle()
	in := Pay(note, "cash")
	in.Packs, in.Pieces, in.Verified = []string{"1", "1"}, []string{"6", ""}, "已核实"
	v.V01.Refused("strength-changed", Doctor, ActCheckout, in)
	in.Packs[1] = "0"
	v.V01.Do(Doctor, ActCheckout, in)
	v.ExpectTill(1494, billing.Takings{Cash: 1000 + 380 + 114})
}

func TestALongRenewalGivesThePolicysDaysAndTheRestAfterReview(t *testing.T) {
	for _, end := range []string{"collected", "forgone", "rejected", "lapsed"} {
		v := Clinic(t)
		outage(v, 7)
		v.Stock(v.V01, Doctor, "v01", "A", 400, 9)
		id := v.PrescribeOn(Because("病情稳定"), v.Note(), OralLine("metformin", "0.5", "bid", 84))
		v.V01.Do(Doctor, "people.sign", SignInput{ID: id, As: prescription.AsPrescriber})
		v.V01.Do(Doctor, "people.sign", SignInput{ID: id, As: prescription.AsOver})
		note := v.CaseOf(id).Note
		in := v.Proposed(note)
		in.Verified = "外院肌酐正常"
		v.V01.Do(Doctor, ActCheckout, in)
		v.ExpectShelf("A:8+6")
		expectState(v, note, "余药待审核|0|")
		v.V01.Refused("remainder-unreviewed", Doctor, ActCheckout, Pay(note, "cash"))
		v.Advance(5 * Day)
		v.V01.Restore()
		v.Settle()
		if end == "rejected" {
			v.County.Do(Pharmacist, "prescription.return", v.County.ReturnForm(id, "肾功能不全"))
			v.Settle()
			expectState(v, note, "已发药，补审未通过|0|")
			v.V01.Refused("nothing-to-charge", Doctor, ActCheckout, Pay(note, "cash"))
			continue
		}
		v.County.Do(Pharmacist, "people.sign", SignInput{ID: id, As: prescription.AsReviewer})
		v.Settle()
		expectState(v, note, "待发余药|0|收费发药")
		hers := caretest.Show[prescription.ReadPage](v.County, Herself, "prescription.read", forms.PrescriptionInput{Prescription: id}).Visit
		waiting := caretest.Show[CounterPage](v.V01, Doctor, "prescription.counter", Question{}).Wait.Rows
		form := caretest.Show[CounterPage](v.V01, Doctor, "prescription.offline", forms.PrescriptionInput{Prescription: id}).Checkout
		if hers == nil || len(waiting) != 1 || !form.Ready() {
			t.Errorf("her phone says %+v, the counter lists %v, and the form waits for %v", hers, waiting, form.Waiting)
		}
		switch in = v.Proposed(note); end {
		case "collected":
			v.ExpectPage("prescription/read", prescription.ReadPage{Visit: hers}, "剩下的药可以到卫生站取了")
			v.V01.Do(Doctor, ActCheckout, in)
			expectOrder(v, BillOrder(note), 1000+168*19, 0, 0) // the course, not the nine packs
		case "forgone":
			in.Forgo = true
			v.V01.Do(Doctor, ActCheckout, in)
		default:
			v.Advance(rx.RemainderDays * Day)
		}
		expectState(v, note, "已完成|0|")
		v.V01.Refused("nothing-to-charge", Doctor, ActCheckout, Pay(note, "cash"))
	}
}

func TestEveryWayOfHandingOutMakesTheSameBill(t *testing.T) {
	v := Clinic(t)
	atVisit := v.Reviewed()
	v.V01.Do(Doctor, ActCheckout, Pay(v.CaseOf(atVisit).Note, "cash"))
	v.Advance(Day) // a day has one visit fee
	atCounter := v.Reviewed()
	v.V01.Do(Herself, prescription.Choose, prescription.Wanted{Prescription: atCounter, Place: "v01"})
	slip := v.Slip(atCounter)
	slip.Shown = 1380
	v.V01.Do(Doctor, ActHandOut, v.V01.AtCounter(Doctor, slip))
	v.Advance(Day)
	outage(v, 7)
	beforeReview := v.Signed(v.V01)
	offline := SlipBeforeReview(beforeReview)
	offline.Shown = 1380
	v.V01.Do(Doctor, ActHandOutOffline, v.V01.AtCounter(Doctor, offline))
	v.V01.Restore()
	for _, id := range []care.ID{atVisit, atCounter, beforeReview} {
		expectOrder(v, BillOrder(v.CaseOf(id).Note), 1380, 0, 0)
	}
}

func TestAnOfflineHandOutWithoutItsPagesBasisIsRefused(t *testing.T) {
	v := Clinic(t)
	outage(v, 7)
	id := v.Signed(v.V01)
	v.V01.Refused("basis-missing", Doctor, ActHandOutOffline, SlipBeforeReview(id))
	v.ExpectTill(0, billing.Takings{})
	v.V01.Do(Doctor, ActHandOutOffline, v.V01.AtCounter(Doctor, SlipBeforeReview(id)))
	v.ExpectTill(1380, billing.Takings{Cash: 1380})
}

func TestFinanceAndTheCounterRefundALineOnce(t *testing.T) {
	finance := caretest.Staff("f01", care.Finance)
	for _, apart := range []bool{false, true} {
		v := Clinic(t)
		note, _ := v.Visit()
		sale := v.V01.Do(Doctor, ActCheckout, Pay(note, "cash")).About.ID
		v.Settle()
		page := fmt.Sprint(caretest.Show[SalePage](v.County, finance, "prescription.sale", SaleInput{sale}))
		if strings.Contains(page, "二甲双胍") || strings.Contains(page, "metformin") {
			t.Errorf("finance reads %s", page)
		}
		back := SaleReturn{Sale: sale, Packs: []string{"1", "1"}, Why: "多收"}
		v.V01.Cut()
		v.County.Do(finance, rx.ActReturnSale, back)
		v.County.Refused("refund-pending", finance, rx.ActReturnSale, back)
		if apart {
			v.V01.Do(Doctor, rx.ActReturnSale, back)
		}
		v.V01.Restore()
		v.Settle()
		if !apart {
			v.ExpectPlans(2)
			expectState(v, note, "待退|980|去退款")
			got := caretest.Show[SalePage](v.County, finance, "prescription.sale", SaleInput{sale}).Account.Refunders
			if len(got) != 1 || got[0].Place == "" || got[0].Method != "现金" {
				t.Errorf("finance is told that %v refunds", got)
			}
			if got := caretest.Show[SalePage](v.V01, Doctor, "prescription.sale", SaleInput{sale}).Account.Refunders; got != nil {
				t.Errorf("the counter is sent to %v", got)
			}
			v.V01.Do(Doctor, "payment.tender", map[string]any{"order": BillOrder(note), "shown": 980, "refund": true, "paid": "cash"})
		}
		back.Seen = 1
		v.V01.Refused("return-many", Doctor, rx.ActReturnSale, back)
		expectOrder(v, BillOrder(note), 1380, 0, 0)
		expectState(v, note, "已完成|0|")
	}
}

func TestAVisitIsNotCompleteWhileMoneyIsOpen(t *testing.T) {
	v := Clinic(t)
	expectState(v, v.Note(), "未收费|0|收费")
	for tender, want := range map[string]string{
		"paid=cash":                      "已完成|0|",
		"paid=free":                      "已完成|0|",
		"paid=qr&amount=5":               "欠|500|去收款",
		"paid=insurance&authorised=true": "待确认医保|0|办医保结算",
	} {
		v.Advance(Day) // a day has one visit fee
		note := v.Note()
		v.MustSubmit(ActCheckout, typed(t, note, tender))
		expectState(v, note, want)
	}
}

func TestTheCheckoutProposesTheVialsOfOneDay(t *testing.T) {
	for _, tc := range []struct {
		name, route, often   string
		dose                 protocol.Decimal
		perPack, days, packs int
		want                 string // pieces prescribed, pieces proposed, and the doses that those cover
	}{
		{"part of an ampoule", rx.Intramuscular, "qd", "0.2", 10, 5, 0, "5 1 1"},
		{"a vial and a half", rx.Intramuscular, "bid", "1.5", 1, 2, 0, "8 4 2"},
		{"one dose from a box", rx.Intramuscular, "st", "1", 10, 1, 0, "1 1 1"},
		{"a pen", rx.Subcutaneous, "qd", "0.2", 1, 5, 0, "1 1 0"},
		{"prefilled syringes", rx.Subcutaneous, "qd", "1", 1, 5, 0, "5 1 1"},
		{"signed with shared vials", rx.Intramuscular, "qd", "0.5", 1, 4, 2, "2 1 2"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			v := Clinic(t)
			v.County.Seed(chart.MedicineKind.Ref("vial"), "", &chart.Medicine{
				Generic: "示例注射液", Form: "16", Unit: "g", Piece: "支", Each: "1", Pack: tc.perPack, Routes: []string{tc.route},
			})
			v.Settle()
			e := OralLine("vial", tc.dose, tc.often, tc.days)
			e.Route = tc.route
			if tc.packs > 0 {
				e.Quantity = fmt.Sprint(tc.packs)
			}
			id := v.Prescribe(v.Note(), e)
			c := v.CaseOf(id)
			row := v.Bill(c.Note).Medicines[0]
			v.V01.Look(func(r protocol.Reader) error {
				b, err := rx.CaseBalance(r, &c)
				if err != nil {
					return err
				}
				pieces := b.Lines[0].PiecesOf(&row.BillLine)
				doses := quote.Doses(DoseGroups(b, id), []int{pieces})
				if got := fmt.Sprint(b.Lines[0].Prescribed(), pieces, len(doses)); got != tc.want {
					t.Errorf("got %s, want %s", got, tc.want)
				}
				return nil
			})
		})
	}
}
