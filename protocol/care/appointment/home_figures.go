package appointment

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Figures on the staff home page.
var (
	bookedHere = care.HomeFigure("今日预约", "calendar-check", "/appointment/today", func(l *care.Look) protocol.Query {
		return care.QueryToday(l, KindAppointment, "site", string(l.Site()))
	})
	bookedToday = care.HomeFigure("今日预约待到诊", "calendar-check", "/appointment/bookings", func(l *care.Look) protocol.Query {
		return care.QueryToday(l, KindAppointment, "state", string(Booked))
	})
)
