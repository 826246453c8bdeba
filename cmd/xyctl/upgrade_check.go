package main

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/signal"
	"path/filepath"
	"syscall"
	"time"

	"xiangyi/cloud/connect/sms"
	"xiangyi/cloud/ledger"
	"xiangyi/cloud/nodeapi"
	"xiangyi/cmd/internal/boot"
	"xiangyi/cmd/internal/install"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/seal"
)

// upgradeCheck reads a copy of the newest backup, because the running node may be of a release that knows no preview.
func upgradeCheck(out io.Writer, args []string) (err error) {
	var config, dir, in, aside, language string
	if err := options("upgrade check", args, func(f *flag.FlagSet) {
		f.StringVar(&config, "config", "", "")
		f.StringVar(&dir, "dir", "", "")
		f.StringVar(&in, "in", "", "")
		f.StringVar(&aside, "aside", "", "")
		f.StringVar(&language, "lang", "en", "")
	}); err != nil {
		return err
	}
	if config == "" {
		m, err := install.At(dir)
		if err != nil {
			return err
		}
		config = m.Config(install.Cloud)
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM) // so that the copy is removed
	defer stop()
	context.AfterFunc(ctx, stop) // a second signal ends the program at once
	scratch, err := os.MkdirTemp(aside, "upgrade-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(scratch)) }()
	report, err := previewUpgrade(ctx, config, in, scratch, language == "zh")
	if err != nil {
		return err
	}
	if report.chinese {
		if report.chineseSteps, err = runbookSteps(report.from); err != nil {
			return err
		}
	}
	if _, err := io.WriteString(out, report.String()); err != nil {
		return err
	}
	if report.fails() {
		return errIll
	}
	return nil
}

func previewUpgrade(ctx context.Context, config, in, scratch string, chinese bool) (*upgradeReport, error) {
	node, err := readNode(config)
	if err != nil {
		return nil, err
	}
	key, err := install.OpenKeystore(node.Safe)
	if err != nil {
		return nil, err
	}
	secrets, err := boot.Secrets(node.Secrets, key)
	if err != nil {
		return nil, err
	}
	from, chain, err := findChain(ctx, in, config, secrets.Key.Public())
	if err != nil {
		return nil, fmt.Errorf("%w\n  the check reads a backup: make one with xyctl backup now --whole", err)
	}
	from, progress := watchChain(from, chain)
	services := serviceregistry.Services()
	preview := ledger.Preview{
		From:  from,
		Chain: chain,
		Trust: ledger.Trust{Keys: seal.Derived(secrets), County: secrets.Key.Public(), Rand: rand.Reader},
		Kinds: care.Kinds(services),
		Dir:   filepath.Join(scratch, "records"),
		Now:   time.Now(),
	}
	status := runningStatus(node.Ops)
	report := &upgradeReport{
		chinese:     chinese,
		backup:      chain,
		finished:    finishedUpgrade(&status),
		unprotected: machinesWith(&status, fleet.DeviceUnprotected),
	}
	report.checkBrowsers(&status)
	err = withProgress("reading the backup", progress, func() error {
		return preview.View(ctx, func(r protocol.Reader) (err error) {
			if err := report.read(r, services); err != nil {
				return err
			}
			if status.Level < protocol.SupportedLevel() {
				report.oldStations, err = oldStations(r, node.Sites)
			}
			return err
		})
	})
	if err != nil {
		return nil, toDo(err, &node)
	}
	if preview.Now.Sub(chain.Until()) > time.Hour {
		report.missing = append(report.missing, report.say("A backup of the last hour: run xyctl backup now --whole, and check again.",
			"一小时以内的备份：请运行 xyctl backup now --whole，再重新检查。"))
	}
	report.sections, err = configuredSections(config, node.Dir, &secrets)
	if err != nil {
		return nil, err
	}
	if err := report.checkInstallation(config); err != nil {
		return nil, err
	}
	if err := report.checkTemplates(); err != nil {
		return nil, err
	}
	return report, report.checkSpace(&node, preview.Dir)
}

// runningStatus is empty if the node does not answer. The check then goes by the backup alone.
func runningStatus(node string) (status nodeapi.Status) {
	if err := ask(node, "/status", &status); err != nil {
		return nodeapi.Status{}
	}
	return status
}

// finishedUpgrade goes by the running node, since the backup may predate xyctl upgrade finish. It is nil if the upgrade is
// unfinished, or the node cannot tell.
func finishedUpgrade(status *nodeapi.Status) *nodeapi.UpgradeStatus {
	if status.Level < protocol.SupportedLevel() || status.Upgrade.Unfinished { // a node knows of no upgrade beyond its level
		return nil
	}
	return &status.Upgrade
}

// configuredSections returns the node's own configuration, with the shared settings that it does not override.
func configuredSections(config, dataDir string, secrets *seal.Secrets) (sections map[string]json.RawMessage, _ error) {
	if err := boot.Look(config, &sections); err != nil {
		return nil, err
	}
	_, working := nodeapi.StoredSettings(dataDir)
	if working == "" {
		return sections, nil
	}
	plain, err := working.Open(secrets)
	if err != nil {
		return nil, fmt.Errorf("open the shared settings: %w", err)
	}
	var shared boot.Shared
	if err := json.Unmarshal(plain, &shared); err != nil {
		return nil, fmt.Errorf("read the shared settings: %w", err)
	}
	for name, section := range shared.Sections {
		if sections[name] == nil {
			sections[name] = section
		}
	}
	return sections, nil
}

func (u *upgradeReport) checkTemplates() error {
	if u.sections["sms"] == nil {
		return nil
	}
	var settings sms.Settings
	if err := json.Unmarshal(u.sections["sms"], &settings); err != nil {
		return fmt.Errorf("read the sms settings: %w", err)
	}
	u.templates = settings.MissingTemplates()
	return nil
}

func (u *upgradeReport) checkSpace(node *nodeFile, restored string) error {
	var records int64
	err := filepath.Walk(restored, func(_ string, info fs.FileInfo, err error) error {
		if err == nil {
			records += info.Size()
		}
		return err
	})
	if err != nil {
		return fmt.Errorf("measure the records: %w", err)
	}
	if err := os.RemoveAll(restored); err != nil { // it may lie on a disk that is measured
		return err
	}
	if err := u.needSpace(node.Dir, records, u.say("the test restore of each backup", "试恢复每份备份")); err != nil {
		return err
	}
	if node.Backups.Dir == "" { // a bucket does not tell its free space
		return nil
	}
	backup := records // if the one that was read lies elsewhere
	if info, err := os.Stat(filepath.Join(node.Backups.Dir, u.backup.Whole)); err == nil {
		backup = info.Size()
	}
	if u.hasPacks() {
		return u.needSpace(node.Backups.Dir, backup, u.say("the next full backup", "下一次全量备份"))
	}
	return u.needSpace(node.Backups.Dir, 7*backup, u.say("seven weekly and monthly backups", "七份每周和每月的备份"))
}

func (u *upgradeReport) needSpace(dir string, bytes int64, purpose string) error {
	var disk syscall.Statfs_t
	if err := syscall.Statfs(dir, &disk); err != nil {
		return fmt.Errorf("measure the free space of %s: %w", dir, err)
	}
	if free := int64(disk.Bavail) * int64(disk.Bsize); free < bytes {
		u.missing = append(u.missing, u.say("%s more space in %s, for %s.", "还需要 %s 空间，位置是 %s，用于%s。",
			megabytes(bytes-free), dir, purpose))
	}
	return nil
}
