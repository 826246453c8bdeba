package store

import (
	"xiangyi/protocol"
	"xiangyi/protocol/seal"
)

// Ready is what it takes to store a Change and no record decides: whether it can be stored at all, its
// index rows, its marks in the digests, its values sealed in their rows. Whoever has a core to spare makes it, while the
// one who writes is at the Changes before. It serves once.
type Ready struct {
	core   *Core
	specs  *specSet // under which the rows were made
	rows   []rowSet // of each write
	writes []readyWrite
	err    error
}

type readyWrite struct {
	scopes []protocol.Scope
	marks  []protocol.Digest // of each scope
	key    seal.Key          // of the value
	row    []byte            // of the revision; nil: it has to be made
}

// Ready makes a Change ready for ApplyNext. With hurry its values are stored uncompressed, which saves about a third
// of the CPU time and takes a third more disk for good.
func (c *Core) Ready(change *protocol.Change, hurry bool) *Ready {
	r := &Ready{core: c, specs: c.specs.Load()}
	if r.rows, r.err = admit(r.specs, change, func(_ int, w *protocol.Write) (rowSet, error) { return r.specs.rowsOf(w) }); r.err != nil {
		return r
	}
	r.writes = make([]readyWrite, len(change.Writes))
	for n := range change.Writes {
		w, out := &change.Writes[n], &r.writes[n]
		if w.Ref.IsZero() {
			continue
		}
		out.scopes, out.marks = marksOf(change.Rev(n), w)
		row := revisionRow{counted: true, hlc: change.HLC, write: *w}
		out.key = c.keyOf(w, c.under.Load())
		out.row, _ = c.sealRow(&row, change.Rev(n), hurry) // else whoever stores it says why not
	}
	return r
}

// sealRow gives the bytes of a row whose write has its value still, or had none.
func (c *Core) sealRow(row *revisionRow, rev protocol.Rev, hurry bool) (b []byte, err error) {
	w := row.write
	row.write.Value = nil
	switch {
	case w.Value == nil:
	case hurry: // where it stands
		b = row.begin(nil, seal.Overhead+1+len(w.Value), false)
		b, err = c.ciphers.Of(c.keyOf(&w, c.under.Load())).AppendValueFast(b, c.opts.Rand, w.Value, valueContext(rev, w.Ref))
		return b, unsealed(rev, err)
	default:
		if row.sealed, err = c.seal(rev, &w); err != nil {
			return nil, err
		}
	}
	return row.append(nil), nil
}

// ApplyNext is Apply of a Change that has its turn in its lane, so that nothing of it can be here, for who
// counts all that he stores as held. What is ready may be nil, or of records that looked different.
func (b *Batch) ApplyNext(c *protocol.Change, ready *Ready, at protocol.Cursor) error {
	if ready != nil && (ready.core != b.core || ready.specs != b.specs) {
		ready = nil
	}
	b.ready, b.next = ready, true
	defer func() { b.ready, b.next = nil, false }()
	return b.apply(c, at, true, nil, b.rowsOf)
}

// revised gives the bytes of a revision's row, with the value under the key that it has now: one may have been
// destroyed a moment ago.
func (b *Batch) revised(row *revisionRow, rev protocol.Rev) ([]byte, error) {
	if b.ready != nil {
		if r := &b.ready.writes[rev.N]; r.row != nil && r.key == b.core.keyOf(&row.write, b.core.under.Load()) {
			return r.row, nil
		}
	}
	return b.core.sealRow(row, rev, false)
}

// marked gives the scopes of a write, each once, and its mark in the digest of each.
func (b *Batch) marked(rev protocol.Rev, w *protocol.Write) ([]protocol.Scope, []protocol.Digest) {
	if b.ready != nil {
		return b.ready.writes[rev.N].scopes, b.ready.writes[rev.N].marks
	}
	return marksOf(rev, w)
}

func marksOf(rev protocol.Rev, w *protocol.Write) ([]protocol.Scope, []protocol.Digest) {
	scopes := scopesOf(w)
	marks := make([]protocol.Digest, len(scopes))
	for i, scope := range scopes {
		marks[i] = protocol.Mark(scope, w.Ref, rev, w.Commit)
	}
	return scopes, marks
}
