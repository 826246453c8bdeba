// Package scrub schedules the background checks of stored data, so that a day's work does not grow with history.
// Each day a job checks what is new, and continues a pass over all its data until its budget is spent. Progress is
// saved in a file. The package knows nothing of what is checked.
package scrub

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"sync"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/seal"
)

// Day is the period of a budget.
const Day = 24 * time.Hour

const (
	startDelay = time.Hour // pages come first after a start; a station may be switched off each evening
	idlePause  = 10 * time.Minute
	retryPause = time.Hour
	saveEvery  = time.Minute
	restFactor = 3 // a runner rests so many times as long as a piece took
)

// Step checks one piece of the data after a position; nil is the beginning. Positions ascend in byte order. left is
// what remains of the day's budget, which a piece may exceed if it cannot be smaller.
type Step func(ctx context.Context, after []byte, left int64) (Piece, error)

// Piece is the result of a Step.
type Piece struct {
	Next  []byte // the position reached
	Cost  int64  // in the unit of the job's budget
	End   bool   // nothing follows
	Fault string // damage that stays. The job's Pass reads this piece again daily, until it is sound
}

// Job is one kind of check.
type Job struct {
	Name   string
	Budget int64         // a day, for the pass. New data has as much again, and beyond that waits for the pass
	Every  time.Duration // least time between the starts of two passes
	Pass   Step

	New    Step                                  // nil: new data waits for the pass
	Newest func(context.Context) ([]byte, error) // the position at which New would end now
}

// Runner runs jobs one piece at a time. Its methods may be called at once.
type Runner struct {
	path string
	key  seal.Key
	now  func() time.Time
	log  *slog.Logger
	jobs []Job

	opened time.Time

	working sync.Mutex // held for a piece

	mu    sync.Mutex
	state map[string]progress
}

// Open reads the progress in a file. If that is missing or unreadable, every pass begins again.
// The file is encrypted, since a position can name a record.
func Open(path string, keys seal.Keyring, now func() time.Time, log *slog.Logger, jobs ...Job) *Runner {
	key := seal.Derive(keys.Index(seal.First), "xiangyi checks")
	r := &Runner{path: path, key: key, now: now, log: log, jobs: jobs, opened: now()}
	raw, err := os.ReadFile(path)
	if plain, err := seal.Open(key, raw, nil); err == nil { // else it may be from release 0.6, in clear
		raw = plain
	}
	if err == nil {
		err = json.Unmarshal(raw, &r.state)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		log.Warn("the progress of the background checks is unreadable, and they begin again", "error", err)
	}
	if err != nil || r.state == nil {
		r.state = map[string]progress{}
	}
	return r
}

// Run works until the context ends. Jobs take turns, so that a long one delays no other.
func (r *Runner) Run(ctx context.Context) error {
	retry := map[string]time.Time{}
	saved, unsaved := time.Now(), false
	for pause := startDelay; protocol.Pause(ctx, pause) == nil; {
		began, worked := time.Now(), false
		for _, job := range r.jobs {
			if began.Before(retry[job.Name]) {
				continue
			}
			more, err := r.step(ctx, job)
			if err != nil && ctx.Err() == nil {
				r.log.Warn("a background check is tried again later", "check", job.Name, "error", err)
				retry[job.Name] = began.Add(retryPause)
			}
			worked = worked || more
		}
		pause, unsaved = idlePause, unsaved || worked
		if worked {
			pause = restFactor * time.Since(began)
		}
		if unsaved && (!worked || time.Since(saved) >= saveEvery) {
			r.save()
			saved, unsaved = time.Now(), false
		}
	}
	if unsaved {
		r.save()
	}
	return ctx.Err()
}

// RunDay does the next day's work now and without pauses, for tests and benchmarks. Each job begins at most one pass.
func (r *Runner) RunDay(ctx context.Context) ([]Status, error) {
	defer r.save()
	for _, job := range r.jobs {
		r.working.Lock()
		p := r.progress(job.Name)
		p.Day, p.Began = time.Time{}, time.Time{}
		r.setProgress(job.Name, p)
		r.working.Unlock()
		job.Every = max(job.Every, Day)
		for more := true; more; {
			var err error
			if more, err = r.step(ctx, job); err != nil {
				return nil, fmt.Errorf("check %s: %w", job.Name, err)
			}
		}
	}
	return r.Status(), nil
}

// step does a job's next piece, and reports whether there was one.
func (r *Runner) step(ctx context.Context, job Job) (worked bool, err error) {
	r.working.Lock()
	defer r.working.Unlock()
	if err := ctx.Err(); err != nil {
		return false, err
	}
	p, now, began := r.progress(job.Name), r.now(), time.Now()
	passDue := len(p.Current) > 0 || now.Sub(p.Began).Abs() >= job.Every
	known := p.Fault
	switch {
	case now.Sub(p.Day).Abs() >= Day:
		err = p.beginDay(ctx, job, now)
	case p.NewLeft > 0:
		err = p.checkNew(ctx, job)
	case p.PassLeft > 0 && passDue:
		err = p.continuePass(ctx, job, now)
	default:
		return false, nil
	}
	if err != nil {
		return false, err
	}
	if p.Fault != known && p.Fault != "" {
		r.log.Error("a background check has found damage", "check", job.Name, "fault", p.Fault)
	}
	p.Took += time.Since(began)
	r.setProgress(job.Name, p)
	return true, nil
}

func (r *Runner) progress(name string) progress {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.state[name]
}

func (r *Runner) setProgress(name string, p progress) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.state[name] = p
}

// save only logs a failure: the next start repeats the work since the last save.
func (r *Runner) save() {
	r.mu.Lock()
	raw, err := json.Marshal(r.state)
	r.mu.Unlock()
	if err == nil {
		raw, err = seal.Seal(r.key, rand.Reader, raw, nil)
	}
	if err == nil {
		err = keystore.Write(r.path, raw)
	}
	if err != nil {
		r.log.Warn("the progress of the background checks is not saved", "error", err)
	}
}
