package prescription_test

import (
	"fmt"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/records/medicationrequest"
	. "xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/appraisal"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
)

func TestAPharmacistsDispensingsAreCountedBehindTheCountysOthers(t *testing.T) {
	v := NewVillage(t)
	for n := range 103 {
		h := medicationdispense.Handout{Person: Granny, Site: "v01", By: Doctor.ID, At: v.Now()}
		if n < 2 {
			h.Site, h.By = protocol.County, Pharmacist.ID
		}
		v.County.Seed(medicationdispense.HandoutKind.Ref(care.ID(fmt.Sprint("h", n))), Granny, &h)
		v.Advance(time.Second)
	}
	done := caretest.Show[counter.CounterPage](v.County, Pharmacist, "prescription.counter", nil).Done
	if len(done.Rows) != 2 || done.Pager.Next != "" {
		t.Errorf("%d dispensings, and the next page is %q; want 2 on one page", len(done.Rows), done.Pager.Next)
	}
}

func TestClosedFindingsArePaged(t *testing.T) {
	v := NewVillage(t)
	for n := range 52 {
		a := appraisal.Appraisal{Person: Granny, By: Doctor.ID, Site: "v01", At: v.Now(), Judged: v.Now(), State: "rational"}
		v.V01.Seed(protocol.Ref{Kind: appraisal.KindAppraisal, ID: care.ID(fmt.Sprint("a", n))}, Granny, &a)
	}
	page := caretest.Show[appraisal.FindingsPage](v.V01, Doctor, "prescription.findings", map[string]int{"page": 2})
	if len(page.Done.Rows) != 2 {
		t.Errorf("the second page has %d findings, want 2", len(page.Done.Rows))
	}
}

func TestAnOldCourseStaysOnTheInjectionList(t *testing.T) {
	v := NewVillage(t)
	for id, route := range map[care.ID]string{"injected": "403", "oral": "1"} {
		written := chart.Prescription{Person: Granny, At: v.Now().AddDate(0, 0, -rx.MaxDays), Lines: []chart.PrescriptionLine{{Dosage: chart.Dosage{Route: route}}}}
		v.V01.Seed(chart.PrescriptionKind.Ref(id), Granny, &written)
	}
	v.V01.Look(func(r protocol.Reader) error {
		found, err := administration.MayNeedTreatment(care.NewLook(r, care.Actor{}))
		if len(found) != 1 || found[0].Ref.ID != "injected" {
			t.Errorf("it examines %+v", found)
		}
		return err
	})
}

func TestAFullQueueShowsTheOldestAndSaysThatMoreWait(t *testing.T) {
	v := NewVillage(t)
	for n := range 205 {
		id := care.ID(fmt.Sprintf("rx%03d", n))
		v.County.Seed(chart.PrescriptionKind.Ref(id), Granny, &chart.Prescription{Person: Granny, At: v.Now()})
		review := medicationrequest.Review{State: medicationrequest.Sent, At: v.Now()}
		v.County.Look(func(r protocol.Reader) error {
			rec, err := r.Get(chart.PrescriptionKind.Ref(id))
			if n >= 3 { // the first were changed after their signature
				review.Revision = rec.Head().String()
			}
			return err
		})
		v.County.Seed(medicationrequest.ReviewKind.Ref(id), Granny, &review)
		v.Advance(time.Second)
	}
	queue := caretest.Show[QueuePage](v.County, Pharmacist, "prescription.queue", nil)
	if len(queue.Rows) != 200 || queue.Rows[0].ID != "rx003" || !queue.Capped {
		t.Errorf("%d rows, capped %t", len(queue.Rows), queue.Capped)
	}
	beside := caretest.Show[QueuePage](v.County, Pharmacist, "prescription.queue", map[string]bool{"beside": true})
	if len(beside.Rows) != 30 || beside.Rows[0].ID != "rx003" {
		t.Errorf("%d rows beside a prescription", len(beside.Rows))
	}
	if list := beside.QueuePane().List; !list.Capped || len(list.Links) != 2 || list.Links[0].Href != "/prescription/queue" {
		t.Errorf("the short list does not lead to the rest: %+v", list.Links)
	}
}

func TestAVisitorsPrescriptionsAreListedBehindWithheldOnes(t *testing.T) {
	v := NewVillage(t)
	visitor := v.V01.Register("visitor", care.Person{Name: "示例"}, care.ConsentHealth).ID
	until := v.Now().Add(Day)
	v.V02.Seed(care.FollowRef("v02", visitor), "", &care.Follow{
		Site:  "v02",
		Scope: protocol.PersonScope(visitor),
		Until: until,
		Bases: []care.FollowBasis{{Type: care.FollowVisit, Until: until}},
	})
	for n := range 50 + 2 {
		v.V02.Seed(chart.PrescriptionKind.Ref(care.ID(fmt.Sprint("here", n))), visitor, &chart.Prescription{Person: visitor, At: v.Now()})
		v.V01.Seed(chart.PrescriptionKind.Ref(care.ID(fmt.Sprint("home", n))), visitor, &chart.Prescription{Person: visitor, At: v.Now()})
		v.Advance(time.Second)
	}
	v.Settle()
	for page, want := range map[int]int{1: 50, 2: 2} {
		got := caretest.Show[forms.ListPage](v.V02, Doctor, "prescription.person", map[string]any{"person": visitor, "page": page}).Table
		if len(got.Rows) != want || !got.Pager.Needed() {
			t.Errorf("page %d has %d rows, want %d; pager %+v", page, len(got.Rows), want, got.Pager)
		}
	}
}

func TestThePharmacistHearsOfADoseThatWasAlsoReturned(t *testing.T) {
	for name, c := range map[string]struct {
		returned string // of four vials; empty: the hand-out is taken back
		want     int
	}{
		"the unused vials": {"3", 0},
		"every vial":       {"4", 1},
		"taken back":       {"", 1},
	} {
		t.Run(name, func(t *testing.T) {
			v := TreatmentRoom(t)
			id := v.ApproveAndChoose(v.Infusion())
			v.V01.Do(Doctor, administration.ActSkinTest, SkinResult(id, chart.SkinNegative))
			v.V01.Do(Herself, Choose, Wanted{id, "c1"})
			v.Settle()
			sale := v.County.Do(Pharmacist, counter.ActHandOut, v.County.AtCounter(Pharmacist, PacksSlip(v.Code(id), "4", "4"))).About.ID
			v.Settle()
			v.V01.Cut()
			dose := v.V01.Do(Doctor, "prescription.administer", DoseOf(id, 1)).About
			if c.returned == "" {
				v.County.Do(Pharmacist, "prescription.take-back", counter.Mistake{Handout: sale, Why: "拿错了"})
			} else {
				v.County.Do(Pharmacist, rx.ActReturnSale, SaleReturn{Sale: sale, Packs: []string{c.returned}, Why: "不打了"})
			}
			v.V01.Restore()
			v.ExpectTasks(care.Pharmacist, administration.DoseExcessTask.Reason, c.want)
			v.County.Look(func(r protocol.Reader) error {
				stays, err := Retractable.ActedOn(r, id)
				if !stays {
					t.Error("a withdrawal would hide the prescription, and close its tasks")
				}
				return err
			})
			v.V01.Seed(care.RetractionRef(dose), Granny, &care.Retraction{Person: Granny, About: dose})
			v.ExpectTasks(care.Pharmacist, administration.DoseExcessTask.Reason, 0)
		})
	}
}

func TestAReturnedPrescriptionSaysSo(t *testing.T) {
	v := Clinic(t)
	note, id := v.Visit()
	sale := v.V01.Do(Doctor, counter.ActCheckout, Pay(note, "cash")).About.ID
	expect := func(staff, resident string) SheetPage {
		t.Helper()
		sheet := caretest.Show[SheetPage](v.V01, Doctor, "prescription.sheet", forms.PrescriptionInput{Prescription: id})
		listed := caretest.Show[forms.ListPage](v.V01, Doctor, "prescription.written", nil).Table.Rows[0].Cells[4].Mark
		if sheet.Mark.Text != staff || listed.Text != staff {
			t.Errorf("the sheet says %s and the list %s, want %s", sheet.Mark.Text, listed.Text, staff)
		}
		v.V01.Look(func(r protocol.Reader) error {
			rec, err := r.Get(chart.PrescriptionKind.Ref(id))
			if err != nil {
				return err
			}
			item, err := TimelineItem(r, &rec)
			if item.Status != staff {
				t.Errorf("the chart says %s, want %s", item.Status, staff)
			}
			return err
		})
		if got := caretest.Show[ReadPage](v.V01, Herself, "prescription.read", forms.PrescriptionInput{Prescription: id}).State.Title; got != resident {
			t.Errorf("the resident reads %s, want %s", got, resident)
		}
		return sheet
	}
	expect("已取药", "已取药")

	v.GiveBack(sale, []string{"1"}, nil)
	sheet := expect("已取药，部分已退药", "已取药")
	if sheet.Rows[0].Returned.Quantity != 1 || sheet.Rows[1].Returned != nil {
		t.Errorf("the rows have the returns %+v and %+v", sheet.Rows[0].Returned, sheet.Rows[1].Returned)
	}

	v.GiveBack(sale, []string{"1", "1"}, nil)
	v.ExpectPage("prescription/sheet", expect("已全部退药", "药已经全部退了"), "已退药 2 盒")
}
