package upgrade

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"xiangyi/cmd/internal/programs"
	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/county/countytest"
	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/cmd/sandbox/scripted"
)

func TestMain(m *testing.M) { countytest.Main(m) }

// stepTime bounds each wait. The longest is for an alarm's first SMS, after two minutes.
const stepTime = 3 * time.Minute

// scene is a county that the last release has founded, and whose programs can be replaced one by one.
type scene struct {
	*testing.T
	villager          *scripted.Resident
	ctx               context.Context
	county            *county.County
	released, current string // directories of programs
	bin               string // from which the next process starts
	ops               string // of the first node
	supervised        bool   // stations start as their package starts them, and can fetch an update
}

func newScene(t *testing.T, nodes string, supervised bool) *scene {
	s := &scene{T: t, ctx: t.Context(), released: os.Getenv("RELEASED_BIN"), bin: t.TempDir(), supervised: supervised}
	if s.released == "" {
		t.Skip("RELEASED_BIN does not name the programs of the last release")
	}
	var err error
	s.current, err = programs.Tested(s.ctx)
	s.must(err)
	s.install("cloud", s.released)
	s.install("station", s.released)
	s.county, err = county.Open(county.Options{Dir: s.found(nodes), Bin: s.bin, Keep: true})
	s.must(err)
	t.Cleanup(func() { s.must(s.county.Close()) })
	s.ops = string(s.county.Plan.Nodes[0].Ops)
	if supervised {
		s.shortenTrials()
	}
	s.must(s.county.Start())
	s.ready()
	s.villager = scripted.New(s.ctx, s.county).A.Resident(0, "13800138000")
	t.Cleanup(s.villager.Close)
	s.converge()
	return s
}

// found lets the released sandbox write the configuration and the first records.
func (s *scene) found(nodes string) (dir string) {
	dir = s.TempDir()
	sandbox := exec.CommandContext(s.ctx, filepath.Join(s.released, "sandbox"), "--nodes", nodes, "--dir", dir, "--bin", s.released)
	var said bytes.Buffer
	sandbox.Stderr = &said
	addresses, err := sandbox.StdoutPipe()
	s.must(err)
	s.must(sandbox.Start())
	if _, err := addresses.Read(make([]byte, 1)); err == nil { // they are printed once it is ready
		s.must(sandbox.Process.Signal(os.Interrupt))
	}
	if err := sandbox.Wait(); err != nil {
		s.Fatalf("%v\n%s", err, &said)
	}
	return dir
}

func (s *scene) must(err error) {
	s.Helper()
	if err != nil {
		s.Fatal(err)
	}
}

func (s *scene) until(check func() error) {
	s.Helper()
	ctx, cancel := context.WithTimeout(s.ctx, stepTime)
	defer cancel()
	s.must(formclient.Until(ctx, check))
}

func (s *scene) ready() {
	s.Helper()
	ctx, cancel := context.WithTimeout(s.ctx, stepTime)
	defer cancel()
	s.must(s.county.Ready(ctx, func([]county.Name) {}))
}

// converge waits until every node and station holds the same records, with none parked and all chains whole.
func (s *scene) converge() {
	s.Helper()
	s.until(func() error {
		ctx, cancel := context.WithTimeout(s.ctx, 20*time.Second)
		defer cancel()
		s.villager.Ctx = ctx
		defer func() { s.villager.Ctx = s.ctx }()
		return scripted.Try(func() { s.villager.Converge() })
	})
}

// install does not affect the processes that run.
func (s *scene) install(program, from string) {
	link := filepath.Join(s.bin, program)
	s.must(os.RemoveAll(link))
	if program == "station" && s.supervised {
		script := fmt.Sprintf("#!/bin/sh\nexec %q -supervise \"$@\"\n", filepath.Join(from, program))
		s.must(os.WriteFile(link, []byte(script), 0o700))
		return
	}
	s.must(os.Symlink(filepath.Join(from, program), link))
}

func (s *scene) replace(process county.Name, program, from string) {
	s.Helper()
	s.install(program, from)
	s.must(s.county.Process(process).Restart())
	s.ready()
}

func (s *scene) replaceNodes() {
	s.Helper()
	for _, n := range s.county.Plan.Nodes {
		s.replace(n.ID, "cloud", s.current)
	}
}

func (s *scene) command(args ...string) *exec.Cmd {
	return exec.CommandContext(s.ctx, filepath.Join(s.current, "xyctl"), args...)
}

// xyctl gives what the new xyctl prints, and then its exit status.
func (s *scene) xyctl(args ...string) string {
	command := s.command(args...)
	out, _ := command.CombinedOutput() // the status says it
	return fmt.Sprintf("%s\nexit %d", out, command.ProcessState.ExitCode())
}

// check runs xyctl upgrade check on a new backup.
func (s *scene) check() string {
	s.Helper()
	s.must(says(s.xyctl("backup", "now", "--whole", "--node", s.ops), "exit 0"))
	return s.xyctl("upgrade", "check", "--config", filepath.Join(s.county.Dir, "n1.json"), "--aside", s.TempDir())
}

// awaitDoctor waits until xyctl doctor says the phrases.
func (s *scene) awaitDoctor(language string, phrases ...string) {
	s.Helper()
	s.until(func() error { return says(s.xyctl("doctor", "--lang", language, s.ops), phrases...) })
}

// says checks that a text has each phrase, and none of those that begin with "^".
func says(text string, phrases ...string) error {
	for _, phrase := range phrases {
		if part, absent := strings.CutPrefix(phrase, "^"); strings.Contains(text, part) == absent {
			return fmt.Errorf("want %q in:\n%s", phrase, text)
		}
	}
	return nil
}

// awaitFile waits until a file, which may not exist yet, says the phrases.
func (s *scene) awaitFile(path string, phrases ...string) {
	s.Helper()
	s.until(func() error {
		text, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		return says(string(text), phrases...)
	})
}
