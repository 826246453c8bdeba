package main

import (
	"bytes"
	"context"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"xiangyi/cloud/nodeapi"
	"xiangyi/cmd/internal/boot"
	"xiangyi/cmd/internal/testcluster"
	"xiangyi/protocol/care/service/operations/nodes"
	"xiangyi/protocol/seal"
)

func TestNothingIsRetiredThatANodeMayNeed(t *testing.T) {
	both := []seal.Mark{{Number: 3}, {Number: 2}, {Number: 1}}
	well := nodeapi.LiveNode{Node: nodes.Node{Name: "n1"}, Belongs: true, Secrets: both, Needs: []uint32{3}}
	silent, renews, gone := well, well, well
	silent.Secrets, silent.Needs = nil, nil
	renews.Needs = []uint32{3, 2}
	gone.Belongs, gone.Secrets, gone.Needs = false, nil, nil
	for name, tt := range map[string]struct {
		all    nodeapi.NodeList
		newest uint32
		may    bool
	}{
		"all is done":               {nodeapi.NodeList{Secret: 3, Nodes: []nodeapi.LiveNode{well, gone, well}}, 3, true},
		"one seals its values anew": {nodeapi.NodeList{Secret: 3, Nodes: []nodeapi.LiveNode{well, renews}}, 3, false},
		"one is silent":             {nodeapi.NodeList{Secret: 3, Nodes: []nodeapi.LiveNode{well, silent}}, 3, false},
		"the newest does not count": {nodeapi.NodeList{Secret: 3, Nodes: []nodeapi.LiveNode{well}}, 4, false},
		"the file is an older one":  {nodeapi.NodeList{Secret: 3, Nodes: []nodeapi.LiveNode{well}}, 2, false},
	} {
		if err := mayRetire(&tt.all, tt.newest); (err == nil) != tt.may {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// An operator changes the county's secret twice, one node after the other, and tries to take the one between out of the file too early.
func TestAnOperatorChangesTheCountysSecret(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
	defer cancel()
	g, _ := countyOfThree(t, ctx)
	d := desk{T: t, dir: filepath.Dir(g.Nodes[0].Dir)}
	door, secrets := g.Nodes[0].Door, d.path("secrets.json")
	restart := func(nodes ...*testcluster.Node) {
		t.Helper()
		for _, n := range nodes {
			n.Kill()
			if err := n.Start(); err != nil {
				t.Fatal(err)
			}
			if err := n.Ready(ctx); err != nil {
				t.Fatal(err)
			}
		}
	}
	states := func(want string) {
		t.Helper()
		var complaints bytes.Buffer
		for said := ""; said != want; {
			select {
			case <-ctx.Done():
				t.Fatalf("it says %q, want %q; %s", said, want, &complaints)
			case <-time.After(100 * time.Millisecond):
				var out bytes.Buffer
				if complaints.Reset(); run(&out, &complaints, []string{"keys", "state", door}) == 0 { // else they elect a leader
					said = strings.Join(strings.Fields(out.String()), " ")
				}
			}
		}
	}
	retire := []string{"keys", "retire", "--secrets", secrets, "--node", door}
	states("the county seals by secret 1 n1 well n2 well n3 well")
	d.reads(0, "keys", "rotate", "--secrets", secrets)
	restart(g.Nodes[0])
	if said := d.reads(2, retire...); !strings.Contains(said, "seals by secret 1, and the newest in this file is 2") {
		t.Errorf("two nodes lack the file: %s", said)
	}
	states("the county seals by secret 1 n1 well n2 lacks secret 2, or has another of that number: run xyctl keys import on it, and start it again " +
		"n3 lacks secret 2, or has another of that number: run xyctl keys import on it, and start it again")
	restart(g.Nodes[1:]...)
	states("the county seals by secret 2 n1 well n2 well n3 well")
	if said := d.reads(0, retire...); !strings.Contains(said, "the first secret stays") {
		t.Errorf("after the first change: %s", said)
	}

	d.reads(0, "keys", "rotate", "--secrets", secrets)
	restart(g.Nodes...)
	states("the county seals by secret 3 n1 well n2 well n3 well")
	g.Nodes[2].Kill()
	for said := ""; !strings.Contains(said, "node n3 does not say"); {
		select {
		case <-ctx.Done():
			t.Fatalf("a node is off, and it says %q", said)
		case <-time.After(100 * time.Millisecond):
			if all, err := listed(door); err == nil && mayRetire(&all, 3) != nil {
				said = d.reads(2, retire...)
			}
		}
	}
	restart(g.Nodes[2])
	states("the county seals by secret 3 n1 well n2 well n3 well")
	d.reads(0, retire...)
	s, err := boot.Secrets(secrets, nil)
	if err != nil || len(s.Later) != 2 || s.Later[0].Values != [32]byte{} || s.Later[1].Values == [32]byte{} || s.Later[0].Lines == [32]byte{} {
		t.Errorf("the file holds %d later secrets, %v", len(s.Later), err)
	}
	if marks := seal.Derived(s).Marks(); len(marks) != 2 || marks[0].Number != 3 {
		t.Errorf("values rest under %v", marks)
	}
	restart(g.Nodes...)
	states("the county seals by secret 3 n1 well n2 well n3 well")
}
