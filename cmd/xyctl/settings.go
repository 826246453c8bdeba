package main

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"maps"
	"net/http"
	"os"
	"slices"
	"strings"
	"time"

	"xiangyi/cmd/internal/boot"
	"xiangyi/protocol"
)

// settingsApply sends integration settings to every node, through the one on this machine.
func settingsApply(out io.Writer, args []string) error {
	var node string
	files, err := operands(args, func(f *flag.FlagSet) { f.StringVar(&node, "node", "", "") })
	if err != nil {
		return err
	}
	if node == "" || len(files) != 1 {
		return errors.New("one file of settings and --node (the local node's ops address) are needed")
	}
	to, err := (&operator{at: node}).address()
	if err != nil {
		return err
	}
	shared, err := boot.ReadShared(files[0])
	if err != nil {
		return err
	}
	if len(shared.Sections) == 0 {
		return fmt.Errorf(`%s has no section. To remove one, set it to null, as in {"sms": null}`, files[0])
	}
	if level := runningStatus(node).Level; level > 0 && level < protocol.SupportedLevel() {
		return fmt.Errorf("%s runs an earlier release, which would drop the other sections: replace its program first", node)
	}
	warnOfPlainFHIR(os.Stderr, files[0])
	body, err := json.Marshal(shared)
	if err != nil {
		return err
	}
	stay := func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse } // secrets go nowhere else
	client := http.Client{Timeout: time.Minute, CheckRedirect: stay}
	r, err := client.Post(to.JoinPath("/settings").String(), "application/json", bytes.NewReader(body))
	if err != nil {
		return fmt.Errorf("%s %w", node, errSilent)
	}
	defer r.Body.Close()
	said, err := io.ReadAll(io.LimitReader(r.Body, 4<<10))
	if err != nil {
		return fmt.Errorf("read the answer of %s: %w", node, err)
	}
	if r.StatusCode != http.StatusOK {
		return fmt.Errorf("%s: %s", node, bytes.TrimSpace(said))
	}
	var set, removed []string
	for _, section := range slices.Sorted(maps.Keys(shared.Sections)) {
		if shared.Removes(section) {
			removed = append(removed, section)
		} else {
			set = append(set, section)
		}
	}
	_, err = fmt.Fprintf(out, "Version %s changes these sections, and keeps all others.\n  Sections: %s\n  Files:    %s\n  Removed:  %s\n"+
		"The nodes restart with it, 15 seconds apart. Then run xyctl doctor.\n",
		said, listOrNone(set), listOrNone(slices.Sorted(maps.Keys(shared.Files))), listOrNone(removed))
	return err
}

func listOrNone(words []string) string { return cmp.Or(strings.Join(words, ", "), "none") }

// settingsShow names the shared settings that nodes run with, and none of their values.
func settingsShow(out io.Writer, args []string) error {
	addrs, err := doors("settings show", args, nil)
	if err != nil {
		return err
	}
	for _, a := range survey(context.Background(), addrs) {
		if a.node == nil {
			err = errors.Join(err, fmt.Errorf("%s is no node, or does not answer", a.addr))
			continue
		}
		s := a.node.Settings
		fmt.Fprintf(out, "%s runs version %s, with: %s\n", a.name(), cmp.Or(s.Running, "none"), listOrNone(s.Sections))
		if len(s.Overridden) > 0 {
			fmt.Fprintf(out, "  Its cloud.json overrides: %s\n", listOrNone(s.Overridden))
		}
		if s.Fault != "" {
			fmt.Fprintf(out, "  Version %s failed here: %s\n", s.Wanted, s.Fault)
		}
	}
	return err
}
