package care

import (
	"cmp"
	"time"

	"xiangyi/protocol"
)

// DateOf is a record's date in one revision: when it says that it was changed or, failing that, made. The HLC only
// orders, since it stays ahead after a site's clock is corrected. It serves as the upper bound, and for a record that
// has no time of its own.
func DateOf(h *protocol.Head) time.Time {
	var own struct {
		Changed  time.Time `json:"changed"`
		At       time.Time `json:"at"`
		Received time.Time `json:"received"`
	}
	bound := h.HLC.Time()
	if err := h.Decode(&own); err != nil {
		return bound
	}
	date := cmp.Or(own.Changed.UTC(), own.At.UTC(), own.Received.UTC())
	if date.IsZero() || date.After(bound) {
		return bound
	}
	return date
}

// DateOfChange dates a Change whose records are not at hand. It was not made later than now.
func DateOfChange(c *protocol.Change, now time.Time) time.Time {
	if bound := c.HLC.Time(); bound.Before(now) {
		return bound
	}
	return now.UTC()
}

// StartOfDay is the instant at which a time's local day began.
func StartOfDay(t time.Time) time.Time {
	y, m, d := t.In(Zone).Date()
	return time.Date(y, m, d, 0, 0, 0, 0, Zone)
}

// Midnight is the instant at which the current local day began.
func Midnight(r protocol.Reader) time.Time { return StartOfDay(timeForDate(r)) }

// Reached reports whether a time has come. It asks for the time of day only if that time is today, so that a Derived
// value may depend on a deadline.
func Reached(r protocol.Reader, t time.Time) bool {
	today := Midnight(r)
	if !t.After(today) {
		return true
	}
	return t.Before(today.AddDate(0, 0, 1)) && !r.Now().Before(t)
}

// QueryToday limits a query to the current local day.
func QueryToday(r protocol.Reader, q protocol.Query) protocol.Query {
	from := Midnight(r)
	return q.Since(from).Before(from.AddDate(0, 0, 1))
}

// Today is the start of the day as records of whole days have it. As an instant it is 08:00 in China: see Midnight.
func Today(r protocol.Reader) time.Time {
	y, m, d := timeForDate(r).In(Zone).Date()
	return time.Date(y, m, d, 0, 0, 0, 0, time.UTC)
}
