package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"
)

// postgresInstall is a PostgreSQL installation, and a directory in which its programs run.
type postgresInstall struct {
	bin      string
	dir      string
	password string              // of the superuser
	user     *syscall.Credential // nil: the caller's
}

// findPostgres returns the directory of the server's programs. Debian keeps them off PATH.
func findPostgres(ctx context.Context) (string, error) {
	var dirs []string
	if initdb, err := exec.LookPath("initdb"); err == nil {
		dirs = append(dirs, filepath.Dir(initdb))
	}
	if out, err := exec.CommandContext(ctx, "pg_config", "--bindir").Output(); err == nil {
		dirs = append(dirs, strings.TrimSpace(string(out)))
	}
	debian, _ := filepath.Glob("/usr/lib/postgresql/[1-9][0-9]/bin") // the pattern is valid
	slices.Reverse(debian)
	for _, dir := range append(dirs, debian...) {
		missing := func(program string) bool {
			_, err := exec.LookPath(filepath.Join(dir, program))
			return err != nil
		}
		if !slices.ContainsFunc([]string{"initdb", "postgres", "pg_basebackup"}, missing) {
			return dir, nil
		}
	}
	return "", errors.New("PostgreSQL is not installed: run .ci/install-peers, or put initdb, postgres and pg_basebackup on PATH")
}

// unprivileged returns the user nobody to root, because PostgreSQL refuses to run as root, and nil to others.
func unprivileged() (*syscall.Credential, error) {
	if os.Geteuid() != 0 {
		return nil, nil
	}
	nobody, err := user.Lookup("nobody")
	if err != nil {
		return nil, fmt.Errorf("find a user for PostgreSQL: %w", err)
	}
	var ids syscall.Credential
	if _, err := fmt.Sscan(nobody.Uid+" "+nobody.Gid, &ids.Uid, &ids.Gid); err != nil {
		return nil, fmt.Errorf("read the IDs of the user nobody: %w", err)
	}
	return &ids, nil
}

// own gives a file to the user that the programs run as.
func (p *postgresInstall) own(path string) error {
	if p.user == nil {
		return nil
	}
	return os.Chown(path, int(p.user.Uid), int(p.user.Gid))
}

// command has an environment of its own, so that no PGHOST or PGDATA leads to another server.
func (p *postgresInstall) command(ctx context.Context, program string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, filepath.Join(p.bin, program), args...)
	cmd.Dir, cmd.Env = p.dir, []string{"PGPASSWORD=" + p.password, "LC_ALL=C"}
	cmd.SysProcAttr = &syscall.SysProcAttr{Credential: p.user}
	return cmd
}

func (p *postgresInstall) run(ctx context.Context, program string, args ...string) error {
	if out, err := p.command(ctx, program, args...).CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w\n%s", program, err, out)
	}
	return nil
}

// initdb creates a data directory. The C locale gives the cheapest comparisons in its indexes.
func (p *postgresInstall) initdb(ctx context.Context, name string) error {
	file := filepath.Join(p.dir, "password")
	if err := os.WriteFile(file, []byte(p.password), 0o600); err != nil {
		return err
	}
	if err := p.own(file); err != nil {
		return err
	}
	return p.run(ctx, "initdb", "--pgdata", name, "--username", "bench", "--pwfile", file, "--auth", "scram-sha-256",
		"--encoding", "UTF8", "--locale", "C")
}

// postgresServer is a running postmaster.
type postgresServer struct {
	cmd *exec.Cmd
	dsn string
	log string // file
}

// start runs the server of a data directory on a loopback address. It does not wait until it accepts connections.
func (p *postgresInstall) start(ctx context.Context, name, address string, settings ...string) (*postgresServer, error) {
	host, port, _ := strings.Cut(address, ":")
	args := []string{"-D", name, "-h", host, "-p", port, "-k", "", "-c", "cluster_name=" + name}
	for _, setting := range settings {
		args = append(args, "-c", setting)
	}
	s := &postgresServer{
		cmd: p.command(ctx, "postgres", args...),
		dsn: fmt.Sprintf("host=%s port=%s user=bench password=%s dbname=postgres sslmode=disable", host, port, p.password),
		log: filepath.Join(p.dir, name+".log"),
	}
	log, err := os.Create(s.log)
	if err != nil {
		return nil, err
	}
	defer log.Close()
	s.cmd.Stderr, s.cmd.Cancel, s.cmd.WaitDelay = log, s.quit, 10*time.Second
	if err := s.cmd.Start(); err != nil {
		return nil, fmt.Errorf("start %s: %w", name, err)
	}
	return s, nil
}

// quit asks for an immediate shutdown. Unlike a kill, it ends the children and frees the shared memory.
func (s *postgresServer) quit() error { return s.cmd.Process.Signal(syscall.SIGQUIT) }

func (s *postgresServer) stop() {
	_ = s.quit() // it may have ended
	_ = s.cmd.Wait()
}

// cpu is the time so far of the postmaster and its children, also those that have ended, in ticks of 10 ms.
func (s *postgresServer) cpu() (ticks int) {
	const pid, parent, firstTime, lastTime = 0, 3, 13, 16 // utime, stime, cutime and cstime in proc_pid_stat(5)
	postmaster := strconv.Itoa(s.cmd.Process.Pid)
	files, _ := filepath.Glob("/proc/[0-9]*/stat") // the pattern is valid
	for _, file := range files {
		raw, _ := os.ReadFile(file) // empty if the process has ended
		fields := strings.Fields(string(raw))
		if len(fields) <= lastTime {
			continue
		}
		if fields[pid] != postmaster && fields[parent] != postmaster {
			continue
		}
		for _, field := range fields[firstTime : lastTime+1] {
			n, _ := strconv.Atoi(field)
			ticks += n
		}
	}
	return ticks
}
