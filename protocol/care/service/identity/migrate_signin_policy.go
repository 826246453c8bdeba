package identity

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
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
