package county

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"xiangyi/cmd/sandbox/county/loopback"
)

func TestKeptCountyKeepsItsNodeCount(t *testing.T) {
	dir := t.TempDir()
	for _, o := range []Options{{Nodes: 1}, {Keep: true}, {Keep: true, Nodes: 1}} {
		o.Dir = dir
		c, err := Open(o)
		if err != nil {
			t.Fatal(err)
		}
		if len(c.Plan.Nodes) != 1 || len(c.Plan.Stations) != 2 {
			t.Errorf("%+v: %d nodes and %d stations, want 1 and 2", o, len(c.Plan.Nodes), len(c.Plan.Stations))
		}
		if err := c.Close(); err != nil {
			t.Fatal(err)
		}
	}
	_, err := Open(Options{Dir: dir, Keep: true, Nodes: 3})
	if !strings.Contains(fmt.Sprint(err), "started with --nodes 1") {
		t.Errorf("another node count: %v", err)
	}
}

func TestCountiesThatHaveNotStartedShareNoPort(t *testing.T) {
	taken := map[Address]bool{}
	for range 20 {
		p, err := reserved(t)
		if err != nil {
			t.Fatal(err)
		}
		plan := newPlan(p.free, func() string { return "01234567" }, nil, 3)
		for _, a := range plan.listeners() {
			if taken[a] {
				t.Fatalf("%s was given out twice", a)
			}
			taken[a] = true
		}
	}
}

func reserved(t *testing.T) (*ports, error) {
	var c County
	t.Cleanup(c.releasePorts)
	return c.reservePorts()
}

func TestFreeAddressesAvoidACountyThatHasNotStarted(t *testing.T) {
	p, err := reserved(t)
	if err != nil {
		t.Fatal(err)
	}
	plan := newPlan(p.free, func() string { return "01234567" }, nil, 3)
	taken := plan.listeners()
	free, err := loopback.Free(300) // more than two blocks
	if err != nil {
		t.Fatal(err)
	}
	for _, a := range free {
		if slices.Contains(taken, Address(a)) {
			t.Fatalf("%s was given out twice", a)
		}
		taken = append(taken, Address(a))
	}
}
