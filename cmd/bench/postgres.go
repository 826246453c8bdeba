package main

import (
	"context"
	"crypto/rand"
	"database/sql"
	"errors"
	"fmt"
	"os"
	"time"

	_ "github.com/lib/pq"

	"xiangyi/cmd/internal/testcluster"
	"xiangyi/cmd/sandbox/county/loopback"
	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/protocol/seal"
)

// postgresSettings are the primary's; all others are the defaults. A generic plan spares each connection from planning
// its first inserts again.
var postgresSettings = []string{
	"fsync=on",
	"synchronous_commit=on",
	"synchronous_standby_names=ANY 1 (standby1, standby2)",
	"plan_cache_mode=force_generic_plan",
}

// postgresCluster is a primary with two streaming standbys, of which one must have flushed each commit.
type postgresCluster struct {
	ctx     context.Context
	keys    seal.Keyring // open the county's frames
	install postgresInstall
	servers []*postgresServer // the primary first
	dbs     []*sql.DB         // of each server
	clients []*sql.Conn
	created bool // the table
	rows    int  // acknowledged
}

func (p *postgresCluster) open(clients int) (err error) {
	p.install.password = rand.Text()
	if p.install.bin, err = findPostgres(p.ctx); err != nil {
		return err
	}
	if p.install.user, err = unprivileged(); err != nil {
		return err
	}
	// Not in the run's directory, which another user cannot enter.
	if p.install.dir, err = os.MkdirTemp("", "xiangyi-bench-postgres-"); err != nil {
		return err
	}
	if err := p.install.own(p.install.dir); err != nil {
		return err
	}
	if err := p.startServers(); err != nil {
		return err
	}
	for range clients {
		conn, err := p.dbs[0].Conn(p.ctx)
		if err != nil {
			return fmt.Errorf("connect: %w", err)
		}
		p.clients = append(p.clients, conn)
	}
	return p.await(p.synchronous)
}

func (p *postgresCluster) startServers() error {
	addresses, err := loopback.Free(3)
	if err != nil {
		return err
	}
	if err := p.install.initdb(p.ctx, "primary"); err != nil {
		return err
	}
	if err := p.start("primary", addresses[0], postgresSettings...); err != nil {
		return err
	}
	for i, name := range []string{"standby1", "standby2"} {
		err := p.install.run(p.ctx, "pg_basebackup", "--dbname", p.servers[0].dsn, "--pgdata", name,
			"--checkpoint", "fast", "--write-recovery-conf", "--create-slot", "--slot", name)
		if err != nil {
			return err
		}
		if err := p.start(name, addresses[1+i]); err != nil {
			return err
		}
	}
	return nil
}

// start returns when the server answers.
func (p *postgresCluster) start(name, address string, settings ...string) error {
	s, err := p.install.start(p.ctx, name, address, settings...)
	if err != nil {
		return err
	}
	p.servers = append(p.servers, s)
	db, err := sql.Open("postgres", s.dsn)
	if err != nil {
		return err
	}
	p.dbs = append(p.dbs, db)
	if err := p.await(func() error { return db.PingContext(p.ctx) }); err != nil {
		said, _ := os.ReadFile(s.log) // only to explain
		return fmt.Errorf("start %s: %w\n%s", name, err, said)
	}
	return nil
}

func (p *postgresCluster) close() {
	for _, c := range p.clients {
		c.Close()
	}
	for _, db := range p.dbs {
		db.Close()
	}
	for _, s := range p.servers {
		s.stop()
	}
	os.RemoveAll(p.install.dir)
}

// await repeats a check until it passes, for up to a minute.
func (p *postgresCluster) await(check func() error) error {
	ctx, cancel := context.WithTimeout(p.ctx, time.Minute)
	defer cancel()
	return formclient.Poll(ctx, 50*time.Millisecond, check)
}

// synchronous fails unless a commit waits for the primary's disk and for one of two standbys.
func (p *postgresCluster) synchronous() error {
	const query = `SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming' AND sync_state = 'quorum'
		AND current_setting('fsync') = 'on' AND current_setting('synchronous_commit') = 'on'`
	var standbys int
	if err := p.clients[0].QueryRowContext(p.ctx, query).Scan(&standbys); err != nil {
		return fmt.Errorf("read the replication state: %w", err)
	}
	if standbys != 2 {
		return fmt.Errorf("%d standbys are synchronous, not 2", standbys)
	}
	return nil
}

// replayed fails while a standby has not applied all that the primary flushed.
func (p *postgresCluster) replayed() error {
	const query = `SELECT bool_and(replay_lsn >= pg_current_wal_flush_lsn()) FROM pg_stat_replication`
	var all bool
	if err := p.clients[0].QueryRowContext(p.ctx, query).Scan(&all); err != nil {
		return fmt.Errorf("read the replication state: %w", err)
	}
	if !all {
		return errors.New("a standby is behind")
	}
	return nil
}

// complete fails unless every server holds every acknowledged row.
func (p *postgresCluster) complete() error {
	for i, db := range p.dbs {
		var rows int
		if err := db.QueryRowContext(p.ctx, "SELECT count(*) FROM observation").Scan(&rows); err != nil {
			return fmt.Errorf("count the rows of server %d: %w", i, err)
		}
		if rows != p.rows {
			return fmt.Errorf("server %d has %d of %d rows", i, rows, p.rows)
		}
	}
	return nil
}

func (p *postgresCluster) cpu() (ticks int) {
	for _, s := range p.servers {
		ticks += s.cpu()
	}
	return ticks
}

// round inserts the records of the frames, a transaction for each frame. The standbys' replay counts as CPU time.
func (p *postgresCluster) round(v volley, frames [][]testcluster.Packed) (round, error) {
	inserts, err := postgresInserts(p.keys, frames)
	if err != nil {
		return round{}, err
	}
	if !p.created {
		if _, err := p.dbs[0].ExecContext(p.ctx, inserts.schema()); err != nil {
			return round{}, fmt.Errorf("create the table: %w", err)
		}
		p.created = true
	}
	statements := make([]*sql.Stmt, v.stations)
	for i := range statements {
		if statements[i], err = p.clients[i].PrepareContext(p.ctx, inserts.statement(v.each)); err != nil {
			return round{}, fmt.Errorf("prepare the insert: %w", err)
		}
		defer statements[i].Close()
	}
	before := p.cpu()
	took, err := p.fire(statements, inserts.arguments)
	if err != nil {
		return round{}, fmt.Errorf("insert: %w", err)
	}
	if err := p.await(p.replayed); err != nil {
		return round{}, err
	}
	result := round{took: took, ticks: p.cpu() - before}
	p.rows += v.records()
	if err := p.synchronous(); err != nil {
		return round{}, err
	}
	return result, p.complete()
}

// fire has each client execute its statement with one list of arguments after the other.
func (p *postgresCluster) fire(statements []*sql.Stmt, arguments [][][]any) (time.Duration, error) {
	return atOnce(len(statements), func(i int) error {
		for _, args := range arguments[i] {
			if _, err := statements[i].ExecContext(p.ctx, args...); err != nil {
				return err
			}
		}
		return nil
	})
}
