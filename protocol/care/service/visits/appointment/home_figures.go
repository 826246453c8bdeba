package appointment

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/parts"
)

// Figures on the staff home page.
var (
	bookedHere = parts.HomeFigure("今日预约", "calendar-check", "/appointment/today", func(l *care.Look) protocol.Query {
		return care.QueryToday(l, AppointmentsBySite.Where(string(l.Site())))
	})
	bookedToday = parts.HomeFigure("今日预约待到诊", "calendar-check", "/appointment/bookings", func(l *care.Look) protocol.Query {
		return care.QueryToday(l, AppointmentsByState.Where(string(Booked)))
	})
)
