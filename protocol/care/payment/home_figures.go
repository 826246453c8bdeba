package payment

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Figures on the staff home page.
var (
	ordersToday = care.HomeFigure("今日缴费订单", "receipt", "/payment/orders", func(l *care.Look) protocol.Query {
		return care.QueryToday(l, care.KindOrder, "all")
	})
)
