package intake

import (
	"context"
	"time"

	"xiangyi/edge/broker"
)

// Restamped maps the broker's arrival times to a test's clock, and reports each message that was dealt with.
func (l Line) Restamped(stamp func(time.Time) time.Time, taken func()) Line {
	read := l.measured
	l.measured = func(ctx context.Context, take func(context.Context, broker.Message) error) error {
		return read(ctx, func(ctx context.Context, m broker.Message) error {
			defer taken()
			m.At = stamp(m.At)
			return take(ctx, m)
		})
	}
	return l
}
