package stations

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Figures on the staff home page.
var (
	registeredStations = care.HomeFigure("已登记站点", "house", "/stations", func(*care.Look) protocol.Query {
		return protocol.Query{Kind: care.KindAdmission, Index: "all"}
	})
)
