package care_test

import (
	"context"
	"errors"
	"log/slog"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

// stumbling fails the first look.
type stumbling struct {
	protocol.Store
	looks int
}

func (s *stumbling) View(ctx context.Context, look func(protocol.Reader) error) error {
	if s.looks++; s.looks == 1 {
		return errors.New("the disk is busy")
	}
	return s.Store.View(ctx, look)
}

func TestWhatAHostSaysWhenItBeginsIsSaidOnceItCanBe(t *testing.T) {
	said := 0
	service := care.Service{Name: "herald",
		Actions: []care.Action{care.Do(care.Action{Name: "herald.hello", Roles: []care.Role{care.System}, Purpose: care.ForOperations}, func(*care.Deed, struct{}) error { said++; return nil })},
		Start: func(_ []care.Service, site protocol.Site, _ string) []care.Request {
			return []care.Request{{Actor: care.Machine("herald"), Name: "herald.hello", Input: []byte("{}"), Key: "hello:" + string(site)}}
		}}
	v := caretest.New(t, service).Station("v01")
	looks, over := 0, errors.New("over")
	clerk := care.Clerk{Engine: v.Engine, Store: &stumbling{Store: v.Model}, Roster: []care.Service{service}, Log: slog.New(slog.DiscardHandler),
		Pause: func(context.Context) error {
			if looks++; looks == 4 {
				return over
			}
			return nil
		}}
	if err := clerk.Run(t.Context()); !errors.Is(err, over) {
		t.Fatal(err)
	}
	if said != 1 {
		t.Errorf("said %d times in four looks, the first of which failed", said)
	}
}
