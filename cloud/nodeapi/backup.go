package nodeapi

import (
	"time"

	"xiangyi/cloud/archive/copies"
	"xiangyi/cloud/ledger"
)

// BackupState is how a node's backups stand.
type BackupState struct {
	Every  string    `json:"every,omitempty"` // empty: none are made by themselves
	Since  string    `json:"since,omitempty"` // between two increments; empty: there are none
	At     time.Time `json:"at,omitzero"`     // everything acknowledged before it is in a proven chain
	Whole  time.Time `json:"whole,omitzero"`  // of the full backup that the newest rests on
	Path   string    `json:"path,omitempty"`
	Size   int64     `json:"size,omitempty"`
	Proven string    `json:"proven,omitempty"` // name of the newest proven full backup
	Fault  string    `json:"fault,omitempty"`
	Stale  string    `json:"stale,omitempty"` // why the newest may lack acknowledged writes

	TruncatedAt time.Time `json:"truncatedAt,omitzero"` // when this process last saw a truncated file

	Photos CopyState `json:"photos"`
}

// CopyState is how the copies of photos beside the backups stand.
type CopyState struct {
	Missing int    `json:"missing"`         // photos that are not there yet
	Fault   string `json:"fault,omitempty"` // why the newest try failed; empty: it did not, or is under way
	copies.Damage
}

// BackupAnswer is what an operator hears who asked for a backup.
type BackupAnswer struct {
	ledger.Backup
	Photos CopyState `json:"photos"`
	Stale  string    `json:"stale,omitempty"` // why it may lack acknowledged writes; only if that was allowed
}

// Values of BackupState.Fault that have their own remedy.
const (
	BackupUnsound   = "the full backup failed its test restore"
	BackupUnrotated = "old backups could not be deleted"
	BackupTruncated = "a file of its current backup does not have the size that was written"
	BackupUntested  = "its full backup could not be tested"
	BackupOverdue   = "its next full backup is over two weeks late"
	BackupMissing   = "files of its current backup are missing, or their location cannot be read"
)
