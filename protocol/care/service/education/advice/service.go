// Package advice answers residents' health questions from a reviewed knowledge base (F7.9). An article answers
// the questions that it lists, in any words that say no more, and named medicines go through the prescription checks. Emergencies, distress and
// unanswered questions lead to a doctor.
// An optional language model adds labelled text and changes nothing else. See docs/reference/advice.md.
package advice

import (
	"embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screening"
)

//go:embed screens words
var screens embed.FS

// Kinds of records.
const (
	KindArticle    protocol.Kind = "advice-article"
	KindDraft      protocol.Kind = "advice-draft"
	KindEdition    protocol.Kind = "advice-edition"
	KindImport     protocol.Kind = "advice-import"
	KindInquiry    protocol.Kind = "advice-inquiry"
	KindProfile    protocol.Kind = "advice-profile"
	KindSettings   protocol.Kind = "advice-settings"
	KindGeneration protocol.Kind = "advice-generation"
)

// Item is the catalogue item that opens the service.
const Item = "advice"

var (
	resident  = []care.Role{care.Resident}
	public    = []care.Role{care.Visitor, care.Resident}
	system    = []care.Role{care.System}
	reviewers = []care.Role{care.CountyDoctor, care.Pharmacist}
	editors   = care.Roles(reviewers, care.Supervisor)
	readers   = care.Roles(public, editors, care.Doctor)
)

type service struct {
	others []care.Service
	checks Checks
	cache  libraryCache
}

// Service is health advice without the prescription checks, for a host that only shows articles.
func Service(others []care.Service) care.Service { return WithChecks(nil, others) }

// WithChecks is health advice. The other services supply the patient's facts.
func WithChecks(checks Checks, others []care.Service) care.Service {
	s := &service{others: others, checks: checks}
	return care.Service{
		Name: "advice", Title: "健康咨询", Screens: screens,
		Kinds: kinds(), Actions: s.actions(), Views: s.views(), Pages: pages(),
		Contributes: []care.Contribution{
			editForms,
			taskTypes,
			care.TaskCloser{Action: "advice.reply", Reasons: []string{care.AlarmReason}},
			care.ToDoList(replyToDos),
			care.Retractable{Kind: KindInquiry, Label: "健康咨询", Parts: []protocol.Kind{KindGeneration}},
			screening.Enquiry{Kind: KindInquiry, Resubmit: resubmit, Unconfirmed: true},
			onEmergency, care.Cares(cares), care.Recipients(recipients), care.Disclosures(disclosures),
			care.WorkCounts{Count: reviewCount, Live: []protocol.Kind{KindDraft}},
			care.ChartLink{Label: "健康咨询", Icon: "book-open", Path: "/advice/person/"},
		},
	}
}

func kinds() []care.Kind {
	return []care.Kind{
		ArticleKind.Kind(),
		DraftKind.Kind(),
		EditionKind.Kind(),
		ImportKind.Kind(),
		SettingsKind.Kind(),
		InquiryKind.Kind(), ProfileKind.Kind(), GenerationKind.Kind(),
	}
}

func (s *service) actions() []care.Action {
	personal := func(name protocol.ActionName, title string, roles []care.Role, asks care.Sensitive) care.Action {
		return care.Action{
			Name: name, Title: title, Roles: roles, Asks: asks,
			Purpose: care.ForCare, Lane: protocol.Clinical, Consent: care.ConsentHealth,
		}
	}
	county := func(name protocol.ActionName, title string, roles []care.Role) care.Action {
		return care.Action{
			Name: name, Title: title, Roles: roles,
			Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.InCounty,
		}
	}
	// The Engine cannot check consent for an input that names a record, so these actions do it.
	onRecord := func(name protocol.ActionName, title string, roles []care.Role) care.Action {
		return care.Action{Name: name, Title: title, Roles: roles, Purpose: care.ForCare, Lane: protocol.Clinical, ForAnybody: true}
	}
	completion := onRecord(CompleteAction, "记录 AI 生成的内容", system)
	completion.Place = care.InCounty
	ask := personal("advice.ask", "健康咨询", resident, care.AsksHealth)
	ask.Triaged, ask.ForAnybody = true, true
	return []care.Action{
		care.Do(ask, s.ask),
		care.Do(personal("advice.edit-profile", "修改健康画像", resident, care.AsksHealth), s.editProfile),
		care.Do(personal("advice.personalise", "开关健康画像", resident, ""), personalise),
		care.Do(personal("advice.suggest", "请 AI 提供参考", care.Clinicians, ""), s.suggest),
		care.Do(onRecord("advice.choose", "选择想问的问题", resident), s.choose),
		care.Do(onRecord("advice.escalate", "请村医回答", resident), escalate),
		care.Do(onRecord("advice.rephrase", "请 AI 换个说法", resident), s.rephrase),
		care.Do(onRecord("advice.reply", "回复健康咨询", care.Clinicians), reply),
		care.Do(onRecord("advice.decide", "处理 AI 建议", care.Clinicians), decide),
		care.Do(completion, complete),
		care.Do(county(ConfigureAction, "设置语言模型", system), configure),
		care.Do(county("advice.save", "编辑文章", editors), save),
		care.Do(county("advice.discard", "丢弃草稿", editors), discard),
		care.Do(county("advice.review", "审核文章", reviewers), review),
		care.Do(county("advice.withdraw", "撤下文章", editors), withdraw),
		care.Do(county(ImportAction, "导入文章", editors), importArticles),
	}
}

func (s *service) views() []care.View {
	open := func(name protocol.ActionName) care.View {
		return care.View{Name: name, Roles: readers, Purpose: care.ForOperations}
	}
	personal := func(name protocol.ActionName, roles []care.Role) care.View {
		return care.View{Name: name, Roles: roles, Purpose: care.ForCare, Personal: true}
	}
	editorial := func(name protocol.ActionName) care.View {
		return care.View{Name: name, Roles: editors, Purpose: care.ForOperations, Place: care.InCounty}
	}
	chart := personal("advice.person", care.Clinicians)
	chart.Consent = care.ConsentHealth
	return []care.View{
		care.Show(care.View{Name: "advice.search", Roles: care.Roles(public, care.Doctor), Purpose: care.ForCare}, s.searchView),
		care.Show(open("advice.topics"), topicsView),
		care.Show(open("advice.topic"), s.topicView),
		care.Show(open("advice.article"), articleView),
		care.Show(personal("advice.answer", resident), s.answerView),
		care.Show(personal("advice.mine", resident), mineView),
		care.Show(personal("advice.profile", resident), s.profileView),
		care.Show(personal("advice.inquiry", care.Clinicians), s.inquiryView),
		care.Show(chart, personView),
		care.Show(editorial("advice.library"), s.libraryView),
		care.Show(editorial("advice.manage"), manageView),
		care.Show(editorial("advice.editor"), editorView),
		care.Show(editorial("advice.upload"), uploadView),
		care.Show(editorial("advice.export"), s.exportView),
	}
}

func pages() []care.Page {
	page := func(name, parameter string, channels care.Channels, title, back string, live ...protocol.Kind) care.Page {
		return care.Page{
			Path: "/advice/" + name + parameter, View: protocol.ActionName("advice." + name), Template: "advice/" + name,
			Channels: channels, Title: title, Back: back, Live: live,
		}
	}
	start := page("search", "", "kiosk,desk", "健康咨询", "")
	start.Path = "/advice"
	start.Entry = &care.Entry{Icon: "book-open", Label: "健康咨询", Detail: "问日常健康问题", Order: 84, Item: Item}
	library := page("library", "", "portal", "健康知识库", "")
	library.Entry = &care.Entry{Icon: "book-open", Label: "健康知识库", Order: 76}
	return []care.Page{
		start, library,
		page("topics", "", "kiosk,desk,tv", "按分类看", start.Path),
		page("topic", "/{topic}", "kiosk,desk,tv", "按分类看", "/advice/topics"),
		page("article", "/{id}", "kiosk,desk,tv", "健康知识", "/advice/topics"),
		page("answer", "/{inquiry}", "kiosk", "健康咨询", start.Path, KindInquiry, KindGeneration),
		page("mine", "", "kiosk", "我问过的", start.Path),
		page("profile", "", "kiosk", "我的健康画像", start.Path),
		page("inquiry", "/{inquiry}", "desk,portal", "回复健康咨询", ""),
		page("person", "/{person}", "desk,portal", "健康咨询", "", KindGeneration),
		page("manage", "/{id}", "portal", "文章和版本", library.Path),
		page("editor", "", "portal", "编辑文章", library.Path),
		page("upload", "", "portal", "导入文章", library.Path),
		{Path: "/advice/export", Channels: "portal", View: "advice.export", Title: "导出文章"},
	}
}

// putEverywhere writes a record that reaches every station.
func putEverywhere[T any](d *care.Deed, c care.Collection[T], id care.ID, record *T) error {
	_, err := care.Write(d, c, protocol.Draft{Ref: c.Ref(id), Scopes: []protocol.Scope{protocol.CatalogueScope}}, record)
	return err
}

var editForms = care.EditForms{
	{Action: "advice.save", Kind: KindDraft, Counter: "serial"},
	{Action: "advice.edit-profile", Kind: KindProfile},
}
