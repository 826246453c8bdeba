package care

import (
	"time"

	"xiangyi/protocol"
)

// KindSignIn is the kind of records that tell when somebody was recognised last. The identity service writes them.
const KindSignIn protocol.Kind = "sign-in"

// SignIn tells the last time that somebody was recognised. ID: the holder's.
type SignIn struct {
	Holder   ID              `json:"holder"`
	Staff    bool            `json:"staff,omitzero"`
	Role     Role            `json:"role"`
	Method   protocol.Method `json:"method"`
	Terminal ID              `json:"terminal,omitempty"`
	By       ID              `json:"by,omitempty"` // guardian, or the doctor who vouched
	At       time.Time       `json:"at"`
	Site     protocol.Site   `json:"site,omitempty"`  // of staff
	Shared   time.Time       `json:"shared,omitzero"` // when this member of staff was last at two stations at once
	Rest     protocol.Rest   `json:",unknown"`
}

var SignInKind = Declare[SignIn](KindSignIn, protocol.ClassPersonal, protocol.RetainOperational,
	Kind{Merge: mergeSignIn})
