package audit

import (
	"cmp"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

const (
	// mostPassed are Changes of which nothing is noted, as those of machines and of people themselves: after so many the place is
	// written all the same. A start reads no more of them again.
	mostPassed = 20_000
	// mostDays bounds the memory that a stretch takes, and what a start reads again.
	mostDays  = 10_000
	mostLarge = 20
)

// stretch is what a piece of the county's feed says of people. It holds a minute of it, since the same few hundred people
// are the matter of nearly all that staff do in a minute: each of their days is written once then, not for every look.
type stretch struct {
	after, to protocol.Cursor
	until     protocol.Cursor // where it ended before the keeper was stopped; 0: it has no end yet
	days      []Day
	at        map[protocol.Ref]int // of each day in days
	large     []Raised
	passed    int
}

func (s *stretch) empty() bool { return len(s.days)+len(s.large) == 0 }

func (s *stretch) full() bool {
	if s.until != 0 {
		return s.to >= s.until
	}
	return len(s.days) >= mostDays || len(s.large) >= mostLarge || s.empty() && s.passed >= mostPassed
}

// take notes a Change. What stands behind the end of a stretch that was begun before is the next one's, also where the feed of
// a county that came back from a backup has nothing at that end any more.
func (s *stretch) take(at protocol.Cursor, c *protocol.Change) {
	if s.until != 0 && at > s.until {
		s.to = s.until
		return
	}
	s.to = at
	s.passed++
	if large(c) {
		s.large = append(s.large, Raised{Export, c.Actor.ID, int(c.Count), c.HLC.Time()})
	}
	e, says := entryOf(c)
	if !says {
		return
	}
	person := cmp.Or(c.Subject, c.Actor.ID)
	ref := dayRef(person, e.First)
	n, there := s.at[ref]
	if !there {
		if s.at == nil {
			s.at = map[protocol.Ref]int{}
		}
		n, s.at[ref] = len(s.days), len(s.days)
		s.days = append(s.days, Day{Person: person, On: care.StartOfDay(e.First)})
	}
	s.days[n].add(e)
}

// piece is what one Change may be asked to note, behind the days that stand already. What was very large comes first.
func (s *stretch) piece(done int) Noted {
	n := Noted{After: s.after, To: s.to, Done: done, Days: s.days[min(done, len(s.days)):]}
	if done == 0 {
		n.Large = s.large
	}
	fit, entries := 0, 0
	for fit < len(n.Days) && fit < mostNoted-len(n.Large) {
		if entries += len(n.Days[fit].Entries); fit > 0 && entries > mostSent {
			break
		}
		fit++
	}
	n.Days = n.Days[:fit]
	n.Last = done+fit >= len(s.days)
	return n
}
