package quarantine

import (
	"slices"

	"xiangyi/protocol/care"
)

// stuckCount counts the parked records that wait for a person.
func stuckCount(l *care.Look) ([]care.Count, error) {
	if !slices.Contains(keepers, l.Actor.Role) || !l.MayOpen(consolePath) {
		return nil, nil
	}
	n, err := care.Tally(l, ParkedRecordsByState.Where(string(Stuck)))
	return []care.Count{{Label: "同步异常", Icon: "triangle-alert", Path: consolePath, Count: n}}, err
}
