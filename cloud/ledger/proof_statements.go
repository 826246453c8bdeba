package ledger

import (
	"encoding/binary"
	"errors"

	"xiangyi/protocol"
	"xiangyi/protocol/proof"
	"xiangyi/protocol/seal"
	"xiangyi/replication/store"
)

// Some entries of the proof log are no Changes: the statement with which the log goes on
// after a backup, and what stations gave back then. A returned Change may be a part, and
// be completed later, so its entry is not its leaf but a *paper*: what came, without values.

// returnedPaper is what one station had of a Change.
func returnedPaper(c *protocol.Change) []byte {
	return protocol.AppendEnvelope([]byte("xiangyi/returned/1\x00"), c)
}

const returnedStart = len("xiangyi/returned/1\x00")

func paperKey(at protocol.Cursor) string {
	return string(binary.BigEndian.AppendUint64([]byte(rowPaper), uint64(at)))
}

func paperLeaf(paper []byte) seal.Digest { return seal.Sum([]byte{0}, paper) }

// paper makes one an entry of the log.
func (t *turn) paper(at protocol.Cursor, paper []byte) error {
	if err := t.b.SetMeta(paperKey(at), paper); err != nil {
		return err
	}
	return t.tree.put(t.b, paperLeaf(paper), at)
}

// proofLog is the name of the proof log: a new one after each return from a backup.
func proofLog(s *store.Snapshot) (string, error) {
	all, err := restorations(s)
	if err != nil || len(all) == 0 {
		return protocol.LogName(0), err
	}
	return all[len(all)-1].Statement.Log, nil
}

// between passes the papers before a place of the feed. Their Changes stand elsewhere by
// now, or they have none.
func (a *auditor) between(at protocol.Cursor) error {
	for a.next < a.size {
		want, err := a.leaf()
		if err != nil || want.cursor >= at {
			return err
		}
		found, err := a.read(want)
		if err != nil || !found {
			return err
		}
		a.next++
	}
	return nil
}

// read compares a paper with the log, and remembers what it says of revisions.
func (a *auditor) read(want leafAt) (found bool, err error) {
	paper, err := a.s.Meta(paperKey(want.cursor))
	if err != nil || paper == nil {
		return false, err
	}
	if paperLeaf(paper) != want.leaf {
		return false, a.fault("what a station gave back, or the statement about a backup, is not what it was")
	}
	if len(paper) < returnedStart || string(paper[:returnedStart]) != string(returnedPaper(&protocol.Change{})[:returnedStart]) {
		return true, nil
	}
	c, err := protocol.DecodeEnvelope(paper[returnedStart:])
	if err != nil {
		return false, a.fault("what a station gave back cannot be read")
	}
	for n := range c.Writes {
		if !c.Writes[n].Ref.IsZero() {
			a.papers[c.Rev(n)] = markOf(c, n)
		}
	}
	return true, nil
}

// markOf is what a revision is, without its value and the others of its Change.
func markOf(c *protocol.Change, n int) seal.Digest {
	alone := *c
	alone.Writes = []protocol.Write{c.Writes[n]}
	return seal.Sum(protocol.AppendEnvelope(nil, &alone))
}

// returned compares a Change that stations gave back with their papers.
func (a *auditor) returned(at protocol.Cursor, want leafAt, c *protocol.Change) error {
	found := false
	if at == want.cursor {
		var err error
		if found, err = a.read(want); err != nil {
			return err
		}
	}
	if !found {
		return &Fault{a.next, c.Position.String(), "nobody is known to have given it back"}
	}
	for n := range c.Writes {
		w := &c.Writes[n]
		if w.Ref.IsZero() {
			continue
		}
		mark, seen := a.papers[c.Rev(n)]
		differs := mark != markOf(c, n) && (seen || !a.partial)
		if differs || w.Value != nil && !a.s.Committed(c.Rev(n), w) {
			return &Fault{a.next, c.Position.String(), "is not what a station gave back"}
		}
	}
	a.next++
	return nil
}

// proveSince fills in the paths of a proof. A head of the log that ended may be of more
// entries than there are: the statements say what became of them.
func proveSince(s *store.Snapshot, out *proof.Proof, since uint64) error {
	all, err := restorations(s)
	if err != nil {
		return err
	}
	out.Restored = statements(all)
	if out.Path, err = proof.Inclusion(out.Index, out.Head.Size, sums(s)); err != nil || since == 0 {
		return err
	}
	out.Since = since
	out.Grown, err = proof.Consistency(since, out.Head.Size, sums(s))
	if errors.Is(err, proof.ErrRange) && len(all) > 0 {
		out.Since, err = 0, nil
	}
	return err
}
