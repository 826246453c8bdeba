package prescription

import (
	"fmt"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
)

func (v *village) code(id care.ID) (code string) {
	v.county.Look(func(r protocol.Reader) error {
		c, err := read(r, id)
		code = c.Review.Code
		return err
	})
	return code
}

// slip is one pack of the one medicine.
func (v *village) slip(id care.ID) Slip {
	return Slip{Code: care.ShowPaperCode(v.code(id)), Batch: []string{"B2601"}, Packs: []string{"1"}, Paid: "cash"}
}

// from the review to the medicine in her hand, where she chose, without a line.
func TestSheCollectsWhereSheChose(t *testing.T) {
	v := newVillage(t)
	id := v.signed(v.v01)
	v.Settle()
	v.v01.Refused("not-ready", herself, Choose, Wanted{id, "v01"})
	v.county.Do(pharmacist, "people.sign", seals{id, AsReviewer})
	v.Settle()
	v.v01.Cut()
	page := caretest.Show[ReadPage](v.v01, herself, "prescription.read", oneInput{id})
	if !page.Choose || page.Place != "" || page.Fee != "3.80" {
		t.Errorf("before she chose it says %+v", page)
	}
	v.v01.Refused("not-chosen", doctor, "prescription.hand-out", v.slip(id))
	neighbour := herself
	neighbour.ID = boy
	v.v01.Refused("not-yours", neighbour, Choose, Wanted{id, "v01"})
	v.v01.Do(herself, Choose, Wanted{id, "v01"})
	if page := caretest.Show[ReadPage](v.v01, herself, "prescription.read", oneInput{id}); page.Place != "清溪村卫生站" || page.Moving {
		t.Errorf("after it %+v", page)
	}
	list := care.Request{Actor: doctor, Name: "prescription.counter", Input: []byte("{}")}
	if err := v.v01.Engine.ShowWhile(t.Context(), list, func(_ any, head *care.Head) {
		if head != nil {
			t.Error("the list of prescriptions has one patient's banner")
		}
	}); err != nil {
		t.Fatal(err)
	}
	if rows := caretest.Show[CounterPage](v.v01, doctor, "prescription.counter", nil).Wait.Rows; len(rows) != 1 || rows[0].Cells[0].Text != "石大妹" {
		t.Errorf("the counter waits for %+v", rows)
	}
	v.v01.Do(doctor, "prescription.hand-out", v.slip(id))
	v.v01.Refused("used", doctor, "prescription.hand-out", v.slip(id))
	v.v01.Restore()
	v.Settle()
	if s := v.state(v.county, id); s != Handed {
		t.Errorf("in the county it is %q", s)
	}
	v.v01.Refused("handed", doctor, "prescription.cancel", Reason{id, "不用了"})
	v.v01.Refused("used", herself, Choose, Wanted{id, "c1"})
}

// Whatever lines are cut, and wherever she says she wants it, it is handed out once.
func TestItIsHandedOutOnceInTheWholeCounty(t *testing.T) {
	v := newVillage(t)
	id := v.reviewed()
	v.v01.Cut()
	v.county.Refused("not-chosen", pharmacist, "prescription.hand-out", v.slip(id))
	v.v01.Do(herself, Choose, Wanted{id, "c1"})
	v.v01.Refused("elsewhere", doctor, "prescription.hand-out", v.slip(id)) // the right has left, though nobody has heard of it
	if page := caretest.Show[ReadPage](v.v01, herself, "prescription.read", oneInput{id}); page.Place != "示范县医院" {
		t.Errorf("it says %+v", page)
	}
	v.v01.Do(herself, Choose, Wanted{id, "v01"}) // she thinks again, and it has to come back first
	v.v01.Refused("elsewhere", doctor, "prescription.hand-out", v.slip(id))
	if page := caretest.Show[ReadPage](v.v01, herself, "prescription.read", oneInput{id}); !page.Moving {
		t.Errorf("it does not say that it cannot be collected there: %+v", page)
	}
	v.v01.Restore()
	v.Settle()
	v.county.Refused("elsewhere", pharmacist, "prescription.hand-out", v.slip(id))
	v.v01.Do(doctor, "prescription.hand-out", v.slip(id))
	v.Settle()
	v.county.Refused("used", pharmacist, "prescription.hand-out", v.slip(id))
}

// Another village has nothing of hers but what it hands out, and hears that it was taken back.
func TestAnotherVillageHandsOutByWhatCameWithTheChoice(t *testing.T) {
	v := newVillage(t)
	id := v.reviewed()
	v.v01.Do(herself, Choose, Wanted{id, "v02"})
	v.Settle()
	page := caretest.Show[CounterPage](v.v02, colleague, "prescription.counter", Question{v.code(id)})
	if page.Sheet.Name != "石大妹" || len(page.Rows) != 1 {
		t.Errorf("the other village sees %+v", page)
	}
	v.v02.Look(func(r protocol.Reader) error {
		if there, err := care.Exists(r, Ref(id)); there || err != nil {
			t.Errorf("it has her prescription itself: %v, %v", there, err)
		}
		return nil
	})
	v.v01.Refused("elsewhere", doctor, "prescription.hand-out", v.slip(id))
	v.v02.Do(colleague, "prescription.hand-out", v.slip(id))
	v.Settle()
	if s := v.state(v.v01, id); s != Handed {
		t.Errorf("at home it is %q", s)
	}

	second := v.reviewed()
	v.v01.Do(herself, Choose, Wanted{second, "v02"})
	v.Settle()
	v.v01.Do(doctor, "prescription.cancel", Reason{second, "换了药"})
	v.Settle()
	v.v02.Refused("stopped", colleague, "prescription.hand-out", v.slip(second))
}

func TestWhoeverHandsOutWritesDownWhatAndHowMuch(t *testing.T) {
	v := newVillage(t)
	id := v.reviewed()
	v.v01.Do(herself, Choose, Wanted{id, "v01"})
	for code, spoil := range map[protocol.Code]func(*Slip){
		"batch-missing": func(s *Slip) { s.Batch = []string{" "} }, "packs-wrong": func(s *Slip) { s.Packs = []string{"2"} }, "lines-missing": func(s *Slip) { s.Packs = nil },
		"reason-missing": func(s *Slip) { s.Packs = []string{"0"} }, "nothing-given": func(s *Slip) { s.Packs, s.Why = []string{"0"}, "缺货" }, "paid-missing": func(s *Slip) { s.Paid = "" },
		"no-code": func(s *Slip) { s.Code = "12" }, "no-right": func(s *Slip) { s.Code = "0000-0000-0000-0000" },
	} {
		in := v.slip(id)
		spoil(&in)
		v.v01.Refused(code, doctor, "prescription.hand-out", in)
	}
	scanned := v.slip(id)
	scanned.Code = "http://v01/prescription/check?code=" + v.code(id)
	given := v.v01.Do(doctor, "prescription.hand-out", scanned).About.ID
	v.v01.Look(func(r protocol.Reader) error {
		h, _, err := care.Read[Handout](r, protocol.Ref{Kind: KindHandout, ID: given})
		if h.Fen != 380 || h.Lines[0] != (Given{"metformin", "B2601", 1}) || h.Paid != "cash" {
			t.Errorf("on record is %+v", h)
		}
		return err
	})
	takes := func(want int) {
		t.Helper()
		v.v01.Look(func(r protocol.Reader) error {
			now, err := care.Takes(r, herself.ID)
			if len(now) != want {
				t.Errorf("she takes %+v, want %d", now, want)
			}
			return err
		})
	}
	takes(1)
	// The wrong box: it comes back, and the slip can be used again.
	v.v01.Refused("reason-missing", doctor, "prescription.take-back", Mistake{given, ""})
	v.Settle()
	v.county.Refused("not-here", pharmacist, "prescription.take-back", Mistake{given, "拿错了盒"})
	v.v01.Do(doctor, "prescription.take-back", Mistake{given, "拿错了盒"})
	v.v01.Refused("back-already", doctor, "prescription.take-back", Mistake{given, "拿错了盒"})
	if s := v.state(v.v01, id); s != Good {
		t.Errorf("taken back, it is %q", s)
	}
	takes(0)
	v.v01.Do(doctor, "prescription.hand-out", v.slip(id))
	takes(1)
}

func TestNothingIsHandedOutAfterItsLastDayOrByADoubtfulClock(t *testing.T) {
	v := newVillage(t)
	id := v.reviewed()
	v.v01.Do(herself, Choose, Wanted{id, "v01"})
	v.v01.SetClock(protocol.ClockState{Suspect: true})
	v.v01.Refused("clock-suspect", doctor, "prescription.hand-out", v.slip(id))
	v.v01.SetClock(protocol.ClockState{})
	v.Advance(day)
	v.v01.Refused("void", doctor, "prescription.hand-out", v.slip(id))
	v.v01.Refused("void", herself, Choose, Wanted{id, "c1"})
}

// A cancellation that meets a medicine already in somebody's hand is somebody's work, at once.
func TestACancellationThatComesTooLateIsTold(t *testing.T) {
	v := newVillage(t)
	id := v.reviewed()
	v.v01.Do(herself, Choose, Wanted{id, "c1"})
	v.Settle()
	v.v01.Cut()
	v.v01.Do(doctor, "prescription.cancel", Reason{id, "她说怀孕了"})
	v.county.Do(pharmacist, "prescription.hand-out", v.slip(id))
	v.v01.Restore()
	v.Settle()
	v.v01.Look(func(r protocol.Reader) error {
		tasks, err := care.Collect[care.Task](r, protocol.Query{Kind: care.KindTask, Index: "person", Match: []string{string(granny), "open"}})
		if len(tasks) != 1 || !tasks[0].Value.Now || tasks[0].Value.Site != "v01" {
			t.Errorf("the doctor's tasks are %+v", tasks)
		}
		return err
	})
}

// every place stands in the list in the same way.
func TestNoPlaceIsChosenBeforehand(t *testing.T) {
	v := newVillage(t)
	id := v.reviewed()
	tiles := caretest.Show[screen.Pick](v.v01, herself, "prescription.places", placesInput{Prescription: id}).All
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
	if far := caretest.Show[screen.Pick](v.v01, herself, "prescription.places", placesInput{Prescription: id, Villages: true}).All; len(far) != 1 || far[0].Label != "竹溪村卫生站" {
		t.Errorf("other villages: %+v", far)
	}
}

// Anybody finds out whether a paper is real, and nothing else.
func TestAnybodyChecksAPaper(t *testing.T) {
	v := newVillage(t)
	id := v.reviewed()
	visitor := protocol.Actor{Role: care.Visitor, Terminal: "kiosk"}
	ask := func(code string) string {
		page := caretest.Show[CheckPage](v.v01, visitor, "prescription.check", Question{code})
		for _, row := range page.Facts.Rows {
			if row.Value == "石大妹" || row.Value == "2型糖尿病" || row.Value == "盐酸二甲双胍片" {
				t.Errorf("a visitor reads %q", row.Value)
			}
		}
		return page.Answer.Title
	}
	code := v.code(id)
	if got := ask(code); got != "这张处方是真的，还可以取药" {
		t.Errorf("a real one: %q", got)
	}
	if got := ask("0000-0000-0000-0000"); got != "没有查到这张处方" {
		t.Errorf("an invented one: %q", got)
	}
	if got := ask("LUX"); got != "这不是一个取药码" {
		t.Errorf("a slip of the finger: %q", got)
	}
	v.v01.Do(doctor, "prescription.cancel", Reason{id, "写错了"})
	if got := ask(code); got != "处方是真的，但已经作废" {
		t.Errorf("a cancelled one: %q", got)
	}
}

func TestAMissingBatchNamesItsMedicine(t *testing.T) {
	v := newVillage(t)
	id := v.reviewed()
	v.v01.Do(herself, Choose, Wanted{id, "v01"})
	in := v.slip(id)
	in.Batch = []string{""}
	refusal := v.v01.Refused("batch-missing", doctor, "prescription.hand-out", in)
	if said := fmt.Sprintf(refusal.Words, refusal.Args...); !strings.Contains(said, "二甲双胍") {
		t.Errorf("the refusal says %s", said)
	}
}
