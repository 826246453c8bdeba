// Package clock tells how far a station's own clock may be trusted, and which time the station uses when it cannot be.
// A clock that was set since the start, or that does not continue the last trusted time, is in doubt until it agrees
// with the county's. docs/reference/time.md describes the rules.
package clock

import (
	"sync"
	"time"

	"xiangyi/protocol"
)

// Most is how far a clock may be off before it is in doubt. Time services move a
// clock that they keep by less than this, and by little at a time.
const Most = time.Minute

// MaxDowntime is the longest gap since the last trusted time that counts as the station having been switched off.
const MaxDowntime = 90 * 24 * time.Hour

// MaxUnconfirmed is the longest such gap that needs no confirmation. It covers a weekend.
const MaxUnconfirmed = 3 * 24 * time.Hour

// Watch compares a wall clock, which people and time services set, with time that
// nobody sets. It is safe for concurrent use.
//
// Its times are origins: what a clock showed when the steady clock stood at zero.
type Watch struct {
	wall   func() time.Time
	steady func() time.Duration

	mu       sync.Mutex
	expected time.Time // of the wall clock, unless somebody sets it
	trusted  time.Time // of the last trusted time; zero: none is known
	checked  time.Time // of the wall clock when the county last told the time; zero: it has not since the start
	vouched  time.Time // of the wall clock when staff confirmed the time; zero: they have not since the start

	unconfirmed time.Time // the last trusted time itself, while the gap after it waits for confirmation
}

// New begins to watch. steady counts from any moment on and is never set.
func New(wall func() time.Time, steady func() time.Duration) *Watch {
	w := &Watch{wall: wall, steady: steady}
	w.expected = w.origin(wall())
	return w
}

func (w *Watch) origin(now time.Time) time.Time { return now.Round(0).Add(-w.steady()) }

// Was gives the last trusted time from before the start. Zero means that there is none.
func (w *Watch) Was(at time.Time) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if !at.IsZero() {
		w.trusted = w.origin(at)
	}
}

// Sync takes the county's trusted time, heard just now. It overrules all that was known, even a later time.
func (w *Watch) Sync(county time.Time) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.expected, w.checked = w.origin(county), w.origin(w.wall())
	w.trusted, w.unconfirmed = w.expected, time.Time{}
}

// Unconfirmed gives the last trusted time while the date waits for confirmation, and otherwise zero.
func (w *Watch) Unconfirmed() time.Time {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.judge(w.origin(w.wall()))
	return w.unconfirmed
}

// Confirm takes the time that staff read from another clock. It reports false for one before the last trusted time, or
// over MaxDowntime after it and ahead of the clock.
// It changes nothing unless the date waits for confirmation.
func (w *Watch) Confirm(now time.Time) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.unconfirmed.IsZero() {
		return true
	}
	if gap := now.Sub(w.unconfirmed); gap < 0 || gap > MaxDowntime && now.After(w.wall().Add(Most)) {
		return false
	}
	w.expected, w.vouched = w.origin(now), w.origin(w.wall())
	w.trusted, w.unconfirmed = w.expected, time.Time{}
	return true
}

// Reading is the machine's own clock. unchecked: the county has not told the time since the clock was last set.
func (w *Watch) Reading() (machine time.Time, unchecked bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	machine = w.wall()
	return machine, !w.isChecked(w.origin(machine))
}

func (w *Watch) isChecked(wall time.Time) bool {
	return !w.checked.IsZero() && wall.Sub(w.checked).Abs() <= Most
}

// Now is the time that the station uses: the machine's, or else the last trusted time plus the time elapsed.
func (w *Watch) Now() time.Time {
	w.mu.Lock()
	defer w.mu.Unlock()
	now := w.wall()
	if correction, _ := w.judge(w.origin(now)); correction != 0 {
		return now.Round(0).Add(correction) // a monotonic reading must not move with the correction
	}
	return now
}

// Correction is how far Now is ahead of the machine's clock.
func (w *Watch) Correction() time.Duration {
	w.mu.Lock()
	defer w.mu.Unlock()
	correction, _ := w.judge(w.origin(w.wall()))
	return correction
}

// State is what the store asks before each action.
func (w *Watch) State() protocol.ClockState {
	w.mu.Lock()
	defer w.mu.Unlock()
	_, off := w.judge(w.origin(w.wall()))
	return protocol.ClockState{Error: off, Suspect: off > Most, Unconfirmed: !w.unconfirmed.IsZero()}
}

// judge gives what to add to the wall clock, and how far that clock may be off. An unchecked step forward of up to
// MaxDowntime is followed: the steady clock stands still while a machine is off or suspended.
func (w *Watch) judge(wall time.Time) (correction, off time.Duration) {
	off = wall.Sub(w.expected).Abs()
	if w.trusted.IsZero() {
		return 0, off
	}
	ahead := wall.Sub(w.trusted)
	vouched := !w.vouched.IsZero() && wall.Sub(w.vouched).Abs() <= Most
	refuted := ahead > Most && (w.isChecked(wall) || vouched)
	if ahead < -Most || ahead > MaxDowntime || refuted {
		return -ahead, max(off, ahead.Abs())
	}
	if wasOff := ahead > Most && off <= Most; wasOff {
		if ahead > MaxUnconfirmed {
			w.unconfirmed = w.trusted.Add(w.steady())
		}
		w.trusted = wall
	}
	return 0, max(off, -ahead)
}
