// Package stationapi has what a station and the operator's tool share: the station's status, and the request for a new
// secret. A client imports it without linking the station.
package stationapi

import (
	"time"

	"xiangyi/edge/diskimport"
	"xiangyi/edge/intake"
	"xiangyi/protocol"
	"xiangyi/protocol/care/service/operations/equipment"
	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/host/ops"
	"xiangyi/replication/link"
	"xiangyi/replication/scrub"
	"xiangyi/replication/store"
)

// Status is how a station stands.
type Status struct {
	Site        protocol.Site   `json:"site"`
	Incarnation string          `json:"incarnation"`
	Lanes       []Lane          `json:"lanes"`
	Position    protocol.Cursor `json:"position"` // of the ledger, up to which it heard
	Digest      string          `json:"digest"`   // over its scopes
	Compared    bool            `json:"compared"` // with the county's, at this position
	Equal       bool            `json:"equal"`
	Waiting     uint64          `json:"waiting"`         // Changes that the county does not hold
	Oldest      time.Time       `json:"oldest,omitzero"` // of those
	Stuck       []int           `json:"stuck"`           // lanes that do not advance although the uplink is up; nil only from earlier releases
	Line        bool            `json:"line"`
	LineFault   link.Fault      `json:"lineFault,omitempty"` // why there is none
	LineWords   string          `json:"lineWords,omitempty"` // zh-CN, what to do about it
	Heard       time.Time       `json:"heard,omitzero"`      // when the county was heard last, since the start
	Alarm       string          `json:"alarm"`
	Fingerprint string          `json:"fingerprint,omitempty"` // of a machine that came by a code: the portal shows the same
	Refused     protocol.Code   `json:"refused,omitempty"`     // why the county takes nothing from here
	Words       string          `json:"words,omitempty"`       // zh-CN, what to do about it
	Parked      int             `json:"parked"`
	Records     protocol.Cursor `json:"records"` // Changes that this station knows of
	Devices     []intake.Device `json:"devices"`
	MQTT        string          `json:"mqtt,omitempty"`        // why MQTT devices cannot be served
	Denied      []string        `json:"denied,omitempty"`      // device files that it may not open
	SwapExposed bool            `json:"swapExposed,omitempty"` // see Config
	Unprotected []string        `json:"unprotected,omitempty"` // see Config
	Unread      []Unread        `json:"unread,omitempty"`      // what instruments had said and this disk does not give back
	Head        HeadState       `json:"head"`                  // of the county's proof log
	Rows        store.RowState  `json:"rows"`                  // by which records are found
	Clock       Clock           `json:"clock"`
	Mute        string          `json:"mute,omitempty"` // the package without which pages cannot be read aloud
	Machine     ops.Machine     `json:"machine"`

	Storage      store.Health     `json:"storage,omitzero"`
	DamagedBlobs int              `json:"damagedBlobs,omitempty"` // files; zero after a week without damage
	Import       diskimport.State `json:"import,omitzero"`

	ClearKeys fleet.Problem `json:"clearKeys,omitempty"` // what is awaited before a locked disk shows nothing

	Checks []scrub.Status `json:"checks,omitempty"` // the background checks

	Equipment    []equipment.Said `json:"equipment,omitempty"`    // every device's state, as on the desk
	BrokerDamage []Unread         `json:"brokerDamage,omitempty"` // damaged files of the broker that held no reading
}

// Clock is how far the station's clock may be trusted.
type Clock struct {
	Suspect bool    `json:"suspect"`          // nothing in the station's custody is sold
	Off     float64 `json:"off_s"`            // at most
	Checked bool    `json:"checked,omitzero"` // against the county's, since it was last set
}

// Lane is one lane of the present incarnation.
type Lane struct {
	Tail protocol.Seq `json:"tail"`
	Held protocol.Seq `json:"held"`
}

// HeadState is what a station knows of the proof log.
type HeadState struct {
	Size   uint64    `json:"size"`
	At     time.Time `json:"at,omitzero"`
	Lost   uint64    `json:"lost,omitempty"` // entries that the county, back from a backup, says it lost
	Broken string    `json:"broken,omitempty"`
}

// Unread is something that instruments had said, was acknowledged, and cannot be read any more: the disk spoilt it. It lies
// there until a person has seen to it and takes it away.
type Unread struct {
	Path string    `json:"path"`
	At   time.Time `json:"at"` // when that was found
}
