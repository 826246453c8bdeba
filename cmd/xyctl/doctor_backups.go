package main

import (
	"cmp"
	"fmt"
	"time"

	"xiangyi/cloud/nodeapi"
)

// ofBackups says what is wrong with a node's backups: none could be made, the newest is old,
// or what came since is not kept any more.
func (a *answer) ofBackups(add func(code string, grave bool, what, do, whatZH, doZH string)) {
	b := a.node.Backup
	every, err := time.ParseDuration(b.Every)
	since, _ := time.ParseDuration(b.Since)   // zero: none of those
	now := cmp.Or(a.node.Clock.Used, a.asked) // backups are dated by the node's verdict, once it has one
	age := now.Sub(b.At)
	switch {
	case b.Fault == nodeapi.BackupUnsound:
		proven := cmp.Or(b.Proven, "-")
		add("backup", true, "its full backup failed the test restore, so no older one is deleted; the newest proven one is "+proven,
			"check its disk and the backup disk, and run xyctl backup now --whole; if that fails too, replace the node, or recover a lone one from the proven backup",
			"全量备份未通过恢复校验，旧备份不会删除；最近一份通过校验的是 "+proven,
			"检查节点磁盘和备份磁盘，再运行 xyctl backup now --whole；仍然失败时更换该节点，单节点则从通过校验的备份恢复")
	case b.Fault == nodeapi.BackupMissing:
		add("backup-missing", true, b.Fault, "see that the backup disk is mounted and that nothing else deletes there, then run xyctl backup now --whole",
			"当前备份的文件不见了，或备份位置读不出来", "确认备份磁盘已挂载、没有别的程序删除其中的文件，再运行 xyctl backup now --whole")
	case b.Fault == nodeapi.BackupTruncated:
		add("backup-truncated", true, b.Fault,
			"check the backup disk and whatever else writes there, run xyctl backup now --whole, and renew the off-site copy",
			"当前备份中有文件的大小与写入时不符", "检查备份磁盘，以及是否有别的程序改动它；运行 xyctl backup now --whole，再重新同步异地副本")
	case b.Fault == nodeapi.BackupUntested:
		add("backup", true, b.Fault+", so no older one is deleted",
			"see in its log whether the test restore ran out of memory, open files or disk space, or could not read the backup; it tries again by itself",
			"全量备份未能试恢复，旧备份不会删除", "查看节点日志：试恢复是否缺少内存、文件句柄或磁盘空间，或读不出备份；节点会自动重试")
	case b.Fault == nodeapi.BackupOverdue:
		add("backup", true, b.Fault, "check the backup disk and the node's log, restart the node, and run xyctl backup now --whole",
			"下一次全量备份已逾期两周以上", "检查备份磁盘和节点日志，重启节点，再运行 xyctl backup now --whole")
	case b.Fault == nodeapi.BackupUnrotated:
		add("backup-rotation", false, b.Fault, "let the node delete files in the place of its backups, before that fills up",
			"旧备份删除失败", "请允许节点删除备份位置中的文件，以免空间耗尽")
	case b.Fault != "":
		add("backup", true, "no backup was made: "+b.Fault, "make room or mend the place of its backups; it tries again within 15 minutes",
			"备份没有做成："+b.Fault, "清理或修好备份位置，15 分钟内会自动重试")
	case err != nil || b.At.IsZero():
	case now.Sub(b.Whole) > 2*every && age > 2*every:
		add("backup", true, fmt.Sprintf("its newest backup is %s old", age.Round(time.Hour)), "see its log, and that the place of its backups can be written",
			fmt.Sprintf("最近一次备份是 %.0f 小时前", age.Hours()), "查看节点日志，确认备份位置可写")
	case b.Stale != "":
		add("backup-stale", false, "its newest backup may lack acknowledged writes: "+b.Stale,
			"it catches up by itself once it reaches the leader; until then rely on another node's backups",
			"最新备份可能缺少已确认的记录："+b.Stale, "连上主节点后会自动补齐；在此之前请以其他节点的备份为准")
	case since > 0 && age > 3*since+backupSlack:
		add("backup-gap", false, fmt.Sprintf("nothing of the last %s is in a backup; it should be %s at most", age.Round(time.Minute), since),
			"see its log; if all nodes burnt now, the county would begin from there",
			fmt.Sprintf("最近 %.0f 分钟的记录还没有备份，正常不超过 %.0f 分钟", age.Minutes(), since.Minutes()), "查看节点日志；如果现在所有节点都损坏，只能从那时恢复")
	case now.Sub(b.TruncatedAt) < rewrittenNews:
		add("backup-truncated", false, "a file of an earlier backup was truncated; its log names it, and its current backup is whole",
			"check the backup disk and whatever else writes there, and run xyctl backup prove on the off-site copy",
			"较早的备份里有文件被截断，日志里有它的名称；当前的备份是完整的", "检查备份磁盘，以及是否有别的程序改动它；再用 xyctl backup prove 验证异地副本")
	}
}

// ofPhotos says that photos would be lost with all nodes.
func (a *answer) ofPhotos(add func(code string, grave bool, what, do, whatZH, doZH string)) {
	p := a.node.Backup.Photos
	if p.Damaged > 0 {
		add("backup-photos-damaged", true, fmt.Sprintf("%d photos have a damaged copy in its backup, which it could not rewrite yet", p.Damaged),
			"keep the other nodes running: it fetches the photos from them and tries again with each backup; check its disk and the backup disk",
			fmt.Sprintf("有 %d 张照片的备份已损坏，还没能重写", p.Damaged), "保持其他节点运行：它会取回照片并在每次备份时重试；请检查节点磁盘和备份磁盘")
	}
	if p.Rewritten > 0 && a.asked.Sub(p.RewrittenAt) < rewrittenNews {
		add("backup-photos-rewritten", false, fmt.Sprintf("%d damaged copies of photos in its backup were rewritten", p.Rewritten),
			"check the backup disk, and run xyctl backup prove, which reads every photo",
			fmt.Sprintf("有 %d 张照片的备份损坏过，已经重写", p.Rewritten), "请检查备份磁盘，并运行 xyctl backup prove 校验全部照片")
	}
	switch {
	case p.Fault != "":
		add("backup-photos", true, fmt.Sprintf("%d photos are not in its backup: %s", p.Missing, p.Fault),
			"make room or mend the place of its backups (photos leave there what the records need); it tries again with the next backup",
			fmt.Sprintf("有 %d 张照片没有备份：备份位置写不进去，或空间不足", p.Missing), "清理或修好备份位置（照片会给病历备份留出空间），下次备份时自动重试")
	case p.Missing > 0:
		add("backup-photos", false, fmt.Sprintf("%d photos are still being copied into its backup", p.Missing), "nothing; the first time it takes hours",
			fmt.Sprintf("还有 %d 张照片正在备份", p.Missing), "不用处理；第一次备份照片要几个小时")
	}
}

// rewrittenNews is how long doctor mentions a rewritten copy, or a truncated backup that was replaced.
const rewrittenNews = 7 * 24 * time.Hour

// backupSlack is how long one backup may take.
const backupSlack = 10 * time.Minute
