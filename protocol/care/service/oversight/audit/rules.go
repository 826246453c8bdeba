package audit

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
)

// Rule is why an alert was raised.
type Rule string

// The rules. The figures are ours: a doctor sees some six people an hour, a desk that looks for
// somebody some thirty.
const (
	Bulk    Rule = "bulk"    // more than mostAnHour people in an hour
	Night   Rule = "night"   // a look from the county between 23:00 and 5:00, without an emergency
	Watched Rule = "watched" // a person of whom each look is asked about
	Export  Rule = "export"  // more than mostAtOnce records at once

	mostAnHour = 60
	mostAtOnce = 500
)

var ruleWords = map[Rule]string{Export: "一次查看了很多条记录", Bulk: "一小时内查看了很多人", Night: "深夜查看", Watched: "查看了重点关注的人"}

// Alert is one look, or many, that somebody has to explain. A reviewer says whether they did.
type Alert struct {
	Rule     Rule          `json:"rule"`
	Actor    care.ID       `json:"actor"`
	People   int           `json:"people"`
	At       time.Time     `json:"at"`
	State    string        `json:"state"` // open, reviewed
	Verdict  string        `json:"verdict,omitempty"`
	Note     string        `json:"note,omitempty"`
	Reviewer care.ID       `json:"reviewer,omitempty"`
	Rest     protocol.Rest `json:",unknown"`
}

var (
	AlertKind = care.Declare[Alert](KindAlert, protocol.ClassInternal, protocol.RetainAudit,
		care.Kind{Edits: care.EditedWhole, Decider: care.Supervisor})
	AlertsByState = AlertKind.Index(protocol.Index{Name: "state", Fields: []string{"state"}, Time: "at"})
)

// Watch marks a person.
type Watch struct {
	Person care.ID       `json:"person"`
	On     bool          `json:"on"`
	Why    string        `json:"why,omitempty"`
	By     care.ID       `json:"by"`
	At     time.Time     `json:"at"`
	Rest   protocol.Rest `json:",unknown"`
}

var WatchKind = care.Declare[Watch](KindWatch, protocol.ClassPersonal, protocol.RetainAudit,
	care.Kind{Subject: "person", Edits: care.EditedWhole, Decider: care.Supervisor})

// watchOf is the latest decision on any of a person's linked records.
func watchOf(r protocol.Reader, person care.ID) (latest Watch, err error) {
	all, err := care.ReadLinked(r, WatchKind, person)
	for _, f := range all {
		if !f.Value.At.Before(latest.At) {
			latest = f.Value
		}
	}
	return latest, err
}

// large tells a look of staff at very many records.
func large(c *protocol.Change) bool {
	return c.Outcome == protocol.Seen && c.Count > mostAtOnce && slices.Contains(care.Staff, c.Actor.Role)
}

// judge looks through a page that was just written.
func judge() care.Reaction {
	return care.Reaction{Name: "audit-rules", Place: care.InCounty, On: []protocol.ActionName{"audit.note"},
		Do: func(r protocol.Reader, c protocol.Change) (out []care.Request, err error) {
			asked, known := map[string]bool{}, bulkAlerts{}
			for _, w := range c.Writes {
				if w.Ref.Kind != KindDay {
					continue
				}
				var d Day
				if err := w.Decode(&d); err != nil {
					return nil, err
				}
				found, err := d.findings(r, known)
				if err != nil {
					return nil, err
				}
				for _, f := range found { // one alert for each rule, person who looked, and hour
					key := fmt.Sprintf("audit:%s:%s:%s", f.Rule, f.Actor, f.At.In(care.Zone).Format("06010215"))
					if asked[key] {
						continue
					}
					asked[key] = true
					done, err := alerted(r, f.Rule, f.Actor, f.At)
					if err != nil {
						return nil, err
					}
					if done {
						continue
					}
					in, err := protocol.Encode(&f)
					if err != nil {
						return nil, err
					}
					out = append(out, care.Request{Actor: care.Machine("audit"), Name: "audit.alert", Input: in, Key: key})
				}
			}
			return out, nil
		}}
}

// findings judges each read by its own time, since a station that was offline reports it days later.
func (d *Day) findings(r protocol.Reader, known bulkAlerts) (out []Raised, err error) {
	watched, err := watchOf(r, d.Person)
	if err != nil {
		return nil, err
	}
	for i := range d.Entries {
		e := &d.Entries[i]
		if !e.opensRecords() {
			continue
		}
		if watched.On && watched.At.Sub(e.Last) <= time.Hour {
			out = append(out, Raised{Watched, e.Actor, 1, e.Last})
		}
		if e.nightly() {
			out = append(out, Raised{Night, e.Actor, 1, e.Last})
		}
		bulk, err := known.of(r, e.Actor, e.Last)
		if err != nil {
			return nil, err
		}
		if bulk != nil {
			out = append(out, *bulk)
		}
	}
	return out, nil
}

// nightly: a village doctor is called at night; who works in the county's offices is not.
func (e *Entry) nightly() bool {
	h := e.Last.In(care.Zone).Hour()
	return (h >= 23 || h < 5) && e.Role != care.Doctor && e.Purpose != care.ForEmergency
}

// bulkAlerts holds, for each member of staff and hour that a piece names, the bulk alert that is due, or nil.
type bulkAlerts map[actorHour]*Raised

type actorHour struct {
	actor care.ID
	hour  int64 // Unix time of its start
}

func (k bulkAlerts) of(r protocol.Reader, actor care.ID, read time.Time) (*Raised, error) {
	hour := read.Truncate(time.Hour)
	key := actorHour{actor, hour.Unix()}
	if due, known := k[key]; known {
		return due, nil
	}
	k[key] = nil
	// A pharmacist sees thousands of people a day. Counting them for each piece would hold up every other reaction.
	done, err := alerted(r, Bulk, actor, hour)
	if err != nil {
		return nil, err
	}
	if done {
		return nil, nil
	}
	n, at, err := many(r, actor, hour)
	if err != nil {
		return nil, err
	}
	if n > mostAnHour {
		k[key] = &Raised{Bulk, actor, n, at}
	}
	return k[key], nil
}

// alerted reports whether the one alert of a rule, actor and hour has been raised.
func alerted(r protocol.Reader, rule Rule, actor care.ID, at time.Time) (bool, error) {
	hour := at.Truncate(time.Hour)
	isTheirs := func(a care.Found[Alert]) bool { return a.Value.Rule == rule && a.Value.Actor == actor }
	for _, state := range []string{"open", "reviewed"} {
		q := AlertsByState.Where(state).Since(hour).Before(hour.Add(time.Hour))
		alerts, err := care.All(r, AlertKind, q)
		if err != nil {
			return false, err
		}
		if slices.ContainsFunc(alerts, isTheirs) {
			return true, nil
		}
	}
	return false, nil
}

type look struct {
	person care.ID
	at     time.Time
}

// many counts the people whom somebody read in 60 minutes, for the last such window that overlaps the hour and holds too
// many. The order in which days are written does not matter: the last piece is judged with all of them on record.
func many(r protocol.Reader, actor care.ID, hour time.Time) (most int, at time.Time, err error) {
	all, err := looksOf(r, actor, hour.Add(-time.Hour), hour.Add(2*time.Hour))
	if err != nil {
		return 0, at, err
	}
	within, from := map[care.ID]int{}, 0
	for _, l := range all {
		for within[l.person]++; l.at.Sub(all[from].at) >= time.Hour; from++ {
			if within[all[from].person]--; within[all[from].person] == 0 {
				delete(within, all[from].person)
			}
		}
		if len(within) > mostAnHour && !l.at.Before(hour) {
			most, at = len(within), l.at
		}
	}
	return most, at, nil
}

func looksOf(r protocol.Reader, actor care.ID, from, to time.Time) (out []look, err error) {
	q := DaysByActor.For(actor).Since(care.StartOfDay(from)).Before(to)
	days, err := care.All(r, DayKind, q)
	for _, d := range days {
		for _, e := range d.Value.Entries {
			if e.Actor == actor && e.opensRecords() && e.Last.Before(to) {
				out = append(out, look{d.Value.Person, e.Last})
			}
		}
	}
	sorting.SortFunc(out, func(a, b look) int { return a.at.Compare(b.at) })
	return out, err
}

// Raised is the input of audit.alert.
type Raised struct {
	Rule   Rule      `json:"rule"`
	Actor  care.ID   `json:"actor"`
	People int       `json:"people"`
	At     time.Time `json:"at"`
}

func alert() care.Action {
	return care.Do(act("audit.alert", "异常查阅提醒", care.System), raise)
}

func raise(d *care.Deed, in Raised) error {
	return care.Put(d, AlertKind, d.NewID(), &Alert{Rule: in.Rule, Actor: in.Actor, People: in.People, At: in.At, State: "open"})
}

// Verdict is the input of audit.review.
type Verdict struct {
	Alert   care.ID `json:"alert"`
	Verdict string  `json:"verdict"` // care.Justified, care.Unjustified
	Note    string  `json:"note"`
}

// Check implements care.Checked.
func (in Verdict) Check() error {
	if in.Verdict != care.Justified && in.Verdict != care.Unjustified {
		return protocol.Refuse("verdict-missing", "请选择是否合理").OnField("verdict")
	}
	if len([]rune(strings.TrimSpace(in.Note))) < 2 {
		return protocol.Refuse("note-missing", "请写明问到了什么").OnField("note")
	}
	return nil
}

// review says what came of asking. Nobody reviews themself.
func review() care.Action {
	return care.Do(act("audit.review", "核查异常查阅", care.Supervisor, care.Security), func(d *care.Deed, in Verdict) error {
		a, _, err := care.Read(d, AlertKind, in.Alert)
		switch {
		case errors.Is(err, protocol.ErrNotFound):
			return protocol.Refuse("no-alert", "没有这条提醒").Offer("/audit")
		case err != nil:
			return err
		case a.State != "open":
			return protocol.Refuse("reviewed-already", "这条提醒已经核查过")
		case a.Actor == d.Actor.ID:
			return protocol.Refuse("own-alert", "不能核查自己，请另一位来做")
		}
		a.State, a.Verdict, a.Note, a.Reviewer = "reviewed", in.Verdict, strings.TrimSpace(in.Note), d.Actor.ID
		return care.Put(d, AlertKind, in.Alert, &a)
	})
}

// Marking is the input of audit.watch.
type Marking struct {
	Person care.ID `json:"person"`
	On     bool    `json:"on,omitzero"`
	Why    string  `json:"why,omitempty"`
}

// Subject implements care.Subjected.
func (in Marking) Subject() protocol.ID { return in.Person }

// watch marks somebody whose neighbours, colleagues or the press may be curious.
func watch() care.Action {
	return care.Do(act("audit.watch", "重点关注一位居民的查看记录", care.Supervisor), func(d *care.Deed, in Marking) error {
		if in.On && len([]rune(strings.TrimSpace(in.Why))) < 2 {
			return protocol.Refuse("reason-missing", "请写明原因").OnField("why")
		}
		return care.Put(d, WatchKind, in.Person, &Watch{Person: in.Person, On: in.On, Why: strings.TrimSpace(in.Why), By: d.Actor.ID, At: d.Now()})
	})
}
