package station

import (
	"os"
	"path/filepath"

	"xiangyi/edge/broker"
	"xiangyi/edge/locked"
	"xiangyi/edge/stationapi"
	"xiangyi/protocol/care/service/operations/equipment"
)

func (s *Station) unread() []stationapi.Unread {
	folders := []string{broker.Unread(filepath.Join(s.Dir, "mqtt"))}
	if s.emptied.Load() {
		folders = append(folders, locked.Folder(s.Dir)) // all that could be read has been taken from there
	}
	return setAsideIn(folders...)
}

func (s *Station) brokerDamage() []stationapi.Unread {
	return setAsideIn(broker.Damaged(filepath.Join(s.Dir, "mqtt")))
}

func setAsideIn(folders ...string) (out []stationapi.Unread) {
	for _, folder := range folders {
		entries, err := os.ReadDir(folder)
		if err != nil {
			continue // mostly it is not there
		}
		for _, e := range entries {
			if about, err := e.Info(); err == nil {
				out = append(out, stationapi.Unread{Path: filepath.Join(folder, e.Name()), At: about.ModTime()})
			}
		}
	}
	return out
}

// box is the station's own machine. It is told of while something is wrong with it.
func (s *Station) box() []equipment.Said {
	var faults []equipment.Fault
	if len(s.unread()) > 0 {
		faults = append(faults, equipment.Spoilt)
	}
	if len(s.brokerDamage()) > 0 {
		faults = append(faults, equipment.BrokerDamaged)
	}
	health := s.repair.Health()
	if health.State != "" {
		faults = append(faults, equipment.Damaged)
	}
	if !health.Missing.IsZero() {
		faults = append(faults, equipment.DiskMissing)
	}
	if health.Unsent {
		faults = append(faults, equipment.UnsentLost)
	}
	if len(faults) == 0 {
		return nil
	}
	return []equipment.Said{{Name: "box", Sort: equipment.Box, Faults: faults}}
}
