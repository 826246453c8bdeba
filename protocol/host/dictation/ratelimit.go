package dictation

import "time"

const (
	burst    = 20
	interval = 5 * time.Second
)

// Allow counts one recording against the rate limit of a caller: a kiosk or a signed-in resident.
func (c *Client) Allow(caller string, now time.Time) bool { return c.callers.Allow(caller, now) }
