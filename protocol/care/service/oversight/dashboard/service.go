// Package dashboard is the supervisor's dashboard and monthly report (Q9.6), and the findings that follow from them.
//
// Pages read only totals by month and site. The Aggregator maintains those from the county's feed, and a Source says
// what one record of another service counts for.
package dashboard

import (
	"embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

//go:embed screens words
var screens embed.FS

const (
	kindTotal      protocol.Kind = "dashboard-total"
	kindEntry      protocol.Kind = "dashboard-entry"
	kindCheckpoint protocol.Kind = "dashboard-checkpoint"
	kindFinding    protocol.Kind = "dashboard-finding"
)

var (
	supervisors = []care.Role{care.Supervisor}
	readers     = []care.Role{care.Supervisor, care.Director}
)

// Service declares the dashboard. The county's leader must also run an Aggregator.
func Service() care.Service {
	visitList := view("dashboard.visits", readers)
	visitList.Personal = true
	resolve, oneFinding := action("dashboard.resolve", "完成整改", ownerRoles), view("dashboard.finding", ownerRoles)
	resolve.Place, oneFinding.Place = care.Everywhere, care.Everywhere
	return care.Service{
		Name: "dashboard", Title: "运营看板", Screens: screens, Chores: overdueFindings,
		Contributes: []care.Contribution{
			taskTypes, homeSummary(care.Supervisor), homeSummary(care.Director), care.WorkCounts{Count: openFindings, HomeOnly: true},
		},
		Kinds: []care.Kind{
			totalKind.Kind(),
			entryKind.Kind(),
			checkpointKind.Kind(),
			findingKind.Kind(),
		},
		Actions: []care.Action{
			care.Do(action("dashboard.assign", "下达整改任务", supervisors), assignFinding),
			care.Do(resolve, resolveFinding),
			care.Do(action("dashboard.escalate", "整改任务逾期", []care.Role{care.System}), escalateFinding),
		},
		Views: []care.View{
			care.Show(view("dashboard.overview", readers), showOverview),
			care.Show(view("dashboard.export", readers), exportReport),
			care.Show(view("dashboard.doctors", readers), showDoctors),
			care.Show(visitList, showVisits),
			care.Show(view("dashboard.ratings", supervisors), showRatings),
			care.Show(view("dashboard.findings", supervisors), showFindings),
			care.Show(oneFinding, showFinding),
		},
		Pages: []care.Page{
			{Path: "/dashboard", Channels: "portal", View: "dashboard.overview", Template: "dashboard/overview",
				Title: "运营看板", Entry: &care.Entry{Icon: "chart-line", Label: "运营看板", Order: 1}},
			{Path: doctorsPath, Channels: "portal", View: "dashboard.doctors", Template: "dashboard/list", Title: "医生工作量", Back: "/dashboard"},
			{Path: visitsPath, Channels: "portal", View: "dashboard.visits", Template: "dashboard/list", Title: "就诊明细", Back: "/dashboard"},
			{Path: ratingsPath, Channels: "portal", View: "dashboard.ratings", Template: "dashboard/ratings", Title: "满意度",
				Entry: &care.Entry{Icon: "star", Label: "满意度", Order: 78}},
			{Path: "/dashboard/export", Channels: "portal", View: "dashboard.export", Title: "导出月报"},
			{Path: "/dashboard/findings", Channels: "portal", View: "dashboard.findings", Template: "dashboard/findings",
				Title: "整改任务", Entry: &care.Entry{Icon: "list-checks", Label: "整改任务", Order: 2}},
			{Path: "/dashboard/finding/{id}", Channels: "desk,portal", View: "dashboard.finding", Template: "dashboard/finding",
				Title: "整改任务"},
		},
	}
}

func action(name protocol.ActionName, title string, roles []care.Role) care.Action {
	return care.Action{
		Name: name, Title: title, Roles: roles,
		Place: care.InCounty, Purpose: care.ForOperations, Lane: protocol.Administrative,
	}
}

func view(name protocol.ActionName, roles []care.Role) care.View {
	return care.View{Name: name, Roles: roles, Place: care.InCounty, Purpose: care.ForOperations}
}
