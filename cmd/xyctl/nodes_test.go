package main

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"xiangyi/cmd/internal/programs"
	"xiangyi/cmd/internal/testcluster"
	"xiangyi/cmd/sandbox/county/loopback"
	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/edge/station"
	"xiangyi/edge/stationapi"
	"xiangyi/protocol"
)

const first, own = "first-Password-1", "own-Password-2"

// nextCode gives a one-time code of whoever enrolled in the browser.
func nextCode(t testing.TB, b *formclient.Browser) string {
	t.Helper()
	code, err := b.Code(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return code
}

// countyOfThree starts a county whose operator has a password of their own, and enrolled in the returned browser.
func countyOfThree(t *testing.T, ctx context.Context) (*testcluster.Group, *formclient.Browser) {
	t.Helper()
	if testing.Short() {
		t.Skip("starts a county of processes")
	}
	bin, err := programs.Tested(ctx)
	if err != nil {
		t.Fatal(err)
	}
	g, err := testcluster.Open(testcluster.Options{Dir: t.TempDir(), Program: filepath.Join(bin, "cloud"), Sites: testcluster.Sites(2), Told: true, Demo: map[string]string{"operator": first}})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := g.Close(); err != nil {
			t.Error(err)
		}
		for _, n := range g.Nodes {
			if said, err := os.ReadFile(n.Log()); t.Failed() {
				t.Logf("%s: %s %v", n.Name, said[max(0, len(said)-4000):], err)
			}
		}
	})
	if err := g.Start(ctx); err != nil {
		t.Fatal(err)
	}
	b, err := formclient.NewBrowser(g.Nodes[0].Portal)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(b.Close)
	for err = errors.New("not asked yet"); err != nil; err = b.EnterStaff(ctx, "operator", first, own) {
		select { // a county that has just begun may not know its people yet
		case <-ctx.Done():
			t.Fatal(err)
		case <-time.After(100 * time.Millisecond):
		}
	}
	return g, b
}

func TestALeaderIsReplacedWhileAStationSends(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
	defer cancel()
	g, operator := countyOfThree(t, ctx)
	password := filepath.Join(t.TempDir(), "password")
	if err := os.WriteFile(password, []byte(own+"\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	ctl := func(status int, args ...string) string {
		t.Helper()
		var out, complaints bytes.Buffer
		if got := run(&out, &complaints, args); got != status {
			t.Fatalf("xyctl %s: status %d, said %s%s", strings.Join(args, " "), got, &out, &complaints)
		}
		return out.String() + complaints.String()
	}
	leader, err := g.Leader(ctx)
	if err != nil {
		t.Fatal(err)
	}
	door, as := g.Nodes[0].Door, []string{"--login", "operator", "--password-file", password, "--for", "1m", "--node"}
	change := func(what string, more ...string) []string {
		return append(append(append([]string{"nodes", what, "--code", nextCode(t, operator)}, as...), door), more...)
	}
	level := fmt.Sprintf(`{"level":%d,`, protocol.SupportedLevel())
	for !strings.HasPrefix(ctl(0, "nodes", "--json", door), level) { // until all nodes were heard, nobody knows what they understand
		select {
		case <-ctx.Done():
			t.Fatal("the county does not write what all its nodes know")
		case <-time.After(100 * time.Millisecond):
		}
	}
	giveUp := func(login string) string {
		return ctl(2, "restore", "give-up", "--node", door, "--login", login, "--password-file", password, "--site", "v0001",
			"--code", nextCode(t, operator))
	}
	if said := giveUp("operator"); !strings.Contains(said, "not-awaited") {
		t.Errorf("a county that waits for nobody: %s", said)
	}
	if said := giveUp("somebody"); strings.Contains(said, "not-awaited") {
		t.Errorf("a stranger gives a station up: %s", said)
	}
	s, err := g.Connect("v0001", 1)
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	sending, stop := context.WithCancel(ctx)
	sent := make(chan error, 1)
	go func() { sent <- send(ctx, sending, s) }()

	box := stationAt(t, g, "v0002", leader.Stations) // it knows no other node
	end := running(t, box)
	next, err := g.Join()
	if err != nil {
		t.Fatal(err)
	}
	if err := next.Start(); err != nil {
		t.Fatal(err)
	}
	ctl(0, change("replace", "--name", leader.Name, "--by", next.Name, "--raft", next.Raft)...)
	select {
	case <-leader.Ended():
	case <-ctx.Done():
		t.Fatal("the leader was removed and goes on")
	}
	leader.Gone = true
	end()
	end = running(t, box) // what it was told stands on its disk
	heard := func() bool {
		var s stationapi.Status
		return ask(box.Ops, "/status", &s) == nil && s.Line
	}
	for !heard() {
		select {
		case <-ctx.Done():
			t.Fatal("the station knows only of the node that has gone")
		case <-time.After(50 * time.Millisecond):
		}
	}
	end()
	if said, err := os.ReadFile(leader.Log()); err != nil || !strings.Contains(string(said), "removed from the county") {
		t.Errorf("it does not say why it ended: %v", err)
	}
	stop()
	if err := <-sent; err != nil {
		t.Error(err)
	}
	if _, err := g.Leader(ctx); err != nil {
		t.Fatal(err)
	}
	if _, err := g.Level(ctx); err != nil {
		t.Error(err)
	}
	if door == leader.Door {
		door = next.Door
	}
	if list := ctl(0, "nodes", door); !strings.Contains(list, next.Name+"  ") || !strings.Contains(list, "Removed") {
		t.Errorf("the list says\n%s", list)
	}
	for run(io.Discard, io.Discard, []string{"nodes", "upgrade", door}) != 0 { // until the new leader has heard everybody
		select {
		case <-ctx.Done():
			t.Fatalf("no node may be upgraded: %s", ctl(1, "nodes", "upgrade", door))
		case <-time.After(200 * time.Millisecond):
		}
	}
	if said := ctl(2, change("remove", "--name", next.Name)...); !strings.Contains(said, "no-spare") {
		t.Errorf("a county of two is nothing to ask about: %s", said)
	}
}

// stationAt is the configuration of a whole station.
func stationAt(t *testing.T, g *testcluster.Group, site protocol.Site, county string) station.Config {
	t.Helper()
	free, err := loopback.Free(4)
	if err != nil {
		t.Fatal(err)
	}
	own, secrets, err := g.Identity(site)
	if err != nil {
		t.Fatal(err)
	}
	return station.Config{Site: site, Name: "青石村卫生站", Dir: t.TempDir(), Kiosk: free[0], Desk: free[1], Ops: free[2], MQTT: free[3],
		County: []string{county}, TLS: own, Secrets: secrets, CountyKey: g.Public, Terminal: "kiosk", Theme: "xiangyi", WidthPx: 1080, WidthMM: 398,
		Now: time.Now, Rand: rand.Reader, Log: slog.New(slog.DiscardHandler)}
}

// running starts a station; what it gives ends it.
func running(t *testing.T, c station.Config) (end func()) {
	t.Helper()
	s, err := station.Open(c)
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	done := make(chan error, 1)
	go func() { done <- s.Run(ctx) }()
	return func() {
		cancel()
		if err := errors.Join(<-done, s.Close()); !errors.Is(err, context.Canceled) {
			t.Errorf("the station ended with %v", err)
		}
	}
}

// send keeps a station busy; each frame gets its receipt.
func send(ctx, until context.Context, s *testcluster.Station) error {
	for until.Err() == nil {
		p, err := s.Pack(8)
		if err == nil {
			err = s.Send(ctx, &p)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
