package station

import (
	"context"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/visits/alarm"
)

const bellInterval = 2 * time.Second

// watchBell tells the county of an alarm that the desk does not sound, as when its browser has discarded the tab.
func (s *Station) watchBell(ctx context.Context) error {
	pause := func(ctx context.Context) error { return protocol.Pause(ctx, bellInterval) }
	return s.desk.WatchBell(ctx, pause, func(ctx context.Context, task care.ID) error {
		input, err := protocol.Encode(alarm.UnheardAlarm{Task: task})
		if err != nil {
			return err
		}
		_, err = s.engine.Do(ctx, care.Request{Actor: care.Machine("alarm"), Name: alarm.ActUnheard, Input: input})
		return err
	})
}
