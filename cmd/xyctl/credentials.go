package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"xiangyi/cmd/internal/boot"
	"xiangyi/cmd/internal/install"
	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/host/ops"
	"xiangyi/protocol/seal"
)

// localNode is the node installed on this machine, with its keystore open.
type localNode struct {
	install.NodeConfig
	path string
	key  *keystore.Key
}

func openNode(m install.Machine) (localNode, error) { return openNodeAt(m.Config(install.Cloud)) }

func openNodeAt(config string) (n localNode, err error) {
	n.path = config
	if n.NodeConfig, err = readInstalled(config); err != nil {
		return n, err
	}
	n.key, err = install.OpenKeystore(n.Safe)
	return n, err
}

// nodeFromFlags parses --dir and a command's own flags.
func nodeFromFlags(args []string, more func(*flag.FlagSet)) (localNode, error) {
	m, _, err := installedNode(args, more)
	if err != nil {
		return localNode{}, err
	}
	return openNode(m)
}

func refuseOverwrite(kit string) error {
	if _, err := os.Lstat(kit); err == nil {
		return fmt.Errorf("%s exists, and older backups may need it: move it away first", kit)
	}
	return nil
}

const renewKit = "run xyctl backup kit --from OLD --out NEW: later backups do not open with the old recovery kit"

func backupKit(out io.Writer, args []string) error {
	var to, old string
	n, err := nodeFromFlags(args, func(f *flag.FlagSet) {
		f.StringVar(&to, "out", "", "")
		f.StringVar(&old, "from", "", "")
	})
	if err != nil {
		return err
	}
	if err := errors.Join(need(map[string]string{"out": to}), refuseOverwrite(to)); err != nil {
		return err
	}
	if !n.Trial {
		if err := install.CheckKitPlace(to, n.Dir, n.Backups.Dir); err != nil {
			return fmt.Errorf("%w\n  give --out, a new file on a USB drive", err)
		}
	}
	var updateKey seal.Authority
	if old != "" {
		if updateKey, err = kitUpdateKey(old); err != nil {
			return fmt.Errorf("--from: %w\n  name the kit that holds it; leave --from out only if the county has no update key yet", err)
		}
		if err := checkCurrentKey(out, n.Ops, old, updateKey.Cert); err != nil {
			return err
		}
	}
	if err := install.ExportKit(n.path, n.key, to); err != nil {
		return err
	}
	if old == "" {
		fmt.Fprintln(out, "This kit has no update key. Keep the old kit, or export again with --from OLD.")
	} else if err := install.AddUpdateKey(to, updateKey); err != nil {
		return err
	}
	_, err = fmt.Fprintf(out, "%s holds the county's keys unencrypted. Keep it off-site, apart from the backups.\n", to)
	return err
}

// keysPublic prints the county's first signing key, from which verifiers follow later ones.
func keysPublic(out io.Writer, args []string) error {
	var secrets string
	if err := options("keys public", args, func(f *flag.FlagSet) { f.StringVar(&secrets, "secrets", "", "") }); err != nil {
		return err
	}
	s, err := countySecrets(secrets)
	if err == nil {
		_, err = fmt.Fprintf(out, "%x\n", s.Key.Public().Marshal())
	}
	return err
}

// certsList shows every certificate that the configuration of this machine's node or station names.
func certsList(out io.Writer, args []string) error {
	var dir string
	if err := options("certs list", args, func(f *flag.FlagSet) { f.StringVar(&dir, "dir", "", "") }); err != nil {
		return err
	}
	m, err := install.At(dir)
	if err != nil {
		return err
	}
	path := m.Config(install.Cloud)
	if _, err := os.Stat(m.Config(install.Station)); err == nil {
		path = m.Config(install.Station)
	}
	var settings map[string]any
	if err := boot.Look(path, &settings); err != nil {
		return fmt.Errorf("%w\n  run this on a node or station, with sudo or --dir", err)
	}
	var own struct {
		Ops string        `json:"ops"`
		TLS boot.TLSFiles `json:"tls"`
	}
	if err := boot.Look(path, &own); err != nil {
		return err
	}
	all, err := boot.Expiries(settings, filepath.Dir(path))
	if err != nil {
		return err
	}
	var running struct {
		Machine ops.Machine `json:"machine"`
	}
	if ask(own.Ops, "/status", &running) == nil && running.Machine.Expiries != nil {
		all = running.Machine.AllExpiries()
	} else {
		fmt.Fprintln(out, "The program does not answer, so its renewals and shared settings are not included.")
	}
	if own.TLS.Cert != "" { // the files, which a restart would load
		all = slices.DeleteFunc(all, func(e ops.Expiry) bool { return strings.HasPrefix(e.Name, "tls.") })
		if err := printCertificates(out, own.TLS.CA, own.TLS.Cert); err != nil {
			return err
		}
	}
	for _, e := range all {
		fmt.Fprintln(out, e.Name, "expires", chinaDate(e.Ends))
	}
	return nil
}

func printCertificates(out io.Writer, paths ...string) error {
	for _, path := range paths {
		c, err := install.ReadCertificate(path)
		if err != nil {
			return err
		}
		fmt.Fprintln(out, path, "expires", chinaDate(c.NotAfter), strings.Join(install.Hosts(c), " "))
	}
	return nil
}

func certsRenew(out io.Writer, args []string) error {
	var hosts []string
	n, err := nodeFromFlags(args, func(f *flag.FlagSet) {
		f.Func("add-host", "", func(host string) error { hosts = append(hosts, host); return nil })
	})
	if err != nil {
		return err
	}
	credentials, err := install.ReadCredentials(n.path, n.key)
	if err != nil {
		return err
	}
	if err := credentials.CA.Renew(n.TLS.Cert, hosts, time.Now()); err != nil {
		return err
	}
	fmt.Fprintln(out, "Renewed. Restart this node with xyctl stop and xyctl start, one node at a time.")
	if len(hosts) > 0 {
		fmt.Fprintln(out, importRoot)
	}
	return printCertificates(out, n.TLS.Cert)
}
