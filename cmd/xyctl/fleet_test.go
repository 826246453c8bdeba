package main

import (
	"bytes"
	"context"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"xiangyi/cloud/nodeapi"
	"xiangyi/protocol"
	"xiangyi/protocol/care/service/operations/fleet"
)

func TestDoctorOnOneNodeNamesTheOthersInTrouble(t *testing.T) {
	node := well()[0].node
	node.Machine.Now, node.Machine.Certificate = time.Now(), time.Time{}
	full := fleet.Contact{Health: &fleet.Health{DiskFree: 3 << 30, DiskTotal: 64 << 30}}
	node.Fleet = &nodeapi.FleetStatus{Troubled: []fleet.Machine{
		{Name: "n3", Node: true, Problems: []fleet.Problem{fleet.NodeDown}},
		{Name: "v01", Contact: full, Problems: []fleet.Problem{fleet.DiskFull}},
		{Name: "v06", Problems: []fleet.Problem{fleet.Behind, fleet.Unreported}},
		{Name: "v05", Problems: []fleet.Problem{fleet.Behind}},
		{Name: "v02", Problems: []fleet.Problem{fleet.Unreported}},
		{Name: "v03", Problems: []fleet.Problem{fleet.Unreported}},
		{Name: "v04", Problems: []fleet.Problem{fleet.NotInstalled}},
	}}
	var out, complaints bytes.Buffer
	code := run(&out, &complaints, []string{"doctor", served(t, node)})
	rest := out.String()
	for _, want := range []string{
		"!! n3: A county node does not answer", "!! v01: The disk is full", "(3.0 GiB free)",
		"!! v05, v06: Its program is older", "! v02, v03: Health not",
	} {
		_, after, found := strings.Cut(rest, want)
		if rest = after; !found || code != 1 || strings.Contains(out.String(), "v04") {
			t.Fatalf("exit %d, and no %q in its place: %s", code, want, &out)
		}
	}
}

func TestSettingsReachEveryNodeAndADeadOneIsReported(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
	defer cancel()
	g, _ := countyOfThree(t, ctx)
	dir := t.TempDir()
	ctl := func(args ...string) string {
		var out bytes.Buffer
		code := run(&out, &out, args)
		return fmt.Sprint(&out, "exit ", code)
	}
	await := func(want string, times int, args ...string) {
		t.Helper()
		for said := ctl(args...); strings.Count(said, want) != times; said = ctl(args...) {
			if protocol.Pause(ctx, time.Second) != nil {
				t.Fatalf("%v never says %q %d times: %s", args, want, times, said)
			}
		}
	}
	apply := func(settings, want string) {
		t.Helper()
		for name, text := range map[string]string{"settings.json": settings, "llm.secret": "a-secret-key"} {
			if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		said := ctl("settings", "apply", filepath.Join(dir, "settings.json"), "--node", g.Nodes[1].Door)
		if !strings.Contains(said, want) {
			t.Fatalf("%s: %s", settings, said)
		}
	}
	show := []string{"settings", "show", g.Nodes[0].Door, g.Nodes[1].Door, g.Nodes[2].Door}
	apply(`{"sms": {"provider": "pigeon"}}`, "nothing was changed")
	apply(`{"llm": {"url": "http://`+served(t, nil)+`/v1", "model": "m", "secret": "llm.secret"}}`, "llm.secret")
	await("with: llm", 3, show...)

	apply(`{}`, "has no section")
	apply(`{"check": "http://127.0.0.1", "sms": null}`, "Removed:  sms")
	await("with: check, llm", 3, show...)

	taken, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer taken.Close()
	apply(fmt.Sprintf(`{"tv": {"listen": %q}}`, taken.Addr()), "exit 0")
	await("failed here", 3, show...)
	await("with: check, llm", 3, show...)

	g.Nodes[0].Kill()
	for _, n := range g.Nodes[1:] {
		await("!! n1: A county node does not answer", 1, "doctor", n.Door)
		await("do not load", 3, "doctor", n.Door)
	}
	apply(`{"tv": null}`, "nothing was changed: n1 does not answer")
}
