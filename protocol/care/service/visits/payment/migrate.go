package payment

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// kindDayTotal holds the claims as releases up to 0.5 totalled them by day. Nothing reads or writes it, but ledgers
// and backups have its records.
const kindDayTotal protocol.Kind = "pay-day-total"

type dayTotal struct {
	Through time.Time     `json:"through,omitzero"`
	Takings care.Fen      `json:"takings,omitzero"`
	Parts   int           `json:"parts,omitzero"`
	Places  []claimSum    `json:"places,omitempty"`
	Rest    protocol.Rest `json:",unknown"`
}

var dayTotalKind = care.Declare[dayTotal](kindDayTotal, protocol.ClassInternal, protocol.RetainClinical,
	care.Kind{Decider: care.Finance})

// Migrate rewinds a checkpoint that release 0.5 moved without counting the tallies.
func (c *monthCheckpoint) Migrate() {
	if c.Tallied < c.Cursor {
		c.Cursor, c.Through, c.Behind = c.Tallied, time.Time{}, true
	}
}
