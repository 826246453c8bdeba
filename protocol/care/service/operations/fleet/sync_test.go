package fleet

import (
	"fmt"
	"testing"
	"time"

	"xiangyi/protocol"
)

func TestSyncStateKnowsOnlyWhatReportAndMarksShow(t *testing.T) {
	reported := time.Unix(1.9e9, 0)
	at := func(minutes int) time.Time { return reported.Add(time.Duration(minutes) * time.Minute) }
	clinical := Queue{Lane: protocol.Clinical, Count: 100, Bytes: 5000, Oldest: at(-600), Incarnation: 7, Held: 20}
	photos := Queue{Lane: Photos, Count: 2, Bytes: 600_000, Oldest: at(-300)}
	report := func(queues ...Queue) *Health {
		return &Health{Clock: reported, Sync: &Sync{Queues: queues, Seconds: 120}}
	}
	mark := func(inc protocol.Incarnation, seq protocol.Seq) []LaneMark {
		return []LaneMark{{Incarnation: inc, Lane: protocol.Clinical, Seq: seq, Newest: at(-400)}}
	}
	for name, c := range map[string]struct {
		health     *Health
		marks      []LaneMark
		heard, now int
		want       string // current, complete, Changes, photos, done, queues
	}{
		"no report":           {nil, nil, 0, 0, "false ? 0 0 ? 0"},
		"idle":                {report(), nil, 0, 1, "true 0 0 0 ? 5"},
		"offline":             {report(), nil, 0, 3, "false 0 0 0 ? 5"},
		"back, not reported":  {report(), nil, 10, 10, "false 0 0 0 ? 5"},
		"offline, backlog":    {report(clinical), nil, 0, 3, "false -600 100 0 ? 5"},
		"draining":            {report(clinical, photos), nil, 0, 1, "true -600 100 2 2 5"},
		"partly arrived":      {report(clinical, photos), mark(7, 60), 0, 1, "true -400 60 2 2 5"},
		"only photos remain":  {report(clinical, photos), mark(7, 125), 0, 1, "true -300 0 2 2 5"},
		"all arrived":         {report(clinical), mark(7, 120), 0, 1, "true 0 0 0 ? 5"},
		"another incarnation": {report(clinical), mark(8, 120), 0, 1, "true -600 100 0 2 5"},
		"unknown lane":        {report(Queue{Lane: 9, Count: 1}), nil, 0, 1, "true 0 0 0 ? 5"},
		"release 0.7":         {&Health{Clock: reported, Waiting: 24, Oldest: at(-5)}, nil, 0, 1, "true -5 24 0 ? 0"},
	} {
		contact := Contact{At: at(c.heard), Reported: reported, Health: c.health, Online: History{}.With(reported, reported)}
		s := (&Machine{Contact: contact, Marks: c.marks}).SyncState(at(c.now))
		minutes := func(t time.Time) string {
			if t.IsZero() {
				return "?"
			}
			return fmt.Sprint(t.Sub(reported).Minutes())
		}
		got := fmt.Sprintf("%t %s %d %d %s %d", s.Current, minutes(s.Complete), s.Changes, s.Photos, minutes(s.Done), len(s.Queues))
		if got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}

func TestHistoryKeepsAWeekAndNeverCallsUnknownTimeOnline(t *testing.T) {
	const hour, day = 3600, 24 * 3600
	now := time.Unix(1.9e9, 0)
	ago := func(from, to int64) Span { return Span{From: now.Unix() - from, To: now.Unix() - to} }
	var unsteady History
	for i := int64(150); i > 0; i-- {
		unsteady = append(unsteady, ago(i*hour, (i-1)*hour+600))
	}
	for name, c := range map[string]struct {
		spans History
		want  string // spans kept, partial, outages, offline, ongoing
	}{
		"never heard":       {nil, "0 false 0 0s false"},
		"new":               {History{ago(hour, 60)}, "1 true 0 0s false"},
		"a short pause":     {History{ago(hour, 700), ago(600, 0)}, "1 true 0 0s false"},
		"away for a month":  {History{ago(40*day, 35*day), ago(31*day, 30*day)}, "1 false 1 168h0m0s true"},
		"outage a week ago": {History{ago(20*day, 19*day), ago(9*day, 8*day), ago(6*day, 0)}, "2 false 1 24h0m0s false"},
		"a wrong clock":     {History{ago(hour, 0), ago(-day, -day)}, "1 true 0 0s false"},
		"unsteady":          {unsteady, "100 true 100 16h40m0s true"},
	} {
		kept := c.spans.Merge(nil, now)
		w := kept.week(now)
		ongoing := len(w.Outages) > 0 && w.Outages[len(w.Outages)-1].Ongoing
		if got := fmt.Sprint(len(kept), w.Partial, len(w.Outages), w.Offline, ongoing); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}

func TestCountyIsCompleteOnlyAsFarAsItsSlowestStation(t *testing.T) {
	now := time.Unix(1.9e9, 0)
	all := []Machine{
		{Contact: report100(now, 50)},
		{Contact: report100(now.Add(-time.Hour), 50)},
		{Problems: []Problem{NotInstalled}},
		{Node: true},
	}
	if got := countySync(all, now); got != (CountySync{Stations: 2, Unknown: 1, Complete: now.Add(-time.Hour)}) {
		t.Errorf("%+v", got)
	}
	if got := countySync(append(all, Machine{}), now); got != (CountySync{Stations: 3, Unknown: 2}) {
		t.Errorf("with a station that never reported: %+v", got)
	}
}

func TestTheBacklogIsUnknownAMinuteAfterTheLastContact(t *testing.T) {
	heard := time.Unix(1.9e9, 0)
	m := Machine{Contact: Contact{At: heard, Reported: heard, Health: &Health{Clock: heard, Sync: &Sync{}}}}
	for silence, want := range map[time.Duration]bool{45 * time.Second: true, 70 * time.Second: false} {
		if got := m.SyncState(heard.Add(silence)).Current; got != want {
			t.Errorf("after %v the counts are current: %t", silence, got)
		}
	}
}
