package care

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/internal/merge"
)

// KindPhoneCode is the kind of one-time codes that were sent to a telephone.
const KindPhoneCode protocol.Kind = "phone-code"

// PhoneCodeKind declares one-time codes.
var PhoneCodeKind = Declare[PhoneCode](KindPhoneCode, protocol.ClassSensitive, protocol.RetainOperational,
	Kind{Merge: merge.Latest("at")})

// PhoneCode is the newest one-time code that was asked for with a telephone's number. ID: made of the number, which
// stands nowhere in it. A number that nobody here has is written down like any other, so that no screen tells the two apart.
type PhoneCode struct {
	People   []ID          `json:"people,omitempty"` // who has that number; nobody: no message was sent
	Terminal ID            `json:"terminal"`         // the one screen on which the code counts
	Code     string        `json:"code"`
	Wrong    int           `json:"wrong,omitzero"`
	Asked    []time.Time   `json:"asked"` // of the last day, the newest last
	At       time.Time     `json:"at"`    // of the last step
	Rest     protocol.Rest `json:",unknown"`
}

// Sent is when the code was drawn.
func (c *PhoneCode) Sent() time.Time { return c.Asked[len(c.Asked)-1] }

func (*PhoneCode) BelongsTo(ID) Owner { return Owner{InCare: true} }
