package main

import (
	"slices"
	"strings"
)

// packagedManual is where the deb and rpm put docs/.
const packagedManual = "/usr/share/doc/xiangyi/manual"

// runbookSections lists the finding codes that each section of docs/runbook deals with.
var runbookSections = map[string][]string{
	"alarms.md#设置步骤": {
		"alarm-phones-unserved", "alarm-no-partner",
		"alarm-no-sms", "alarm-no-template", "alarm-no-duty", "alarm-no-phone", "alarm-no-link", "alarm-unknown",
	},
	"backups.md#备份失败": {
		"backup", "backup-failed", "backup-missing", "backup-rotation", "backup-stale", "backup-gap", "backup-truncated",
		"backup-photos", "backup-photos-damaged", "backup-photos-rewritten",
	},
	"backups.md#更换备份目录":           {"backups-on-data-disk"},
	"backups.md#异地保管":             {"kit-on-node"},
	"doctor.md#时钟密钥和证书":           {"ca-key-missing", "hospital-in-clear", "trial-option", "covers-undecided"},
	"installation.md#试用":          {"trial"},
	"keys.md#节点的密钥库":              {"keys-unsealed", "keys-in-tpm"},
	"keys.md#交换空间和休眠":             {"swap-exposed"},
	"keys.md#钥匙文件丢失":              {"key-file-missing"},
	"backups.md#更新恢复包":            {"kit-stale", "kit-unknown"},
	"certificates.md#续期":          {"certificate"},
	"clock.md#时钟不准":               {"clock"},
	"clock.md#节点的时钟存疑":            {"clock-doubt"},
	"devices.md#设备状态和处理办法":        {"device", "instrument", "instrument-unreadable", "mqtt", "mute"},
	"devices.md#仪器被拒绝接入":          {"device-unprotected"},
	"devices.md#村站主机":             {"unread", "broker-damaged"},
	"doctor.md#机器没有应答":            {"silent", "node-down", "newcomer", "unreported", "unrecognised", "fleet-unknown"},
	"doctor.md#节点和集群":             {"cut-off", "learning", "one-more", "even", "membership", "diverged", "two-leaders"},
	"doctor.md#同步":                {"refused", "turned-away", "frozen", "differs", "digest", "parked", "quarantine", "custody"},
	"doctor.md#对外接口":              {"no-answer", "refused-there", "partner", "clear", "county-away", "provider-failed"},
	"integrations.md#配置没有生效":      {"settings-failed", "settings-local"},
	"integrations.md#下发配置":        {"provider-ok"},
	"keys.md#停电后解锁":               {"shut"},
	"keys.md#县中心拒绝解锁":             {"disk-copied"},
	"keys.md#密钥仍是明文":              {"keystore-failed", "keystore-sign-in", "keystore-county"},
	"keys.md#加密旧的数据文件":            {"store-in-clear"},
	"keys.md#更换县密钥":               {"secret-waits", "secret-renews", "key-waits"},
	"keys.md#核验记录":                {"past", "proof-broken", "rows"},
	"lost-records.md#县中心退回旧镜像":    {"county-lost-records"},
	"lost-records.md#核对丢了什么":      {"rolled-back"},
	"lost-records.md#记录传不上来":      {"stuck"},
	"machines.md#数据盘丢失":           {"storage-missing", "import-waiting"},
	"machines.md#备份目录不存在":         {"backup-dir-missing"},
	"network.md#卫生站断网":            {"offline", "line"},
	"nodes.md#更换节点地址":             {"address"},
	"recovery.md#多数节点损毁":          {"no-leader"},
	"recovery.md#恢复之后":            {"awaited"},
	"recovery.md#恢复后的校验":          {"restore-audit", "restore-audit-failed"},
	"recovery.md#恢复对外接口":          {"connectors-paused"},
	"recovery.md#恢复演练":            {"rehearsal"},
	"station-restore.md#安全管理员的待办": {"station-forked"},
	"storage.md#磁盘空间不足":           {"disk-low", "disk-full"},
	"storage.md#容量预测":             {"capacity", "limit-low"},
	"storage.md#后台校验":             {"check-failed", "check-late"},
	"storage.md#存储损坏":             {"storage-damaged", "storage-refilling", "storage-repaired", "blobs-damaged"},
	"storage.md#未上传的记录可能丢失":       {"storage-unsent", "records-lost"},
	"upgrade.md#第二步更换程序":          {"versions"},
	"upgrade.md#第三步完成":            {"upgrade-unfinished", "upgrade-passes"},
	"upgrade.md#落后的卫生站":           {"behind"},
	"upgrade.md#升级密钥":             {"update-signer"},
}

// allFindings explains every code. It stands in for the section of one that a later release sends.
const allFindings = "runbook/doctor.md"

// runbookSection is the section for a finding's code, as a path in the manual with an anchor.
func runbookSection(code string) string {
	if strings.HasPrefix(code, "device-") {
		code = "device"
	}
	for section, codes := range runbookSections {
		if slices.Contains(codes, code) {
			return "runbook/" + section
		}
	}
	return allFindings
}
