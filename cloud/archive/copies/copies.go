// Package copies keeps what is large, photos of patients most of all, beside the backups of the
// county's records: each once, by its digest, sealed as it rests, in a file of its own. Stations let
// a photo go when the county has held it for two days; from then on a fire at the nodes would
// take it, were it not here.
//
//	photos/3f/0/3f0c…e1  a copy (replication/blobs); the name says nothing without the county's secrets
//	photos/3f/3f0c…e1    a copy that a release up to fc61490b made
//
// It does not know whose photos they are, nor when records are kept.
package copies

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"xiangyi/cloud/archive"
	"xiangyi/protocol/seal"
	"xiangyi/replication/blobs"
)

// Copies are the copies of one node's blobs. Several nodes may have one place.
type Copies struct {
	To    archive.Place
	Blobs *blobs.Store
	Keys  seal.Keyring
	Now   func() time.Time
	Log   *slog.Logger

	making  sync.Mutex // one round at a time
	looked  time.Time
	listing int        // tests lower dailyListing
	due     [4096]bool // the shards that may lack a copy
	left    atomic.Int64
	checks  verification
}

// Missing says how many copies are still to be made, while a round is under way too.
func (c *Copies) Missing() int { return int(c.left.Load()) }

// ErrUnread: blobs cannot be read here. They come again from another node, and are copied then.
var ErrUnread = errors.New("blobs cannot be read for their copies")

const (
	folder = "photos"
	// lookAgain is how long this node believes that a copy is where it was put: somebody may
	// have exchanged the disk, or emptied it.
	lookAgain = 24 * time.Hour
	// dailyListing is about how many copies are listed a day, apart from the shards that changed.
	dailyListing = 500_000
)

// of is the folder of a name or a shard. 4,096 folders hold 40 million copies at 10,000 each.
func of(to archive.Place, name string) archive.Place { return earlier(to, name).Within(name[2:3]) }

func earlier(to archive.Place, name string) archive.Place { return to.Within(folder).Within(name[:2]) }

// lacking lists the blobs of a shard that have no copy. If the place cannot be read, that is all of them.
func (c *Copies) lacking(ctx context.Context, shard string) ([]string, error) {
	names, err := c.Blobs.WholeIn(shard)
	for _, at := range []archive.Place{of(c.To, shard), earlier(c.To, shard)} {
		if err != nil || len(names) == 0 {
			break
		}
		var there []string
		there, err = at.Names(ctx, shard)
		names = slices.DeleteFunc(names, func(name string) bool {
			_, found := slices.BinarySearch(there, name)
			return found
		})
	}
	return names, err
}

// inTurn gives the shards to list today, and about how many blobs each has. The first listing takes all, since it is
// not known which changed before the start.
func (c *Copies) inTurn() (shards []string, each int, err error) {
	if shards, err = c.Blobs.Shards(); err != nil || len(shards) == 0 || c.looked.IsZero() {
		return shards, 0, err
	}
	names, err := c.Blobs.WholeIn(shards[0]) // names are hashes, so shards are of a size
	days := 1 + len(names)*len(shards)/cmp.Or(c.listing, dailyListing)
	if days == 1 {
		return shards, 0, err
	}
	today := int(c.Now().Unix()/86400) % days
	return shards[today*len(shards)/days : (today+1)*len(shards)/days], len(names), err
}

// look counts the missing copies: in the shards that changed, and once a day in those whose turn it is.
func (c *Copies) look(ctx context.Context) (err error) {
	shards := c.Blobs.Changed()
	all := c.looked.IsZero() || c.Now().Sub(c.looked) >= lookAgain
	each, emptied := 0, false
	if all {
		var turn []string
		if turn, each, err = c.inTurn(); err != nil {
			return err
		}
		shards = append(shards, turn...)
	}
	for _, shard := range shards {
		if i, err := strconv.ParseUint(shard, 16, 12); err == nil {
			c.due[i] = true
		}
	}
	var left int
	for i, due := range c.due {
		if !due {
			continue
		}
		shard := fmt.Sprintf("%03x", i)
		var names []string
		if err == nil {
			names, err = c.lacking(ctx, shard)
			c.due[i] = err != nil || len(names) > 0
			emptied = emptied || each > 0 && len(names) > each/2
		} else { // the place is not asked again for each shard
			names, _ = c.Blobs.WholeIn(shard)
		}
		if left += len(names); all && err == nil {
			if err = of(c.To, shard).Sweep(ctx, ""); errors.Is(err, fs.ErrNotExist) {
				err = nil
			}
		}
	}
	c.left.Store(int64(left))
	if all && err == nil {
		c.looked = c.Now()
	}
	if emptied { // the disk was exchanged, so no shard can wait for its turn
		c.looked = time.Time{}
	}
	return err
}

// Round makes the copies that are missing, and leaves so many bytes free for others. A round that was
// interrupted goes on with the next. Errors: of the place, protocol.ErrSpace, ErrUnread.
func (c *Copies) Round(ctx context.Context, leave int64) (unread error) {
	c.making.Lock()
	defer c.making.Unlock()
	if err := c.Blobs.Maintain(ctx); err != nil { // only migrated blobs are listed, and those are copied all the same
		unread = errors.Join(ErrUnread, err)
	}
	if err := c.look(ctx); err != nil {
		return err
	}
	for i, due := range c.due {
		if !due {
			continue
		}
		switch err := c.copyShard(ctx, fmt.Sprintf("%03x", i), leave); {
		case err == nil:
			c.due[i] = false
		case errors.Is(err, ErrUnread):
			unread = err
		default:
			return err
		}
	}
	return unread
}

func (c *Copies) copyShard(ctx context.Context, shard string, leave int64) (unread error) {
	names, err := c.lacking(ctx, shard)
	if err != nil {
		return err
	}
	for _, name := range names {
		copied, err := c.Blobs.Copy(name)
		if err != nil { // it holds up none behind it
			c.Log.Error("a blob cannot be read for its copy", "err", err)
			unread = ErrUnread
			continue
		}
		if err := c.put(ctx, name, copied, leave); err != nil {
			return err
		}
		c.checks.wrote(name)
		c.left.Store(max(c.left.Load()-1, 0)) // a blob may have come since they were counted
	}
	return unread
}

// Remove deletes a blob's copy, by the name that blobs.Store.ForgetDeleted gives.
func (c *Copies) Remove(ctx context.Context, name string) error {
	if _, err := of(c.To, name).Names(ctx, name); err != nil { // a disk that is not mounted has no file either
		return err
	}
	if err := of(c.To, name).Remove(ctx, name); err != nil {
		return err
	}
	return earlier(c.To, name).Remove(ctx, name)
}

func (c *Copies) put(ctx context.Context, name string, copied []byte, leave int64) error {
	to := of(c.To, name)
	if err := errors.Join(ctx.Err(), to.Room(leave+int64(len(copied)))); err != nil {
		return err
	}
	return to.Put(ctx, name, func(w io.Writer) error {
		_, err := io.Copy(w, bytes.NewReader(copied))
		return err
	})
}

// Bring takes a blob back that no node has any more. fs.ErrNotExist: there is no copy.
func (c *Copies) Bring(ctx context.Context, ref blobs.Ref) error {
	in, err := open(ctx, c.To, c.Keys, ref)
	if err != nil {
		return err
	}
	return errors.Join(c.Blobs.Take(ref, in), in.Close())
}

// Prove opens a blob's copy and verifies every byte. Errors: fs.ErrNotExist, blobs.ErrDamaged.
func Prove(ctx context.Context, from archive.Place, keys seal.Keyring, ref blobs.Ref) error {
	_, _, err := Read(ctx, from, keys, ref)
	return err
}

// Read is Prove, and returns the blob.
func Read(ctx context.Context, from archive.Place, keys seal.Keyring, ref blobs.Ref) (blobs.Manifest, []byte, error) {
	in, err := open(ctx, from, keys, ref)
	if err != nil {
		return blobs.Manifest{}, nil, err
	}
	m, data, err := blobs.ReadCopy(keys, ref, in)
	return m, data, errors.Join(err, in.Close())
}

// Path is where a blob's copy is put in its place.
func Path(keys seal.Keyring, ref blobs.Ref) string {
	name := blobs.CopyName(keys, ref)
	return folder + "/" + name[:2] + "/" + name[2:3] + "/" + name
}

// Find is where a blob's copy lies: at Path, unless an earlier release made it.
func Find(ctx context.Context, from archive.Place, keys seal.Keyring, ref blobs.Ref) string {
	name := blobs.CopyName(keys, ref)
	if names, err := of(from, name).Names(ctx, name); err == nil && len(names) == 0 {
		return folder + "/" + name[:2] + "/" + name
	}
	return Path(keys, ref)
}

func open(ctx context.Context, from archive.Place, keys seal.Keyring, ref blobs.Ref) (io.ReadCloser, error) {
	name := blobs.CopyName(keys, ref)
	in, err := of(from, name).Open(ctx, name)
	if errors.Is(err, fs.ErrNotExist) {
		return earlier(from, name).Open(ctx, name)
	}
	return in, err
}
