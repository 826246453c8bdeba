// Package uplink joins a station's store to its line: two connections, one for
// what is urgent or clinical and one for the rest, a sender on each, and the
// downlink on the second. It says how the line stands, and decides nothing.
package uplink

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/seal"
	"xiangyi/replication"
	"xiangyi/replication/blobs"
	"xiangyi/replication/link"
	"xiangyi/replication/store"
)

// Config of an uplink.
type Config struct {
	Site    protocol.Site
	Store   *store.DB
	Servers []string // the county's nodes, as in link.Config
	TLS     *tls.Config
	Road    link.Road // below that; nil: TCP
	Keys    seal.Keyring
	County  replication.Verifier // whose signature a receipt must carry
	Rand    io.Reader
	Log     *slog.Logger
	Blobs   *blobs.Store // nil: none travel
	// Errands lists the blobs that have to travel, the most pressing first.
	Errands func(context.Context) ([]blobs.Errand, error)
	// NextErrands returns when there may be others, or when it is time to try again
	// after so many rounds in a row in which one failed.
	NextErrands func(ctx context.Context, fails int) error
	// Photos lists the blobs that wait to be uploaded; may be nil.
	Photos func(context.Context) ([]Photo, error)
	// Damaged says that the store has lost rows. Replication then goes on as far as it can.
	Damaged bool
	// Alarm hears of each difference from the county's records; may be nil.
	Alarm func(context.Context, replication.Difference)
	// Alarms finds what overtakes a backlog; zero: nothing does.
	Alarms replication.Alarms
	// Health is replication.Downlink's; may be nil.
	Health func(lost bool) []byte
	// Clock is replication.Downlink's; may be nil.
	Clock replication.Clock
	// Head is replication.Downlink's; may be nil.
	Head func() []byte
}

// Uplink is a running one.
type Uplink struct {
	Config
	sessions      *link.Sessions
	first, second *link.Link
	urgent, bulk  *replication.Sender
	down          *replication.Downlink
	resend        *resend
	overtaking    *overtaking // nil without Alarms
	stuck         atomic.Pointer[[protocol.Lanes]bool]
	speed         speedometer
	begun         atomic.Pointer[Photo] // the last that was being sent, with the bytes that have gone
	measured      atomic.Pointer[fleet.Sync]
}

// Open starts connecting. The line may be down for days.
func Open(c Config) (*Uplink, error) {
	u := &Uplink{Config: c, sessions: link.NewSessions()}
	heard, err := c.Store.Position()
	if err != nil {
		return nil, fmt.Errorf("uplink: %w", err)
	}
	first, second := time.Duration(0), later
	if heard == 0 { // a new box has nothing to say and much to ask
		first, second = second, first
	}
	if u.first, err = u.dial("urgent", first, 0, u.waiting); err != nil {
		return nil, err
	}
	if u.second, err = u.dial("bulk", second, later, u.first.Up); err != nil {
		u.first.Close()
		return nil, err
	}
	u.down = &replication.Downlink{Site: c.Site, Shelf: c.Store, Line: yielding{u.second, c.Store}, Keys: c.Keys, Rand: c.Rand, Log: c.Log, Budget: 64 << 10, Alarm: c.Alarm,
		Health: c.Health, Clock: c.Clock, Receipts: c.Store.SignedReceipts, Head: c.Head}
	u.resend = &resend{journal: c.Store, online: u.second.Up}
	if c.Damaged {
		u.down.Shelf = damagedShelf{c.Store, u.resend}
	}
	urgent := []protocol.Lane{protocol.Urgent, protocol.Clinical}
	u.urgent = u.sender(u.first, urgent, nil)
	if c.Alarms.Ringing != nil {
		overtaker := &replication.Overtaker{Site: c.Site, Store: c.Store, Alarms: c.Alarms, Keys: c.Keys, Rand: c.Rand, MinPassed: minPassed}
		u.overtaking = &overtaking{Link: u.first, overtaker: overtaker, log: c.Log, retry: make(chan struct{}, 1)}
		u.urgent.Line = u.overtaking
	}
	u.bulk = u.sender(u.second, []protocol.Lane{protocol.Administrative, protocol.Media}, urgent)
	return u, nil
}

// later is how much later than the other a connection is dialled.
const later = time.Second

func (u *Uplink) dial(name string, start, after time.Duration, needed func() bool) (*link.Link, error) {
	return link.Dial(link.Config{Site: u.Site, Start: start, After: after, Name: string(u.Site) + "-" + name, Servers: u.Servers,
		TLS: u.TLS, Road: u.Road, Sessions: u.sessions, Needed: needed, Log: u.Log})
}

// waiting reports whether the journal has something to send, or cannot say.
func (u *Uplink) waiting() bool {
	w, err := u.Store.Waiting()
	return err != nil || slices.Max(w.Count[:]) > 0
}

func (u *Uplink) sender(l *link.Link, lanes, before []protocol.Lane) *replication.Sender {
	return &replication.Sender{Journal: u.Store, Line: l, Lanes: lanes, Before: before, Keys: u.Keys, County: u.County, Rand: u.Rand, Log: u.Log,
		Dictionary: u.down.Dictionary, Delivered: u.speed.delivered}
}

// Run sends and pulls until the context ends or the disk fails.
func (u *Uplink) Run(ctx context.Context) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	var work sync.WaitGroup
	runs := []func(context.Context) error{u.urgent.Run, u.bulk.Run, u.down.Run, u.watchProgress}
	if u.Blobs != nil {
		runs = append(runs, u.carry)
	}
	if u.overtaking != nil {
		runs = append(runs, u.overtaking.run)
		defer u.overtaking.pending.Wait()
	}
	ended := make(chan error, len(runs))
	for _, f := range runs {
		work.Go(func() {
			err := u.despiteDamage(f)(ctx)
			cancel() // one that ends for good ends the others
			ended <- err
		})
	}
	work.Wait()
	close(ended)
	var all []error
	for err := range ended {
		if err != nil && !errors.Is(err, context.Canceled) {
			all = append(all, err)
		}
	}
	if len(all) == 0 {
		return ctx.Err()
	}
	return errors.Join(all...) // and nothing of the end that they brought about: it would pass for an order to stop
}

// Reach changes where the county is found, from the next dialling on.
func (u *Uplink) Reach(servers []string) error {
	return errors.Join(u.first.Reach(servers), u.second.Reach(servers))
}

// HeldMarks asks how far the county holds each lane.
func (u *Uplink) HeldMarks(ctx context.Context, lanes []store.Lane) ([]protocol.Seq, error) {
	return u.down.HeldMarks(ctx, lanes)
}

// Bytes counts what both connections have read and written since Open, with TLS and without packet headers.
func (u *Uplink) Bytes() uint64 { return u.first.Bytes() + u.second.Bytes() }

// Close ends the connections.
func (u *Uplink) Close() {
	u.first.Close()
	u.second.Close()
}

// State is how the line stands.
type State struct {
	Up     bool      // a connection delivers
	Barred bool      // the county was reached, and let us not in
	Heard  time.Time // of the last receipt or answer
	// Receipt is when the county last said that it holds something.
	Receipt time.Time
	Fresh   replication.Fresh
	// Fault is why it is not up, if that is known.
	Fault link.Fault
	// Connections counts those that were used since the start; two if none was lost.
	Connections int
	// Stuck are the lanes that have work and do not advance although the uplink is up (replication.Progress).
	Stuck [protocol.Lanes]bool
	// Sync is as measured some seconds ago. During an outage it is the last from before, without an estimate.
	Sync fleet.Sync
}

// Up reports whether a connection delivers. Unlike State, it may be called within a transaction of the store.
func (u *Uplink) Up() bool { return u.first.Up() || u.second.Up() }

// State gives it.
func (u *Uplink) State() State {
	a, b := u.urgent.State(), u.bulk.State()
	s := State{Up: u.Up(), Barred: u.first.Refused() && u.second.Refused(), Fresh: u.down.Fresh()}
	if s.Connections = u.first.Connections() + u.second.Connections(); !s.Up {
		s.Fault = cmp.Or(u.first.Fault(), u.second.Fault())
	}
	if stuck := u.stuck.Load(); stuck != nil && s.Up {
		s.Stuck = *stuck
	}
	if measured := u.measured.Load(); measured != nil {
		if s.Sync = *measured; !s.Up {
			s.Sync.Seconds = 0
		}
	}
	if s.Receipt = a.LastReceipt; b.LastReceipt.After(s.Receipt) {
		s.Receipt = b.LastReceipt
	}
	if s.Heard = s.Receipt; s.Fresh.Heard.After(s.Heard) {
		s.Heard = s.Fresh.Heard
	}
	return s
}
