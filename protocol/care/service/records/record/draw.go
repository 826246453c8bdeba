package record

import (
	"cmp"
	"fmt"
	"maps"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sorting"
)

// Quality of notes. Each week a share of every doctor's notes is drawn, a doctor of another place judges them by a short list,
// without names, and what is missing goes back to who wrote the note, until a day.
//
// The lot is the county's: a keyed digest of the note's number, so that nobody who writes one can tell whether it will be read, and
// whoever has the key can draw again and see that nobody chose.

// Kinds of the drawing.
const (
	KindDraw   protocol.Kind = "note-draw"
	KindReview protocol.Kind = "note-review"
)

const (
	oneIn    = 20 // notes
	mostLots = 5  // of one doctor and week: a colleague reads them beside their own work
	week     = 7 * 24 * time.Hour
)

// Draw says how many notes a doctor wrote in a week, and how many of them were drawn. One without a doctor says that the week is done.
type Draw struct {
	By    care.ID       `json:"by,omitempty"`
	Week  string        `json:"week"` // its Monday
	Notes int           `json:"notes,omitzero"`
	Drawn int           `json:"drawn,omitzero"`
	At    time.Time     `json:"at"`
	Rest  protocol.Rest `json:",unknown"`
}

var (
	DrawKind = care.Declare[Draw](KindDraw, protocol.ClassInternal, protocol.RetainOperational,
		care.Kind{Decider: care.Supervisor})
	AllDraws = DrawKind.Index(protocol.Index{Name: "all", Time: "at"})
)

func drawRef(monday string, by care.ID) protocol.Ref {
	return DrawKind.Ref(care.ID(monday) + "." + cmp.Or(by, "all"))
}

// drawnWeeks are those whose notes are all here, since a station may be without a line for seven days, and that a county which stood
// still for a while may have missed.
func drawnWeeks(now time.Time) (mondays []time.Time) {
	today := care.StartOfDay(now)
	monday := today.AddDate(0, 0, -int(today.Weekday()+6)%7)
	for back := 5; back >= 2; back-- {
		mondays = append(mondays, monday.AddDate(0, 0, -7*back))
	}
	return mondays
}

// Lots is the input of record.draw.
type Lots struct {
	By    care.ID   `json:"by,omitempty"`
	Week  string    `json:"week"`
	Notes int       `json:"notes,omitzero"`
	Drawn []care.ID `json:"drawn,omitempty"`
}

// chores are the county's: to draw, and to say what is late.
func chores(r protocol.Reader) ([]care.Request, error) {
	if r.Site() != protocol.County {
		return nil, nil
	}
	out, err := lateReviews(r)
	if err != nil {
		return nil, err
	}
	for _, monday := range drawnWeeks(r.Now()) {
		name := monday.Format(time.DateOnly)
		if done, err := care.Exists(r, drawRef(name, "")); err != nil {
			return nil, err
		} else if done {
			continue
		}
		lots, err := drawLots(r, monday)
		if err != nil {
			return nil, err
		}
		if len(lots) == 0 {
			lots = []Lots{{}} // nobody's are left: the week is done
		}
		for _, in := range lots {
			in.Week = name
			out = append(out, ask("record.draw", &in))
		}
	}
	return out, nil
}

// drawLots is for each doctor of a week whose were not drawn yet.
func drawLots(r protocol.Reader, monday time.Time) (out []Lots, err error) {
	wrote, drawable, lowest := map[care.ID]int{}, map[care.ID]int{}, map[care.ID][]lot{}
	for f, err := range care.Each(r, chart.VisitNoteKind, chart.AllVisitNotes.Since(monday).Before(monday.Add(week))) {
		if err != nil {
			return nil, err
		}
		by := f.Value.By
		wrote[by]++
		if !care.Locked(&f.Record) { // what is specially protected is read by who treats the person
			drawable[by]++
			lots := append(lowest[by], lot{r.PersonID("lot", string(f.Ref.ID)), f.Ref.ID})
			sorting.SortFunc(lots, func(a, b lot) int { return cmp.Compare(a.digest, b.digest) })
			lowest[by] = lots[:min(len(lots), mostLots)]
		}
	}
	for _, by := range sorting.Sorted(maps.Keys(wrote)) {
		if done, err := care.Exists(r, drawRef(monday.Format(time.DateOnly), by)); err != nil {
			return nil, err
		} else if !done {
			out = append(out, Lots{By: by, Notes: wrote[by], Drawn: drawFrom(lowest[by], drawable[by])})
		}
	}
	return out, nil
}

// lot is a note with its keyed digest. The lowest digests are drawn.
type lot struct{ digest, note care.ID }

// drawFrom takes one in twenty of so many notes, and one at least.
func drawFrom(lowest []lot, notes int) (drawn []care.ID) {
	for _, l := range lowest[:min(len(lowest), (notes+oneIn-1)/oneIn)] {
		drawn = append(drawn, l.note)
	}
	return drawn
}

func draw() care.Action {
	return care.Do(care.Action{
		Name: "record.draw", Title: "抽查病历", Roles: []care.Role{care.System}, Purpose: care.ForCare, Lane: protocol.Clinical, Place: care.InCounty,
	}, func(d *care.Deed, in Lots) error {
		if done, err := care.Exists(d, drawRef(in.Week, in.By)); done || err != nil {
			return err
		}
		err := care.Put(d, DrawKind, drawRef(in.Week, in.By).ID, &Draw{By: in.By, Week: in.Week, Notes: in.Notes, Drawn: len(in.Drawn), At: d.Now()})
		for i := 0; i < len(in.Drawn) && err == nil; i++ {
			var n chart.Note
			if n, _, err = find(d, in.Drawn[i]); err == nil {
				err = put(d, in.Drawn[i], &Review{By: n.By, Site: n.Site, Person: n.Person, At: d.Now(), State: Drawn})
			}
		}
		return err
	})
}

// ask has no key: what is asked for here is done once, however often it is asked.
func ask(name protocol.ActionName, in any) care.Request {
	raw, err := protocol.Encode(in)
	if err != nil {
		panic(fmt.Sprintf("input of %s: %v", name, err)) // inputs are our own structs
	}
	return care.Request{Actor: care.Machine("record"), Name: name, Input: raw}
}
