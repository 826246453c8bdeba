package main

import (
	"fmt"
	"maps"
	"slices"

	"xiangyi/cloud/nodeapi"
	"xiangyi/protocol"
	"xiangyi/replication/store"
)

// ofStorage reports damaged files on a node or a station.
func ofStorage(where string, h store.Health, damagedBlobs int) (out []finding) {
	since := chinaStamp(h.Since)
	switch h.State {
	case store.Damaged:
		out = append(out, finding{
			Where:  where,
			Code:   "storage-damaged",
			Grave:  true,
			What:   fmt.Sprintf("some records are unreadable since %s (%s); pages show them as unknown", since, h.Detail),
			Do:     "bring it online: it refills from the county by itself. Delete nothing, and check its disk",
			WhatZH: fmt.Sprintf("从 %s 起有记录读不出来（%s），页面上显示为未知", since, h.Detail),
			DoZH:   "让它联网，它会自动从县中心补齐。不要删除任何文件，并检查硬盘",
		})
	case store.Refilling:
		out = append(out, finding{
			Where:  where,
			Code:   "storage-refilling",
			Grave:  true,
			What:   fmt.Sprintf("it is being refilled since %s (%s); the damaged store is in %s", since, h.Detail, h.Kept),
			Do:     "keep it connected, and stop no other node until this ends. It needs a majority of healthy nodes",
			WhatZH: fmt.Sprintf("从 %s 起正在补齐记录（%s），损坏的数据保留在 %s", since, h.Detail, h.Kept),
			DoZH:   "保持联网，结束之前不要停别的节点。补齐需要过半节点完好",
		})
	case store.Repaired:
		out = append(out, finding{
			Where:  where,
			Code:   "storage-repaired",
			What:   fmt.Sprintf("damaged storage was repaired or replaced on %s (%s)", since, h.Detail),
			Do:     "unless this names another cause, check its disk, and replace it if this recurs. This ends after a week",
			WhatZH: fmt.Sprintf("损坏的存储已于 %s 修复或替换（%s）", since, h.Detail),
			DoZH:   "括号里没有写明别的原因时，检查硬盘，再次出现就更换。这一条一周后结束",
		})
	}
	if h.Unsent && (h.Missing.IsZero() || h.Kept != "") { // else ofMissing speaks of them
		out = append(out, finding{
			Where: where,
			Code:  "storage-unsent",
			Grave: true,
			What:  "records that never reached the county may be lost in the damaged store",
			Do: fmt.Sprintf("have the doctor check the visits before %s that were made offline, and enter what is "+
				"missing. Then move %s off the machine, and this ends", since, h.Kept),
			WhatZH: "有尚未上传到县中心的记录可能随损坏丢失",
			DoZH:   fmt.Sprintf("请村医核对 %s 之前断网期间的就诊记录，补录缺少的；然后把 %s 移走，这一条就结束", since, h.Kept),
		})
	}
	if damagedBlobs > 0 {
		out = append(out, finding{
			Where:  where,
			Code:   "blobs-damaged",
			What:   fmt.Sprintf("%d files of photos or recordings were damaged lately", damagedBlobs),
			Do:     "check its disk. They are fetched again; a photo that was never uploaded must be taken again",
			WhatZH: fmt.Sprintf("近期发现 %d 个照片或录音文件损坏", damagedBlobs),
			DoZH:   "检查硬盘。这些文件会自动重新获取；还没有上传的照片需要重拍",
		})
	}
	return out
}

// ofPeerStorage passes on what the leader has heard of nodes that were not asked themselves.
func ofPeerStorage(all []answer) (out []finding) {
	heard := map[string]store.HealthState{}
	for _, a := range all {
		if a.node != nil {
			maps.Copy(heard, a.node.PeerStorage)
		}
	}
	for _, a := range all {
		if a.node != nil {
			delete(heard, a.node.Node)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(heard)) {
		f := finding{
			Where:  name,
			Code:   "storage-" + string(heard[name]),
			Grave:  true,
			What:   "it reports damaged storage that is not repaired yet",
			Do:     "stop no other node, and run xyctl doctor on that node",
			WhatZH: "它报告硬盘损坏，还没有修复",
			DoZH:   "不要停别的节点，并在那个节点上运行 xyctl doctor",
		}
		if heard[name] == store.Repaired {
			f.Grave = false
			f.What, f.Do = "it reports damaged storage that is repaired", "check its disk; xyctl doctor on that node has the details"
			f.WhatZH, f.DoZH = "它报告硬盘出现过损坏，已经修复", "检查它的硬盘；详情请在那个节点上运行 xyctl doctor"
		}
		out = append(out, f)
	}
	return out
}

// ofRecovery is the only finding about a lone node that is damaged.
func ofRecovery(n *nodeapi.Status) finding {
	f := finding{
		Where:  n.Node,
		Code:   "storage-damaged",
		Grave:  true,
		What:   "its records are damaged, and no other node can refill it (" + n.Storage.Detail + ")",
		Do:     "no proven backup was found: keep its directory, and try xyctl backup prove on each copy, newest first",
		WhatZH: "记录已损坏，也没有别的节点可以补齐（" + n.Storage.Detail + "）",
		DoZH:   "没有找到经过验证的备份：保留它的目录，从最新的一份起逐份运行 xyctl backup prove",
	}
	if r := n.Recovery; r.Backup != "" {
		command := "xyctl recover --kit NEW.kit --in " + r.Backup
		until := chinaStamp(r.Until)
		f.Do = fmt.Sprintf("run xyctl backup kit --out NEW.kit, stop it, rename its data directory and cloud.json, and run %s. "+
			"That backup reaches %s. Stations resend their later work; later work at the "+
			"county is lost", command, until)
		f.DoZH = fmt.Sprintf("运行 xyctl backup kit --out NEW.kit，停止节点，给它的数据目录和 cloud.json 改名，然后运行 %s"+
			"。这份备份到 %s 为止；之后村站的记录会补传，在县中心办理的会丢失", command, until)
	}
	if !n.Storage.Missing.IsZero() {
		return ofMissingLoneNode(n, f)
	}
	if n.Recovery.BadCurrent {
		f.Do = "write the file CURRENT again, which loses nothing. Only if that fails: " + f.Do
		f.DoZH = "先重写 CURRENT 文件，这样不会丢记录。不行时才用备份：" + f.DoZH
	}
	return f
}

// ofForks reports each station whose fork is unchecked once, however many nodes were asked.
func ofForks(all []answer) (out []finding) {
	var sites []protocol.Site
	for _, a := range all {
		if a.node != nil {
			sites = append(sites, a.node.Forks...)
		}
	}
	slices.Sort(sites)
	for _, site := range slices.Compact(sites) {
		out = append(out, finding{
			Where: string(site),
			Code:  "station-forked",
			What:  "it was restored from an older copy or lost records, or a second machine uses its identity",
			Do: "if nobody restored it, replace its machine under 站点管理. Then have the security officer close the " +
				"task",
			WhatZH: "它曾从旧的副本还原、丢失过记录，或者另有一台机器在使用它的身份",
			DoZH:   "如果没有人还原过，请在“站点管理”里更换机器；然后请安全管理员关闭待办",
		})
	}
	return out
}
