package connect

import (
	"context"
	"fmt"

	"xiangyi/cloud/connect/traffic"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/delivery"
)

// Explain gives the integration console the external system's words.
func (f *Failure) Explain() string { return f.Reason }

// report tells the console what waits, in order, and why.
func (l *Loop) report(ctx context.Context, waiting ...[]*work) {
	q := delivery.Queue{System: care.ID(l.Connector.Name()), More: len(l.waiting) >= mostWaiting}
	if part, ok := l.Connector.(priorityQueue); ok && part.urgent {
		q.ID = q.System + ".urgent"
	}
	var problem error
	for _, part := range waiting {
		for _, w := range part {
			if w.cause != nil {
				continue
			}
			if q.Waiting++; q.Oldest.IsZero() || w.since.Before(q.Oldest) {
				q.Oldest = w.since
			}
			if problem == nil {
				problem = w.problem
			}
		}
	}
	traffic.Report(ctx, q, problem)
}

func (l *Loop) begin(ctx context.Context, w *work, verb string) (context.Context, func(string, error)) {
	return traffic.Begin(ctx, traffic.Entry{
		Message: delivery.Message{System: care.ID(l.Connector.Name()), Matter: w.Ref.Kind},
		Content: delivery.Content{Person: w.Subject, About: w.Ref},
		Key:     fmt.Sprintln(verb, w.Rev, w.Cursor),
	})
}

// send logs every message but those that leave no receipt either, such as a schedule's thousands of reservations.
func (l *Loop) send(ctx context.Context, w *work, letter Letter) (Answer, error) {
	ctx, end := l.begin(ctx, w, "send")
	a, err := letter.Send(ctx)
	w.control = traffic.ControlID(ctx)
	if err != nil || !a.Accepted() || !letter.Repeatable() || w.problem != nil {
		end(a.Refusal, err)
	}
	return a, err
}

func (l *Loop) ask(ctx context.Context, w *work, letter Letter) (Answer, bool, error) {
	ctx, end := l.begin(ctx, w, "ask")
	a, known, err := letter.Ask(ctx)
	if traffic.Captured(ctx) {
		end(a.Refusal, err)
	}
	return a, known, err
}
