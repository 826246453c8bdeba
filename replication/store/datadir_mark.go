package store

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/host/keystore"
)

// MachineMark is what a machine knows of its records from outside its data directory. Without it, a disk that is not mounted
// looks like a first start.
type MachineMark struct {
	Owner   string                 `json:"owner,omitempty"`   // see OwnerOf; another county's mark does not count
	Store   protocol.Incarnation   `json:"store,omitempty"`   // first incarnation of the station's store that ran last
	Absent  []AbsentStore          `json:"absent,omitempty"`  // oldest first
	Before  []protocol.Incarnation `json:"before,omitempty"`  // Store's names before repairs, which an older image has
	Lone    bool                   `json:"lone,omitempty"`    // of a node: no other node votes
	Backups string                 `json:"backups,omitempty"` // of a node: the backup directory, once it has existed
}

// AbsentStore is a store that this machine wrote to, and that a later start did not find.
type AbsentStore struct {
	Store    protocol.Incarnation `json:"store,omitempty"` // 0: a node's, or not known
	Since    time.Time            `json:"since"`
	Interim  bool                 `json:"interim,omitempty"` // it stood in for the store that is back
	Accepted time.Time            `json:"accepted,omitzero"` // when a person accepted its loss
}

// Missing is the oldest absent store whose loss nobody has accepted.
func (m *MachineMark) Missing() (AbsentStore, bool) {
	at := slices.IndexFunc(m.Absent, func(a AbsentStore) bool { return a.Accepted.IsZero() })
	if at < 0 {
		return AbsentStore{}, false
	}
	return m.Absent[at], true
}

// forget takes a store off the list of absent ones, if it is there.
func (m *MachineMark) forget(store protocol.Incarnation) (was AbsentStore, listed bool) {
	at := slices.IndexFunc(m.Absent, func(a AbsentStore) bool { return a.Store == store })
	if at < 0 {
		return AbsentStore{}, false
	}
	was = m.Absent[at]
	m.Absent = slices.Concat(m.Absent[:at], m.Absent[at+1:])
	return was, true
}

// MarkStore keeps a MachineMark.
type MarkStore interface {
	Load() (MachineMark, error) // zero if there is none
	Save(MachineMark) error
}

// MarkFile is a MachineMark in a file, which belongs beside the machine's credentials.
type MarkFile string

// Load implements MarkStore.
func (f MarkFile) Load() (m MachineMark, _ error) {
	raw, err := os.ReadFile(string(f))
	if errors.Is(err, fs.ErrNotExist) {
		return MachineMark{}, nil
	}
	if err != nil {
		return MachineMark{}, fmt.Errorf("read the mark: %w", err)
	}
	if err := json.Unmarshal(raw, &m); err != nil {
		return MachineMark{}, fmt.Errorf("read the mark %s: %w", f, err)
	}
	return m, nil
}

// Save implements MarkStore.
func (f MarkFile) Save(m MachineMark) error {
	raw, err := json.Marshal(m)
	if err != nil {
		return fmt.Errorf("write the mark: %w", err)
	}
	if err := keystore.Write(string(f), append(raw, '\n')); err != nil {
		return fmt.Errorf("write the mark: %w", err)
	}
	return nil
}

// MemoryMark is a simulated machine's MachineMark.
type MemoryMark struct{ mark MachineMark }

// Load implements MarkStore.
func (m *MemoryMark) Load() (MachineMark, error) {
	out := m.mark
	out.Absent = slices.Clone(out.Absent)
	return out, nil
}

// Save implements MarkStore.
func (m *MemoryMark) Save(mark MachineMark) error {
	m.mark = mark
	return nil
}

// ErrNothingMissing means that there is no loss to accept.
var ErrNothingMissing = errors.New("no data directory is reported missing")

// AcceptLoss ends the warnings about every absent store. A station's can still be imported later.
func AcceptLoss(marks MarkStore, now time.Time) error {
	m, err := marks.Load()
	if err != nil {
		return err
	}
	if _, missing := m.Missing(); !missing {
		return ErrNothingMissing
	}
	for i := range m.Absent {
		if m.Absent[i].Accepted.IsZero() {
			m.Absent[i].Accepted = now
		}
	}
	return marks.Save(m)
}
