package upgrade

import (
	"fmt"
	"path/filepath"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/outsider"
	"xiangyi/protocol/care/service/fleet"
)

// inClear is what xyctl doctor says of a machine whose store's files are not encrypted.
func inClear(machine county.Name) string {
	return fmt.Sprintf("%s: %s", machine, fleet.StoreInClear.Words())
}

func (s *scene) restart(machine county.Name) {
	s.Helper()
	s.must(s.county.Process(machine).Stop(stepTime))
	s.must(s.county.Process(machine).Start())
	s.ready()
}

// encryptStation restarts a station that has stayed connected since before the upgrade was finished.
func (s *scene) encryptStation(station county.Station) {
	s.Helper()
	s.until(func() error {
		return says(s.xyctl("doctor", "--lang", "zh", string(station.Ops)), inClear(station.Site))
	})
	s.awaitFile(filepath.Join(s.county.Dir, "logs", string(station.Site)+".log"), "files will be encrypted")
	s.restart(station.Site)
	status, err := outsider.Ask[struct{ ClearKeys fleet.Problem }](s.ctx, string(station.Ops), "/status")
	s.must(err)
	if status.ClearKeys != "" {
		s.Errorf("after its restart, the station reports %s", status.ClearKeys)
	}
}

// encryptNodes restarts one node at a time, as docs/runbook/keys.md says.
func (s *scene) encryptNodes() {
	s.Helper()
	for _, n := range s.county.Plan.Nodes {
		s.awaitDoctor("zh", inClear(n.ID))
		s.restart(n.ID)
		reported := fmt.Sprintf("%s: %s", n.ID, fleet.KeysUnsealed.Words()) // from the same list of faults
		s.awaitDoctor("zh", reported, "^"+inClear(n.ID))
	}
}
