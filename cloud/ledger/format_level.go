package ledger

import (
	"context"
	"errors"
	"fmt"

	"xiangyi/protocol"
	"xiangyi/replication/frame"
	"xiangyi/replication/store"
)

// Nodes of two releases stand beside each other while a county is upgraded. What the
// older one cannot follow is not written then: the ledger has a level, a record like any
// other, which rises only when every node of the group knows it. Up to AutomaticLevel it then rises by itself. Beyond, it
// waits for the operator (FinishUpgrade), except in a new county.
//
//	1  the group's members change, and nodes find each other by its own list
//	2  lines have secrets of their own, and values rest under the county's alone (protocol/seal/DESIGN.md)
//	3  Changes of a frame share a row of the feed: a node may be made of another's records
//	4  a site says that a journal is not its own, and no more of it is taken
//	5  the county has several secrets (key_rotation.go)
//	6  index rows follow from the newest of them (replication/store/index_tokens.go), and the county's signature key changes (key_signing.go)
//	7  the rules that came after 18ac8cba apply to old records too (care.UpgradePass), and a county that went back
//	   to an older disk image recovers while it runs (county_incarnation.go, restore_epoch.go)
//	8  values are compressed with a dictionary (seal.Cipher.SealRecord)
//	9  the rules that came after 5569c4b0 apply to old records too
//	10 the migrations that came after 1ac43363 (protocol/care/migrations.txt) apply
//	11 those that came after fd3d6024 apply, and alarms overtake their journals (overtake.go)
//
// A new level is one that the release after this one needs: raise protocol.SupportedLevel, name what came
// with it above, and ask Ledger.Level before it is written. A command's byte that the
// release before does not know belongs here, too: it says no to it, where this one does
// something, and their states part.
const AutomaticLevel = 6

func (r Release) orThis() Release {
	return Release{first(r.Level, protocol.SupportedLevel()), first(r.Dictionary, frame.Latest)}
}

// ErrOlder ends a node whose program does not know all that the county writes.
var ErrOlder = errors.New("this program is older than the county's records: install the release that the other nodes run")

// Level is the level of the ledger as this node has it.
func (l *Ledger) Level() (int, error) {
	v, err := l.writing()
	return v.Level, err
}

func (l *Ledger) writing() (v protocol.LedgerLevel, err error) {
	err = l.shelf.view(func(s *store.Snapshot) error {
		v, err = readLevel(s)
		return err
	})
	return v, err
}

func readLevel(s protocol.Reader) (v protocol.LedgerLevel, err error) {
	r, err := s.Get(protocol.LevelRef)
	if errors.Is(err, protocol.ErrNotFound) {
		return v, nil
	}
	if err != nil {
		return v, err
	}
	err = protocol.Decode(r.Head().Value, &v)
	return v, err
}

// Raise lets the county write at a level, on the leader. Whoever calls it has heard from
// every node that it knows the level.
func (l *Ledger) Raise(ctx context.Context, to int) error {
	return l.rule(ctx, func(v *protocol.LedgerLevel) { v.Level = to })
}

// rule changes what the county writes.
func (l *Ledger) rule(ctx context.Context, change func(*protocol.LedgerLevel)) error {
	order := protocol.Order{Actor: protocol.Actor{ID: "ledger", Role: "system"}, Action: "ledger.level", Purpose: "operations", Lane: protocol.Administrative}
	_, err := l.Do(ctx, order, func(tx protocol.Tx) error {
		v, err := readLevel(tx)
		if err != nil {
			return err
		}
		change(&v)
		value, err := protocol.Encode(&v)
		if err == nil {
			_, err = tx.Put(protocol.Draft{Ref: protocol.LevelRef, Value: value})
		}
		return err
	})
	return err
}

// follows refuses records that a newer program wrote, or that rest under what this node does not have.
func (m *machine) follows(s *store.Snapshot) error {
	v, err := readLevel(s)
	if err != nil {
		return err
	}
	return m.heed(&v)
}

// knows stops this node before a Change after which the others write what it does not
// know. Nothing of it is applied: a newer program, or one with the newer secrets, goes on from here.
func (m *machine) knows(c *protocol.Change) error {
	for i := range c.Writes {
		if c.Writes[i].Ref != protocol.LevelRef {
			continue
		}
		var v protocol.LedgerLevel
		if err := protocol.Decode(c.Writes[i].Value, &v); err != nil {
			continue
		}
		if err := m.heed(&v); err != nil {
			return err
		}
	}
	return nil
}

func (m *machine) heed(v *protocol.LedgerLevel) error {
	if v.Level > m.release.Level {
		return tooOld(v.Level, m.release.Level)
	}
	if err := m.has(v); err != nil {
		return err
	}
	signs, err := signsOf(m.keys, v)
	if err != nil {
		return err
	}
	m.signs.Store(&signs)
	m.writes.Store(int32(v.Level))
	m.secret.Store(v.Secret)
	return nil
}

// ownKeys is the level from which on a county's lines and values have keys that no station has.
const ownKeys = 2

// sharedRows is the level from which on Changes share rows of the feed.
const sharedRows = 3

// ownTokens is the level from which on records are found by rows that follow from the newest secret.
const ownTokens = 6

// dictionaryLevel is the level from which on values are compressed with a dictionary.
const dictionaryLevel = 8

func tooOld(theirs, ours int) error {
	return fmt.Errorf("%w (the county writes at level %d, this program knows %d)", ErrOlder, theirs, ours)
}
