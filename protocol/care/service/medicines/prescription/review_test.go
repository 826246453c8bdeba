package prescription_test

import (
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
	. "xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paths"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
)

// it counts when a pharmacist has signed it, and not before. The answer comes back to the station.
func TestItCountsWhenAPharmacistHasSignedIt(t *testing.T) {
	v := NewVillage(t)
	v.V01.Cut()
	id := v.Signed(v.V01)
	page := caretest.Show[SheetPage](v.V01, Doctor, "prescription.sheet", forms.PrescriptionInput{Prescription: id})
	if page.Mark.Text != "待药师审核" || page.Next == nil || page.Next.Title != "已在本站保存，尚未审核" {
		t.Errorf("without a line it says %+v, %+v", page.Mark, page.Next)
	}
	v.V01.Restore()
	v.Advance(20 * time.Minute)
	second := v.Signed(v.V01)
	v.Settle()
	if page := caretest.Show[SheetPage](v.V01, Doctor, "prescription.sheet", forms.PrescriptionInput{Prescription: id}); page.Next.Title != "已送达，待药师审核" {
		t.Errorf("with a line it says %+v", page.Next)
	}
	v.Advance(10 * time.Minute)
	rows := caretest.Show[QueuePage](v.County, Pharmacist, "prescription.queue", nil).Rows
	if len(rows) != 2 || rows[0].ID != id || rows[1].ID != second || rows[0].Waits != 30*time.Minute || rows[0].Place != "清溪村卫生站" {
		t.Fatalf("the queue is %+v", rows)
	}
	v.County.Do(Pharmacist, "people.sign", SignInput{ID: id, As: AsReviewer})
	v.Settle()
	if s := v.State(v.V01, id); s != medicationrequest.Good {
		t.Errorf("the station has it as %q", s)
	}
	v.County.Refused("not-waiting", Pharmacist, "people.sign", SignInput{ID: id, As: AsReviewer})
	if n := caretest.Show[QueuePage](v.County, Pharmacist, "prescription.queue", nil).Rows; len(n) != 1 {
		t.Errorf("%d still wait", len(n))
	}
}

// nobody reviews their own, whatever roles they have; nor who has no pharmacist's paper that holds.
func TestAnotherPersonReviewsIt(t *testing.T) {
	v := NewVillage(t)
	id := v.Signed(v.V01)
	v.Settle()
	v.V01.Refused("own-prescription", DoctorAsPharmacist, "people.sign", SignInput{ID: id, As: AsReviewer})
	v.V01.Refused("own-prescription", DoctorAsPharmacist, "prescription.return", v.V01.ReturnForm(id, "剂量不对"))
	v.County.Do(care.Machine("setup"), "people.papers", nil)
	v.County.Refused("no-pharmacist", Pharmacist, "people.sign", SignInput{ID: id, As: AsReviewer})
}

func TestAReturnedPrescriptionIsChangedAndSignedAgain(t *testing.T) {
	v := NewVillage(t)
	id := v.Signed(v.V01)
	v.Settle()
	v.County.Refused("reason-missing", Pharmacist, "prescription.return", v.County.ReturnForm(id, " "))
	v.County.Do(Pharmacist, "prescription.return", v.County.ReturnForm(id, "肾功能没有写"))
	v.Settle()
	page := caretest.Show[SheetPage](v.V01, Doctor, "prescription.sheet", forms.PrescriptionInput{Prescription: id})
	if page.Next == nil || page.Next.Text != "肾功能没有写" || page.Edit == nil || page.Sign == "" {
		t.Errorf("the doctor sees %+v", page)
	}
	v.Signed(v.V01)
	returned := caretest.Show[forms.ListPage](v.V01, Doctor, "prescription.written", WrittenInput{Returned: true}).Table.Rows
	if len(returned) != 1 || returned[0].Cells[0].Href != paths.Sheet(id) {
		t.Errorf("the returned prescriptions are %+v", returned)
	}
	v.Revise(v.V01, id, OralLine("metformin", "0.25", "bid", 7))
	v.Settle()
	v.County.Refused("not-waiting", Pharmacist, "people.sign", SignInput{ID: id, As: AsReviewer})
	v.V01.Do(Doctor, "people.sign", SignInput{ID: id, As: AsPrescriber})
	v.Settle()
	if got := caretest.Show[SheetPage](v.County, Pharmacist, "prescription.sheet", forms.PrescriptionInput{Prescription: id}).Review.Returned; got != "肾功能没有写" {
		t.Errorf("the reviewer reads %q as the reason of the return", got)
	}
	if text := signedText(v, id); !strings.Contains(text, "片装） × ") {
		t.Errorf("the signing page lacks the pack size: %s", text)
	}
	v.County.Do(Pharmacist, "people.sign", SignInput{ID: id, As: AsReviewer})
}

// a change after the signature voids it, also when a pharmacist signs what was there before at the same time.
func TestAChangeVoidsTheSignatures(t *testing.T) {
	v := NewVillage(t)
	id := v.Signed(v.V01)
	v.Settle()
	v.V01.Cut()
	v.V01.Do(Doctor, "prescription.settle", Settled{Prescription: id, PrescriptionTerms: chart.PrescriptionTerms{Where: Here, Asked: true, Valid: 2}})
	if s := v.State(v.V01, id); s != medicationrequest.Draft {
		t.Errorf("changed, it is %q", s)
	}
	v.County.Do(Pharmacist, "people.sign", SignInput{ID: id, As: AsReviewer})
	v.V01.Restore()
	v.Settle()
	for _, at := range []*caretest.Site{v.V01, v.County} {
		if s := v.State(at, id); s != medicationrequest.Draft {
			t.Errorf("a pharmacist signed what no longer stands, and it is %q", s)
		}
	}
	good := v.Reviewed()
	v.V01.Do(Herself, Choose, Wanted{good, "v01"})
	v.County.Do(care.Machine("resolver"), "people.alter", forms.PrescriptionInput{Prescription: good})
	v.Settle()
	if s := v.State(v.V01, good); s != medicationrequest.Draft {
		t.Errorf("altered after both signatures, it is %q", s)
	}
	v.V01.Refused("not-ready", Doctor, "prescription.hand-out", v.Slip(good))
	good = v.Reviewed()
	v.V01.Refused("reviewed", Doctor, ActCompose, ChangedOrder(v.V01, good, Metformin()))
}

// Two places wrote apart: the one that holds the medicine back counts, and nothing is merged.
func TestACancellationCountsWhateverAPharmacistSignedMeanwhile(t *testing.T) {
	v := NewVillage(t)
	id := v.Signed(v.V01)
	v.Settle()
	v.V01.Cut()
	v.V01.Refused("not-prescriber", Colleague, "prescription.cancel", forms.Reason{Prescription: id, Why: "写错了人"})
	v.V01.Do(Doctor, "prescription.cancel", forms.Reason{Prescription: id, Why: "写错了人"})
	v.County.Do(Pharmacist, "people.sign", SignInput{ID: id, As: AsReviewer})
	v.V01.Restore()
	v.Settle()
	for _, at := range []*caretest.Site{v.V01, v.County} {
		if s := v.State(at, id); s != medicationrequest.Stopped {
			t.Errorf("taken back, it is %q", s)
		}
	}
	v.V01.Refused("stopped", Doctor, "prescription.settle", InPerson(id))
}

// A pharmacist at the station returns it while one in the county approves it: the return stands, and the prescriber sees it.
func TestTwoPharmacistsWhoDisagreeHoldTheMedicineBack(t *testing.T) {
	v := NewVillage(t)
	id := v.Signed(v.V01)
	v.Settle()
	v.V01.Cut()
	v.V01.Do(protocol.Actor{ID: "y02", Role: care.Pharmacist, Assurance: 2, Terminal: "desk"}, "prescription.return", v.V01.ReturnForm(id, "和他汀一起用要减量"))
	v.County.Do(Pharmacist, "people.sign", SignInput{ID: id, As: AsReviewer})
	v.V01.Restore()
	v.Settle()
	for _, at := range []*caretest.Site{v.V01, v.County} {
		if s := v.State(at, id); s != medicationrequest.Returned {
			t.Errorf("it is %q", s)
		}
	}
	v.V01.Refused("not-ready", Herself, Choose, Wanted{id, "v01"})
	v.County.Look(func(r protocol.Reader) error {
		counts, err := Waits(care.NewLook(r, Doctor))
		if counts[0].Count != 1 {
			t.Errorf("the prescriber has %+v", counts)
		}
		return err
	})
}

// void when its last day is over, by its own day and not by when somebody looked.
func TestItIsVoidAfterItsLastDay(t *testing.T) {
	v := NewVillage(t)
	one := v.Reviewed()
	three := v.PrescribeOn(chart.PrescriptionTerms{Where: Here, Asked: true, Valid: 3}, v.Note(), OralLine("amlodipine", "5", "qd", 7))
	v.V01.Do(Doctor, "people.sign", SignInput{ID: three, As: AsPrescriber})
	unsigned := v.DraftAt(v.V01, Doctor, Granny, OralLine("metformin", "0.5", "bid", 7))
	v.Settle()
	v.At(time.Date(2030, 1, 7, 23, 59, 0, 0, care.Zone))
	if s := v.State(v.V01, one); s != medicationrequest.Good {
		t.Errorf("on its day it is %q", s)
	}
	v.At(time.Date(2030, 1, 8, 0, 0, 0, 0, care.Zone))
	if s := v.State(v.V01, one); s != medicationrequest.Void {
		t.Errorf("a day later it is %q", s)
	}
	v.V01.Refused("day-over", Doctor, "people.sign", SignInput{ID: unsigned, As: AsPrescriber})
	v.At(time.Date(2030, 1, 9, 23, 0, 0, 0, care.Zone))
	if s := v.State(v.V01, three); s != medicationrequest.Sent {
		t.Errorf("on its third day it is %q", s)
	}
	v.At(time.Date(2030, 1, 10, 0, 0, 0, 0, care.Zone))
	v.County.Refused("not-waiting", Pharmacist, "people.sign", SignInput{ID: three, As: AsReviewer})
}

// What the judge says stands beside the line, before anybody signs.
func TestFindingsStandBesideTheLines(t *testing.T) {
	v := NewVillage(t)
	id := v.DraftAt(v.V01, Doctor, Granny, WithTest(OralLine("amoxicillin", "0.5", "tid", 5), "negative"))
	page := caretest.Show[SheetPage](v.V01, Doctor, "prescription.sheet", forms.PrescriptionInput{Prescription: id})
	if said := page.Rows[0].Said; len(said) == 0 || said[0].Kind != screen.Bad || !said[0].Serious || said[0].Words != "病历上写着对这种药或同类药过敏：%s" {
		t.Errorf("beside the line: %+v", said)
	}
}

// A pharmacist sees whose prescription they have before them, and nobody else's.
func TestAPharmacistSeesWhoseTurnItIs(t *testing.T) {
	v := NewVillage(t)
	id := v.Prescribe(v.Note(), Metformin())
	v.Settle()
	v.County.ShowRefused("no-tie", Pharmacist, "prescription.sheet", forms.PrescriptionInput{Prescription: id})
	id = v.Signed(v.V01)
	v.Settle()
	if page := caretest.Show[SheetPage](v.County, Pharmacist, "prescription.sheet", forms.PrescriptionInput{Prescription: id}); page.Sign == "" || !page.Return || page.Edit != nil || page.Cancel {
		t.Errorf("they can %+v", page)
	}
	waiting := func(who protocol.Actor) (n int) {
		v.County.Look(func(r protocol.Reader) error {
			counts, err := Waits(care.NewLook(r, who))
			n = counts[0].Count
			return err
		})
		return n
	}
	if n := waiting(Pharmacist); n != 1 {
		t.Errorf("their first page says %d", n)
	}
	v.County.Do(Pharmacist, "prescription.return", v.County.ReturnForm(id, "请写明疗程"))
	if n, m := waiting(Pharmacist), waiting(Doctor); n != 0 || m != 1 {
		t.Errorf("after it was returned %d and %d", n, m)
	}
}

func TestTheMenuCountsWhatTheQueuesList(t *testing.T) {
	v := NewVillage(t)
	expect := func(at *caretest.Site, who care.Actor, want int) {
		t.Helper()
		v.Settle()
		at.Look(func(r protocol.Reader) error {
			counts, err := Waits(care.NewLook(r, who))
			if counts[0].Count != want {
				t.Errorf("%s counts %d, want %d", counts[0].Label, counts[0].Count, want)
			}
			return err
		})
	}
	waiting, returned := v.Signed(v.V01), v.Signed(v.V01)
	v.Settle()
	v.County.Do(Pharmacist, "prescription.return", v.County.ReturnForm(returned, "重复开方"))
	expect(v.County, Pharmacist, 1)
	expect(v.V01, Doctor, 1)
	for _, id := range []care.ID{waiting, returned} {
		v.V01.Do(Doctor, "prescription.cancel", forms.Reason{Prescription: id, Why: "写错"})
	}
	expect(v.County, Pharmacist, 0)
	expect(v.V01, Doctor, 0)
}
