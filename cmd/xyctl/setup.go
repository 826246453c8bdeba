package main

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"io"
	"net/http"
	"path/filepath"
	"time"

	"xiangyi/cmd/internal/boot"
	"xiangyi/cmd/internal/install"
)

// startTimeout allows for opening a large store on a slow disk.
const startTimeout = 3 * time.Minute

// setup holds the flags that init, join and recover share.
type setup struct {
	install.Placement
	machine      install.Machine
	dir, backups string
	keyFile      string
	gmDir        string // only join takes it
	gmPort       int
	small        bool
	trial        bool // the county is one: init decides that, and a token or kit passes it on
}

func (s *setup) flags(f *flag.FlagSet) {
	f.StringVar(&s.dir, "dir", "", "")
	f.StringVar(&s.Name, "name", "", "")
	f.StringVar(&s.Address, "address", "", "")
	f.StringVar(&s.Announce, "announce", "", "")
	f.IntVar(&s.PortBase, "port-base", 0, "")
	f.StringVar(&s.backups, "backups", "", "")
	f.StringVar(&s.keyFile, "key-file", "", "")
	f.BoolVar(&s.small, "small", false, "")
}

func (s *setup) prepare(p install.Program) (err error) {
	if s.machine, err = install.At(s.dir); err != nil {
		return err
	}
	if s.gmDir != "" {
		if s.machine.GM, err = install.ReadGM(s.gmDir, s.gmPort, p); err != nil {
			return fmt.Errorf("--gm: %w", err)
		}
	}
	s.machine.Owners = install.NoteOwners(s.machine.State)
	return s.machine.Prepare(p)
}

// prepareNode makes the local checks, before any key is written or the county is asked.
func (s *setup) prepareNode(former install.Node) (n install.Node, err error) {
	if err := s.prepare(install.Cloud); err != nil {
		return n, err
	}
	if err := s.machine.CheckNoRecords(); err != nil {
		return n, err
	}
	return s.machine.Place(s.Placement, former)
}

const backupsAdvice = "give --backups, a directory on another disk, such as /backup/xiangyi"

// placeBackups checks where a new node's backups go. Only a trial has a default.
func (s *setup) placeBackups() (err error) {
	if s.trial {
		s.backups = cmp.Or(s.backups, filepath.Join(s.machine.State, "backups"))
	}
	if s.backups == "" {
		return errors.New("backups must outlast the data disk: " + backupsAdvice)
	}
	if s.backups, err = filepath.Abs(s.backups); err != nil {
		return err
	}
	if s.trial {
		return nil
	}
	if err := install.CheckApart(s.backups, s.machine.DataDir()); err != nil {
		return fmt.Errorf("%w\n  %s", err, backupsAdvice)
	}
	return nil
}

// placeKey chooses what the node's keys are sealed to. A trial seals them only if it is given a key file.
func (s *setup) placeKey(backups string) (err error) {
	if s.trial && s.keyFile == "" {
		return nil
	}
	s.machine.KeyFile, err = s.machine.ChooseKeyFile(s.keyFile, s.machine.DataDir(), backups)
	return err
}

const trialNotice = "This is a TRIAL: nothing protects it from a lost or stolen disk. Enter no real patients."

// tellProtection says how the new node's keys are kept.
func (s *setup) tellProtection(out io.Writer) {
	if s.machine.KeyFile != "" {
		tellKeyFile(out, s.machine.KeyFile)
	}
	if s.trial {
		fmt.Fprintln(out, trialNotice)
	}
}

func setBackups(config map[string]any, dir string) {
	backups, ok := config["backups"].(map[string]any)
	if !ok {
		backups = map[string]any{}
	}
	delete(backups, "s3")
	backups["dir"], config["backups"] = dir, backups
}

// apply adds --backups, --small and the mark of a trial to a node's configuration.
func (s *setup) apply(config map[string]any) map[string]any {
	if s.backups != "" {
		setBackups(config, s.backups)
	}
	if s.trial {
		config["trial"] = true
	}
	if s.small {
		config["small"] = true
	}
	return config
}

// launch starts a program and waits until an ops endpoint answers 200.
func launch(m install.Machine, p install.Program, endpoint string) error {
	var f struct {
		Ops string `json:"ops"`
	}
	if err := boot.Look(m.Config(p), &f); err != nil {
		return err
	}
	if !m.Running(p) {
		if err := m.CheckPorts(p); err != nil {
			return err
		}
	}
	if err := m.Start(p); err != nil {
		return err
	}
	client := http.Client{Timeout: patience}
	return waitFor(m, p, startTimeout, func() bool {
		r, err := client.Get("http://" + f.Ops + endpoint)
		return err == nil && r.Body.Close() == nil && r.StatusCode == http.StatusOK
	})
}

// waitFor polls a condition while the program runs.
func waitFor(m install.Machine, p install.Program, timeout time.Duration, done func() bool) error {
	for deadline := time.Now().Add(timeout); !done(); time.Sleep(200 * time.Millisecond) {
		if !m.Running(p) {
			return fmt.Errorf("the %s program has ended; see xyctl config check and %s", p, m.Log(p))
		}
		if time.Now().After(deadline) {
			return fmt.Errorf("the %s program runs but is not ready after %v; see %s", p, timeout, m.Log(p))
		}
	}
	return nil
}

// eachProgram parses --dir and acts on what is installed there.
func eachProgram(args []string, do func(install.Machine, install.Program) error) error {
	var dir string
	if err := options("", args, func(f *flag.FlagSet) { f.StringVar(&dir, "dir", "", "") }); err != nil {
		return err
	}
	m, err := install.At(dir)
	if err != nil {
		return err
	}
	programs, err := m.Installed()
	for _, p := range programs {
		err = errors.Join(err, do(m, p))
	}
	return err
}

// startPrograms does not wait for a leader: the other nodes may be started later.
func startPrograms(out io.Writer, args []string) error {
	return eachProgram(args, func(m install.Machine, p install.Program) error {
		if err := launch(m, p, "/livez"); err != nil {
			return err
		}
		_, err := fmt.Fprintf(out, "%s is running. Log: %s\n", p, m.Log(p))
		return err
	})
}

func stopPrograms(out io.Writer, args []string) error {
	return eachProgram(args, func(m install.Machine, p install.Program) error {
		if err := m.Stop(p); err != nil {
			return err
		}
		_, err := fmt.Fprintf(out, "%s is stopped.\n", p)
		return err
	})
}

// operands parses flags that may stand before, between and after the other arguments.
func operands(args []string, set func(*flag.FlagSet)) (rest []string, err error) {
	f := flag.NewFlagSet("", flag.ContinueOnError)
	f.SetOutput(io.Discard)
	set(f)
	for err = f.Parse(args); err == nil && f.NArg() > 0; err = f.Parse(f.Args()[1:]) {
		rest = append(rest, f.Arg(0))
	}
	return rest, err
}
