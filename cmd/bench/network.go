package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"time"

	"xiangyi/protocol"
)

// parentNamespace is set for a process that runs one part, and names the network namespace that it must not be in.
const parentNamespace = "XIANGYI_BENCH_PARENT_NETNS"

type networkPart struct {
	name    string
	measure func(*testbed) error
}

var networkParts = []networkPart{
	{"nat", func(t *testbed) error { return t.trials("nat_s", 3, t.forget) }},
	{"address", func(t *testbed) error { return t.trials("address_s", 3, t.renumber) }},
	{"outage", func(t *testbed) error { return t.interruption("outage_s", "faults", "drop") }},
	{"portal", captivePortal},
	{"loss", func(t *testbed) error { return t.lasting("loss30_s", 20, "numgen random mod 100 < 30 drop") }},
	{"mtu", func(t *testbed) error { return t.lasting("mtu1280_s", 3, "meta length > 1280 drop") }},
	{"narrow", func(t *testbed) error { return t.lasting("mtu576_s", 3, "meta length > 576 drop") }},
	{"443", only443},
	{"slow", slowLine},
	{"idle", idleTraffic},
}

// packetFaults runs a station and PouchDB side by side under packet faults. Each part is a process in a network
// namespace of its own. They mostly wait, and so run at once.
func packetFaults(r *run) error {
	only := os.Getenv("PART")
	at := slices.IndexFunc(networkParts, func(p networkPart) bool { return p.name == only })
	if only != "" && at < 0 {
		return fmt.Errorf("PART=%s: no such part", only)
	}
	namespace, err := os.Readlink("/proc/self/ns/net")
	if err != nil {
		return fmt.Errorf("this benchmark needs Linux's network namespaces: %w", err)
	}
	if parent := os.Getenv(parentNamespace); parent != "" {
		if parent == namespace || at < 0 {
			return errors.New("a part runs only in a network namespace of its own")
		}
		return r.onTestbed(networkParts[at].measure)
	}
	if err := installPouchDB(r.ctx); err != nil {
		return err
	}
	var work sync.WaitGroup
	errs := make([]error, len(networkParts))
	for i, p := range networkParts {
		if only == p.name || only == "" && (!r.small || p.name == "443") {
			work.Go(func() { errs[i] = r.inNamespace(p.name, namespace) })
			_ = protocol.Pause(r.ctx, 2*time.Second) // their starts do not wait for each other's CPU
		}
	}
	work.Wait()
	return errors.Join(errs...)
}

func (r *run) inNamespace(part, namespace string) error {
	self, err := os.Executable()
	if err != nil {
		return err
	}
	args := []string{"--net", self, "-family", "network" + sized(r, "-small", "", "-long")}
	if os.Geteuid() != 0 {
		args = slices.Insert(args, 0, "--map-root-user")
	}
	cmd := exec.CommandContext(r.ctx, "unshare", args...)
	cmd.Cancel = func() error { return cmd.Process.Signal(os.Interrupt) }
	cmd.Env = append(os.Environ(), "PART="+part, parentNamespace+"="+namespace)
	var printed bytes.Buffer
	cmd.Stdout, cmd.Stderr = io.MultiWriter(os.Stdout, &printed), os.Stderr
	if err := cmd.Run(); err != nil {
		return fmt.Errorf("%s (it needs unshare, ip, nft and /dev/net/tun): %w", part, err)
	}
	return r.results.read(&printed)
}

// trials sends alarms, each after a fault, and reports the slowest.
func (t *testbed) trials(metric string, n int, fault func() error) error {
	var worst delays
	for range sized(t.run, 1, n, 5*n) {
		if err := fault(); err != nil {
			return err
		}
		took, err := t.alarms(0, nil)
		if err != nil {
			return err
		}
		worst = delays{max(worst.ours, took.ours), max(worst.peer, took.peer)}
		if err := protocol.Pause(t.ctx, 3*time.Second); err != nil {
			return err
		}
	}
	return t.report(metric, worst)
}

// lasting measures under a rule that begins while the connections stand.
func (t *testbed) lasting(metric string, n int, rule string) error {
	if err := t.nft("add rule inet bench faults " + rule); err != nil {
		return err
	}
	return t.trials(metric, n, func() error { return nil })
}

// interruption raises an alarm under a rule that stops it, and measures from the rule's end.
func (t *testbed) interruption(metric, chain, rule string) error {
	var worst delays
	for _, lasts := range []time.Duration{20 * time.Second, 45 * time.Second, 130 * time.Second}[:sized(t.run, 1, 2, 3)] {
		if err := t.nft("add rule inet bench " + chain + " " + rule); err != nil {
			return err
		}
		if chain != "faults" { // the rule concerns new connections, so end the others
			if err := t.forget(); err != nil {
				return err
			}
		}
		took, err := t.alarms(lasts, func() error {
			if s := t.uplink.State(); s.Up || s.Fault == "" {
				return fmt.Errorf("after %v without delivery the uplink says up %v, fault %q", lasts, s.Up, s.Fault)
			}
			return t.nft("flush chain inet bench " + chain)
		})
		if err != nil {
			return err
		}
		worst = delays{max(worst.ours, took.ours), max(worst.peer, took.peer)}
	}
	return t.report(metric, worst)
}

func captivePortal(t *testbed) error {
	stop, err := servePortal()
	if err != nil {
		return err
	}
	defer stop()
	return t.interruption("portal_s", "divert", fmt.Sprintf("meta l4proto tcp redirect to :%d", portalPort))
}

// only443 closes the usual port under a station that also knows the WebSocket listener. PouchDB's port stays open.
func only443(t *testbed) error {
	if err := t.uplink.Reach(append(t.uplink.Servers, "wss://"+countyIP+":443")); err != nil {
		return err
	}
	t.peerStuck = true
	if err := t.nft(fmt.Sprintf("add rule inet bench faults tcp dport %d drop", stationPort)); err != nil {
		return err
	}
	took, err := t.alarms(0, nil)
	t.emit(Figure{Bench: "network", Metric: "only443_s", Value: took.ours.Seconds(), Unit: "s"})
	return errors.Join(err, took.delivered())
}

// slowLine sends records of 16 KB, as large as a photo's chunks, and then an alarm, at 16 kbit/s with a 2 s round trip.
func slowLine(t *testbed) error {
	t.path.shape(16_000, time.Second)
	before := t.uplink.State().Connections
	ctx, cancel := context.WithTimeout(t.ctx, 5*time.Minute)
	defer cancel()
	for _, lane := range []protocol.Lane{protocol.Clinical, protocol.Administrative} {
		if _, err := t.backlog(ctx, lane, 3, reading(8<<10)); err != nil {
			return err
		}
	}
	down := 0
	for left := 1; left > 0; {
		err := protocol.Pause(ctx, time.Second)
		if err == nil {
			left, err = t.waiting()
		}
		if err != nil {
			return err
		}
		if !t.uplink.State().Up {
			down++
		}
	}
	took, err := t.alarms(0, nil)
	if err != nil {
		return err
	}
	t.emit(Figure{Bench: "network", Metric: "slow_reconnects", Value: float64(t.uplink.State().Connections - before)})
	t.emit(Figure{Bench: "network", Metric: "slow_shown_down_s", Value: float64(down), Unit: "s"})
	return t.report("slow_s", took)
}

// idleTraffic counts IP packets with their headers, in both directions.
func idleTraffic(t *testbed) error {
	span := sized(t.run, 5*time.Second, 150*time.Second, 15*time.Minute)
	if err := protocol.Pause(t.ctx, 5*time.Second); err != nil {
		return err
	}
	ours, peer := t.path.ours.Load(), t.path.peer.Load()
	if err := protocol.Pause(t.ctx, span); err != nil {
		return err
	}
	month := float64(30*24*time.Hour) / float64(span) / 1e6
	t.emitBeside(Figure{Bench: "network", Metric: "idle_mb_month", Value: float64(t.path.ours.Load()-ours) * month, Unit: "MB"},
		"PouchDB", float64(t.path.peer.Load()-peer)*month)
	return nil
}

// forget empties the NAT's table: packets of open connections vanish, and new connections work.
func (t *testbed) forget() error { return t.nft("flush set inet bench known") }

// renumber gives the station another address, as a modem does when it registers again.
func (t *testbed) renumber() error {
	t.host++
	return t.command("ip", fmt.Sprintf("address flush dev %s\naddress add 192.0.2.%d peer %s dev %[1]s", tunName, t.host, countyIP), "-batch", "-")
}

func (t *testbed) nft(script string) error { return t.command("nft", script, "-f", "-") }

func (t *testbed) command(program, input string, args ...string) error {
	cmd := exec.CommandContext(t.ctx, program, args...)
	cmd.Stdin = strings.NewReader(input + "\n")
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w: %s", program, err, out)
	}
	return nil
}
