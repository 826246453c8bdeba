package main

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"xiangyi/cloud/nodeapi"
)

// kitParts words nodeapi.KitState.Changed, in English and Chinese.
var kitParts = map[string][2]string{
	"keys":      {"the county's keys have changed, so later backups do not open with it", "县密钥已更换，之后的备份用它打不开"},
	"erasures":  {"it holds the keys of people who have been erased", "其中还有已销毁数据的密钥"},
	"ca":        {"the CA has changed", "CA 已更换"},
	"addresses": {"the node's addresses have changed", "节点地址已变更"},
	"settings":  {"the settings or their files have changed", "配置或其引用的文件已修改"},
}

// knownKits gives the kits by the node on which each was exported. noOther: a real county knows of no further one.
func knownKits(all []answer) (kits map[string]nodeapi.KitState, noOther bool) {
	kits = map[string]nodeapi.KitState{}
	for _, a := range all {
		if a.node != nil && a.node.Fleet != nil {
			maps.Copy(kits, a.node.Fleet.Kits)
			noOther = noOther || a.node.Fleet.AllKits && !a.node.Trial
		}
	}
	for _, a := range all { // a node's own answer is newer than its report
		if a.node != nil && a.node.Kit != nil {
			kits[a.node.Node] = *a.node.Kit
		}
	}
	return kits, noOther
}

// ofKit judges the newest recovery kit that was exported on any node.
func ofKit(all []answer) []finding {
	kits, noOther := knownKits(all)
	if len(kits) == 0 && noOther {
		return []finding{{
			Where:  "county",
			Code:   "kit-unknown",
			What:   "no node knows of a recovery kit, so it cannot be checked: release 0.4 exported it, or its node was replaced",
			Do:     "on a node, run xyctl backup kit --from OLD --out NEW, and take the new kit off site",
			WhatZH: "没有节点记得导出过恢复包，无法核对它是否过时：它是 0.4 版导出的，或导出它的节点已经更换",
			DoZH:   "在任一节点运行 xyctl backup kit --from 旧恢复包 --out 新恢复包，并把新恢复包送到异地",
		}}
	}
	var node string
	var kit nodeapi.KitState
	for name, k := range kits {
		if k.At.After(kit.At) {
			node, kit = name, k
		}
	}
	if len(kit.Changed) == 0 {
		return nil
	}
	var en, zh []string
	for _, part := range kit.Changed {
		en, zh = append(en, kitParts[part][0]), append(zh, kitParts[part][1])
	}
	date := chinaDate(kit.At)
	return []finding{{
		Where:  node,
		Code:   "kit-stale",
		Grave:  slices.Contains(kit.Changed, "keys") || slices.Contains(kit.Changed, "ca"),
		What:   fmt.Sprintf("the recovery kit that was exported here on %s is out of date: %s", date, strings.Join(en, "; ")),
		Do:     "on this node, run xyctl backup kit --from OLD --out NEW, and take the new kit off site",
		WhatZH: fmt.Sprintf("%s 在本节点导出的恢复包已过时：%s", date, strings.Join(zh, "；")),
		DoZH:   "在本节点运行 xyctl backup kit --from 旧恢复包 --out 新恢复包，并把新恢复包送到异地",
	}}
}
