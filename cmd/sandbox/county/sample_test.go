package county

import (
	"context"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

func TestSeededWaitsForEveryNodeAndStation(t *testing.T) {
	const leader, follower, station = `{"leader":true,"last":9}`, `{"last":9}`, `{"position":9,"equal":true}`
	for _, row := range []struct{ n1, n2, v01, waitsFor string }{
		{leader, follower, station, ""},
		{leader, follower, `{"refused":"revoked"}`, ""},
		{`{"leader":true,"seeding":true,"last":9}`, follower, station, "the leader"},
		{leader, `{"last":8}`, station, "n2"},
		{leader, follower, `{"position":8,"equal":true}`, "v01"},
		{leader, follower, `{"position":9}`, "v01"},
	} {
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		serve := func(status string) Address {
			asked := 0
			s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
				if asked++; asked == 3 { // it is being polled
					cancel()
				}
				_, _ = io.WriteString(w, status)
			}))
			t.Cleanup(s.Close)
			return Address(s.Listener.Addr().String())
		}
		c := County{Plan: Plan{
			Nodes:    []Node{{ID: "n1", Ops: serve(row.n1)}, {ID: "n2", Ops: serve(row.n2)}},
			Stations: []Station{{Site: "v01", Ops: serve(row.v01)}},
		}}
		err := c.Seeded(ctx)
		cancel()
		if (err == nil) != (row.waitsFor == "") || err != nil && !strings.Contains(err.Error(), row.waitsFor) {
			t.Errorf("%+v: %v", row, err)
		}
	}
}

func TestOnlyACompletelyPopulatedCountyIsKept(t *testing.T) {
	dir := t.TempDir()
	interrupted := errors.New("interrupted")
	for i, outcome := range []error{interrupted, nil, nil} {
		c, err := Open(Options{Dir: dir, Keep: true})
		if err != nil {
			t.Fatal(err)
		}
		kept := c.Plan.Sample
		err = c.Populate(func() error { return errors.Join(os.MkdirAll(filepath.Join(dir, "n1"), 0o700), outcome) })
		if kept != (i == 2) || (err == nil) != (i == 1) {
			t.Errorf("start %d: kept %v, Populate: %v", i, kept, err)
		}
		if err := c.Close(); err != nil {
			t.Fatal(err)
		}
	}
}

func TestTwoStartingCountiesGetDifferentControlPorts(t *testing.T) {
	var first Address
	for range 2 {
		c, err := Open(Options{Dir: t.TempDir()})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = c.Close() })
		if c.Plan.Control == first || c.ControlListener().Addr().String() != string(c.Plan.Control) {
			t.Errorf("control page at %s, the other at %s", c.Plan.Control, first)
		}
		first = c.Plan.Control
	}
}
