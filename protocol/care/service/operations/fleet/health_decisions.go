package fleet

import "slices"

// The problems of a machine that lacks a protection which a new installation has.
const (
	BackupsOnDataDisk Problem = "backups-on-data-disk"
	KitOnNode         Problem = "kit-on-node"
	KeysUnsealed      Problem = "keys-unsealed"
	KeysInTPM         Problem = "keys-in-tpm"
	SwapExposed       Problem = "swap-exposed"
	KeyFileMissing    Problem = "key-file-missing"
	KeysUnsealable    Problem = "keystore-failed"
	KeysAwaitSignIn   Problem = "keystore-sign-in"
	KeysAwaitCounty   Problem = "keystore-county"
	StoreInClear      Problem = "store-in-clear"
	CAKeyMissing      Problem = "ca-key-missing"
	DeviceUnprotected Problem = "device-unprotected"
	HospitalInClear   Problem = "hospital-in-clear"
	TrialOption       Problem = "trial-option"
	CoversUndecided   Problem = "covers-undecided"
)

// decisions are the problems that an upgrade leaves to the operator, because solving them unasked could stop a machine or
// lock somebody out. The machine reports one in Health.Faults until it is solved, and xyctl upgrade finish
// waits for that.
var decisions = []problem{
	{BackupsOnDataDisk, Failing, "数据盘以外没有备份", "挂载另一块磁盘，在该节点上运行 xyctl backup move --to 目录"},
	{KitOnNode, Failing, "恢复包还留在节点上", "把节点状态目录、配置目录和备份目录里的 .kit 文件移到 U 盘，送到异地"},
	{KeysUnsealed, Failing, "只凭数据盘就能打开记录", "在该节点上运行 xyctl keys seal，一次一个节点"},
	{KeysInTPM, Failing, "钥匙封存在 TPM 里，连续停电后节点可能无法启动", "在该节点上运行 xyctl keys seal，一次一个节点"},
	{SwapExposed, Failing, "密钥可能被写进交换空间", "在该机器上运行 swapoff -a，并从 /etc/fstab 删去交换空间"},
	{KeyFileMissing, Failing, "钥匙文件不见了，节点停止后不能再启动", "接回存放它的磁盘；文件已丢失的，运行 xyctl keys seal --kit 恢复包"},
	{KeysUnsealable, Failing, "密钥仍是明文：密钥文件无法改写", "查看该站的日志，把其中指出的文件移到 /var/lib/xiangyi 并修改配置"},
	{KeysAwaitSignIn, Failing, "密钥仍是明文：等待工作人员登录", "请村医在该站的工作台登录一次"},
	{KeysAwaitCounty, Failing, "密钥仍是明文：等待县中心验证远程解锁", "让该站保持联网几分钟"},
	{StoreInClear, Failing, "记录的类别和编号仍是明文", "查看它的日志，腾出再放一份记录的空间，然后重启"},
	{CAKeyMissing, Failing, "节点没有 CA 私钥，不能续期证书", "在 cloud.json 里写上 caKey；使用国密线路的，还要写上 gm.caKey"},
	{HospitalInClear, Failing, "和医院之间的消息没有加密", "配置 hospital.tls；医院不支持的，隔离网络后写上 hospital.plaintext"},
	{DeviceUnprotected, Failing, "有仪器没有密码、加密或来源地址", "在该站运行 xyctl doctor 列出仪器，再按提示修改 station.json"},
	{CoversUndecided, Failing, "升级保留的代管权限尚未确认", "请安全管理员在“代管安排”里逐项保留或结束"},
	{TrialOption, Failing, "配置了只在试用时生效的选项", "从 cloud.json 删去 demo 和 smsDir，并停用演示账号；发短信请配置 sms"},
}

// NeedsDecision reports whether p lasts until the operator acts. It opens no task and sends no SMS, since an upgrade
// sends nothing unasked.
func (p Problem) NeedsDecision() bool {
	return slices.ContainsFunc(decisions, func(d problem) bool { return d.code == p })
}
