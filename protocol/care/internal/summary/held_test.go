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
