package appointment

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/internal/merge"
)

// statement is what stations of old releases wrote every minute: until when their sales were in. Nothing reads it, but
// ledgers and late Changes have its records.
type statement struct {
	Site protocol.Site `json:"site"`
	At   time.Time     `json:"at"`
	Rest protocol.Rest `json:",unknown"`
}

var statementKind = care.Declare[statement](kindStatement, protocol.ClassInternal, protocol.RetainOperational,
	care.Kind{Merge: merge.Earliest("at"), Decider: care.Scheduler})
