package main

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"time"

	"xiangyi/cloud/archive"
	"xiangyi/cloud/ledger"
	"xiangyi/cloud/nodeapi"
	"xiangyi/cmd/internal/testcluster"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/nodes"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/proof"
	"xiangyi/protocol/seal"
	"xiangyi/replication/scrub"
	"xiangyi/replication/store"
)

// backupWatch keeps the worst that a node showed while it made full backups.
type backupWatch struct {
	ratio       float64 // age of the newest increment, over the interval between two
	descriptors int
}

func (w *backupWatch) during(ctx context.Context, n *testcluster.Node, work func() error) error {
	done := make(chan error, 1)
	go func() { done <- work() }()
	for {
		select {
		case err := <-done:
			return err
		case <-time.After(100 * time.Millisecond):
		}
		var status struct {
			Backup nodeapi.BackupState `json:"backup"`
		}
		if err := askNode(ctx, n, "/status", &status); err != nil {
			return err
		}
		interval, err := time.ParseDuration(status.Backup.Since)
		if err != nil {
			return fmt.Errorf("the interval of increments: %w", err)
		}
		if at := status.Backup.At; !at.IsZero() { // zero until the first full backup is proven
			w.ratio = max(w.ratio, float64(time.Since(at))/float64(interval))
		}
		open, _ := os.ReadDir(fmt.Sprintf("/proc/%d/fd", n.PID())) // 0 where only root may look
		w.descriptors = max(w.descriptors, len(open))
	}
}

func askNode(ctx context.Context, n *testcluster.Node, path string, answer any) error {
	q, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+n.Door+path, nil)
	if err != nil {
		return err
	}
	return exchangeJSON(q, answer)
}

func exchangeJSON(q *http.Request, answer any) error {
	r, err := http.DefaultClient.Do(q)
	if err != nil {
		return err
	}
	defer r.Body.Close()
	if r.StatusCode != http.StatusOK {
		said, _ := io.ReadAll(io.LimitReader(r.Body, 300)) // the status is the error
		return fmt.Errorf("%s: %s: %s", q.URL.Path, r.Status, said)
	}
	return json.NewDecoder(r.Body).Decode(answer)
}

// checkDay opens the stopped node's ledger, and returns the mean CPU time of a day's checks.
func (a *agedCounty) checkDay() (_ time.Duration, err error) {
	usual := scrub.NodeBudget
	l, err := ledger.Open(ledger.Options{
		Node:  a.node.Name,
		Dir:   a.node.Dir,
		Bind:  a.node.Raft,
		Peers: []ledger.Peer{{ID: a.node.Name, Addr: a.node.Raft}},
		Keys:  seal.Derived(a.group.Secrets()),
		Kinds: care.Kinds(serviceregistry.Services()),
		Rand:  rand.Reader,
		Now:   time.Now,
		Log:   quiet,
		Checks: scrub.Budget{
			Entries:    store.ScaledDown(usual.Entries),
			Records:    store.ScaledDown(usual.Records),
			Rows:       store.ScaledDown(usual.Rows),
			TableBytes: store.ScaledDown(usual.TableBytes),
			LogBytes:   store.ScaledDown(usual.LogBytes),
		},
	})
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, l.Close()) }()
	own := func() int { return cpuOf(os.Getpid()) }
	if err := awaitIdle(a.ctx, 2, own); err != nil { // compaction is no check
		return 0, err
	}
	// Unscaled budgets cover the whole store in a day. Scaled days are short, and pieces fall unevenly on them.
	days := min(scale(), 10)
	began := own()
	for range days {
		checks, err := l.Checks().RunDay(a.ctx)
		if err != nil {
			return 0, err
		}
		for _, c := range checks {
			if c.Fault != "" {
				return 0, fmt.Errorf("%s: %s", c.Name, c.Fault)
			}
		}
	}
	const tick = 10 * time.Millisecond
	return time.Duration(max(own()-began, 1)) * tick / time.Duration(days), nil
}

// addNode has the operator admit a node with an empty disk, and waits until it has caught up.
func (a *agedCounty) addNode(ctx context.Context) error {
	operator, err := openFirst(ctx, a.node.Portal, "operator")
	if err != nil {
		return err
	}
	code, err := operator.Code(ctx)
	if err != nil {
		return err
	}
	added, err := a.group.Join()
	if err != nil {
		return err
	}
	form := url.Values{"node": {added.Name}, "raft": {added.Raft}}
	address := "http://" + a.node.Door + nodeapi.OperatePath + string(nodes.Add)
	q, err := http.NewRequestWithContext(ctx, http.MethodPost, address, strings.NewReader(form.Encode()))
	if err != nil {
		return err
	}
	q.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	q.SetBasicAuth("operator", ownPass)
	q.Header.Set(nodeapi.CodeHeader, code)
	if err := exchangeJSON(q, new(any)); err != nil {
		return err
	}
	wanted, err := a.node.Status(ctx)
	if err != nil {
		return err
	}
	if err := added.Start(); err != nil {
		return err
	}
	return a.timed("new_node_s", func() error {
		for added.Running() {
			if s, err := added.Status(ctx); err == nil && s.Applied >= wanted.Applied {
				dumped, _ := filepath.Glob(filepath.Join(added.Dir, "records-000002")) // the pattern is sound
				a.emit(Figure{Bench: "aged.replace", Metric: "by_dump", Value: float64(len(dumped))})
				return nil
			}
			if err := protocol.Pause(ctx, 200*time.Millisecond); err != nil {
				return err
			}
		}
		return added.Ready(ctx) // quotes its log
	})
}

// restoreCopy restores the newest chain beside the running county, whose proof log must continue the restored one.
// Restore itself compares the state hash after each increment.
func (a *agedCounty) restoreCopy(ctx context.Context) error {
	place := archive.Folder(a.backups)
	chain, found, err := ledger.NewestProven(ctx, place)
	if err != nil {
		return err
	}
	if !found {
		return errors.New("no backup is proven")
	}
	var restored ledger.Restoration
	err = a.timed("restore_s", func() (err error) {
		restored, err = ledger.Restore(ctx, ledger.Restoring{
			Trust: ledger.Trust{Keys: seal.Derived(a.group.Secrets()), County: a.group.Public, Rand: rand.Reader},
			From:  place,
			Chain: chain,
			Dir:   filepath.Join(a.dir, "restored"),
			Peers: []ledger.Peer{{ID: "n1", Addr: "n1"}},
			Now:   time.Now(),
		})
		return err
	})
	if err != nil {
		return err
	}
	head := restored.Statement.From
	var live proof.Proof
	if err := askNode(ctx, a.node, fmt.Sprintf("/proof?change=%s&since=%d", a.stations[0].First(), head.Size), &live); err != nil {
		return err
	}
	return live.Check(a.group.Public, &head)
}
