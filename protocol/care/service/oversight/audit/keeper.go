package audit

import (
	"context"
	"log/slog"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// noteAfter is how long what was seen may wait until it stands on the person's page: a page a
// minute and person, however busy the day.
const noteAfter = time.Minute

// Keeper goes through the county's feed and has audit.note write who had to do with whom. One
// runs, where the leader is.
type Keeper struct {
	Engine *care.Engine
	Store  protocol.Store
	Log    *slog.Logger
	Pause  func(ctx context.Context, try int) error
}

// Run follows until the context ends.
func (k *Keeper) Run(ctx context.Context) {
	for try := 0; ctx.Err() == nil; {
		err := k.follow(ctx, func() { try = 0 }) // until something fails
		if ctx.Err() == nil {
			k.Log.Warn("the audit's pages are written later", "err", err)
			if err := care.Stands(ctx, k.Store, "audit", try, err, "“谁看过记录”已停止更新，后来的查看尚未写入，也不会提醒异常查看。记录没有丢失，但要尽快查看日志"); err != nil {
				k.Log.Warn("no operator was told", "err", err)
			}
			_ = k.Pause(ctx, try) // the loop's condition says when to end
			try++
		}
	}
}

// follow goes on from where the last piece ended.
func (k *Keeper) follow(ctx context.Context, went func()) error {
	at, err := k.place(ctx)
	for err == nil {
		s := stretch{after: at.Cursor, to: at.Cursor, until: at.Until}
		if err = k.gather(ctx, &s); err == nil {
			at, err = k.write(ctx, &s, at)
		}
		if err == nil {
			went()
		}
	}
	return err
}

func (k *Keeper) place(ctx context.Context) (at care.Progress, err error) {
	err = k.Store.View(ctx, func(r protocol.Reader) error {
		at, err = place(r)
		return err
	})
	return at, err
}

// gather reads until the first that is worth noting waited long enough, or a stretch is full. One that was begun
// before is read again as far as it went then, so that its pieces are the same.
func (k *Keeper) gather(ctx context.Context, s *stretch) error {
	waiting, enough := context.WithCancel(ctx)
	defer enough()
	for !s.full() && waiting.Err() == nil {
		items, err := k.Store.Next(waiting, s.to, 256, nil)
		if err != nil && waiting.Err() != nil && ctx.Err() == nil {
			return nil
		}
		if err != nil {
			return err
		}
		before := s.empty()
		for i := range items {
			if s.full() {
				return nil
			}
			s.take(items[i].Cursor, &items[i].Change)
		}
		if before && !s.empty() && s.until == 0 {
			defer time.AfterFunc(noteAfter, enough).Stop()
		}
	}
	return ctx.Err()
}

// write has a stretch noted in pieces, but for the days of it that stand already. It gives the place behind it.
func (k *Keeper) write(ctx context.Context, s *stretch, at care.Progress) (care.Progress, error) {
	for {
		in, err := protocol.Encode(s.piece(at.Done))
		if err != nil {
			return at, err
		}
		if _, err = k.Engine.Do(ctx, care.Request{Actor: care.Machine("audit"), Name: "audit.note", Input: in}); err != nil {
			return at, err
		}
		if at, err = k.place(ctx); err != nil || at.Until == 0 {
			return at, err
		}
	}
}
