package regulator

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"slices"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/oversight/subscribers"
)

// Timetable says which periods are pushed, and when. docs/reference/province.md describes each setting.
type Timetable struct {
	Every      string `json:"every"`       // day, week or month; empty: day
	At         string `json:"at"`          // China time on the day after a period; empty: 02:00
	Since      string `json:"since"`       // the first day
	SettleDays int    `json:"settle_days"` // after which a period is pushed again as final; 0: 10
}

func (t Timetable) check() error {
	if !slices.Contains([]string{"", "day", "week", "month"}, t.Every) {
		return errors.New("every: want day, week or month")
	}
	if _, err := time.Parse("15:04", cmp.Or(t.At, "02:00")); err != nil {
		return errors.New("at: want a time such as 02:00")
	}
	if since, err := time.Parse(time.DateOnly, t.Since); err != nil || since.Year() < 2020 {
		return errors.New("since: want the first day to push, such as 2030-01-01")
	}
	if t.SettleDays < 0 || t.SettleDays > 90 {
		return errors.New("settle_days: want 1 to 90")
	}
	return nil
}

// period gives the end of the period that begins on a day, exclusive, and when it is due.
func (t Timetable) period(from string, final bool) (end, due time.Time, err error) {
	day, err := time.ParseInLocation(time.DateOnly, from, care.Zone)
	switch t.Every {
	case "week":
		end = day.AddDate(0, 0, 7-(int(day.Weekday())+6)%7)
	case "month":
		end = day.AddDate(0, 0, 1-day.Day()).AddDate(0, 1, 0)
	default:
		end = day.AddDate(0, 0, 1)
	}
	at, _ := time.Parse("15:04", cmp.Or(t.At, "02:00")) // check has read it
	if due = end.Add(time.Duration(at.Hour()*60+at.Minute()) * time.Minute); final {
		due = due.AddDate(0, 0, cmp.Or(t.SettleDays, 10))
	}
	return end, due, err
}

// Schedule writes the batches that fall due, until the context ends. It runs on the leader, and makes up for what was
// missed.
func (p *Pusher) Schedule(ctx context.Context, log *slog.Logger) {
	for said, checked := "", ""; ; {
		last, nextMinute := p.Store.Last(), p.Now().Truncate(time.Minute).Add(time.Minute) // periods fall due on the minute
		err := p.catchUp(ctx)
		if today := p.Now().In(care.Zone).Format(time.DateOnly); err == nil && checked != today {
			if err = p.recheck(ctx); err == nil {
				checked = today
			}
		}
		if err != nil && ctx.Err() == nil && err.Error() != said {
			said = err.Error()
			log.Warn("nothing is scheduled for the regulator", "subscriber", p.Subscriber, "err", err)
		}
		if connect.Await(ctx, p.Store, last, 10*time.Second, nextMinute.Sub(p.Now())) != nil {
			return
		}
	}
}

var errNothingDue = errors.New("nothing is due")

var progress = protocol.Order{Actor: care.Machine("connect"), Action: "engine.progress", Purpose: care.ForOperations, Lane: protocol.Administrative}

func (p *Pusher) catchUp(ctx context.Context) error {
	for {
		var due []subscribers.Batch
		var next subscribers.Schedule
		err := p.Store.View(ctx, func(r protocol.Reader) (err error) {
			due, next, err = p.due(r)
			return err
		})
		if errors.Is(err, errNothingDue) {
			return nil
		}
		if err != nil {
			return err
		}
		for i := range due {
			if err := p.describe(ctx, &due[i], true); err != nil {
				return err
			}
		}
		if _, err := p.Store.Do(ctx, progress, func(tx protocol.Tx) error {
			for _, b := range due {
				ref := subscribers.BatchKind.Ref(care.ID(b.Subscriber + "." + b.Class + "." + b.From))
				if err := care.Put(tx, subscribers.BatchKind, ref.ID, &b); err != nil {
					return err
				}
			}
			return care.Put(tx, subscribers.ScheduleKind, p.scheduleRef().ID, &next)
		}); err != nil {
			return err
		}
	}
}

func (p *Pusher) scheduleRef() protocol.Ref {
	return subscribers.ScheduleKind.Ref(care.ID(p.Subscriber))
}

// due gives the batches of the oldest period that is due, and the schedule after them. A period whose final push is due
// already has no other.
func (p *Pusher) due(r protocol.Reader) (out []subscribers.Batch, s subscribers.Schedule, err error) {
	who, err := subscribers.Named(r, p.Subscriber)
	if err != nil {
		return nil, s, err
	}
	if who.Key == "" || len(who.Classes()) == 0 {
		return nil, s, errors.New("the subscriber is not registered, is stopped, or is granted no class")
	}
	if s, err = care.ReadOrNone(r, subscribers.ScheduleKind, p.scheduleRef().ID); err != nil {
		return nil, s, err
	}
	s.NextFinal = max(s.NextFinal, p.Since)
	s.Next = max(s.Next, s.NextFinal)
	for _, next := range []*string{&s.NextFinal, &s.Next} {
		final := next == &s.NextFinal
		end, due, err := p.period(*next, final)
		if err != nil {
			return nil, s, err
		}
		if p.Now().Before(due) {
			continue
		}
		until := end.AddDate(0, 0, -1).Format(time.DateOnly)
		for _, class := range who.Classes() {
			out = append(out, subscribers.Batch{Subscriber: p.Subscriber, Class: class, From: *next, Until: until, Final: final})
		}
		*next = end.Format(time.DateOnly)
		return out, s, nil
	}
	return nil, s, errNothingDue
}
