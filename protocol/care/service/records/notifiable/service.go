// Package notifiable is the 传染病报告卡. A doctor opens a card from the visit. A diagnosis that suggests a notifiable
// disease also opens a task for the doctor, who confirms or dismisses it. The township enters the card into the national
// reporting system by hand and records that here. Nothing is uploaded.
package notifiable

import (
	"embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

//go:embed screens words
var screens embed.FS

const (
	listPath = "/notifiable"
	cardPath = "/notifiable/card/"
)

// Service declares everything that the hosts serve.
func Service() care.Service {
	action := func(name protocol.ActionName, title string, place care.Place, roles ...care.Role) care.Action {
		return care.Action{Name: name, Title: title, Place: place, Roles: roles, Purpose: care.ForCare, Lane: protocol.Clinical}
	}
	view := func(name protocol.ActionName) care.View {
		return care.View{Name: name, Roles: care.Clinicians, Purpose: care.ForCare, Personal: true}
	}
	list := view("notifiable.list")
	list.Shared = true
	naming := action("notifiable.name-filer", "指定直报员", care.InCounty, care.Supervisor)
	naming.Purpose, naming.Lane = care.ForOperations, protocol.Administrative
	filers := care.View{Name: "notifiable.filers", Roles: naming.Roles, Place: care.InCounty, Purpose: care.ForOperations}
	opening := action("notifiable.open", "写明原因打开传染病报告卡", care.InCounty, care.CountyDoctor)
	opening.Assured = 2
	return care.Service{
		Name: "notifiable", Title: "传染病报告", Screens: screens,
		Kinds: []care.Kind{
			CardKind.Kind(),
			FilingKind.Kind(),
			FilerKind.Kind(),
		},
		Actions: []care.Action{
			care.Do(action("notifiable.complete", "填写传染病报告卡", care.Everywhere, care.Clinicians...), complete),
			care.Do(action("notifiable.file", "登记传染病报告结果", care.InCounty, care.CountyDoctor), file),
			care.Do(action(actFollow, "安排传染病报告待办", care.Everywhere, care.System), follow),
			care.DespiteClockDoubt(care.Do(action(actRoute, "把传染病报告卡交给直报员", care.InCounty, care.System), route)),
			care.Do(naming, nameFiler),
			care.Do(opening, openCard),
		},
		Views:       []care.View{care.Show(view("notifiable.card"), cardView), care.Show(list, listView), care.Show(filers, filersView)},
		Reactions:   []care.Reaction{withinDeadline(follower()), router},
		Chores:      routingDue,
		Contributes: []care.Contribution{editForms, unreportedNotes, ruledTaskTypes(), reportAgainTask},
		Pages: []care.Page{{
			Path: listPath, Channels: "desk,portal", View: "notifiable.list", Template: "notifiable/list", Title: "传染病报告",
			Live:  []protocol.Kind{KindCard, KindFiling},
			Entry: &care.Entry{Icon: "triangle-alert", Label: "传染病报告", Order: 69},
		}, {
			Path: cardPath + "{note}", Channels: "desk,portal", View: "notifiable.card", Template: "notifiable/card",
			Title: "传染病报告卡", Back: listPath,
		}, {
			Path: filersPath, Channels: "portal", View: filers.Name, Template: "notifiable/filers", Title: "传染病直报员",
			Entry: &care.Entry{Icon: "users", Label: "传染病直报员", Order: 69},
		}},
	}
}

var editForms = care.EditForms{
	{Action: "notifiable.complete", Kind: KindCard},
}
