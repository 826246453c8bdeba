package main

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"path/filepath"
	"syscall"
	"time"

	"xiangyi/cloud/export"
	"xiangyi/cloud/ledger"
	"xiangyi/cmd/internal/boot"
	"xiangyi/cmd/internal/install"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/seal"
)

// exportCounty writes all data in open formats. It reads only the kit and the backups, and keeps the keys in memory.
func exportCounty(out io.Writer, args []string) error {
	var kitFile, secretsFile, backups, in, to string
	if err := options("export", args, func(f *flag.FlagSet) {
		f.StringVar(&kitFile, "kit", "", "")
		f.StringVar(&secretsFile, "secrets", "", "")
		f.StringVar(&backups, "backups", "", "")
		f.StringVar(&in, "in", "", "")
		f.StringVar(&to, "out", "", "")
	}); err != nil {
		return err
	}
	if kitFile == "" && secretsFile == "" {
		return errKitMissing
	}
	if to == "" {
		return errors.New("--out is missing: a new directory, on an encrypted disk")
	}
	signals := []os.Signal{os.Interrupt, syscall.SIGTERM, syscall.SIGPIPE} // each would leave the clear text behind
	if !signal.Ignored(syscall.SIGHUP) {                                   // as under nohup
		signals = append(signals, syscall.SIGHUP)
	}
	ctx, stop := signal.NotifyContext(context.Background(), signals...)
	defer stop()
	secrets, kitBackups, err := exportSecrets(kitFile, secretsFile)
	if err != nil {
		return err
	}
	job, err := exportJob(ctx, secrets, cmp.Or(backups, kitBackups), in)
	if err != nil {
		return err
	}
	if job.Out, err = outsideBackups(to, job.From.String()); err != nil {
		return err
	}
	var restoring func() string
	job.From, restoring = watchChain(job.From, job.Chain)
	var manifest *export.Manifest
	err = withProgress("export", func() string { return cmp.Or(job.Progress.String(), restoring()) }, func() (err error) {
		manifest, err = export.Run(ctx, job)
		return err
	})
	if err != nil {
		return toDo(err, &nodeFile{})
	}
	return reportExport(out, job.Out, manifest)
}

// exportSecrets reads the kit, or else an unsealed secrets file such as the demo's. Only a kit names the backups.
func exportSecrets(kitFile, secretsFile string) (secrets seal.Secrets, backups string, err error) {
	if kitFile == "" {
		secrets, err = boot.Secrets(secretsFile, nil)
		return secrets, "", err
	}
	kit, err := install.ReadKit(kitFile)
	if err != nil {
		return secrets, "", err
	}
	secrets, err = boot.UnmarshalSecrets(kit.Credentials.Secrets)
	return secrets, kit.BackupDir(), err
}

func exportJob(ctx context.Context, secrets seal.Secrets, backups, in string) (job export.Job, _ error) {
	if _, err := os.Stat(in); err != nil { // no file is named, or only its name among the backups
		if backups == "" {
			return job, errors.New("--backups is missing: the directory of the backups. Copy a bucket to a directory first")
		}
		in = filepath.Join(backups, in)
	}
	choice, err := chooseBackup(ctx, in, "", secrets.Key.Public())
	if err != nil {
		return job, fmt.Errorf("%w\n  name the directory of the backups with --backups", err)
	}
	choice.print(os.Stderr)
	return export.Job{
		From:     choice.from,
		Chain:    choice.chain,
		Trust:    ledger.Trust{Keys: seal.Derived(secrets), County: secrets.Key.Public(), Rand: rand.Reader},
		Services: serviceregistry.Services(),
		Progress: &export.Progress{},
		Cleared:  func(path string) { fmt.Fprintf(os.Stderr, "\nremoved %s, which a killed export had left\n", path) },
	}, nil
}

// outsideBackups makes the output's path absolute. Clear text must not lie among the backups, which are copied elsewhere.
func outsideBackups(to, backups string) (string, error) {
	to, err := filepath.Abs(to)
	if err != nil {
		return "", err
	}
	parent, err := filepath.EvalSymlinks(filepath.Dir(to))
	if err != nil {
		return "", fmt.Errorf("--out: %w", err)
	}
	folder, err := os.Stat(backups)
	if err != nil {
		return "", err
	}
	for dir := parent; dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		info, err := os.Stat(dir)
		if err != nil {
			return "", fmt.Errorf("--out: %w", err)
		}
		if os.SameFile(info, folder) {
			return "", fmt.Errorf("--out %s is inside the backups, and an export is not encrypted: name another place", to)
		}
	}
	return to, nil
}

func reportExport(out io.Writer, dir string, m *export.Manifest) error {
	n := &m.Counts
	_, err := fmt.Fprintf(out, "Exported to %s, as of %s:\n"+
		"  %d records in %d revisions, %d audit entries, %d FHIR resources, %d media files, %d signatures.\n"+
		"It is not encrypted, and names every resident. Guard it as runbook/export.md says.\n",
		dir, m.Backup.At.Format(time.RFC3339), n.Records, n.Revisions, n.Changes, n.Resources, n.Media, n.Signatures)
	if err != nil {
		return err
	}
	if n.Missing > 0 {
		return fmt.Errorf("%w: %d files or table entries could not be exported. All else is; see \"missing\" in %s",
			errIll, n.Missing, filepath.Join(dir, export.ManifestFile))
	}
	return nil
}
