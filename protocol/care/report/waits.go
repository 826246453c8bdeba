package report

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// waits counts what came back for the people of a village in the last day.
func waits(l *care.Look) ([]care.Count, error) {
	if l.Actor.Role != care.Doctor || l.Site() == protocol.County {
		return nil, nil
	}
	back, err := care.Tally(l, protocol.Query{Kind: KindReport, Index: "all", From: l.Now().Add(-24 * time.Hour), Limit: 100})
	return []care.Count{{Label: "新到报告", Icon: "file-text", Path: "/report", Count: back}}, err
}
