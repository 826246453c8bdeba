// Package install generates the keys, certificates and configuration of a node or station, and starts its program,
// either as a systemd service or as a background process in a directory of the user's choice.
package install

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"strconv"

	"xiangyi/cmd/internal/boot"
	"xiangyi/protocol/host/keystore"
)

// Program is one of the two servers.
type Program string

// The programs.
const (
	Cloud   Program = "cloud"
	Station Program = "station"
)

func (p Program) unit() string { return "xiangyi-" + string(p) }

// Path finds the program beside the running one, or on PATH under its packaged name.
func (p Program) Path() (string, error) {
	self, err := os.Executable()
	if err != nil {
		return "", err
	}
	dir := filepath.Dir(self)
	for _, name := range []string{filepath.Join(dir, p.unit()), filepath.Join(dir, string(p)), p.unit()} {
		if path, err := exec.LookPath(name); err == nil {
			return path, nil
		}
	}
	return "", fmt.Errorf("the program %s is not installed in %s, nor as %s on PATH", p, dir, p.unit())
}

// Machine says where an installation lives.
type Machine struct {
	Etc   string // configuration; read-only under systemd
	State string // keys and data
	Units string // systemd's directory for drop-ins; empty: a background process
	User  string // the service account; empty: the current user

	KeyFile string  // of a node that is being installed; empty in a trial, whose keys stay in clear
	GM      GM      // of a node or station that is being installed
	Owners  *Owners // of an installation under way, restored before its program starts; may be nil
}

var system = Machine{Etc: boot.SystemEtc, State: "/var/lib/xiangyi", Units: "/etc/systemd/system", User: "xiangyi"}

// At is the installation in dir, or the system's if dir is empty.
func At(dir string) (Machine, error) {
	if dir == "" {
		return system, nil
	}
	dir, err := filepath.Abs(dir)
	return Machine{Etc: dir, State: dir}, err
}

// Config is the path of a program's configuration.
func (m Machine) Config(p Program) string { return filepath.Join(m.Etc, string(p)+".json") }

// Installed lists the programs that are configured here.
func (m Machine) Installed() (out []Program, err error) {
	for _, p := range []Program{Cloud, Station} {
		if _, err := os.Stat(m.Config(p)); !errors.Is(err, fs.ErrNotExist) {
			out = append(out, p)
		}
	}
	if out == nil {
		err = fmt.Errorf("nothing is installed in %s: run xyctl init or xyctl join, or give --dir", m.Etc)
	}
	return out, err
}

// Prepare checks that p can be installed without overwriting anything, and creates the directories.
func (m Machine) Prepare(p Program) error {
	if _, err := os.Stat(m.Config(p)); err == nil {
		return fmt.Errorf("%s exists, so this machine is set up already; xyctl start starts it", m.Config(p))
	}
	if _, err := p.Path(); err != nil {
		return err
	}
	if m.User != "" {
		if _, err := user.Lookup(m.User); err != nil || os.Geteuid() != 0 {
			return fmt.Errorf("a system service needs root and the user %s: install the package and use sudo, "+
				"or give --dir DIR to run in a directory of your own", m.User)
		}
		if _, err := os.Stat("/run/systemd/system"); err != nil {
			return errors.New("systemd is not running on this machine: give --dir DIR to run without it")
		}
	}
	return errors.Join(os.MkdirAll(m.State, 0o700), os.MkdirAll(m.Etc, 0o755))
}

// Own gives directory trees to the service account.
func (m Machine) Own(paths ...string) error {
	if m.User == "" {
		return nil
	}
	account, err := user.Lookup(m.User)
	if err != nil {
		return err
	}
	uid, badUID := strconv.Atoi(account.Uid)
	gid, badGID := strconv.Atoi(account.Gid)
	err = errors.Join(badUID, badGID)
	for i := 0; i < len(paths) && err == nil; i++ {
		var root string
		if root, err = filepath.EvalSymlinks(paths[i]); err != nil {
			break
		}
		err = filepath.WalkDir(root, func(path string, _ fs.DirEntry, err error) error {
			return errors.Join(err, os.Lchown(path, uid, gid))
		})
	}
	return err
}

// Commit writes the configuration, which completes an installation.
func (m Machine) Commit(p Program, config map[string]any) error {
	if err := m.Own(m.State); err != nil {
		return err
	}
	return m.writeConfig(p, config)
}

func (m Machine) writeConfig(p Program, config map[string]any) error {
	if err := writeJSON(m.Config(p), config); err != nil {
		return err
	}
	return m.Own(m.Config(p))
}

// writeJSON replaces a file atomically, with mode 0600.
func writeJSON(path string, v any) error {
	raw, err := json.MarshalIndent(v, "", "  ")
	if err != nil {
		return err
	}
	return keystore.Write(path, append(raw, '\n'))
}

// ref names a state file in a configuration. In a user's directory it is relative, so that the directory can move.
func (m Machine) ref(name string) string {
	if m.Etc == m.State {
		return name
	}
	return filepath.Join(m.State, name)
}

// Try runs a step that needs the configuration as a file, and commits it only if the step succeeds. A failed or
// interrupted installation can therefore simply be repeated.
func (m Machine) Try(p Program, config map[string]any, step func(path string) error) error {
	draft := m.Config(p) + ".new"
	if err := writeJSON(draft, config); err != nil {
		return err
	}
	if err := errors.Join(step(draft), os.Remove(draft)); err != nil {
		return err
	}
	return m.Commit(p, config)
}

// MarkFounded sets "join" on the first node. If it loses its data it then waits for the others, instead of founding
// an empty county whose backups would displace the real ones.
func (m Machine) MarkFounded() error {
	return m.EditConfig(func(config map[string]any) { config["join"] = true })
}
