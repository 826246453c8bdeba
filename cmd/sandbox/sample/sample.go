// Package sample gives a new sandbox county 200 fictional residents and a year of history.
//
// Actions take their time from the host, so a running county cannot be given a past. The history is therefore played
// before any process starts, by the real services and replication code on in-memory disks with a simulated clock, and
// then saved as the data directories of the nodes and stations.
package sample

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"sort"
	"time"

	"xiangyi/cmd/internal/demo"
	"xiangyi/cmd/sandbox/county"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/people/signature"
)

const (
	day          = 24 * time.Hour
	historyDays  = 365
	foundingDays = historyDays + 10
)

// Write plays the year before now and saves it in a county that has never run. A case that a service refuses ends
// there, and is listed in skipped. The doctors whom only the sample county has are added to the plan's accounts.
// Each stage is passed to progress as it begins.
func Write(ctx context.Context, c *county.County, now time.Time, progress func(string)) (skipped []error, err error) {
	progress("staff, catalogues and residents")
	h, err := playPlan(ctx, c, now, func(h *history) {
		h.err = h.county.replica.Renew() // now, or each node would seal the whole year again
		h.planAll()
		for _, months := range []int{12, 9, 6, 3, 2, 1} {
			from := h.end.AddDate(0, -months, 0)
			h.at(from, func() { progress("visits from " + from.Format("January 2006")) })
		}
		h.at(h.end.Add(-todaySpan), func() { progress("today's waiting cases, and sign-ins") })
	})
	if err == nil {
		progress("saving the databases")
		err = h.save()
	}
	if err = errors.Join(err, h.close()); err != nil {
		return nil, fmt.Errorf("write sample data: %w", err)
	}
	return h.skipped, nil
}

// history is a discrete-event simulation. An event's first error makes its remaining steps do nothing.
type history struct {
	ctx      context.Context
	sandbox  *county.County
	services []care.Service
	rand     *rand.Rand
	now, end time.Time
	events   []event // in time order
	err      error   // of the running event
	skipped  []error

	county    *countySite
	stations  []*station
	node      *station // the township's, or nil. It joins stations when the villages' history is over
	residents []*resident
	passwords map[care.ID]signature.Password
	reports   int
}

type event struct {
	at  time.Time
	run func()
}

// form is an action's input.
type form = map[string]any

// begin founds the county, shortly before the sample year.
func begin(ctx context.Context, c *county.County, now time.Time) (*history, error) {
	return beginDaysAgo(ctx, c, now, foundingDays)
}

func beginDaysAgo(ctx context.Context, c *county.County, now time.Time, days int) (*history, error) {
	h := &history{ctx: ctx, sandbox: c, passwords: map[care.ID]signature.Password{}, rand: rand.New(rand.NewPCG(1, 2))}
	h.services = demo.WithSigningPasswords(h.passwords)
	h.end = now.In(care.Zone).Truncate(time.Second)
	h.now = h.daysAgo(days, 8)
	if err := h.open(); err != nil {
		return h, err
	}
	h.foundCounty()
	return h, h.err
}

func (h *history) planAll() {
	h.planYear()
	h.planFormulary()
	h.planLowStock()
	h.planResults()
	h.planDoseChange()
	h.planChildren()
	h.planLectures()
	h.planAlarms()
	h.planToday()
	h.planLocum()
	h.grantCover()
	h.planEndings()
	h.planRefills()
	h.planImport()
}

func play(ctx context.Context, c *county.County, now time.Time) (*history, error) {
	return playPlan(ctx, c, now, (*history).planAll)
}

func playPlan(ctx context.Context, c *county.County, now time.Time, plan func(*history)) (*history, error) {
	h, err := begin(ctx, c, now)
	if err != nil {
		return h, err
	}
	h.openSpecialties()
	h.publishTreatmentFees()
	h.setDutyNumber()
	h.registerResidents()
	if h.err != nil {
		return h, h.err
	}
	plan(h)
	for len(h.events) > 0 && ctx.Err() == nil {
		e := h.events[0]
		h.events, h.now = h.events[1:], e.at
		e.run()
		for _, s := range h.stations { // at once, or the dashboard would count late uploads
			h.err = cmp.Or(s.upload(ctx, h.county), h.err)
		}
		if _, refused := protocol.AsRefusal(h.err); refused {
			h.skipped, h.err = append(h.skipped, fmt.Errorf("%s: %w", h.today(), h.err)), nil
		} else if h.err != nil {
			return h, h.err
		}
	}
	h.now = h.end
	if h.node != nil {
		h.openTownship(h.orderSetProducts())
	}
	h.prepareSignIn()
	h.sync(h.stations...)
	return h, errors.Join(h.err, ctx.Err())
}

// at schedules an event. One beyond the end never happens, so its case is left waiting.
func (h *history) at(t time.Time, run func()) {
	if h.err == nil && t.Before(h.end) {
		i := sort.Search(len(h.events), func(i int) bool { return h.events[i].at.After(t) })
		h.events = slices.Insert(h.events, i, event{t, run})
	}
}

// after schedules an event some minutes from now.
func (h *history) after(least, most int, run func()) {
	h.at(h.now.Add(time.Duration(h.between(least, most))*time.Minute), run)
}

func (h *history) daysAgo(days, hour int) time.Time {
	return time.Date(h.end.Year(), h.end.Month(), h.end.Day()-days, hour, 0, 0, 0, care.Zone)
}

// on schedules an event in the morning clinic of a past day.
func (h *history) on(daysAgo int, run func()) {
	h.at(h.daysAgo(daysAgo, 8).Add(time.Duration(h.rand.IntN(3*3600))*time.Second), run)
}

func (h *history) today() string               { return h.now.Format(time.DateOnly) }
func (h *history) between(least, most int) int { return least + h.rand.IntN(most-least+1) }
func (h *history) chance(percent int) bool     { return h.rand.IntN(100) < percent }

// around is a measurement within spread of its mean.
func (h *history) around(mean, spread float64, decimals int) protocol.Decimal {
	return protocol.Decimal(fmt.Sprintf("%.*f", decimals, mean+spread*(h.rand.Float64()-h.rand.Float64())))
}

func pick[T any](h *history, from []T) T { return from[h.rand.IntN(len(from))] }

// do runs an action and returns the ID of the first record that it wrote.
func (h *history) do(at *site, who care.Actor, name protocol.ActionName, in any) care.ID {
	q := care.Request{Actor: who, Name: name}
	if h.err == nil {
		q.Input, h.err = protocol.Encode(in)
	}
	return h.request(at, q)
}

func (h *history) request(at *site, q care.Request) care.ID {
	var a care.Answer
	if h.err == nil {
		a, h.err = at.engine.Do(h.ctx, q)
	}
	if h.err == nil {
		h.err = at.react(h.ctx)
	}
	return a.About.ID
}

func (h *history) view(at *site, look func(protocol.Reader) error) {
	if h.err == nil {
		h.err = at.store.View(h.ctx, look)
	}
}

func read[T any](h *history, at *site, c care.Collection[T], id care.ID) (v T) {
	h.view(at, func(r protocol.Reader) (err error) {
		v, err = care.ReadOrNone(r, c, id)
		return err
	})
	return v
}

func find[T any](h *history, at *site, c care.Collection[T], q protocol.Query) (all []care.Found[T]) {
	h.view(at, func(r protocol.Reader) (err error) {
		all, err = care.All(r, c, q)
		return err
	})
	return all
}
