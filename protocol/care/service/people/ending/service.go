package ending

import (
	"embed"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

//go:embed screens words
var screens embed.FS

// Kinds of records, beside care.KindMoveOut.
const (
	KindStep protocol.Kind = "ending-step"
	kindScan protocol.Kind = "ending-scan"
)

const (
	actMoveOut protocol.ActionName = "ending.move-out"
	actScanned protocol.ActionName = "ending.scanned"

	stepPath = "/ending/step/"
)

// successors are the roles to which a commitment can be handed.
var successors = care.Roles(care.CareTeam, care.Cashier, care.Scheduler, care.Supervisor, care.Finance)

// registry is what the services of a roster declare.
type registry struct {
	commitments []care.Commitments
	sources     []care.EndingSource
	byKind      map[protocol.Kind]*care.Commitments
}

// Service settles the commitments of a roster.
func Service(roster []care.Service) care.Service {
	declared := care.Contributions[care.Commitments](roster)
	own := []care.Commitments{moveNotices, vacancies, routineTasks(care.TaskTypesOf(roster))} // tasks last: a cancellation closes its own
	g := &registry{
		commitments: slices.Concat(declared, own),
		sources:     care.Contributions[care.EndingSource](roster),
		byKind:      map[protocol.Kind]*care.Commitments{},
	}
	for i := range g.commitments {
		c := &g.commitments[i]
		for _, kind := range append([]protocol.Kind{c.Kind}, c.Also...) {
			g.byKind[kind] = c
		}
	}
	county := func(name protocol.ActionName, title string, purpose protocol.Purpose) care.Action {
		return care.Action{
			Name: name, Title: title, Roles: care.Roles(care.System), Purpose: purpose, Lane: protocol.Clinical, Place: care.InCounty,
		}
	}
	s := care.Service{
		Name: "ending", Title: "交接与善后", Screens: screens, Kinds: kinds(), Pages: pages(), Chores: g.chores,
		Contributes: []care.Contribution{taskTypes},
		Actions: []care.Action{
			moveOut(), moveBack(), acknowledge(), g.restore(),
			care.Do(county(care.SettleAction, "取消或移交未结事项", care.ForCare), g.settle),
			care.Do(county(actScanned, "记录未结事项核对进度", care.ForOperations), scanned),
		},
		Views:     []care.View{g.personView(), g.stepView(), g.staffView()},
		Reactions: []care.Reaction{{Name: "ending", Place: care.InCounty, Unread: true, Do: g.react}},
	}
	for _, c := range own {
		s.Contributes = append(s.Contributes, c)
	}
	s.Contributes = append(s.Contributes, g.upgradePasses()...)
	return s
}

func kinds() []care.Kind {
	return []care.Kind{care.MoveOutKind.Kind(), StepKind.Kind(), scanKind.Kind()}
}

func pages() []care.Page {
	const office care.Channels = "desk,portal"
	return []care.Page{{
		Path: care.EndingPath("{person}"), Channels: office, View: "ending.person", Template: "ending/person",
		Title: "迁出与善后", Live: []protocol.Kind{KindStep},
	}, {
		Path: stepPath + "{step}", Channels: office, View: "ending.step", Template: "ending/step", Title: "交接事项", Back: "/",
	}, {
		Path: "/ending", Channels: "portal", View: "ending.departures", Template: "ending/departures", Title: "离岗交接",
		Entry: &care.Entry{Icon: "users", Label: "离岗交接", Order: 70},
	}}
}
