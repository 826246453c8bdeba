package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"os/exec"
	"strings"

	"xiangyi/cloud/nodejoin"
	"xiangyi/cmd/internal/install"
	"xiangyi/protocol/enrol"
)

// joinCounty sets this machine up as a node, given a token, or as a station, given an enrolment code.
func joinCounty(out io.Writer, args []string) error {
	var s setup
	var atScreen bool
	words, err := operands(args, func(f *flag.FlagSet) {
		s.flags(f)
		f.StringVar(&s.gmDir, "gm", "", "")
		f.IntVar(&s.gmPort, "gm-port", install.GMPort, "")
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

// joinStation enrols and starts a station. Without a code, the station asks for it on its screen.
func (s *setup) joinStation(out io.Writer, code string) error {
	if s.Name+s.Address+s.Announce+s.backups+s.keyFile != "" || s.small {
		return errors.New("this is not a node's token, and a station takes only --gm, --gm-port, --dir and --port-base")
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
	if err := m.AddStationGM(config); err != nil {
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
