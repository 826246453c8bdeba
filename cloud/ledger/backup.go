package ledger

import (
	"bufio"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/go-json-experiment/json"

	"xiangyi/cloud/archive"
	"xiangyi/cloud/ledger/internal/dump"
	"xiangyi/protocol/proof"
	"xiangyi/protocol/seal"
	"xiangyi/replication/store"
)

// A whole backup is a node's records, and the signed head of the proof log from right before:
//
//	"XYBACKUP" version:u8=1
//	head length:u32be, backupHead as JSON
//	image (internal/dump)
//
// Values in it are sealed as they rest: without the county's secrets it opens nothing.
// Behind it stand links with what came since (backup_incremental.go).
const (
	backupMagic = "XYBACKUP\x01"
	maxPaper    = 64 << 10
)

// ErrBackup: what was read is not a whole backup.
var ErrBackup = errors.New("not a whole backup")

// Backup is a finished one: all records, or what came since the one before it.
type Backup struct {
	Name   string      `json:"name"`   // in its place
	Path   string      `json:"path"`   // for people
	Size   int64       `json:"size"`   // bytes
	Head   proof.Head  `json:"head"`   // at least so far it goes
	Whole  string      `json:"whole"`  // with which its chain begins
	Number int         `json:"number"` // in the chain; 0: it is the whole one
	Index  uint64      `json:"index"`  // newest entry in it
	Sum    seal.Digest `json:"sum"`    // of all its bytes: the next one names it
}

// WriteBackup writes all records to a place, as they stand between two entries. The node goes on meanwhile. The backup
// is not proven yet, and nothing is deleted.
func (l *Ledger) WriteBackup(ctx context.Context, to archive.Place, at time.Time) (Backup, error) {
	prefix := l.opts.Node + "-20" // with the century: n1-b is another node
	if err := to.Sweep(ctx, prefix); err != nil {
		return Backup{}, fmt.Errorf("backup: %w", err)
	}
	taken, err := to.Names(ctx, prefix)
	if err != nil {
		return Backup{}, fmt.Errorf("backup: %w", err)
	}
	// An unproven file must not replace a proven one, nor inherit the marker and increments of one that is gone.
	inUse := func(name string) bool {
		return strings.HasPrefix(name, strings.TrimSuffix(wholeName(l.opts.Node, at), wholeEnd))
	}
	for slices.ContainsFunc(taken, inUse) {
		at = at.Add(time.Second)
	}
	b := Backup{Name: wholeName(l.opts.Node, at)}
	b.Whole = b.Name
	if err := b.put(ctx, to, func(w io.Writer) error { return l.writeWhole(ctx, w, to.Room, &b) }); err != nil {
		return b, fmt.Errorf("backup: %w", err)
	}
	if err := l.noteClosed(ctx, to); err != nil {
		return b, fmt.Errorf("backup: %w", err)
	}
	return b, nil
}

// BackupTo is WriteBackup for a caller that keeps only this node's newest chains. Before it deletes one, it proves the
// new backup.
func (l *Ledger) BackupTo(ctx context.Context, to archive.Place, at time.Time, keep int) (Backup, error) {
	b, err := l.WriteBackup(ctx, to, at)
	if err != nil || l.RestoreAudit().Pending() {
		return b, err
	}
	own, err := ownChains(ctx, to, l.opts.Node)
	if err != nil || len(own) <= max(keep, 1) {
		return b, err
	}
	if err := l.ProveBackup(ctx, to, b.Name); err != nil {
		return b, err
	}
	return b, l.RotateBackups(ctx, to, Retention{Keep: keep, Current: b.Name})
}

// put counts and sums what is written.
func (b *Backup) put(ctx context.Context, to archive.Place, write func(io.Writer) error) error {
	b.Path = pathOf(to, b.Name)
	return to.Put(ctx, b.Name, func(w io.Writer) error {
		sum := seal.NewDigest()
		c := &counted{}
		out := bufio.NewWriterSize(io.MultiWriter(w, sum, c), 256<<10)
		if err := errors.Join(write(out), out.Flush()); err != nil {
			return err
		}
		b.Size, b.Sum = c.n, seal.Digest(sum.Sum(nil))
		return nil
	})
}

type counted struct{ n int64 }

func (c *counted) Write(b []byte) (int, error) {
	c.n += int64(len(b))
	return len(b), nil
}

// writeWhole writes the head and the image. room is asked with the number of bytes before
// the first is written.
func (l *Ledger) writeWhole(ctx context.Context, w io.Writer, room func(int64) error, b *Backup) (err error) {
	if b.Head, err = l.Head(ctx); err != nil {
		return err
	}
	h, err := l.shelf.take()
	if err != nil {
		return err
	}
	meta, txn, err := l.machine.pin(h)
	if err != nil {
		h.give()
		return err
	}
	b.Index = meta.Index
	image := &sending{holding: h, txn: txn}
	defer func() { _ = image.Close() }() // it only lets go
	rows := func(emit func(key, value []byte) error) error {
		return image.rows(func(key, value []byte) error { return errors.Join(ctx.Err(), emit(key, value)) })
	}
	// The signature precedes the image, so the pass that measures it also hashes it.
	digest, size := seal.NewDigest(), &counted{}
	if err := dump.WriteBody(io.MultiWriter(digest, size), rows); err != nil {
		return err
	}
	if err := room(size.n + seal.DigestSize); err != nil {
		return err
	}
	sum := seal.Digest(digest.Sum(nil))
	head, err := l.signBackup(b.Head, sum)
	if err != nil {
		return err
	}
	if _, err := io.WriteString(w, backupMagic); err != nil {
		return err
	}
	if err := writePaper(w, head); err != nil {
		return err
	}
	if err := dump.WriteBody(w, rows); err != nil {
		return err
	}
	_, err = w.Write(sum[:])
	return err
}

func writePaper(w io.Writer, paper any) error {
	b, err := json.Marshal(paper)
	if err != nil {
		return err
	}
	_, err = w.Write(append(binary.BigEndian.AppendUint32(nil, uint32(len(b))), b...))
	return err
}

// readPaper reads what writePaper wrote.
func readPaper(r io.Reader, paper any) error {
	var size [4]byte
	if _, err := io.ReadFull(r, size[:]); err != nil {
		return fmt.Errorf("%w: it ends early", ErrBackup)
	}
	n := binary.BigEndian.Uint32(size[:])
	if n > maxPaper {
		return fmt.Errorf("%w: a head of %d bytes", ErrBackup, n)
	}
	b := make([]byte, n)
	if _, err := io.ReadFull(r, b); err != nil || json.Unmarshal(b, paper) != nil {
		return fmt.Errorf("%w: its head cannot be read", ErrBackup)
	}
	return nil
}

// begins reads the first bytes of a file of ours.
func begins(r io.Reader, magic string) error {
	start := make([]byte, len(magic))
	if _, err := io.ReadFull(r, start); err != nil || string(start) != magic {
		return fmt.Errorf("%w: it does not begin as one", ErrBackup)
	}
	return nil
}

// readWhole fills a directory of records from a whole backup. It returns the sum of an unsigned file only: a signed
// one is not worth hashing twice.
func readWhole(r io.Reader, records store.CoreOptions, t Trust) (head backupHead, sum seal.Digest, err error) {
	all := seal.NewDigest()
	hashed := io.TeeReader(r, all)
	if err := begins(hashed, backupMagic); err != nil {
		return head, sum, err
	}
	if err := readPaper(hashed, &head); err != nil {
		return head, sum, err
	}
	if err := head.Check(t.County); err != nil {
		return head, sum, fmt.Errorf("%w: it is another county's backup, or not this county's key", err)
	}
	if err := t.check(); err != nil {
		return head, sum, err
	}
	if !head.signed() {
		r = hashed
	}
	image := dump.NewReader(r)
	records.Keys, records.Encrypt = t.Keys, true
	if err := image.Load(records); err != nil {
		return head, sum, fmt.Errorf("%w: %w", ErrBackup, err)
	}
	if !head.signed() {
		sum = seal.Digest(all.Sum(nil))
	}
	return head, sum, head.checkContent(t.County, image.Sum())
}
