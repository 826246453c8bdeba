package exam

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/parts"
)

// Figures on the staff home page.
var (
	measuredToday = parts.HomeFigure("今日测量", "heart-pulse", "/exam", func(l *care.Look) protocol.Query {
		if l.Actor.Role == care.Doctor {
			return care.QueryToday(l, KindObservation, "site", string(l.Site()))
		}
		return care.QueryToday(l, KindObservation, "all")
	})
)
