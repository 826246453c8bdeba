// Package joins makes each external system of a sandbox county fail in turn, and checks what arrives and what the
// integration console shows. Nodes and stations are real processes; the external systems run in this one.
package joins

import (
	"context"
	"fmt"
	"slices"
	"time"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/scripted"
)

// stepLimit is for a busy machine. Steps wait for conditions, never for a fixed time.
const stepLimit = 3 * time.Minute

// run is the state that steps share. The resident is the first patient.
type run struct {
	*scripted.Resident
	peers
	requests
	patients [2]string
	notes    []note // as written
	reports  int    // that the county has filed for the first patient
	orders   int    // that they have paid
}

// Play starts a new county and reports each step. It stops at the first that fails.
func Play(ctx context.Context, c *county.County, report scripted.Report) error {
	r := &run{Resident: scripted.New(ctx, c).A.Resident(0, "13800138000")}
	defer r.Close()
	defer r.closeAll()
	if err := scripted.Try(func() { r.open(c) }); err != nil {
		return fmt.Errorf("open the external systems: %w", err)
	}
	return r.Play(report, slices.Concat(
		[]scripted.Step{scripted.NewStep("the county starts, and every external system is connected", stepLimit, r.connect)},
		// The hospital comes late, when it has reserved the new county's slots: bookings queue behind those.
		r.platformSteps(), r.subscriberSteps(), r.smsSteps(), r.paymentSteps(), r.insuranceSteps(),
		r.hospitalSteps(), r.refusalSteps(),
		[]scripted.Step{scripted.NewStep("everything arrived once and in order, and no backlog is left", stepLimit, r.settled)},
	))
}

func (r *run) connect() string {
	r.startCounty()
	r.Certify(doctor) // no note leaves the county unsigned
	neighbour := r.A.Resident(1, "")
	neighbour.Register()
	r.Register()
	r.patients = [2]string{r.ID, neighbour.ID}
	scripted.Must(r.fhir.Subscribe(r.Ctx, "Composition", r.County.Plan.FHIREndpoint()))
	r.writeNotes()
	r.delivered()
	return "a hospital, two platforms, a FHIR subscriber, SMS, WeChat Pay and an insurer; two patients at station A"
}

// startCounty leaves out the instruments, and the simulators that this process replaces.
func (r *run) startCounty() {
	var names []county.Name
	for _, n := range r.County.Plan.Nodes {
		names = append(names, n.ID)
	}
	for _, s := range r.County.Plan.Stations {
		names = append(names, s.Process("line"), s.Process("card"), s.Site)
	}
	for _, name := range names {
		scripted.Check(r.County.Process(name).Start())
	}
	r.Ready()
	r.signInToFHIR()
}

// signInToFHIR waits, since the client is among the last of the demo's records.
func (r *run) signInToFHIR() { r.Eventually(func() { scripted.Check(r.fhir.SignIn(r.Ctx)) }) }

func (r *run) settled() string {
	r.delivered()
	r.requestedOnce()
	r.paidOnce()
	r.textedOnce()
	r.sees(operator, "/delivery", "都送到了")
	r.checks(operator, "/delivery/console", func(p scripted.Page) {
		for _, fault := range []string{"接口异常", "已暂停传送", "等待传送", "需人工处理"} {
			p.Lacks(fault)
		}
	})
	return fmt.Sprintf("%d notes at each of %d systems, %d booking and order messages, %d reports with one SMS each, %d payments",
		len(r.notes), len(r.recipients()), len(r.due), r.reports, r.orders)
}

// step is one whose actions prove what detail says.
func step(name, detail string, actions ...func()) scripted.Step {
	return scripted.NewStep(name, stepLimit, func() string {
		inOrder(actions...)
		return detail
	})
}

func inOrder(actions ...func()) {
	for _, action := range actions {
		action()
	}
}
