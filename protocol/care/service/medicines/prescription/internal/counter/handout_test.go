package counter_test

import (
	"fmt"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
)

// from the review to the medicine in her hand, where she chose, without a line.
func TestSheCollectsWhereSheChose(t *testing.T) {
	v := NewVillage(t)
	id := v.Signed(v.V01)
	v.Settle()
	v.V01.Refused("not-ready", Herself, prescription.Choose, prescription.Wanted{Prescription: id, Place: "v01"})
	v.County.Do(Pharmacist, "people.sign", SignInput{ID: id, As: prescription.AsReviewer})
	v.Settle()
	v.V01.Cut()
	page := caretest.Show[prescription.ReadPage](v.V01, Herself, "prescription.read", forms.PrescriptionInput{Prescription: id})
	if !page.Choose || page.Place != "" || page.Fee != "3.80" {
		t.Errorf("before she chose it says %+v", page)
	}
	v.V01.Refused("not-chosen", Doctor, "prescription.hand-out", v.Slip(id))
	neighbour := Herself
	neighbour.ID = Boy
	v.V01.Refused("not-yours", neighbour, prescription.Choose, prescription.Wanted{Prescription: id, Place: "v01"})
	v.V01.Do(Herself, prescription.Choose, prescription.Wanted{Prescription: id, Place: "v01"})
	if page := caretest.Show[prescription.ReadPage](v.V01, Herself, "prescription.read", forms.PrescriptionInput{Prescription: id}); page.Place != "清溪村卫生站" || page.Moving {
		t.Errorf("after it %+v", page)
	}
	list := care.Request{Actor: Doctor, Name: "prescription.counter", Input: []byte("{}")}
	if err := chart.ShowWhile(t.Context(), v.V01.Engine, list, func(_ any, head *chart.Banner) {
		if head != nil {
			t.Error("the list of prescriptions has one patient's banner")
		}
	}); err != nil {
		t.Fatal(err)
	}
	if rows := caretest.Show[CounterPage](v.V01, Doctor, "prescription.counter", nil).Wait.Rows; len(rows) != 1 || rows[0].Cells[0].Text != "石大妹" {
		t.Errorf("the counter waits for %+v", rows)
	}
	v.V01.Do(Doctor, "prescription.hand-out", v.V01.AtCounter(Doctor, v.Slip(id)))
	v.V01.Refused("used", Doctor, "prescription.hand-out", v.Slip(id))
	v.V01.Restore()
	v.Settle()
	if s := v.State(v.County, id); s != medicationrequest.Handed {
		t.Errorf("in the county it is %q", s)
	}
	v.V01.Refused("handed", Doctor, "prescription.cancel", forms.Reason{Prescription: id, Why: "不用了"})
	v.V01.Refused("used", Herself, prescription.Choose, prescription.Wanted{Prescription: id, Place: "c1"})
}

// Whatever lines are cut, and wherever she says she wants it, it is handed out once.
func TestItIsHandedOutOnceInTheWholeCounty(t *testing.T) {
	v := NewVillage(t)
	id := v.Reviewed()
	v.V01.Cut()
	v.County.Refused("not-chosen", Pharmacist, "prescription.hand-out", v.Slip(id))
	v.V01.Do(Herself, prescription.Choose, prescription.Wanted{Prescription: id, Place: "c1"})
	v.V01.Refused("elsewhere", Doctor, "prescription.hand-out", v.Slip(id)) // the right has left, though nobody has heard of it
	if page := caretest.Show[prescription.ReadPage](v.V01, Herself, "prescription.read", forms.PrescriptionInput{Prescription: id}); page.Place != "示范县医院" {
		t.Errorf("it says %+v", page)
	}
	v.V01.Do(Herself, prescription.Choose, prescription.Wanted{Prescription: id, Place: "v01"}) // she thinks again, and it has to come back first
	v.V01.Refused("elsewhere", Doctor, "prescription.hand-out", v.Slip(id))
	if page := caretest.Show[prescription.ReadPage](v.V01, Herself, "prescription.read", forms.PrescriptionInput{Prescription: id}); !page.Moving {
		t.Errorf("it does not say that it cannot be collected there: %+v", page)
	}
	v.V01.Restore()
	v.Settle()
	v.County.Refused("elsewhere", Pharmacist, "prescription.hand-out", v.Slip(id))
	v.V01.Do(Doctor, "prescription.hand-out", v.V01.AtCounter(Doctor, v.Slip(id)))
	v.Settle()
	v.County.Refused("used", Pharmacist, "prescription.hand-out", v.Slip(id))
}

// Another village has nothing of hers but what it hands out, and hears that it was taken back.
func TestAnotherVillageHandsOutByWhatCameWithTheChoice(t *testing.T) {
	v := NewVillage(t)
	id := v.Reviewed()
	v.V01.Do(Herself, prescription.Choose, prescription.Wanted{Prescription: id, Place: "v02"})
	v.Settle()
	page := caretest.Show[CounterPage](v.V02, Colleague, "prescription.counter", Question{v.Code(id)})
	if page.Sheet.Name != "石大妹" || len(page.Rows) != 1 {
		t.Errorf("the other village sees %+v", page)
	}
	v.V02.Look(func(r protocol.Reader) error {
		if there, err := care.Exists(r, chart.PrescriptionKind.Ref(id)); there || err != nil {
			t.Errorf("it has her prescription itself: %v, %v", there, err)
		}
		return nil
	})
	v.V01.Refused("elsewhere", Doctor, "prescription.hand-out", v.Slip(id))
	v.V02.Do(Colleague, "prescription.hand-out", v.V02.AtCounter(Colleague, v.Slip(id)))
	v.Settle()
	if s := v.State(v.V01, id); s != medicationrequest.Handed {
		t.Errorf("at home it is %q", s)
	}

	second := v.Reviewed()
	v.V01.Do(Herself, prescription.Choose, prescription.Wanted{Prescription: second, Place: "v02"})
	v.Settle()
	v.V01.Do(Doctor, "prescription.cancel", forms.Reason{Prescription: second, Why: "换了药"})
	v.Settle()
	v.V02.Refused("stopped", Colleague, "prescription.hand-out", v.Slip(second))
}

func TestWhoeverHandsOutWritesDownWhatAndHowMuch(t *testing.T) {
	v := NewVillage(t)
	id := v.Reviewed()
	v.V01.Do(Herself, prescription.Choose, prescription.Wanted{Prescription: id, Place: "v01"})
	for code, spoil := range map[protocol.Code]func(*Slip){
		"batch-missing": func(s *Slip) { s.Batch = []string{" "} }, "packs-wrong": func(s *Slip) { s.Packs = []string{"2"} }, "lines-missing": func(s *Slip) { s.Packs = nil },
		"reason-missing": func(s *Slip) { s.Packs = []string{"0"} }, "nothing-given": func(s *Slip) { s.Packs, s.Why = []string{"0"}, "缺货" }, "paid-missing": func(s *Slip) { s.Paid = "" },
		"no-code": func(s *Slip) { s.Code = "12" }, "no-right": func(s *Slip) { s.Code = "0000-0000-0000-0000" },
	} {
		in := v.Slip(id)
		spoil(&in)
		v.V01.Refused(code, Doctor, "prescription.hand-out", v.V01.AtCounter(Doctor, in))
	}
	scanned := v.Slip(id)
	scanned.Code = "http://v01/prescription/check?code=" + v.Code(id)
	given := v.V01.Do(Doctor, "prescription.hand-out", v.V01.AtCounter(Doctor, scanned)).About.ID
	v.V01.Look(func(r protocol.Reader) error {
		h, _, err := care.Read(r, medicationdispense.HandoutKind, given)
		if h.Fen != 380 || h.Lines[0] != (medicationdispense.Given{Medicine: "metformin", Batch: "B2601", Packs: 1}) || h.Paid != "cash" {
			t.Errorf("on record is %+v", h)
		}
		return err
	})
	takes := func(want int) {
		t.Helper()
		v.V01.Look(func(r protocol.Reader) error {
			now, err := chart.Takes(r, Herself.ID)
			if len(now) != want {
				t.Errorf("she takes %+v, want %d", now, want)
			}
			return err
		})
	}
	takes(1)
	// The wrong box: it comes back, and the slip can be used again.
	v.V01.Refused("reason-missing", Doctor, "prescription.take-back", Mistake{given, ""})
	v.Settle()
	v.County.Refused("not-here", Pharmacist, "prescription.take-back", Mistake{given, "拿错了盒"})
	v.V01.Do(Doctor, "prescription.take-back", Mistake{given, "拿错了盒"})
	v.V01.Refused("back-already", Doctor, "prescription.take-back", Mistake{given, "拿错了盒"})
	if s := v.State(v.V01, id); s != medicationrequest.Good {
		t.Errorf("taken back, it is %q", s)
	}
	takes(0)
	v.V01.Do(Doctor, "prescription.hand-out", v.V01.AtCounter(Doctor, v.Slip(id)))
	takes(1)
}

func TestNothingIsHandedOutAfterItsLastDayOrByADoubtfulClock(t *testing.T) {
	v := NewVillage(t)
	id := v.Reviewed()
	v.V01.Do(Herself, prescription.Choose, prescription.Wanted{Prescription: id, Place: "v01"})
	v.V01.SetClock(protocol.ClockState{Suspect: true})
	v.V01.Refused("clock-suspect", Doctor, "prescription.hand-out", v.Slip(id))
	v.V01.SetClock(protocol.ClockState{})
	v.Advance(Day)
	v.V01.Refused("void", Doctor, "prescription.hand-out", v.Slip(id))
	v.V01.Refused("void", Herself, prescription.Choose, prescription.Wanted{Prescription: id, Place: "c1"})
}

// A cancellation that meets a medicine already in somebody's hand is somebody's work, at once.
func TestACancellationThatComesTooLateIsTold(t *testing.T) {
	v := NewVillage(t)
	id := v.Reviewed()
	v.V01.Do(Herself, prescription.Choose, prescription.Wanted{Prescription: id, Place: "c1"})
	v.Settle()
	v.V01.Cut()
	v.V01.Do(Doctor, "prescription.cancel", forms.Reason{Prescription: id, Why: "她说怀孕了"})
	v.County.Do(Pharmacist, "prescription.hand-out", v.County.AtCounter(Pharmacist, v.Slip(id)))
	v.V01.Restore()
	v.Settle()
	v.V01.Look(func(r protocol.Reader) error {
		tasks, err := caretest.Collect[care.Task](r, care.TasksByPerson.Where(string(Granny), "open"))
		if len(tasks) != 1 || !tasks[0].Value.Now || tasks[0].Value.Site != "v01" {
			t.Errorf("the doctor's tasks are %+v", tasks)
		}
		return err
	})
}

// Anybody finds out whether a paper is real, and nothing else.
func TestAnybodyChecksAPaper(t *testing.T) {
	v := NewVillage(t)
	id := v.Reviewed()
	visitor := protocol.Actor{Role: care.Visitor, Terminal: "kiosk"}
	ask := func(code string) string {
		page := caretest.Show[prescription.CheckPage](v.V01, visitor, "prescription.check", Question{code})
		for _, row := range page.Facts.Rows {
			if row.Value == "石大妹" || row.Value == "2型糖尿病" || row.Value == "盐酸二甲双胍片" {
				t.Errorf("a visitor reads %q", row.Value)
			}
		}
		return page.Answer.Title
	}
	code := v.Code(id)
	if got := ask(code); got != "这张处方是真的，还没有取药" {
		t.Errorf("a real one: %q", got)
	}
	if got := ask("0000-0000-0000-0000"); got != "没有查到这张处方" {
		t.Errorf("an invented one: %q", got)
	}
	if got := ask("LUX"); got != "这不是一个取药码" {
		t.Errorf("a slip of the finger: %q", got)
	}
	v.V01.Do(Doctor, "prescription.cancel", forms.Reason{Prescription: id, Why: "写错了"})
	if got := ask(code); got != "处方是真的，但已经作废" {
		t.Errorf("a cancelled one: %q", got)
	}
}

func TestAMissingBatchNamesItsMedicine(t *testing.T) {
	v := NewVillage(t)
	id := v.Reviewed()
	v.V01.Do(Herself, prescription.Choose, prescription.Wanted{Prescription: id, Place: "v01"})
	in := v.Slip(id)
	in.Batch = []string{""}
	refusal := v.V01.Refused("batch-missing", Doctor, "prescription.hand-out", v.V01.AtCounter(Doctor, in))
	if said := fmt.Sprintf(refusal.Words, refusal.Args...); !strings.Contains(said, "二甲双胍") {
		t.Errorf("the refusal says %s", said)
	}
}
