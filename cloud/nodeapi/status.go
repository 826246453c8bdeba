package nodeapi

import (
	"time"

	"xiangyi/cloud/ledger"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/delivery"
	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/care/service/visits/alarm"
	"xiangyi/protocol/host/ops"
	"xiangyi/protocol/neighbour"
	"xiangyi/protocol/sitetime"
	"xiangyi/replication/scrub"
	"xiangyi/replication/store"
)

// Status is how a node stands.
type Status struct {
	Node       string           `json:"node"`
	Leader     bool             `json:"leader"`
	Seeding    bool             `json:"seeding,omitzero"` // it leads, and still writes the demo's first records
	LeaderID   string           `json:"leaderId"`
	Term       uint64           `json:"term"`
	Applied    uint64           `json:"applied"`
	State      string           `json:"state"` // replica state hash at Applied
	Last       protocol.Cursor  `json:"last"`
	Connected  int              `json:"connected"` // station connections on this node
	Quarantine int              `json:"quarantine"`
	Violations int              `json:"violations"`        // writes against custody
	Contact    float64          `json:"contactSeconds"`    // since the leader was heard; 0 on the leader
	Peers      []string         `json:"peers"`             // names of the nodes that vote
	Away       []neighbour.Name `json:"away,omitempty"`    // other counties to which the node that leads has no line
	Stopped    []Stopped        `json:"stopped,omitempty"` // partners who are given nothing now, though the county is joined with them
	Late       []delivery.Late  `json:"late,omitempty"`    // the oldest things that did not reach a partner
	Clear      []string         `json:"clear,omitempty"`   // addresses at which the hospital's messages pass in clear
	Learning   bool             `json:"learning"`          // it is new, or lost its disk, and does not vote yet
	Secrets    SecretState      `json:"secrets"`
	Backup     BackupState      `json:"backup"`
	Kit        *KitState        `json:"kit,omitempty"`
	Rows       store.RowState   `json:"rows"`               // by which records are found
	Comeback   *ledger.Comeback `json:"comeback,omitempty"` // while a county that came back from a backup waits for stations
	Machine    ops.Machine      `json:"machine"`
	Stations   []StationStatus  `json:"stations"`
	Refused    []Refusal        `json:"refused,omitempty"` // at this node's door, of late

	RestoreAudit *ledger.RestoreAudit `json:"restoreAudit,omitempty"` // on a node that was restored from a backup

	Trial            bool `json:"trial,omitzero"`
	Rehearsal        bool `json:"rehearsal,omitzero"`
	ConnectorsPaused bool `json:"connectorsPaused,omitzero"` // after a recovery, until xyctl restore resume

	Loss     *ledger.SuspectedLoss `json:"loss,omitempty"`     // on the leader
	Rollback *ledger.Comeback      `json:"rollback,omitempty"` // for a week after the county went back to an older disk image

	Storage      store.Health `json:"storage,omitzero"`
	DamagedBlobs int          `json:"damagedBlobs,omitempty"` // files; zero after a week without damage
	Recovery     *Recovery    `json:"recovery,omitempty"`     // on a lone node that is damaged

	Checks []scrub.Status `json:"checks,omitempty"` // the background checks

	Addresses        []AddressMismatch `json:"addresses,omitempty"`
	MissingBackupDir string            `json:"missingBackupDir,omitempty"`

	PeerStorage map[string]store.HealthState `json:"peerStorage,omitempty"` // on the leader: nodes that report damage

	Clock sitetime.Status `json:"clock,omitzero"`

	Forks []protocol.Site `json:"forks,omitempty"` // restored or cloned stations that nobody has checked

	Fleet    *FleetStatus   `json:"fleet,omitempty"`
	Alarms   AlarmStatus    `json:"alarms,omitzero"`
	Settings SettingsStatus `json:"settings,omitzero"`
	Upgrade  UpgradeStatus  `json:"upgrade,omitzero"`
	Level    int            `json:"level,omitzero"` // the newest ledger level that this program knows

	NoUpdateSigner bool   `json:"noUpdateSigner,omitzero"` // xyctl update key has not been run
	UpdateSigner   string `json:"updateSigner,omitempty"`  // the digest of its certificate
}

// Stopped is a partner whose contract or assessment does not hold. What is for them waits.
type Stopped struct {
	Partner care.ID       `json:"partner"`
	Code    protocol.Code `json:"code"`
}

// StationStatus is what the county holds of a station.
type StationStatus struct {
	Site      protocol.Site                `json:"site"`
	HighWater [protocol.Lanes]protocol.Seq `json:"hwm"`
	Heard     time.Time                    `json:"heard,omitzero"`     // HLC of its newest Change held
	Digest    string                       `json:"digest"`             // over its scopes, now; empty: not summed this time
	Uncounted bool                         `json:"uncounted,omitzero"` // there was no time yet to read HighWater and Heard
}

// Refusal is who was refused at this node's door lately, and why.
type Refusal struct {
	Site  protocol.Site `json:"site"` // as it calls itself; empty: it did not
	Code  protocol.Code `json:"code"`
	Words string        `json:"words"` // zh-CN, what to do
	From  string        `json:"from"`
	Count int           `json:"count"`
	At    time.Time     `json:"at"` // of the last
}

// SecretState says how far a node is with the county's secrets (protocol/seal/DESIGN.md, Rotation).
type SecretState struct {
	Now    uint32   `json:"now"`              // the number of the one by which the county seals
	Newest uint32   `json:"newest"`           // in this node's file
	Needs  []uint32 `json:"needs"`            // without which its records cannot be read, newest first
	Unsaid bool     `json:"unsaid,omitempty"` // its file has a key with which the county is to sign, and the one before has not handed over yet
}

// Waits reports whether the node has a secret that does not count yet.
func (s *SecretState) Waits() bool { return s.Newest > s.Now && s.Now > 0 }

// Renews reports whether values or index rows still come under a newer one.
func (s *SecretState) Renews() bool {
	return len(s.Needs) > 1 || len(s.Needs) == 1 && s.Needs[0] < s.Now
}

// AlarmStatus is why an unanswered alarm would miss a phone.
type AlarmStatus struct {
	Gaps           alarm.Gaps `json:"gaps,omitzero"`
	NoSMS          bool       `json:"noSms,omitzero"`
	NoTemplate     bool       `json:"noTemplate,omitzero"`
	NotApproved    bool       `json:"notApproved,omitzero"`    // the provider is no approved partner
	PhonesUnserved bool       `json:"phonesUnserved,omitzero"` // residents can use their phones, and no SMS can be sent
	Error          string     `json:"error,omitempty"`         // why Gaps are unknown
}

// Recovery names the backup from which a damaged lone node is to be recovered.
type Recovery struct {
	Backup string    `json:"backup,omitempty"` // the --in of xyctl recover; empty: no proven one was found
	Until  time.Time `json:"until,omitzero"`   // how far its increments reach

	BadCurrent bool `json:"badCurrent,omitempty"` // ledger.ErrCurrent: the backup may not be needed
}

// FleetStatus is what a node knows of all stations and nodes.
type FleetStatus struct {
	Machines int             `json:"machines"`
	Troubled []fleet.Machine `json:"troubled,omitempty"` // worst first
	Error    string          `json:"error,omitempty"`    // why it cannot say

	Devices map[string][]fleet.DeviceState `json:"devices,omitempty"` // those not known to work, by station

	Kits    map[string]KitState `json:"kits,omitempty"`   // by the node on which each was exported
	AllKits bool                `json:"allKits,omitzero"` // every node has reported
}

// KitState is how the recovery kit stands that was last exported on a node.
type KitState = fleet.Kit

// AddressMismatch is a node whose raft address in the stored membership is not the one in its configuration.
type AddressMismatch struct {
	Node       string `json:"node"`
	Stored     string `json:"stored"`
	Configured string `json:"configured"`
}
