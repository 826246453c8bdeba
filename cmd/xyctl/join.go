package main

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"xiangyi/cloud/nodejoin"
	"xiangyi/cmd/internal/install"
	"xiangyi/protocol/care/nodes"
	"xiangyi/protocol/enrol"
)

// joinCounty sets this machine up as a node, given a token, or as a station, given an enrolment code.
func joinCounty(out io.Writer, args []string) error {
	var s setup
	var atScreen bool
	words, err := operands(args, func(f *flag.FlagSet) {
		s.flags(f)
		f.BoolVar(&atScreen, "at-screen", false, "")
	})
	text := strings.TrimSpace(strings.Join(words, " "))
	if err == nil && text == "" && !atScreen {
		text, err = unseen("token or enrolment code", "", "give a node's token or a station's enrolment code")
	}
	if err != nil {
		return err
	}
	if strings.HasPrefix(text, nodejoin.Prefix) || strings.Contains(text, "@") {
		return s.joinNode(out, text)
	}
	return s.joinStation(out, text)
}

func (s *setup) joinNode(out io.Writer, text string) error {
	token, err := nodejoin.ParseToken(text)
	if err != nil {
		return err
	}
	node, err := s.prepareNode(install.Node{})
	if err != nil {
		return err
	}
	if err := errors.Join(node.Reaches(token.Server), s.prepareBackups()); err != nil {
		return err
	}
	grant, err := requestAdmission(token, node)
	if err != nil {
		return err
	}
	var credentials install.Credentials
	if err := json.Unmarshal(grant.Credentials, &credentials); err != nil {
		return err
	}
	node.Name = grant.Name
	m := s.machine
	config, err := m.WriteKeys(credentials, node, grant.Peers, time.Now())
	if err != nil {
		return err
	}
	config["join"] = true
	if err := m.Commit(install.Cloud, s.apply(config)); err != nil {
		return err
	}
	if err := launch(m, install.Cloud, "/readyz"); err != nil {
		return fmt.Errorf("%w\n  the other nodes must reach %s and %s", err, node.Raft, node.Routes)
	}
	if err := awaitVote(m, node); err != nil {
		return err
	}
	fmt.Fprintf(out, "%s has joined and votes. Portal: %s\n", node.Name, node.PortalURL())
	if len(grant.Peers) == 1 {
		fmt.Fprintln(out, "Add a third node now: a county of two stops when either fails.")
	}
	has := func(key string) bool { return config[key] != nil || key == "small" }
	if missing := slices.DeleteFunc(credentials.Settings, has); len(missing) > 0 {
		fmt.Fprintf(out, "The leader also configures %s. Add what applies to %s and restart this node.\n",
			strings.Join(missing, ", "), m.Config(install.Cloud))
	}
	return nil
}

func requestAdmission(token nodejoin.Token, node install.Node) (nodejoin.Grant, error) {
	reported := ""
	for deadline := time.Now().Add(startTimeout); ; time.Sleep(time.Second) {
		ctx, cancel := context.WithTimeout(context.Background(), 20*time.Second)
		grant, err := token.Join(ctx, nodejoin.Peer{ID: node.Name, Raft: node.Raft, Routes: node.Routes})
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
					return own != nil && !own.Learning
				}
			}
		}
		return false
	}
	return withProgress("node "+node.Name, func() string { return fmt.Sprint(state.Load()) }, func() error {
		return waitFor(m, install.Cloud, 24*time.Hour, votes)
	})
}

// joinStation enrols and starts a station. Without a code, the station asks for it on its screen.
func (s *setup) joinStation(out io.Writer, code string) error {
	if s.Name+s.Address+s.Announce+s.backups != "" || s.small {
		return errors.New("this is not a node's token, and a station takes only --dir and --port-base")
	}
	if _, err := enrol.ParseInvitation(code); code != "" && err != nil {
		return err
	}
	if err := s.prepare(install.Station); err != nil {
		return err
	}
	m := s.machine
	config, err := m.StationConfig(s.PortBase)
	if err != nil {
		return err
	}
	endpoint, state := "/readyz", "is running. Compare the fingerprint above with its page in the portal"
	if code == "" {
		endpoint, state = "/livez", "asks for its enrolment code on its screen"
		err = m.Commit(install.Station, config)
	} else {
		err = m.Try(install.Station, config, func(path string) error {
			return runProgram(out, install.Station, "-config", path, "-enrol", code)
		})
	}
	if _, ended := errors.AsType[*exec.ExitError](err); ended {
		return errors.New("the station is not enrolled, for the reason above. Check the code and its addresses, " +
			"or make a new one under 站点管理, and run this command again")
	} else if err != nil {
		return fmt.Errorf("the station is not enrolled: %w", err)
	}
	if err := launch(m, install.Station, endpoint); err != nil {
		return err
	}
	_, err = fmt.Fprintf(out, "The station %s.\n  Kiosk: http://%s\n  Desk:  http://%s\n",
		state, config["kiosk"], config["desk"])
	return err
}

func runProgram(out io.Writer, p install.Program, args ...string) error {
	path, err := p.Path()
	if err != nil {
		return err
	}
	cmd := exec.Command(path, args...)
	cmd.Stdout, cmd.Stderr = out, out
	return cmd.Run()
}
