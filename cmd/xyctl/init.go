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
	"strings"
	"time"

	"xiangyi/cloud/archive"
	"xiangyi/cloud/ledger"
	"xiangyi/cmd/internal/install"
	"xiangyi/protocol/care"
)

// initCounty creates a county of one node, starts it and creates its first accounts.
func initCounty(out io.Writer, args []string) error {
	var s setup
	var first founders
	var kit string
	if err := options("init", args, func(f *flag.FlagSet) {
		s.flags(f)
		f.StringVar(&kit, "kit", "", "")
		first.flags(f, map[care.Role]string{
			care.Operator: "operator=系统管理员", care.Security: "security=安全管理员", care.Auditor: "auditor=审计管理员",
		})
	}); err != nil {
		return err
	}
	if first.Hospital == "" && interactive() {
		fmt.Fprint(os.Stderr, "Name of the county hospital: ")
		first.Hospital, _ = typed.ReadString('\n') // an empty answer is refused below
	}
	if first.Hospital = strings.TrimSpace(first.Hospital); first.Hospital == "" {
		return errors.New("--hospital is missing: the name of the county hospital")
	}
	if err := first.draw(); err != nil {
		return err
	}
	s.trial = s.dir != ""
	node, kit, err := s.createCounty(kit)
	if err != nil {
		return err
	}
	m := s.machine
	if err = launch(m, install.Cloud, "/readyz"); err == nil {
		err = awaitVote(m, node)
	}
	if err == nil {
		err = m.MarkFounded()
	}
	if err == nil {
		err = first.send(out, node.Ops)
	}
	if err != nil {
		return fmt.Errorf("%w\n  the node is installed; finish with xyctl start and xyctl found --node %s", err, node.Ops)
	}
	if err := updateKey(io.Discard, []string{"--node", node.Ops, "--kit", kit}); err != nil {
		return fmt.Errorf("make the update key: %w\n  the county is running; finish with xyctl update key --node %s --kit %s", err, node.Ops, kit)
	}
	fmt.Fprintf(out, "\nThe county is running. Sign in as the operator and follow the checklist:\n  %s/setup\n\n",
		node.PortalURL())
	fmt.Fprintf(out, "Keep these off-site, apart from each other. Recovery needs both:\n"+
		"  %s (holds the county's keys, and the only copy of its update key: take it off this machine)\n  %s (copy it regularly)\n\n", kit, s.backups)
	if err := backupNow(io.Discard, []string{"--node", node.Ops}); err != nil {
		fmt.Fprintf(out, "Warning: the first backup failed: %v\n\n", err)
	}
	fmt.Fprintln(out, "To add a node, run xyctl token. Once all have joined, xyctl certs root prints the root for staff's browsers.")
	s.tellProtection(out)
	return nil
}

const kitAdvice = "give --kit, a new file on a USB drive, such as /media/usb/recovery.kit"

// place checks where the backups, the recovery kit and the keystore's key go, and returns the kit's path.
func (s *setup) place(kit string) (_ string, err error) {
	if err := s.placeBackups(); err != nil {
		return "", err
	}
	if s.trial {
		kit = cmp.Or(kit, filepath.Join(s.machine.State, "recovery.kit"))
	}
	if kit == "" {
		return "", errors.New("the recovery kit must be kept off this machine: " + kitAdvice)
	}
	if kit, err = filepath.Abs(kit); err != nil {
		return "", err
	}
	if !s.trial {
		if err := install.CheckKitPlace(kit, s.machine.DataDir(), s.backups); err != nil {
			return "", fmt.Errorf("%w\n  %s", err, kitAdvice)
		}
	}
	if err := refuseOverwrite(kit); err != nil {
		return "", err
	}
	return kit, s.placeKey(s.backups)
}

func (s *setup) createCounty(kitFlag string) (node install.Node, kit string, err error) {
	s.Name = cmp.Or(s.Name, "n1")
	if node, err = s.prepareNode(install.Node{}); err != nil {
		return node, "", err
	}
	if kit, err = s.place(kitFlag); err != nil {
		return node, "", err
	}
	if err := s.machine.AllowBackups(s.backups); err != nil {
		return node, "", err
	}
	// The new county's retention would delete them.
	if old, err := ledger.Chains(context.Background(), archive.Folder(s.backups), ""); err != nil {
		return node, "", err
	} else if len(old) > 0 {
		return node, "", fmt.Errorf("%s holds a county's backups: use xyctl recover, or other --backups", s.backups)
	}
	m := s.machine
	credentials, err := install.NewCredentials(time.Now())
	if err != nil {
		return node, "", err
	}
	config, err := m.WriteKeys(credentials, node, nil, time.Now())
	if err != nil {
		return node, "", err
	}
	export := func(path string) error {
		n, err := openNodeAt(path)
		if err != nil {
			return err
		}
		return install.ExportKit(path, n.key, kit)
	}
	return node, kit, m.Try(install.Cloud, s.apply(config), export)
}
