package main

import (
	"fmt"

	"xiangyi/cloud/nodeapi"
	"xiangyi/edge/stationapi"
)

// ofMissing reports a data or backup directory that a machine once had and does not find.
func ofMissing(all []answer) (out []finding) {
	for _, a := range all {
		switch {
		case a.err != nil:
		case a.station != nil:
			out = append(out, ofMissingAtStation(a.station)...)
		case a.node.Recovery == nil:
			out = append(out, ofMissingAtNode(a.node)...)
		}
	}
	return out
}

func ofMissingAtStation(s *stationapi.Status) (out []finding) {
	if s.Import.Waiting {
		out = append(out, finding{
			Where:  string(s.Site),
			Code:   "import-waiting",
			What:   "records wait to be imported until it is level with the county",
			Do:     "bring it online; if this lasts, its log says why",
			WhatZH: "有记录等待导入，要先与县中心核对一致",
			DoZH:   "让它联网；一直不结束时查看它的日志",
		})
	}
	if s.Storage.Missing.IsZero() {
		return out
	}
	since := chinaStamp(s.Storage.Missing)
	f := finding{
		Where: string(s.Site),
		Code:  "storage-missing",
		Grave: true,
		What:  fmt.Sprintf("its data directory was missing or empty on %s; what it had not uploaded is not here, allergies included", since),
		Do: "stop it, rename the present data directory, mount the disk and start it. If the disk is lost, have the doctor " +
			"enter the offline visits again, and run xyctl disk accept",
		WhatZH: fmt.Sprintf("%s 启动时数据目录不存在或是空的，此前未上传的记录（含过敏史）不在本机", since),
		DoZH:   "停止村站，给现在的数据目录改名，挂好数据盘再启动；找不回时，请村医补录断网期间的就诊，再运行 xyctl disk accept",
	}
	if s.Storage.Returned {
		f.What = fmt.Sprintf("its data directory is back since %s, but what was written without it is in another directory", since)
		f.Do = "run xyctl disk import --in DIRECTORY; if that directory is lost, run xyctl disk accept"
		f.WhatZH = fmt.Sprintf("数据目录已于 %s 恢复，但缺盘期间写的记录还在另一个目录里", since)
		f.DoZH = "运行 xyctl disk import --in 那个目录；那个目录找不回时运行 xyctl disk accept"
	}
	if why := s.Import.Refused; why != "" {
		f.What += "; the last import failed: " + why
		f.WhatZH += "；上次导入失败：" + why
	}
	return append(out, f)
}

func ofMissingAtNode(n *nodeapi.Status) (out []finding) {
	if since := n.Storage.Missing; !since.IsZero() {
		at := chinaStamp(since)
		out = append(out, finding{
			Where: n.Node,
			Code:  "storage-missing",
			Grave: n.Learning,
			What:  fmt.Sprintf("its data directory was missing or empty on %s, and only other nodes can refill it", at),
			Do: "see that its data disk is mounted; without other nodes it needs that disk, or xyctl recover. " +
				"Then run xyctl disk accept",
			WhatZH: fmt.Sprintf("%s 启动时数据目录不存在或是空的，只能由其他节点补齐", at),
			DoZH:   "检查数据盘是否挂载；没有其他节点时，需要挂回原盘或运行 xyctl recover。然后运行 xyctl disk accept",
		})
	}
	if dir := n.MissingBackupDir; dir != "" {
		out = append(out, finding{
			Where:  n.Node,
			Code:   "backup-dir-missing",
			Grave:  true,
			What:   "its backup directory " + dir + " does not exist, so no backup is made",
			Do:     "mount the backup disk, or create the directory for the service's user if the disk is new",
			WhatZH: "备份目录 " + dir + " 不存在，现在没有备份",
			DoZH:   "挂载备份盘；换了新盘时，为服务账号建好这个目录",
		})
	}
	return out
}

// ofMissingLoneNode takes the place of the advice to recover, which would give up what is on the disk.
func ofMissingLoneNode(n *nodeapi.Status, recovery finding) finding {
	return finding{
		Where:  n.Node,
		Code:   "storage-missing",
		Grave:  true,
		What:   "it serves nothing: " + n.Storage.Detail,
		Do:     "stop it, mount its data disk and start it. Only if the disk is lost: " + recovery.Do,
		WhatZH: "数据目录不存在或是空的，节点已暂停服务（" + n.Storage.Detail + "）",
		DoZH:   "停止节点，挂好数据盘再启动。只有数据盘确实丢失时：" + recovery.DoZH,
	}
}
