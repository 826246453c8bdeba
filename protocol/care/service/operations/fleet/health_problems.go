package fleet

import "slices"

// Severity says how much a problem matters. The numbers are those of the metric.
type Severity int

// The severities. Only Failing opens a task and sends an SMS.
const (
	Normal Severity = iota
	Unknown
	Warning
	Failing
)

// Problem is the code of something that is wrong with a machine.
type Problem string

// The problems.
const (
	NodeDown        Problem = "node-down"
	DiskCopied      Problem = "disk-copied"
	Damaged         Problem = "storage-damaged"
	RecordsLost     Problem = "records-lost"
	ProofBroken     Problem = "proof-broken"
	CheckFailed     Problem = "check-failed"
	DiskFull        Problem = "disk-full"
	Silent          Problem = "silent"
	Stuck           Problem = "stuck"
	ClockWrong      Problem = "clock"
	BackupFailed    Problem = "backup-failed"
	SettingsFailed  Problem = "settings-failed"
	Behind          Problem = "behind"
	Offline         Problem = "offline"
	DiskLow         Problem = "disk-low"
	Capacity        Problem = "capacity"
	CheckLate       Problem = "check-late"
	Frozen          Problem = "frozen"
	Differs         Problem = "differs"
	Repaired        Problem = "storage-repaired"
	CertificateEnds Problem = "certificate"
	DeviceFault     Problem = "device"
	Parked          Problem = "parked"
	SettingsLocal   Problem = "settings-local"
	Unrecognised    Problem = "unrecognised"
	Unreported      Problem = "unreported"
	NotInstalled    Problem = "not-installed"
)

type problem struct {
	code          Problem
	severity      Severity
	words, advice string // zh-CN
}

// problems are in order, worst first.
var problems = slices.Concat(failures, decisions, warnings)

var failures = []problem{
	{NodeDown, Failing, "县中心节点无应答", "启动该节点并检查节点间网络；恢复之前不要停别的节点"},
	{DiskCopied, Failing, "硬盘可能被复制，尚未查明", "问清是否有人复制或还原过硬盘，再在待办事项里记录结果；没有人做过的，按主机被盗处理"},
	{Damaged, Failing, "存储损坏，部分记录读不出来", "保持联网，让它自动补齐；不要删除文件，并检查硬盘"},
	{RecordsLost, Failing, "有未上传的记录可能丢失", "请村医核对并补录；在该机器上运行 xyctl doctor 查看时间"},
	{ProofBroken, Failing, "县中心的存证日志与该站留存的不符", "保留所有磁盘原样，用 xyctl audit verify 核对各节点"},
	{CheckFailed, Failing, "后台校验发现记录与存证日志不符", "保留所有磁盘原样，用 xyctl audit verify 核对各节点"},
	{DiskFull, Failing, "磁盘已满，只能办理紧急业务", "腾出空间或更换硬盘；不要删除本系统的文件"},
	{Silent, Failing, "卫生站长时间失联", "联系村医，检查电源和网络，并看工作台是否在等登录解锁"},
	{Stuck, Failing, "网络是通的，但记录传不上来", "先检查县中心节点，再看该站的日志"},
	{ClockWrong, Failing, "时钟不准", "校准时钟；在此之前卫生站不能直接约号"},
	{BackupFailed, Failing, "最近一次备份失败", "在该节点上运行 xyctl doctor 查看原因"},
	{SettingsFailed, Failing, "无法启用新的对接配置", "用 xyctl settings show 查看原因，改正后重新下发"},
	{Behind, Failing, "程序比县中心旧，或旧程序的记录尚未传完", "升级该站的程序，并让它保持联网"},
}

var warnings = []problem{
	{Offline, Warning, "暂时离线", "联系不上该站；持续离线时，请村医检查电源和网络"},
	{DiskLow, Warning, "磁盘空间不足，不再接收照片", "腾出空间或更换硬盘；不要删除本系统的文件"},
	{Capacity, Warning, "磁盘或系统限额将在半年内用完", "在该机器上运行 xyctl doctor，按提示扩容或调高限额"},
	{CheckLate, Warning, "后台校验逾期或停滞", "在该机器上运行 xyctl doctor"},
	{Frozen, Warning, "号源已冻结", "保持联网，它会自动核对并恢复"},
	{Differs, Warning, "记录与县中心不一致", "保持联网，它会自动核对并恢复"},
	{Repaired, Warning, "硬盘出现过损坏", "检查硬盘，再次出现就更换"},
	{CertificateEnds, Warning, "证书即将到期", "在该机器上运行 xyctl doctor，查看是哪一张证书、怎样续期"},
	{DeviceFault, Warning, "有设备离线或故障", "按“设备”页上的处理办法处理"},
	{Parked, Warning, "有下发的记录不能接收", "升级该站的程序"},
	{SettingsLocal, Warning, "本机配置盖过了统一下发的对接配置", "用 xyctl settings show 查看，并从 cloud.json 删去这些部分"},
	{Unrecognised, Warning, "报告了本节点不认识的故障", "在该机器上运行 xyctl doctor"},
	{Unreported, Unknown, "没有上报运行状况", "确认县中心有主节点，再在该机器上运行 xyctl doctor"},
	{NotInstalled, Unknown, "尚无主机接入", "在“站点管理”里生成登记码"},
}

// ranks spares a search in every comparison of a survey's sort.
var ranks = func() map[Problem]int {
	out := map[Problem]int{}
	for i := range problems {
		out[problems[i].code] = i
	}
	return out
}()

// rank is a problem's place in problems, or -1.
func (p Problem) rank() int {
	if at, known := ranks[p]; known {
		return at
	}
	return -1
}

func (p Problem) entry() problem {
	if at := p.rank(); at >= 0 {
		return problems[at]
	}
	return Unrecognised.entry()
}

// Severity of a code that a later release added is Warning.
func (p Problem) Severity() Severity { return p.entry().severity }

// alertsOperator leaves out Behind: each upgrade of the county would open a task for every station, and send an SMS.
// DiskCopied follows from a task.
func (p Problem) alertsOperator() bool {
	return p.Severity() == Failing && p != Behind && p != DiskCopied && !p.NeedsDecision()
}

// Words says what is wrong, in zh-CN.
func (p Problem) Words() string { return p.entry().words }

// Advice says what to do, in zh-CN.
func (p Problem) Advice() string { return p.entry().advice }
