package serviceregistry_test

import (
	"context"
	"errors"
	"log/slog"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/serviceregistry"
)

// despiteDoubt lists the chores that run while the time is in doubt, each with its reason.
var despiteDoubt = map[protocol.ActionName]string{
	"alarm.escalate":          "an untaken alarm must reach the next clinician",
	"appointment.join-alarms": "keeps one alarm task for a patient",
	"identity.advance-locum":  "ends a locum's access",
	"identity.screen":         "ends a visitor's consent",
	"notifiable.route":        "a notifiable disease has a legal deadline",
	"taking.due":              "reminds of a dose",
	"taking.recall":           "warns of a recalled medicine",
	"triage.unanswered":       "raises an alarm",
}

var errOnePass = errors.New("one pass is over")

// runChores has the Clerk go once through the services, and returns what it did.
func runChores(t *testing.T, s *caretest.Site, services []care.Service) (done []protocol.Change) {
	t.Helper()
	for i := range services {
		services[i].Start = nil
	}
	before := s.Last()
	clerk := care.Clerk{
		Engine: s.Engine,
		Store:  s.Model,
		Roster: services,
		Pause:  func(context.Context) error { return errOnePass },
		Log:    slog.New(slog.DiscardHandler),
	}
	if err := clerk.Run(t.Context()); !errors.Is(err, errOnePass) {
		t.Fatal(err)
	}
	for before < s.Last() {
		items, err := s.Next(t.Context(), before, 1000, protocol.AllValues)
		if err != nil {
			t.Fatal(err)
		}
		for _, it := range items {
			done, before = append(done, it.Change), it.Cursor
		}
	}
	return done
}

// runInDoubt fails for any chore that is not declared, and for a declared one that destroys or touches money.
func runInDoubt(t *testing.T, s *caretest.Site, services []care.Service) {
	t.Helper()
	defer s.SetClock(protocol.ClockState{})
	var done []protocol.Change
	for _, doubt := range []protocol.ClockState{{Unconfirmed: true}, {Suspect: true}} {
		s.SetClock(doubt)
		done = append(done, runChores(t, s, services)...)
	}
	for _, c := range done {
		if despiteDoubt[c.Action] == "" {
			t.Errorf("%s ran while the time was in doubt", c.Action)
		}
		for _, w := range c.Writes {
			if slices.Contains([]protocol.Kind{protocol.KindDestroyed, billing.KindOrder, billing.KindSale}, w.Ref.Kind) {
				t.Errorf("%s wrote a %s while the time was in doubt", c.Action, w.Ref.Kind)
			}
		}
	}
}

func actionsOf(changes []protocol.Change) map[protocol.ActionName]bool {
	out := map[protocol.ActionName]bool{}
	for _, c := range changes {
		out[c.Action] = true
	}
	return out
}

// Any action of the roster may be listed by a chore. Each must wait, unless it is declared here and in its service.
func TestEveryActionWaitsForATrustedTimeUnlessDeclared(t *testing.T) {
	var all []care.Request
	for _, s := range serviceregistry.Services() {
		for _, a := range s.Actions {
			if a.Place != care.AtStation {
				all = append(all, care.Request{Actor: caretest.Resident("nobody"), Name: a.Name, Input: []byte("{")})
			}
			if a.DespiteClockDoubt != (despiteDoubt[a.Name] != "") {
				t.Errorf("%s: DespiteClockDoubt is %v; despiteDoubt must agree", a.Name, a.DespiteClockDoubt)
			}
		}
	}
	asksAll := []care.Service{{Chores: func(protocol.Reader) ([]care.Request, error) { return slices.Clone(all), nil }}}
	county := caretest.New(t, serviceregistry.Services()...).County()
	if tried := runChores(t, county, asksAll); len(tried) != len(all) { // each is refused, which is on record too
		t.Fatalf("a trusted clock ran %d of %d", len(tried), len(all))
	}
	runInDoubt(t, county, asksAll)
	county.SetClock(protocol.ClockState{Suspect: true})
	if !actionsOf(runChores(t, county, asksAll))["alarm.escalate"] {
		t.Error("alarms do not escalate while the time is in doubt")
	}
}

func TestChoresSurviveAYearAheadAndBack(t *testing.T) {
	w := newLinkWorld(t).withSessions()
	patient := w.register(w.v01, identity.Registration{Name: linkCard.Name, Sex: "2", Birth: "1952-03-09"})
	w.play(rand.New(rand.NewPCG(1, 1)), []care.ID{patient}, false)
	today := w.Now()

	w.At(today.AddDate(1, 0, 0))
	for _, s := range []*caretest.Site{w.County(), w.v01, w.v02} {
		runInDoubt(t, s, serviceregistry.Services())
	}
	w.At(today)
	periodic := []protocol.ActionName{"privacy.sweep", "ending.scanned", "appointment.plan"}
	expectPeriodic := func(when string) {
		t.Helper()
		done := actionsOf(runChores(t, w.County(), serviceregistry.Services()))
		for _, name := range periodic {
			if !done[name] {
				t.Errorf("%s: %s did not run", when, name)
			}
		}
	}
	expectPeriodic("after the doubt")

	// An earlier release, or an operator's mistaken confirmation, lets them store next year's dates.
	w.At(today.AddDate(1, 0, 0))
	expectPeriodic("under a trusted clock a year ahead")
	w.At(today.AddDate(0, 0, 1))
	expectPeriodic("after its correction")
}

// The samples are the records of every service's tests: waiting consultations, unpaid orders, open tasks and so on.
func TestNoChoreActsOnAnySampleAYearAhead(t *testing.T) {
	if testing.Short() {
		t.Skip("runs the tests of every service")
	}
	b, services, held := newBench(t), serviceregistry.Services(), map[protocol.ActionName]bool{}
	county := b.world.County()
	for _, s := range allSamples(t) {
		if s.Site != protocol.County {
			continue
		}
		county.Load(b.scene(&s).records)
		b.world.At(s.Now.AddDate(1, 0, 0))
		runInDoubt(t, county, services)
		maps.Copy(held, actionsOf(runChores(t, county, services)))
	}
	for _, name := range []protocol.ActionName{"consult.advance", "payment.settle", "order.advance", "privacy.sweep"} {
		if !held[name] {
			t.Errorf("no sample makes %s due under a trusted clock, so nothing shows that it waits", name)
		}
	}
	t.Logf("due a year ahead: %v", slices.Sorted(maps.Keys(held)))
}

func TestNextRunPending(t *testing.T) {
	now, day := time.Date(2030, 1, 7, 8, 0, 0, 0, time.UTC), 24*time.Hour
	for ahead, want := range map[time.Duration]bool{-day: false, 0: false, day: true, day + time.Minute: true, 2 * day: false} {
		if got := care.NextRunPending(now, now.Add(ahead), day); got != want {
			t.Errorf("a daily chore's next run in %v: pending %v", ahead, got)
		}
	}
}
