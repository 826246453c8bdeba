package ledger

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"net"
	"os"
	"path/filepath"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/seal"
	"xiangyi/replication/store"
)

// A node's address is part of the raft membership, which only a leader can change; and when most nodes move there is
// no leader until they find each other. So a move is first a note in each node's directory, which says whom to dial
// where. Who votes does not change, and TLS checks each peer's name, so a wrong note cannot split the county.
const movedName = "MOVED"

// Moves gives the new hosts of nodes, by name. Their ports stay.
type Moves map[string]string

// Apply is a node's address after the moves.
func (m Moves) Apply(node, address string) string {
	_, port, err := net.SplitHostPort(address)
	if err != nil || m[node] == "" {
		return address
	}
	return net.JoinHostPort(m[node], port)
}

func readMoves(dir string) (Moves, error) {
	m := Moves{}
	raw, err := os.ReadFile(filepath.Join(dir, movedName))
	if errors.Is(err, fs.ErrNotExist) {
		return m, nil
	}
	if err != nil {
		return nil, fmt.Errorf("ledger: %w", err)
	}
	if err := json.Unmarshal(raw, &m); err != nil {
		return nil, fmt.Errorf("ledger: read %s (remove it, and run xyctl nodes move again): %w", filepath.Join(dir, movedName), err)
	}
	return m, nil
}

func writeMoves(dir string, m Moves) error {
	path := filepath.Join(dir, movedName)
	if len(m) == 0 {
		return os.RemoveAll(path)
	}
	raw, err := json.Marshal(m)
	if err != nil {
		return err
	}
	return keystore.Write(path, raw)
}

// NoteMoves adds to the moves that a stopped node follows from its next start.
func NoteMoves(dir string, moves Moves) error {
	all := Moves{}
	before, err := readMoves(dir)
	if err != nil {
		return err
	}
	maps.Copy(all, before)
	maps.Copy(all, moves)
	if err := writeMoves(dir, all); err != nil {
		return fmt.Errorf("ledger: note the move: %w", err)
	}
	return nil
}

// StoredMembers is the membership in the records of a stopped node. It fails while the node runs.
func StoredMembers(dir string, keys seal.Keyring, rand io.Reader) (out []Peer, err error) {
	records, err := findStopped(dir, keys, rand)
	if err != nil {
		return nil, err
	}
	err = records.open(func(core *store.Core) error {
		return core.View(time.Time{}, protocol.ClockState{}, func(s *store.Snapshot) error {
			m, err := readMembers(s)
			for _, server := range m.configuration().Servers {
				out = append(out, Peer{string(server.ID), string(server.Address)})
			}
			return err
		})
	})
	return out, err
}

// Moves are those that the stored membership does not have yet. The caller must not change them.
func (l *Ledger) Moves() Moves { return l.node.roll.moving() }

func (r *roll) moving() Moves {
	if m := r.moves.Load(); m != nil {
		return *m
	}
	return nil
}

// settleMoves forgets each move that the committed membership has, so that it cannot hide a later one.
func (l *Ledger) settleMoves() error {
	moves := l.Moves()
	leader, _ := l.Leader()
	if len(moves) == 0 || leader == "" {
		return nil
	}
	var committed members
	err := l.shelf.view(func(s *store.Snapshot) (err error) {
		committed, err = readMembers(s)
		return err
	})
	if err != nil || committed.Raw == nil {
		return err
	}
	left := Moves{}
	for _, s := range committed.configuration().Servers {
		if node, address := string(s.ID), string(s.Address); moves.Apply(node, address) != address {
			left[node] = moves[node]
		}
	}
	if len(left) == len(moves) {
		return nil
	}
	if err := writeMoves(l.opts.Dir, left); err != nil {
		return err
	}
	l.node.roll.moves.Store(&left)
	return nil
}
