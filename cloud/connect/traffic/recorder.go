// Package traffic feeds the integration console with the messages that connectors exchange and the state of their
// queues. Like a tracer, the Recorder travels in the context; without one, nothing is recorded.
package traffic

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/cache"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/delivery"
)

const (
	// MaxReplayBytes is the size up to which a refused message is kept whole.
	MaxReplayBytes = 4 << 20

	excerptBytes = 8 << 10 // kept of any other message, and of a response
	maxPending   = 1024    // entries that wait to be stored
	maxBatch     = 64      // entries that are stored at once
	repeatWindow = 10 * time.Minute
	maxRetries   = 20 // failed retries logged for one system in a repeatWindow

	// A failure that was forgotten is logged once more.
	maxRecentBytes = 4 << 20
	recentAge      = 24 * time.Hour
)

// Recorder writes one node's part of the message log. It is safe for concurrent use.
type Recorder struct {
	// Bodies takes the content of successful exchanges; nil leaves it in the ledger. Set it before Run.
	Bodies *Bodies

	engine  *care.Engine
	store   protocol.Store
	now     func() time.Time
	log     *slog.Logger
	pending chan Entry
	routine chan Entry // successful exchanges, whose entries share Changes
	dropped atomic.Int64

	reported chan struct{} // signals a queue that began or ended, fails, or no longer does

	mu     sync.Mutex
	recent *cache.Cache[string, time.Time]
	queues map[care.ID]delivery.Queue

	retries      map[care.ID]int // by system
	retriesSince time.Time

	refused quota
}

// New needs an engine that forwards to the leader.
func New(engine *care.Engine, store protocol.Store, now func() time.Time, log *slog.Logger) *Recorder {
	return &Recorder{
		engine: engine, store: store, now: now, log: log,
		pending: make(chan Entry, maxPending), routine: make(chan Entry, maxPending),
		recent: cache.New(maxRecentBytes, recentAge, cache.SizeOf[string, time.Time]),
		queues: map[care.ID]delivery.Queue{}, reported: make(chan struct{}, 1),
	}
}

type recorderKey struct{}

// With returns a context whose traffic r records.
func With(ctx context.Context, r *Recorder) context.Context {
	return context.WithValue(ctx, recorderKey{}, r)
}

// From returns the context's Recorder, or nil.
func From(ctx context.Context) *Recorder {
	r, _ := ctx.Value(recorderKey{}).(*Recorder)
	return r
}

// Entry is a message on its way into the log.
type Entry struct {
	delivery.Message
	Content delivery.Content
	Key     string // the same for copies of one message
	Replay  bool
}

// ID is the name of an entry in the log. It is a keyed digest, because it appears in addresses.
func (e *Entry) ID(r protocol.Reader) care.ID {
	return "m-" + r.PersonID("message", string(e.System)+" "+e.Key)
}

// trim applies the size limits, and copies the content.
func (e *Entry) trim(now time.Time) {
	c := &e.Content
	e.At, e.Size, e.Kept = now, max(e.Size, len(c.Data)), min(len(c.Data), excerptBytes)
	if e.Outcome == delivery.Refused && e.Size <= MaxReplayBytes {
		e.Kept = e.Size
	}
	c.Data = append([]byte(nil), c.Data[:e.Kept]...)
	c.Response = append([]byte(nil), c.Response[:min(len(c.Response), excerptBytes)]...)
	for _, text := range []*string{&e.Type, &e.ControlID, &e.Sender, &e.Profile} {
		*text = clip(*text, 64)
	}
	e.Reason, e.Detail = clip(e.Reason, 200), clip(e.Detail, 300)
}

func clip(s string, runes int) string {
	return strings.ToValidUTF8(fmt.Sprintf("%.*s", runes, s), "�")
}

// Add logs an entry in the background. It drops the entry rather than delay a delivery.
func (r *Recorder) Add(e Entry) {
	e.trim(r.now())
	queue := r.pending
	if r.Bodies != nil && (e.Outcome == delivery.Succeeded || e.Outcome == delivery.Ignored) {
		queue = r.routine
	}
	select {
	case queue <- e:
	default:
		r.dropped.Add(1)
	}
}

// Note is Add for retries and polls: it logs one key and result once in ten minutes.
func Note(ctx context.Context, e Entry) {
	r := From(ctx)
	if r == nil {
		return
	}
	key, now := fmt.Sprintln(e.System, e.Key, e.Type, e.Outcome, e.Reason), r.now()
	r.mu.Lock()
	defer r.mu.Unlock()
	if logged, _ := r.recent.Get(key); now.Sub(logged) < repeatWindow || r.excessRetry(&e, now) {
		return
	}
	r.recent.Set(key, now)
	e.Key = fmt.Sprint(key, now.UnixNano())
	r.Add(e)
}

// excessRetry keeps an outage from copying its whole backlog into the ledger again and again. A message's first
// failure is always logged. The caller holds mu.
func (r *Recorder) excessRetry(e *Entry, now time.Time) bool {
	if e.Direction != delivery.Outbound || e.Outcome != delivery.Failed {
		return false
	}
	key := fmt.Sprintln(e.System, e.Key) // without the reason, which may differ at each attempt
	if _, failedBefore := r.recent.Get(key); !failedBefore {
		r.recent.Set(key, now)
		return false
	}
	if r.retries == nil || now.Sub(r.retriesSince) >= repeatWindow {
		r.retries, r.retriesSince = map[care.ID]int{}, now
	}
	r.retries[e.System]++
	return r.retries[e.System] > maxRetries
}

// Commit returns once an entry is stored, as far as the quota for refused messages allows.
func (r *Recorder) Commit(ctx context.Context, e Entry) error {
	e.trim(r.now())
	return r.write(ctx, &e)
}

// Run stores added entries until the context ends.
func (r *Recorder) Run(ctx context.Context) error {
	var successes sync.WaitGroup
	defer successes.Wait()
	successes.Go(func() { r.logSuccesses(ctx) })
	for {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case e := <-r.pending:
			batch := []Entry{e}
			for len(batch) < maxBatch && len(r.pending) > 0 {
				batch = append(batch, <-r.pending)
			}
			r.warnIfIncomplete(ctx, r.writeBatch(ctx, batch))
		}
	}
}

func (r *Recorder) warnIfIncomplete(ctx context.Context, err error) {
	if dropped := r.dropped.Swap(0); (err != nil || dropped > 0) && ctx.Err() == nil {
		r.log.Warn("the message log is incomplete", "dropped", dropped, "err", err)
	}
}

// writeBatch stores entries side by side, so that they share commits as the connectors' own writes do. Copies of one
// message stay in order.
func (r *Recorder) writeBatch(ctx context.Context, batch []Entry) error {
	copies := map[string][]int{}
	for i := range batch {
		key := string(batch[i].System) + " " + batch[i].Key
		copies[key] = append(copies[key], i)
	}
	failures := make([]error, len(batch))
	var writers sync.WaitGroup
	for _, entries := range copies {
		writers.Go(func() {
			for _, i := range entries {
				failures[i] = acrossElection(ctx, func() error { return r.write(ctx, &batch[i]) })
			}
		})
	}
	writers.Wait()
	return cmp.Or(failures...)
}

func acrossElection(ctx context.Context, write func() error) error {
	err := write()
	for try := 0; try < 10 && errors.Is(err, protocol.ErrNotLeader) && protocol.Pause(ctx, time.Second) == nil; try++ {
		err = write()
	}
	return err
}

func (r *Recorder) write(ctx context.Context, e *Entry) error {
	var id care.ID
	var old delivery.Message
	err := r.store.View(ctx, func(rd protocol.Reader) (err error) {
		id = e.ID(rd)
		old, err = delivery.Logged(rd, id)
		return err
	})
	if err != nil {
		return fmt.Errorf("read message log: %w", err)
	}
	if e.Outcome == delivery.Refused && !e.Replay {
		return r.saveRefused(ctx, id, e, &old)
	}
	return r.save(ctx, id, e, &old)
}

func (r *Recorder) save(ctx context.Context, id care.ID, e *Entry, old *delivery.Message) (err error) {
	in := delivery.LogInput{ID: id, Message: e.Message, First: e.Content, Replay: e.Replay}
	chunk := func(n int) []byte {
		return e.Content.Data[n*delivery.ChunkBytes : min((n+1)*delivery.ChunkBytes, e.Kept)]
	}
	// Retention finds content through its entry, so that comes first, in case the rest is interrupted.
	if old.System == "" && e.Kept > delivery.ChunkBytes {
		empty := delivery.LogInput{ID: id, Message: e.Message, Replay: true} // the last write counts the copy
		empty.Message.Kept = 0
		if err := do(ctx, r.engine, delivery.LogMessage, empty); err != nil {
			return fmt.Errorf("log message before its content: %w", err)
		}
	}
	for n := 1; err == nil && old.Kept < e.Kept && n*delivery.ChunkBytes < e.Kept; n++ {
		err = do(ctx, r.engine, delivery.StoreContent, delivery.ChunkInput{ID: in.ID, N: n, Data: chunk(n)})
	}
	if err != nil {
		return fmt.Errorf("store message content: %w", err)
	}
	in.First.Data = chunk(0)
	return do(ctx, r.engine, delivery.LogMessage, in)
}

func do(ctx context.Context, engine *care.Engine, name protocol.ActionName, in any) error {
	ctx, cancel := context.WithTimeout(ctx, 15*time.Second)
	defer cancel()
	input, err := protocol.Encode(in)
	if err == nil {
		_, err = engine.Do(ctx, care.Request{Actor: care.Machine("connect"), Name: name, Input: input})
	}
	return err
}
