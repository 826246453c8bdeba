package connect

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"
)

// Parallel is a Connector that takes several patients' items at once. It and its letters must be safe for concurrent
// use. One patient's items still leave one after another.
type Parallel interface {
	// Width is how many items may be in flight.
	Width() int
	// Alone reports whether an item waits for all before it, and all after it for it: others may refer to it.
	Alone(Item) bool
}

// window is the items in flight. Its size starts at one, grows with each answer and shrinks with each failure, so a
// system that is down or limits its rate sees one request at a time.
type window struct {
	Parallel
	size    int
	started int // attempts so far
	flying  map[*work]bool
	landed  chan *flight
	workers sync.WaitGroup

	mu   sync.Mutex
	wake context.CancelFunc // ends the loop's wait
}

// flight is one attempt. It works on copies, which the loop's goroutine merges.
type flight struct {
	of       *work
	number   int
	work     work
	loop     Loop
	away     pause // of the loop, at the start
	answered int   // the same
	done     bool
	err      error
}

// runParallel is Run's loop for a Parallel connector.
func (l *Loop) runParallel(ctx context.Context, p Parallel) error {
	win := &window{Parallel: p, size: 1, started: l.answered, flying: map[*work]bool{}, landed: make(chan *flight, p.Width())}
	defer win.workers.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	for ctx.Err() == nil {
		if err := l.step(ctx, win); err != nil {
			return err
		}
	}
	return ctx.Err()
}

func (l *Loop) step(ctx context.Context, win *window) error {
	quiet, wake := context.WithCancel(ctx)
	defer wake()
	win.mu.Lock()
	win.wake = wake
	win.mu.Unlock()
	for len(win.landed) > 0 {
		if err := l.land(win, <-win.landed); err != nil {
			return err
		}
	}
	due := l.dispatch(ctx, win)
	l.report(ctx, l.waiting)
	if staged := l.oldestStaged(); staged != nil {
		left := win.commitIn(staged)
		if left <= 0 {
			return l.commit(ctx)
		}
		if at := l.Now().Add(left); due.IsZero() || at.Before(due) {
			due = at
		}
	}
	if err := l.save(ctx); err != nil {
		return err
	}
	if err := l.read(quiet, due); err != nil && quiet.Err() == nil {
		return err
	}
	return nil
}

// dispatch starts what is due and has nothing before it, and says when the next thing is.
func (l *Loop) dispatch(ctx context.Context, win *window) (due time.Time) {
	for w := range win.flying {
		if win.Alone(w.Item) {
			return due
		}
	}
	now, turns := l.Now(), l.newTurns(win.flying)
	for _, w := range l.waiting {
		blocked := win.flying[w] || !turns.admits(w)
		turns.hold(w)
		switch next := later(w.next, l.away.next); {
		case blocked && !win.flying[w] && win.Alone(w.Item) && len(win.flying) > 0:
			return due
		case blocked:
		case now.Before(next):
			if due.IsZero() || next.Before(due) {
				due = next
			}
		case win.Alone(w.Item):
			if len(win.flying) == 0 {
				l.start(ctx, win, w)
			}
			return due
		case len(win.flying) >= win.size:
			return due
		default:
			w.accompanied = turns.open > 0
			if !w.inBatch() {
				turns.count(w, true)
			}
			l.start(ctx, win, w)
		}
	}
	return due
}

func (l *Loop) start(ctx context.Context, win *window, w *work) {
	win.started++
	win.flying[w], w.began = true, time.Now()
	f := &flight{of: w, number: win.started, work: *w, loop: *l, away: l.away, answered: l.answered}
	win.workers.Go(func() {
		f.done, f.err = f.loop.try(ctx, &f.work)
		win.landed <- f
		win.mu.Lock()
		defer win.mu.Unlock()
		win.wake()
	})
}

// land merges an attempt's outcome. Here Loop.answered is the number of the newest attempt that was answered, so that
// only one that began after an item's failure counts as evidence against that item.
func (l *Loop) land(win *window, f *flight) error {
	delete(win.flying, f.of)
	if f.work.failed && !f.of.failed {
		f.work.answered = win.started
	}
	*f.of = f.work
	if f.loop.away != f.away {
		l.away = f.loop.away
	}
	switch {
	case f.loop.answered > f.answered:
		l.answered, win.size = max(l.answered, f.number), min(win.size+1, win.Width())
	case errors.Is(f.work.problem, ErrAway):
		win.size = 1
	case f.work.problem != nil:
		win.size = (win.size + 1) / 2
	}
	if f.done {
		l.waiting = slices.DeleteFunc(l.waiting, func(w *work) bool { return w == f.of })
	}
	return f.err
}
