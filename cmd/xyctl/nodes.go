package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"net/http"
	"text/tabwriter"

	"xiangyi/cloud/nodeapi"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/operations/nodes"
	"xiangyi/protocol/care/serviceregistry"
)

// speaker turns the program's own Chinese into the language that was asked for.
type speaker struct {
	words *screen.Words
	lang  screen.Lang
}

func speak(lang string) (*speaker, error) {
	words, err := screen.LoadWords(serviceregistry.Screens(serviceregistry.Services())...)
	s := &speaker{words, screen.English}
	if lang == "zh" {
		s.lang = screen.Chinese
	}
	return s, err
}

func (s *speaker) say(zh string) string { return s.words.Text(s.lang, zh) }

// listed looks at the county's nodes through any of them.
func listed(node string) (nodeapi.NodeList, error) {
	var all nodeapi.NodeList
	ctx, cancel := context.WithTimeout(context.Background(), 2*patience)
	defer cancel()
	return all, request(ctx, http.MethodGet, node, "/nodes", &all)
}

// askOne reads a command line that names one node, and has it list all.
func askOne(name string, args []string, more func(*flag.FlagSet)) (*speaker, nodeapi.NodeList, error) {
	lang := ""
	doors, err := doors(name, args, func(f *flag.FlagSet) {
		f.StringVar(&lang, "lang", "en", "")
		more(f)
	})
	if err == nil && len(doors) > 1 {
		err = errors.New("name one node: it knows of the others")
	}
	if err != nil {
		return nil, nodeapi.NodeList{}, err
	}
	s, err := speak(lang)
	if err != nil {
		return nil, nodeapi.NodeList{}, err
	}
	all, err := listed(doors[0])
	return s, all, err
}

// nodesList prints how the nodes stand, a line each.
func nodesList(out io.Writer, args []string) error {
	var asJSON bool
	s, all, err := askOne("nodes", args, func(f *flag.FlagSet) { f.BoolVar(&asJSON, "json", false, "") })
	if err != nil {
		return err
	}
	if asJSON {
		return line(out, all)
	}
	t := tabwriter.NewWriter(out, 0, 8, 2, ' ', 0)
	for i := range all.Nodes {
		n := &all.Nodes[i]
		fmt.Fprintf(t, "%s\t%s\t%s\t%s\t%s\t%s\n", n.Name, s.say(n.Stands()), far(n), n.Program, n.Raft, s.say(n.Why.Text()))
	}
	return t.Flush()
}

// far says how far a node's records are.
func far(n *nodeapi.LiveNode) string {
	if n.Silent || n.State == nodes.Gone {
		return "-"
	}
	if behind := int64(n.Newest) - int64(n.Command); behind > 0 {
		return fmt.Sprintf("command %d, %d behind", n.Command, behind)
	}
	return fmt.Sprintf("command %d", n.Command)
}

// nodesUpgrade says what comes next in an upgrade.
func nodesUpgrade(out io.Writer, args []string) error {
	s, all, err := askOne("nodes upgrade", args, func(*flag.FlagSet) {})
	if err != nil {
		return err
	}
	var plain []nodes.Node
	for i := range all.Nodes {
		plain = append(plain, all.Nodes[i].Node)
	}
	counsel, about := nodes.Advise(plain)
	if _, err := fmt.Fprintf(out, "%s %s\n", s.say(counsel.Text()), about); err != nil {
		return err
	}
	if counsel != nodes.Begin && counsel != nodes.Upgrade {
		return errIll
	}
	_, err = fmt.Fprintf(out, `  1. on %s put the new program in the place of the old one (/usr/bin/xiangyi-cloud)
  2. systemctl restart xiangyi-cloud
  3. ask here again: it says when the next may follow
Before the first node, run xyctl upgrade check. After the last, run xyctl upgrade finish.
`, about)
	return err
}
