package station

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"xiangyi/edge/diskimport"
	"xiangyi/protocol"
	"xiangyi/protocol/host/web"
	"xiangyi/replication/store"
)

// markEvery is how soon a station notices that a person has accepted a loss, or staged an import.
const markEvery = 2 * time.Second

// watchMissing ends the warning about a missing data directory when its loss is accepted or its records are imported.
func (s *Station) watchMissing(ctx context.Context) error {
	for {
		if err := s.store.ReloadMark(); err != nil {
			s.Log.Warn("it is unknown whether the loss was accepted", "err", err)
		}
		err := s.importStaged(ctx)
		if errors.Is(err, ErrReopen) {
			return err
		}
		if err != nil {
			s.Log.Error("the staged records are not imported", "err", err)
			if err := protocol.Pause(ctx, damagePause); err != nil {
				return err
			}
		}
		if err := protocol.Pause(ctx, markEvery); err != nil {
			return err
		}
	}
}

// missingWarning is the desk's banner; empty if no data directory is missing.
func (s *Station) missingWarning() string {
	if _, missing := s.store.Missing(); !missing {
		return ""
	}
	if at, err := s.store.Position(); err == nil && at == 0 {
		return web.AccountsMissing().Words
	}
	return web.RecordsMissing().Words
}

// importStaged waits until the station is level, so that it knows which of the staged Changes the county has.
func (s *Station) importStaged(ctx context.Context) error {
	staged := filepath.Join(s.Dir, diskimport.StagedDir)
	if _, err := os.Stat(staged); errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	line := s.uplink.State()
	level := line.Up && line.Fresh.Level && !s.store.Frozen()
	if !level || s.damaged() {
		return nil
	}
	if err := diskimport.AdoptBlobs(staged, s.Dir); err != nil {
		return err
	}
	err := s.store.Import(store.Source{
		Dir:  filepath.Join(staged, "store"),
		Held: func(lanes []store.Lane) ([]protocol.Seq, error) { return s.uplink.HeldMarks(ctx, lanes) },
	})
	refused := errors.Is(err, store.ErrNotAbsent) || errors.Is(err, store.ErrPartial) || errors.Is(err, store.ErrDamaged)
	if refused {
		return errors.Join(err, diskimport.Refuse(s.Dir, err))
	}
	if err != nil {
		return err
	}
	if err := diskimport.Discard(s.Dir); err != nil {
		return err
	}
	return fmt.Errorf("%w: records and photos were imported", ErrReopen) // the blob store lists its files at a start
}
