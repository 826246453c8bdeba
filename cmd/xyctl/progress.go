package main

import (
	"fmt"
	"io"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/term"

	"xiangyi/cloud/archive"
	"xiangyi/cloud/ledger"
)

// withProgress runs work and reports its state on standard error, which leaves standard output to scripts.
func withProgress(task string, state func() string, work func() error) error {
	p := progress{out: os.Stderr, every: 5 * time.Second, end: "\n"}
	if term.IsTerminal(int(os.Stderr.Fd())) {
		p.every, p.begin, p.end = time.Second/2, "\r\x1b[K", ""
	}
	return p.run(task, state, work)
}

type progress struct {
	out        io.Writer
	every      time.Duration
	begin, end string // of an update: a terminal rewrites one line, a log gets a line each
}

func (p progress) run(task string, state func() string, work func() error) error {
	started, done := time.Now(), make(chan struct{})
	show := func(text, end string) {
		fmt.Fprintf(p.out, "%s%s: %s (%v)%s", p.begin, task, text, time.Since(started).Round(time.Second), end)
	}
	show("started", p.end)
	var reporter sync.WaitGroup
	reporter.Go(func() {
		for {
			select {
			case <-done:
				return
			case <-time.After(p.every):
				show(state(), p.end)
			}
		}
	})
	err := work()
	close(done)
	reporter.Wait()
	if err != nil {
		show("failed", "\n")
	} else {
		show("done", "\n")
	}
	return err
}

type byteCounter struct{ atomic.Int64 }

func (c *byteCounter) Write(b []byte) (int, error) {
	c.Add(int64(len(b)))
	return len(b), nil
}

func megabytes(n int64) string { return fmt.Sprintf("%.1f MB", float64(n)/1e6) }

// watchChain reports how much of a backup chain has been read through the returned place.
func watchChain(from archive.Place, c ledger.Chain) (archive.Place, func() string) {
	var meter archive.Meter
	var total int64 // known only for a directory
	for _, name := range append([]string{c.Whole}, c.Links...) {
		if info, err := os.Stat(from.String() + "/" + name); err == nil {
			total += info.Size()
		}
	}
	return meter.Watch(from), func() string {
		p, files := meter.Progress(), int64(1+len(c.Links))
		if p.Files >= files {
			return megabytes(p.Bytes) + " read, verifying"
		}
		return fmt.Sprintf("file %d of %d, %s read", p.Files+1, files, share(p.Bytes, total))
	}
}

func share(done, total int64) string {
	if total <= 0 || done > total {
		return megabytes(done)
	}
	return fmt.Sprintf("%s of %s (%d%%)", megabytes(done), megabytes(total), 100*done/total)
}

// backupProgress asks a node how far its backup is.
func backupProgress(node string) string {
	var p struct {
		Bytes  int64 `json:"bytes"`
		Total  int64 `json:"total"`
		Photos int   `json:"photosMissing"`

		Proving bool `json:"proving"`
	}
	if ask(node, "/backup/progress", &p) != nil {
		return "waiting for the node"
	}
	if p.Proving {
		return megabytes(p.Bytes) + " written, test restore running"
	}
	return fmt.Sprintf("%s written, %d photos to copy", share(p.Bytes, p.Total), p.Photos)
}
