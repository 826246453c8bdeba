package storm

import (
	"context"
	"errors"
	"fmt"
	"syscall"

	"xiangyi/cmd/internal/testcluster"
	"xiangyi/protocol"
)

// judge looks whether every promise was kept.
func (w *weather) judge(ctx context.Context) error {
	return errors.Join(
		w.report.Step("the nodes hold the same", func() (string, error) { return w.group.Level(ctx) }),
		w.report.Step("each answer could have been one county's (porcupine)", w.histories),
		w.report.Step("every receipt is found in each node's records, once", w.receiptsHeld),
	)
}

func (w *weather) histories() (string, error) {
	exchanges := 0
	var failed []error
	for _, r := range w.racers {
		exchanges += len(r.history)
		failed = append(failed, r.judged(w.Dir))
	}
	return fmt.Sprintf("%d exchanges on %d lanes", exchanges, len(w.racers)), errors.Join(failed...)
}

// receiptsHeld ends the nodes and reads their records.
func (w *weather) receiptsHeld() (string, error) {
	for _, n := range w.group.Nodes {
		n.Signal(syscall.SIGTERM)
	}
	if err := w.group.Close(); err != nil {
		return "", err
	}
	promised := w.promised()
	for _, n := range w.group.Nodes {
		found, err := w.found(n)
		if err != nil {
			return "", err
		}
		if err := compare(n.Name, promised, found); err != nil {
			return "", err
		}
	}
	return fmt.Sprintf("%d Changes with a receipt", len(promised)), nil
}

// promised are the keys of all Changes that a receipt covers.
func (w *weather) promised() map[string]bool {
	out := map[string]bool{}
	add := func(p *testcluster.Packed) {
		for _, key := range p.Keys {
			out[key] = true
		}
	}
	for _, l := range w.loads {
		for i := range l.sent {
			if held := l.station.Receipts; len(held) > 0 && l.sent[i].Last <= held[len(held)-1].HighWater {
				add(&l.sent[i])
			}
		}
	}
	for _, r := range w.racers {
		for i := range r.frames[:r.reached] {
			add(&r.frames[i])
		}
	}
	return out
}

// found counts the stations' Changes in the records of a node, by key.
func (w *weather) found(n *testcluster.Node) (map[string]int, error) {
	out := map[string]int{}
	err := w.group.Feed(n, func(_ protocol.Cursor, c *protocol.Change) error {
		if c.Site != protocol.County {
			out[c.Key]++
		}
		return nil
	})
	return out, err
}

// compare names the first promise that a node broke.
func compare(node string, promised map[string]bool, found map[string]int) error {
	for key := range promised {
		if found[key] == 0 {
			return fmt.Errorf("%s lost %s, which has a receipt", node, key)
		}
	}
	for key, n := range found {
		if n > 1 {
			return fmt.Errorf("%s holds %s %d times", node, key, n)
		}
	}
	return nil
}
