// Package joins makes each external system of a sandbox county fail in turn, and checks what arrives and what the
// integration console shows. Nodes and stations are real processes; the external systems run in this one.
package joins

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/outsider"
	"xiangyi/cmd/sandbox/scripted"
	"xiangyi/cmd/sandbox/story"
)

// stepLimit is for a busy machine. Steps wait for conditions, never for a fixed time.
const stepLimit = 3 * time.Minute

type step struct {
	name string
	play func(context.Context) (detail string, err error)
}

// run is the state that steps share.
type run struct {
	story.Stage
	peers
	requests
	county   *county.County
	staff    map[string]*outsider.Browser // by login
	patients [2]string
	notes    []note // as written
	reports  int    // that the county has filed for the first patient
	orders   int    // that they have paid
}

// Play starts a new county and reports each step. It stops at the first that fails.
func Play(ctx context.Context, c *county.County, report scripted.Report) (err error) {
	r := &run{county: c, staff: map[string]*outsider.Browser{}}
	if r.Stage, err = story.NewStage(c); err != nil {
		return err
	}
	defer r.Close()
	defer r.closeAll()
	if err := r.open(c); err != nil {
		return fmt.Errorf("open the external systems: %w", err)
	}
	for _, s := range slices.Concat(
		[]step{{"the county starts, and every external system is connected", r.connect}},
		// The hospital comes late, when it has reserved the new county's slots: bookings queue behind those.
		r.platformSteps(), r.subscriberSteps(), r.smsSteps(), r.paymentSteps(), r.insuranceSteps(),
		r.hospitalSteps(), r.refusalSteps(),
		[]step{{"everything arrived once and in order, and no backlog is left", r.settled}},
	) {
		if err := report.StepWithin(ctx, s.name, stepLimit, s.play); err != nil {
			return err
		}
	}
	return nil
}

func (r *run) connect(ctx context.Context) (string, error) {
	return "a hospital, two platforms, a FHIR subscriber, SMS, WeChat Pay and an insurer; two patients at station A", inOrder(ctx,
		r.startCounty,
		r.certifyDoctor,
		func(ctx context.Context) (err error) {
			if r.patients[1], err = r.RegisterNeighbour(ctx); err == nil {
				_, err = r.Register(ctx)
			}
			r.patients[0] = r.Person()
			return err
		},
		r.subscribe, r.writeNotes, r.delivered(),
	)
}

// startCounty leaves out the instruments, and the simulators that this process replaces.
func (r *run) startCounty(ctx context.Context) (err error) {
	var names []county.Name
	for _, n := range r.county.Plan.Nodes {
		names = append(names, n.ID)
	}
	for _, s := range r.county.Plan.Stations {
		names = append(names, s.Process("line"), s.Process("card"), s.Site)
	}
	for _, name := range names {
		if err := r.county.Process(name).Start(); err != nil {
			return err
		}
	}
	return inOrder(ctx,
		func(ctx context.Context) error { return r.county.Ready(ctx, func([]county.Name) {}) },
		eventually(r.fhir.SignIn), // the client is among the last of the demo's records
	)
}

func (r *run) settled(ctx context.Context) (string, error) {
	err := inOrder(ctx, r.delivered(), r.requestedOnce, r.paidOnce, r.textedOnce,
		r.sees(operator, "/delivery", "都送到了"),
		r.checks(operator, "/delivery/console", func(p *outsider.Page) error {
			if slices.ContainsFunc([]string{"接口异常", "已暂停传送", "等待传送", "需人工处理"}, p.Says) {
				return errors.New("the console still shows: " + p.Text)
			}
			return nil
		}))
	return fmt.Sprintf("%d notes at each of %d systems, %d booking and order messages, %d reports with one SMS each, %d payments",
		len(r.notes), len(r.recipients()), len(r.due), r.reports, r.orders), err
}

// action is a part of a step.
type action = func(context.Context) error

func inOrder(ctx context.Context, actions ...action) error {
	for _, a := range actions {
		if err := a(ctx); err != nil {
			return err
		}
	}
	return nil
}

// script is a step whose actions prove what detail says.
func script(name, detail string, actions ...action) step {
	return step{name, func(ctx context.Context) (string, error) { return detail, inOrder(ctx, actions...) }}
}

func call(f func()) action { return func(context.Context) error { f(); return nil } }

// eventually repeats an action until it passes. At the deadline it reports the last real failure.
func eventually(a action) action {
	return func(ctx context.Context) error {
		return outsider.Until(ctx, func() error { return a(ctx) })
	}
}

func expect[T comparable](what string, got, want T) error {
	if got != want {
		return fmt.Errorf("%s: got %v, want %v", what, got, want)
	}
	return nil
}

func contains(what, text string, words ...string) error {
	for _, w := range words {
		if !strings.Contains(text, w) {
			return fmt.Errorf("%s does not say %q: %.1500s", what, w, text)
		}
	}
	return nil
}
