package desk

import (
	"context"
	"fmt"
	"time"

	"xiangyi/protocol"
)

// Step is a part of a visit that the doctor waits for. A form's step includes the page that follows it.
type Step string

// The steps of a visit.
const (
	Home     Step = "home"
	Chart    Step = "chart"
	Opening  Step = "opening"
	Saving   Step = "saving"
	Signing  Step = "signing"
	Checkout Step = "checkout"
)

// Steps lists them in order.
var Steps = []Step{Home, Chart, Opening, Saving, Signing, Checkout}

// Sample is one step of one visit, less any password hashing.
type Sample struct {
	Step     Step
	LongTerm bool          // for the patient with the monthly refills
	Wait     time.Duration // from the request to the whole answer
	CPU      time.Duration // of the station, until it is quiet again
}

// Day is what one site did.
type Day struct {
	Samples  []Sample
	CPU      time.Duration // of the station from the first visit to the last, less password hashing
	MemoryMB float64       // resident, after the day
	IdleCPU  float64       // share of a core after the day, with the home pages open
}

// playDay starts the sites, and has them take each visit in turn, so that other load on the machine affects all alike.
// The first visit is not measured, since it makes a program load its tables.
func (b *benchmark) playDay(ctx context.Context, sites []*site) error {
	for _, s := range sites {
		s.hashing = b.Hashing
		if err := s.start(); err != nil {
			return err
		}
	}
	for _, s := range sites {
		if err := s.signIn(ctx); err != nil {
			return s.failed("sign in", err)
		}
	}
	b.report("the desks are open")
	began := make([]time.Duration, len(sites))
	for n := range b.Size.Cases {
		for i, s := range sites {
			if n == 1 {
				s.day.Samples, s.hashed, began[i] = nil, 0, s.cpu()
			}
			if err := s.visit(ctx, n, b.cases.Visits[s.name][n]); err != nil {
				return s.failed(fmt.Sprint("visit ", n+1), err)
			}
		}
	}
	for i, s := range sites {
		s.day.CPU = s.cpu() - began[i] - s.hashed
	}
	return b.rest(ctx, sites)
}

// rest measures the sites while nobody works. It first gives the uplinks and live pages time to finish.
func (b *benchmark) rest(ctx context.Context, sites []*site) error {
	if err := protocol.Pause(ctx, b.Rest/2); err != nil {
		return err
	}
	began, before := time.Now(), make([]time.Duration, len(sites))
	for i, s := range sites {
		before[i] = s.cpu()
	}
	if err := protocol.Pause(ctx, b.Rest); err != nil {
		return err
	}
	for i, s := range sites {
		s.day.IdleCPU = float64(s.cpu()-before[i]) / float64(time.Since(began))
		var err error
		if s.day.MemoryMB, err = b.Memory(s.pid); err != nil {
			return err
		}
	}
	return nil
}
