package main

import (
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"time"

	"xiangyi/cloud/export"
	"xiangyi/cmd/internal/boot"
	"xiangyi/cmd/internal/testcluster"
)

// importedExport runs the program xyctl, or the one that XYCTL names, on the backup of a county whose residents were
// imported. COUNTY names a directory that keeps the backup, so that a second run exports the same one.
func importedExport(r *run) error {
	rows, err := r.importRows(sized(r, 100, 12_000, 120_000), 1)
	if err != nil {
		return err
	}
	xyctl := os.Getenv("XYCTL")
	if xyctl == "" {
		xyctl = filepath.Join(r.dir, "xyctl")
		if err := r.build("xyctl"); err != nil {
			return err
		}
	}
	dir := cmp.Or(os.Getenv("COUNTY"), r.dir)
	secrets, backups, out := filepath.Join(dir, "secrets.json"), filepath.Join(dir, "backups"), filepath.Join(r.dir, "export")
	if _, err := os.Stat(secrets); err != nil {
		if err := r.backUpImported(rows, xyctl, backups, secrets); err != nil {
			return fmt.Errorf("import %d rows: %w", rows, err)
		}
	}
	cmd, began := exec.CommandContext(r.ctx, xyctl, "export", "--secrets", secrets, "--backups", backups, "--out", out), time.Now()
	if said, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("export: %w: %s", err, said)
	}
	seconds, used := time.Since(began).Seconds(), cmd.ProcessState
	if err := checkExportedResidents(out, rows); err != nil {
		return err
	}
	const bench = "export.imported"
	r.emit(Figure{Bench: bench, Metric: "seconds", Value: seconds, Unit: "s"})
	r.emit(Figure{Bench: bench, Metric: "cpu_s", Value: (used.UserTime() + used.SystemTime()).Seconds(), Unit: "s"})
	r.emit(Figure{Bench: bench, Metric: "peak_mb", Value: float64(used.SysUsage().(*syscall.Rusage).Maxrss) / 1024, Unit: "MB"})
	return nil
}

// backUpImported writes the secrets last, so that they mark a complete backup.
func (r *run) backUpImported(rows int, xyctl, backups, secrets string) error {
	program, err := r.cloudProgram()
	if err != nil {
		return err
	}
	if err := os.MkdirAll(backups, 0o700); err != nil {
		return err
	}
	i := &importRun{run: r, rows: rows, sites: testcluster.Sites(sized(r, 6, 200, 200))}
	if err := r.withRegisteredSites(program, i.sites, i.measure); err != nil {
		return err
	}
	g, err := testcluster.Open(testcluster.Options{
		Dir: filepath.Dir(i.node.Dir), Program: program, Nodes: 1, Sites: i.sites, Backups: backups,
	})
	if err != nil {
		return err
	}
	defer g.Close()
	if err := g.Start(r.ctx); err != nil {
		return err
	}
	backUp := exec.CommandContext(r.ctx, xyctl, "backup", "now", "--whole", "--node", g.Nodes[0].Door)
	if said, err := backUp.CombinedOutput(); err != nil {
		return fmt.Errorf("back up: %w: %s", err, said)
	}
	return boot.WriteSecrets(secrets, g.Secrets())
}

func checkExportedResidents(dir string, imported int) error {
	raw, err := os.ReadFile(filepath.Join(dir, export.ManifestFile))
	if err != nil {
		return err
	}
	var manifest export.Manifest
	if err := json.Unmarshal(raw, &manifest); err != nil {
		return fmt.Errorf("read the manifest: %w", err)
	}
	for _, f := range manifest.Files {
		if f.Name == "tables/residents.txt" && *f.Rows >= imported {
			return nil
		}
	}
	return fmt.Errorf("the export lacks some of %d residents", imported)
}
