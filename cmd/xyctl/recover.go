package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	"xiangyi/cloud/nodeapi"
	"xiangyi/cmd/internal/install"
)

var errKitMissing = errors.New("--kit is missing: the file from xyctl init or xyctl backup kit")

// recoverCounty rebuilds a node on an empty machine from the recovery kit and the backups. It becomes a county of one
// that the others join, unless --paper has every former member restored from the backup.
func recoverCounty(out io.Writer, args []string) error {
	var s setup
	var kitFile string
	job := restoreJob{keepAddresses: true}
	if err := options("recover", args, func(f *flag.FlagSet) {
		s.flags(f)
		job.flags(f)
		f.StringVar(&kitFile, "kit", "", "")
		f.BoolVar(&job.rehearse, "rehearse", false, "")
	}); err != nil {
		return err
	}
	if kitFile == "" {
		return errKitMissing
	}
	if job.rehearse && job.paper != "" {
		return errors.New("a rehearsal is one node: leave --paper out")
	}
	node, config, err := s.unpack(kitFile, job.rehearse)
	if err != nil {
		return err
	}
	m := s.machine
	job.exact = job.paper == ""
	var result map[string]any
	if err := m.Try(install.Cloud, config, func(path string) (err error) {
		job.config = path
		if !job.rehearse {
			if err := adoptBackups(m, path, job.in); err != nil {
				return err
			}
		}
		result, err = job.run()
		if err != nil || !job.rehearse {
			return err
		}
		return markRehearsal(path)
	}); err != nil {
		return err
	}
	fmt.Fprintf(out, "%s is restored from %s, as of %s.\n", node.Name, result["backup"], chinaStamp(result["until"].(time.Time)))
	s.tellProtection(out)
	if job.paper != "" {
		_, err := fmt.Fprintf(out, "Recover all of %v with a copy of %s. Then run xyctl start on each, in any order.\n\n%s",
			result["members"], job.paper, revocationAdvice+pausedAdvice(node.Ops))
		return err
	}
	if err := launch(m, install.Cloud, "/readyz"); err != nil {
		return err
	}
	if err := awaitSettings(m, node); err != nil {
		return err
	}
	if job.rehearse {
		_, err := fmt.Fprintf(out, "The rehearsal is running at %s. It contacts nothing and makes no backups, also after a restart.\n"+
			"Check the records. Then run xyctl stop, and delete %s and the data and keys in %s.\n",
			node.PortalURL(), m.Config(install.Cloud), m.State)
		return err
	}
	if err := awaitVote(m, node); err != nil {
		return err
	}
	fmt.Fprintf(out, "The county is running at %s. Stations resend their work; follow them with:\n"+
		"  xyctl restore report --node %s\n\n%s\n", node.PortalURL(), node.Ops, revocationAdvice+pausedAdvice(node.Ops))
	_, err = fmt.Fprintln(out, "For each other node, run xyctl token here and xyctl join there.")
	return err
}

// awaitSettings waits for the restart of a node that has found shared settings in its records.
func awaitSettings(m install.Machine, node install.Node) error {
	return waitFor(m, install.Cloud, startTimeout, func() bool {
		s := look(context.Background(), node.Ops).node
		return s != nil && s.LeaderID != "" && !s.Settings.RestartDue
	})
}

const revocationAdvice = "Revoked station hosts stay revoked: their list lies beside the backups.\n" +
	"If this is a copy of the backups from before a host was revoked, revoke it again now, in the portal under 站点管理.\n\n"

// markRehearsal runs before the configuration is in place, so the records cannot start unmarked.
func markRehearsal(config string) error {
	f, err := readNode(config)
	if err != nil {
		return err
	}
	return nodeapi.MarkRehearsal(f.Dir)
}

// adoptBackups gives the backup directory to the node, which reads its photos back from there.
func adoptBackups(m install.Machine, config, in string) error {
	if _, _, _, err := listBackups(context.Background(), in, config); err != nil {
		return fmt.Errorf("%w\n  name the directory of the backups with --backups", err)
	}
	f, err := readNode(config)
	if err != nil || f.Backups.Dir == "" {
		return err
	}
	if err := m.AllowBackups(f.Backups.Dir); err != nil {
		return err
	}
	return m.Own(f.Backups.Dir)
}

// findBackups resolves --backups. A rehearsal gets no right to write there. A copy on the data disk is accepted, since
// the county must come back first; the node then reports it as a fault.
func (s *setup) findBackups(rehearse bool) (err error) {
	if _, err := os.Stat(s.backups); err != nil {
		return err
	}
	if s.backups, err = filepath.Abs(s.backups); err != nil {
		return err
	}
	if rehearse {
		return nil
	}
	return s.machine.AllowBackups(s.backups)
}

// placeRecoveredKey writes nothing beside the backups in a rehearsal: they belong to the real county.
func (s *setup) placeRecoveredKey(kit *install.Kit, rehearse bool) error {
	s.trial = kit.Settings["trial"] == true
	if rehearse && !s.trial && s.keyFile == "" {
		s.machine.KeyFile = install.MemoryKeyFile()
		return nil
	}
	return s.placeKey(cmp.Or(s.backups, kit.BackupDir()))
}

// unpack writes the kit's keys and returns the node's configuration.
func (s *setup) unpack(kitFile string, rehearse bool) (node install.Node, config map[string]any, err error) {
	kit, err := install.ReadKit(kitFile)
	if err != nil {
		return node, nil, err
	}
	if rehearse { // the kit's name and addresses are in use
		kit.Node = install.Node{Name: "rehearsal"}
	}
	if node, err = s.prepareNode(kit.Node); err != nil {
		return node, nil, err
	}
	if s.backups != "" {
		if err := s.findBackups(rehearse); err != nil {
			return node, nil, fmt.Errorf("--backups: %w", err)
		}
	}
	if err := s.placeRecoveredKey(&kit, rehearse); err != nil {
		return node, nil, err
	}
	if config, err = s.machine.WriteKeys(kit.Credentials, node, nil, time.Now()); err != nil {
		return node, nil, err
	}
	config["join"] = true // with its data lost again, it must not found an empty county
	err = kit.Unpack(s.machine, config)
	return node, s.apply(config), err
}
