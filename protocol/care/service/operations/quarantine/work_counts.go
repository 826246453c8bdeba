package quarantine

import "xiangyi/protocol/care"

// stuckCount counts the parked records that wait for a person.
func stuckCount(l *care.Look) ([]care.Count, error) {
	const path = "/quarantine"
	if !l.MayOpen(path) {
		return nil, nil
	}
	n, err := care.Tally(l, ParkedRecordsByState.Where(string(Stuck)))
	return []care.Count{{Label: "同步异常", Icon: "triangle-alert", Path: path, Count: n}}, err
}
