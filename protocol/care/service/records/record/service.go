package record

import (
	"embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

//go:embed screens words
var screens embed.FS

// Service is outpatient records.
func Service() care.Service {
	const office care.Channels = "desk,portal"
	s := withRetraction(withProblemStatus(withProtection(care.Service{
		Name: "record", Title: "门诊病历", Screens: screens, Kinds: kinds(), Tell: outward, Watched: watched, Chores: chores,
		Contributes: append([]care.Contribution{chart.Allergies(allergies), editForms, taskTypes, Documents}, chartParts...),

		Actions: []care.Action{write(), correct(), draw(), judge(), answer(), late(), requestPrint},
		Views:   []care.View{ofPerson(), form(), one(), mine(), read(), findings(), figures(), slipFile},
		Pages: []care.Page{
			{Path: "/record", Channels: "kiosk", View: "record.mine", Template: "record/mine", Title: "看病记录",
				Entry: &care.Entry{Icon: "clipboard-list", Label: "看病记录", Detail: "医生的诊断和医嘱", Order: 45, Roles: []care.Role{care.Visitor, care.Resident}}},
			{Path: "/record/read/{note}", Channels: "kiosk", View: "record.read", Template: "record/read", Title: "医生的意见", Back: "/record"},
			{Path: "/record/person/{person}", Channels: office, View: "record.person", Template: "record/person", Title: "门诊病历"},
			{Path: "/record/new/{person}", Channels: office, View: "record.form", Template: "record/form", Title: "写病历"},
			{Path: "/record/note/{note}", Channels: office, View: "record.note", Template: "record/note", Title: "病历详情"},
			{Path: "/record/print/{note}", Channels: office, View: "record.note", Template: "record/print", Title: "打印病历"},
			{Path: "/record/findings", Channels: office, View: "record.findings", Template: "record/findings", Title: "病历抽查", Live: []protocol.Kind{KindReview},
				Aliases: []string{"/record/judge"},
				Entry:   &care.Entry{Icon: "clipboard-list", Label: "病历抽查", Detail: "病历评审", Order: 70}},
			{Path: "/record/quality", Channels: "portal", View: "record.quality", Template: "record/quality", Title: "病历质量", Live: []protocol.Kind{KindReview, KindDraw},
				Entry: &care.Entry{Icon: "clipboard-list", Label: "病历质量", Order: 79}},
		},
	})))
	return care.WithDerivation(withSummary(s), allergyUpkeep)
}

var editForms = care.EditForms{
	{Action: "record.correct", Kind: chart.KindVisitNote},
}

func reconcileAction(name protocol.ActionName, title string) care.Action {
	return care.Action{Name: name, Title: title, Purpose: care.ForCare, Lane: protocol.Clinical}
}
