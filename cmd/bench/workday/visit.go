package workday

import (
	"context"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"xiangyi/cmd/sandbox/clinic"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/visits/appointment"
)

const (
	// atOnce is how many visits are under way in a day that is played at full speed. It keeps two cores busy while each
	// visit waits for the county, and the pharmacists' queue as short as in a real day.
	atOnce = 32
	// visitsPerQuestion is how many visits go with one online consultation.
	visitsPerQuestion = 20
	// patience bounds any wait for the county.
	patience = 3 * time.Minute
	// questionPatience bounds a visit with a consultation, which waits for the county's reactions. At full speed those
	// fall behind until such visits fill atOnce, and that paces the day.
	questionPatience = 5 * patience
)

// Work is what people have done in a county so far.
type Work struct{ Visits, Reviews, Insured, Consultations int }

type tally struct{ begun, visits, reviews, insured, consultations atomic.Int64 }

// Work counts finished visits and what went with them.
func (c *County) Work() Work {
	t := &c.work
	return Work{int(t.visits.Load()), int(t.reviews.Load()), int(t.insured.Load()), int(t.consultations.Load())}
}

// visit is an encounter that waits for the county.
type visit struct {
	*clinic.Encounter
	station              *station
	question, consultant care.ID // empty if the patient asked none
}

// begin plays a station's next visit up to the signature. Its patients come in turn.
func (c *County) begin(ctx context.Context, s *station) (v visit, err error) {
	s.busy.Lock()
	defer s.busy.Unlock()
	patient, seed := s.patients[s.visits%len(s.patients)], uint64(s.number)<<32|uint64(s.visits)
	s.visits++
	v.station = s
	n := int(c.work.begun.Add(1)) - 1
	if n%visitsPerBooking == 1 { // not with the question
		if err := c.book(ctx, s, patient); err != nil {
			return v, err
		}
	}
	if n%visitsPerQuestion == 0 {
		v.consultant = consultants[n/visitsPerQuestion%len(consultants)]
		if v.question, err = s.Ask(ctx, patient, v.consultant); err != nil {
			return v, err
		}
	}
	v.Encounter, err = s.Begin(ctx, patient, seed)
	return v, err
}

// finish has the county review and answer, and the station dispense.
func (c *County) finish(ctx context.Context, v visit) error {
	limit := patience
	if v.question != "" {
		limit = questionPatience
	}
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	if v.Prescription != "" || v.question != "" {
		if err := v.station.awaitHeld(ctx); err != nil {
			return err
		}
	}
	if v.Prescription != "" {
		if err := c.staff.review(ctx, v.Prescription); err != nil {
			return err
		}
		c.work.reviews.Add(1)
	}
	if v.question != "" {
		if err := c.staff.answer(ctx, v.consultant, v.question); err != nil {
			return err
		}
		if err := v.station.AwaitAnswer(ctx, v.question); err != nil {
			return err
		}
		c.work.consultations.Add(1)
	}
	v.station.busy.Lock()
	defer v.station.busy.Unlock()
	if err := v.Finish(ctx); err != nil {
		return err
	}
	c.work.visits.Add(1)
	if v.Insured {
		c.work.insured.Add(1)
	}
	return nil
}

// PlayDay has each station see so many patients as fast as the county answers, and close its till. It returns the time
// from the first visit to the county's last reaction or delivery.
func (c *County) PlayDay(ctx context.Context, visits int, rest time.Duration) (time.Duration, error) {
	began := time.Now()
	group, playing := errgroup.WithContext(ctx)
	group.SetLimit(min(atOnce, len(c.stations)))
	for n := 0; n < visits*len(c.stations) && playing.Err() == nil; n++ {
		group.Go(func() error {
			v, err := c.begin(playing, c.stations[n%len(c.stations)])
			if err != nil {
				return err
			}
			return c.finish(playing, v)
		})
	}
	if err := group.Wait(); err != nil {
		return 0, err
	}
	if err := c.eachStation(ctx, func(ctx context.Context, s *station) error { return s.CloseTill(ctx) }); err != nil {
		return 0, err
	}
	ended, err := c.AwaitDeliveries(ctx, rest)
	return ended.Sub(began), err
}

// LeaveWaiting begins so many visits and leaves them, with a request for an appointment, so that
// the county's queues have something to show.
func (c *County) LeaveWaiting(ctx context.Context, visits int) error {
	c.work.begun.Store(0) // the first has a question for the first consultant, whose pages are timed
	for n := range visits {
		if _, err := c.begin(ctx, c.stations[n%len(c.stations)]); err != nil {
			return err
		}
		c.waiting++
	}
	s := c.stations[0]
	anyTimeTomorrow := appointment.RequestInput{Person: s.patients[0].ID, Session: sessionOn(c.now().AddDate(0, 0, 1))}
	if err := s.request(ctx, anyTimeTomorrow); err != nil {
		return err
	}
	_, err := c.settle(ctx, ShortRest)
	return err
}
