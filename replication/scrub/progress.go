package scrub

import (
	"bytes"
	"context"
	"time"
)

// progress is what is saved of a job.
type progress struct {
	Day               time.Time // when today's budget began
	NewLeft, PassLeft int64
	Cost              int64 // today's
	Took              time.Duration

	New []byte // how far new data is checked

	At                []byte    // how far the pass is
	Began, Moved      time.Time // when it began, and when it last advanced
	Current, Previous []mark    // of this pass, and of the last complete one

	Fault   string
	FaultAt []byte
}

// mark says that a pass checked everything after a position at a time or later. There is one a day.
type mark struct {
	After []byte
	At    time.Time
}

func (p *progress) beginDay(ctx context.Context, job Job, now time.Time) error {
	p.Day, p.PassLeft, p.NewLeft, p.Cost, p.Took = now, job.Budget, 0, 0, 0
	if p.Fault != "" {
		piece, err := job.Pass(ctx, p.FaultAt, job.Budget)
		if err != nil {
			return err
		}
		p.Fault = piece.Fault
	}
	if job.New == nil {
		return nil
	}
	newest, err := job.Newest(ctx)
	if err != nil {
		return err
	}
	if len(p.New) == 0 || bytes.Compare(p.New, newest) > 0 { // the first day, or the data was replaced
		p.New = newest
	}
	p.NewLeft = job.Budget
	return nil
}

func (p *progress) checkNew(ctx context.Context, job Job) error {
	piece, err := job.New(ctx, p.New, p.NewLeft)
	if err != nil {
		return err
	}
	p.note(p.New, piece)
	p.New, p.NewLeft = piece.Next, p.NewLeft-piece.Cost
	if piece.End {
		p.NewLeft = 0
	} else if p.NewLeft <= 0 { // a refill has brought years at once, which must not delay tomorrow's data
		p.New, err = job.Newest(ctx)
	}
	return err
}

func (p *progress) continuePass(ctx context.Context, job Job, now time.Time) error {
	piece, err := job.Pass(ctx, p.At, p.PassLeft)
	if err != nil {
		return err
	}
	if len(p.Current) == 0 {
		p.Began = now
	}
	if len(p.Current) == 0 || p.PassLeft == job.Budget {
		p.Current = append(p.Current, mark{p.At, now})
	}
	p.note(p.At, piece)
	p.At, p.Moved, p.PassLeft = piece.Next, now, p.PassLeft-piece.Cost
	if piece.End {
		p.At, p.Current, p.Previous = nil, nil, p.Current
	}
	return nil
}

func (p *progress) note(after []byte, piece Piece) {
	p.Cost += piece.Cost
	if p.Fault == "" && piece.Fault != "" {
		p.Fault, p.FaultAt = piece.Fault, after
	}
}

// oldest is when the previous pass checked what this one checks next; zero during the first pass.
func (p *progress) oldest() (at time.Time) {
	for _, m := range p.Previous {
		if bytes.Compare(m.After, p.At) <= 0 {
			at = m.At
		}
	}
	return at
}
