package main

import (
	"fmt"

	"xiangyi/cloud/ledger"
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
