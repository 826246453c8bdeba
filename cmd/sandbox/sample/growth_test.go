package sample

import (
	"bytes"
	"context"
	"fmt"
	"iter"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"xiangyi/cmd/internal/demo"
	"xiangyi/cmd/internal/democlock"
	"xiangyi/cmd/sandbox/county"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/people/signature"
	"xiangyi/protocol/host/menu"
	"xiangyi/replication/store"
)

const (
	longHistory = 10 // days, against one
	// copies is how often a scan yields each record of an earlier day. One small day thus fills every list that has a
	// limit, and only what has none can grow.
	copies = 500
	// perDay allows for one summary of each day, and for what differs between two days.
	perDay = 3
)

// mayGrow lists the readers that cover a fixed period, with the number of earlier days that it includes in the long history.
var mayGrow = map[string]int{
	"desk doctor /prescription/counter":       10, // the station's remainders can be collected for 30 days
	"desk pharmacist /prescription/counter":   10,
	"desk doctor /prescription/stock":         10, // days of supply come from the last 30 days
	"desk pharmacist /prescription/stock":     10,
	"desk doctor /prescription/injections":    2, // a prescription can await its skin test for three days
	"desk nurse /prescription/injections":     2,
	"desk nurse /":                            2,
	"desk doctor /":                           3, // a prescription whose medicine was stopped can be collected for three days
	"portal doctor /":                         3,
	"desk cashier /":                          7, // it lists the further days of a course for a week
	"desk pharmacist /":                       7,
	"portal scheduler /appointment/schedules": 3, // it shows the present week, and the last day is a Thursday
}

func TestDailyWorkReadsNoMoreAfterTenDaysThanAfterOne(t *testing.T) {
	c := openClinic(t)
	var short, long map[readOf]int
	for n := range longHistory + 1 {
		c.playMorning(n)
		switch n {
		case 1:
			short = c.countReads()
		case longHistory:
			long = c.countReads()
		}
		c.runUntil(c.today.Add(day - time.Hour))
	}
	unused := maps.Clone(mayGrow)
	for what, n := range long {
		allowed := func(days int) int { return short[what]*days*3/2 + perDay*longHistory }
		if n > allowed(1) {
			delete(unused, what.reader)
		}
		if n > allowed(max(mayGrow[what.reader], 1)) {
			t.Errorf("%s reads %s: %d after one day, %d after ten", what.reader, what.kind, short[what], n)
		}
	}
	for reader := range unused {
		t.Errorf("%s no longer grows: remove it from mayGrow", reader)
	}
}

// clinic is a history of equal days.
type clinic struct {
	*history
	t            *testing.T
	first, today time.Time
	waiting      map[*station][]*resident // who have not come yet
}

// patientsADay come to each station. Nobody comes twice, so that no patient's own history grows.
const patientsADay = 2

func openClinic(t *testing.T) *clinic {
	identity.CheapSecrets(t)
	sandbox, err := county.Open(county.Options{Dir: t.TempDir()})
	check(t, err)
	t.Cleanup(func() { sandbox.Close() })
	h := &history{ctx: t.Context(), sandbox: sandbox, passwords: map[care.ID]signature.Password{}, rand: rand.New(rand.NewPCG(1, 2))}
	h.services = demo.WithSigningPasswords(h.passwords)
	// The sample licences go by the real date. The first Monday of next month keeps the days within one month.
	now := democlock.Now()
	first := time.Date(now.Year(), now.Month()+1, 1, 0, 0, 0, 0, care.Zone)
	first = first.AddDate(0, 0, (8-int(first.Weekday()))%7)
	h.now, h.end = first.Add(-time.Hour), first.Add(90*day) // the staff's past credentials end 60 days before it
	check(t, h.open())
	t.Cleanup(func() { check(t, h.close()) })
	h.foundCounty()
	h.stockShelves(h.stations...)
	c := &clinic{history: h, t: t, first: first, waiting: map[*station][]*resident{}}
	for n := range len(h.stations) * patientsADay * (longHistory + 1) {
		home := h.stations[n%len(h.stations)]
		h.register(home, fmt.Sprint("示例", surnames[n%len(surnames)]), demo.Checked(fmt.Sprintf("9901011980%02d%02d201", 1+n%12, 1+n/12)), "一组")
		p := h.residents[n]
		p.hypertension, p.diabetes, p.allergies, p.systolic, p.glucose = false, false, "无", 120, 5
		c.waiting[home] = append(c.waiting[home], p)
	}
	h.sync(h.stations...)
	c.bookClinic(0)
	check(t, h.err)
	return c
}

// playMorning plans a day, and plays it until a time at which its visits are over and some work waits.
func (c *clinic) playMorning(n int) {
	c.today = c.first.AddDate(0, 0, n)
	at := func(hour float64, run func()) { c.at(c.today.Add(time.Duration(hour*float64(time.Hour))), run) }
	if n == 0 { // the short history has a weekly audit sample too
		at(7, c.runChores)
	}
	for _, s := range c.stations {
		seen, waits := c.waiting[s][0], c.waiting[s][1]
		c.waiting[s] = c.waiting[s][patientsADay:]
		at(8, func() { c.wholeVisit(seen) })
		at(9, func() { c.consultation(seen, questions[0]) })
		at(9.5, func() { c.laboratoryReport(seen) })
		at(12, func() {
			rx := c.visit(waits, acuteCases[1])
			at(13, func() {
				c.review(waits, rx)
				c.checkout(waits, waits.lastNote)
			})
		})
	}
	if n < longHistory {
		at(10, func() { c.bookClinic(n + 1) })
	}
	// Payment's chore sums one day of the month again each minute. At this one it is the 20th, which no history reaches.
	c.runUntil(c.today.Add(12*time.Hour + 48*time.Minute))
}

// wholeVisit begins on the hour, for which checkout chooses the insurance terminal.
func (c *clinic) wholeVisit(p *resident) {
	c.review(p, c.visit(p, acuteCases[0]))
	c.checkout(p, p.lastNote)
}

// bookClinic has the patients of day n, which is tomorrow, also see a county doctor.
func (c *clinic) bookClinic(n int) {
	all := c.residents
	defer func() { c.residents = all }()
	c.residents = slices.Repeat(all[n*len(all)/(longHistory+1):][:len(c.stations)*patientsADay], population)
	c.pastClinic(0)
}

func (c *clinic) runUntil(end time.Time) {
	for len(c.events) > 0 && c.events[0].at.Before(end) {
		e := c.events[0]
		c.events, c.now = c.events[1:], e.at
		e.run()
		c.sync(c.stations...)
		if c.err != nil {
			c.t.Fatalf("at %s: %v", c.now, c.err)
		}
	}
	c.now = end
}

// places are the county and one station.
func (c *clinic) places() map[care.Channel]*site {
	return map[care.Channel]*site{care.Portal: c.county.site, care.Desk: c.stations[0].site}
}

// counted opens an engine on a site whose reads are counted.
func (c *clinic) counted(s *site) (*care.Engine, *countingStore) {
	counting := &countingStore{Store: s.store, history: [2]time.Time{c.first, c.today}, reads: map[string]int{}, listed: map[string]bool{}}
	place := care.AtStation
	if s.name == protocol.County {
		place = care.InCounty
	}
	engine, err := care.NewEngine(counting, place, nil, c.services)
	check(c.t, err)
	return engine, counting
}

func (c *clinic) due(engine *care.Engine, s protocol.Store, service *care.Service) (due []care.Request) {
	check(c.t, s.View(c.ctx, func(r protocol.Reader) (err error) {
		due, err = service.Chores(engine.Linked(r))
		return err
	}))
	return slices.CompactFunc(due, func(a, b care.Request) bool { return a.Name == b.Name && bytes.Equal(a.Input, b.Input) })
}

func (c *clinic) runChores() {
	for _, s := range c.places() {
		engine, counting := c.counted(s)
		for i := range c.services {
			if c.services[i].Chores == nil {
				continue
			}
			for _, q := range c.due(engine, counting, &c.services[i]) {
				c.request(s, q)
				if _, refused := protocol.AsRefusal(c.err); refused { // as in a host, a refusal is no error
					c.err = nil
				}
			}
		}
	}
}

// countReads lets the chores catch up. It then opens each post's home page, daily pages and counts, and lists each
// service's chores.
func (c *clinic) countReads() map[readOf]int {
	c.runChores()
	c.sync(c.stations...)
	check(c.t, c.err)
	all := map[readOf]int{}
	for channel, s := range c.places() {
		engine, counting := c.counted(s)
		take := func(reader string) {
			for kind, n := range counting.reads {
				all[readOf{fmt.Sprint(channel, " ", reader), kind}] = n
			}
			clear(counting.reads)
			clear(counting.listed)
		}
		for _, role := range care.Staff {
			for name, q := range c.dailyViews(engine, role, channel) {
				if _, err := engine.Show(c.ctx, q); err != nil {
					c.t.Errorf("%s %s %s: %v", channel, role, name, err)
				}
				take(fmt.Sprint(role, " ", name))
			}
		}
		for i := range c.services {
			if service := &c.services[i]; service.Chores != nil {
				c.due(engine, counting, service)
				take("chores of " + service.Name)
			}
		}
	}
	return all
}

func firstOf(role care.Role) care.Actor {
	people := append(demo.People(), demo.Team()...)
	return staff(people[slices.IndexFunc(people, func(p demo.Person) bool { return p.Roles[0] == string(role) })].Login)
}

func (c *clinic) dailyViews(engine *care.Engine, role care.Role, channel care.Channel) map[string]care.Request {
	who := firstOf(role)
	var paths []string
	for _, item := range menu.For(c.services, role, channel).Daily {
		paths = append(paths, item.Path)
	}
	input, err := protocol.Encode(form{"paths": paths})
	check(c.t, err)
	views := map[string]care.Request{"menu": {Actor: who, Name: "today.menu", Input: input}}
	if count, _ := engine.View("today.count"); slices.Contains(count.Roles, role) {
		views["task count"] = care.Request{Actor: who, Name: count.Name}
	}
	for i := range c.services {
		for _, p := range c.services[i].Pages {
			if p.Channels.Has(channel) && (p.Path == "/" || slices.Contains(paths, p.Path)) {
				views[p.Path] = care.Request{Actor: who, Name: p.View}
			}
		}
	}
	return views
}

// readOf is a page, count or chore, and a kind or one of its indexes.
type readOf struct{ reader, kind string }

// countingStore counts reads by kind, and leaves no audit entries.
type countingStore struct {
	protocol.Store
	history [2]time.Time    // the records that were last written in this period come in copies
	reads   map[string]int  // records and index rows
	listed  map[string]bool // IDs of the history that a scan has yielded
}

func (*countingStore) Note(context.Context, protocol.Order, protocol.Outcome, protocol.Code) (protocol.Change, error) {
	return protocol.Change{}, nil
}

func (s *countingStore) View(ctx context.Context, look func(protocol.Reader) error) error {
	return s.Store.View(ctx, func(r protocol.Reader) error { return look(countingReader{r.(*store.Snapshot), s}) })
}

type countingReader struct {
	*store.Snapshot
	of *countingStore
}

func (r countingReader) Get(ref protocol.Ref) (protocol.Record, error) {
	r.of.reads[string(ref.Kind)]++
	return r.Snapshot.Get(ref)
}

func (r countingReader) Heads(ref protocol.Ref) ([]protocol.Rev, error) {
	r.of.reads[string(ref.Kind)]++
	return r.Snapshot.Heads(ref)
}

func (r countingReader) History(ref protocol.Ref) ([]protocol.Head, error) {
	all, err := r.Snapshot.History(ref)
	r.of.reads[string(ref.Kind)] += len(all)
	return all, err
}

func (r countingReader) AllAbout(person care.ID) ([]protocol.Head, error) {
	all, err := r.Snapshot.AllAbout(person)
	r.of.reads["all about a person"] += len(all)
	return all, err
}

func (r countingReader) Scan(q protocol.Query) iter.Seq2[protocol.Record, error] {
	return func(yield func(protocol.Record, error) bool) {
		rows := 0
		for rec, err := range r.Snapshot.Scan(q) {
			if err != nil {
				yield(rec, err)
				return
			}
			for range r.copiesOf(&q, rec.Ref) {
				r.of.reads[string(q.Kind)+" by "+q.Index]++
				if rows++; !yield(rec, nil) || rows == q.Limit {
					return
				}
			}
		}
	}
}

// copiesOf is 1 for open work, and in a scan of what belongs to one patient or to one listed record.
func (r countingReader) copiesOf(q *protocol.Query, ref protocol.Ref) int {
	rec, err := r.Snapshot.Get(ref)
	if err != nil {
		return 1
	}
	h := rec.Head()
	written := h.HLC.Time()
	if written.Before(r.of.history[0]) {
		return 1
	}
	r.of.listed[string(ref.ID)] = true
	narrows := func(match string) bool { return match == "open" || match == string(h.Subject) || r.of.listed[match] }
	if today := !written.Before(r.of.history[1]); today || slices.ContainsFunc(q.Match, narrows) {
		return 1
	}
	return copies
}
