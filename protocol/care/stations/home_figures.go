package stations

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Figures on the staff home page.
var (
	registeredStations = care.HomeFigure("凭登记码接入的站点", "house", "/stations", func(*care.Look) protocol.Query {
		return protocol.Query{Kind: care.KindAdmission, Index: "all"}
	})
)
