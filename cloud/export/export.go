// Package export writes all of a county's data in open formats, from a backup. docs/reference/export.md describes the
// files.
//
// One pass over the ledger writes the audit log and every revision, and with each record's newest revision its FHIR
// resources, media and signatures. Workers prepare the lines on every core, and one goroutine writes them in the
// ledger's order. Only a personFilter is kept from one record to the next. The patient summaries follow as FHIR resources,
// and package tables then reads the same records.
package export

import (
	"context"
	"errors"
	"fmt"
	"io"
	"iter"
	"sync/atomic"

	"xiangyi/cloud/archive"
	"xiangyi/cloud/archive/copies"
	"xiangyi/cloud/export/internal/ordered"
	"xiangyi/cloud/export/tables"
	"xiangyi/cloud/ledger"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/dictionary"
	"xiangyi/protocol/host/recording"
	"xiangyi/protocol/proof"
	"xiangyi/protocol/seal"
	"xiangyi/protocol/stamp"
	"xiangyi/replication/blobs"
	"xiangyi/replication/store"
)

// Job exports a backup into a new directory.
type Job struct {
	From     archive.Place
	Chain    ledger.Chain
	Trust    ledger.Trust
	Services []care.Service
	Out      string
	Progress *Progress
	Cleared  func(path string) // is told of each directory that a killed export had left
}

// Progress says what an export is doing. It may be read while the export runs.
type Progress struct{ text atomic.Value }

// String is empty while the backup is restored and audited.
func (p *Progress) String() string {
	text, _ := p.text.Load().(string)
	return text
}

func (p *Progress) set(format string, args ...any) { p.text.Store(fmt.Sprintf(format, args...)) }

// Run restores the backup beside Out and exports it. Out appears complete or not at all, and nothing else stays.
func Run(ctx context.Context, job Job) (manifest *Manifest, err error) {
	stage, err := openStaging(job.Out, job.Cleared)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, stage.close()) }()
	backup := ledger.Preview{
		From:  cancellablePlace{job.From},
		Chain: job.Chain,
		Trust: job.Trust,
		Kinds: care.Kinds(job.Services),
		Dir:   stage.records(),
	}
	err = backup.ViewRestored(ctx, func(view ledger.Views, head proof.Head) error {
		return view(func(s *store.Snapshot) (err error) {
			manifest, err = Write(ctx, stage.partial, job.Progress, job.source(ctx, s, view, head))
			return err
		})
	})
	if ctx.Err() != nil { // a read that it cut short must not be reported as damage
		return nil, fmt.Errorf("interrupted, and nothing is kept: %w", ctx.Err())
	}
	if err != nil {
		return nil, err
	}
	return manifest, stage.commit()
}

func (job *Job) source(ctx context.Context, s *store.Snapshot, view ledger.Views, head proof.Head) Source {
	people := newPersonFilter(care.Kinds(job.Services))
	return Source{
		Snapshot: restored{s, people},
		View: func(look func(protocol.Reader) error) error {
			return view(func(s *store.Snapshot) error { return look(restored{s, people}) })
		},
		Ledger:   s,
		Blobs:    backupBlobs{ctx, job.From, job.Trust.Keys},
		Services: job.Services,
		Backup: Backup{
			Full:       job.Chain.Whole,
			Increments: len(job.Chain.Links),
			At:         head.At.In(care.Zone),
			Position:   s.Last(),
			Head:       head,
		},
		people: people,
	}
}

// restored is a snapshot of the restored backup.
type restored struct {
	*store.Snapshot
	people *personFilter
}

// Stamps keeps the engine from caching derived values. A pass does not come back to a resident, and noting what a
// summary has read costs as much as building it.
func (restored) Stamps() (stamp.Snapshot, bool) { return stamp.Snapshot{}, false }

func (r restored) Scan(q protocol.Query) iter.Seq2[protocol.Record, error] {
	if r.people.rulesOut(&q) {
		return func(func(protocol.Record, error) bool) {}
	}
	return r.Snapshot.Scan(q)
}

// Ledger is the order of a snapshot's Changes.
type Ledger interface {
	EachRecentOpening(after protocol.Cursor, open func(*protocol.Change) bool,
		visit func(protocol.Cursor, protocol.Change) (more bool, err error)) error
	Standing(rev protocol.Rev, ref protocol.Ref) (part, newest bool, err error)
}

// Source is what Write exports.
type Source struct {
	Snapshot protocol.Reader // the store's own, since the identity rules use its further methods
	View     ordered.View    // gives each worker such a reader
	Ledger   Ledger
	Blobs    recording.BlobReader // its errors are fs.ErrNotExist and blobs.ErrDamaged
	Services []care.Service
	Backup   Backup

	people *personFilter // that the readers ask; nil if they ask none
}

// exporter is one run of Write.
type exporter struct {
	Source
	*output
	reader   *reader // of Snapshot, for media and signatures
	kinds    map[protocol.Kind]*kindRules
	engine   *care.Engine
	signed   signedWriter
	tables   []tables.Table
	manifest Manifest
}

// Write fills an empty directory. The manifest comes last, when everything else is on the disk.
func Write(ctx context.Context, dir string, progress *Progress, source Source) (*Manifest, error) {
	kinds := dictionary.Of(source.Services)
	e := &exporter{
		Source:   source,
		output:   &output{dir: dir, lines: map[string]*lineFile{}},
		kinds:    rulesOf(kinds, source.Services),
		manifest: Manifest{Format: format, Backup: source.Backup},
	}
	err := e.writeData(ctx, progress)
	if err := errors.Join(err, e.signed.close(), e.output.close()); err != nil {
		return nil, err
	}
	if err := e.writeDictionary(kinds); err != nil {
		return nil, fmt.Errorf("write the dictionary: %w", err)
	}
	if err := e.writeManifest(ctx, progress); err != nil {
		return nil, fmt.Errorf("write the manifest: %w", err)
	}
	return &e.manifest, nil
}

func (e *exporter) writeData(ctx context.Context, progress *Progress) (err error) {
	names := []string{auditFile, mediaIndex, signedIndex, missingFile}
	for kind := range e.kinds {
		names = append(names, recordsFile(kind))
	}
	for _, name := range names { // an empty file shows that there is nothing, where a missing one would not
		if _, err := e.lineFile(name); err != nil {
			return err
		}
	}
	if e.engine, err = care.NewEngine(nil, care.InCounty, nil, e.Services); err != nil { // it only links records
		return err
	}
	e.reader = e.newReader(e.Snapshot)
	if err := e.writeRevocations(); err != nil {
		return err
	}
	if err := e.writeLedger(ctx, progress); err != nil {
		return err
	}
	e.people.finish()
	if err := e.writeSummaries(ctx, progress); err != nil {
		return err
	}
	return e.writeTables(ctx, progress)
}

// backupBlobs reads the copies that lie beside a backup.
type backupBlobs struct {
	ctx  context.Context
	from archive.Place
	keys seal.Keyring
}

func (b backupBlobs) Read(name string) (mediaType string, data []byte, err error) {
	ref, err := blobs.ParseRef(name)
	if err != nil {
		return "", nil, errors.Join(blobs.ErrDamaged, err)
	}
	m, data, err := copies.Read(b.ctx, b.from, b.keys, ref)
	return m.Type, data, err
}

// cancellablePlace stops reading a file when the context ends, since a full backup takes minutes.
type cancellablePlace struct{ archive.Place }

func (p cancellablePlace) Open(ctx context.Context, name string) (io.ReadCloser, error) {
	file, err := p.Place.Open(ctx, name)
	if err != nil {
		return nil, err
	}
	return cancellableFile{file, ctx}, nil
}

type cancellableFile struct {
	io.ReadCloser
	ctx context.Context
}

func (f cancellableFile) Read(p []byte) (int, error) {
	if err := f.ctx.Err(); err != nil {
		return 0, err
	}
	return f.ReadCloser.Read(p)
}
