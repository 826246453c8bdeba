// Command cloud runs one node of the county's cluster: ledger, gateway, portal
// and, while it leads, the joins with the hospital and the messenger.
package main

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"slices"

	"xiangyi/cloud/archive"
	"xiangyi/cloud/cluster"
	"xiangyi/cloud/connect/payment/adapters"
	"xiangyi/cloud/connect/sms"
	"xiangyi/cloud/ledger"
	"xiangyi/cloud/nodeapi"
	"xiangyi/cloud/relay"
	"xiangyi/cmd/internal/boot"
	"xiangyi/cmd/internal/demo"
	"xiangyi/cmd/internal/democlock"
	"xiangyi/cmd/internal/install"
	"xiangyi/cmd/internal/prover"
	"xiangyi/cmd/internal/version"
	"xiangyi/protocol/care"
	"xiangyi/protocol/host/callers"
	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/neighbour"
	"xiangyi/replication/store"
)

// file is the configuration file.
type file struct {
	Node     string   `json:"node"`
	Dir      string   `json:"dir" is:"file"`
	Raft     string   `json:"raft"`
	Stations string   `json:"stations"`
	Web      string   `json:"websocket"` // for stations whose network allows only port 443
	Routes   string   `json:"routes"`
	Portal   string   `json:"portal"`
	Admin    struct { // where who administers signs in; empty: at the portal
		Listen string           `json:"listen"`
		From   callers.Machines `json:"from"`
	} `json:"admin"`
	Pages boot.TLSFiles `json:"pages"` // the operator's own certificate for browsers
	Ops   string        `json:"ops"`
	Peers []struct {
		ID     string `json:"id"`
		Raft   string `json:"raft"`
		Routes string `json:"routes"`
	} `json:"peers"`
	Via        map[string]string `json:"via"`      // by name, where this node reaches another's log if not at the address that the county knows
	Join       bool              `json:"join"`     // it comes to a county that is there, or lost its disk
	Announce   string            `json:"announce"` // where stations reach it
	TLS        boot.TLSFiles     `json:"tls"`
	Secrets    string            `json:"secrets" is:"file"`
	CAKey      string            `json:"caKey" is:"file"` // of tls.ca, for join tokens and renewal
	Safe       boot.Safe         `json:"safe"`
	GM         boot.GM           `json:"gm"`
	LLM        languageModel     `json:"llm"`
	Phone      phoneChannel      `json:"phone"`
	FHIR       fhirInterface     `json:"fhir"`
	TV         tvChannel         `json:"tv"`
	Lectures   lectureHall       `json:"lectures"`
	Hospital   clinic            `json:"hospital"`
	Platforms  []province        `json:"platforms"`
	Regulator  oversight         `json:"regulator"`
	SMSDir     string            `json:"smsDir" is:"file"`
	Trial      bool              `json:"trial"` // nobody depends on this county; smsDir and demo work only then
	SMS        sms.Settings      `json:"sms"`
	Payment    adapters.Config   `json:"payment"`
	Calls      relay.Options     `json:"calls"`
	Accounts   accounts          `json:"accounts"`
	Backups    archive.Settings  `json:"backups"`
	Neighbours struct {          // other counties with which records of people who are treated there are exchanged
		Name   neighbour.Name `json:"name"`
		Title  string         `json:"title"`
		Phone  string         `json:"phone"`
		Listen string         `json:"listen"`
		Doors  []string       `json:"doors"`
	} `json:"neighbours"`
	Outlet struct { // where outside systems hear that something changed
		Listen string   `json:"listen"`
		Routes string   `json:"routes"`
		Peers  []string `json:"peers"`
		Data   string   `json:"data"` // see dataAPI
	} `json:"outlet"`
	Theme string            `json:"theme"`
	Disk  store.DiskSize    `json:"disk"`  // bytes of it that the rules about free room look at; 0: 64 GiB
	Small bool              `json:"small"` // a machine with less than 4 GB, or that is somebody's desk
	Check string            `json:"check"`
	Demo  map[string]string `json:"demo"` // first password of each demonstration login; empty: no demonstration

	retiredKeys

	path string // of this file
}

func main() {
	prover.Main()
	exitIfChecking := boot.CheckFlag(check)
	boot.Main("cloud", func(ctx context.Context, path string, log *slog.Logger) error {
		exitIfChecking(path)
		return run(ctx, path, log)
	})
}

// joinCredentials reads the files for each new node, because an erasure rewrites the secrets.
func (f *file) joinCredentials(key *keystore.Key) func() ([]byte, error) {
	return func() ([]byte, error) {
		c, err := install.ReadCredentials(f.path, key)
		if err != nil {
			return nil, fmt.Errorf("the leader %s: %w", f.Node, err)
		}
		return json.Marshal(c)
	}
}

func run(ctx context.Context, path string, log *slog.Logger) error {
	for {
		if again, err := runOnce(ctx, file{path: path}, log); !again {
			return err
		}
	}
}

// runOnce reports again when the node closed for new settings, or for damage: opening it repairs, refills or reports.
func runOnce(ctx context.Context, f file, log *slog.Logger) (again bool, err error) {
	n, err := f.open(log)
	if damage, ok := errors.AsType[*ledger.DamageError](err); ok {
		c, err := f.config(log)
		if err == nil {
			err = cluster.ServeDamaged(ctx, c, damage)
		}
		if ctx.Err() != nil {
			err = nil
		}
		return false, err
	}
	if err != nil {
		return false, final(boot.Explain(install.ExplainLocked(err), f.path, check))
	}
	if !f.Small {
		configureGC()
	}
	log.Info("node is open", "node", f.Node, "portal", f.Portal)
	err = n.Run(ctx)
	if ctx.Err() != nil {
		return false, n.Close()
	}
	if errors.Is(err, cluster.ErrReconfigure) {
		log.Info("the node restarts with new shared settings")
		err = n.Close()
		return err == nil, err
	}
	if !errors.Is(err, store.ErrDamaged) {
		return false, final(err) // its disk failed, most likely, and closing would wait for it without end
	}
	log.Error("the node stops to check its storage", "err", err)
	err = n.Close()
	return err == nil, err
}

// final marks what no restart mends.
func final(err error) error {
	if errors.Is(err, ledger.ErrRemoved) || errors.Is(err, ledger.ErrOlder) || errors.Is(err, store.ErrSecret) {
		return boot.Final{Cause: err}
	}
	return err
}

func (f *file) config(log *slog.Logger) (cluster.Config, error) {
	if !f.Trial { // the node runs without them, and reports a fault
		f.Demo, f.SMSDir = nil, ""
	}
	c := cluster.Config{
		Node: f.Node, Dir: f.Dir, Raft: f.Raft, Stations: f.Stations, Routes: f.Routes, Portal: f.Portal, Ops: f.Ops,
		Neighbours: cluster.Neighbours(f.Neighbours), DataAPI: f.dataAPI(),
		Outlet: cluster.Outlet{Listen: f.Outlet.Listen, Routes: f.Outlet.Routes, Peers: f.Outlet.Peers},
		Via:    f.Via, Join: f.Join, Announce: f.Announce, Mark: boot.NodeMark(f.Secrets, f.Node),
		Sites: f.Sites, Theme: f.Theme, Small: f.Small, Disk: f.Disk, Now: democlock.Now, Rand: rand.Reader, Log: log,
	}
	c.Trial, c.SMSDir = f.Trial, f.SMSDir
	c.Release = cmp.Or(version.Release, "devel")
	for _, p := range f.Peers {
		c.Peers = append(c.Peers, cluster.Peer{ID: p.ID, Raft: p.Raft, Routes: p.Routes})
	}
	if err := f.backups(&c.Backups); err != nil {
		return c, err
	}
	c.Seed = f.demoSeed()
	var err error
	if c.Roots, err = os.ReadFile(f.TLS.CA); err != nil {
		return c, fmt.Errorf("root certificate: %w", err)
	}
	if c.Check, err = boot.Origin(f.Check); err != nil {
		return c, err
	}
	if c.Accounts, err = f.Accounts.config(); err != nil {
		return c, err
	}
	key, err := f.Safe.Unattended(log)
	if err != nil {
		return c, err
	}
	c.TunnelAt, c.Web = f.GM.Listen, f.Web
	if c.Tunnel, err = f.GM.Door(key, log); err != nil {
		return c, err
	}
	configured, err := boot.Expiries(f, filepath.Dir(f.path))
	if err != nil {
		return c, err
	}
	c.Expiries = boot.WithRenewals(configured, c.Tunnel)
	if c.TLS, err = f.TLS.Config(key); err != nil {
		return c, err
	}
	if c.Admin, c.AdminOf = f.Admin.Listen, f.Admin.From; f.Pages.Cert != "" {
		f.Pages.CA = cmp.Or(f.Pages.CA, f.TLS.CA)
		if c.Pages, err = f.Pages.Config(key); err != nil {
			return c, fmt.Errorf("pages: %w", err)
		}
	}
	if c.Lectures, err = f.lectures(key); err != nil {
		return c, err
	}
	if err = cmp.Or(f.phone(&c, key), f.fhir(&c)); err != nil {
		return c, err
	}
	if err = f.connectors(&c, key); err != nil {
		return c, err
	}
	c.Calls = f.Calls
	if err = f.secrets(&c, key); err != nil {
		return c, err
	}
	err = f.protections(&c)
	return c, err
}

func (f *file) demoSeed() []care.Request {
	if len(f.Demo) == 0 {
		return nil
	}
	seed := slices.Concat(demo.Requests(f.Sites, f.Demo), demo.LectureHall(), f.demoPlatforms())
	seed = append(seed, demo.AlarmTiming(f.Check))
	if f.Neighbours.Name != "" {
		seed = append(seed, demo.Neighbours(f.Neighbours.Name)...)
	}
	return seed
}

// secrets adds them to c, with the functions that read or pass them on.
func (f *file) secrets(c *cluster.Config, key *keystore.Key) (err error) {
	c.JoinCredentials = f.joinCredentials(key)
	c.Kit = func() (s nodeapi.KitState, err error) {
		s.At, s.Changed, err = install.KitChanges(f.path, key)
		return s, err
	}
	c.Secrets, err = boot.Secrets(f.Secrets, key)
	c.TestRestore = prover.InChild(c.Secrets)
	return err
}

// connectors adds the external systems to c.
func (f *file) connectors(c *cluster.Config, key *keystore.Key) (err error) {
	if c.Hospital, err = f.Hospital.config(f.TLS, key); err != nil {
		return err
	}
	if c.Platforms, err = f.platforms(c.TLS, key); err != nil {
		return err
	}
	if err = f.regulator(c, key); err != nil {
		return err
	}
	if c.LLM, err = f.LLM.config(key); err != nil {
		return err
	}
	if err = f.providers(c, key); err != nil {
		return fmt.Errorf("configuration: %w", err)
	}
	return nil
}

func (f *file) backups(b *cluster.Backups) (err error) {
	b.Keep, b.Weekly, b.Monthly = f.Backups.Retention()
	if b.Every, b.Since, err = f.Backups.Pace(); err != nil {
		return err
	}
	if b.To, err = f.Backups.Place(); err != nil || b.To.Dir == "" {
		return err
	}
	// A directory that has existed is on a disk that is not mounted. A new one would fill the system's disk.
	if mark, err := boot.NodeMark(f.Secrets, f.Node).Load(); err == nil && mark.Backups == b.To.Dir {
		return nil
	}
	if err := os.MkdirAll(b.To.Dir, 0o700); err != nil {
		return fmt.Errorf("configuration: backups.dir: %w", err)
	}
	return nil
}
