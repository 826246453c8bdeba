package main

import (
	"errors"
	"fmt"
	"log/slog"
	"path/filepath"
	"time"

	"xiangyi/cmd/internal/boot"
	"xiangyi/cmd/internal/install"
	"xiangyi/protocol/host/ops"
)

// check validates a configuration without changing a file or opening a port.
func check(path string) error {
	f := file{path: path}
	r, err := boot.Inspect(path, &f)
	if err != nil {
		return err
	}
	r.Require("node", "dir", "raft", "stations", "portal", "ops", "secrets", "tls.ca", "tls.cert", "tls.key")
	boot.NodeDependencies.Check(r, &f)
	r.Listeners(`raft|routes|stations|websocket|portal|ops|outlet\.(routes|data)|\w+\.listen`)
	r.Addresses(`announce|peers.*\.(raft|routes)|via\..*|hospital\.(addr|records)`)
	r.Files(`dir|smsDir|backups\.dir|safe\.keys.*`)
	listed := false
	for i, p := range f.Peers {
		r.Require(fmt.Sprintf("peers[%d].id", i), fmt.Sprintf("peers[%d].raft", i))
		listed = listed || p.ID == f.Node
	}
	if !listed && f.Node != "" {
		r.Add("peers", fmt.Errorf("must include this node, %q", f.Node))
	}
	if rel, err := filepath.Rel(f.Dir, f.Secrets); f.Dir != "" && err == nil && filepath.IsLocal(rel) {
		r.Add("secrets", errors.New("must be outside dir, which recovery empties"))
	}
	r.Writable(`dir|smsDir|backups\.dir`)
	if r.Err() != nil {
		return r.Err()
	}
	_, err = f.Safe.Unattended(slog.New(slog.DiscardHandler))
	if errors.Is(err, boot.ErrNobodyOpens) && len(f.Safe.Keys) == 0 { // the TPM opens it only for the service
		return nil
	}
	_, err = f.Backups.Place()
	r.Attribute(err)
	f.Backups.Dir = "" // loading would create it
	c, err := f.config(slog.New(slog.DiscardHandler))
	r.Attribute(install.ExplainLocked(err))
	if cert := ops.Own(c.TLS); cert != nil {
		r.Add("tls.cert", cert.VerifyHostname(f.Node))
		if time.Now().After(cert.NotAfter) {
			r.Add("tls.cert", errors.New("has expired: run xyctl certs renew"))
		}
	}
	return r.Err()
}
