package dashboard

import (
	"cmp"
	"errors"
	"maps"
	"math/bits"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
)

const monthLayout = "2006-01"

// firstYear tells a date from a missing one, or from that of a clock that was never set.
const firstYear = 2001

func monthOf(t time.Time) string { return t.In(care.Zone).Format(monthLayout) }

// tally is a sum of Facts.
type tally struct {
	Topic   Topic `json:"topic"`
	Count   int64 `json:"count,omitzero"`
	Open    int64 `json:"open,omitzero"`
	Success int64 `json:"success,omitzero"`
	Waits   int64 `json:"waits,omitzero"`
	Seconds int64 `json:"seconds,omitzero"` // of all waits
	Fen     int64 `json:"fen,omitzero"`
}

func (t *tally) add(u tally, sign int64) {
	t.Count += sign * u.Count
	t.Open += sign * u.Open
	t.Success += sign * u.Success
	t.Waits += sign * u.Waits
	t.Seconds += sign * u.Seconds
	t.Fen += sign * u.Fen
}

// total is one month of one site, or of all sites. The zero value means no data.
type total struct {
	Month   string        `json:"month"`
	Tallies []tally       `json:"tallies,omitempty"`
	Days    uint32        `json:"days,omitzero"`   // of a station: bit n-1 is set if it made a Change on day n
	Late    uint32        `json:"late,omitzero"`   // likewise, if one of them arrived late
	Unsure  uint32        `json:"unsure,omitzero"` // likewise, if nobody can tell whether one did
	Active  int           `json:"activeDays,omitzero"`
	Delayed int           `json:"delayedDays,omitzero"`
	Undated int           `json:"undatedDays,omitzero"` // unsure, and not late
	Rest    protocol.Rest `json:",unknown"`
}

// Two counts do not merge by field.
var (
	totalKind = care.Declare[total](kindTotal, protocol.ClassInternal, protocol.RetainClinical,
		care.Kind{Edits: care.EditedWhole, Decider: care.Supervisor})
	totalsByMonth = totalKind.Index(protocol.Index{Name: "month", Fields: []string{"month"}})
)

// totalID names a total. The empty site is the sum of all.
func totalID(month string, site protocol.Site) care.ID {
	return care.ID(month + "." + string(site))
}

func (t *total) sum(topics ...Topic) (sum tally) {
	for _, u := range t.Tallies {
		if slices.Contains(topics, u.Topic) {
			sum.add(u, 1)
		}
	}
	return sum
}

// entry is what a record has added to the totals, so that counting it again replaces that. Its ID is a keyed hash of
// the record's, and it names no person.
type entry struct {
	Month string        `json:"month"`
	Site  protocol.Site `json:"site"`
	Tally tally         `json:"tally"`
	More  []tally       `json:"more,omitempty"` // of a visit's prescribing, or Fact.More
	Rest  protocol.Rest `json:",unknown"`
}

// An entry has the longest retention of any source: without it, a record would be counted again.
var entryKind = care.Declare[entry](kindEntry, protocol.ClassInternal, protocol.RetainClinical,
	care.Kind{Edits: care.EditedWhole, Decider: care.Supervisor})

func entryOf(source Source, revisions []protocol.Head, now time.Time) entry {
	f, err := source(revisions)
	if err == nil && f.Topic == "" {
		return entry{}
	}
	origin := revisions[0].Site
	f.Site = cmp.Or(f.Site, origin)
	if err != nil || f.At.Year() < firstYear || !f.Site.Valid() {
		f = Fact{Topic: Unreadable, Site: origin, At: now}
	}
	e := entry{Month: monthOf(f.At), Site: f.Site, Tally: f.tally()}
	for i := range f.More {
		e.More = append(e.More, f.More[i].tally())
	}
	return e
}

// update changes entries and their totals in one Change.
type update struct {
	tx      protocol.Tx
	totals  map[care.ID]*total
	entries int
}

// full leaves room for a record that moves (four entries and ten totals), and for the checkpoint.
func (u *update) full() bool { return u.entries+len(u.totals)+24 > protocol.MaxWrites }

// edit gives a site's total and that of all sites, to be changed.
func (u *update) edit(month string, site protocol.Site) (both [2]*total, err error) {
	for i, id := range []care.ID{totalID(month, site), totalID(month, "")} {
		if u.totals[id] == nil {
			t, err := care.ReadOrNone(u.tx, totalKind, id)
			if err != nil {
				return both, err
			}
			t.Month, u.totals[id] = month, &t
		}
		both[i] = u.totals[id]
	}
	return both, nil
}

func (u *update) add(e *entry, sign int64) error {
	if e.Month == "" {
		return nil
	}
	both, err := u.edit(e.Month, e.Site)
	if err != nil {
		return err
	}
	for _, t := range both {
		for _, part := range append([]tally{e.Tally}, e.More...) {
			i := slices.IndexFunc(t.Tallies, func(x tally) bool { return x.Topic == part.Topic })
			if i < 0 {
				i, t.Tallies = len(t.Tallies), append(t.Tallies, tally{Topic: part.Topic})
			}
			t.Tallies[i].add(part, sign)
		}
	}
	return nil
}

// recount is idempotent. A record that was destroyed stays as it was counted.
func (u *update) recount(ref protocol.Ref, source Source) error {
	revisions, err := u.tx.History(ref)
	if err != nil && !errors.Is(err, protocol.ErrNotFound) {
		return err
	}
	if revisions = slices.DeleteFunc(revisions, func(h protocol.Head) bool { return h.Value == nil }); len(revisions) == 0 {
		return nil
	}
	next := entryOf(source, revisions, u.tx.Now())
	t, err := care.ReadOrNone(u.tx, care.RetractionKind, care.RetractionRef(ref).ID)
	if err != nil {
		return err
	}
	if t.About == ref && !t.Stays {
		next = entry{}
	}
	return u.replace(entryID(u.tx, ref.String()), &next)
}

func entryID(r protocol.Reader, of string) care.ID {
	return r.PersonID(string(kindEntry), of)
}

// replace stores an entry, and moves the totals from what it held before.
func (u *update) replace(id care.ID, next *entry) error {
	old, err := care.ReadOrNone(u.tx, entryKind, id)
	if err != nil {
		return err
	}
	if old.Month == next.Month && old.Site == next.Site && old.Tally == next.Tally && slices.Equal(old.More, next.More) {
		return nil
	}
	u.entries++
	if err := care.Put(u.tx, entryKind, id, next); err != nil {
		return err
	}
	if err := u.add(&old, -1); err != nil {
		return err
	}
	return u.add(next, 1)
}

// stationDay says that a station made a Change on a day.
type stationDay struct {
	site   protocol.Site
	month  string
	day    int
	late   bool
	unsure bool
}

// markDay is idempotent.
func (u *update) markDay(d stationDay) error {
	both, err := u.edit(d.month, d.site)
	if err != nil {
		return err
	}
	station, all := both[0], both[1]
	station.Days |= 1 << (d.day - 1)
	if d.late {
		station.Late |= 1 << (d.day - 1)
	}
	if d.unsure {
		station.Unsure |= 1 << (d.day - 1)
	}
	undated := bits.OnesCount32(station.Unsure &^ station.Late)
	all.Undated += undated - station.Undated
	active, delayed := bits.OnesCount32(station.Days), bits.OnesCount32(station.Late)
	all.Active += active - station.Active
	all.Delayed += delayed - station.Delayed
	station.Active, station.Delayed, station.Undated = active, delayed, undated
	return nil
}

func (u *update) writeTotals() error {
	for _, id := range sorting.Sorted(maps.Keys(u.totals)) {
		if err := care.Put(u.tx, totalKind, id, u.totals[id]); err != nil {
			return err
		}
	}
	return nil
}
