package web

import (
	"context"
	"sync"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// deskSilence is how long an alarm may go unsounded at the desk before the kiosk sounds it and the county is
// told. A desk page sounds every 5 s.
const deskSilence = 12 * time.Second

// StationBell lets a station's kiosk sound an alarm while no desk page does. It goes by the pages' own reports: an open
// connection may belong to a muted browser, or to a computer that has lost power. The zero value is ready for use.
type StationBell struct {
	mu      sync.Mutex
	sounded time.Time // when a desk page last did
	began   time.Time // when an alarm that should sound was first seen; zero: there is none
}

func (b *StationBell) deskSounded(now time.Time) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.sounded = now
}

// unheard is told whether an alarm should sound now, and reports whether the desk has left it silent.
func (b *StationBell) unheard(now time.Time, sounds bool) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	if !sounds {
		b.began = time.Time{}
		return false
	}
	if b.began.IsZero() {
		b.began = now
	}
	return now.Sub(b.began).Abs() >= deskSilence && now.Sub(b.sounded).Abs() >= deskSilence
}

// unheardAlarms lists the alarms that should sound, if the desk has left them silent.
func (h *Host) unheardAlarms(items []care.AlarmItem) (due []care.AlarmItem) {
	for i := range items {
		if items[i].Task.AlarmAt(h.Now()).Sounds() {
			due = append(due, items[i])
		}
	}
	if !h.Bell.unheard(h.Now(), len(due) > 0) {
		return nil
	}
	return due
}

// kioskBell is the alarm that a kiosk sounds, or nil.
func (h *Host) kioskBell(items []care.AlarmItem) *screen.Alarm {
	if h.Channel != care.Kiosk || h.Bell == nil {
		return nil
	}
	due := h.unheardAlarms(items)
	if len(due) == 0 {
		return nil
	}
	return &screen.Alarm{At: due[0].Task.LastRaised()}
}

// WatchBell reports each alarm that the desk leaves silent, once for each escalation. It looks again after every pause,
// and ends with the pause's error. It needs Config.Bell, but no open page.
func (h *Host) WatchBell(ctx context.Context, pause func(context.Context) error, report func(context.Context, care.ID) error) error {
	reported := map[protocol.Ref]bool{}
	for {
		if err := pause(ctx); err != nil {
			return err
		}
		items, _ := h.currentAlarms() // the last list that could be read is the best there is
		if len(items) == 0 {
			clear(reported)
		}
		for _, item := range h.unheardAlarms(items) {
			escalation := item.Task.EscalationAt(h.Now())
			if reported[escalation] {
				continue
			}
			reported[escalation] = true
			if err := report(ctx, item.ID); err != nil {
				h.Log.Warn("the county is not told that the desk is silent, and sends its SMS at the usual time", "err", err)
			}
		}
	}
}
