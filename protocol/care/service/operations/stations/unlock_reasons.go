package stations

import "xiangyi/protocol"

// UnlockWait is no verdict: the host's connection from before the power cut has not timed out yet.
const UnlockWait protocol.Code = "unlock-wait"

const (
	unlockSlot      protocol.Code = "unlock-slot"
	unlockReplayed  protocol.Code = "unlock-replayed"
	unlockDuplicate protocol.Code = "unlock-duplicate"
	unlockRestored  protocol.Code = "unlock-restored"
	unlockNetwork   protocol.Code = "unlock-network"
)

// unlockRefusals has the reason for the county's page, and the advice for the station's desk. Judge's refusals bring
// their own advice.
var unlockRefusals = map[protocol.Code]struct {
	reason, advice string
	allowable      bool // an operator may overrule it
}{
	UnlockWait: {advice: "县中心正在确认停电前的连接已经断开，通常不超过两分钟"},
	unlockSlot: {
		reason: "密钥库不属于这台主机",
		advice: "县中心打不开本机的密钥库，请联系县里的运维人员",
	},
	unlockReplayed: {
		reason: "解锁凭据已用过，可能是复制的硬盘",
		advice: "本机的解锁凭据已经用过，硬盘可能被复制或还原过。请告知县里的运维人员",
	},
	unlockDuplicate: {
		reason: "本站另有主机在线，可能是复制的硬盘",
		advice: "本站另有一台主机连着县中心，硬盘可能被复制过。请告知县里的运维人员",
	},
	unlockRestored: {
		reason:    "县中心从备份恢复后，主机尚未报到",
		advice:    "县中心从备份恢复过，还不能确认本机。可以请县里的运维人员在“站点管理”里允许解锁",
		allowable: true,
	},
	unlockNetwork: {
		reason:    "主机不在上次的网络",
		advice:    "本机不在上次的网络。可以请县里的运维人员在“站点管理”里允许解锁",
		allowable: true,
	},
	SiteRevoked:    {reason: "已停止连接"},
	"site-retired": {reason: "站点已停用"},
	"box-replaced": {reason: "主机已被更换"},
}
