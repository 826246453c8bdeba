package install

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"time"
)

func (m Machine) file(p Program, extension string) string {
	return filepath.Join(m.State, string(p)+extension)
}

// Log tells an operator where the program's log is.
func (m Machine) Log(p Program) string {
	if m.Units != "" {
		return "journalctl -u " + p.unit()
	}
	return m.file(p, ".log")
}

const recentLogLines = "50000"

// RecentLog copies the end of the program's log.
func (m Machine) RecentLog(p Program, to io.Writer) error {
	cmd := exec.Command("tail", "-n", recentLogLines, m.Log(p))
	if m.Units != "" {
		cmd = exec.Command("journalctl", "--no-pager", "-o", "short-iso", "-n", recentLogLines, "-u", p.unit())
	}
	cmd.Stdout, cmd.Stderr = to, to
	return cmd.Run()
}

// Start starts the program unless it runs. Under systemd it also starts at boot.
func (m Machine) Start(p Program) error {
	if m.Units != "" {
		if err := systemctl("daemon-reload"); err != nil {
			return err
		}
		return systemctl("enable", "--now", p.unit())
	}
	program, err := p.Path()
	if err != nil {
		return err
	}
	if m.Owners != nil {
		if err := m.Owners.Restore(); err != nil {
			return err
		}
	}
	pid, err := m.lockPID(p)
	if errors.Is(err, syscall.EWOULDBLOCK) {
		return nil
	} else if err != nil {
		return err
	}
	defer pid.Close()
	log, err := os.OpenFile(m.Log(p), os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600)
	if err != nil {
		return err
	}
	defer log.Close()
	if err := pid.Truncate(0); err != nil {
		return err
	}
	cmd := exec.Command(program, "-config", m.Config(p))
	if p == Station {
		cmd.Args = append(cmd.Args, "-supervise")
	}
	cmd.Dir, cmd.Stdout, cmd.Stderr, cmd.ExtraFiles = m.Etc, log, log, []*os.File{pid}
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true, Credential: ServiceAccount(m.Config(p))}
	if err := cmd.Start(); err != nil {
		return err
	}
	_, err = fmt.Fprintln(pid, cmd.Process.Pid)
	return errors.Join(err, cmd.Process.Release())
}

// lockPID locks the PID file. The program inherits the lock, so a stale PID is never taken for a running program.
func (m Machine) lockPID(p Program) (*os.File, error) {
	f, err := os.OpenFile(m.file(p, ".pid"), os.O_RDWR|os.O_CREATE, 0o600)
	if err != nil {
		return nil, err
	}
	if err := syscall.Flock(int(f.Fd()), syscall.LOCK_EX|syscall.LOCK_NB); err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return f, nil
}

// Running reports whether what Start started is still running.
func (m Machine) Running(p Program) bool {
	if m.Units != "" {
		return systemctl("is-active", "--quiet", p.unit()) == nil
	}
	f, err := m.lockPID(p)
	if err == nil {
		_ = f.Close() // nothing was written
	}
	return errors.Is(err, syscall.EWOULDBLOCK)
}

// Stop ends the program and waits for it.
func (m Machine) Stop(p Program) error {
	if m.Units != "" {
		return systemctl("stop", p.unit())
	}
	raw, err := os.ReadFile(m.file(p, ".pid"))
	if !m.Running(p) && !os.IsPermission(err) {
		return nil
	} else if err != nil {
		return err
	}
	pid, err := strconv.Atoi(strings.TrimSpace(string(raw)))
	if err != nil || pid <= 1 {
		return fmt.Errorf("%s holds no process ID", m.file(p, ".pid"))
	}
	if err := syscall.Kill(pid, syscall.SIGTERM); err != nil {
		return fmt.Errorf("stop process %d: %w", pid, err)
	}
	for deadline := time.Now().Add(time.Minute); m.Running(p); time.Sleep(50 * time.Millisecond) {
		if time.Now().After(deadline) {
			return fmt.Errorf("process %d has not ended after a minute; see %s", pid, m.Log(p))
		}
	}
	return nil
}

func systemctl(args ...string) error {
	if said, err := exec.Command("systemctl", args...).CombinedOutput(); err != nil {
		return fmt.Errorf("systemctl %s: %w: %s", strings.Join(args, " "), err, bytes.TrimSpace(said))
	}
	return nil
}

// AllowBackups creates the backup directory and lets the node's sandboxed unit write to it.
func (m Machine) AllowBackups(dir string) error {
	if err := m.checkUsable(dir); err != nil {
		return err
	}
	err := errors.Join(os.MkdirAll(filepath.Dir(dir), 0o755), os.MkdirAll(dir, 0o700))
	if err != nil {
		return err
	}
	entries, err := os.ReadDir(dir)
	empty := err == nil && len(entries) == 0 // never take over somebody else's files
	if account := ServiceAccount(m.Config(Cloud)); empty && account != nil {
		if err := os.Chown(dir, int(account.Uid), int(account.Gid)); err != nil {
			return err
		}
	}
	return m.writeDropIn("backups.conf", fmt.Sprintf("ReadWritePaths=%q", "-"+dir))
}

func (m Machine) dropIns() string { return filepath.Join(m.Units, Cloud.unit()+".service.d") }

// writeDropIn adds one setting to the node's unit.
func (m Machine) writeDropIn(name, setting string) error {
	if m.Units == "" {
		return nil
	}
	dir := m.dropIns()
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	text := "[Service]\n" + strings.ReplaceAll(setting, "%", "%%") + "\n"
	return os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644)
}
