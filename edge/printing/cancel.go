package printing

import (
	"context"
	"errors"
	"fmt"

	"xiangyi/devices/printer"
	"xiangyi/devices/printer/ipp"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/printing"
)

// canceller is a PagePrinter that can drop a job.
type canceller interface {
	Cancel(ctx context.Context, id printer.JobID) error
}

var errNotDropped = errors.New("the printer still has the job")

// cancelJobs has the page printer drop the jobs that were given up, and asks until it answers. It runs beside the
// queue, so that a printer that refuses holds up no other job.
func (p *Printing) cancelJobs(ctx context.Context) error {
	for tries := 0; ; tries++ {
		err := p.cancelPending(ctx)
		if err == nil {
			select {
			case <-ctx.Done():
				return ctx.Err()
			case <-p.cancels:
				tries = -1
				continue
			}
		}
		if tries == mostLooks {
			p.Log.Warn("a cancelled job may still print; the printer is asked until it answers", "err", err)
		}
		if err := p.Pause(ctx, min(tries, mostLooks)); err != nil {
			return err
		}
	}
}

func (p *Printing) cancelPending(ctx context.Context) error {
	var pending []care.Found[printing.Job]
	err := p.Store.View(ctx, func(r protocol.Reader) (err error) {
		pending, err = printing.PendingCancels(r, p.Site)
		return err
	})
	if err != nil {
		return fmt.Errorf("list cancelled jobs: %w", err)
	}
	var failures []error
	for _, f := range pending {
		if err := p.cancel(ctx, &job{Job: f.Value, id: f.Ref.ID}); err != nil {
			failures = append(failures, fmt.Errorf("cancel %s: %w", f.Ref.ID, err))
		}
	}
	return errors.Join(failures...)
}

// cancel records how a job ended at the printer, or asks the printer to end it.
func (p *Printing) cancel(ctx context.Context, j *job) error {
	record := func(s printing.State, why printing.Why) error {
		return p.mark(ctx, j, printing.Step{State: s, Why: why, EndsCancel: true})
	}
	pages, able := p.Pages.(canceller)
	if !able {
		return record(printing.InDoubt, printing.Silent)
	}
	at, err := p.identify(ctx, j)
	switch {
	case errors.Is(err, ipp.ErrNoJob):
		return record(printing.InDoubt, printing.Forgotten)
	case err != nil:
		return err
	case at.State == printer.Completed:
		return record(printing.Printed, "")
	case at.State.Final():
		return record(printing.Failed, "")
	}
	if err := pages.Cancel(ctx, at.ID); err != nil {
		return err
	}
	return errNotDropped // until the next look shows it
}

// identify finds a job at the printer, and never another one that got its number after the printer restarted.
func (p *Printing) identify(ctx context.Context, j *job) (printer.Job, error) {
	if j.Number != 0 {
		at, err := p.Pages.JobStatus(ctx, printer.JobID(j.Number))
		if err != nil {
			return at, err
		}
		if at.Name == string(j.id) {
			return at, nil
		}
	}
	return p.Pages.Find(ctx, string(j.id))
}
