package summary

import (
	"testing"
	"time"

	"xiangyi/protocol"
)

func TestHoldKeepsOnlyWhatAddsCaution(t *testing.T) {
	for _, c := range []struct {
		fact   Fact
		key    string
		status Status
		kept   bool
	}{
		{Allergy, "penicillins", Active, true},
		{Allergy, "penicillins", Refuted, false},
		{Allergy, "", None, false},
		{Condition, "K25", Suspected, true},
		{Condition, "K25", Resolved, false},
		{Medicine, "warfarin", Active, true},
		{Medicine, "warfarin", Stopped, true},
		{Medicine, "warfarin", Completed, false},
		{Pregnancy, "", Active, true},
		{Pregnancy, "", None, false},
		{Recheck, "note", Completed, false},
	} {
		_, kept := Hold(Statement{Fact: c.fact, Key: c.key, Status: c.status}, ByHospital)
		if kept != c.kept {
			t.Errorf("%s %q %s: kept is %v, want %v", c.fact, c.key, c.status, kept, c.kept)
		}
	}
}

func TestAHeldStopLeavesTheMedicineInUse(t *testing.T) {
	ordered := time.Date(2027, 1, 4, 9, 0, 0, 0, time.UTC)
	order := Statement{ID: "order", Fact: Medicine, Key: "warfarin", Status: Active, At: ordered}
	order.Order.LongTerm = true
	stop := Statement{ID: "stop", Fact: Medicine, Key: "warfarin", Status: Stopped, At: ordered.Add(time.Hour)}
	stop.Replaces = []protocol.ID{order.ID}
	stop, _ = Hold(stop, ByHospital)

	s := Build([]Statement{order, stop}, "2027-01-05")
	if len(s.Medicines) != 1 {
		t.Fatalf("%d medicines are in use, want 1", len(s.Medicines))
	}
	if got := s.Medicines[0].ReportedStop; got == nil || !got.Held {
		t.Errorf("the reported stop is %+v, want the held one", got)
	}
	if s.Medicines[0].OnlyHeld() {
		t.Error("a clinician's order counts as held")
	}
}

func TestHeldStatementsLeaveFiledEntriesAsTheyAre(t *testing.T) {
	at := time.Date(2027, 1, 4, 9, 0, 0, 0, time.UTC)
	longTerm := Order{LongTerm: true, Dose: "3"}
	stated := []Statement{
		{ID: "copy", Fact: Allergy, Key: "penicillins", Status: Active, At: at, Copy: true},
		{ID: "refuted", Fact: Allergy, Key: "sulfonamides", Status: Refuted, At: at},
		{ID: "history", Fact: Condition, Key: "K25", Status: Active, At: at, History: true},
		{ID: "order", Fact: Medicine, Key: "warfarin", Status: Active, At: at, Order: longTerm},
		{ID: "stop", Fact: Medicine, Key: "warfarin", Status: Stopped, At: at.Add(time.Hour), Reporter: ByHospital},
	}
	all := stated
	for _, s := range stated[:4] {
		s = Statement{ID: "held-" + s.ID, Fact: s.Fact, Key: s.Key, Status: Active, At: at.Add(2 * time.Hour), Order: s.Order}
		s, _ = Hold(s, ByHospital)
		all = append(all, s)
	}

	before, after := Build(stated, "2027-01-05"), Build(all, "2027-01-05")
	for _, want := range before.Entries() {
		got, _ := after.Find(want.Fact, want.Key)
		if got.OnlyHeld() != (want.Status == Refuted) {
			t.Errorf("%s: OnlyHeld is %v", want.ID, got.OnlyHeld())
		}
		if got.Handle() != want.Handle() || want.Holds() && got.ID != want.ID {
			t.Errorf("%s: the entry shows %s, and a decision would replace %v", want.ID, got.ID, got.Seen())
		}
	}
	if after.Medicines[0].ReportedStop == nil {
		t.Error("a held order has answered the hospital's stop")
	}
}
