package station

import (
	"context"
	"fmt"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/fleet"
)

// encryptionHour is when a running station stops serving to convert its files, in hours after midnight.
const encryptionHour = 2

// clearKeys says what is awaited before a locked disk shows nothing. It is empty if nothing is.
func (s *Station) clearKeys() (awaited fleet.Problem) {
	if s.Keystore != nil {
		awaited = s.Keystore.Awaited()
	}
	if awaited == "" && s.store.InClear() {
		return fleet.StoreInClear
	}
	return awaited
}

// encryptStore has the files of an older release encrypted once there is no way back to it: at the next start, or at night.
func (s *Station) encryptStore(ctx context.Context) error {
	if s.Keystore == nil || !s.store.InClear() {
		<-ctx.Done()
		return ctx.Err()
	}
	for !s.Keystore.Committed() {
		if err := protocol.Pause(ctx, slotCheckInterval); err != nil {
			return err
		}
	}
	if err := s.store.RequestEncryption(); err != nil {
		s.Log.Error("the store's files stay in clear", "err", err)
	} else {
		s.Log.Info("the store's files will be encrypted at night, or at the next start")
	}
	if err := protocol.Pause(ctx, untilEncryptionHour(s.Now())); err != nil {
		return err
	}
	return fmt.Errorf("%w: its files are to be encrypted", ErrReopen)
}

func untilEncryptionHour(now time.Time) time.Duration {
	const offset = encryptionHour * time.Hour
	return care.StartOfDay(now.Add(-offset)).Add(24*time.Hour + offset).Sub(now)
}
