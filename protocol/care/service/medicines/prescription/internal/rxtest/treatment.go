package rxtest

import (
	"strconv"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

func (v *Village) CaseOf(id care.ID) (c rx.Case) {
	v.V01.Look(func(r protocol.Reader) (err error) {
		c, err = rx.Read(r, id)
		return err
	})
	return c
}

// Proposed is the checkout's form as the page fills it, paid in cash.
func (v *Village) Proposed(note care.ID) counter.CheckoutInput {
	form, in := v.Bill(note), Pay(note, "cash")
	in.Shown, in.Prescription = form.Total, form.Prescription
	for _, l := range form.Medicines {
		in.Packs, in.Pieces = append(in.Packs, strconv.Itoa(l.Quantity)), append(in.Pieces, strconv.Itoa(l.Pieces))
	}
	return in
}

func (v *Village) ExpectPlans(want int) {
	v.T.Helper()
	v.V01.Look(func(r protocol.Reader) error {
		takes, err := chart.Takes(r, Granny)
		if len(takes) != want {
			v.T.Errorf("she takes %d medicines, want %d", len(takes), want)
		}
		return err
	})
}

func (v *Village) ExpectPage(template string, body any, says string) {
	v.T.Helper()
	service := prescription.Service(nil, nil)
	service.Pages = append(service.Pages, care.Page{Path: "/bill", Channels: "desk", Template: "prescription/checkout", Title: "收费发药"})
	if page := caretest.PagesOf(v.T, service).Show(template, body, screen.Chinese, screen.Mode{}); !strings.Contains(page, says) {
		v.T.Errorf("%s does not say %s", template, says)
	}
}

func DoseOf(id care.ID, n int) administration.DoseEntry {
	return administration.DoseEntry{Prescription: id, Medicine: Antitoxin, Number: n, Outcome: rx.DoseGiven, Remark: "左手"}
}

const (
	Antitoxin care.ID = "antitoxin" // needs a skin test, and is unrelated to the fixture's penicillin allergy
	Saline    care.ID = "saline"
)

func TreatmentRoom(t *testing.T) *Village {
	v := Clinic(t)
	v.County.Seed(chart.MedicineKind.Ref(Antitoxin), "", &chart.Medicine{
		Generic: "破伤风抗毒素", Strength: "1500IU", Unit: "IU", Piece: "支", Each: "1500", Pack: 1, Fen: 500, Often: "bid",
		Ingredients: []string{"破伤风抗毒素"}, Routes: []string{rx.Intravenous}, SkinTest: true,
	})
	v.County.Seed(chart.MedicineKind.Ref(Saline), "", &chart.Medicine{
		Generic: "氯化钠注射液", Strength: "250ml", Form: rx.InfusionBag, Unit: "ml", Piece: "袋", Each: "250", Pack: 1, Fen: 350,
		Often: "bid", Ingredients: []string{"氯化钠"}, Routes: []string{rx.Intravenous},
	})
	v.Settle()
	return v
}

func Drip(medicine care.ID, group, rate int) prescription.Entry {
	e := OralLine(medicine, map[care.ID]protocol.Decimal{Antitoxin: "1500", Saline: "250"}[medicine], "bid", 2)
	e.Route, e.Group, e.Rate = rx.Intravenous, group, rate
	return e
}

// Infusion is signed: a group of two lines, and then any tablets.
func (v *Village) Infusion(tablets ...care.ID) care.ID {
	v.T.Helper()
	lines := []prescription.Entry{
		WithTest(Drip(Antitoxin, 1, 0), "negative"), // a claim, not a record
		Drip(Saline, 1, 40),
	}
	for _, m := range tablets {
		lines = append(lines, OralLine(m, "10", "qd", 2))
	}
	id := v.DraftAt(v.V01, Doctor, Granny, lines...)
	v.V01.Do(Doctor, "people.sign", SignInput{id, prescription.AsPrescriber})
	return id
}

func (v *Village) ApproveAndChoose(id care.ID) care.ID {
	v.T.Helper()
	v.Settle()
	v.County.Do(Pharmacist, "people.sign", SignInput{id, prescription.AsReviewer})
	v.Settle()
	v.V01.Do(Herself, prescription.Choose, prescription.Wanted{Prescription: id, Place: "v01"})
	v.Settle()
	return id
}

func PacksSlip(code string, packs ...string) counter.Slip {
	s := counter.Slip{Code: code, Packs: packs, Paid: "cash", Why: "皮试", Verified: "已人工核对"}
	for range packs {
		s.Batch = append(s.Batch, "B1")
	}
	return s
}

func SkinResult(id care.ID, result string) administration.SkinReading {
	return administration.SkinReading{Prescription: id, Medicine: Antitoxin, Result: result}
}
