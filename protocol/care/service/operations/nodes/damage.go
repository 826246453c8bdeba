package nodes

import "xiangyi/protocol/care/screen"

// DamageNotice tells operators that a node's storage was damaged in the last week.
func DamageNotice() *screen.Notice {
	return &screen.Notice{
		Kind:  screen.Warn,
		Title: "县中心节点的硬盘出现过损坏",
		Text:  "节点会自动补齐记录。请用 xyctl doctor 查看进度，并检查硬盘。",
	}
}
