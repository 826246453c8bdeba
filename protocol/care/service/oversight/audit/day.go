package audit

import (
	"cmp"
	"errors"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
)

// Kinds of this service.
const (
	KindDay   protocol.Kind = "audit-day"
	KindAlert protocol.Kind = "audit-alert"
	KindWatch protocol.Kind = "audit-watch" // each look at this person is asked about
)

// Day is who had to do with one person's records on one day. ID: person "." yyyymmdd.
type Day struct {
	Person  care.ID       `json:"person"`
	On      time.Time     `json:"on"` // midnight
	Entries []Entry       `json:"entries"`
	Actors  []care.ID     `json:"actors"`
	More    int           `json:"more,omitzero"` // what did not fit; the journal has it
	Rest    protocol.Rest `json:",unknown"`
}

var (
	DayKind = care.Declare[Day](KindDay, protocol.ClassPersonal, protocol.RetainAudit,
		care.Kind{Edits: care.EditedWhole, Decider: care.Supervisor})
	DaysByPerson = DayKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "on"})
	DaysByActor  = DayKind.Index(protocol.Index{Name: "actor", Fields: []string{"actors[]"}, Time: "on"})
)

// Entry is one thing that somebody did, as often as they did it.
type Entry struct {
	Actor   care.ID             `json:"actor"`
	Role    care.Role           `json:"role"`
	Site    protocol.Site       `json:"site"`
	Action  protocol.ActionName `json:"action"`
	How     string              `json:"how"` // done, seen, refused
	Purpose protocol.Purpose    `json:"purpose"`
	Times   int                 `json:"times"`
	First   time.Time           `json:"first"`
	Last    time.Time           `json:"last"`
	// Listed is the most people or records that a list showed at once. A list names nobody, so its entry is in a day
	// whose Person is the actor.
	Listed int `json:"listed,omitzero"`
}

// mostEntries keeps a day within one value.
const mostEntries = 200

func dayRef(person care.ID, at time.Time) protocol.Ref {
	return DayKind.Ref(person + care.ID(at.In(care.Zone).Format(".20060102")))
}

// appSignIn gives a host app the link that signs a resident in. Its actor is a care.AppActor.
const appSignIn protocol.ActionName = "identity.hand-over-app"

// actorLabel names the member of staff or the host app.
func (e *Entry) actorLabel(r protocol.Reader) string {
	if e.Action != appSignIn {
		return care.StaffLabel(r, e.Actor)
	}
	return care.AppIssuer(e.Actor)
}

// entryOf is what a Change says of a person or a list; false when it says nothing: it is about nobody, the
// person's own, or the system's.
func entryOf(c *protocol.Change) (Entry, bool) {
	listed := 0
	if c.Subject == "" && c.Outcome == protocol.Seen {
		listed = int(c.Count)
	}
	aboutNobody := c.Subject == "" && listed == 0 && !isExport(c.Action)
	bySystem := c.Actor.Role == care.System && c.Action != care.OutsideAsks && c.Action != appSignIn
	if aboutNobody || bySystem || c.Actor.Role == care.Resident || c.Actor.Role == care.Visitor || c.Actor.ID == "" {
		return Entry{}, false
	}
	how := map[protocol.Outcome]string{protocol.Done: "done", protocol.Seen: "seen", protocol.Refused: "refused"}[c.Outcome]
	at := c.HLC.Time()
	return Entry{c.Actor.ID, c.Actor.Role, c.Site, c.Action, how, c.Purpose, 1, at, at, listed}, true
}

// opensRecords reports a read that the alert rules judge. A list on the screen is none: a home page stays open all night.
func (e *Entry) opensRecords() bool { return e.How == "seen" && (e.Listed == 0 || isExport(e.Action)) }

// add counts an entry with those of its sort.
func (d *Day) add(e Entry) {
	for i := range d.Entries {
		was := &d.Entries[i]
		if was.Actor == e.Actor && was.Role == e.Role && was.Site == e.Site && was.Action == e.Action && was.How == e.How && was.Purpose == e.Purpose {
			was.Times, was.Listed = was.Times+e.Times, max(was.Listed, e.Listed)
			if e.First.Before(was.First) {
				was.First = e.First
			}
			if e.Last.After(was.Last) {
				was.Last = e.Last
			}
			return
		}
	}
	if len(d.Entries) >= mostEntries {
		d.More += e.Times
		return
	}
	d.Entries = append(d.Entries, e)
	if !slices.Contains(d.Actors, e.Actor) {
		d.Actors = append(d.Actors, e.Actor)
	}
}

// Noted is the input of audit.note: what lies between two places in the county's feed, or a piece of that.
type Noted struct {
	After protocol.Cursor `json:"after"`
	To    protocol.Cursor `json:"to"`
	Done  int             `json:"done,omitzero"` // how many days of it stand already
	Last  bool            `json:"last,omitzero"` // nothing of it is missing after this
	Days  []Day           `json:"days"`
	Large []Raised        `json:"large,omitempty"` // looks at very many records at once
}

const (
	// mostNoted is how many days and alerts fit one Change, with the keeper's place.
	mostNoted = protocol.MaxWrites - 4
	// mostSent is how many entries of several days are sent at once, which fit a value; a single day may have more (mostEntries).
	mostSent = 120
	// mostWritten bounds in bytes what one Change writes, up to the last of its days: they have what was noted before, too.
	mostWritten = protocol.MaxChangeBytes / 2
)

const placeID care.ID = "county.audit"

func act(name protocol.ActionName, title string, roles ...care.Role) care.Action {
	return care.Action{Name: name, Title: title, Roles: roles, Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.InCounty}
}

// note writes days and the keeper's place in one Change: nothing is counted twice, wherever the keeper is stopped. Where days have grown so long
// that not all fit, the place says how many stand.
func note() care.Action {
	return care.Do(act("audit.note", "记录查阅和操作", care.System), func(d *care.Deed, in Noted) error {
		at, err := place(d)
		if err != nil {
			return err
		}
		if at.Cursor != in.After || at.Done != in.Done || at.Until != 0 && at.Until != in.To {
			return protocol.Refuse("done-already", "已经有了")
		}
		written, stand := 0, 0
		for ; stand < len(in.Days) && written < mostWritten; stand++ {
			n, err := merge(d, &in.Days[stand])
			if err != nil {
				return err
			}
			written += n
		}
		for _, l := range in.Large {
			if err := raise(d, l); err != nil {
				return err
			}
		}
		next := care.Progress{Follower: "county.audit", Cursor: in.To, At: d.Now()}
		if !in.Last || stand < len(in.Days) {
			next.Cursor, next.Until, next.Done = in.After, in.To, in.Done+stand
		}
		return care.Put(d, care.CursorKind, placeID, &next)
	})
}

func place(r protocol.Reader) (care.Progress, error) {
	return care.ReadOrNone(r, care.CursorKind, placeID)
}

// merge gives how many bytes the day has now.
func merge(d *care.Deed, more *Day) (size int, err error) {
	ref := dayRef(more.Person, more.On)
	day, _, err := care.Read(d, DayKind, ref.ID)
	if errors.Is(err, protocol.ErrNotFound) {
		day, err = Day{Person: more.Person, On: more.On}, nil
	}
	if err != nil {
		return 0, err
	}
	for _, e := range more.Entries {
		day.add(e)
	}
	sorting.SortFunc(day.Entries, func(a, b Entry) int { return cmp.Or(a.First.Compare(b.First), cmp.Compare(a.Action, b.Action)) })
	v, err := protocol.Encode(&day)
	if err != nil {
		return 0, err
	}
	_, err = d.Put(protocol.Draft{Ref: ref, Subject: more.Person, Value: v})
	return len(v), err
}
