package store

import (
	"errors"
	"fmt"
	"io"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/seal"
	"xiangyi/protocol/stamp"
)

// CoreOptions says where records live and for whom.
type CoreOptions struct {
	Dir   string // of Badger alone; "" keeps everything in memory
	Disk  *Disk  // the memory; nil: a new one
	Site  protocol.Site
	Keys  seal.Keyring
	Rand  io.Reader // nonces of sealed values
	Kinds []protocol.KindSpec
	// Authority lets this site take custody by force, by raising the fence: the
	// county.
	Authority bool
	// Own has records that are empty yet begin with the site's own keys; other records come to them by Renew.
	Own   bool
	Small bool // the profile of a box with 2 GB
	Log   *slog.Logger
	// Salvage opens records that have lost rows to damage; reads of those fail with ErrDamaged. Without it opening does.
	Salvage bool
	// ReadOnly changes no file. Opening fails with ErrNeedsWrite if the records cannot be read as they lie.
	ReadOnly bool
	// Encrypt has a new directory's files encrypted whole. Open also converts an existing one, and OpenCore does not.
	Encrypt bool

	fileKey []byte // see withFileKey
	convert bool   // see encryptClearFiles
}

// Core holds the records of one site. Reads may run at once; Update is serial.
type Core struct {
	opts  CoreOptions
	index map[uint32]*seal.Tokens // of index rows, by the number of the secret
	keys  *seal.Tokens            // of idempotency keys
	db    engine

	reclaim func() // gives back reserved disk space; may be nil

	mark atomic.Pointer[MachineMark] // of a station; nil: it keeps none

	dictionary atomic.Bool // see Batch.UseDictionary

	ciphers seal.Ciphers
	opened  opened
	recent  recent
	stamps  *stamp.Log
	sums    sums
	follows followCache
	scoped  scopeIndex // empty at a station
	reads   atomic.Uint64

	writing sync.Mutex // one Update at a time
	specs   atomic.Pointer[specSet]
	respecs atomic.Uint64 // odd while a transaction with other specs is stored
	fresh   fresh
	marks   []seal.Mark   // of the secrets that are here, newest first
	under   atomic.Uint32 // the one under which values are sealed; 0: the keys that all sites have
	unmade  atomic.Bool   // index rows cannot be made anew before the next start
	single  bool          // and those of one person can be destroyed: key_erasure.go

	state   sync.Mutex
	closing bool
	broken  error
	failed  chan struct{}
	users   sync.WaitGroup
}

// nodeCacheBytes enlarges the caches of rows and values at a county node, where one work queue would fill them.
const nodeCacheBytes = 4 << 20

// OpenCore opens or creates the records. Kinds whose spec differs from the
// stored one are noted for Reindex; until that is done, a new index answers
// ErrNoIndex rather than half of the records.
func OpenCore(o CoreOptions) (*Core, error) {
	if !o.Site.Valid() || o.Keys == nil || o.Rand == nil {
		return nil, errors.New("open records: site, keys and randomness are required")
	}
	o = quiet(o)
	if err := checkFloor(&o, nil); err != nil {
		return nil, fmt.Errorf("open records: %w: %w", ErrDisk, err)
	}
	c := &Core{opts: o, index: map[uint32]*seal.Tokens{}, fresh: freshOf(o.Authority), failed: make(chan struct{}),
		single: o.Keys.Forgotten() != nil, marks: o.Keys.Marks()}
	db, err := openEngine(o, func(err error) { _ = c.fail(fmt.Errorf("%w: %w", ErrDisk, err)) }) // Err has it
	if err != nil {
		return nil, fmt.Errorf("open records: %w: %w", ErrDisk, err)
	}
	c.db, c.stamps = db, stamp.NewLog(stationStamps)
	c.opened.Bytes = openedBytes
	if o.Authority && !o.Small {
		c.recent.spare, c.opened.Bytes = nodeCacheBytes, openedBytes+nodeCacheBytes
		c.stamps = stamp.NewLog(countyStamps)
	}
	for _, m := range c.marks {
		c.index[m.Number] = seal.NewTokens(o.Keys.Index(m.Number))
	}
	c.keys = c.index[seal.First]
	if err := c.Update(func(b *Batch) error {
		if err := b.beginRest(o.Own); err != nil {
			return err
		}
		return errors.Join(c.forgetAgain(b), b.respecifyAll())
	}); err != nil {
		return nil, errors.Join(fmt.Errorf("open records: %w", err), db.close())
	}
	return c, nil
}

// quiet gives the options a log if they have none.
func quiet(o CoreOptions) CoreOptions {
	if o.Log == nil {
		o.Log = slog.New(slog.DiscardHandler)
	}
	return o
}

// Close waits for running looks and ends. It may be called twice.
func (c *Core) Close() error {
	c.state.Lock()
	again := c.closing
	c.closing = true
	c.state.Unlock()
	if again {
		return nil
	}
	c.users.Wait()
	protocol.ForgetDecoded()
	if err := c.db.close(); err != nil {
		return fmt.Errorf("close records: %w: %w", ErrDisk, err)
	}
	return nil
}

// Failed is closed when a write failed or damage was found; Err says how. The host ends the process.
func (c *Core) Failed() <-chan struct{} { return c.failed }

// Err is why the records can no longer be trusted, or nil.
func (c *Core) Err() error {
	c.state.Lock()
	defer c.state.Unlock()
	return c.broken
}

// PointReads counts the rows that were looked up by key and were in no cache of the Core's.
func (c *Core) PointReads() uint64 { return c.reads.Load() }

// Site is whose records these are.
func (c *Core) Site() protocol.Site { return c.opts.Site }

// View runs look against one snapshot. now and clock are what the snapshot
// answers when asked for the time.
func (c *Core) View(now time.Time, clock protocol.ClockState, look func(*Snapshot) error) error {
	s, err := c.open(nil, now, clock)
	if err != nil {
		return err
	}
	defer s.close()
	return s.checked(look(s))
}

// open is a View that lasts until its Snapshot is closed. It may go on with a look that began before.
func (c *Core) open(begun *Snapshot, now time.Time, clock protocol.ClockState) (s *Snapshot, err error) {
	if err = c.enter(); err != nil {
		if begun != nil {
			begun.txn.discard()
		}
		return nil, err
	}
	if s = begun; s == nil {
		if s, err = c.look(); err != nil {
			c.users.Done()
			return nil, err
		}
	}
	s.now, s.clock, s.frozen, s.read = now, clock, clock.Frozen, &lately{}
	return s, nil
}

func (s *Snapshot) close() {
	s.txn.discard()
	s.core.users.Done()
}

// Update runs change and commits what it wrote in one fsynced transaction. An
// error of change stores nothing and is given back as it is. When the commit
// fails the error is ErrDisk, and so is every later call's.
func (c *Core) Update(change func(*Batch) error) error {
	if err := c.enter(); err != nil {
		return err
	}
	defer c.users.Done()
	c.writing.Lock()
	defer c.writing.Unlock()
	txn := c.db.begin(true)
	defer txn.discard()
	s := &Snapshot{core: c, txn: txn, specs: c.specs.Load()}
	if s.specs == nil { // the first
		if err := s.loadSpecs(); err != nil {
			return err
		}
	}
	b := &Batch{Snapshot: s, digests: map[protocol.Scope]protocol.Digest{}}
	s.batch = b
	if err := s.checked(change(b)); err != nil {
		return err
	}
	if err := s.checked(b.finish()); err != nil {
		return err
	}
	if err := checkFloor(&c.opts, c.reclaim); err != nil {
		return c.fail(fmt.Errorf("%w: %w", ErrDisk, err))
	}
	if b.respecified {
		c.respecs.Add(1)
		b.stamped.all = true
	}
	b.stamped.announce(c.stamps)
	c.recent.change(b.changed)
	c.follows.announce(c.recent.begin()+1, b.scopeWrites)
	if c.opts.Authority {
		c.scoped.add(b.fed, b.amended)
	}
	if err := txn.commit(); err != nil {
		return c.fail(fmt.Errorf("commit: %w: %w", ErrDisk, err))
	}
	if b.turned != 0 {
		c.under.Store(b.turned)
	}
	c.recent.stored()
	c.stamps.Commit()
	c.sums.keep(b.summed)
	if b.rewrote {
		c.fresh.forget()
	} else {
		c.fresh.add(b.fed)
	}
	if b.respecified || c.specs.Load() == nil {
		c.specs.Store(b.specs)
	}
	if b.respecified {
		c.respecs.Add(1)
	}
	return nil
}

// Room says how much one Update can hold: bytes and rows as Batch.Size counts.
func (c *Core) Room() (bytes, rows int) {
	return c.db.room()
}

// enter admits a user unless the records are closing or broken.
func (c *Core) enter() error {
	c.state.Lock()
	defer c.state.Unlock()
	switch {
	case c.broken != nil:
		return c.broken
	case c.closing:
		return protocol.ErrClosed
	}
	c.users.Add(1)
	return nil
}

func (c *Core) fail(err error) error {
	c.state.Lock()
	defer c.state.Unlock()
	if c.broken == nil {
		c.broken = err
		close(c.failed)
		c.opts.Log.Error("records are no longer trusted", "error", err)
	}
	return err
}

// look begins a look. The specs in memory are its own unless others were stored meanwhile: then it reads
// them. Every look begins here, and a row to read would be half of what a short one costs.
func (c *Core) look() (*Snapshot, error) {
	before := c.respecs.Load()
	s := &Snapshot{core: c, specs: c.specs.Load(), began: c.recent.begin(), stamps: c.stamps.Snapshot()}
	s.txn = c.db.begin(false)
	if before%2 == 0 && before == c.respecs.Load() && s.specs != nil {
		return s, nil
	}
	if err := s.loadSpecs(); err != nil {
		s.txn.discard()
		return nil, err
	}
	return s, nil
}
