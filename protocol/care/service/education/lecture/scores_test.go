package lecture

import (
	"strconv"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
)

func (h *hall) figures() (text string) {
	h.Settle()
	for _, c := range caretest.Show[screen.Table](h.county, reviewer, "lecture.dashboard", nil).Rows[0].Cells[1:4] {
		text += c.Text + c.Note + " "
	}
	return text
}

func TestLowOfflineScoresOpenOneRevisionTask(t *testing.T) {
	for name, needed := range map[protocol.ActionName]int{"lecture.track": 10, "lecture.answer": 10, "lecture.rate": 5} {
		h := newHall(t)
		in := response{Lecture: h.salt, Version: 1, Question: 1, Choice: 2}
		for n := 1; n <= needed+1; n++ {
			in.Seed = strconv.Itoa(n)
			h.station.Cut()
			h.station.Do(visitor, name, in)
			h.Advance(time.Minute)
			h.station.Restore()
			h.Settle()
			equal(t, string(name)+" tasks after "+in.Seed, openTasks(h.county, care.Supervisor), n/needed)
		}
		h.county.Do(author, Attach, Upload{Lecture: h.salt, Captions: testCaptions})
		h.approve(h.salt)
		equal(t, "tasks after a new version", openTasks(h.county, care.Supervisor), 0)
		equal(t, "figures of the new version", h.figures(), "— — — ")
		h.station.Refused("stale", visitor, name, in)
	}
}

func TestAViewerCountsOnce(t *testing.T) {
	h := newHall(t)
	her := h.resident("p1", false)
	for _, name := range []protocol.ActionName{"lecture.track", "lecture.answer", "lecture.rate"} {
		h.station.Do(her, name, response{Lecture: h.salt, Version: 1, Seed: "a", Question: 1, Choice: 1, Finished: true})
		h.station.Do(her, name, response{Lecture: h.salt, Version: 1, Seed: "b", Question: 1, Choice: 2})
	}
	h.station.Refused("answer-unknown", her, "lecture.rate", response{Lecture: h.salt, Version: 1, Choice: 6})
	h.station.Refused("answer-unknown", her, "lecture.answer", response{Lecture: h.salt, Version: 1, Question: 2, Choice: 1})
	h.station.Do(visitor, "lecture.track", response{Lecture: h.salt, Version: 1})
	equal(t, "while a visitor watches", h.figures(), "100%n=1 100%n=1 2.0n=1 ")
	h.Advance(time.Minute)
	equal(t, "after the visitor left", h.figures(), "50%n=2 100%n=1 2.0n=1 ")
}
