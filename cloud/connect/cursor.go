package connect

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/delivery"
)

// save stores the cursor now and then. Reading again after a crash is harmless: a settled item has its receipt.
func (l *Loop) save(ctx context.Context) error {
	low := l.settledThrough()
	if low < l.saved+cmp.Or(l.SaveEvery, ledgerSaves) {
		return nil
	}
	if l.SaveEvery == 0 && l.Now().Sub(l.savedAt).Abs() < care.CursorInterval {
		return nil
	}
	if err := saveCursor(ctx, l.Store, l.cursorID(), low); err != nil {
		return err
	}
	l.saved, l.savedAt = low, l.Now()
	return nil
}

// saveAtShutdown spares the next leader the rereading. It fails if this node no longer leads.
func (l *Loop) saveAtShutdown(ctx context.Context) {
	low := l.settledThrough()
	if low <= l.saved {
		return
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), time.Second)
	defer cancel()
	if err := saveCursor(ctx, l.Store, l.cursorID(), low); err != nil {
		l.Log.Debug("the cursor was not saved at shutdown", "err", err)
	}
}

// settledThrough is the cursor that may be saved. It is zero for a loop that sends only urgent items.
func (l *Loop) settledThrough() protocol.Cursor {
	low := l.cursor
	for _, w := range l.waiting {
		low = min(low, w.Cursor-1)
	}
	if q, ok := l.Connector.(priorityQueue); ok {
		if q.urgent {
			q.urgentSettled.Store(uint64(low))
		}
		low = min(low, protocol.Cursor(q.urgentSettled.Load()))
	}
	if l.only != nil {
		return 0
	}
	return low
}

func (l *Loop) cursorID() care.ID { return delivery.CursorID(l.Connector.Name()) }

func loadCursor(ctx context.Context, s protocol.Store, id care.ID) (protocol.Cursor, error) {
	var p care.Progress
	err := s.View(ctx, func(r protocol.Reader) (err error) {
		p, _, err = care.Read(r, care.CursorKind, id)
		return err
	})
	if errors.Is(err, protocol.ErrNotFound) {
		return 0, nil
	}
	return p.Cursor, err
}

func saveCursor(ctx context.Context, s protocol.Store, id care.ID, at protocol.Cursor) error {
	order := protocol.Order{Actor: care.Machine("connect"), Action: "engine.progress", Purpose: care.ForOperations, Lane: protocol.Administrative}
	_, err := s.Do(ctx, order, func(tx protocol.Tx) error {
		return care.Put(tx, care.CursorKind, id, &care.Progress{Follower: string(id), Cursor: at, At: tx.Now()})
	})
	if err != nil {
		return fmt.Errorf("save cursor of %s: %w", id, err)
	}
	return nil
}
