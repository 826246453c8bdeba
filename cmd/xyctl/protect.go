package main

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"io"
	"path/filepath"

	"xiangyi/cmd/internal/install"
)

// The commands that give an installed node the protections of a new one. Each restarts it.

// installedNode parses --dir and a command's own flags. It does not open the keystore.
func installedNode(args []string, more func(*flag.FlagSet)) (m install.Machine, node install.NodeConfig, err error) {
	var dir string
	if err := options("", args, func(f *flag.FlagSet) {
		f.StringVar(&dir, "dir", "", "")
		more(f)
	}); err != nil {
		return m, node, err
	}
	if m, err = install.At(dir); err != nil {
		return m, node, err
	}
	node, err = readInstalled(m.Config(install.Cloud))
	return m, node, err
}

func readInstalled(config string) (install.NodeConfig, error) {
	node, err := install.ReadNodeConfig(config)
	if err != nil {
		return node, fmt.Errorf("%w\n  run this on a node, with sudo or --dir", err)
	}
	return node, nil
}

// whileStopped makes a change with the node stopped. One that ran is started again, also if the change fails.
func whileStopped(m install.Machine, change func() error) error {
	m.Owners = install.NoteOwners(m.State)
	ran := m.Running(install.Cloud)
	if err := m.Stop(install.Cloud); err != nil {
		return err
	}
	if err := m.CheckPorts(install.Cloud); err != nil { // it may have been started by hand
		return err
	}
	err := change()
	if ran {
		err = errors.Join(err, launch(m, install.Cloud, "/livez"))
	}
	return err
}

func keysSeal(out io.Writer, args []string) error {
	var keyFile, kit string
	m, node, err := installedNode(args, func(f *flag.FlagSet) {
		f.StringVar(&keyFile, "key-file", "", "")
		f.StringVar(&kit, "kit", "", "")
	})
	if err != nil {
		return err
	}
	keyFile, err = m.ChooseKeyFile(cmp.Or(keyFile, node.SoundKeyFile()), node.Dir, node.Backups.Dir)
	if err != nil {
		return err
	}
	keystore, err := install.KeystoreOf(node, kit)
	if err != nil {
		return err
	}
	if err := whileStopped(m, func() error { return m.Seal(keystore, keyFile) }); err != nil {
		return err
	}
	tellKeyFile(out, keyFile)
	if node.Safe.File == "" {
		fmt.Fprintln(out, "Free blocks of this disk may still hold the clear keys. Once all nodes are sealed, run xyctl keys rotate.")
	}
	return nil
}

func tellKeyFile(out io.Writer, file string) {
	fmt.Fprintf(out, "The node's keys are sealed to %s. It needs that at each start.\n", file)
}

func backupMove(out io.Writer, args []string) error {
	var to string
	m, node, err := installedNode(args, func(f *flag.FlagSet) { f.StringVar(&to, "to", "", "") })
	if err != nil {
		return err
	}
	if to == "" {
		return errors.New("--to is missing: a directory on another disk, such as /backup/xiangyi")
	}
	if to, err = filepath.Abs(to); err != nil {
		return err
	}
	if !node.Trial {
		if err := install.CheckApart(to, node.Dir); err != nil {
			return err
		}
	}
	if err := whileStopped(m, func() error {
		if err := m.AllowBackups(to); err != nil {
			return err
		}
		return m.EditConfig(func(config map[string]any) { setBackups(config, to) })
	}); err != nil {
		return err
	}
	_, err = fmt.Fprintf(out, "New backups go to %s; the earlier ones stay where they are. Make the first, and renew the kit:\n"+
		"  xyctl backup now --whole --node %s\n  xyctl backup kit --from OLD --out NEW\n", to, node.Ops)
	return err
}
