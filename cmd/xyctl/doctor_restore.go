package main

import (
	"fmt"

	"xiangyi/cloud/ledger"
	"xiangyi/cloud/nodeapi"
)

// ofRestoreAudit reports restored data that has not passed its full audit.
func ofRestoreAudit(node string, r *ledger.RestoreAudit) []finding {
	switch {
	case !r.Pending():
		return nil
	case r.Fault != "":
		return []finding{{
			Where: node,
			Code:  "restore-audit-failed",
			Grave: true,
			What:  "the restored data failed its audit, and is still being served: " + r.Fault,
			Do: "keep its disk and run xyctl backup prove. If the backup fails too, restore the county from one that " +
				"passes; otherwise replace this node",
			WhatZH: "恢复的数据未通过完整校验，目前仍在对外服务：" + r.Fault,
			DoZH:   "保留磁盘并运行 xyctl backup prove。备份也未通过，就换一份能通过的备份重新恢复；否则更换这个节点",
		}}
	}
	return []finding{{
		Where:  node,
		Code:   "restore-audit",
		What:   fmt.Sprintf("the restored data is being audited: %d of %d entries are checked", r.Checked, r.Total),
		Do:     "keep this node and all older backups until it has passed; it resumes after a restart",
		WhatZH: fmt.Sprintf("正在后台校验恢复的数据：已校验 %d 条，共 %d 条", r.Checked, r.Total),
		DoZH:   "校验通过之前请保留这个节点和所有旧备份；重启后会继续校验",
	}}
}

// restoreAuditColumn is empty for a node that was never restored.
func restoreAuditColumn(r *ledger.RestoreAudit) string {
	switch {
	case r == nil:
		return ""
	case r.Fault != "":
		return "\trestore audit FAILED"
	case r.Pending():
		return fmt.Sprintf("\trestore audit %d%%", 100*r.Checked/max(r.Total, 1))
	}
	return "\trestore audit passed"
}

// ofLoss reports a county that went back to an older disk image: before its recovery begins, and for a week after.
func ofLoss(n *nodeapi.Status) (out []finding) {
	if n.Loss != nil {
		out = append(out, suspectedLoss(n.Loss))
	}
	if c := n.Rollback; c != nil && n.Leader {
		at, kept := chinaStamp(c.At), chinaStamp(c.Backup)
		out = append(out, finding{
			Where: "county",
			Code:  "rolled-back",
			What: fmt.Sprintf("it went back to an older state, and began to recover at %s. What only the county knew after %s "+
				"may be gone; known gaps that no station gave back: %d", at, kept, len(c.Missing)),
			Do: "list them with xyctl restore report, and have portal users check their work since then; " +
				"this notice ends after a week",
			WhatZH: fmt.Sprintf("县中心曾退回到较早的状态，%s 开始恢复。%s 之后只存在县中心的记录可能已丢失；已知有 %d 处缺口没有卫生站能交回",
				at, kept, len(c.Missing)),
			DoZH: "用 xyctl restore report 查看缺口，并请门户用户核对此后的操作；本提示一周后消失",
		})
	}
	return out
}

func suspectedLoss(l *ledger.SuspectedLoss) finding {
	f := finding{
		Where:  "county",
		Code:   "county-lost-records",
		Grave:  true,
		What:   fmt.Sprintf("it lacks records that %s once saw here, as after a return to an older disk image", l.Sites),
		Do:     "run xyctl restore begin on a node; the stations then give back what they hold",
		WhatZH: fmt.Sprintf("县中心缺少 %s 曾在这里见过的记录，可能退回了较早的磁盘镜像", l.Sites),
		DoZH:   "在任一节点上运行 xyctl restore begin，卫生站会交回它们保存的记录",
	}
	if l.Obstacle != "" {
		f.What += "; it cannot recover by itself: " + l.Obstacle
		f.WhatZH += "；无法自动恢复：" + l.Obstacle
	}
	if l.LaterEpoch {
		f.Do = "if this county was replaced by a restored one, stop its nodes. Otherwise " + f.Do
		f.DoZH = "如果已经另行恢复了一套县中心，请停掉这一套的节点。否则" + f.DoZH
	}
	return f
}
