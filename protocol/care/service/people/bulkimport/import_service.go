package bulkimport

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/residentlist"
)

// The actions and views by which a host runs and withdraws an import.
const (
	ViewPlan       protocol.ActionName = "roll.plan"
	ViewChoices    protocol.ActionName = "roll.choices"
	ActStart       protocol.ActionName = "roll.start-import"
	ActImportRow                       = residentlist.ActImportRow
	ActProgress    protocol.ActionName = "roll.report-progress"
	ActWithdraw    protocol.ActionName = "roll.withdraw-import"
	ViewImportRows protocol.ActionName = "roll.import-rows"
	ViewImport     protocol.ActionName = "roll.import"
	ActWithdrawRow                     = residentlist.ActWithdrawRow

	actUse        protocol.ActionName = "roll.use"
	actConfirm    protocol.ActionName = "roll.confirm-history"
	actDecideRow  protocol.ActionName = "roll.decide-row"
	viewDispute   protocol.ActionName = "roll.dispute"
	importsPath                       = "/roll/imports"
	disputePrefix                     = "/roll/imports/dispute/"
)

// ImportPath is the page of one import.
func ImportPath(id care.ID) string { return importsPath + "/batch/" + string(id) }

var importers = []care.Role{care.Doctor, care.Operator}

// registry runs the part of an import that needs the identity service.
type registry struct{ residentlist.Registry }

// WithResidents adds the import of residents and their histories to the service.
func WithResidents(s care.Service, identity residentlist.Registry) care.Service {
	k, doctors, jobs := registry{identity}, care.Roles(care.Doctor), newJobs()
	action := func(name protocol.ActionName, title string, roles []care.Role) care.Action {
		return care.Action{Name: name, Title: title, Roles: roles, Purpose: care.ForIdentity, Lane: protocol.Administrative}
	}
	clinical := func(name protocol.ActionName, title string, roles []care.Role, need care.ConsentPurpose) care.Action {
		return care.Action{Name: name, Title: title, Roles: roles, Purpose: care.ForCare, Lane: protocol.Clinical, Consent: need}
	}
	comparing := func(name protocol.ActionName) care.View {
		return care.View{Name: name, Roles: importers, Purpose: care.ForIdentity, Personal: true, Reads: 4}
	}
	s.Kinds = append(s.Kinds, ImportKind.Kind(), ImportedRowKind.Kind(), ImportUseKind.Kind())
	s.Actions = append(s.Actions,
		care.Do(action(ActStart, "开始导入居民", importers), startImport),
		care.Do(action(ActImportRow, "从名册导入居民资料", importers), k.importRow),
		care.Do(action(ActProgress, "记录导入进度", importers), reportProgress),
		care.Do(action(ActWithdraw, "撤回导入", importers), withdrawImport),
		care.Do(action(ActWithdrawRow, "撤回导入的居民资料", importers), k.withdrawRows),
		care.Do(clinical(actUse, "保留已使用的导入资料", care.Roles(care.System), ""), k.use),
		care.Do(clinical(actDecideRow, "核实导入资料的身份", doctors, ""), decideRow),
		care.Do(clinical(actConfirm, "确认导入的病史", care.Clinicians, care.ConsentHealth), confirmHistory))
	s.Views = append(s.Views,
		care.Show(comparing(ViewPlan), k.planRows),
		care.Show(comparing(ViewImportRows), importRows),
		care.Show(care.View{Name: ViewChoices, Roles: importers, Purpose: care.ForOperations}, earlierChoices),
		care.Show(care.View{Name: "roll.imports", Roles: importers, Purpose: care.ForOperations}, jobs.importList),
		care.Show(care.View{Name: ViewImport, Roles: importers, Purpose: care.ForOperations}, jobs.importPage),
		care.Show(care.View{Name: viewDispute, Roles: doctors, Purpose: care.ForCare, Personal: true}, disputePage))
	s.Pages = append(s.Pages, importPages()...)
	s.Reactions = append(s.Reactions, care.Reaction{Name: string(actUse), Place: care.Everywhere, Unread: true, Do: usesIn})
	s.Contributes = append(s.Contributes,
		disputeTask, chart.SummaryQuestions(historyQuestions), chart.SummarySection(originalWords),
		care.HostState[*Jobs]{Value: jobs})
	return s
}

func importPages() []care.Page {
	pages := []care.Page{
		{Path: importsPath, View: "roll.imports", Template: "roll/imports", Title: "居民导入记录", Back: "/roll"},
		{Path: ImportPath("{import}"), View: ViewImport, Template: "roll/import", Title: "导入进度", Back: importsPath},
		{Path: disputePrefix + "{person}", View: viewDispute, Template: "roll/dispute", Title: "核实导入资料的身份"},
	}
	pages[1].Live = []protocol.Kind{KindImport}
	for i := range pages {
		pages[i].Channels = "desk,portal"
	}
	return pages
}

var importExceptions = []care.Exception{
	// The statutory health record moves in before anybody can be asked. Who imports sees only their own file, and which
	// of its cells differ. A doctor's import is limited to their village in registry.plan.
	{
		Name:   "import",
		Waives: care.WaiveConsent | care.WaiveRelationship | care.WaiveOpening,
		For:    []protocol.ActionName{ActImportRow, ActWithdrawRow},
	},
	{
		Name:   "import",
		Waives: care.WaiveInChecks,
		Unseen: true,
		For:    []protocol.ActionName{ViewPlan, ViewImportRows},
	},
	// The doctor compares two identities, and sees nothing of the row's history.
	{
		Name:   "import",
		Waives: care.WaiveConsent | care.WaiveOpening,
		Kinds:  []protocol.Kind{KindImportedRow, KindImportUse},
		For:    []protocol.ActionName{viewDispute, actDecideRow},
	},
}
