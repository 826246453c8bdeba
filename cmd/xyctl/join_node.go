package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"xiangyi/cloud/nodejoin"
	"xiangyi/cmd/internal/install"
	"xiangyi/protocol/care/service/operations/nodes"
)

func (s *setup) joinNode(out io.Writer, text string) error {
	token, err := nodejoin.ParseToken(text)
	if err != nil {
		return err
	}
	node, err := s.prepareNode(install.Node{})
	if err != nil {
		return err
	}
	if err := node.Reaches(token.Server); err != nil {
		return err
	}
	s.trial = token.Trial()
	if err := s.placeBackups(); err != nil {
		return err
	}
	if err := s.placeKey(s.backups); err != nil {
		return err
	}
	m := s.machine
	if err := m.AllowBackups(s.backups); err != nil {
		return err
	}
	grant, err := requestAdmission(m, token, node)
	if err != nil {
		return err
	}
	var credentials install.Credentials
	if err := json.Unmarshal(grant.Credentials, &credentials); err != nil {
		return err
	}
	node.Name = grant.Name
	config, err := m.WriteKeys(credentials, node, grant.Peers, time.Now())
	if err != nil {
		return err
	}
	config["join"] = true
	if err := m.Commit(install.Cloud, s.apply(config)); err != nil {
		return err
	}
	if err := m.ForgetJoinKey(); err != nil {
		return err
	}
	if err := launch(m, install.Cloud, "/readyz"); err != nil {
		return fmt.Errorf("%w\n  the other nodes must reach %s and %s", err, node.Raft, node.Routes)
	}
	if err := awaitVote(m, node); err != nil {
		return err
	}
	fmt.Fprintf(out, "%s has joined and votes. Portal: %s\n", node.Name, node.PortalURL())
	s.tellProtection(out)
	fmt.Fprintln(out, importRoot)
	if len(grant.Peers) == 1 {
		fmt.Fprintln(out, "Add a third node now: a county of two stops when either fails.")
	}
	has := func(key string) bool {
		return config[key] != nil || slices.Contains([]string{"small", "safe", "portalRoot"}, key)
	}
	if missing := slices.DeleteFunc(credentials.Settings, has); len(missing) > 0 {
		fmt.Fprintf(out, "The leader also configures %s. Add what applies to %s and restart this node.\n",
			strings.Join(missing, ", "), m.Config(install.Cloud))
	}
	return nil
}

func requestAdmission(m install.Machine, token nodejoin.Token, node install.Node) (nodejoin.Grant, error) {
	machine, err := m.JoinKey()
	if err != nil {
		return nodejoin.Grant{}, err
	}
	reported := ""
	for deadline := time.Now().Add(startTimeout); ; time.Sleep(time.Second) {
		ctx, cancel := context.WithTimeout(context.Background(), 20*time.Second)
		grant, err := token.Join(ctx, machine, nodejoin.Peer{ID: node.Name, Raft: node.Raft, Routes: node.Routes})
		cancel()
		if !errors.Is(err, nodejoin.ErrLater) || time.Now().After(deadline) {
			return grant, err
		}
		if reported != err.Error() {
			reported = err.Error()
			fmt.Fprintln(os.Stderr, "waiting:", reported)
		}
	}
}

// awaitVote follows a node until it is a full member. Copying years of photos can take hours.
func awaitVote(m install.Machine, node install.Node) error {
	var state atomic.Value
	state.Store("waiting for the leader")
	votes := func() bool {
		all, _ := listed(node.Ops) // empty during an election
		for _, n := range all.Nodes {
			if string(n.Name) == node.Name {
				state.Store(strings.TrimSpace(fmt.Sprintf("at entry %d of %d %s", n.Command, n.Newest, n.Why)))
				if n.State == nodes.Votes && !n.Silent && !n.At.IsZero() {
					own := look(context.Background(), node.Ops).node
					return own != nil && !own.Learning && !own.Settings.RestartDue
				}
			}
		}
		return false
	}
	return withProgress("node "+node.Name, func() string { return fmt.Sprint(state.Load()) }, func() error {
		return waitFor(m, install.Cloud, 24*time.Hour, votes)
	})
}
