package main

import (
	"fmt"
	"slices"
	"strings"
)

// ofMembership reports nodes that disagree about who votes. Each side could acknowledge writes that the other lacks.
func ofMembership(all []answer) []finding {
	var views []string
	distinct := map[string]bool{}
	for i := range all {
		if n := all[i].node; n != nil && !n.Learning && len(n.Peers) > 0 {
			voters := fmt.Sprint(slices.Sorted(slices.Values(n.Peers)))
			distinct[voters] = true
			views = append(views, n.Node+": "+voters)
		}
	}
	if len(distinct) < 2 {
		return nil
	}
	list := strings.Join(views, "; ")
	return []finding{{
		Where:  "county",
		Code:   "membership",
		Grave:  true,
		What:   "the nodes disagree about the membership (" + list + ")",
		Do:     "unless a node is being added or removed, stop the one that differs, keep its directory, and let it join again",
		WhatZH: "各节点的集群成员不一致（" + list + "）",
		DoZH:   "如果不是正在增删节点，请停掉不一致的节点，保留它的目录，再让它重新加入",
	}}
}

// ofAddresses reports each node whose stored address is not its configured one once. Raft dials the stored one.
func ofAddresses(all []answer) (out []finding) {
	for i := range all {
		if all[i].node == nil {
			continue
		}
		for _, a := range all[i].node.Addresses {
			if slices.ContainsFunc(out, func(f finding) bool { return f.Where == a.Node }) {
				continue
			}
			out = append(out, finding{
				Where: a.Node,
				Code:  "address",
				Grave: all[i].node.LeaderID == "",
				What:  fmt.Sprintf("it is configured at %s, but the stored membership has it at %s", a.Configured, a.Stored),
				Do: "stop it and run xyctl nodes move there, with --peer for each other node that has moved. After that command " +
					"this ends when a leader is elected",
				WhatZH: fmt.Sprintf("配置的地址是 %s，集群里登记的却是 %s", a.Configured, a.Stored),
				DoZH:   "停止它，在它的机器上运行 xyctl nodes move；别的节点也换了地址时加上 --peer。运行之后，选出主节点这一条就结束",
			})
		}
	}
	return out
}
