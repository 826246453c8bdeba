package ledger

import (
	"bytes"
	"context"
	"encoding/gob"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/proof"
	"xiangyi/protocol/seal"
	"xiangyi/replication/store"
)

const (
	auditName = "AUDIT" // the checkpoint, in the node's directory

	auditSample = 256 // entries audited before the node serves, so that wrong secrets are refused
	auditStep   = 256 // entries between progress reports

	checkpointEvery = 30 * time.Second
)

// RestoreAudit is the progress of the full audit that a node runs after it was restored from a backup.
type RestoreAudit struct {
	Checked uint64    `json:"checked"`         // entries of the proof log
	Total   uint64    `json:"total"`           // includes what arrived before the node's last start
	Passed  time.Time `json:"passed,omitzero"` // zero while it runs, and after a failure
	Fault   string    `json:"fault,omitempty"` // the first entry that differs; kept until an audit passes
}

// Pending reports whether restored data has yet to pass its audit. It is false for nil.
func (r *RestoreAudit) Pending() bool { return r != nil && r.Passed.IsZero() }

// RestoreAudit returns nil unless this node's directory was made from a backup.
func (l *Ledger) RestoreAudit() *RestoreAudit { return l.restoreAudit.Load() }

// auditCheckpoint is an auditor's state between two entries.
type auditCheckpoint struct {
	Progress RestoreAudit
	After    protocol.Cursor
	Papers   map[protocol.Rev]seal.Digest
	Behind   map[protocol.Rev]Fault
	Named    map[protocol.Rev]bool
}

func (c *auditCheckpoint) save(dir string) error {
	var b bytes.Buffer
	if err := gob.NewEncoder(&b).Encode(c); err != nil {
		return fmt.Errorf("encode audit checkpoint: %w", err)
	}
	return keystore.Write(filepath.Join(dir, auditName), b.Bytes())
}

// readCheckpoint returns nil if there is none. An unreadable one starts the audit again.
func readCheckpoint(dir string) *auditCheckpoint {
	raw, err := os.ReadFile(filepath.Join(dir, auditName))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	var c auditCheckpoint
	if err != nil || gob.NewDecoder(bytes.NewReader(raw)).Decode(&c) != nil {
		return &auditCheckpoint{}
	}
	return &c
}

// verify checks the loaded proof log against the signed head, and leaves a checkpoint that makes the node compare
// the entries with that log. Anybody can recompute the checksum of an unsigned backup, so that is audited here.
func (o *Restoring) verify(loaded *aside, head *proof.Head) error {
	var c auditCheckpoint
	err := loaded.shelf.view(func(s *store.Snapshot) error {
		a, err := newAuditor(s)
		if err != nil {
			return err
		}
		c.Progress.Total = a.size
		if o.AuditFirst || !loaded.signed || a.size <= auditSample {
			c.Progress.Checked, c.Progress.Passed = a.size, o.Now
			return audit(s, head, o.County)
		}
		if err := checkHead(s, head, o.County); err != nil {
			return err
		}
		if _, err := a.walk(0, func(protocol.Cursor) bool { return a.next < auditSample }); err != nil {
			return err
		}
		return a.tree(head)
	})
	if err != nil {
		return err
	}
	return c.save(o.Dir)
}

// auditRestored runs a pending audit on one core. A failed one is repeated from its last checkpoint at each start,
// since the cause may have been a read error.
func (l *Ledger) auditRestored(ctx context.Context) {
	c := readCheckpoint(l.opts.Dir)
	if c == nil || !c.Progress.Pending() {
		return
	}
	done, err := l.continueAudit(ctx, c)
	if f := (*Fault)(nil); c.After > 0 && errors.As(err, &f) && f.Words == hidden {
		// Retention, or a station that completes a returned Change, can outdate the checkpoint's open revisions.
		// Only a pass over one snapshot tells that from damage.
		c = &auditCheckpoint{Progress: RestoreAudit{Fault: c.Progress.Fault}}
		l.saveCheckpoint(c)
		done, err = l.continueAudit(ctx, c)
	}
	progress := *l.RestoreAudit()
	switch {
	case errors.Is(err, protocol.ErrClosed), err == nil && !done:
		return
	case err != nil:
		l.log.Error("the restored data failed its audit", "error", err)
		if last := readCheckpoint(l.opts.Dir); last != nil {
			c = last
		}
		c.Progress.Fault, c.Progress.Total = err.Error(), progress.Total
		progress.Fault = err.Error()
	default:
		l.log.Info("the restored data passed its audit", "entries", progress.Total)
		progress = RestoreAudit{Checked: progress.Total, Total: progress.Total, Passed: l.opts.Now()}
		c = &auditCheckpoint{Progress: progress}
	}
	l.saveCheckpoint(c)
	l.restoreAudit.Store(&progress)
}

// continueAudit audits one snapshot from a checkpoint to its end, or until the context ends.
func (l *Ledger) continueAudit(ctx context.Context, from *auditCheckpoint) (done bool, err error) {
	err = l.shelf.view(func(s *store.Snapshot) error {
		a, err := newAuditor(s)
		if err != nil {
			return err
		}
		a.next = from.Progress.Checked
		maps.Copy(a.papers, from.Papers)
		maps.Copy(a.behind, from.Behind)
		maps.Copy(a.named, from.Named)
		report := func() *RestoreAudit {
			progress := &RestoreAudit{Checked: a.next, Total: a.size, Fault: from.Progress.Fault}
			l.restoreAudit.Store(progress)
			return progress
		}
		progress, due := report(), time.Now().Add(checkpointEvery)
		done, err = a.walk(from.After, func(at protocol.Cursor) bool {
			if a.next-progress.Checked < auditStep {
				return true
			}
			progress = report()
			stop := ctx.Err() != nil
			if began := time.Now(); stop || began.After(due) {
				l.saveCheckpoint(&auditCheckpoint{*progress, at, a.papers, a.behind, a.named})
				due = time.Now().Add(max(checkpointEvery, 20*time.Since(began))) // at most 5 % of the time
			}
			return !stop
		})
		if err != nil || !done {
			return err
		}
		return a.hides()
	})
	return done, err
}

// saveCheckpoint only logs a failure: the next start repeats the work since the previous checkpoint.
func (l *Ledger) saveCheckpoint(c *auditCheckpoint) {
	if err := c.save(l.opts.Dir); err != nil {
		l.log.Warn("the audit's checkpoint was not saved", "error", err)
	}
}
