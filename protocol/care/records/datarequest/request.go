// Package datarequest has the record of what a person asks about their data, such as an erasure. The privacy service
// writes and answers it.
package datarequest

import (
	"bytes"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// KindRequest is the kind of what people asked about their data.
const KindRequest protocol.Kind = "data-request"

// RequestKind declares requests.
var (
	RequestKind = care.Declare[Request](KindRequest, protocol.ClassPersonal, protocol.RetainClinical,
		care.Kind{Subject: "person", Merge: further, Decider: care.Supervisor})
	RequestsByPerson = RequestKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "asked"})
	RequestsByState  = RequestKind.Index(protocol.Index{Name: "state", Fields: []string{"state"}, Time: "due"})
)

// Request is one. ID: a position.
type Request struct {
	Person   care.ID       `json:"person"`
	About    About         `json:"about"`
	Words    string        `json:"words,omitempty"`
	Site     protocol.Site `json:"site"` // where it was made; its doctor answers
	Asked    time.Time     `json:"asked"`
	By       care.ID       `json:"by"`  // who wrote it down: the person, or the doctor for them
	Due      time.Time     `json:"due"` // 15 working days on
	State    State         `json:"state"`
	Answer   string        `json:"answer,omitempty"` // to the person, with the reason
	Kept     int           `json:"kept,omitzero"`    // the year until which the law keeps what care wrote down
	Answered time.Time     `json:"answered,omitzero"`
	Answerer care.ID       `json:"answerer,omitempty"`
	Rest     protocol.Rest `json:",unknown"`
}

func (r *Request) BelongsTo(care.ID) care.Owner { return care.Owner{Site: r.Site, Author: r.By} }

// ErasureGranted means that what the law keeps is limited to storage (PIPL art. 47).
func (r *Request) ErasureGranted() bool { return r.About == Erase && r.State == Granted }

// further merges two answers that crossed: the first one stands, the person has it.
func further(a, b protocol.Value) (protocol.Value, bool) {
	var x, y Request
	if protocol.Decode(a, &x) != nil || protocol.Decode(b, &y) != nil || x.Person != y.Person {
		return nil, false
	}
	switch {
	case x.State == Open:
		return b, true
	case y.State == Open || x.Answered.Before(y.Answered):
		return a, true
	case y.Answered.Before(x.Answered) || bytes.Compare(a, b) > 0:
		return b, true
	}
	return a, true
}

// About is what somebody asks for.
type About string

// What can be asked (PIPL 44 to 49). A resident takes a copy at once; staff make one only on request.
const (
	Correct  About = "correct"
	Erase    About = "erase"
	Explain  About = "explain"
	GiveCopy About = "copy"
	Deceased About = "deceased" // a relative of somebody who died
	Leave    About = "leave"    // the account is closed; done at once
)

// State is how far a request is.
type State string

// The states.
const (
	Open    State = "open"
	Granted State = "granted"
	Denied  State = "denied"
)
