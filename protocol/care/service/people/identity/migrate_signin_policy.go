package identity

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/internal/merge"
)

// kindSignInPolicy is the record in which a county of 0.6 set the day from which staff needed a second factor. It is
// declared so that it still opens, and has no effect.
const kindSignInPolicy protocol.Kind = "sign-in-policy"

type signInPolicy struct {
	Factor time.Time     `json:"factor,omitzero"`
	By     care.ID       `json:"by"`
	At     time.Time     `json:"at"`
	Rest   protocol.Rest `json:",unknown"`
}

var signInPolicyKind = care.Declare[signInPolicy](kindSignInPolicy, protocol.ClassPublic, protocol.RetainAudit,
	care.Kind{Merge: merge.Latest("at"), Decider: care.Security})
