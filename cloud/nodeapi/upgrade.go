package nodeapi

import (
	"fmt"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/fleet"
)

// FinishUpgradePath is where a node's ops address takes xyctl upgrade finish.
const FinishUpgradePath = "/upgrade/finish"

// UpgradeStatus is how far an upgrade is. The zero value means that nothing is left to do.
type UpgradeStatus struct {
	// Unfinished is set until xyctl upgrade finish. The county keeps its old ledger level, so that its programs can be put back.
	Unfinished bool     `json:"unfinished,omitzero"`
	Awaited    Awaited  `json:"awaited,omitzero"` // only in the answer to xyctl upgrade finish
	Passes     []string `json:"passes,omitempty"` // over old records, still to run after that
}

// ReadUpgrade reads the UpgradeStatus from the county's records.
func ReadUpgrade(r protocol.Reader) (UpgradeStatus, error) {
	level, err := care.ReadOrNone(r, care.LevelKind, protocol.LevelRef.ID)
	if err != nil {
		return UpgradeStatus{}, fmt.Errorf("read the ledger level: %w", err)
	}
	finished, err := care.Migration{Level: protocol.SupportedLevel()}.Reached(r)
	return UpgradeStatus{Unfinished: !finished, Passes: level.Passes}, err
}

// Awaited lists what xyctl upgrade finish waits for.
type Awaited struct {
	Behind  []protocol.Site `json:"behind,omitempty"`  // not known to run the county's program
	Sending []protocol.Site `json:"sending,omitempty"` // they run it, and may still hold Changes of their old program

	Unheard   []string                   `json:"unheard,omitempty"`   // nodes whose new program has not reported yet
	Decisions map[fleet.Problem][]string `json:"decisions,omitempty"` // the machines that have each
	Records   []AwaitedPass              `json:"records,omitempty"`
}

// Any reports whether anything is awaited.
func (a Awaited) Any() bool {
	return len(a.Behind)+len(a.Sending)+len(a.Unheard)+len(a.Decisions)+len(a.Records) > 0
}

// AwaitedPass lists the old records that wait for one kind of decision.
type AwaitedPass struct {
	Effect string   `json:"effect"`
	Items  []string `json:"items"`
}
