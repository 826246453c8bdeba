package prescription_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/screen"
	. "xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
	"xiangyi/protocol/care/service/medicines/prescription/internal/shipping"
	"xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

func TestCareStepFollowsThePrescription(t *testing.T) {
	v := NewVillage(t)
	steps := func() (out []parts.CareStep) {
		v.Settle()
		v.V01.Look(func(r protocol.Reader) (err error) { out, err = CareSteps(r, Herself.ID, time.Time{}); return err })
		return out
	}
	id := v.Signed(v.V01)
	if got := steps(); len(got) != 0 {
		t.Errorf("before the review: %+v", got)
	}
	v.County.Do(Pharmacist, "people.sign", SignInput{ID: id, As: AsReviewer})
	if got := steps(); len(got) != 1 || got[0].Done {
		t.Errorf("reviewed: %+v", got)
	}
	v.V01.Do(Herself, Choose, Wanted{id, "v01"})
	v.V01.Do(Doctor, "prescription.hand-out", v.V01.AtCounter(Doctor, v.Slip(id)))
	if got := steps(); len(got) != 1 || !got[0].Done || got[0].Org != "v01" {
		t.Errorf("collected: %+v", got)
	}
}

func TestCardListAndPageShowTheSameNextStep(t *testing.T) {
	v, id := Payable(t)
	expect := func(title, button string, due care.Fen, code bool) {
		t.Helper()
		var cards []parts.CareStep
		v.V01.Look(func(r protocol.Reader) (err error) { cards, err = CareSteps(r, Herself.ID, time.Time{}); return err })
		row := caretest.Show[MinePage](v.V01, Herself, "prescription.mine", PageInput{}).Rows[0]
		page := caretest.Show[ReadPage](v.V01, Herself, "prescription.read", forms.PrescriptionInput{Prescription: id})
		card := cards[0]
		if card.Label != title || row.Mark.Text != title || page.State.Title != title {
			t.Errorf("card %q, list %q, page %q; want %q", card.Label, row.Mark.Text, page.State.Title, title)
		}
		if card.Fen != due || page.Due != due {
			t.Errorf("%s: the card asks for %d fen and the page for %d, want %d", title, card.Fen, page.Due, due)
		}
		if card.Code != page.Number || (card.Code != "") != code {
			t.Errorf("%s: the card has the code %q and the page %q", title, card.Code, page.Number)
		}
		if (page.Next != nil) != (button != "") || page.Next != nil && page.Next.Label != button {
			t.Errorf("%s: the button is %+v, want %q", title, page.Next, button)
		}
	}
	expect("药开好了，请选取药地点", "选择到哪里取药", 760, false)
	v.V01.Do(Herself, Choose, Wanted{id, "v01"})
	v.Settle()
	expect("请缴药费，再取药", "去缴费", 760, true)
	v.Prepay(id)
	v.Settle()
	expect("可以取药了", "", 0, true)
	v.V01.Cut()
	v.V01.Do(Herself, Choose, Wanted{id, "v02"})
	v.V01.Do(Herself, Choose, Wanted{id, "v01"})
	expect("正在通知取药地点", "", 0, true)
}

func TestAResidentIsToldOfTheVisitFeeUntilItIsBilled(t *testing.T) {
	v, note, id := PrepaidVisit(t)
	v.V01.Do(Herself, Choose, Wanted{id, "v01"})
	v.Settle()
	for _, at := range []*caretest.Site{v.V01, v.County} {
		page := caretest.Show[ReadPage](at, Herself, "prescription.read", forms.PrescriptionInput{Prescription: id})
		if page.VisitFee != 1000 || page.State.Title != "去取药，诊疗费还没交" {
			t.Errorf("the page says %q, and names a fee of %d", page.State.Title, page.VisitFee)
		}
	}
	v.V01.Do(Doctor, counter.ActCheckout, Pay(note, "cash"))
	if page := caretest.Show[ReadPage](v.V01, Herself, "prescription.read", forms.PrescriptionInput{Prescription: id}); page.VisitFee != 0 {
		t.Errorf("after the checkout the page names a fee of %d", page.VisitFee)
	}
}

func TestTheStationWhereSheStandsIsListedFirst(t *testing.T) {
	v := NewVillage(t)
	id := v.Reviewed()
	v.County.Seed(care.OrganisationKind.Ref("p1"), "", &care.Organisation{Name: "一心药店"})
	v.Settle()
	for at, want := range map[*caretest.Site]string{v.V01: "清溪村卫生站", v.County: "清溪村卫生站"} {
		tiles := caretest.Show[screen.Pick](at, Herself, "prescription.places", PlacesInput{Prescription: id}).All
		if tiles[0].Label != want || tiles[0].Main {
			t.Errorf("the first place is %+v, want %s", tiles[0], want)
		}
	}
}

// every place stands in the list in the same way.
func TestNoPlaceIsChosenBeforehand(t *testing.T) {
	v := NewVillage(t)
	id := v.Reviewed()
	tiles := caretest.Show[screen.Pick](v.V01, Herself, "prescription.places", PlacesInput{Prescription: id}).All
	var names []string
	for _, tile := range tiles {
		names = append(names, tile.Label)
		if tile.Main || tile.Key != "" {
			t.Errorf("%s stands out", tile.Label)
		}
	}
	if got := strings.Join(names, " "); got != "清溪村卫生站 示范县医院 别的村卫生站" {
		t.Errorf("she can choose %q", got)
	}
	if far := caretest.Show[screen.Pick](v.V01, Herself, "prescription.places", PlacesInput{Prescription: id, Villages: true}).All; len(far) != 1 || far[0].Label != "竹溪村卫生站" {
		t.Errorf("other villages: %+v", far)
	}
}

func TestDeliveryNamesTheAddressAndNoCounter(t *testing.T) {
	v, request, slip := Deliverable(t)
	id := request.Prescription
	shipment := v.County.Do(Herself, rx.ActDeliver, request).About.ID
	expect := func(label string, done bool) {
		t.Helper()
		v.Settle()
		v.V01.Look(func(r protocol.Reader) error {
			steps, err := CareSteps(r, Herself.ID, v.Now().Add(-Day))
			if s := steps[0]; s.Label != label || s.Done != done || s.Address != request.Address || s.Org != "" || s.Code != "" {
				t.Errorf("%s: the step is %+v", label, s)
			}
			return err
		})
		page := caretest.Show[ReadPage](v.V01, Herself, "prescription.read", forms.PrescriptionInput{Prescription: id})
		if page.Address != request.Address || page.Place+page.Code+page.Number != "" {
			t.Errorf("%s: the page is %+v", label, page)
		}
		if row := caretest.Show[MinePage](v.V01, Herself, "prescription.mine", PageInput{}).Rows[0]; row.Mark.Text != label {
			t.Errorf("%s: the list says %q", label, row.Mark.Text)
		}
	}
	expect("请缴药费，缴了才寄出", false)
	v.Prepay(id)
	expect("等药送上门", false)
	v.V01.Look(func(r protocol.Reader) error {
		paper, err := SlipOf(r, id)
		if text := fmt.Sprint(paper); !strings.Contains(text, request.Address) || strings.Contains(text, "取药") {
			t.Errorf("the slip is %s", text)
		}
		return err
	})
	v.County.Do(Pharmacist, "prescription.hand-out", v.County.AtCounter(Pharmacist, slip))
	expect("已寄出", false)
	v.County.Do(Pharmacist, "prescription.track", shipping.Tracking{Shipment: shipment, State: rx.ShipDelivered, Words: "本人"})
	expect("已签收", true)
}

func TestNobodyIsSentToAnEmptyShelf(t *testing.T) {
	v := NewVillage(t)
	v.Stock(v.V01, Doctor, "v01", "A", 400, 1)
	away := v.Stock(v.V02, Colleague, "v02", "B", 400, 1)
	first, second := v.Reviewed(), v.Reviewed()
	expect := func(id care.ID, villages bool, want ...stock.Availability) {
		t.Helper()
		pick := caretest.Show[screen.Pick](v.V01, Herself, "prescription.places", PlacesInput{Prescription: id, Villages: villages})
		var got []string
		for _, tile := range pick.All[:len(want)] {
			got = append(got, tile.Note+tile.Closed)
		}
		if fmt.Sprint(got) != fmt.Sprint(want) {
			t.Errorf("places say %v, want %v", got, want)
		}
	}
	v.V01.Do(Herself, Choose, Wanted{first, "v01"})
	expect(first, false, stock.InStock, stock.StockUnknown)
	expect(second, false, stock.OutOfStock)
	expect(second, true, stock.WasStocked)
	v.V01.Refused("out-of-stock", Herself, Choose, Wanted{second, "v01"})

	v.V02.Do(Colleague, "prescription.stocktake", stock.Stocktake{StockIn: away, Counted: "0", Why: "受潮"})
	v.Settle()
	v.V01.Do(Herself, Choose, Wanted{second, "v02"})
	v.Settle()
	page := caretest.Show[ReadPage](v.V01, Herself, "prescription.read", forms.PrescriptionInput{Prescription: second})
	if !page.Short || !v.Has(v.V01, care.NoticeRef(chart.PrescriptionKind.Ref(second), "short-v02")) {
		t.Error("she is not warned that the other village ran out")
	}
	v.V01.Do(Doctor, "prescription.cancel", forms.Reason{Prescription: first, Why: "不用了"})
	expect(second, false, stock.InStock)
}

func TestEveryReaderIsToldOfAnAlertSinceTheReview(t *testing.T) {
	for name, beforeReview := range map[string]bool{"after the review": false, "at an offline station before it": true} {
		t.Run(name, func(t *testing.T) {
			v := NewVillage(t)
			id := v.Signed(v.V01)
			v.Settle()
			recordKidneyFailure := func() {
				v.V01.Seed(chart.StatementKind.Ref("kidney"), Granny, &summary.Statement{
					Person: Granny, Fact: summary.Condition, Key: "N18.5", Code: "N18.5", Name: "慢性肾脏病5期",
					Status: summary.Active, By: Doctor.ID, Site: "v01", At: v.Now(),
				})
			}
			expect := func(staff, resident string) {
				t.Helper()
				in := forms.PrescriptionInput{Prescription: id}
				row := caretest.Show[forms.ListPage](v.V01, Doctor, "prescription.written", nil).Table.Rows[0]
				sheet := caretest.Show[SheetPage](v.V01, Doctor, "prescription.sheet", in)
				if listed := row.Cells[len(row.Cells)-1].Mark.Text; listed != staff || sheet.Mark.Text != staff {
					t.Errorf("the list says %q and the sheet %q, want %q", listed, sheet.Mark.Text, staff)
				}
				mine := caretest.Show[MinePage](v.V01, Herself, "prescription.mine", PageInput{}).Rows[0]
				page := caretest.Show[ReadPage](v.V01, Herself, "prescription.read", in)
				if mine.Mark.Text != resident || page.State.Title != resident || page.Next.Label != "选择到哪里取药" {
					t.Errorf("her list says %q and her page %q with %+v, want %q", mine.Mark.Text, page.State.Title, page.Next, resident)
				}
			}
			if beforeReview {
				v.V01.Cut()
				recordKidneyFailure()
				v.Advance(time.Minute)
			}
			v.County.Do(Pharmacist, "people.sign", SignInput{ID: id, As: AsReviewer})
			if beforeReview {
				v.V01.Restore()
				v.Settle()
			} else {
				v.Settle()
				expect("已审核，可以取药", "药开好了，请选取药地点")
				v.V01.Cut()
				recordKidneyFailure()
			}
			expect("已审核，发药前须核实", "取药前，要请医生再核对")
		})
	}
}

func TestAStateRepeatsNoCheckWhileTheChartIsAsReviewed(t *testing.T) {
	v := NewVillage(t)
	id := v.Reviewed()
	k := safety.Checker{Judge: func(protocol.Reader, chart.Course) ([]chart.Finding, error) {
		return nil, errors.New("the check was repeated")
	}}
	for _, at := range []*caretest.Site{v.V01, v.County} {
		at.Look(func(r protocol.Reader) error {
			c, err := rx.Read(r, id)
			if err != nil {
				return err
			}
			_, err = k.AlertedSinceReview(r, &c)
			return err
		})
	}
}

func TestPhoneAndKioskWarnOfAStationThatHasNotHeardOfTheChoice(t *testing.T) {
	v, id := Payable(t)
	expect := func(title string) {
		t.Helper()
		v.Settle()
		for name, at := range map[string]*caretest.Site{"kiosk": v.V01, "phone": v.County} {
			page := caretest.Show[ReadPage](at, Herself, "prescription.read", forms.PrescriptionInput{Prescription: id})
			if page.State.Title != title {
				t.Errorf("the %s says %q, want %q", name, page.State.Title, title)
			}
		}
	}
	lastContact := v.Now()
	v.Advance(time.Minute)
	v.V01.Do(Herself, Choose, Wanted{id, "v02"})
	v.Settle()
	v.Advance(2 * time.Hour)
	alert := func(state string, since time.Time) {
		v.County.Seed(care.TaskKind.Ref("fleet-1"), "", &care.Task{
			Reason: "fleet-silent", For: care.Operator, Site: "v02", About: care.AdmissionRef("v02"),
			Opened: v.Now(), Since: since, State: state,
		})
	}
	alert("open", lastContact)
	expect("正在通知取药地点")
	alert("done", lastContact)
	expect("请缴药费，再取药")
	alert("open", lastContact.Add(2*time.Minute)) // it heard of the choice, and can dispense offline
	expect("请缴药费，再取药")
}
