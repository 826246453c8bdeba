package nodes

import "xiangyi/protocol/care/screen"

// ClockNotice heads the operators' pages on a node whose time is in doubt.
func ClockNotice() *screen.Notice {
	return &screen.Notice{
		Kind:  screen.Warn,
		Title: "县中心节点的时钟存疑",
		Text:  "诊疗照常，定时的关闭、退款和销毁可能已暂停。请用 xyctl doctor 查看原因和处理办法。",
	}
}
