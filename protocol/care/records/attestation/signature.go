// Package attestation has the record of an electronic signature under a revision (FHIR Composition.attester). The
// signature service writes and verifies it.
package attestation

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// KindSignature is the kind of Signature.
const KindSignature protocol.Kind = "signature"

// SignatureKind declares signatures.
var (
	SignatureKind = care.Declare[Signature](KindSignature, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Edits: care.EditedWhole, Decider: care.Doctor})
	SignaturesByRecord  = SignatureKind.Index(protocol.Index{Name: "record", Fields: []string{"record"}, Time: "at"})
	SignaturesByUntimed = SignatureKind.Index(protocol.Index{Name: "untimed", Fields: []string{"untimed"}, Time: "at"})
)

// Signature is one signature under one revision of a record.
type Signature struct {
	Record        string        `json:"record"`   // kind/id
	Revision      string        `json:"revision"` // of the record
	As            string        `json:"as"`       // care.Signing
	Signer        care.ID       `json:"signer"`
	Name          string        `json:"name"`
	At            time.Time     `json:"at"`                      // by the clock of the place
	CertificateID care.ID       `json:"certificateId,omitempty"` // of the signer's Certificate record
	Certificate   string        `json:"certificate,omitempty"`   // PEM, in a signature without CertificateID
	Signature     []byte        `json:"signature"`               // SM2 with SM3, DER
	Untimed       string        `json:"untimed,omitempty"`
	Time          *Time         `json:"time,omitempty"`
	Rest          protocol.Rest `json:",unknown"`
}

// Time is the county's word that a signature was there at a time.
type Time struct {
	At        time.Time `json:"at"`
	Signature []byte    `json:"signature"` // over the canonical text of Stamped
}
