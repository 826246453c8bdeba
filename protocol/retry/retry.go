// Package retry says how long to wait after failures.
package retry

import (
	"time"

	"github.com/cenkalti/backoff/v5"
)

// maxDoublings takes any first delay to any limit.
const maxDoublings = 63

// Delay is first, doubled once for each earlier failure, and at most limit. It has no jitter.
func Delay(first, limit time.Duration, earlierFailures int) time.Duration {
	b := backoff.ExponentialBackOff{InitialInterval: min(first, limit), Multiplier: 2, MaxInterval: limit}
	for range min(earlierFailures, maxDoublings) {
		b.NextBackOff()
	}
	return b.NextBackOff()
}
