package main

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"xiangyi/cmd/internal/testcluster"
	"xiangyi/cmd/sandbox/formclient"
)

func TestAPortalSaveSurvivesTheLeader(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
	defer cancel()
	g, _ := countyOfThree(t, ctx)
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	for i, signal := range []syscall.Signal{syscall.SIGSTOP, syscall.SIGKILL} {
		_, err := g.Level(ctx)
		check(err)
		leader, err := g.Leader(ctx)
		check(err)
		follower := g.Nodes[slices.IndexFunc(g.Nodes, func(n *testcluster.Node) bool { return n != leader })]
		b, err := formclient.NewBrowser(follower.Portal)
		check(err)
		defer b.Close()
		_, err = b.SignIn(ctx, "operator", own)
		check(err)
		page, err := b.Open(ctx, "/identity/staff/new")
		check(err)
		form, err := page.Form("/do/identity.enrol-staff")
		check(err)
		id, name := fmt.Sprint("new", i), []string{"甲示例", "乙示例"}[i]
		values := map[string]string{"id": id, "login": id, "name": name, "organisation": "c1", "secret.text": first, "secret.again": first}

		leader.Signal(signal)
		page, err = b.Submit(ctx, form, values)
		check(err)
		if err := page.OK(); err != nil || !strings.Contains(page.Text, name) {
			t.Fatalf("a save as the leader is %v: %v: %s", signal, err, page.Short())
		}
		leader.Signal(syscall.SIGCONT)
	}
}
