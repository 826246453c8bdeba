package storeddata

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"syscall"
	"time"

	"xiangyi/cmd/internal/boot"
	"xiangyi/cmd/internal/democlock"
	"xiangyi/cmd/sandbox/formclient"
)

// Installation runs programs on a directory with a fixture's layout. Its configuration files name only relative paths.
type Installation struct {
	Dir   string
	Bin   string        // has station, cloud and xyctl
	Ahead time.Duration // of the programs' clock; negative for a time in the past
}

// Program is a node or station of an Installation.
type Program struct{ Name, Config string }

// The programs of a fixture.
var (
	Node    = Program{"cloud", "cloud.json"}
	Station = Program{"station", "v01.json"}
)

// Addresses are where a Program listens. A node has no desk, and a station no portal.
type Addresses struct {
	Ops    string `json:"ops"`
	Portal string `json:"portal"`
	Desk   string `json:"desk"`
}

// Addresses reads a Program's configuration.
func (in Installation) Addresses(p Program) (a Addresses, err error) {
	err = boot.Look(filepath.Join(in.Dir, p.Config), &a)
	return a, err
}

func (in Installation) command(ctx context.Context, program string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, filepath.Join(in.Bin, program), args...)
	cmd.Dir, cmd.Env = in.Dir, append(os.Environ(), democlock.Env(in.Ahead))
	return cmd
}

// Xyctl runs a command and returns what it printed.
func (in Installation) Xyctl(ctx context.Context, args ...string) (string, error) {
	out, err := in.command(ctx, "xyctl", args...).CombinedOutput()
	if err != nil {
		return string(out), fmt.Errorf("xyctl %v: %w\n%s", args, err, out)
	}
	return string(out), nil
}

// Enrol has a stopped station show a code to its county.
func (in Installation) Enrol(ctx context.Context, p Program, code string) error {
	out, err := in.command(ctx, p.Name, "-config", p.Config, "-enrol", code).CombinedOutput()
	if err != nil {
		return fmt.Errorf("enrol: %w\n%s", err, out)
	}
	return nil
}

// LogFile is where a Program logs.
func (in Installation) LogFile(p Program) string { return filepath.Join(in.Dir, p.Config+".log") }

// Start runs a Program and waits until it is ready. It runs until ctx ends or stop is called, which waits for its exit.
func (in Installation) Start(ctx context.Context, p Program) (stop func(), err error) {
	at, err := in.Addresses(p)
	if err != nil {
		return nil, err
	}
	log, err := os.OpenFile(in.LogFile(p), os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600)
	if err != nil {
		return nil, err
	}
	defer log.Close()

	ctx, cancel := context.WithCancelCause(ctx)
	cmd := in.command(ctx, p.Name, "-config", p.Config)
	cmd.Stdout, cmd.Stderr, cmd.WaitDelay = log, log, time.Minute
	cmd.Cancel = func() error { return cmd.Process.Signal(syscall.SIGTERM) }
	if err := cmd.Start(); err != nil {
		cancel(nil)
		return nil, fmt.Errorf("start %s: %w", p.Name, err)
	}
	exited := make(chan struct{})
	go func() {
		defer close(exited)
		cancel(errors.Join(errors.New("the program has ended"), cmd.Wait()))
	}()
	stop = func() {
		cancel(nil)
		<-exited
	}
	if err := formclient.Until(ctx, func() error { return checkReady(ctx, at.Ops) }); err != nil {
		stop()
		return nil, fmt.Errorf("start %s: %w", p.Name, err)
	}
	return stop, nil
}

func checkReady(ctx context.Context, ops string) error {
	b, err := formclient.NewBrowser(ops)
	if err != nil {
		return err
	}
	defer b.Close()
	status, _, body, err := b.Bytes(ctx, "/readyz")
	if err != nil {
		return err
	}
	if status != http.StatusOK {
		return fmt.Errorf("not ready: %s", body)
	}
	return nil
}

// SignIn opens a node's portal or a station's desk.
func (in Installation) SignIn(ctx context.Context, p Program, login, password string) (*formclient.Browser, error) {
	at, err := in.Addresses(p)
	if err != nil {
		return nil, err
	}
	b, err := formclient.NewBrowser(at.Portal + at.Desk)
	if err != nil {
		return nil, err
	}
	_, err = b.SignIn(ctx, login, password)
	if errors.Is(err, formclient.ErrEnrolmentCode) {
		err = in.enrol(ctx, b, login, password)
	}
	if err != nil {
		return nil, fmt.Errorf("sign in as %s: %w", login, err)
	}
	return b, nil
}

type siteDigest struct{ Site, Digest string }

// status is what both programs answer at /status.
type status struct {
	siteDigest
	Waiting    int
	Parked     int
	Quarantine int
	Stations   []siteDigest
}

func (in Installation) status(ctx context.Context, p Program) (status, error) {
	at, err := in.Addresses(p)
	if err != nil {
		return status{}, err
	}
	return formclient.Ask[status](ctx, at.Ops, "/status")
}

// CheckSynced fails unless a station has sent everything, holds the same records as the county, and neither has set a
// Change aside.
func (in Installation) CheckSynced(ctx context.Context, p Program) error {
	station, err := in.status(ctx, p)
	if err != nil {
		return err
	}
	node, err := in.status(ctx, Node)
	if err != nil {
		return err
	}
	switch {
	case station.Waiting > 0:
		return fmt.Errorf("%d Changes are unsent", station.Waiting)
	case station.Parked > 0:
		return fmt.Errorf("the station has parked %d Changes", station.Parked)
	case node.Quarantine > 0:
		return fmt.Errorf("the county has quarantined %d Changes", node.Quarantine)
	case !slices.Contains(node.Stations, station.siteDigest):
		return fmt.Errorf("the station holds %v, and the county %v", station.siteDigest, node.Stations)
	}
	return nil
}
