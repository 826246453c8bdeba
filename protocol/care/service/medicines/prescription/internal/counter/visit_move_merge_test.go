package counter_test

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care/records/medicationdispense"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

func TestOnlyTheWritesOfTwoMovesMergeWithoutAPharmacist(t *testing.T) {
	first := time.Date(2030, 1, 14, 9, 0, 0, 0, time.UTC)
	second := first.Add(time.Minute)
	moved := medicationdispense.Handout{Back: first, BackBy: "a", Wrong: medicationdispense.MovedWhy}
	handouts, issues := medicationdispense.HandoutKind.Kind().Merge, OfflineKind().Merge
	for name, row := range map[string]struct {
		rule   func(a, b protocol.Value) (protocol.Value, bool)
		a, b   any
		merges bool
	}{
		"moved twice":          {handouts, moved, medicationdispense.Handout{Back: second, BackBy: "b", Wrong: medicationdispense.MovedWhy}, true},
		"moved and taken back": {handouts, moved, medicationdispense.Handout{Back: second, BackBy: "b", Wrong: "发错了"}, false},
		"taken back twice":     {handouts, medicationdispense.Handout{Back: first, Wrong: "发错了"}, medicationdispense.Handout{Back: second, Wrong: "发错了"}, false},
		"another amount":       {handouts, moved, medicationdispense.Handout{Back: second, Wrong: medicationdispense.MovedWhy, Fen: 1}, false},
		"two copies":           {issues, rx.OfflineIssue{Revision: "1", Moved: true}, rx.OfflineIssue{Revision: "2", Moved: true}, true},
		"ended twice":          {issues, rx.OfflineIssue{Back: first}, rx.OfflineIssue{Back: second}, true},
		"ended at one site":    {issues, rx.OfflineIssue{Back: first}, rx.OfflineIssue{}, false},
		"two revisions":        {issues, rx.OfflineIssue{Revision: "1"}, rx.OfflineIssue{Revision: "2"}, false},
		"two hand-outs":        {issues, rx.OfflineIssue{Handout: "h1"}, rx.OfflineIssue{Handout: "h2"}, false},
	} {
		a, err := protocol.Encode(row.a)
		if err != nil {
			t.Fatal(err)
		}
		b, err := protocol.Encode(row.b)
		if err != nil {
			t.Fatal(err)
		}
		if _, merged := row.rule(a, b); merged != row.merges {
			t.Errorf("%s: merged is %t", name, merged)
		}
	}
}
