package main

import (
	"context"
	"crypto/rand"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"sync"
	"time"

	"xiangyi/cloud/archive"
	"xiangyi/cloud/export"
	"xiangyi/cloud/ledger"
	"xiangyi/protocol"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/seal"
)

// countyExport runs what xyctl export runs, on the backup of a county and on that of one with ten times the records.
func countyExport(r *run) error {
	key, err := seal.NewPrivateKey(rand.Reader)
	if err != nil {
		return err
	}
	job := export.Job{
		From:     archive.Folder(filepath.Join(r.dir, "backups")),
		Trust:    ledger.Trust{Keys: countyKeys(key), County: key.Public(), Rand: rand.Reader},
		Services: serviceregistry.Services(),
		Out:      filepath.Join(r.dir, "export"),
		Progress: &export.Progress{},
	}
	patients := sized(r, 100, 2000, 20_000)
	backups, err := r.backUpSizes(&job, patients, 10*patients)
	if err != nil {
		return err
	}
	job.Chain = ledger.Chain{Whole: backups[0]}
	small, err := r.measureExport(job, patients)
	if err != nil {
		return err
	}
	job.Chain = ledger.Chain{Whole: backups[1]}
	large, err := r.measureExport(job, 10*patients)
	if err != nil {
		return err
	}
	for i, f := range large {
		r.emit(small[i])
		f.Metric, f.Ratio, f.RatioTo = f.Metric+"_10x", f.Value/small[i].Value, "a tenth of the records"
		r.emit(f)
	}
	return nil
}

// backUpSizes grows one county, and makes a full backup at each number of patients.
func (r *run) backUpSizes(job *export.Job, sizes ...int) (names []string, _ error) {
	if err := os.Mkdir(job.From.String(), 0o700); err != nil {
		return nil, err
	}
	l, _, stop, err := r.fhirLedgerWith(job.Trust.Keys)
	if err != nil {
		return nil, err
	}
	defer stop()
	filled := 0
	for i, size := range sizes {
		if err := r.fhirFill(l, filled, size); err != nil {
			return nil, err
		}
		b, err := l.WriteBackup(r.ctx, job.From, time.Now().Add(time.Duration(i)*time.Second)) // names go by the second
		if err != nil {
			return nil, err
		}
		names, filled = append(names, b.Name), size
	}
	return names, nil
}

func (r *run) measureExport(job export.Job, patients int) ([]Figure, error) {
	defer debug.SetGCPercent(debug.SetGCPercent(100)) // the live heap is known only after each collection
	runtime.GC()
	runtime.GC() // the second empties the pools
	ctx, stop := context.WithCancel(r.ctx)
	var peakMB float64
	var sampler sync.WaitGroup
	sampler.Go(func() {
		live := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
		for protocol.Pause(ctx, 10*time.Millisecond) == nil {
			metrics.Read(live)
			peakMB = max(peakMB, float64(live[0].Value.Uint64())/(1<<20))
		}
	})
	began, ticks := time.Now(), cpuOf(os.Getpid())
	manifest, err := export.Run(r.ctx, job)
	seconds, cpu := time.Since(began).Seconds(), float64(cpuOf(os.Getpid())-ticks)/100
	stop()
	sampler.Wait()
	if err != nil {
		return nil, err
	}
	if want := int64(patients * fhirPerPatient); manifest.Counts.Resources < want {
		return nil, fmt.Errorf("exported %d resources, want %d", manifest.Counts.Resources, want)
	}
	return []Figure{
		{Bench: "export", Metric: "revisions", Value: float64(manifest.Counts.Revisions), Unit: "1"},
		{Bench: "export", Metric: "seconds", Value: seconds, Unit: "s"},
		{Bench: "export", Metric: "cpu_s", Value: cpu, Unit: "s"},
		{Bench: "export", Metric: "peak_heap_mb", Value: peakMB, Unit: "MB"},
	}, os.RemoveAll(job.Out)
}
