package fleet

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"xiangyi/protocol/care"
)

const (
	historyLength = 7 * 24 * time.Hour
	// maxSpans allows fourteen outages a day. Beyond it the oldest days become unknown.
	maxSpans = 100
	// maxSpanAhead is how far another node's clock may run ahead.
	maxSpanAhead = time.Minute
)

// Span is a time in which station and county heard each other, in Unix seconds.
type Span struct {
	From int64 `json:"from"`
	To   int64 `json:"to"`
}

// History is the spans of the last week, the oldest first. The gaps between them are the outages, and the time before
// the first is unknown. Unlike outages, the spans that several nodes saw can be merged in any order.
type History []Span

// With adds a contact, unless its time is zero.
func (h History) With(contact, now time.Time) History {
	if contact.IsZero() {
		return h.Merge(nil, now)
	}
	return h.Merge(History{{From: contact.Unix(), To: contact.Unix()}}, now)
}

// Merge returns the union of two histories. It keeps one span from before the week, where the first outage begins.
func (h History) Merge(other History, now time.Time) (out History) {
	all := slices.Concat(h, other)
	slices.SortFunc(all, func(a, b Span) int { return cmp.Compare(a.From, b.From) })
	for _, s := range all {
		switch last := len(out) - 1; {
		case s.To > now.Add(maxSpanAhead).Unix(): // noted by a wrong clock
		case last >= 0 && s.From-out[last].To < int64(OfflineAfter/time.Second):
			out[last].To = max(out[last].To, s.To)
		default:
			out = append(out, s)
		}
	}
	weekAgo := now.Add(-historyLength).Unix()
	for len(out) > maxSpans || len(out) > 1 && out[1].From <= weekAgo {
		out = out[1:]
	}
	return out
}

// unbrokenSince reports whether there was no outage from a time until now.
func (h History) unbrokenSince(from, now time.Time) bool {
	if len(h) == 0 {
		return false
	}
	last := h[len(h)-1]
	return last.From <= from.Unix() && now.Sub(time.Unix(last.To, 0)) < OfflineAfter
}

// Week is the last seven days of a History, laid out for its picture.
type Week struct {
	Since   time.Time // from when it is known; zero: not at all
	Partial bool      // that is less than a week ago
	Online  []Period
	Outages []Period
	Offline time.Duration // of all outages
	Days    []Period      // each midnight
}

// Period is a part of a Week.
type Period struct {
	From, To time.Time
	Ongoing  bool
	X, Width string // percentages of the picture
}

// Length is how long it lasted within the week.
func (p Period) Length() time.Duration { return p.To.Sub(p.From) }

func (h History) week(now time.Time) (w Week) {
	const minWidth = 20 * time.Minute // about a pixel
	start := now.Add(-historyLength)
	percent := func(d time.Duration) string { return fmt.Sprintf("%.2f%%", 100*d.Seconds()/historyLength.Seconds()) }
	period := func(from, to time.Time) Period {
		if from.Before(start) {
			from = start
		}
		x := min(from.Sub(start), historyLength-minWidth)
		return Period{From: from, To: to, X: percent(x), Width: percent(max(to.Sub(from), minWidth))}
	}
	for i, s := range h {
		from, to, next := time.Unix(s.From, 0), time.Unix(s.To, 0), now
		if i+1 < len(h) {
			next = time.Unix(h[i+1].From, 0)
		}
		if to.After(start) {
			w.Online = append(w.Online, period(from, to))
		}
		if next.Sub(to) >= OfflineAfter && next.After(start) {
			outage := period(to, next)
			outage.Ongoing = i+1 == len(h)
			w.Outages, w.Offline = append(w.Outages, outage), w.Offline+outage.Length()
		}
	}
	if len(h) > 0 {
		w.Since = time.Unix(h[0].From, 0)
		w.Partial = w.Since.After(start)
	}
	year, month, day := start.In(care.Zone).Date()
	for n := 1; n <= 7; n++ {
		midnight := time.Date(year, month, day+n, 0, 0, 0, 0, care.Zone)
		w.Days = append(w.Days, period(midnight, midnight))
	}
	return w
}
