package station

import (
	"context"
	"fmt"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// encryptionHour is when a running station stops serving to convert its files, in hours after midnight.
const encryptionHour = 2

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
