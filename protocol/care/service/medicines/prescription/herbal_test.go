package prescription_test

import (
	"fmt"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/medicine"
	. "xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

func TestAFormulaGoesFromTheDoctorToTheCounter(t *testing.T) {
	v, in := Herbalist(t)
	in.Herbs = "黄芪１５ｇ，白术 10克、茯苓12 炙甘草 4.5g\n陈皮6g；三七 3g 冲服 砂仁6g（后下）"
	id := v.V01.Do(Doctor, ActCompose, in.Form()).About.ID
	v.V01.Refused("herbs-apart", Doctor, ActCompose, ChangedOrder(v.V01, id, Metformin()))
	v.V01.Refused("herbs-apart", Doctor, ActCompose, NewOrder(v.V01, v.Note(), FaceToFace, OralLine("herb-0", "15", "qd", 7)))

	form := orderForm(v, Granny, in.Note).Herbal
	in.Prescription, in.Revision, in.Herbs, in.Advice = form.ID, form.Revision, form.Herbs.Value, "忌生冷"
	v.V01.Do(Doctor, ActCompose, in.Form())
	v.V01.Refused("changed", Doctor, ActCompose, in.Form())
	v.V01.Do(Doctor, "people.sign", SignInput{ID: id, As: AsPrescriber})
	v.ApproveAndChoose(id)
	slip := PacksSlip(v.Code(id), "105", "70", "84", "32", "42", "21", "42")
	v.V01.Refused("doses-wrong", Doctor, "prescription.hand-out", v.V01.AtCounter(Doctor, slip)) // grams in place of 剂
	slip.Packs, slip.Doses = nil, "7"
	v.V01.Do(Doctor, "prescription.hand-out", v.V01.AtCounter(Doctor, slip))
	if handed := caretest.Show[SheetPage](v.V01, Doctor, "prescription.sheet", forms.PrescriptionInput{Prescription: id}); len(handed.Papers) != 1 || handed.Collect != "" {
		t.Errorf("after the hand-over the sheet offers %+v and %q, want printing alone", handed.Papers, handed.Collect)
	}
	paper := caretest.Show[parts.Sheet](v.V01, care.Machine("printing"), File, forms.PrescriptionInput{Prescription: id})
	text := fmt.Sprint(paper.Title, paper.Rows, paper.Sections, paper.QRLines)
	for _, want := range []string{
		"中药饮片处方笺", "[黄芪 15 g 白术 10 g 茯苓 12 g]", "炙甘草 4.5 g", "砂仁 6 g（后下）", "共 7 剂，每天 1 剂，水煎，分 2 次内服",
		"脾虚证", "忌生冷", "31.68 元", "已发药，不能再凭此取药",
	} {
		if !strings.Contains(text, want) {
			t.Errorf("the paper lacks %q: %s", want, text)
		}
	}

	in.Prescription, in.Herbs = "", "海藻 10g"
	next := v.V01.Do(Doctor, ActCompose, in.Form()).About.ID
	sheet := caretest.Show[SheetPage](v.V01, Doctor, "prescription.sheet", forms.PrescriptionInput{Prescription: next})
	if said := fmt.Sprint(sheet.Rows, sheet.Unchecked); !strings.Contains(said, "十八反") || strings.Contains(said, "不能识别") {
		t.Errorf("against the formula that she takes, the sheet says %s", said)
	}
}

func TestTheLongestFormulaIsDispensedFromStockInOneChange(t *testing.T) {
	v, in := Herbalist(t)
	for i := range MostHerbs {
		id, name := care.ID(fmt.Sprint("h", i)), string(rune('一'+i))+"草"
		v.County.Seed(chart.MedicineKind.Ref(id), "", &chart.Medicine{
			Generic: name, Form: chart.FormHerb, Unit: "g", Piece: "g", Each: "1", Pack: 1, Fen: 5, Often: "qd", Routes: []string{"1"},
		})
		v.Settle()
		v.V01.Do(Doctor, "prescription.stock-in", StockIn{Place: "v01", Medicine: id, Lot: medicationdispense.Lot{Batch: "B1", Expires: rx.DayOf(v.Now().AddDate(1, 0, 0)), Packs: 500}})
		in.Herbs += name + " 3g "
	}
	id := v.V01.Do(Doctor, ActCompose, in.Form()).About.ID
	v.V01.Do(Doctor, "people.sign", SignInput{ID: id, As: AsPrescriber})
	v.ApproveAndChoose(id)
	sale := Pay(in.Note, "cash")
	sale.Verified = "已人工核对"
	v.V01.Do(Doctor, counter.ActCheckout, sale)
	v.V01.Look(func(r protocol.Reader) error {
		lots, _, err := stock.Pharmacy{ID: "v01", Site: "v01"}.Lots(r, "h39")
		if len(lots) != 1 || lots[0].Packs != 479 {
			t.Errorf("the last herb's stock is %+v", lots)
		}
		return err
	})
}

func TestAFormulaIsNeverGuessed(t *testing.T) {
	v, in := Herbalist(t)
	for text, code := range map[string]protocol.Code{
		"":               "herbs-count",
		"黄芪":             "herbs-unread",
		"黄芪 15mg 白术 10g": "herbs-unread",
		"黄芪 1,5g":        "herbs-unread",
		"黄芪 15g 久煎":      "herbs-unread",
		"黄芪 白术 10g":      "herbs-unread",
		"黄 15g":          "herb-unknown",
		"黄芪 -15g":        "herbs-unread",
		"盐酸二甲双胍片 1g":     "herb-unknown",
		"黄芪 15g 北芪 10g":  "line-twice",
		"黄芪 0g":          "grams-wrong",
		"黄芪 1500g":       "grams-wrong",
		"黄芪 15g 黄芪 10g":  "line-twice",
	} {
		in.Herbs = text
		_, err := v.V01.Try(Doctor, ActCompose, in.Form())
		if no, refused := protocol.AsRefusal(err); !refused || no.Code != code || no.Field != "rx.herbal.herbs" {
			t.Errorf("%q: %v, want %s", text, err, code)
		}
	}
	v.County.Refused("herb-unit", Pharmacist, "medicine.enter", medicine.Entry{
		ID: "bag", Generic: "黄芪", Form: chart.FormHerb, Pack: 500, Usual: "10", Price: "40", For: "补气",
	})
}

func TestIncompatibleHerbsNeedAReasonAndASecondSignature(t *testing.T) {
	v, in := Herbalist(t)
	for _, herbs := range []string{"制附子 6g 先煎，法半夏 9g", "炙甘草 6g，海藻 10g"} {
		in.Herbs, in.Why = herbs, ""
		id := v.V01.Do(Doctor, ActCompose, in.Form()).About.ID
		if said := fmt.Sprint(caretest.Show[SheetPage](v.V01, Doctor, "prescription.sheet", forms.PrescriptionInput{Prescription: id}).Said); !strings.Contains(said, "十八反") {
			t.Errorf("%s: the sheet says %s", herbs, said)
		}
		v.V01.Refused("reason-missing", Doctor, "people.sign", SignInput{ID: id, As: AsPrescriber})
		in.Why = "病情需要"
		id = v.V01.Do(Doctor, ActCompose, in.Form()).About.ID
		if v.V01.Do(Doctor, "people.sign", SignInput{ID: id, As: AsPrescriber}); v.State(v.V01, id) != medicationrequest.Second {
			t.Errorf("%s needs no second signature", herbs)
		}
	}
}

func TestACountedHerbIsWeighedAndPricedByTheKilogram(t *testing.T) {
	v, in := Herbalist(t)
	v.County.Do(Pharmacist, "medicine.enter", medicine.Entry{
		ID: "ginger", Generic: "生姜", Form: chart.FormHerb, Usual: "9", Price: "0.16元/10g", Counted: "3g/片", For: "散寒",
	})
	v.County.Do(caretest.Staff("y02", care.Pharmacist), "medicine.accept", medicine.Reviewed{Drafts: []string{"ginger/1"}})
	v.Settle()
	in.Herbs = "黄芪3片"
	v.V01.Refused("grams-wrong", Doctor, ActCompose, in.Form())
	in.Herbs = "生姜3片（后下5分钟）"
	v.V01.Do(Doctor, ActCompose, in.Form())
	in.Herbs = orderForm(v, Granny, in.Note).Herbal.Herbs.Value
	id := v.V01.Do(Doctor, ActCompose, in.Form()).About.ID
	v.V01.Look(func(r protocol.Reader) error {
		p, _, err := rx.Find(r, id)
		if l := p.Lines[0]; l.Dose != "9" || l.Prepare != "3片，后下5分钟" || rx.FeeOf(&p) != 101 { // 63 g at 1.6 fen
			t.Errorf("%+v costs %d", l, rx.FeeOf(&p))
		}
		return err
	})
}

func TestAHerbIsBoiledFirstOnlyInAFormulaThatIsBoiled(t *testing.T) {
	v, in := Herbalist(t)
	in.Herbs = "黄芪10g（先煎30分钟）"
	for _, in.Decoction = range []string{"开水泡服", "研末"} {
		v.V01.Refused("handling-impossible", Doctor, ActCompose, in.Form())
	}
	in.Decoction = "代煎"
	v.V01.Do(Doctor, ActCompose, in.Form())
}
