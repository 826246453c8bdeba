package fleet

import (
	"slices"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/internal/merge"
)

func TestTheLaterOfTwoHostsReportsWins(t *testing.T) {
	all := kinds()
	rule := all[slices.IndexFunc(all, func(k care.Kind) bool { return k.Kind == KindSoftware })].Merge
	var old, replacement protocol.Head
	old.Value = protocol.Value(`{"at":"2030-01-01T08:00:00Z","version":"1.0.1"}`)
	replacement.Value = protocol.Value(`{"at":"2030-01-02T08:00:00Z","version":"1.0.0"}`)
	for _, heads := range [][]protocol.Head{{old, replacement}, {replacement, old}} {
		if got, ok := merge.Fold(heads, rule); !ok || string(got) != string(replacement.Value) {
			t.Errorf("the reports merge to %s, %t", got, ok)
		}
	}
}
