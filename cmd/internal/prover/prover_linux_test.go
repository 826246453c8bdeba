package prover

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"xiangyi/cloud/archive"
	"xiangyi/cloud/ledger"
	"xiangyi/cmd/internal/boot"
	"xiangyi/protocol"
	"xiangyi/protocol/seal"
)

// descriptorLimit is the child's, in the environment of these tests.
const descriptorLimit = "PROVER_TEST_NOFILE"

func TestMain(m *testing.M) {
	if n, err := strconv.ParseUint(os.Getenv(descriptorLimit), 10, 64); err == nil {
		_ = syscall.Setrlimit(syscall.RLIMIT_NOFILE, &syscall.Rlimit{Cur: n, Max: n})
	}
	Main()
	m.Run()
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// fullBackup returns a real one, and its secrets.
func fullBackup(t *testing.T) ([]byte, seal.Secrets) {
	key, err := seal.NewPrivateKey(rand.Reader)
	must(t, err)
	persons, err := seal.NewPersons(rand.Reader)
	must(t, err)
	secrets := seal.Secrets{County: [32]byte{0xc1, 0xc2, 0xc3, 0xc4}, Site: [32]byte{2}, Key: key, Persons: persons}
	_, wire := raft.NewInmemTransport("n1")
	l, err := ledger.Open(ledger.Options{
		Node:      "n1",
		Dir:       t.TempDir(),
		Peers:     []ledger.Peer{{ID: "n1", Addr: "n1"}},
		Transport: wire,
		Keys:      seal.Derived(secrets),
		Kinds:     []protocol.KindSpec{{Kind: "note", Class: protocol.ClassHealth, Retention: protocol.RetainClinical}},
		Rand:      rand.Reader,
		Now:       time.Now,
		Log:       slog.New(slog.DiscardHandler),
		Small:     true,
		Timeouts:  ledger.Timeouts{Heartbeat: 50 * time.Millisecond},
	})
	must(t, err)
	var running sync.WaitGroup
	running.Go(func() { _ = l.Run(t.Context()) })
	t.Cleanup(func() { running.Wait(); must(t, l.Close()) })
	for !l.IsLeader() {
		time.Sleep(5 * time.Millisecond)
	}
	_, err = l.Do(t.Context(), protocol.Order{Action: "test.note"}, func(tx protocol.Tx) error {
		_, err := tx.Put(protocol.Draft{Ref: protocol.Ref{Kind: "note", ID: "1"}, Subject: "p1", Value: []byte(`{}`)})
		return err
	})
	must(t, err)
	made, err := l.WriteBackup(t.Context(), archive.Folder(t.TempDir()), time.Now())
	must(t, err)
	backup, err := os.ReadFile(made.Path)
	must(t, err)
	return backup, secrets
}

func scratch(t *testing.T) string { return filepath.Join(t.TempDir(), "proving") }

func TestTheChildTellsSoundFromUnsound(t *testing.T) {
	backup, secrets := fullBackup(t)
	prove := InChild(secrets)
	must(t, prove(t.Context(), bytes.NewReader(backup), scratch(t)))
	flipped := bytes.Clone(backup)
	flipped[len(flipped)-40] ^= 1
	for name, bad := range map[string][]byte{"cut": backup[:len(backup)-1], "flipped": flipped, "other": make([]byte, 1<<20)} {
		if err := prove(t.Context(), bytes.NewReader(bad), scratch(t)); !errors.Is(err, ledger.ErrUnsound) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestRunningOutOfDescriptorsIsNoVerdict(t *testing.T) {
	backup, secrets := fullBackup(t)
	failures := 0
	for limit := 4; limit < 64; limit++ { // each limit fails at another step
		t.Setenv(descriptorLimit, strconv.Itoa(limit))
		err := InChild(secrets)(t.Context(), bytes.NewReader(backup), scratch(t))
		if errors.Is(err, ledger.ErrUnsound) {
			t.Errorf("with %d descriptors: %v", limit, err)
		}
		if err == nil {
			break
		}
		failures++
	}
	if failures < 3 || failures == 60 {
		t.Errorf("%d limits failed", failures)
	}
}

// onRead is an empty backup that calls a function when the child has its secrets.
type onRead func()

func (f onRead) Read([]byte) (int, error) { f(); return 0, io.EOF }

// childPid finds the only child of this process.
func childPid(t *testing.T) int {
	stats, err := filepath.Glob("/proc/[0-9]*/stat")
	must(t, err)
	for _, path := range stats {
		stat, _ := os.ReadFile(path)
		if fields := strings.Fields(string(stat)); len(fields) > 3 && fields[3] == strconv.Itoa(os.Getpid()) {
			pid, err := strconv.Atoi(fields[0])
			must(t, err)
			return pid
		}
	}
	t.Fatal("no child")
	return 0
}

func TestTheChildRunsAtLowPriorityAndItsCrashIsNoVerdict(t *testing.T) {
	_, secrets := fullBackup(t)
	err := InChild(secrets)(t.Context(), onRead(func() {
		pid := childPid(t)
		if priority, err := syscall.Getpriority(syscall.PRIO_PGRP, pid); err != nil || 20-priority < niceness {
			t.Errorf("niceness %d: %v", 20-priority, err)
		}
		args, err := os.ReadFile(fmt.Sprintf("/proc/%d/cmdline", pid))
		if err != nil || bytes.Contains(args, []byte(hex.EncodeToString(secrets.County[:4]))) {
			t.Errorf("arguments %q: %v", args, err)
		}
		for end := time.Now().Add(time.Minute); ; time.Sleep(5 * time.Millisecond) {
			score, err := os.ReadFile(fmt.Sprintf("/proc/%d/oom_score_adj", pid))
			if string(score) == "1000\n" {
				break
			}
			if err != nil || time.Now().After(end) {
				t.Errorf("OOM score %q: %v", score, err)
				break
			}
		}
		must(t, syscall.Kill(pid, syscall.SIGKILL))
	}), scratch(t))
	if err == nil || errors.Is(err, ledger.ErrUnsound) {
		t.Errorf("a killed child: %v", err)
	}
}

func TestTheChildEndsWithItsParent(t *testing.T) {
	_, secrets := fullBackup(t)
	line, err := boot.MarshalSecrets(secrets)
	must(t, err)
	endless, open, err := os.Pipe()
	must(t, err)
	defer endless.Close()
	defer open.Close()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	child := exec.CommandContext(ctx, executable(), subcommand, scratch(t))
	child.Stdin, child.ExtraFiles = bytes.NewReader(append(line, '\n')), []*os.File{endless} // stdin then closes
	if err := child.Run(); child.ProcessState.ExitCode() != 1 {
		t.Error(err)
	}
}
