package main

import (
	"bytes"
	"context"
	"io"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"time"

	"xiangyi/cmd/internal/diagnostics"
)

// recentLog keeps the end of this process's log, since the station's account may not read the system's journal.
type recentLog struct {
	mu    sync.Mutex
	lines []byte
}

const maxRecentLog = 1 << 20 // bytes

// tee gives a logger that also writes here, without the messages of -v.
func (l *recentLog) tee(log *slog.Logger) *slog.Logger {
	return slog.New(slog.NewMultiHandler(log.Handler(), slog.NewTextHandler(l, nil)))
}

// Write drops the older half of a full log.
func (l *recentLog) Write(line []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.lines = append(l.lines, line...); len(l.lines) > maxRecentLog {
		_, newer, _ := bytes.Cut(l.lines[len(l.lines)-maxRecentLog/2:], []byte("\n"))
		l.lines = bytes.Clone(newer)
	}
	return len(line), nil
}

func (l *recentLog) copyTo(w io.Writer) error {
	l.mu.Lock()
	lines := l.lines // appending does not change them
	l.mu.Unlock()
	_, err := w.Write(lines)
	return err
}

// bundle is station.Config.Diagnostics.
func (l *recentLog) bundle(config string) func(context.Context) ([]byte, error) {
	return func(ctx context.Context) ([]byte, error) {
		return diagnostics.Pack(diagnostics.Source{
			Program: "station",
			Config:  config,
			Doctor:  func(w io.Writer, ops string) error { return runDoctor(ctx, w, ops) },
			Log:     l.copyTo,
		})
	}
}

const doctorTime = 20 * time.Second

// runDoctor uses the xyctl that lies beside this program, or else the one on PATH.
func runDoctor(ctx context.Context, w io.Writer, ops string) error {
	ctx, cancel := context.WithTimeout(ctx, doctorTime)
	defer cancel()
	self, err := os.Executable()
	if err != nil {
		return err
	}
	tool, err := exec.LookPath(filepath.Join(filepath.Dir(self), "xyctl"))
	if err != nil {
		tool = "xyctl"
	}
	cmd := exec.CommandContext(ctx, tool, "doctor", ops)
	cmd.Stdout, cmd.Stderr = w, w
	err = cmd.Run()
	if foundFault := cmd.ProcessState.ExitCode() == 1; foundFault {
		return nil
	}
	return err
}
