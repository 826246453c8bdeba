package othercounty

import (
	"embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

//go:embed screens words
var screens embed.FS

// Service is the care of people away from home. It tells what the services of the roster tell, and stands behind them.
func Service(roster []care.Service) care.Service {
	return care.Service{
		Name: "away", Title: "外县就诊", Screens: screens, Pages: pages(), Chores: chores(roster),
		Reactions: []care.Reaction{noted()}, Partners: partners, Shares: shares,
		Kinds:   []care.Kind{NeighbourKind.Kind(), AskKind.Kind(), AnswerKind.Kind(), VisitKind.Kind()},
		Actions: []care.Action{ask(), note(), hear(), forget(), writeHome(roster), judge(roster), come(), showCard(), introduce(), trust(), part()},
		Views:   []care.View{askPage(), answerPage(), visitsPage(), myVisits(), tell(roster), neighboursPage(), neighbourPage()},
	}
}

func pages() []care.Page {
	const office care.Channels = "desk,portal"
	return []care.Page{
		{Path: "/away", Channels: office, View: "away.asking", Template: "away/asking", Title: "跨县调阅", Live: []protocol.Kind{KindAsk, KindAnswer, KindVisit},
			Entry: &care.Entry{Icon: "map-pin", Label: "跨县调阅", Order: 12}},
		{Path: "/away/answer/{ask}", Channels: office, View: "away.answer", Template: "away/answer", Title: "外县档案", Back: "/away"},
		{Path: "/away/person/{person}", Channels: office, View: "away.person", Template: "away/visits", Title: "在外县的就诊", Back: "/away"},
		{Path: "/away/mine", Channels: "kiosk", View: "away.mine", Template: "away/mine", Title: "在外县的就诊", Back: "/identity/me"},
		{Path: "/away/neighbours", Channels: "portal", View: "away.neighbours", Template: "away/neighbours", Title: "县际互联", Live: []protocol.Kind{KindNeighbour},
			Entry: &care.Entry{Icon: "map-pin", Label: "县际互联", Order: 91}},
		{Path: "/away/neighbours/{county}", Channels: "portal", View: "away.neighbour", Template: "away/neighbour", Title: "核对邻县", Back: "/away/neighbours"},
	}
}
