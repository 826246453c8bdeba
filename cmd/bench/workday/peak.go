package workday

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"regexp"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// PlayPeak begins so many visits in real time, one each interval, while a pharmacist has the review queue open. It
// returns how long each prescription took from the doctor's signature to the live update of that page.
func (c *County) PlayPeak(ctx context.Context, queue *Queue, visits int, interval time.Duration) ([]time.Duration, error) {
	var mu sync.Mutex
	var delays []time.Duration
	group, ctx := errgroup.WithContext(ctx)
	for n := range visits {
		group.Go(func() error {
			if err := protocol.Pause(ctx, time.Duration(n)*interval); err != nil {
				return err
			}
			v, err := c.begin(ctx, c.stations[len(c.stations)-1-n%len(c.stations)])
			if err != nil {
				return err
			}
			if v.Prescription != "" {
				shown, err := queue.await(ctx, v.Prescription)
				if err != nil {
					return err
				}
				mu.Lock()
				delays = append(delays, shown.Sub(v.Signed))
				mu.Unlock()
			}
			return c.finish(ctx, v)
		})
	}
	err := group.Wait()
	return delays, err
}

// Queue is a pharmacist's open review queue.
type Queue struct {
	stream io.ReadCloser
	ended  chan struct{}
	shown  sync.Map // time.Time by prescription
}

var sheetLink = regexp.MustCompile(sheetPath + `([^"?#]+)`)

// OpenQueue opens the page and follows its event stream, as its script does.
func (c *County) OpenQueue(ctx context.Context) (*Queue, error) {
	b, err := c.SignIn(ctx, care.Pharmacist)
	if err != nil {
		return nil, err
	}
	p, err := b.Open(ctx, "/prescription/queue")
	if err != nil {
		return nil, err
	}
	q := &Queue{ended: make(chan struct{})}
	if q.stream, err = b.Live(ctx, p); err != nil {
		return nil, fmt.Errorf("follow the review queue: %w", err)
	}
	go q.read()
	return q, nil
}

func (q *Queue) read() {
	defer close(q.ended)
	lines := bufio.NewReader(q.stream)
	for {
		line, err := lines.ReadBytes('\n')
		if err != nil {
			return // await reports a stream that ended early
		}
		for _, link := range sheetLink.FindAllSubmatch(line, -1) {
			q.shown.LoadOrStore(care.ID(link[1]), time.Now())
		}
	}
}

// await returns when the page first showed a prescription.
func (q *Queue) await(ctx context.Context, prescription care.ID) (time.Time, error) {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	var at any
	err := poll(ctx, 20*time.Millisecond, func() (shown bool, _ error) {
		at, shown = q.shown.Load(prescription)
		return shown, nil
	})
	if err != nil {
		return time.Time{}, fmt.Errorf("the open review queue does not show a prescription: %w", err)
	}
	return at.(time.Time), nil
}

// Close closes the page.
func (q *Queue) Close() error {
	err := q.stream.Close()
	<-q.ended
	return err
}
