package order

import (
	"fmt"
	"net/url"
	"slices"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/screen"
)

// SlotChoice offers days, or the times of Day.
type SlotChoice struct {
	Day     string
	Starts  []time.Time
	Soonest time.Time // offered above the days; zero if there is none
	Pager   screen.Pager
	path    string
	page    int
}

// Shown cuts the choice to one page.
func (c SlotChoice) Shown(size int) SlotChoice {
	c.Starts, c.Pager = screen.Window(c.Starts, size, c.page, func(n int) string {
		return fmt.Sprintf("%s?day=%s&page=%d", c.path, url.QueryEscape(c.Day), n)
	})
	return c
}

// Href is the address that chooses a day or time.
func (c SlotChoice) Href(start time.Time) string {
	if c.Day == "" {
		return c.path + "?day=" + dateOf(start)
	}
	return c.SlotHref(start)
}

// SlotHref is the address that chooses a time.
func (c SlotChoice) SlotHref(start time.Time) string {
	return fmt.Sprint(c.path, "?slot=", start.Unix())
}

// soonest is the first free slot that clashes with none of the person's bookings.
func (a *Application) soonest(l *care.Look, free []time.Time, path string) (time.Time, error) {
	for _, start := range free {
		clashes, err := parts.Clashes(l, a.Person, a.Org, start, path)
		if err != nil {
			return time.Time{}, err
		}
		if len(clashes) == 0 {
			return start, nil
		}
	}
	return time.Time{}, nil
}

// slotChoice offers the times of the chosen day, or else the days.
func (a *Application) slotChoice(l *care.Look, free []time.Time, in sheetInput) (c *SlotChoice, err error) {
	c = &SlotChoice{path: sheetPath + string(in.ID), page: in.Page}
	if slices.ContainsFunc(free, func(t time.Time) bool { return dateOf(t) == in.Day }) {
		c.Day, c.Starts = in.Day, slices.DeleteFunc(free, func(t time.Time) bool { return dateOf(t) != in.Day })
		return c, nil
	}
	c.Soonest, err = a.soonest(l, free, c.path)
	c.Starts = slices.CompactFunc(free, func(a, b time.Time) bool { return dateOf(a) == dateOf(b) })
	return c, err
}
