package care

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"time"

	"xiangyi/protocol"
)

// KindCursor is the kind of the records that say how far a follower got.
const KindCursor protocol.Kind = "cursor"

// Progress is the place of a follower in a feed.
type Progress struct {
	Follower string          `json:"follower"`
	Cursor   protocol.Cursor `json:"cursor"`
	At       time.Time       `json:"at"`
	Until    protocol.Cursor `json:"until,omitzero"` // of who writes a stretch in pieces: where it ends, while some are missing
	Done     int             `json:"done,omitzero"`  // how much of that stretch is written
	LevelStarts
	Rest protocol.Rest `json:",unknown"`
}

var CursorKind = Declare[Progress](KindCursor, protocol.ClassInternal, protocol.RetainOperational,
	Kind{Edits: EditedWhole})

// CursorInterval is the time between two saves of a follower's cursor in the county. Each save is a Change.
const CursorInterval = time.Minute

const (
	reactBatch = 256
	// saveEvery bounds what a restart reads again. Reading again is harmless:
	// every answer has a key.
	saveEvery = 500
)

// Reactor follows the feed of one host and runs the reactions of the roster
// there. It retries for ever: the cursor moves only past what was answered,
// and an answer that was given already is found by its key.
type Reactor struct {
	Engine    *Engine
	Store     protocol.Store
	Place     Place
	Reactions []Reaction
	Name      string                                   // of its cursor: "v01.reactions"
	Pause     func(ctx context.Context, try int) error // waits before another try; the host's clock
	Log       *slog.Logger
	// FeedEnd is where the feed ended before the host took its first write. At the first start after an upgrade, what
	// lies before is history (Reaction.OnHistory).
	FeedEnd protocol.Cursor
	// Behind is told when a whole batch of Changes waits, and when that backlog has been answered. It may be nil.
	Behind func(bool)

	starts  LevelStarts
	savedAt time.Time
}

// Reactions lists those of a roster that run at a place, in its order.
func Reactions(roster []Service, at Place) []Reaction {
	var out []Reaction
	for _, s := range roster {
		for _, r := range s.Reactions {
			if at == AtStation {
				r.Do = unlessHeld(r.Do)
			}
			if r.Place&at != 0 {
				out = append(out, r)
			}
		}
	}
	if at&InCounty != 0 {
		out = append(out, closeTasksReaction, relayNoticeReaction)
	}
	return out
}

// Run follows until the context ends.
func (r *Reactor) Run(ctx context.Context) error {
	cursor, err := r.load(ctx)
	if err != nil {
		return err
	}
	saved := cursor
	var unsaved backlogSinceSave
	defer func() {
		if r.Place == InCounty && unsaved.acted && cursor > saved && ctx.Err() != nil {
			r.saveAtShutdown(ctx, cursor)
		}
	}()
	for {
		items, err := r.Store.Next(ctx, cursor, reactBatch, r.wants)
		if err != nil {
			return err
		}
		if r.Behind != nil && len(items) == reactBatch {
			r.Behind(true)
		}
		for _, it := range items {
			if err := r.answer(ctx, it, &unsaved); err != nil {
				return err
			}
			cursor = it.Cursor
		}
		if r.Behind != nil && (len(items) < reactBatch || cursor >= r.Store.Last()) {
			r.Behind(false)
		}
		if len(items) == 0 {
			continue
		}
		unsaved.changes += len(items)
		last := &items[len(items)-1].Change
		overdue := unsaved.acted && last.HLC.Time().Sub(r.savedAt) >= CursorInterval
		// County cursors advance by 65,536 a raft entry, so their distance alone would add a commit to every frame.
		due := cursor-saved >= saveEvery && (overdue || unsaved.changes >= saveEvery)
		if due && last.Action != "engine.progress" {
			if err := r.save(ctx, cursor); err != nil {
				return err
			}
			saved, unsaved = cursor, backlogSinceSave{}
		}
	}
}

// backlogSinceSave is what a restart would read again.
type backlogSinceSave struct {
	changes int
	acted   bool // a reaction made a request or failed
}

// wants reports whether a reaction reads the values of a Change.
func (r *Reactor) wants(c *protocol.Change) bool {
	return slices.ContainsFunc(r.Reactions, func(re Reaction) bool { return !re.Unread && re.Answers(c) })
}

// Answers reports whether the reaction has something to say to a Change.
func (re *Reaction) Answers(c *protocol.Change) bool {
	if re.Refusal != "" {
		return c.Outcome == protocol.Refused && c.Code == re.Refusal && slices.Contains(re.On, c.Action)
	}
	return c.Outcome == protocol.Done && (re.On == nil || slices.Contains(re.On, c.Action)) && re.watches(c)
}

func (re *Reaction) watches(c *protocol.Change) bool {
	if re.Kinds == nil {
		return true
	}
	for i := range c.Writes {
		if slices.Contains(re.Kinds, c.Writes[i].Ref.Kind) {
			return true
		}
	}
	return false
}

// answer runs the reactions to one Change in their order. Nearly all request nothing, so they share a snapshot until one
// does. The next one then sees what that wrote.
func (r *Reactor) answer(ctx context.Context, it protocol.Item, unsaved *backlogSinceSave) error {
	for left := r.Reactions; len(left) > 0; {
		if r.handler(&left[0], &it) == nil { // a Change that nothing answers, such as a view's, needs no snapshot
			left = left[1:]
			continue
		}
		n, err := r.untilRequest(ctx, left, &it, unsaved)
		if err != nil { // damage shows only at a snapshot's end, so it may be any of them
			for i := range n {
				if err := r.retry(ctx, left[i], &it, unsaved); err != nil {
					return err
				}
			}
		}
		left = left[n:]
	}
	return nil
}

// retry runs one reaction until it succeeds or is parked.
func (r *Reactor) retry(ctx context.Context, re Reaction, it *protocol.Item, unsaved *backlogSinceSave) error {
	for try := 0; r.handler(&re, it) != nil; try++ {
		_, err := r.untilRequest(ctx, []Reaction{re}, it, unsaved)
		if err == nil {
			break
		}
		r.Log.Warn("reaction will be tried again", "reaction", re.Name, "change", it.Change.Position.String(), "try", try, "err", err)
		if try >= mostTries && !passing(err) {
			return r.park(ctx, re, it.Change)
		}
		if err := r.Pause(ctx, try); err != nil {
			return err
		}
	}
	return nil
}

// handler is the function with which a reaction answers an item, or nil.
func (r *Reactor) handler(re *Reaction, it *protocol.Item) reactionFunc {
	switch {
	case !re.Answers(&it.Change):
		return nil
	case r.starts.isHistory(re, it):
		return re.OnHistory
	}
	return re.Do
}

// mostTries is after how many an error that does not pass is a person's to look
// at: one Change must not hold up all that follow.
const mostTries = 5

// passing tells errors that end by themselves from those that do not.
func passing(err error) bool {
	for _, e := range []error{protocol.ErrNotLeader, protocol.ErrUnknown, protocol.ErrClosed, protocol.ErrSpace, context.Canceled, context.DeadlineExceeded} {
		if errors.Is(err, e) {
			return true
		}
	}
	return false
}

// park opens a task for an operator and lets the feed go on.
func (r *Reactor) park(ctx context.Context, re Reaction, c protocol.Change) error {
	r.Log.Error("reaction is parked", "reaction", re.Name, "change", c.Position.String())
	id := ID("reaction-" + re.Name + "-" + c.Position.String())
	return tellOperator(ctx, r.Store, func(time.Time) ID { return id }, Task{About: c.About(), Person: c.Subject,
		Words: "系统的一个后续步骤多次没有办成，已经放到一边，后面的不受影响。请查看日志里的编号 " + c.Position.String()})
}

// Stands tells an operator, once a day, of a follower that may leave nothing aside and comes no further: after as many tries as a Reactor
// makes, and not for an error that ends by itself.
func Stands(ctx context.Context, s protocol.Store, follower string, try int, why error, words string) error {
	if try != mostTries || passing(why) {
		return nil
	}
	return tellOperator(ctx, s, func(now time.Time) ID { return ID("stands-" + follower + now.In(Zone).Format("-20060102")) }, Task{Words: words})
}

func tellOperator(ctx context.Context, s protocol.Store, name func(now time.Time) ID, t Task) error {
	order := protocol.Order{Actor: Machine("reactions"), Action: "engine.park", Purpose: ForOperations, Lane: protocol.Administrative}
	_, err := s.Do(ctx, order, func(tx protocol.Tx) error {
		t.Reason, t.For, t.Site = "reaction", Operator, tx.Site()
		return t.Open(NewDeed(tx, order.Actor), name(tx.Now()))
	})
	return err
}

// untilRequest calls reactions on one snapshot until one fails or has requests, and runs those. It reports how many
// reactions it reached, at least one.
func (r *Reactor) untilRequest(ctx context.Context, reactions []Reaction, it *protocol.Item, unsaved *backlogSinceSave) (int, error) {
	var requests []Request
	n := 0
	err := r.Store.View(ctx, func(rd protocol.Reader) (err error) {
		linked := r.Engine.Linked(rd)
		for ; n < len(reactions) && len(requests) == 0 && err == nil; n++ {
			if do := r.handler(&reactions[n], it); do != nil {
				requests, err = do(linked, it.Change)
			}
		}
		return err
	})
	unsaved.acted = unsaved.acted || err != nil || len(requests) > 0
	if err != nil {
		return max(n, 1), err
	}
	return n, r.request(ctx, &reactions[n-1], &it.Change, requests)
}

func (r *Reactor) request(ctx context.Context, re *Reaction, c *protocol.Change, requests []Request) error {
	for i, q := range requests {
		if q.Key == "" {
			q.Key = fmt.Sprintf("%s:%s:%d", re.Name, c.Position, i)
		}
		_, err := r.Engine.Do(ctx, q)
		if refusal, refused := protocol.AsRefusal(err); refused {
			r.Log.Info("reaction refused", "reaction", re.Name, "change", c.Position.String(), "code", string(refusal.Code))
			continue
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (r *Reactor) ref() protocol.Ref { return CursorKind.Ref(ID(r.Name)) }

// load returns the saved cursor, and records where this program takes over a feed that has a history.
func (r *Reactor) load(ctx context.Context) (protocol.Cursor, error) {
	var p Progress
	var upgraded bool
	err := r.Store.View(ctx, func(rd protocol.Reader) (err error) {
		p, err = ReadOrNone(rd, CursorKind, r.ref().ID)
		if err != nil {
			return err
		}
		upgraded, err = p.markMissing(rd, r.FeedEnd)
		return err
	})
	if err != nil {
		return 0, err
	}
	r.starts = p.LevelStarts
	if !upgraded {
		return p.Cursor, nil
	}
	if err := r.save(ctx, p.Cursor); err != nil { // a station with a full disk must still start
		r.Log.Warn("the start of this program will be marked with the next save", "err", err)
	}
	return p.Cursor, nil
}

func (r *Reactor) save(ctx context.Context, at protocol.Cursor) error {
	order := protocol.Order{Actor: Machine("reactions"), Action: "engine.progress", Purpose: ForOperations, Lane: protocol.Administrative}
	change, err := r.Store.Do(ctx, order, func(tx protocol.Tx) error {
		p := Progress{Follower: r.Name, Cursor: at, At: tx.Now(), LevelStarts: r.starts}
		return Put(tx, CursorKind, r.ref().ID, &p)
	})
	if err == nil {
		r.savedAt = change.HLC.Time()
	}
	return err
}

// saveAtShutdown spares the next leader the rereading. It fails if this node no longer leads.
func (r *Reactor) saveAtShutdown(ctx context.Context, at protocol.Cursor) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), time.Second)
	defer cancel()
	if err := r.save(ctx, at); err != nil {
		r.Log.Debug("the cursor was not saved at shutdown", "err", err)
	}
}

// BaseKinds are the kinds that the kit itself keeps.
func BaseKinds() []Kind {
	kinds := []Kind{
		CursorKind.Kind(),
		NoticeKind.Kind(), DeliveryKind.Kind(), TaskKind.Kind(), EmergencyKind.Kind(), SameKind.Kind(), OutsideKind.Kind(), UseKind.Kind(), BulkKind.Kind(), CoverKind.Kind(), BulkLimitKind.Kind(), OpeningKind.Kind(), TieKind.Kind(),
		AlarmKind.Kind(), SupersededKind.Kind(), VacatedKind.Kind(),
	}
	for _, x := range registry.extensions {
		kinds = append(kinds, x.Kinds...)
	}
	return kinds
}

// Kinds lists the specs of a roster and of the kit, for a store.
func Kinds(roster []Service) []protocol.KindSpec {
	specs := protocol.BaseKinds()
	for _, k := range BaseKinds() {
		specs = append(specs, k.KindSpec)
	}
	for _, s := range roster {
		for _, k := range s.Kinds {
			specs = append(specs, k.KindSpec)
		}
	}
	return specs
}
