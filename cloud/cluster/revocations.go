package cluster

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"slices"
	"sync"
	"time"

	"xiangyi/cloud/archive"
	"xiangyi/protocol"
	"xiangyi/protocol/care/service/operations/stations"
	"xiangyi/protocol/seal"
)

// Part of the stored format.
const (
	revocationsFolder = "revocations"
	revocationsFile   = "hosts"
)

// revocationsTime bounds one exchange with the backup location, and so how long it can delay a node's start.
const revocationsTime = 10 * time.Second

// revocationList has the revoked station hosts, and keeps them beside the backups. A county that goes back to any
// backup or disk image therefore refuses those hosts from its first connection on. It is safe for concurrent use.
type revocationList struct {
	place archive.Place // nil: this node keeps no backups
	key   seal.Key

	mu    sync.Mutex
	known []stations.RevocationCopy
}

// mergeRevocations keeps the later word on each host.
func mergeRevocations(into, from []stations.RevocationCopy) (merged []stations.RevocationCopy, changed bool) {
	merged = slices.Clone(into)
	for _, c := range from {
		at := slices.IndexFunc(merged, func(o stations.RevocationCopy) bool { return o.Site == c.Site && o.Box == c.Box })
		switch {
		case at < 0:
			merged, changed = append(merged, c), true
		case c.At.After(merged[at].At):
			merged[at], changed = c, true
		}
	}
	return merged, changed
}

func (l *revocationList) learn(copies []stations.RevocationCopy) []stations.RevocationCopy {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.known, _ = mergeRevocations(l.known, copies)
	return l.known
}

// read takes a file that does not open for an empty one, so that it is written again.
func (l *revocationList) read(ctx context.Context) (stored []stations.RevocationCopy, err error) {
	file, err := l.place.Open(ctx, revocationsFile)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	defer file.Close()
	sealed, err := io.ReadAll(file)
	if err != nil {
		return nil, err
	}
	raw, err := seal.Open(l.key, sealed, []byte(revocationsFile))
	if err != nil {
		return nil, nil
	}
	err = json.Unmarshal(raw, &stored)
	return stored, err
}

// exchange learns what is stored, and stores what is missing there. Nodes that share a location may overwrite each
// other, which the next exchange mends.
func (l *revocationList) exchange(ctx context.Context, rand io.Reader) error {
	ctx, cancel := context.WithTimeout(ctx, revocationsTime)
	defer cancel()
	stored, err := l.read(ctx)
	if err != nil {
		return fmt.Errorf("read the revoked hosts: %w", err)
	}
	all, changed := mergeRevocations(stored, l.learn(stored))
	if !changed {
		return nil
	}
	raw, err := json.Marshal(all)
	if err != nil {
		return err
	}
	sealed, err := seal.Seal(l.key, rand, raw, []byte(revocationsFile))
	if err != nil {
		return err
	}
	err = l.place.Put(ctx, revocationsFile, func(w io.Writer) error {
		_, err := w.Write(sealed)
		return err
	})
	if err != nil {
		return fmt.Errorf("store the revoked hosts: %w", err)
	}
	return nil
}

// lost lists the revocations that the ledger lacks: of one site, or of all if site is empty.
func (l *revocationList) lost(r protocol.Reader, site protocol.Site) (out []stations.RevocationCopy, err error) {
	l.mu.Lock()
	known := l.known
	l.mu.Unlock()
	for _, c := range known {
		if site != "" && c.Site != site {
			continue
		}
		lost, err := c.Lost(r)
		if err != nil {
			return nil, err
		}
		if lost {
			out = append(out, c)
		}
	}
	return out, nil
}

// openRevocations runs before the gateway admits anybody.
func (n *Node) openRevocations(backups archive.Place) {
	l := &n.keeper.revoked
	l.place, l.key = backups.Within(revocationsFolder), seal.Derive(n.Secrets.Site[:], "xiangyi revoked hosts")
	if err := l.exchange(context.Background(), n.Rand); err != nil {
		n.Log.Warn("the list of revoked hosts beside the backups is read later", "err", err)
	}
}

// keepRevocations follows the ledger's admissions.
func (n *Node) keepRevocations(ctx context.Context) error {
	for cursor := n.ledger.Last(); ctx.Err() == nil; cursor = n.nextAdmission(ctx, cursor) {
		if err := n.syncRevocations(ctx); err != nil && ctx.Err() == nil {
			n.Log.Warn("the list of revoked hosts beside the backups is not up to date", "err", err)
		}
	}
	return ctx.Err()
}

func (n *Node) syncRevocations(ctx context.Context) error {
	err := n.ledger.View(ctx, func(r protocol.Reader) error {
		copies, err := stations.RevocationCopies(r)
		n.keeper.revoked.learn(copies)
		return err
	})
	if err != nil {
		return err
	}
	if err := n.keeper.revoked.exchange(ctx, n.Rand); err != nil {
		return err
	}
	if !n.ledger.IsLeader() {
		return nil
	}
	return n.restoreRevocations(ctx)
}

// restoreRevocations puts lost ones back into the ledger. It runs on the leader.
func (n *Node) restoreRevocations(ctx context.Context) error {
	var lost []stations.RevocationCopy
	err := n.ledger.View(ctx, func(r protocol.Reader) (err error) {
		lost, err = n.keeper.revoked.lost(r, "")
		return err
	})
	if err != nil {
		return err
	}
	for _, c := range lost {
		if err := n.system(ctx, stations.ActRestoreRevocation, c); err != nil {
			return fmt.Errorf("revoke the host of %s again: %w", c.Site, err)
		}
	}
	return nil
}
