package main

import (
	"context"
	"crypto/rand"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"time"

	"xiangyi/cloud/archive"
	"xiangyi/cloud/ledger"
	"xiangyi/cmd/internal/testcluster"
	"xiangyi/protocol/seal"
)

// cellRestore measures how many Changes of 1 KB a second a node's directory is made of, until it
// can serve: from a whole backup, and from the log's entries behind an empty one.
func cellRestore(r *run, program string) error {
	backups := filepath.Join(r.dir, "backups")
	g, err := r.openCellWith(program, testcluster.Options{Sites: testcluster.Sites(16), Backups: backups})
	if err != nil {
		return err
	}
	defer g.Close()
	ctx, cancel := context.WithTimeout(r.ctx, 10*time.Minute)
	defer cancel()
	stations, err := connect(ctx, g, 16)
	defer hangUp(stations)
	if err != nil {
		return err
	}
	v := volley{stations: 16, frames: 20, each: 64}
	if r.long {
		v.frames = 200
	}
	frames, err := v.pack(stations)
	if err != nil {
		return err
	}
	if _, _, err := v.fire(ctx, stations, frames); err != nil {
		return err
	}
	for _, part := range []struct{ metric, how string }{{"records_since", ""}, {"records_whole", "?whole=1"}} {
		if err := backUp(ctx, "http://"+g.Nodes[0].Door+"/backup"+part.how); err != nil {
			return err
		}
		if err := r.restore(ctx, part.metric, backups, g.Secrets()); err != nil {
			return err
		}
	}
	return nil
}

// backUp has a node make a backup, however long that takes.
func backUp(ctx context.Context, url string) error {
	q, err := http.NewRequestWithContext(ctx, http.MethodPost, url, nil)
	if err != nil {
		return err
	}
	return exchangeJSON(q, new(any))
}

// restore makes a directory from the newest chain, and leaves nothing of it.
func (r *run) restore(ctx context.Context, metric, backups string, s seal.Secrets) error {
	place := archive.Folder(backups)
	all, err := ledger.Chains(ctx, place, "")
	if err != nil || len(all) == 0 {
		return fmt.Errorf("no backup was made: %w", err)
	}
	dir := filepath.Join(r.dir, metric)
	defer os.RemoveAll(dir)
	began, worked := time.Now(), cpuOf(os.Getpid())
	made, err := ledger.Restore(ctx, ledger.Restoring{Trust: ledger.Trust{Keys: seal.Derived(s), County: s.Key.Public(), Rand: rand.Reader},
		From: place, Chain: all[len(all)-1], Dir: dir, Peers: []ledger.Peer{{ID: "n1", Addr: "n1"}}, Now: time.Now()})
	if err != nil {
		return err
	}
	r.emit(Figure{Bench: "cell.restore", Metric: metric, Value: float64(made.Statement.From.Size) / time.Since(began).Seconds(), Unit: "1/s"})
	cpu := float64(cpuOf(os.Getpid())-worked) * 10_000 / float64(made.Statement.From.Size)
	r.emit(Figure{Bench: "cell.restore", Metric: metric + "_cpu_us", Value: cpu, Unit: "us"})
	return nil
}
