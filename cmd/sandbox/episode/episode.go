// Package episode plays online care in a sandbox county, through the pages that people use: one villager's episode
// under faults (Play), every function on every channel (Tour), and a village doctor's day (Day).
package episode

import (
	"context"
	"errors"
	"fmt"
	"time"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/outsider"
	"xiangyi/cmd/sandbox/scripted"
	"xiangyi/cmd/sandbox/story"
	"xiangyi/protocol/seal"
)

// chapter is one reported step.
type chapter struct {
	name  string
	limit time.Duration // on a busy machine
	play  func(context.Context, *episode) (detail string, err error)
}

func chapters() []chapter {
	all := []chapter{{"a villager registers at station A, which lists the online doctors", 2 * time.Minute, register}}
	all = append(all, questionChapters...)
	all = append(all, interpretationChapters...)
	all = append(all, renewalChapters()...)
	all = append(all, teleconsultChapters()...)
	return append(all,
		chapter{"each case exists once, and the money balances", time.Minute, balance},
		chapter{"digests equal everywhere, chains verify", 2 * time.Minute, converge},
	)
}

// episode is the state that chapters share.
type episode struct {
	story.Stage
	county   *county.County
	browsers map[string]*outsider.Browser // by login
	pins     map[string]*seal.PrivateKey  // by login
	signers  map[string]bool              // logins that have a certificate
	cases    []string                     // that the villager opened, oldest first
	kept     map[string]int64             // by order page: fen that the providers should hold in the end
}

func newEpisode(c *county.County) (*episode, error) {
	stage, err := story.NewStage(c)
	return &episode{
		Stage: stage, county: c, browsers: map[string]*outsider.Browser{}, pins: map[string]*seal.PrivateKey{},
		signers: map[string]bool{}, kept: map[string]int64{},
	}, err
}

func (e *episode) close() {
	e.Close()
	for _, b := range e.browsers {
		b.Close()
	}
}

// Play runs the chapters in a new county that is ready, and reports each. It stops at the first that fails.
func Play(ctx context.Context, c *county.County, report scripted.Report) error {
	e, err := newEpisode(c)
	if err != nil {
		return err
	}
	defer e.close()
	return e.play(ctx, chapters(), report)
}

func (e *episode) play(ctx context.Context, all []chapter, report scripted.Report) error {
	for _, ch := range all {
		play := func(ctx context.Context) (string, error) { return ch.play(ctx, e) }
		if err := report.StepWithin(ctx, ch.name, ch.limit, play); err != nil {
			return err
		}
	}
	return nil
}

func register(ctx context.Context, e *episode) (string, error) {
	detail, err := e.Register(ctx)
	if err != nil {
		return "", err
	}
	return detail, e.sees(ctx, kiosk, "/consult/doctors/consult", "曾内科", "主任医师", "高血压", "8.00", "解全科")
}

func converge(ctx context.Context, e *episode) (string, error) { return e.Converged(ctx) }

// killLeader kills the leading node, waits for its successor and restarts it.
func (e *episode) killLeader(ctx context.Context) (detail string, err error) {
	elected := func(except county.Name) (name county.Name, err error) {
		err = outsider.Until(ctx, func() error {
			var ok bool
			if name, ok = e.Leader(ctx, except); !ok {
				return errors.New("no node leads")
			}
			return nil
		})
		return name, err
	}
	dead, err := elected("")
	if err == nil {
		err = e.county.Process(dead).Kill()
	}
	if err != nil {
		return "", err
	}
	next, err := elected(dead)
	if err == nil {
		err = e.county.Process(dead).Start()
	}
	if err != nil {
		return "", err
	}
	return fmt.Sprintf("%s was killed, %s leads", dead, next), e.county.Ready(ctx, func([]county.Name) {})
}
