package replication

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/seal"
	"xiangyi/replication/frame"
	"xiangyi/replication/store"
)

// Journal is what a Sender needs of a station's store. store.DB is one.
type Journal interface {
	// Lines lists every lane of every incarnation, the oldest first: what an
	// earlier incarnation did not send yet still leaves.
	Lines() ([]store.Line, error)
	// JournalOf gives Changes after a Seq with their values, at least one if
	// there is one, and the chain hashes around them.
	JournalOf(inc protocol.Incarnation, lane protocol.Lane, after protocol.Seq, most, maxBytes int) (store.Piece, error)
	// Leaves gives the first 8 bytes of the leaves of Changes after a Seq.
	Leaves(inc protocol.Incarnation, lane protocol.Lane, after protocol.Seq, most int) ([]protocol.Digest, error)
	// Receipt remembers what the county holds, durably.
	Receipt(protocol.Receipt) error
	// Dispute notes that the county holds another journal under an incarnation:
	// the Downlink ends it. Nothing is sent under it while Disputed lists it; a county that came
	// back from a backup may want it again afterwards.
	Dispute(protocol.Incarnation)
	Disputed() []protocol.Incarnation
	// Changed is closed when the journal grows after the call.
	Changed() <-chan struct{}
}

// Verifier checks the county's signature on a receipt.
type Verifier interface{ Verify(msg, sig []byte) error }

// Sender sends some lanes of a journal over one connection. The lanes of
// another Sender that must go first are its Before: while they have something
// waiting, this one sends nothing.
type Sender struct {
	Journal Journal
	Line    Line
	Lanes   []protocol.Lane // most urgent first
	Before  []protocol.Lane
	Keys    seal.Keyring
	County  Verifier
	Rand    io.Reader
	Log     *slog.Logger
	// Dictionary is the newest of the line's dictionaries that the county said it
	// knows. Nil: only the oldest is known.
	Dictionary func() uint32
	Now        func() time.Time // nil: time.Now
	// Delivered hears of each frame that the county has taken. It may be nil.
	Delivered func(bytes int, sent, now time.Time)

	flow    flow
	dense   *frame.Dense // while much goes over a thin line
	results chan result
	late    atomic.Int32 // frames whose patience is over
	mu      sync.Mutex
	last    time.Time
}

// line names a lane of an incarnation.
type line struct {
	inc  protocol.Incarnation
	lane protocol.Lane
}

// State is how the sending stands, for the screens.
type State struct {
	LastReceipt time.Time // zero: none since the start
}

// State of the sending.
func (s *Sender) State() State {
	s.mu.Lock()
	defer s.mu.Unlock()
	return State{s.last}
}

// Departure is a frame that leaves. It is to be answered with Land, within its
// patience.
type Departure struct {
	Frame    []byte
	Patience time.Duration
	flight   *flight
}

// result is the end of a frame's flight.
type result struct {
	Departure
	receipt protocol.Receipt
	err     error
}

// Run sends until the context ends. It gives back only the context's error, or
// the disk's: the network is never fatal, the disk always is.
func (s *Sender) Run(ctx context.Context) error {
	s.results = make(chan result)
	s.Begin()
	var flying sync.WaitGroup
	defer flying.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	for renewed := renewal(s.Line); ; {
		if closed(renewed) {
			renewed = renewal(s.Line)
			s.flow.answers()
		}
		changed := s.Journal.Changed()
		if stands := s.Line.Stands(); !closed(stands) {
			changed = stands
			s.flow.answers() // whoever dials has the patience
		} else if s.late.Load() > 0 {
			changed = nil // what is saved meanwhile shares a frame later
		} else if err := s.Fill(func(d Departure) { s.fly(ctx, d, &flying) }); err != nil {
			return err
		} else if len(s.flow.flights) > 0 {
			changed = s.whenRoom(changed)
		}
		if err := s.rest(ctx, changed, renewed); err != nil {
			return err
		}
	}
}

// fly sends a frame, and waits aside for the answer. What it says is stored there too: the next frames
// are packed meanwhile, and the journal takes several receipts in one write.
func (s *Sender) fly(ctx context.Context, d Departure, flying *sync.WaitGroup) {
	one, cancel := s.withPatience(ctx, d.Patience)
	renewed := renewal(s.Line)
	receipt := s.Line.Post(one, d.Frame)
	flying.Go(func() {
		r, err := receipt()
		cancel()
		if err != nil && (closed(renewed) || !closed(s.Line.Stands())) {
			err = fmt.Errorf("%w: %w", errCut, err)
		}
		if err == nil {
			err = s.keep(d.flight.line, &r)
		}
		select {
		case s.results <- result{d, r, err}:
		case <-ctx.Done():
		}
	})
}

// errCut is why a frame was not answered when the connection broke: that says
// nothing against the county, and the frame goes again as soon as one stands.
var errCut = errors.New("the line was cut")

// Begin, Fill and Land are Run's steps, for a host whose time and line are not
// those of this process. Begin forgets what was under way.
func (s *Sender) Begin() { s.flow.begin() }

// whenRoom keeps growth of the journal from waking a sender whose line is full.
func (s *Sender) whenRoom(changed <-chan struct{}) <-chan struct{} {
	if !s.flow.room(s.now(), true) {
		return nil
	}
	return changed
}

// rest waits for something to do: an answer, news in the journal, the end of a
// pause.
func (s *Sender) rest(ctx context.Context, changed, renewed <-chan struct{}) error {
	pause := idlePause
	if d := s.flow.until.Sub(s.now()); d > 0 {
		pause, changed = d, nil
	} else if d := s.flow.overdue(s.now()); d > 0 {
		pause = d
	}
	t := time.NewTimer(pause)
	defer t.Stop()
	select {
	case <-ctx.Done():
		return ctx.Err()
	case r := <-s.results:
		if ctx.Err() != nil {
			return ctx.Err()
		}
		return s.learn(r)
	case <-changed:
	case <-renewed:
	case <-t.C:
	}
	return nil
}

// Fill packs the frames that there is room for, and hands each to launch.
func (s *Sender) Fill(launch func(Departure)) error {
	for {
		next, waiting, err := s.next()
		if err != nil {
			return &DiskError{err}
		}
		if !waiting && len(s.flow.flights) == 0 {
			s.dense = nil
		}
		if !waiting || !s.flow.room(s.now(), next.Lane == s.Lanes[0]) {
			return nil
		}
		d, err := s.pack(next)
		var disk *DiskError
		if errors.As(err, &disk) && !errors.Is(err, store.ErrDamaged) {
			if ended, err := s.ended(next); ended && err == nil {
				continue
			}
			return err
		}
		if err != nil { // a defect of ours, or an unreadable Change: more urgent lanes go on
			s.Log.Error("frame cannot be packed", "lane", int(next.Lane), "err", err)
			s.flow.until = s.now().Add(patience(s.flow.fails, s.Rand))
			s.flow.fails++
			return nil
		}
		launch(d)
	}
}

// Land acts on the end of a frame's flight.
func (s *Sender) Land(d Departure, r protocol.Receipt, err error) error {
	if err == nil {
		err = s.keep(d.flight.line, &r)
	}
	return s.learn(result{d, r, err})
}

// learn decides what leaves next, when what a receipt says is stored.
func (s *Sender) learn(end result) error {
	now, x, r, err := s.now(), end.flight, end.receipt, end.err
	if err == nil && r.Status == protocol.Gap {
		err = s.gap(x, r.HighWater)
	}
	var disk *DiskError
	switch {
	case errors.As(err, &disk):
		return err
	case errors.Is(err, errCut):
		s.flow.failed(x, now, 0)
	case err != nil:
		s.Log.Debug("frame not answered", "lane", int(x.line.lane), "err", err)
		s.flow.failed(x, now, patience(s.flow.fails, s.Rand))
	case r.Status == protocol.Busy:
		s.flow.busy(x, now, time.Duration(max(r.RetryAfter, 50))*time.Millisecond)
	default:
		s.flow.landed(x, now)
		s.flow.credit = int(r.Credit)
		if s.Delivered != nil && r.Status == protocol.OK {
			s.Delivered(x.bytes, x.at, now)
		}
	}
	return nil
}

// idlePause bounds how long a missed wake-up could delay a Change.
const idlePause = 5 * time.Second

// patience grows from a quarter of a second to fifteen, with jitter.
func patience(fails int, random io.Reader) time.Duration {
	most := min(15*time.Second, 250*time.Millisecond<<min(fails, 6))
	var b [2]byte
	_, _ = io.ReadFull(random, b[:]) // without it the pause is the shorter one
	return most/2 + most/2*time.Duration(binary.BigEndian.Uint16(b[:]))/(1<<16)
}

func (s *Sender) now() time.Time { return clock(s.Now) }

// clock reads a clock that may be the process's own.
func clock(now func() time.Time) time.Time {
	if now == nil {
		return time.Now()
	}
	return now()
}

func wait(ctx context.Context, wake <-chan struct{}, most time.Duration) error {
	t := time.NewTimer(most)
	defer t.Stop()
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-wake:
	case <-t.C:
	}
	return nil
}

// DiskError is a failure to write at this site. The process must end.
type DiskError struct{ Err error }

func (e *DiskError) Error() string { return "disk: " + e.Err.Error() }
func (e *DiskError) Unwrap() error { return e.Err }

// next is the most urgent lane with something that the county does not hold;
// none while a lane that goes before has something waiting.
func (s *Sender) next() (best store.Line, found bool, err error) {
	lines, err := s.Journal.Lines()
	if err != nil {
		return store.Line{}, false, err
	}
	rank, order, disputed := len(s.Lanes), ordered{}, s.Journal.Disputed()
	for _, l := range lines {
		if order.waits(l) {
			continue
		}
		after := s.flow.after(line{l.Incarnation, l.Lane}, l.Held)
		if l.Tail <= l.Held || slices.Contains(disputed, l.Incarnation) {
			continue
		}
		if slices.Contains(s.Before, l.Lane) {
			return store.Line{}, false, nil
		}
		if l.Held = after; l.Tail <= l.Held {
			continue // all of it is under way
		}
		if r := slices.Index(s.Lanes, l.Lane); r >= 0 && r < rank {
			best, found, rank = l, true, r
		}
	}
	return best, found, nil
}

// ended reports whether a lane was disowned since it was looked at: what stood there may be gone, and
// leaves under another name.
func (s *Sender) ended(l store.Line) (bool, error) {
	lines, err := s.Journal.Lines()
	return !slices.ContainsFunc(lines, func(now store.Line) bool { return now.Incarnation == l.Incarnation && now.Lane == l.Lane }), err
}

// pack makes the next frame of a lane.
func (s *Sender) pack(l store.Line) (Departure, error) {
	piece, err := s.Journal.JournalOf(l.Incarnation, l.Lane, l.Held, protocol.MaxFrameCount, s.flow.budget(l.Lane == protocol.Urgent, s.now()))
	if err != nil {
		return Departure{}, &DiskError{err}
	}
	changes := piece.Changes
	if len(changes) == 0 {
		return Departure{}, &DiskError{fmt.Errorf("journal of lane %d says %d is not its end, and gives nothing after it", l.Lane, l.Held)}
	}
	// The day picks a line key that the county has; the journal's own clock
	// decides, so that a frame packed again is sealed under the same key.
	day := lineDay(s.Keys.Box(), changes[0].HLC.Time())
	grounds, err := s.grounds(changes)
	if err != nil {
		return Departure{}, &DiskError{err}
	}
	how := frame.Packing{Dictionary: s.dictionary(), Dense: s.denser(len(changes)), Grounds: grounds, Last: piece.Last}
	f, err := frame.Pack(s.Keys, s.Rand, day, how, piece.Prev, changes)
	if err != nil {
		return Departure{}, err
	}
	b := protocol.AppendFrame(nil, &f)
	s.flow.packed(changes, len(b))
	x := s.flow.left(line{l.Incarnation, l.Lane}, f.First, changes[len(changes)-1].Seq, len(b), s.now())
	return Departure{b, s.flow.patience(), x}, nil
}

// denser is how a frame of so many Changes is packed better, if that is worth the time and the memory.
func (s *Sender) denser(changes int) *frame.Dense {
	const few = 4 // one alone gains 2 bytes of 208
	if changes < few || !s.flow.thin() {
		return nil
	}
	if s.dense == nil {
		s.dense = &frame.Dense{}
	}
	return s.dense
}

func (s *Sender) dictionary() uint32 {
	if s.Dictionary == nil {
		return frame.Oldest
	}
	return frame.Common(s.Dictionary())
}
