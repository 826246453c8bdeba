package prescription

import (
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
)

// it counts when a pharmacist has signed it, and not before. The answer comes back to the station.
func TestItCountsWhenAPharmacistHasSignedIt(t *testing.T) {
	v := newVillage(t)
	v.v01.Cut()
	id := v.signed(v.v01)
	page := caretest.Show[SheetPage](v.v01, doctor, "prescription.sheet", oneInput{id})
	if page.Mark.Text != "待药师审核" || page.Next == nil || page.Next.Title != "已在本站保存，尚未审核" {
		t.Errorf("without a line it says %+v, %+v", page.Mark, page.Next)
	}
	v.v01.Restore()
	v.Advance(20 * time.Minute)
	second := v.signed(v.v01)
	v.Settle()
	if page := caretest.Show[SheetPage](v.v01, doctor, "prescription.sheet", oneInput{id}); page.Next.Title != "已送达，待药师审核" {
		t.Errorf("with a line it says %+v", page.Next)
	}
	v.Advance(10 * time.Minute)
	rows := caretest.Show[QueuePage](v.county, pharmacist, "prescription.queue", nil).Rows
	if len(rows) != 2 || rows[0].ID != id || rows[1].ID != second || rows[0].Waits != 30*time.Minute || rows[0].Place != "清溪村卫生站" {
		t.Fatalf("the queue is %+v", rows)
	}
	v.county.Do(pharmacist, "people.sign", seals{id, AsReviewer})
	v.Settle()
	if s := v.state(v.v01, id); s != Good {
		t.Errorf("the station has it as %q", s)
	}
	v.county.Refused("not-waiting", pharmacist, "people.sign", seals{id, AsReviewer})
	if n := caretest.Show[QueuePage](v.county, pharmacist, "prescription.queue", nil).Rows; len(n) != 1 {
		t.Errorf("%d still wait", len(n))
	}
}

// nobody reviews their own, whatever roles they have; nor who has no pharmacist's paper that holds.
func TestAnotherPersonReviewsIt(t *testing.T) {
	v := newVillage(t)
	id := v.signed(v.v01)
	v.Settle()
	v.v01.Refused("own-prescription", both, "people.sign", seals{id, AsReviewer})
	v.v01.Refused("own-prescription", both, "prescription.return", Reason{id, "剂量不对"})
	v.county.Do(care.Machine("setup"), "people.papers", nil)
	v.county.Refused("no-pharmacist", pharmacist, "people.sign", seals{id, AsReviewer})
}

func TestAReturnedPrescriptionIsChangedAndSignedAgain(t *testing.T) {
	v := newVillage(t)
	id := v.signed(v.v01)
	v.Settle()
	v.county.Refused("reason-missing", pharmacist, "prescription.return", Reason{id, " "})
	v.county.Do(pharmacist, "prescription.return", Reason{id, "肾功能没有写"})
	v.Settle()
	page := caretest.Show[SheetPage](v.v01, doctor, "prescription.sheet", oneInput{id})
	if page.Next == nil || page.Next.Text != "肾功能没有写" || page.Edit == nil || page.Sign == "" {
		t.Errorf("the doctor sees %+v", page)
	}
	v.signed(v.v01)
	returned := caretest.Show[ListPage](v.v01, doctor, "prescription.written", writtenInput{Returned: true}).Table.Rows
	if len(returned) != 1 || returned[0].Cells[0].Href != sheetPath(id) {
		t.Errorf("the returned prescriptions are %+v", returned)
	}
	v.v01.Do(doctor, "prescription.drop", Removal{id, "metformin"})
	v.v01.Do(doctor, "prescription.add", takes(id, "metformin", "0.25", "bid", 7))
	v.Settle()
	v.county.Refused("not-waiting", pharmacist, "people.sign", seals{id, AsReviewer})
	v.v01.Do(doctor, "people.sign", seals{id, AsPrescriber})
	v.Settle()
	if got := caretest.Show[SheetPage](v.county, pharmacist, "prescription.sheet", oneInput{id}).Review.Returned; got != "肾功能没有写" {
		t.Errorf("the reviewer reads %q as the reason of the return", got)
	}
	if text := v.signedText(id); !strings.Contains(text, "片装） × ") {
		t.Errorf("the signing page lacks the pack size: %s", text)
	}
	v.county.Do(pharmacist, "people.sign", seals{id, AsReviewer})
}

// a change after the signature voids it, also when a pharmacist signs what was there before at the same time.
func TestAChangeVoidsTheSignatures(t *testing.T) {
	v := newVillage(t)
	id := v.signed(v.v01)
	v.Settle()
	v.v01.Cut()
	v.v01.Do(doctor, "prescription.settle", Settled{id, Terms{Where: Here, Asked: true, Valid: 2}})
	if s := v.state(v.v01, id); s != Draft {
		t.Errorf("changed, it is %q", s)
	}
	v.county.Do(pharmacist, "people.sign", seals{id, AsReviewer})
	v.v01.Restore()
	v.Settle()
	for _, at := range []*caretest.Site{v.v01, v.county} {
		if s := v.state(at, id); s != Draft {
			t.Errorf("a pharmacist signed what no longer stands, and it is %q", s)
		}
	}
	good := v.reviewed()
	v.v01.Do(herself, Choose, Wanted{good, "v01"})
	v.county.Do(care.Machine("resolver"), "people.alter", oneInput{good})
	v.Settle()
	if s := v.state(v.v01, good); s != Draft {
		t.Errorf("altered after both signatures, it is %q", s)
	}
	v.v01.Refused("not-ready", doctor, "prescription.hand-out", v.slip(good))
	good = v.reviewed()
	v.v01.Refused("reviewed", doctor, "prescription.drop", Removal{good, "metformin"})
}

// Two places wrote apart: the one that holds the medicine back counts, and nothing is merged.
func TestACancellationCountsWhateverAPharmacistSignedMeanwhile(t *testing.T) {
	v := newVillage(t)
	id := v.signed(v.v01)
	v.Settle()
	v.v01.Cut()
	v.v01.Refused("not-prescriber", colleague, "prescription.cancel", Reason{id, "写错了人"})
	v.v01.Do(doctor, "prescription.cancel", Reason{id, "写错了人"})
	v.county.Do(pharmacist, "people.sign", seals{id, AsReviewer})
	v.v01.Restore()
	v.Settle()
	for _, at := range []*caretest.Site{v.v01, v.county} {
		if s := v.state(at, id); s != Stopped {
			t.Errorf("taken back, it is %q", s)
		}
	}
	v.v01.Refused("stopped", doctor, "prescription.settle", here(id))
}

// A pharmacist at the station returns it while one in the county approves it: nothing is merged, nothing is handed out, and a pharmacist decides.
func TestTwoPharmacistsWhoDisagreeHoldTheMedicineBack(t *testing.T) {
	v := newVillage(t)
	id := v.signed(v.v01)
	v.Settle()
	v.v01.Cut()
	v.v01.Do(protocol.Actor{ID: "y02", Role: care.Pharmacist, Assurance: 2, Terminal: "desk"}, "prescription.return", Reason{id, "和他汀一起用要减量"})
	v.county.Do(pharmacist, "people.sign", seals{id, AsReviewer})
	v.v01.Restore()
	v.Settle()
	for _, at := range []*caretest.Site{v.v01, v.county} {
		if s := v.state(at, id); s != Returned {
			t.Errorf("it is %q", s)
		}
	}
	v.v01.Refused("not-ready", herself, Choose, Wanted{id, "v01"})
	v.county.Look(func(r protocol.Reader) error {
		rec, err := r.Get(reviewRef(id))
		tasks, err2 := care.Collect[care.Task](r, protocol.Query{Kind: care.KindTask, Index: "about", Match: []string{string(id)}})
		if err != nil || err2 != nil || len(rec.Heads) != 2 || len(tasks) != 1 || tasks[0].Value.For != care.Pharmacist {
			t.Errorf("%d heads, tasks %+v, %v, %v", len(rec.Heads), tasks, err, err2)
		}
		return nil
	})
}

// void when its last day is over, by its own day and not by when somebody looked.
func TestItIsVoidAfterItsLastDay(t *testing.T) {
	v := newVillage(t)
	one, three := v.reviewed(), v.begins(v.v01, doctor, granny)
	v.v01.Do(doctor, "prescription.add", takes(three, "amlodipine", "5", "qd", 7))
	v.v01.Do(doctor, "prescription.settle", Settled{three, Terms{Where: Here, Asked: true, Valid: 3}})
	v.v01.Do(doctor, "people.sign", seals{three, AsPrescriber})
	unsigned := v.begins(v.v01, doctor, granny)
	v.v01.Do(doctor, "prescription.add", takes(unsigned, "metformin", "0.5", "bid", 7))
	v.v01.Do(doctor, "prescription.settle", here(unsigned))
	v.Settle()
	v.At(time.Date(2030, 1, 7, 23, 59, 0, 0, care.Zone))
	if s := v.state(v.v01, one); s != Good {
		t.Errorf("on its day it is %q", s)
	}
	v.At(time.Date(2030, 1, 8, 0, 0, 0, 0, care.Zone))
	if s := v.state(v.v01, one); s != Void {
		t.Errorf("a day later it is %q", s)
	}
	v.v01.Refused("day-over", doctor, "people.sign", seals{unsigned, AsPrescriber})
	v.At(time.Date(2030, 1, 9, 23, 0, 0, 0, care.Zone))
	if s := v.state(v.v01, three); s != Sent {
		t.Errorf("on its third day it is %q", s)
	}
	v.At(time.Date(2030, 1, 10, 0, 0, 0, 0, care.Zone))
	v.county.Refused("not-waiting", pharmacist, "people.sign", seals{three, AsReviewer})
}

// What the judge says stands beside the line, before anybody signs.
func TestFindingsStandBesideTheLines(t *testing.T) {
	v := newVillage(t)
	id := v.begins(v.v01, doctor, granny)
	v.v01.Do(doctor, "prescription.add", withTest(takes(id, "amoxicillin", "0.5", "tid", 5), "negative"))
	page := caretest.Show[SheetPage](v.v01, doctor, "prescription.sheet", oneInput{id})
	if said := page.Rows[0].Said; len(said) == 0 || said[0].Kind != screen.Bad || !said[0].Serious || said[0].Words != "病历上写着对这种药或同类药过敏：%s" {
		t.Errorf("beside the line: %+v", said)
	}
}

// A pharmacist sees whose prescription they have before them, and nobody else's.
func TestAPharmacistSeesWhoseTurnItIs(t *testing.T) {
	v := newVillage(t)
	id := v.begins(v.v01, doctor, granny)
	v.Settle()
	v.county.ShowRefused("no-tie", pharmacist, "prescription.sheet", oneInput{id})
	id = v.signed(v.v01)
	v.Settle()
	if page := caretest.Show[SheetPage](v.county, pharmacist, "prescription.sheet", oneInput{id}); page.Sign == "" || !page.Return || page.Edit != nil || page.Cancel {
		t.Errorf("they can %+v", page)
	}
	waiting := func(who protocol.Actor) (n int) {
		v.county.Look(func(r protocol.Reader) error {
			counts, err := waits(&care.Look{Reader: r, Actor: who})
			n = counts[0].Count
			return err
		})
		return n
	}
	if n := waiting(pharmacist); n != 1 {
		t.Errorf("their first page says %d", n)
	}
	v.county.Do(pharmacist, "prescription.return", Reason{id, "请写明疗程"})
	if n, m := waiting(pharmacist), waiting(doctor); n != 0 || m != 1 {
		t.Errorf("after it was returned %d and %d", n, m)
	}
}
