package record

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
)

const doubtfulTime = "就诊时间待核对"

// maxRedateYears catches a mistyped year.
const maxRedateYears = 3

var visitTimeField = screen.Field{Name: "at", Label: "实际就诊时间", Type: "datetime-local", Optional: true}

// clockIsOff excludes a station that is suspect only because its custody is frozen.
func clockIsOff(r protocol.Reader) bool { return r.Clock().Suspect && r.Clock().Error > time.Minute }

// hasDoubtfulTime also covers a note from a clock that nothing had found wrong yet.
func hasDoubtfulTime(n *chart.Note, now time.Time) bool {
	return n.ClockSuspect || chart.FutureDated(n.At, now)
}

func timeMarkOf(n *chart.Note, now time.Time) *screen.Mark {
	if !hasDoubtfulTime(n, now) {
		return nil
	}
	return &screen.Mark{Kind: screen.Warn, Text: doubtfulTime}
}

// redateNote sets the time of the visit, if one is given. The note's history keeps the earlier one.
func redateNote(n *chart.Note, at, now time.Time) error {
	switch {
	case at.IsZero():
		return nil
	case !hasDoubtfulTime(n, now):
		return protocol.Refuse("time-not-doubtful", "这份病历的就诊时间没有疑问，不能更改").OnField("at")
	case at.After(now):
		return protocol.Refuse("time-future", "就诊时间不能晚于现在").OnField("at")
	case at.Before(now.AddDate(-maxRedateYears, 0, 0)):
		return protocol.Refuse("time-too-early", "就诊时间太早，请核对年份").OnField("at")
	}
	n.At, n.ClockSuspect = at.UTC(), false
	return nil
}

// futureDatedLast reorders a list that is sorted newest first.
func futureDatedLast(notes []care.Found[chart.Note], now time.Time) {
	n := 0
	for n < len(notes) && chart.FutureDated(notes[n].Value.At, now) {
		n++
	}
	copy(notes, slices.Concat(notes[n:], notes[:n]))
}
