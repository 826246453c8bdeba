package nodes

import "xiangyi/protocol/care/screen"

// DiskLowNotice warns operators that a node's disk is filling.
func DiskLowNotice() *screen.Notice {
	return &screen.Notice{
		Kind:  screen.Warn,
		Title: "县中心节点磁盘空间不足",
		Text:  "空间继续减少将暂停保存常规业务。请用 xyctl doctor 找出该节点并清理磁盘。",
	}
}

// DiskFullNotice tells staff why their saves are refused.
func DiskFullNotice() *screen.Notice {
	return &screen.Notice{
		Kind:  screen.Bad,
		Title: "县中心节点磁盘已满，常规业务暂停保存",
		Text:  "查询、登录和紧急业务不受影响，卫生站的记录稍后自动上传。请系统管理员清理磁盘。",
	}
}
