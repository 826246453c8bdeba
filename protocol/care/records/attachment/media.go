// Package attachment has the record of a resident's photo or voice message (FHIR Attachment). The media service writes
// it, and keeps the bytes.
package attachment

import (
	"bytes"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// KindMedia files every photo and voice message of a resident, whichever service took it.
const KindMedia protocol.Kind = "media"

// MediaKind declares photos and voice messages.
var (
	MediaKind = care.Declare[Media](KindMedia, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Subject: "person", Merge: MergeMedia, Decider: care.Doctor})
	MediaByPerson = MediaKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
	MediaByState  = MediaKind.Index(protocol.Index{Name: "state", Fields: []string{"state"}, Time: "at"})
	MediaByRef    = MediaKind.Index(protocol.Index{Name: "ref", Fields: []string{"blob.ref"}})
	AllMedia      = MediaKind.Index(protocol.Index{Name: "all", Time: "at"})
)

// Media is one photo of a resident's record.
type Media struct {
	Person care.ID       `json:"person"`
	Site   protocol.Site `json:"site"` // whose host keeps the bytes until the county does
	Sort   Sort          `json:"sort"`
	Words  string        `json:"words,omitempty"` // what the doctor says to it
	Blob   care.Blob     `json:"blob"`
	By     care.ID       `json:"by"`
	At     time.Time     `json:"at"`
	State  State         `json:"state"`
	HeldAt time.Time     `json:"heldAt,omitzero"`
	Fault  *Fault        `json:"fault,omitzero"` // entered in error
	Rest   protocol.Rest `json:",unknown"`
}

func (m *Media) BelongsTo(care.ID) care.Owner { return care.Owner{Site: m.Site, Author: m.By} }

// Label is a sort in zh-CN.
func (s Sort) Label() string {
	for _, known := range Sorts {
		if known.Code == s {
			return known.Label
		}
	}
	return ""
}

// Attached is the sort of what another service filed, and shows under its own access rules.
const Attached Sort = "attachment"

// MergeMedia unites what the county said of the bytes with what somebody said of the
// photo: neither takes the other back. Of two faults the earlier stands.
func MergeMedia(a, b protocol.Value) (protocol.Value, bool) {
	if bytes.Compare(a, b) > 0 {
		a, b = b, a
	}
	var x, y Media
	if protocol.Decode(a, &x) != nil || protocol.Decode(b, &y) != nil || x.Blob != y.Blob || x.Person != y.Person {
		return nil, false
	}
	if y.State == Held && (x.State != Held || y.HeldAt.Before(x.HeldAt)) {
		x.State, x.HeldAt = Held, y.HeldAt
	}
	if y.Fault != nil && (x.Fault == nil || y.Fault.At.Before(x.Fault.At)) {
		x.Fault = y.Fault
	}
	v, err := protocol.Encode(x)
	return v, err == nil
}

// Fault is why a photo does not count.
type Fault struct {
	Reason string    `json:"reason"`
	By     care.ID   `json:"by"`
	At     time.Time `json:"at"`
}

// Sort is what a photo shows.
type Sort string

// State is where the photo's bytes are known to be.
type State string

// The states of a photo's bytes.
const (
	Waiting State = "waiting" // at the station that took it, at least
	Held    State = "held"    // on a majority of the county's nodes
)

// Sorts lists the sorts with their zh-CN names.
var Sorts = []struct {
	Code  Sort
	Label string
}{{"wound", "伤口"}, {"skin", "皮肤"}, {"paper", "外院的单子"}, {"other", "其他"}}
