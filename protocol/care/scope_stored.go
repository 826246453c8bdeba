package care

import (
	"errors"
	"iter"
	"slices"
	"time"

	"xiangyi/protocol"
)

// The first stage of a read: the store's snapshot or transaction, under a rehearsal's writes. It tells a live page and a
// Derived value what was read.

// fetched is the store's answer for one record.
type fetched struct {
	heads  []protocol.Head
	absent error
	peeked bool // it is not yet in the transaction's read set
}

// maxFetched bounds a request that goes through many patients.
const maxFetched = 512

// fetch asks the store for a record once between two writes. The heads are shared, so whoever changes one copies them.
//
// The rules read much that an action does not depend on, and the county runs an action again when anything in its read
// set has changed. So they peek, where the store can.
func (s RequestScope) fetch(ref protocol.Ref) (rec protocol.Record, err error) {
	peeker, peek := s.store.(interface {
		Peek(protocol.Ref) (protocol.Record, error)
	})
	peek = peek && (s.has(peeking) || s.computing != nil)
	if f, known := s.fetched[ref]; known && (peek || !f.peeked) {
		return protocol.Record{Ref: ref, Heads: f.heads}, f.absent
	}
	if peek {
		rec, err = peeker.Peek(ref)
	} else {
		rec, err = s.store.Get(ref)
	}
	if failed := err != nil && !errors.Is(err, protocol.ErrNotFound); failed || s.fetched == nil {
		return rec, err
	}
	if len(s.fetched) == maxFetched {
		clear(s.fetched)
	}
	rec.Heads = slices.Clip(rec.Heads)
	s.fetched[ref] = fetched{heads: rec.Heads, absent: err, peeked: peek}
	return rec, err
}

func (s RequestScope) getStored(ref protocol.Ref) (protocol.Record, error) {
	rec, err := s.getRehearsed(ref)
	s.live.noteGet(ref, &rec)
	return rec, s.computing.noteRef(ref, len(rec.Heads), err)
}

func (s RequestScope) headsStored(ref protocol.Ref) ([]protocol.Rev, error) {
	heads, err := s.headsRehearsed(ref)
	s.live.noteRef(ref)
	return heads, s.computing.noteHeads(ref, len(heads), err)
}

func (s RequestScope) historyStored(ref protocol.Ref) ([]protocol.Head, error) {
	history, err := s.store.History(ref)
	s.live.noteRef(ref)
	s.live.noteShownHeads(history)
	return history, s.computing.noteRef(ref, 0, err)
}

func (s RequestScope) allAboutStored(person ID) ([]protocol.Head, error) {
	if s.computing.noteUnstamped() {
		return nil, errNotReusable
	}
	s.live.noteAllAbout(person)
	all, err := s.store.AllAbout(person)
	s.live.noteShownHeads(all)
	return all, err
}

func (s RequestScope) scanStored(q protocol.Query) iter.Seq2[protocol.Record, error] {
	rows := s.store.Scan(q)
	switch {
	case s.computing != nil:
		return s.computing.noteScan(q, rows)
	case s.live != nil:
		return s.live.noteScan(q, rows)
	}
	return rows
}

func (s RequestScope) nowStored() time.Time {
	s.computing.noteUnstamped()
	return s.store.Now()
}

func (s RequestScope) putStored(d protocol.Draft) (protocol.Rev, error) {
	if s.rehearsal != nil {
		return protocol.Rev{}, s.putRehearsed(d)
	}
	clear(s.fetched)
	return s.tx.Put(d)
}
