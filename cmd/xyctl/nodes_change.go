package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"net/url"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/nodes"
)

// wish is a change of the nodes on its way from the command line to the county.
type wish struct {
	operator
	most           time.Duration // how long it is followed
	name, by, raft string
	sure           bool
}

func (w *wish) read(command string, args []string) error {
	err := options(command, args, func(f *flag.FlagSet) {
		w.flags(f, "node")
		f.DurationVar(&w.most, "for", 24*time.Hour, "")
		f.StringVar(&w.name, "name", "", "")
		switch command {
		case "nodes remove":
			f.BoolVar(&w.sure, "sure", false, "")
		case "nodes replace":
			f.StringVar(&w.by, "by", "", "")
			fallthrough
		default:
			f.StringVar(&w.raft, "raft", "", "")
		}
	})
	if err == nil && (w.at == "" || w.name == "" || w.login == "") {
		err = errors.New("--node (the \"ops\" address of a node, on its own machine), --name (of the node that it is about) and --login (an operator's) are needed")
	}
	return err
}

// change gives the command that changes the nodes by an action.
func change(command string, action protocol.ActionName) func(io.Writer, []string) error {
	return func(out io.Writer, args []string) error {
		var w wish
		if err := w.read(command, args); err != nil {
			return err
		}
		s, err := speak(w.lang)
		if err != nil {
			return err
		}
		in := url.Values{"node": {w.name}, "by": {w.by}, "raft": {w.raft}}
		if w.sure {
			in.Set("sure", "yes")
		}
		if _, err := w.do(action, in); err != nil {
			return err
		}
		if newcomer := cmp.Or(w.by, w.name); action == nodes.Add || w.by != "" {
			fmt.Fprintf(out, "The county waits for %s. On its machine: the county's secrets, a certificate that names %s, and a cloud.json like the other nodes' with \"node\": %q and \"join\": true; then start its program.\n",
				newcomer, newcomer, newcomer)
		}
		return w.follow(out, s)
	}
}

// follow prints each news of the nodes under way, and ends when none is. The county goes
// on without it.
func (w *wish) follow(out io.Writer, s *speaker) error {
	last := map[care.ID]string{}
	asked := look(context.Background(), w.at)
	for late := time.After(w.most); ; {
		all, err := listed(w.at)
		if errors.Is(err, errSilent) && asked.name() == w.name {
			fmt.Fprintf(out, "%s has ended. Ask another node how the county stands: xyctl nodes ADDR\n", w.name)
			return nil
		}
		moving := err != nil // nobody leads for a second when the leader goes
		for i := range all.Nodes {
			n := &all.Nodes[i]
			moving = moving || n.Moving()
			if string(n.Name) != w.name && string(n.Name) != w.by {
				continue
			}
			now := strings.TrimSpace(s.say(n.Stands()) + "  " + s.say(n.Why.Text()))
			if last[n.Name] != now {
				last[n.Name] = now
				fmt.Fprintf(out, "%s: %s\n", n.Name, now)
			}
		}
		if !moving {
			return nil
		}
		select {
		case <-late:
			return errors.New("it is not done yet, and goes on by itself: xyctl nodes says how far it is")
		case <-time.After(time.Second):
		}
	}
}
