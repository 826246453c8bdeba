package main

import (
	"testing"

	"xiangyi/cloud/nodeapi"
)

func TestDoctorAcceptsSpacedFullBackupsAndTheNewestKit(t *testing.T) {
	all := well()
	all[0].node.Backup = nodeapi.BackupState{Every: "24h0m0s", Since: "1m0s", At: noon, Whole: noon.AddDate(0, 0, -27)}
	all[0].node.Kit = &nodeapi.KitState{At: noon.AddDate(-1, 0, 0), Changed: []string{"keys"}}
	all[1].node.Kit = &nodeapi.KitState{At: noon}
	if found := diagnose(all); len(found) != 0 {
		t.Errorf("%+v", found)
	}
}
