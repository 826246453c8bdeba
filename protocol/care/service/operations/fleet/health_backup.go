package fleet

import "time"

// BackupReport is a node's word on its own backups.
type BackupReport struct {
	Kept   bool      `json:"kept"`            // it has a backup location
	Proven time.Time `json:"proven,omitzero"` // by its own clock: all acknowledged before is in a proven backup
}

// BackupAge is a format, and the number that it takes if Counted.
type BackupAge struct {
	Text    string
	Number  int
	Counted bool
}

// backupAge measures on the node's clock up to its report, and on the county's since, so an offset does not show as age.
func backupAge(c *Contact, now time.Time) BackupAge {
	b := c.Health.Backup
	switch {
	case b == nil:
		return BackupAge{Text: "备份情况不明"}
	case !b.Kept:
		return BackupAge{Text: "本节点不做备份"}
	case b.Proven.IsZero():
		return BackupAge{Text: "暂无通过校验的备份"}
	}
	switch age := c.Health.Clock.Sub(b.Proven) + now.Sub(c.Reported); {
	case age < -maxClockOffset: // it was made under a wrong clock
		return BackupAge{Text: "备份情况不明"}
	case age < 2*time.Hour:
		return BackupAge{"通过校验的备份：%d 分钟前", int(max(age, 0) / time.Minute), true}
	case age < 48*time.Hour:
		return BackupAge{"通过校验的备份：%d 小时前", int(age / time.Hour), true}
	default:
		return BackupAge{"通过校验的备份：%d 天前", int(age / (24 * time.Hour)), true}
	}
}
