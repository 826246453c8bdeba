package identity

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/internal/merge"
)

// Credential is what a password or PIN is checked against. Its name is made of
// the login or the person, so that a login can be given out once only.
type Credential struct {
	Holder  care.ID       `json:"holder"` // person, or member of staff
	Staff   bool          `json:"staff,omitzero"`
	Hash    string        `json:"hash"`           // argon2id in PHC form; empty: taken away
	Past    []string      `json:"past,omitempty"` // the hashes before: none of those passwords is taken again
	Set     time.Time     `json:"set"`
	By      care.ID       `json:"by"`               // who set it
	First   bool          `json:"first,omitzero"`   // set by somebody else: to be changed by the holder
	Cleared time.Time     `json:"cleared,omitzero"` // wrong tries and days without use before this do not count
	Factor  Factor        `json:"factor,omitzero"`  // staff: what they need beside the password
	Rest    protocol.Rest `json:",unknown"`

	Enrolment EnrolmentCode `json:"enrolment,omitzero"` // counts only while there is no Factor
}

var CredentialKind = care.Declare[Credential](KindCredential, protocol.ClassSensitive, protocol.RetainOperational,
	care.Kind{Merge: mergeCredential, Decider: care.Security, Stands: true})

// Attempts counts wrong tries at one site, and remembers the newest code of a second factor. Each site writes its own, so that
// counts made apart never conflict.
type Attempts struct {
	Credential care.ID       `json:"credential"`
	Site       protocol.Site `json:"site"`
	Wrong      int           `json:"wrong,omitzero"`
	Last       time.Time     `json:"last"`
	Locked     time.Time     `json:"locked,omitzero"` // until when
	Step       int64         `json:"step,omitzero"`   // of the newest code that let somebody in
	Signed     time.Time     `json:"signed,omitzero"` // what a computer's key signed last

	// WrongFactors is the part of Wrong that was codes and PINs. A right password does not clear it.
	WrongFactors int           `json:"wrongFactors,omitzero"`
	Rest         protocol.Rest `json:",unknown"`
}

var AttemptsKind = care.Declare[Attempts](KindAttempts, protocol.ClassInternal, protocol.RetainOperational,
	care.Kind{Merge: merge.Latest("last")})

// KioskState is how far an opening of a terminal has come.
type KioskState string

// The states.
const (
	KioskRequested KioskState = "requested"
	KioskOpen      KioskState = "open"
	KioskClosed    KioskState = "closed"
)

// KioskSession is the village doctor's wish that a terminal serve somebody
// whom they know. ID: the terminal, which serves one person at a time.
type KioskSession struct {
	Terminal care.ID       `json:"terminal"`
	Person   care.ID       `json:"person"`
	By       care.ID       `json:"by"`
	State    KioskState    `json:"state"`
	Asked    time.Time     `json:"asked"`
	At       time.Time     `json:"at"` // of the last step
	Rest     protocol.Rest `json:",unknown"`
}

var KioskKind = care.Declare[KioskSession](KindKiosk, protocol.ClassPersonal, protocol.RetainOperational,
	care.Kind{Merge: merge.Latest("at")})

// BellState is how far a call for the doctor has come.
type BellState string

// The states.
const (
	BellRinging   BellState = "ringing"
	BellAnswered  BellState = "answered"  // on the way
	BellAssisting BellState = "assisting" // the doctor took over: 村医正在协助
	BellClosed    BellState = "closed"
)

// Bell is the call of one terminal. ID: the terminal, which has one bell; its
// history tells who rang and how long it took.
type Bell struct {
	Terminal care.ID       `json:"terminal"`
	Site     protocol.Site `json:"site"`
	Person   care.ID       `json:"person,omitempty"` // signed in there, if somebody was
	Path     string        `json:"path"`             // the page on which they rang
	State    BellState     `json:"state"`
	Rung     time.Time     `json:"rung"`
	By       care.ID       `json:"by,omitempty"` // the doctor who answered
	At       time.Time     `json:"at"`           // of the last step
	Rest     protocol.Rest `json:",unknown"`

	// Others called here before Person, and had no answer. An empty ID stands for those who were not signed in.
	Others []care.ID `json:"others,omitempty"`
}

var (
	BellKind = care.Declare[Bell](KindBell, protocol.ClassPersonal, protocol.RetainOperational,
		care.Kind{Merge: merge.Latest("at")})
	BellsBySite = BellKind.Index(protocol.Index{Name: "site", Fields: []string{"site"}, Time: "rung"})
)

func staffCredential(login string) protocol.Ref {
	return CredentialKind.Ref(care.ID("staff-" + login))
}

func residentCredential(person care.ID) protocol.Ref {
	return CredentialKind.Ref("resident-" + person)
}

func attemptsRef(credential care.ID, site protocol.Site) protocol.Ref {
	return AttemptsKind.Ref(credential + "." + care.ID(site))
}
