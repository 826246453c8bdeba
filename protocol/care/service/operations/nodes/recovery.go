package nodes

import "xiangyi/protocol/care/screen"

// What every page of a recovery rehearsal says, in its top bar and above its content.
const (
	RehearsalPlace   = "恢复演练"
	RehearsalWarning = "这是恢复演练用的副本。在这里保存的内容不进入正式系统，也不会发给任何人。"
)

// TrialPlace is what the top bar of every page says in a trial.
const TrialPlace = "试用环境，勿录入真实病人"

// PausedNotice tells operators that connectors wait for them after a recovery.
func PausedNotice() *screen.Notice {
	return &screen.Notice{
		Kind:  screen.Warn,
		Title: "县中心刚从备份恢复，对外接口已暂停",
		Text:  "医院消息、支付、平台上报和普通短信都在等待；紧急呼叫短信和验证码照常发送。核对数据后，请在任一节点运行 xyctl restore resume。",
	}
}
