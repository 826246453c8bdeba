package tablestest

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"syscall"
	"testing"
)

// NeedPostgreSQL skips the test unless INTEROP is set.
func NeedPostgreSQL(t *testing.T) {
	t.Helper()
	if os.Getenv("INTEROP") == "" {
		t.Skip("starts PostgreSQL: run make interop")
	}
}

// PostgreSQL starts a server that listens only on a socket in its own directory.
func PostgreSQL(t *testing.T, dir string) Query {
	t.Helper()
	NeedPostgreSQL(t)
	home, err := os.MkdirTemp("", "tables-pg") // a socket's path is short, and another user cannot enter t.TempDir
	check(t, err)
	t.Cleanup(func() { check(t, os.RemoveAll(home)) })
	bin, owner := serverPrograms(t), unprivileged(t, home)
	server := func(program string, args ...string) {
		t.Helper()
		cmd := exec.CommandContext(context.WithoutCancel(t.Context()), filepath.Join(bin, program), args...)
		cmd.Dir, cmd.Env = home, []string{"LC_ALL=C", "PGDATA=" + filepath.Join(home, "data")}
		cmd.SysProcAttr = &syscall.SysProcAttr{Credential: owner}
		run(t, cmd)
	}
	server("initdb", "--username", "analyst", "--auth", "trust", "--encoding", "UTF8", "--no-sync")
	server("pg_ctl", "start", "--log", "log", "-o", "-F -c listen_addresses= -k "+home)
	t.Cleanup(func() { server("pg_ctl", "stop", "--mode", "immediate") })
	psql := func(encoding string, args ...string) string {
		t.Helper()
		cmd := command(t, filepath.Join(dir, "tables"), "psql", append([]string{"-X", "-d", "postgres"}, args...)...)
		cmd.Env = append(cmd.Env, "PGHOST="+home, "PGUSER=analyst", "PGCLIENTENCODING="+encoding)
		return run(t, cmd)
	}
	psql("GBK", "-f", "load-postgresql.sql") // the default on Chinese Windows
	return func(sql string) string {
		t.Helper()
		return psql("UTF8", "-At", "-P", "null=NULL", "-c", sql)
	}
}

// serverPrograms finds initdb and pg_ctl, which Debian keeps off PATH.
func serverPrograms(t *testing.T) string {
	debian, err := filepath.Glob("/usr/lib/postgresql/*/bin/initdb")
	check(t, err)
	if len(debian) > 0 {
		return filepath.Dir(debian[len(debian)-1])
	}
	initdb, err := exec.LookPath("initdb")
	check(t, err)
	return filepath.Dir(initdb)
}

// unprivileged gives a directory to the user nobody if the caller is root, as whom PostgreSQL refuses to run.
func unprivileged(t *testing.T, dir string) *syscall.Credential {
	if os.Geteuid() != 0 {
		return nil
	}
	nobody, err := user.Lookup("nobody")
	check(t, err)
	var ids syscall.Credential
	_, err = fmt.Sscan(nobody.Uid+" "+nobody.Gid, &ids.Uid, &ids.Gid)
	check(t, err)
	check(t, os.Chown(dir, int(ids.Uid), int(ids.Gid)))
	return &ids
}
