package care

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/internal/merge"
)

var terminalEdits = MergeRules{
	Together: [][]string{{"site", "organisation"}},
	Finish:   merge.Finishing(func(t *Terminal) error { return CheckOwner(t.Owner, t.Capabilities) }),
}

// CheckOwner refuses teleconsultation at a terminal that no primary care institution owns.
func CheckOwner(owner string, capabilities []string) error {
	if slices.Contains(capabilities, CanConsult) && owner != OwnerPrimaryCare {
		return protocol.Refuse("consult-elsewhere", "会诊只能在基层医疗机构自己的终端上开展").OnField("capabilities")
	}
	return nil
}
