package workday

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/serviceregistry"
)

// reviewsAtOnce is how many pharmacists work through a backlog, without a pause.
const reviewsAtOnce = 2

// Outage is the work of stations that could not reach the county.
type Outage struct {
	Receipt, Level time.Duration // from their return to the last receipt, and until the last one is up to date

	county        *County
	prescriptions []care.ID
	returned      time.Time // by the county's clock
	alarms        int       // raised by TimeAlarm
}

// PlayOutage has every station but the first sign so many visits and then raise an alarm, while the county is stopped.
// They stay offline until Return.
func (c *County) PlayOutage(ctx context.Context, hour, visits int) (*Outage, error) {
	c.setClock(1, hour)
	o := &Outage{county: c}
	var mu sync.Mutex
	err := c.eachStation(ctx, func(ctx context.Context, s *station) error {
		if s.offline = s.number > 0; !s.offline {
			return nil
		}
		if err := s.connect(ctx); err != nil { // for its reactions
			return err
		}
		for n := range visits {
			e, err := s.Begin(ctx, s.patients[n%len(s.patients)], uint64(s.number)<<32|uint64(n))
			if err != nil {
				return err
			}
			c.work.visits.Add(1)
			if e.Prescription != "" {
				mu.Lock()
				o.prescriptions = append(o.prescriptions, e.Prescription)
				mu.Unlock()
			}
		}
		if err := s.raiseAlarm(ctx, 0); err != nil {
			return err
		}
		return s.disconnect()
	})
	return o, err
}

// Return connects the offline stations at once, and then has their prescriptions reviewed.
func (o *Outage) Return(ctx context.Context) error {
	c := o.county
	o.returned = c.now()
	for _, s := range c.stations[1:] {
		s.offline = false
		if err := s.connect(ctx); err != nil {
			return err
		}
	}
	if err := c.eachStation(ctx, func(ctx context.Context, s *station) error { return s.awaitHeld(ctx) }); err != nil {
		return err
	}
	o.Receipt = c.now().Sub(o.returned)
	if err := c.eachStation(ctx, func(ctx context.Context, s *station) error { return s.awaitLevel(ctx) }); err != nil {
		return err
	}
	o.Level = c.now().Sub(o.returned)
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(reviewsAtOnce)
	for _, id := range o.prescriptions {
		c.work.reviews.Add(1)
		group.Go(func() error { return c.staff.review(ctx, id) })
	}
	return group.Wait()
}

func (s *station) raiseAlarm(ctx context.Context, patient int) error {
	raw, err := protocol.Encode(care.AlarmReport{Person: s.patients[patient].ID, Flag: "RF02"})
	if err != nil {
		return err
	}
	_, err = s.Engine.Do(ctx, care.Request{Actor: care.Machine("door"), Name: care.RaiseAlarmAction, Input: raw})
	return err
}

// TimeAlarm raises an alarm for the next patient of the station that stayed online, and waits until that station learns
// that the county has begun its escalation.
func (o *Outage) TimeAlarm(ctx context.Context) (time.Duration, error) {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	s := o.county.stations[0]
	began, after := time.Now(), s.db.Last()
	if err := s.raiseAlarm(ctx, o.alarms); err != nil {
		return 0, err
	}
	o.alarms++
	_, err := protocol.News(ctx, s.db, after, func(c *protocol.Change) bool {
		return slices.ContainsFunc(c.Writes, func(w protocol.Write) bool { return creates(w, care.KindEscalation) })
	})
	if err != nil {
		return 0, fmt.Errorf("await an alarm's escalation: %w", err)
	}
	return time.Since(began), nil
}

func creates(w protocol.Write, kinds ...protocol.Kind) bool {
	return len(w.Parents) == 0 && slices.Contains(kinds, w.Ref.Kind)
}

// Reactions reads the stopped county's feed after a cursor. It gives the time from the return to the last task or
// escalation that the county opened for the backlog, and how often this program's reactions are called for that feed.
func (o *Outage) Reactions(after protocol.Cursor) (lastTask time.Duration, calls int, err error) {
	nodes, online := o.county.Nodes, protocol.SiteScope(o.county.stations[0].Site)
	opensTask := func(w protocol.Write) bool {
		return creates(w, care.KindTask, care.KindEscalation) && !slices.Contains(w.Scopes, online)
	}
	reactions := care.Reactions(serviceregistry.Services(), care.InCounty)
	err = nodes.Feed(nodes.Nodes[0], func(at protocol.Cursor, c *protocol.Change) error {
		for i := range reactions {
			if at > after && reactions[i].Answers(c) {
				calls++
			}
		}
		if c.Site == protocol.County && c.Actor.Role == care.System && slices.ContainsFunc(c.Writes, opensTask) {
			lastTask = c.HLC.Time().Sub(o.returned)
		}
		return nil
	})
	return lastTask, calls, err
}
