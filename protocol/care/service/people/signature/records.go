package signature

import (
	"time"

	"github.com/go-json-experiment/json/jsontext"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/attestation"
)

// Kinds of this service.
const (
	KindKey    protocol.Kind = "signing-key"
	KindTries  protocol.Kind = "signing-tries" // wrong passwords of a key at one site
	KindIssuer protocol.Kind = "signing-authority"
)

// State is how far a key is.
type State string

// The states.
const (
	Asked    State = "asked"    // its holder made it
	Approved State = "approved" // a security officer knows whose it is
	Good     State = "good"     // it has a certificate
	Ended    State = "ended"
)

// Key is somebody's signing key.
type Key struct {
	Holder      care.ID       `json:"holder"`
	Public      []byte        `json:"public"` // seal.PublicKey
	Lock        string        `json:"lock"`   // salt of the password, hex
	Box         []byte        `json:"box"`    // the private key, sealed under the password
	State       State         `json:"state"`
	Asked       time.Time     `json:"asked"`
	Approver    care.ID       `json:"approver,omitempty"`
	Certificate string        `json:"certificate,omitempty"` // PEM
	Until       time.Time     `json:"until,omitzero"`
	Ended       time.Time     `json:"ended,omitzero"` // what was signed from then on does not count
	Reason      string        `json:"reason,omitempty"`
	Rest        protocol.Rest `json:",unknown"`
}

var (
	KeyKind = care.Declare[Key](KindKey, protocol.ClassSensitive, protocol.RetainClinical,
		care.Kind{Merge: mergeKeys, Decider: care.Security})
	AllKeys      = KeyKind.Index(protocol.Index{Name: "all", Time: "asked"})
	KeysByHolder = KeyKind.Index(protocol.Index{Name: "holder", Fields: []string{"holder"}, Time: "asked"})
	KeysByState  = KeyKind.Index(protocol.Index{Name: "state", Fields: []string{"state"}, Time: "asked"})
)

// Tries are the wrong passwords since the last right one.
type Tries struct {
	Wrong int           `json:"wrong"`
	Last  time.Time     `json:"last"`
	Rest  protocol.Rest `json:",unknown"`
}

var TriesKind = care.Declare[Tries](KindTries, protocol.ClassInternal, protocol.RetainClinical,
	care.Kind{Edits: care.EditedWhole, Decider: care.Security})

// Document is what a signature covers: its canonical text.
type Document struct {
	Format      string         `json:"format"`
	Record      string         `json:"record"`
	Revision    string         `json:"revision"`
	Content     jsontext.Value `json:"content"`
	As          string         `json:"as"`
	Signer      care.ID        `json:"signer"`
	Name        string         `json:"name"`
	Certificate string         `json:"certificate"` // SM3 of it, hex
	At          time.Time      `json:"at"`
}

// Stamped is what the county signs to say when.
type Stamped struct {
	Format    string    `json:"format"`
	Signature string    `json:"signature"` // SM3 of the signature, hex
	At        time.Time `json:"at"`
}

const (
	documentFormat = "xiangyi/document/1"
	timeFormat     = "xiangyi/time/1"
)

// Issuer is the county as an authority for its people's certificates, and what it takes no
// responsibility for any more. Every station has it.
type Issuer struct {
	Certificates []string      `json:"certificates"` // PEM, the newest last: that one issues
	Revocations  string        `json:"revocations"`  // PEM
	Number       int64         `json:"number"`       // of the list
	Ended        int           `json:"ended"`        // how many keys are on it
	At           time.Time     `json:"at"`
	Rest         protocol.Rest `json:",unknown"`
}

var IssuerKind = care.Declare[Issuer](KindIssuer, protocol.ClassPublic, protocol.RetainClinical,
	care.Kind{Edits: care.EditedWhole, Decider: care.Security})

var issuerRef = protocol.Ref{Kind: KindIssuer, ID: "people"}

// ReadIssuer gives it; a zero one when the county has none yet.
func ReadIssuer(r protocol.Reader) (Issuer, error) {
	return care.ReadOrNone(r, IssuerKind, issuerRef.ID)
}

func kinds() []care.Kind {
	return []care.Kind{
		KeyKind.Kind(),
		TriesKind.Kind(),
		attestation.SignatureKind.Kind(),
		ChallengeKind.Kind(),
		CertificateKind.Kind(),
		copiesKind.Kind(),
		IssuerKind.Kind(),
	}
}

// mergeKeys: what ended stays ended, from the earlier time on; else who is further is right.
func mergeKeys(a, b protocol.Value) (protocol.Value, bool) {
	var x, y Key
	if protocol.Decode(a, &x) != nil || protocol.Decode(b, &y) != nil {
		return nil, false
	}
	rank := map[State]int{Asked: 1, Approved: 2, Good: 3, Ended: 4}
	if rank[y.State] > rank[x.State] || x.State == Ended && y.State == Ended && y.Ended.Before(x.Ended) {
		x, y = y, x
	}
	if x.Certificate == "" {
		x.Certificate, x.Until, x.Approver = y.Certificate, y.Until, y.Approver
	}
	v, err := protocol.Encode(&x)
	return v, err == nil
}
