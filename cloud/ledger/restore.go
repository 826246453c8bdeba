package ledger

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/go-json-experiment/json"
	"github.com/hashicorp/raft"
	wal "github.com/hashicorp/raft-wal"
	"github.com/hashicorp/raft-wal/metadb"

	"xiangyi/cloud/archive"
	"xiangyi/protocol"
	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/proof"
	"xiangyi/protocol/seal"
	"xiangyi/replication/store"
)

// Restoring says from what a node's directory is made, while no node runs.
type Restoring struct {
	Trust
	From  archive.Place
	Chain Chain
	Dir   string // of the new node; empty
	Peers []Peer
	Now   time.Time

	// Node names this node among Peers. If set, a node outside the restored membership is refused.
	Node string
	// ExactPeers makes Peers the membership even if the backup has further voters.
	ExactPeers bool
	// AuditFirst audits every entry before Restore returns, instead of while the node serves. A chain with an
	// unsigned file is always audited first.
	AuditFirst bool

	// Lives reports whether somebody answers where a node was or will be; nil: nobody does.
	Lives func(Peer) bool
	// Paper is what the first node that was restored wrote: the others follow it. Nil: this is
	// the first.
	Paper *Restoration
	Sites []protocol.Site // stations that the configuration admits, beside those that the backup knows
	Last  *proof.Head     // the newest head that outsiders are known to hold; nil: the backup's
}

// Errors of Restore that a person can do something about.
var (
	// ErrNotEmpty: there is a node in the directory.
	ErrNotEmpty = errors.New("a node's records are there already")
	// ErrLiving: a node of this county answers. Two counties of one name would part its stations.
	ErrLiving = errors.New("a node of this county is running")
	// ErrPaper: the paper does not belong to this backup.
	ErrPaper = errors.New("the paper is of another backup")
)

// restoringName marks a directory that is not finished: a node must not found a new county in it.
const restoringName = "RESTORING"

// Restore makes a node's directory from a backup. It verifies the checksums, the signatures and the proof log;
// the node audits the entries while it serves (restore_audit.go).
// A crash leaves a directory that no node starts in, and in which Restore begins again.
func Restore(ctx context.Context, o Restoring) (paper Restoration, err error) {
	if err := o.alone(o.Peers); err != nil {
		return paper, err
	}
	if err := emptyNode(o.Dir); err != nil {
		return paper, err
	}
	defer func() {
		if err != nil { // what was refused leaves the directory as it was
			err = errors.Join(err, clearNode(o.Dir), os.Remove(filepath.Join(o.Dir, restoringName)))
		}
	}()
	name := fmt.Sprintf(recordsWidth, recordsName, 1)
	a, head, err := rebuild(ctx, o.From, o.Chain, store.CoreOptions{Dir: filepath.Join(o.Dir, name)}, o.Trust)
	if err != nil {
		return paper, err
	}
	if err = o.verify(a, &head); err == nil {
		err = o.close(ctx, a)
	}
	if err == nil {
		paper, err = o.turn(a, head)
	}
	if err = errors.Join(err, a.close()); err != nil {
		return paper, err
	}
	if err := o.vote(paper.Term); err != nil {
		return paper, err
	}
	s := &shelf{dir: o.Dir}
	return paper, errors.Join(syncTree(filepath.Join(o.Dir, name)), s.point(name), os.Remove(filepath.Join(o.Dir, restoringName)), keystore.Sync(o.Dir))
}

// alone makes sure that no node lives: of the county that is to be, or of the one that was.
func (o *Restoring) alone(peers []Peer) error {
	for _, p := range peers {
		if o.Lives != nil && o.Lives(p) {
			return fmt.Errorf("%w: %s at %s", ErrLiving, p.ID, p.Addr)
		}
	}
	return nil
}

// emptyNode makes sure that nothing is lost: only what an interrupted Restore left goes.
func emptyNode(dir string) error {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	mark := filepath.Join(dir, restoringName)
	if _, err := os.Stat(mark); errors.Is(err, fs.ErrNotExist) {
		for _, name := range []string{currentName, logName, rejoinName} {
			if _, err := os.Stat(filepath.Join(dir, name)); !errors.Is(err, fs.ErrNotExist) {
				return fmt.Errorf("%s: %w", dir, errors.Join(ErrNotEmpty, err))
			}
		}
		return errors.Join(os.WriteFile(mark, nil, 0o600), keystore.Sync(dir))
	}
	return clearNode(dir)
}

// clearNode removes what Restore made and nobody counts on yet.
func clearNode(dir string) error {
	err := (&shelf{dir: dir}).sweep("")
	for _, name := range []string{currentName, logName, auditName} {
		err = errors.Join(err, os.RemoveAll(filepath.Join(dir, name)))
	}
	return err
}

// turn makes records of a lost county those of one that goes on.
func (o *Restoring) turn(a *aside, head proof.Head) (paper Restoration, err error) {
	old := a.now()
	var voters []Peer
	if o.Paper != nil {
		paper = *o.Paper
	}
	err = a.shelf.view(func(s *store.Snapshot) (err error) {
		was, err := readMembers(s)
		if err != nil {
			return err
		}
		var peers []Peer
		for _, server := range was.configuration().Servers {
			peers = append(peers, Peer{string(server.ID), string(server.Address)})
		}
		if err := o.alone(peers); err != nil {
			return err
		}
		if len(paper.Members) > 0 {
			voters = paper.Members
		} else {
			voters = o.chooseMembers(was.configuration())
		}
		if o.Node != "" {
			if err := checkMember(o.Node, o.Peers, voters); err != nil {
				return err
			}
		}
		if o.Paper == nil {
			if paper, err = o.write(s, old, head.At); err != nil {
				return err
			}
			paper.Members = voters
			if err := paper.Statement.Check(o.County); err != nil {
				return fmt.Errorf("these secrets do not sign for this county, or the head that outsiders hold is another county's: %w", err)
			}
			return nil
		}
		size, err := treeSize(s)
		if err != nil {
			return err
		}
		root, err := rootOf(s, size)
		if from := &paper.Statement.From; err == nil && (size != from.Size || root != from.Root || paper.Held != s.Last()) {
			return fmt.Errorf("%w: it speaks of %d entries, this backup has %d", ErrPaper, from.Size, size)
		}
		return errors.Join(err, paper.Statement.Check(o.County))
	})
	if err != nil {
		return paper, err
	}
	h, err := a.shelf.take()
	if err != nil {
		return paper, err
	}
	defer h.give()
	return paper, h.Update(func(b *store.Batch) error { return o.rows(b, old, &paper, voters) })
}

// write makes the paper about records that were kept at a time.
func (o *Restoring) write(s *store.Snapshot, old applied, kept time.Time) (r Restoration, err error) {
	r = Restoration{Base: epochBase(o.Now, max(old.Index, entryOf(s.Last()))), Term: old.Term + 1, Held: s.Last()}
	if r.Base <= old.Index || r.Epoch() <= r.Held || o.Now.Before(kept) {
		return r, fmt.Errorf("the clock here says %s, and the backup is of %s: set the clock", o.Now.Format(time.DateTime), kept.Format(time.DateTime))
	}
	if r.Incarnation, err = newIncarnation(o.Rand); err != nil {
		return r, err
	}
	if r.Sites, err = awaited(s, o.Sites); err != nil {
		return r, err
	}
	l := &Ledger{opts: Options{Keys: o.Keys, Rand: o.Rand, Now: func() time.Time { return kept }}}
	from, err := l.headOf(s)
	if err != nil {
		return r, err
	}
	r.Closed = o.Keys.Forgotten()
	last := from
	if o.Last != nil && o.Last.Size > from.Size {
		last = *o.Last
	}
	r.Statement = proof.Restored{Log: protocol.LogName(r.Epoch()), At: o.Now, From: from, Last: last}
	by, _, err := signerOf(s, o.Keys, o.Now)
	if err != nil {
		return r, err
	}
	return r, r.Statement.Sign(by, o.Rand)
}

// awaited lists the stations that may know what the backup does not.
func awaited(s *store.Snapshot, admitted []protocol.Site) ([]protocol.Site, error) {
	all := slices.Clone(admitted)
	err := s.EachMeta(rowLane, func(rest string, _ []byte) error {
		c := &cutter{b: []byte(rest)}
		if id := c.laneKey(); id.site != protocol.County {
			all = append(all, id.site)
		}
		return c.done()
	})
	slices.Sort(all)
	return slices.Compact(all), err
}

// rows writes what the county begins with.
func (o *Restoring) rows(b *store.Batch, old applied, r *Restoration, voters []Peer) error {
	raw, err := json.Marshal(r, json.Deterministic(true))
	if err != nil {
		return err
	}
	sum := seal.Sum(raw)
	now := applied{r.Base, r.Term, r.Base, seal.Sum(old.Hash[:], []byte("xiangyi/restored/1\x00"), sum[:])}
	rows := map[string][]byte{
		rowApplied: now.encode(), rowMembers: members{r.Base, raft.EncodeConfiguration(membership(voters))}.encode(),
		rowProgress: nil,
	}
	for name, value := range rows {
		if err := b.SetMeta(name, value); err != nil {
			return err
		}
	}
	t := &tree{}
	if err := r.store(b, t); err != nil {
		return err
	}
	return t.save(b)
}

// vote gives the node the memory of having voted in the lost county's last term, so that it
// knows itself for one that was there.
func (o *Restoring) vote(term uint64) error {
	dir := filepath.Join(o.Dir, logName)
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	meta := &metadb.BoltMetaDB{}
	log, err := wal.Open(dir, wal.WithMetaStore(meta), wal.WithSegmentSize(walSegmentSmall))
	if err != nil {
		return errors.Join(fmt.Errorf("restore: make log: %w", err), meta.Close())
	}
	if err := errors.Join(log.SetUint64([]byte("CurrentTerm"), term), log.Close(), meta.Close()); err != nil {
		return fmt.Errorf("restore: make log: %w", err)
	}
	return syncTree(dir)
}
