package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"xiangyi/cloud/nodeapi"
	"xiangyi/protocol"
)

// upgradeFinish waits for the stations and for all decisions, has the leader raise the ledger level, and waits for the passes over old records.
func upgradeFinish(out io.Writer, args []string) error {
	var node, leave string
	if err := options("upgrade finish", args, func(f *flag.FlagSet) {
		f.StringVar(&node, "node", "", "")
		f.StringVar(&leave, "leave", "", "")
	}); err != nil {
		return err
	}
	if node == "" {
		return errors.New("--node (the local node's ops address) is needed")
	}
	if err := checkNodesReplaced(node); err != nil {
		return err
	}
	path := nodeapi.FinishUpgradePath + "?" + url.Values{"leave": {leave}}.Encode()
	for told := ""; ; time.Sleep(finishInterval) {
		var status nodeapi.UpgradeStatus
		if err := request(context.Background(), http.MethodPost, node, path, &status); err != nil {
			return err
		}
		if words := finishProgress(&status); words != told {
			if _, err := io.WriteString(out, words); err != nil {
				return err
			}
			told = words
		}
		if !status.Unfinished && len(status.Passes) == 0 {
			return nil
		}
	}
}

// finishInterval is the time between two requests. While stations are awaited, the leader surveys all of them for each.
const finishInterval = 2 * time.Second

// checkNodesReplaced does not leave the refusal to the leader: one with an older program would call its own upgrade finished.
func checkNodesReplaced(node string) error {
	all, err := listed(node)
	if err != nil {
		return err
	}
	for i := range all.Nodes {
		n := &all.Nodes[i]
		answering := n.Belongs && n.Level > 0 && !n.Silent
		if answering && n.Level < protocol.SupportedLevel() {
			return fmt.Errorf("node %s still runs an earlier release: replace its program first", n.Name)
		}
	}
	return nil
}

func finishProgress(status *nodeapi.UpgradeStatus) string {
	if !status.Unfinished && len(status.Passes) == 0 {
		return "The upgrade is finished. Nodes of earlier releases no longer start.\n"
	}
	if !status.Unfinished {
		const words = "Passes over old records left: %d. They go on if you interrupt this; the leader logs any failure.\n"
		return fmt.Sprintf(words, len(status.Passes))
	}
	var b strings.Builder
	if sites := status.Awaited.Behind; len(sites) > 0 {
		fmt.Fprintf(&b, "Waiting for stations to be upgraded: %s.\n", joinSites(sites))
	}
	if sites := status.Awaited.Sending; len(sites) > 0 {
		fmt.Fprintf(&b, "Waiting for upgraded stations to pass their trial and send what they hold: %s.\n", joinSites(sites))
	}
	if nodes := status.Awaited.Unheard; len(nodes) > 0 {
		fmt.Fprintf(&b, "Waiting for nodes to report: %s.\n", listOrNone(nodes))
	}
	if decisions := status.Awaited.Decisions; len(decisions) > 0 {
		b.WriteString("Waiting for decisions:\n")
		for _, p := range slices.Sorted(maps.Keys(decisions)) {
			fmt.Fprintf(&b, "  - %s [%s]\n", describeDecision(listOrNone(decisions[p]), p), p)
		}
	}
	for _, pass := range status.Awaited.Records {
		fmt.Fprintf(&b, "Waiting for decisions. %s:\n  - %s\n", pass.Effect, strings.Join(pass.Items, "\n  - "))
	}
	return b.String() + "  If you interrupt this, the upgrade stays unfinished. To finish without a station, add --leave SITE,SITE.\n"
}

func joinSites(sites []protocol.Site) string {
	names := make([]string, len(sites))
	for i, site := range sites {
		names[i] = string(site)
	}
	return strings.Join(names, ", ")
}

// ofUpgrade reminds once of an upgrade that is not complete.
func ofUpgrade(all []answer) []finding {
	for i := range all {
		switch n := all[i].node; {
		case n == nil:
		case n.Upgrade.Unfinished:
			return []finding{{
				Where:  "county",
				Code:   "upgrade-unfinished",
				What:   "the upgrade is not finished: new rules do not apply to old records yet",
				Do:     "once all nodes and stations run the new program, read xyctl upgrade check, then run xyctl upgrade finish",
				WhatZH: "升级还没有完成：新规则还没有用于旧记录",
				DoZH:   "所有节点和卫生站换成新程序后，先看 xyctl upgrade check 的清单，再运行 xyctl upgrade finish",
			}}
		case len(n.Upgrade.Passes) > 0:
			passes := listOrNone(n.Upgrade.Passes)
			return []finding{{
				Where:  "county",
				Code:   "upgrade-passes",
				What:   "the upgrade still works through old records (" + passes + ")",
				Do:     "wait; if this stays, the leader's log says why",
				WhatZH: "升级还在处理旧记录（" + passes + "）",
				DoZH:   "请等待；如果一直不结束，请看主节点的日志",
			}}
		}
	}
	return nil
}
