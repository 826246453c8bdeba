package main

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"xiangyi/cloud/cluster"
)

// kitParts words cluster.KitState.Changed, in English and Chinese.
var kitParts = map[string][2]string{
	"keys":      {"the county's keys have changed, so later backups do not open with it", "县密钥已更换，之后的备份用它打不开"},
	"erasures":  {"it holds the keys of people who have been erased", "其中还有已销毁数据的密钥"},
	"ca":        {"the CA has changed", "CA 已更换"},
	"addresses": {"the node's addresses have changed", "节点地址已变更"},
	"settings":  {"the settings or their files have changed", "配置或其引用的文件已修改"},
}

// ofKit judges the newest recovery kit that was exported on one of the asked nodes.
func ofKit(all []answer) []finding {
	var n *cluster.Status
	for _, a := range all {
		if a.node == nil || a.node.Kit == nil {
			continue
		}
		if n == nil || a.node.Kit.At.After(n.Kit.At) {
			n = a.node
		}
	}
	if n == nil || len(n.Kit.Changed) == 0 {
		return nil
	}
	var en, zh []string
	for _, part := range n.Kit.Changed {
		en, zh = append(en, kitParts[part][0]), append(zh, kitParts[part][1])
	}
	date := n.Kit.At.Format(time.DateOnly)
	return []finding{{
		Where:  n.Node,
		Code:   "kit-stale",
		Grave:  slices.Contains(n.Kit.Changed, "keys") || slices.Contains(n.Kit.Changed, "ca"),
		What:   fmt.Sprintf("the recovery kit that was exported here on %s is out of date: %s", date, strings.Join(en, "; ")),
		Do:     "on this node, run xyctl backup kit --from OLD --out NEW, and take the new kit off site",
		WhatZH: fmt.Sprintf("%s 在本节点导出的恢复包已过时：%s", date, strings.Join(zh, "；")),
		DoZH:   "在本节点运行 xyctl backup kit --from 旧恢复包 --out 新恢复包，并把新恢复包送到异地",
	}}
}
