package privacy

import (
	"embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/datarequest"
)

//go:embed screens words
var screens embed.FS

// Service looks after the data of a roster. It stands behind the services whose kinds
// it copies and counts.
func Service(roster []care.Service) care.Service {
	all := inventory{append(kept(care.AllKinds(roster)), kinds()...), care.Contributions[care.Mentions](roster)}
	s := care.Service{
		Name: "privacy", Title: "个人信息保护", Screens: screens, Kinds: kinds(), Pages: pages(), Chores: chores(all, roster), Start: atStart, Accounts: accounts,
		Actions: []care.Action{all.ask(), answer(), makeCopy(), overdue(), all.leave(), hold(), all.propose(), all.destroy(), all.carryOn(), sweep(), openSpecial(roster), tie(), extract(), approveExtract(),
			handOver(), register(), assess(), admit(), withdraw(), endUse(), partnerDue(), setOfficer(), compareTables(), approveTables(), recordBaseline()},
		Reactions: []care.Reaction{stopAll(), keepClosed(), recheckTables()},
		Contributes: []care.Contribution{editForms, taskTypes, closures, care.WorkCounts{Count: openRequests},
			care.WorkCounts{Count: usesAwaitingApproval, HomeOnly: true}},
	}
	s.Views = []care.View{notice(), children(), automatic(), mine(), all.askForm(), all.copyPage(), all.copyFile(), all.copyPaper(), requests(), requestPage(), all.ledger(), all.ledgerOf(), all.over(),
		registerPage(roster), purposesPage(), sharing(roster), tablesPage(), specialForm(), tieForm(), openings(), researchPage(), extractPage(), extractFile(),
		erasedView()}
	return s
}

func kinds() []care.Kind {
	return []care.Kind{
		datarequest.RequestKind.Kind(),
		care.OfficerKind.Kind(),
		TablesKind.Kind(),
		ExtractKind.Kind(),
		HandedKind.Kind(),
		HoldKind.Kind(),
		SweepKind.Kind(),
		DestructionKind.Kind(),
	}
}

func pages() []care.Page {
	const office care.Channels = "desk,portal"
	live := []protocol.Kind{datarequest.KindRequest}
	return []care.Page{
		{Path: "/privacy", Channels: "kiosk", View: "privacy.notice", Template: "privacy/notice", Title: "您的信息怎么用",
			Entry: &care.Entry{Icon: "shield-check", Label: "您的信息怎么用", Detail: "谁在用、用多久、您能做什么", Order: 96, Roles: []care.Role{care.Visitor, care.Resident}}},
		{Path: "/privacy/children", Channels: "kiosk", View: "privacy.children", Template: "privacy/rules", Title: "孩子的信息怎么保护", Back: "/privacy"},
		{Path: "/privacy/children", Channels: office, View: "privacy.children", Template: "privacy/rules", Title: "孩子的信息怎么保护"},
		{Path: "/privacy/automatic", Channels: "kiosk", View: "privacy.automatic", Template: "privacy/rules", Title: "机器会自动判断什么", Back: "/privacy"},
		{Path: "/privacy/mine", Channels: "kiosk", View: "privacy.mine", Template: "privacy/mine", Title: "我的信息我做主", Back: "/privacy"},
		{Path: "/privacy/ask/{about}", Channels: "kiosk", View: "privacy.ask-form", Template: "privacy/ask", Title: "提出请求", Back: "/privacy/mine"},
		{Path: "/privacy/copy", Channels: "kiosk", View: "privacy.copy", Template: "privacy/copy", Title: "这里存了我的什么", Back: "/privacy/mine"},
		{Path: "/privacy/person/{person}", Channels: office, View: "privacy.copy", Template: "privacy/copy", Title: "这里存了什么", Back: "/identity/find"},
		{Path: "/privacy/person/{person}/ask/{about}", Channels: "desk", View: "privacy.ask-form", Template: "privacy/ask", Title: "提出请求"},
		{Path: "/privacy/file/{person}", Channels: "kiosk,desk,portal", View: "privacy.file", Title: "我的信息副本"},
		{Path: "/privacy/requests", Channels: office, View: "privacy.requests", Template: "privacy/requests", Title: "个人信息请求", Live: live,
			Entry: &care.Entry{Icon: "shield-check", Label: "个人信息请求", Order: 72}},
		{Path: "/privacy/requests/{request}", Channels: office, View: "privacy.request", Template: "privacy/request", Title: "答复请求", Back: "/privacy/requests"},
		{Path: "/privacy/ledger", Channels: "portal", View: "privacy.ledger", Template: "privacy/table", Title: "数据资产目录",
			Entry: &care.Entry{Icon: "list-checks", Label: "数据资产目录", Order: 91}},
		{Path: "/privacy/purposes", Channels: "portal", View: "privacy.purposes", Template: "privacy/table", Title: "用途和法律依据",
			Entry: &care.Entry{Icon: "shield-check", Label: "用途和法律依据", Order: 91}},
		{Path: "/privacy/register", Channels: "portal", View: "privacy.uses", Template: "privacy/register", Title: "新用途和合作方", Live: []protocol.Kind{care.KindUse},
			Entry: &care.Entry{Icon: "clipboard-list", Label: "新用途和合作方", Order: 92}},
		{Path: "/privacy/shares", Channels: "portal", View: "privacy.shares", Template: "privacy/shares", Title: "信息共享记录",
			Entry: &care.Entry{Icon: "send", Label: "信息共享记录", Order: 94}},
		{Path: "/privacy/tables", Channels: "portal", View: "privacy.tables-page", Template: "privacy/tables", Title: "权限表核对",
			Entry: &care.Entry{Icon: "shield-check", Label: "权限表核对", Order: 89}},
		{Path: "/privacy/ended", Channels: "portal", View: "privacy.over", Template: "privacy/over", Title: "到期销毁", Live: []protocol.Kind{KindDestruction},
			Entry: &care.Entry{Icon: "trash-2", Label: "到期销毁", Order: 93}},
		{Path: "/privacy/special/{person}", Channels: office, View: "privacy.special-form", Template: "privacy/ask", Title: "打开受特别保护的资料"},
		{Path: "/privacy/tie/{person}", Channels: "portal", View: "privacy.tie-form", Template: "privacy/ask", Title: "填写调阅原因"},
		{Path: "/privacy/research", Channels: "portal", View: "privacy.research", Template: "privacy/research", Title: "研究用的去标识化数据",
			Entry: &care.Entry{Icon: "chart-line", Label: "研究数据", Order: 96}},
		{Path: "/privacy/research/{extract}", Channels: "portal", View: "privacy.extract-page", Template: "privacy/extract", Title: "研究用的去标识化数据", Back: "/privacy/research"},
		{Path: "/privacy/research/{extract}/file", Channels: "portal", View: "privacy.extract-file", Title: "研究用的去标识化数据"},
		{Path: "/privacy/openings", Channels: "portal", View: "privacy.openings", Template: "privacy/table", Title: "敏感档案访问",
			Entry: &care.Entry{Icon: "eye", Label: "敏感档案访问", Order: 95}},
		{Path: "/privacy/ledger/{kind}", Channels: "portal", View: "privacy.kind", Template: "privacy/table", Title: "数据资产目录", Back: "/privacy/ledger"},
	}
}

var editForms = care.EditForms{
	{Action: "privacy.officer", Kind: care.KindOfficer},
}
