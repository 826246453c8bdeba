package audit

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/parts"
)

// Figures on the staff home page.
var (
	alertsToday = parts.HomeFigure("今日未核查的访问告警", "eye", "/audit", func(l *care.Look) protocol.Query {
		return care.QueryToday(l, AlertsByState.Where("open"))
	})
)
