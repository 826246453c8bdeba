package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync"
	"text/tabwriter"
	"time"

	"github.com/go-json-experiment/json"

	"xiangyi/cloud/nodeapi"
	"xiangyi/edge/stationapi"
	"xiangyi/protocol/host/ops"
)

// answer is what one machine said at its operators' door: a node of the county, a
// station, or nothing.
type answer struct {
	addr    string
	node    *nodeapi.Status
	station *stationapi.Status
	err     error
	asked   time.Time // by the clock here, half way
}

// machine names who answered.
func (a *answer) name() string {
	switch {
	case a.node != nil:
		return a.node.Node
	case a.station != nil:
		return string(a.station.Site)
	}
	return a.addr
}

// patience is how long an answer is waited for.
const patience = 5 * time.Second

// mostStatus bounds an answer: a county of thousands of stations is a megabyte.
const mostStatus = 16 << 20

// survey asks all at once.
func survey(ctx context.Context, addrs []string) []answer {
	out := make([]answer, len(addrs))
	var work sync.WaitGroup
	for i, addr := range addrs {
		work.Go(func() { out[i] = look(ctx, addr) })
	}
	work.Wait()
	return out
}

// firstElection is how long after its start a node may still be finding the leader.
const firstElection = 10 * time.Second

// surveyAfterElection asks again while a node that has just started knows no leader.
func surveyAfterElection(ctx context.Context, addrs []string) []answer {
	electing := func(a answer) bool {
		n := a.node
		return n != nil && n.Recovery == nil && n.LeaderID == "" && n.Machine.Now.Sub(n.Machine.Started) < firstElection
	}
	for deadline := time.Now().Add(firstElection); ; time.Sleep(250 * time.Millisecond) {
		all := survey(ctx, addrs)
		if !slices.ContainsFunc(all, electing) || time.Now().After(deadline) {
			return all
		}
	}
}

func look(ctx context.Context, addr string) answer {
	a := answer{addr: addr}
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	url := addr
	if !strings.Contains(url, "://") {
		url = "http://" + url
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, strings.TrimSuffix(url, "/")+"/status", nil)
	if err != nil {
		a.err = err
		return a
	}
	began := time.Now()
	r, err := http.DefaultClient.Do(req)
	if err != nil {
		a.err = errors.New("does not answer")
		if ctx.Err() != nil {
			a.err = fmt.Errorf("does not answer within %v", patience)
		}
		return a
	}
	defer r.Body.Close()
	body, err := io.ReadAll(io.LimitReader(r.Body, mostStatus))
	a.asked = began.Add(time.Since(began) / 2)
	if err != nil || r.StatusCode != http.StatusOK {
		a.err = fmt.Errorf("answers %s", r.Status)
		return a
	}
	a.err = a.read(body)
	return a
}

// What a station may wait for before it can say more.
var (
	errNewcomer = errors.New("waits for a code: make one with xyctl enrol, and type it at its screen")
	errShut     = errors.New("is locked: the county unlocks it, or a sign-in at its desk")
)

// read tells a node's answer from a station's.
func (a *answer) read(body []byte) error {
	var who struct {
		Node  string `json:"node"`
		Site  string `json:"site"`
		Waits string `json:"waits"`
		Code  string `json:"fingerprint"` // of a machine that waits for a code
	}
	if err := json.Unmarshal(body, &who); err != nil {
		return errors.New("is no operators' door of ours")
	}
	switch {
	case who.Node != "":
		a.node = &nodeapi.Status{}
		return json.Unmarshal(body, a.node)
	case who.Site != "":
		a.station = &stationapi.Status{}
		return json.Unmarshal(body, a.station)
	}
	if who.Waits != "" {
		if who.Code != "" {
			return errNewcomer
		}
		return errShut
	}
	return errors.New("is no operators' door of ours")
}

// doors reads the addresses of a command line.
func doors(name string, args []string, more func(*flag.FlagSet)) ([]string, error) {
	set := flag.NewFlagSet(name, flag.ContinueOnError)
	set.SetOutput(io.Discard)
	if more != nil {
		more(set)
	}
	if err := set.Parse(args); err != nil {
		return nil, err
	}
	if set.NArg() == 0 {
		return nil, errors.New("name the operators' doors: the \"ops\" addresses of nodes and stations")
	}
	addrs := set.Args()
	slices.Sort(addrs)
	return slices.Compact(addrs), nil
}

// status prints how machines stand, a line each.
func status(out io.Writer, args []string) error {
	var asJSON bool
	addrs, err := doors("status", args, func(f *flag.FlagSet) { f.BoolVar(&asJSON, "json", false, "") })
	if err != nil {
		return err
	}
	answers := survey(context.Background(), addrs)
	if asJSON {
		return statusJSON(out, answers)
	}
	t := tabwriter.NewWriter(out, 0, 8, 2, ' ', 0)
	for _, a := range answers {
		switch {
		case a.err != nil:
			fmt.Fprintf(t, "%s\t%v\n", a.addr, a.err)
		case a.node != nil:
			n := a.node
			role := "follows " + n.LeaderID
			if n.Leader {
				role = "leads"
			} else if n.LeaderID == "" {
				role = "knows no leader"
			}
			fmt.Fprintf(t, "node %s\t%s in term %d\tcommand %d\tstate %.12s\t%d connections\t%d parked\tdisk %s%s\n",
				n.Node, role, n.Term, n.Applied, n.State, n.Connected, n.Quarantine, diskColumn(&n.Machine),
				restoreAuditColumn(n.RestoreAudit)+stoppedPartners(n.Stopped))
		default:
			s := a.station
			line := "line down"
			if s.Line {
				line = "line up"
			}
			fmt.Fprintf(t, "station %s\t%s\t%d waiting\t%d records\tdigest %s\t%d instruments\tdisk %s\n",
				s.Site, line, s.Waiting, s.Records, s.Digest, len(s.Devices), diskColumn(&s.Machine))
		}
	}
	return t.Flush()
}

func diskColumn(m *ops.Machine) string {
	if m.Volume.Total == 0 { // an earlier release
		return "at least " + inGiB(m.DiskFree) + " free"
	}
	return fmt.Sprintf("%d%% free (%s)", m.Volume.FreePercent(), inGiB(m.Volume.Free))
}

// stoppedPartners names who is given nothing now, and why.
func stoppedPartners(all []nodeapi.Stopped) (out string) {
	for _, p := range all {
		out += fmt.Sprintf("\t%s stopped: %s", p.Partner, p.Code)
	}
	return out
}

// line prints one JSON object.
func line(out io.Writer, v any) error {
	b, err := json.Marshal(v, json.Deterministic(true))
	if err == nil {
		_, err = out.Write(append(b, '\n'))
	}
	return err
}

func statusJSON(out io.Writer, answers []answer) error {
	for _, a := range answers {
		said := map[string]any{"address": a.addr}
		switch {
		case a.err != nil:
			said["error"] = a.err.Error()
		case a.node != nil:
			said["node"] = a.node
		default:
			said["station"] = a.station
		}
		if err := line(out, said); err != nil {
			return err
		}
	}
	return nil
}
