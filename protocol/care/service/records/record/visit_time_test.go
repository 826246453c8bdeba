package record

import (
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

func TestANoteFromAWrongClockIsMarkedUntilItsAuthorRedatesIt(t *testing.T) {
	w, v01 := village(t)
	morning := w.Now()
	write := func() care.ID { return v01.Do(doctor, "record.write", cough()).About.ID }
	doubtful := func(id care.ID) bool {
		page := caretest.Show[NotePage](v01, doctor, "record.note", noteInput{id})
		printed := slices.ContainsFunc(page.Printout.Header, func(l care.Line) bool { return l.Label == doubtfulTime })
		if printed != page.DoubtfulTime {
			t.Errorf("marked on paper: %v, on the page: %v", printed, page.DoubtfulTime)
		}
		return page.DoubtfulTime
	}
	redating := func(id care.ID, at time.Time) Correction {
		return Correction{Note: id, Words: cough().Words, Why: "时钟不准", At: at}
	}

	v01.SetClock(protocol.ClockState{Suspect: true}) // frozen custody, with a right clock
	sound := write()
	v01.SetClock(protocol.ClockState{Suspect: true, Error: time.Hour})
	estimated := write()
	v01.SetClock(protocol.ClockState{})
	w.At(morning.AddDate(1, 0, 0))
	future := write()
	w.At(morning.Add(2 * time.Hour))
	if doubtful(sound) || !doubtful(estimated) || !doubtful(future) {
		t.Errorf("doubtful: sound %v, estimated %v, future %v", doubtful(sound), doubtful(estimated), doubtful(future))
	}
	rows := caretest.Show[PersonPage](v01, doctor, "record.person", personInput{Person: granny}).Table.Rows
	if last := rows[len(rows)-1].Cells[0]; last.Href != "/record/note/"+string(future) || last.Mark == nil {
		t.Errorf("the list ends with %+v, want the future note, marked", last)
	}

	v01.Refused("time-not-doubtful", doctor, "record.correct", redating(sound, morning))
	v01.Refused("time-future", doctor, "record.correct", redating(future, w.Now().Add(time.Minute)))
	v01.Refused("time-too-early", doctor, "record.correct", redating(future, morning.AddDate(-10, 0, 0)))
	v01.Refused("not-author", colleague, "record.correct", redating(future, morning))
	for _, id := range []care.ID{estimated, future} {
		v01.Do(doctor, "record.correct", redating(id, morning.Add(time.Hour)))
		v01.Look(func(r protocol.Reader) error {
			n, _, err := find(r, id)
			if !n.At.Equal(morning.Add(time.Hour)) || hasDoubtfulTime(&n, r.Now()) {
				t.Errorf("after redating: %v, marked %v", n.At, n.ClockSuspect)
			}
			return err
		})
	}
}
