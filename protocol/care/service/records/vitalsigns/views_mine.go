package vitalsigns

import (
	"cmp"
	"errors"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/screen"
)

type observationInput struct {
	Observation care.ID `json:"observation"`
}

// resultFor reads an observation, its receipt and its trend for whoever may see
// it, and puts it on record.
func resultFor(l *care.Look, id care.ID) (Result, error) {
	o, rec, err := find(l, id)
	if err != nil {
		return Result{}, err
	}
	if err := l.Own(o.Person); err != nil {
		return Result{}, err
	}
	level, err := care.LevelOf(l, &rec)
	if err != nil {
		return Result{}, err
	}
	r, err := interpret(l, id, &o, level)
	if err != nil {
		return r, err
	}
	r.Trends, err = trendsFor(l, past{id, o, rec}, r.What)
	r.Printable = l.Site() != protocol.County && r.Name != "" && !r.Withdrawn
	l.Saw(o.Person, 1)
	return r, err
}

// interpret is result with the person's own questions, advice and target.
func interpret(l *care.Look, id care.ID, o *observation.Observation, level protocol.Level) (Result, error) {
	r := result(id, o, level)
	p, err := personOf(l, o.Person)
	if err != nil {
		return r, err
	}
	r.Questions = questionsOf(o, p, l.Now())
	if p == nil {
		return r, nil
	}
	r.adviseFor(p, o)
	if !r.hasTargetRule(p, o) {
		return r, nil
	}
	targets, err := targetsOf(l, o)
	r.applyTargets(new(*o), targets)
	return r, err
}

// byTarget is the result of the newest reading, or zero unless the patient's target for w judges it.
func byTarget(l *care.Look, w observation.What, readings []past) (Result, error) {
	newest := &readings[len(readings)-1]
	r, err := interpret(l, newest.ID, &newest.Obs, protocol.SavedHere)
	if r.What != w || r.Target == "" {
		return Result{}, err
	}
	return r, err
}

// one is the page of one result; urgentPage the same where it alarms.
func one(name protocol.ActionName) care.View {
	return care.Show(care.View{Name: name, Roles: []care.Role{care.Resident}, Purpose: care.ForCare, Errand: care.ErrandResults, Personal: true},
		func(l *care.Look, in observationInput) (Result, error) { return resultFor(l, in.Observation) })
}

// Mine is what a person had measured: the latest of each thing.
type Mine struct {
	Latest    []Latest
	Page      int
	MayReport bool     // home readings
	Home      []Latest // the last self-reported ones
}

// Latest is one line of Mine.
type Latest struct {
	What               observation.What
	Name, Figure, Unit string
	Icon               string
	At                 time.Time
	Mark               screen.Mark
	Href               string
}

// Lines is one screenful of Mine.
type Lines struct {
	Items []Latest
	Pager screen.Pager
}

// Shown is one screenful.
func (m Mine) Shown(most int) Lines {
	items, pager := screen.Window(m.Latest, most, m.Page, func(page int) string { return "/exam/mine?page=" + itoa(page) })
	return Lines{items, pager}
}

func mine() care.View {
	return care.Show(care.View{Name: "exam.mine", Roles: []care.Role{care.Resident}, Purpose: care.ForCare, Errand: care.ErrandResults, Personal: true},
		func(l *care.Look, in menuInput) (Mine, error) {
			m := Mine{Page: in.Page, MayReport: l.MayOpen("/exam/home/pressure")}
			for _, w := range Whats() {
				readings, err := series(l, care.Self(l.Actor), w, time.Time{})
				if err != nil {
					return m, err
				}
				line, ok := latest(w, readings)
				if !ok {
					continue
				}
				r, err := byTarget(l, w, readings)
				if err != nil {
					return m, err
				}
				line.Mark = cmp.Or(r.Mark, line.Mark)
				m.Latest = append(m.Latest, line)
			}
			var err error
			if m.MayReport {
				m.Home, err = latestAtHome(l, care.Self(l.Actor))
			}
			l.Saw(care.Self(l.Actor), len(m.Latest)+len(m.Home))
			return m, err
		})
}

// latest is the newest reading of a thing that can be believed.
func latest(w observation.What, readings []past) (Latest, bool) {
	for i := len(readings) - 1; i >= 0; i-- {
		o := &readings[i].Obs
		figure, unit := figureOf(o, w)
		if figure == "" {
			continue
		}
		flag, quality, _ := summaryOf(o, w)
		return Latest{w, w.Name(), figure, unit, w.Icon(), o.ObservedAt, markOf(w, flag, quality), "/exam/mine/" + string(w)}, true
	}
	return Latest{}, false
}

// History is one thing over time.
type History struct {
	What    observation.What
	Name    string
	Trend   *screen.Trend // nil without readings
	Average string
	Over    int // how many readings went into Average
	Unit    string
	Newest  string // the page about the newest reading: what it means, and what to do
	Again   string // empty: the terminal cannot measure it
	Target  string // see Result.Target
	Meal    string // see Result.Meal
}

// PageTitle names what was measured.
func (h History) PageTitle() string { return h.Name }

// pathOf is the page about a reading.
func pathOf(r past) string {
	if len(r.Obs.Alarms) > 0 {
		return "/exam/urgent/" + string(r.ID)
	}
	return "/exam/result/" + string(r.ID)
}

func history() care.View {
	return care.Show(care.View{Name: "exam.history", Roles: []care.Role{care.Resident}, Purpose: care.ForCare, Errand: care.ErrandResults, Personal: true},
		func(l *care.Look, in whatInput) (History, error) {
			h := History{What: in.What, Name: in.What.Name()}
			here, err := offered(l, l.Actor.Terminal)
			if err != nil {
				return h, err
			}
			if slices.Contains(here, in.What) {
				h.Again = "/exam/measure/" + string(in.What)
			}
			readings, err := series(l, care.Self(l.Actor), in.What, time.Time{})
			if err != nil {
				return h, err
			}
			t, err := trendFor(l, in.What, readings)
			if err != nil {
				return h, err
			}
			if len(t.Series) > 0 {
				h.Trend, h.Unit = &t, t.Unit
				h.Average, h.Over = average(in.What, readings)
				h.Newest = pathOf(readings[len(readings)-1])
				r, err := byTarget(l, in.What, readings)
				if err != nil {
					return h, err
				}
				h.Target, h.Meal = r.Target, r.Meal
			}
			l.Saw(care.Self(l.Actor), len(readings))
			return h, nil
		})
}

// gone turns "not found" into words.
func gone(err error) error {
	if errors.Is(err, protocol.ErrNotFound) {
		return protocol.Refuse("no-session", "这次测量已经结束").Offer("/exam")
	}
	return err
}
