// Package scripted plays scripts in a sandbox county: it runs and reports their steps, and has what all scripts do, such
// as signing in, posting forms, cutting an uplink and comparing digests.
//
// A script is a test of the running programs, and reads like one. As with testing.T.Fatal, a failed check ends the step,
// so functions here return no errors. Call them only within Play or Try, on the same goroutine.
package scripted

import (
	"context"
	"fmt"
	"time"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/formclient"
)

// Fields are the values typed into a form.
type Fields = map[string]string

// Step is one reported part of a script.
type Step struct {
	Name  string
	Limit time.Duration // on a busy machine
	Play  func() (detail string)
}

// NewStep lets a script list one step a line.
func NewStep(name string, limit time.Duration, play func() (detail string)) Step {
	return Step{Name: name, Limit: limit, Play: play}
}

// Script is a county with the people who use it.
type Script struct {
	County *county.County
	Ctx    context.Context // ends with the running step
	A, B   *Station

	users   []*User
	staff   map[string]*User // by login
	signers map[string]bool  // logins that have a certificate
}

// New makes no request, so the county may start later.
func New(ctx context.Context, c *county.County) *Script {
	s := &Script{County: c, Ctx: ctx, staff: map[string]*User{}, signers: map[string]bool{}}
	s.A = &Station{Script: s, Station: c.Plan.Stations[0], Doctor: "doctor1"}
	s.B = &Station{Script: s, Station: c.Plan.Stations[1], Doctor: "doctor2"}
	return s
}

// Close ends the browsers' connections.
func (s *Script) Close() {
	for _, u := range s.users {
		u.Browser.Close()
	}
}

// Play reports each step, and stops at the first that fails. Its detail then names the line of the script.
func (s *Script) Play(report Report, steps []Step) error {
	whole := s.Ctx
	defer func() { s.Ctx = whole }()
	for _, step := range steps {
		err := report.StepWithin(whole, step.Name, step.Limit, func(ctx context.Context) (detail string, _ error) {
			s.Ctx = ctx
			if f := catch(func() { detail = step.Play() }); f.err != nil {
				return "", fmt.Errorf("%s: %w", f.line, f.err)
			}
			return detail, nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// Eventually repeats a check until it passes. At the step's deadline it fails as the check last did.
func (s *Script) Eventually(check func()) {
	Check(formclient.Until(s.Ctx, func() error { return Try(check) }))
}

// Poll is Eventually with a pause of the caller's.
func (s *Script) Poll(pause time.Duration, check func()) {
	Check(formclient.Poll(s.Ctx, pause, func() error { return Try(check) }))
}

// Tell posts JSON to the admin endpoint of a simulator or node.
func (s *Script) Tell(at county.Address, route string, body any) {
	Must(formclient.Tell[formclient.Told](s.Ctx, string(at), route, body))
}

// Ask gets JSON from such an endpoint.
func Ask[T any](s *Script, at county.Address, route string) T {
	return Must(formclient.Ask[T](s.Ctx, string(at), route))
}
