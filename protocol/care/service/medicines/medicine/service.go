package medicine

import (
	"embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

//go:embed screens words
var screens embed.FS

// Service is the county's medicines.
func Service() care.Service {
	return care.Service{
		Name: "medicine", Title: "药品目录", Screens: screens, Kinds: append(append(kinds(), starterKind.Kind()), ruleSetKinds()...), Pages: pages(), Waits: waits, Moves: []protocol.Kind{KindDraft},
		Actions: []care.Action{
			approveStarter(), importProduct(), importInsert(),
			enter(), accept(), giveBack(), withdraw(), proposeRules(), approveRules(), discardRules(),
		},
		Views: []care.View{
			listView(), one(), form(), edit(), drafts(), draft(), leaflet(), starterPage(), previewProduct(), previewInsert(),
			rulesPage(), rulesFile(), uploadPage(), readWorkbook(), rulesDraftPage(), safetyPage(),
		},
		Contributes: []care.Contribution{editForms, chart.RuleSetStatus(ruleSetStatus), care.WorkCounts{Count: looseEntryCount, HomeOnly: true}},
	}
}

func kinds() []care.Kind {
	return []care.Kind{
		chart.MedicineKind.Kind(),
		DraftKind.Kind(),
		insertKind.Kind(),
		chart.MedicationStatementKind.Kind(),
	}
}

func pages() []care.Page {
	const office care.Channels = "desk,portal"
	return []care.Page{
		{Path: "/medicine", Channels: office, View: "medicine.list", Template: "medicine/list", Title: "药品目录",
			Entry: &care.Entry{Icon: "pill", Label: "药品目录", Detail: "用药规则、待审核药品、全县组套", Order: 66}},
		{Path: "/medicine/one/{medicine}", Channels: office, View: "medicine.one", Template: "medicine/one", Title: "药品详情", Back: "/medicine"},
		{Path: "/medicine/rules", Channels: office, View: "medicine.rules", Template: "medicine/rules", Title: "用药规则", Back: "/medicine"},
		{Path: safetyPath, Channels: office, View: "medicine.safety", Template: "medicine/safety", Title: "目录安全核查", Back: rulesPath},
		{Path: rulesPath + "/file", Channels: office, View: "medicine.rules-file", Title: "导出规则表"},
		{Path: RulesUploadPath, Channels: "portal", View: "medicine.rules-upload", Template: "medicine/rules-upload", Title: "导入规则表", Back: rulesPath},
		{Path: RulesDraftPath, Channels: "portal", View: "medicine.rules-draft", Template: "medicine/rules-draft", Title: "待批准的规则", Back: rulesPath},
		{Path: starterPath, Channels: "portal", View: "medicine.starter", Template: "medicine/starter", Title: "全县组套", Back: "/medicine"},
		{Path: "/medicine/new", Channels: "portal", View: "medicine.form", Template: "medicine/form", Title: "登记药品", Back: "/medicine"},
		{Path: "/medicine/edit/{medicine}", Channels: "portal", View: "medicine.edit", Template: "medicine/form", Title: "更正药品", Back: "/medicine"},
		{Path: "/medicine/drafts", Channels: "portal", View: "medicine.drafts", Template: "medicine/drafts", Title: "待审核药品", Back: "/medicine"},
		{Path: "/medicine/draft/{medicine}", Channels: "portal", View: "medicine.draft", Template: "medicine/draft", Title: "审核药品", Back: "/medicine/drafts"},
		{Path: "/medicine/leaflet/{medicine}", Channels: "kiosk", View: "medicine.leaflet", Template: "medicine/leaflet", Title: "用药说明", Back: "/taking"},
		{Path: "/medicine/leaflet/{medicine}", Channels: office, View: "medicine.leaflet", Template: "medicine/leaflet", Title: "用药说明", Back: "/medicine"},
	}
}

// waits counts what others wrote, for who may put it in use.
func waits(l *care.Look) ([]care.Count, error) {
	if !keeps(l) {
		return nil, nil
	}
	n, err := care.Tally(l, DraftsByState.Where(waiting))
	return []care.Count{{Label: "待审核药品", Icon: "pill", Path: "/medicine/drafts", Count: n}}, err
}

var editForms = care.EditForms{
	{Action: "medicine.enter", Kind: KindDraft},
}
