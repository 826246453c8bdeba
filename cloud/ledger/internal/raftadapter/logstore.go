package raftadapter

import (
	"fmt"

	"github.com/hashicorp/raft"
	wal "github.com/hashicorp/raft-wal"
)

// LogStore is the consensus log and the votes in it. A write that fails ends the
// node: the library says it and goes on, and a leader whose disk is full would
// step down, be elected for its long log, and step down again.
type LogStore struct {
	*wal.WAL
	Failed func(error)
	Begin  func([]*raft.Log) // hears of what is about to be written
}

func (l LogStore) note(what string, err error) error {
	if err != nil {
		l.Failed(fmt.Errorf("ledger: %s: %w", what, err))
	}
	return err
}

// StoreLog implements raft.LogStore.
func (l LogStore) StoreLog(entry *raft.Log) error {
	return l.note("write log", l.WAL.StoreLogs(withSums([]*raft.Log{entry})))
}

// StoreLogs implements raft.LogStore.
func (l LogStore) StoreLogs(entries []*raft.Log) error {
	l.Begin(entries)
	return l.note("write log", l.WAL.StoreLogs(withSums(entries)))
}

// DeleteRange implements raft.LogStore.
func (l LogStore) DeleteRange(from, to uint64) error {
	return l.note("trim log", l.WAL.DeleteRange(from, to))
}

// Set implements raft.StableStore.
func (l LogStore) Set(key, value []byte) error { return l.note("write vote", l.WAL.Set(key, value)) }

// SetUint64 implements raft.StableStore.
func (l LogStore) SetUint64(key []byte, value uint64) error {
	return l.note("write term", l.WAL.SetUint64(key, value))
}
