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

	"github.com/hashicorp/raft"
	wal "github.com/hashicorp/raft-wal"

	"xiangyi/cloud/archive"
	"xiangyi/cloud/ledger/internal/dump"
	"xiangyi/protocol/seal"
	"xiangyi/replication/store"
)

// A link is what came since the backup before it: the entries of the log as they were
// agreed on. Applied to the records before them they make the same records, and the state
// hash says whether they did.
//
//	"XYSINCE" version:u8=1
//	head length:u32be, linkHead as JSON
//	entries { type:u8 (1 command, 2 members)  index  term  length  bytes }
//	0
//	foot length:u32be, linkFoot as JSON
//	SM3 of all bytes before it: 32 bytes
const linkMagic = "XYSINCE\x01"

// linkHead says what a link continues.
type linkHead struct {
	Whole    string      `json:"whole"`
	Number   int         `json:"number"`
	Previous seal.Digest `json:"previous"` // Sum of the backup before it
	After    uint64      `json:"after"`    // the newest entry in that
}

// linkFoot says what the records are behind it.
type linkFoot struct {
	Index   uint64      `json:"index"`
	Command uint64      `json:"command"`
	Hash    seal.Digest `json:"hash"`
	Head    backupHead  `json:"head"` // its content is all before the foot
}

const (
	entryEnd     = 0
	entryCommand = 1
	entryMembers = 2
)

const (
	// mostLinks is how many a chain has at most: their numbers have six digits.
	mostLinks = 999_999
	// listedLinks is how long a chain may be for each increment to list all of it: a day's.
	listedLinks = 1440
)

// ErrWhole: the log does not reach back to the last backup, or there is none. All records
// have to be kept again.
var ErrWhole = errors.New("a whole backup is due")

// BackupSince keeps what came since the last backup of this node. When nothing did it gives
// that one back.
func (l *Ledger) BackupSince(ctx context.Context, to archive.Place, last Backup, at time.Time) (Backup, error) {
	head, err := l.Head(ctx)
	if err != nil {
		return last, err
	}
	now := l.machine.now()
	if last.Name == "" || now.Index < last.Index || last.Number >= mostLinks {
		return last, ErrWhole
	}
	if last.Head.Log != head.Log { // each epoch has its own chain
		return last, ErrWhole
	}
	unnoted, err := l.checkContinuable(ctx, to, last)
	if err != nil {
		return last, err
	}
	if unnoted != "" && at.Before(stampOf(unnoted).Add(time.Second)) { // readers take the later name
		at = stampOf(unnoted).Add(time.Second)
	}
	if now.Command <= last.Index {
		return last, nil
	}
	b := Backup{Head: head, Whole: last.Whole, Number: last.Number + 1, Index: now.Index}
	b.Name = linkName(b.Whole, b.Number, at)
	err = b.put(ctx, to, func(w io.Writer) error {
		foot := linkFoot{now.Index, now.Command, now.Hash, backupHead{Head: head}}
		return l.writeLink(ctx, w, linkHead{b.Whole, b.Number, last.Sum, last.Index}, foot)
	})
	if err == nil {
		err = readBack(ctx, to, b)
	}
	if err == nil {
		err = l.noteClosed(ctx, to)
	}
	switch {
	case errors.Is(err, wal.ErrNotFound): // trimmed, or it came to this node as an image
		return last, ErrWhole
	case err != nil:
		return last, fmt.Errorf("backup: %w", err)
	}
	return b, nil
}

// CheckBackup returns ErrWhole if a file of the chain up to last is not in the place. It opens none.
func CheckBackup(ctx context.Context, p archive.Place, last Backup) error {
	_, err := linksAfter(ctx, p, last)
	return err
}

// linksAfter lists the increments that follow last in its chain. ErrWhole: a file up to last is missing.
func linksAfter(ctx context.Context, p archive.Place, last Backup) ([]string, error) {
	all, err := listChains(ctx, p, last.Whole)
	if err != nil {
		return nil, fmt.Errorf("backup: %w", err)
	}
	for _, c := range all {
		if c.Whole != last.Whole {
			continue
		}
		links, _ := c.gapless() // those before a gap are enough
		at := slices.Index(c.Links, last.Name)
		if last.Name == c.Whole || at >= 0 && len(links) >= last.Number {
			return c.Links[at+1:], nil
		}
	}
	return nil, ErrWhole
}

// linksRightAfter is linksAfter for a long chain. It lists only names near last's, which include the next two numbers,
// and leaves earlier files to CheckBackup.
func linksRightAfter(ctx context.Context, p archive.Place, last Backup) ([]string, error) {
	prefix := linkStem(last.Whole, last.Number+2)
	for !strings.HasPrefix(linkStem(last.Whole, last.Number), prefix) {
		prefix = prefix[:len(prefix)-1]
	}
	names, err := p.Names(ctx, prefix)
	if err != nil {
		return nil, fmt.Errorf("backup: %w", err)
	}
	at := slices.Index(names, last.Name)
	if at < 0 {
		return nil, ErrWhole
	}
	return names[at+1:], nil
}

// checkContinuable returns ErrWhole unless the next increment would extend the chain without harm. A crash can leave
// one increment that the node has not noted, which the next supersedes. A node that went back to an older disk image
// finds more, or ones with entries that it lacks, and must leave that chain alone.
func (l *Ledger) checkContinuable(ctx context.Context, p archive.Place, last Backup) (unnoted string, _ error) {
	list := linksAfter
	if last.Number > listedLinks {
		list = linksRightAfter
	}
	later, err := list(ctx, p, last)
	if err != nil || len(later) == 0 {
		return "", err
	}
	unnoted = later[len(later)-1]
	if unnoted != linkName(last.Whole, last.Number+1, stampOf(unnoted)) {
		return "", ErrWhole
	}
	head, err := readHead(ctx, p, unnoted)
	if err != nil {
		return "", fmt.Errorf("backup: %w", err)
	}
	if head.Log == "" { // damaged: nothing is lost with it
		return unnoted, nil
	}
	err = l.Snapshot(ctx, func(s *store.Snapshot) error {
		held, err := continues(s, &head)
		if err == nil && !held {
			return ErrWhole
		}
		return err
	})
	return unnoted, err
}

// readBack compares a stored link with what was written, and removes one that differs.
func readBack(ctx context.Context, p archive.Place, b Backup) error {
	var sum seal.Digest
	err := reading(ctx, p, b.Name, &sum, func(r io.Reader) error { _, err := io.Copy(io.Discard, r); return err })
	if err != nil || sum == b.Sum {
		return err
	}
	return errors.Join(fmt.Errorf("%s: %w: it reads back altered", b.Name, ErrBackup), p.Remove(ctx, b.Name))
}

func (l *Ledger) writeLink(ctx context.Context, to io.Writer, head linkHead, foot linkFoot) (err error) {
	sum := seal.NewDigest()
	w := bufio.NewWriter(io.MultiWriter(to, sum))
	_, _ = w.WriteString(linkMagic) // a bufio.Writer keeps its first error for Flush
	if err := writePaper(w, head); err != nil {
		return err
	}
	for index := head.After + 1; index <= foot.Index; index++ {
		var e raft.Log
		if err := errors.Join(ctx.Err(), l.node.log.GetLog(index, &e)); err != nil {
			return fmt.Errorf("entry %d: %w", index, err)
		}
		kind := map[raft.LogType]byte{raft.LogCommand: entryCommand, raft.LogConfiguration: entryMembers}[e.Type]
		if kind == 0 {
			continue // it leaves no trace in the records
		}
		b := binary.AppendUvarint(binary.AppendUvarint([]byte{kind}, e.Index), e.Term)
		_, _ = w.Write(binary.AppendUvarint(b, uint64(len(e.Data))))
		_, _ = w.Write(e.Data)
	}
	_ = w.WriteByte(entryEnd)
	if err := w.Flush(); err != nil {
		return err
	}
	if foot.Head, err = l.signBackup(foot.Head.Head, seal.Digest(sum.Sum(nil))); err != nil {
		return err
	}
	if err := errors.Join(writePaper(w, foot), w.Flush()); err != nil {
		return err
	}
	_, err = to.Write(sum.Sum(nil))
	return err
}

// readLink gives the entries of a link to take, some at a time. What it gives is to be
// believed only when it ends without an error.
func readLink(r io.Reader, county seal.PublicKey, take func(linkHead, []*raft.Log) error) (linkFoot, error) {
	foot, content, err := decodeLink(r, take)
	if err != nil {
		return foot, err
	}
	return foot, foot.Head.checkContent(county, content)
}

// decodeLink is readLink without the check of the signature, which covers content.
func decodeLink(r io.Reader, take func(linkHead, []*raft.Log) error) (foot linkFoot, content seal.Digest, err error) {
	in := dump.NewReader(r)
	if err := begins(in, linkMagic); err != nil {
		return foot, content, err
	}
	var head linkHead
	if err := readPaper(in, &head); err != nil {
		return foot, content, err
	}
	var some []*raft.Log
	for {
		kind := in.Bytes(1)
		if in.Err != nil {
			return foot, content, fmt.Errorf("%w: %w", ErrBackup, in.Err)
		}
		if kind[0] == entryEnd || len(some) == linkStep {
			if err := take(head, some); err != nil {
				return foot, content, err
			}
			some = nil
		}
		if kind[0] == entryEnd {
			break
		}
		e := &raft.Log{Type: raft.LogCommand, Index: in.Number(), Term: in.Number()}
		if kind[0] == entryMembers {
			e.Type = raft.LogConfiguration
		}
		e.Data = in.Bytes(in.Length(dump.MaxValue))
		some = append(some, e)
	}
	content = in.Sum()
	if err := readPaper(in, &foot); err != nil {
		return foot, content, err
	}
	if err := in.End(); err != nil {
		return foot, content, fmt.Errorf("%w: %w", ErrBackup, err)
	}
	return foot, content, nil
}

// linkStep is how many entries are applied at once.
const linkStep = 256
