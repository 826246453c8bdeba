package testcluster

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"sync"
	"syscall"
	"time"

	"xiangyi/cmd/internal/boot"
	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/county/loopback"
	"xiangyi/cmd/sandbox/county/pki"
	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/protocol"
	"xiangyi/protocol/seal"
)

// Options of a group.
type Options struct {
	Dir     string // an empty directory, or one that Open wrote: its nodes go on with their records, addresses and secrets
	Program string // the shipped program cloud
	Sites   []protocol.Site
	Demo    map[string]string // first password of each demonstration login; nil: no demonstration
	Parted  bool              // the nodes' logs pass wires that can be cut
	Backups string            // folder in which the first node keeps backups; empty: none
	Nodes   int               // 0 is three
	Told    bool              // stations are told where the nodes are

	More func(node int) map[string]any // further keys of a node's configuration; may be nil
}

// Node is one node's process. Its owner moves it from one goroutine.
type Node struct {
	Name, Dir                            string
	Raft, Stations, Routes, Portal, Door string

	Program string // which it runs from its next start on
	Gone    bool   // it does not belong any more

	Env []string // further environment variables, from its next start on

	config, log string
	process     *county.Process
	pid         int
}

// Group is a county's nodes.
type Group struct {
	Nodes  []*Node
	Public seal.PublicKey // of the county, for receipts

	options Options

	trust   *pki.Authority
	secrets seal.Secrets
	wires   *wires
}

// Secrets are the nodes', which open their backups.
func (g *Group) Secrets() seal.Secrets { return g.secrets }

// Open writes a county's files. No process runs before Start.
func Open(o Options) (*Group, error) {
	secrets, err := secretsIn(filepath.Join(o.Dir, "secrets.json"))
	if err != nil {
		return nil, err
	}
	g := &Group{options: o, Public: secrets.Key.Public(), secrets: secrets}
	if g.trust, err = pki.New(); err != nil {
		return nil, err
	}
	if err := g.found(cmp.Or(o.Nodes, 3)); err != nil {
		return nil, err
	}
	if o.Parted {
		if g.wires, err = stretch(g.Nodes); err != nil {
			return nil, err
		}
	}
	for i := range g.Nodes {
		if err := g.write(i, false); err != nil {
			return nil, errors.Join(err, g.Close())
		}
	}
	return g, nil
}

// secretsIn reads a county's secrets, or makes them.
func secretsIn(path string) (seal.Secrets, error) {
	if s, err := boot.Secrets(path, nil); !errors.Is(err, fs.ErrNotExist) {
		return s, err
	}
	key, err := seal.NewPrivateKey(rand.Reader)
	if err != nil {
		return seal.Secrets{}, err
	}
	s := seal.Secrets{County: [32]byte{1}, Site: [32]byte{2}, Key: key}
	return s, boot.WriteSecrets(path, s)
}

// found names so many more nodes, and finds addresses for them.
func (g *Group) found(n int) error {
	addresses, err := loopback.Free(5 * n)
	if err != nil {
		return err
	}
	for ; len(addresses) > 0; addresses = addresses[5:] {
		name, a := fmt.Sprintf("n%d", len(g.Nodes)+1), addresses
		at := func(ending string) string { return filepath.Join(g.options.Dir, name+ending) }
		n := &Node{Name: name, Dir: at(""), Raft: a[0], Stations: a[1], Routes: a[2], Portal: a[3], Door: a[4],
			config: at(".json"), log: at(".log"), Program: g.options.Program}
		n.process = n.newProcess()
		if err := n.recall(); err != nil {
			return err
		}
		g.Nodes = append(g.Nodes, n)
	}
	return nil
}

// recall gives a node that ran before the addresses that it had: its group knows them.
func (n *Node) recall() error {
	b, err := os.ReadFile(n.config)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err == nil {
		err = json.Unmarshal(b, &struct{ Raft, Stations, Routes, Portal, Ops *string }{&n.Raft, &n.Stations, &n.Routes, &n.Portal, &n.Door})
	}
	return err
}

// Join sets up a further node that comes to the county. It is not started, and the county
// does not know of it.
func (g *Group) Join() (*Node, error) {
	if err := g.found(1); err != nil {
		return nil, err
	}
	return g.Nodes[len(g.Nodes)-1], g.write(len(g.Nodes)-1, true)
}

type peer struct {
	ID     string `json:"id"`
	Raft   string `json:"raft"`
	Routes string `json:"routes"`
}

// write writes the configuration of a node, as cmd/cloud reads it.
func (g *Group) write(i int, joins bool) error {
	o, n := &g.options, g.Nodes[i]
	files, err := g.trust.Files(o.Dir, n.Name, "node")
	if err != nil {
		return err
	}
	var peers []peer
	via := map[string]string{}
	for j, other := range g.Nodes {
		peers = append(peers, peer{other.Name, other.Raft, other.Routes})
		if g.wires != nil && i != j {
			via[other.Name] = g.wires.between[i][j].Addr()
		}
	}
	config := map[string]any{"node": n.Name, "dir": n.Dir, "raft": n.Raft, "stations": n.Stations, "routes": n.Routes, "portal": n.Portal,
		"ops": n.Door, "peers": peers, "tls": files, "secrets": filepath.Join(o.Dir, "secrets.json"), "sites": o.Sites, "theme": "xiangyi", "demo": o.Demo}
	for name, set := range map[string]struct {
		is    bool
		value any
	}{"via": {len(via) > 0, via}, "join": {joins, true}, "announce": {o.Told, n.Stations}, "trial": {len(o.Demo) > 0, true}} { // a program of an earlier release knows none
		if set.is {
			config[name] = set.value
		}
	}
	if o.More != nil {
		maps.Copy(config, o.More(i))
	}
	if o.Backups != "" && i == 0 {
		config["backups"] = map[string]any{"dir": o.Backups}
	}
	b, err := json.Marshal(config)
	if err != nil {
		return err
	}
	return os.WriteFile(n.config, b, 0o600)
}

// Start starts every node and waits until all know a leader.
func (g *Group) Start(ctx context.Context) error {
	for _, n := range g.Nodes {
		if err := n.Start(); err != nil {
			return err
		}
	}
	for _, n := range g.Nodes {
		if err := n.Ready(ctx); err != nil {
			return err
		}
	}
	return nil
}

// stopTime is how long a node has to shut down.
const stopTime = 30 * time.Second

// Close ends every process and waits. It may be called twice.
func (g *Group) Close() error {
	failures := make([]error, len(g.Nodes))
	var stopping sync.WaitGroup
	for i, n := range g.Nodes {
		stopping.Go(func() { failures[i] = n.process.Stop(stopTime) })
	}
	stopping.Wait()
	return errors.Join(append(failures, g.wires.close())...)
}

func (n *Node) newProcess() *county.Process {
	return county.NewProcess(county.Spec{
		Name:      county.Name(n.Name),
		Path:      n.Program,
		Args:      []string{"-config", n.config},
		Log:       n.log,
		Env:       n.Env,
		NoRestart: true,
	})
}

// Start starts the process, unless it runs.
func (n *Node) Start() error {
	if n.Running() {
		return nil
	}
	n.process = n.newProcess()
	if err := n.process.Start(); err != nil {
		return err
	}
	if n.pid = n.process.State().PID; n.pid == 0 {
		return n.lastWords()
	}
	return nil
}

// Signal sends a signal, if the process runs.
func (n *Node) Signal(s syscall.Signal) { n.process.Signal(s) }

// Kill ends the process as a power cut would, and waits.
func (n *Node) Kill() {
	n.Signal(syscall.SIGKILL)
	<-n.Ended()
}

// Log is the file of what the node's processes said.
func (n *Node) Log() string { return n.log }

// PID is the number of the process that was started last.
func (n *Node) PID() int { return n.pid }

// Running reports whether the process is there.
func (n *Node) Running() bool { return n.process.State().Condition != county.Off }

// Ended is closed when the process that Start began has ended.
func (n *Node) Ended() <-chan struct{} { return n.process.Ended() }

func (n *Node) lastWords() error {
	said, _ := os.ReadFile(n.log) // the error stands without it
	return fmt.Errorf("%s ended; it said: %s", n.Name, said[max(0, len(said)-2000):])
}

// Status is what a node says of itself.
type Status struct {
	Node       string `json:"node"`
	Leader     bool   `json:"leader"`
	LeaderID   string `json:"leaderId"`
	Term       uint64 `json:"term"`
	Applied    uint64 `json:"applied"`
	State      string `json:"state"`
	Quarantine int    `json:"quarantine"`
	Seeding    bool   `json:"seeding"`
}

// Status asks the node. A paused one accepts the connection and never answers, hence the time limit.
func (n *Node) Status(ctx context.Context) (Status, error) {
	ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
	defer cancel()
	return formclient.Ask[Status](ctx, n.Door, "/status")
}

// Ready waits until the node knows a leader.
func (n *Node) Ready(ctx context.Context) error {
	for !county.IsReady(ctx, county.Address(n.Door)) {
		select {
		case <-n.Ended():
			return n.lastWords()
		case <-ctx.Done():
			return fmt.Errorf("%s is not ready: %w", n.Name, ctx.Err())
		case <-time.After(50 * time.Millisecond):
		}
	}
	return nil
}

// Leader waits for the node that leads.
func (g *Group) Leader(ctx context.Context) (*Node, error) {
	for {
		for _, n := range g.Nodes {
			if s, err := n.Status(ctx); err == nil && s.Leader {
				return n, nil
			}
		}
		select {
		case <-ctx.Done():
			return nil, fmt.Errorf("nobody leads: %w", ctx.Err())
		case <-time.After(50 * time.Millisecond):
		}
	}
}

// Level waits until all nodes hold the same, and gives the state's hash.
func (g *Group) Level(ctx context.Context) (string, error) {
	for {
		var last []Status
		equal := true
		for _, n := range g.Nodes {
			if n.Gone {
				continue
			}
			s, err := n.Status(ctx)
			last = append(last, s)
			equal = equal && err == nil && !s.Seeding && s.Applied == last[0].Applied
		}
		if equal {
			for _, s := range last {
				if s.State != last[0].State {
					return "", fmt.Errorf("at command %d %s says %s and %s says %s", s.Applied, last[0].Node, last[0].State, s.Node, s.State)
				}
			}
			return last[0].State, nil
		}
		select {
		case <-ctx.Done():
			return "", fmt.Errorf("the nodes do not become level: %w", ctx.Err())
		case <-time.After(100 * time.Millisecond):
		}
	}
}
