package export

import (
	"context"
	"fmt"

	"xiangyi/cloud/connect/fhir/resource"
	"xiangyi/cloud/export/internal/ordered"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// entry is a Change with those of its revisions that are still part of their records.
type entry struct {
	at        protocol.Cursor
	change    protocol.Change
	revisions []revision
}

type revision struct {
	protocol.Head
	isHead bool
}

// reader interprets records for one goroutine. It writes nothing.
type reader struct {
	stored   protocol.Reader
	kinds    map[protocol.Kind]*kindRules
	engine   *care.Engine
	renderer resource.Renderer
	version  resource.Version
}

func (e *exporter) newReader(stored protocol.Reader) *reader {
	version := resource.Version{Cursor: e.Backup.Position, Updated: e.Backup.At}
	return &reader{stored: stored, kinds: e.kinds, engine: e.engine, renderer: newRenderer(), version: version}
}

// worker prepares entries. It may write to the exporter's files only within the steps that it hands to then.
type worker struct {
	*reader
	exporter *exporter
	then     func(ordered.Step)
}

func (e *exporter) writeLedger(ctx context.Context, progress *Progress) error {
	start := func(stored protocol.Reader) ordered.Prepare[*entry] {
		r := e.newReader(stored)
		return func(next *entry, then func(ordered.Step)) error { return (&worker{r, e, then}).prepareEntry(next) }
	}
	return ordered.Run(ctx, e.View, start, func(add func(*entry) error) error {
		read := 0
		return e.Ledger.EachRecentOpening(0, protocol.AllValues, func(at protocol.Cursor, c protocol.Change) (bool, error) {
			if read%1024 == 0 {
				progress.set("%d of about %d ledger entries written", read, e.Backup.Head.Size)
			}
			read++
			next, err := e.readEntry(at, c)
			if err != nil {
				return false, err
			}
			err = add(next)
			return err == nil, err
		})
	})
}

func (e *exporter) readEntry(at protocol.Cursor, c protocol.Change) (*entry, error) {
	next := &entry{at: at, change: c}
	for n, w := range c.Writes {
		if w.Value == nil { // destroyed
			continue
		}
		if e.kinds[w.Ref.Kind] == nil {
			return nil, fmt.Errorf("export %s: %w", w.Ref, ErrUnknownKind)
		}
		part, isHead, err := e.Ledger.Standing(c.Rev(n), w.Ref)
		if err != nil {
			return nil, fmt.Errorf("export %s: %w", w.Ref, err)
		}
		if part {
			next.revisions = append(next.revisions, revision{protocol.Head{Rev: c.Rev(n), Write: w, HLC: c.HLC}, isHead})
		}
	}
	return next, nil
}

func (w *worker) prepareEntry(next *entry) error {
	line, err := encodeAuditEntry(next.at, &next.change)
	if err != nil {
		return fmt.Errorf("encode the audit entry of %s: %w", next.change.Position, err)
	}
	w.then(func() error {
		w.exporter.manifest.Counts.Changes++
		return w.exporter.appendLine(auditFile, line)
	})
	for i := range next.change.Writes {
		w.exporter.people.add(&next.change.Writes[i])
	}
	for i := range next.revisions {
		if err := w.prepareRevision(next, &next.revisions[i]); err != nil {
			return fmt.Errorf("export %s: %w", next.revisions[i].Ref, err)
		}
	}
	return nil
}
