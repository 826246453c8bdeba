// Package lecture is the health lecture hall (健康讲堂): reviewed videos with captions, recommendations, moderated
// discussion, quizzes and ratings. Records name the videos; hosts store and stream them (protocol/host/video).
package lecture

import (
	"embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

//go:embed screens words
var screens embed.FS

// Name is the service's, and that of its item in the service catalogue.
const Name = "lecture"

// TV is the television channel. It has only pages that need no sign-in.
const TV care.Channel = "tv"

// Actions and views that hosts run.
const (
	Attach        protocol.ActionName = "lecture.attach"
	Import        protocol.ActionName = "lecture.import"
	InstallSample protocol.ActionName = "lecture.install-sample"
	MediaView     protocol.ActionName = "lecture.media"
	PreviewView   protocol.ActionName = "lecture.preview"
)

var (
	audience  = []care.Role{care.Visitor, care.Resident}
	residents = []care.Role{care.Resident}
	editors   = []care.Role{care.CountyDoctor, care.Supervisor}
	system    = []care.Role{care.System}
)

// Service builds the service. Recommendations use the patient summaries of the others.
func Service(others []care.Service) care.Service {
	rec := recommender{care.Contributions[care.PatientSummary](others)}
	return care.Service{
		Name: Name, Title: "健康讲堂", Screens: screens, Kinds: kinds(),
		Pages: append(audiencePages(), staffPages()...),
		Actions: []care.Action{
			save(), attach(), importLecture(), submit(), publish(), sendBack(), withdraw(), installSample(),
			track(), answer(), rate(), requestRevision(),
			post(), retract(), moderate(), hideComment(), personalise(), notify(),
		},
		Views: []care.View{
			homeView(), categoryView(), watchView(), transcriptView(), quizView(), rateView(), mediaView(),
			rec.view(), discussionView(), writeView(), myPostsView(),
			libraryView(), editView(), folderView(), draftView(), previewView(), moderationView(), dashboardView(),
		},
		Reactions: []care.Reaction{rec.afterCare(), announce(), evaluate(), hideRetracted(), retractAfterClosure()},
		Contributes: []care.Contribution{
			editForms,
			taskTypes, alertCloser,
			care.WorkCounts{Count: waiting, Live: []protocol.Kind{kindDraft, kindPost}},
		},
	}
}

func action(name protocol.ActionName, title string, at care.Place, roles []care.Role) care.Action {
	return care.Action{
		Name: name, Title: title, Place: at, Roles: roles, Purpose: care.ForOperations, Lane: protocol.Administrative,
	}
}

func publicView(name protocol.ActionName) care.View {
	return care.View{Name: name, Roles: audience, Purpose: care.ForOperations}
}

func staffView(name protocol.ActionName) care.View {
	return care.View{Name: name, Roles: editors, Purpose: care.ForOperations, Place: care.InCounty}
}

func request(name protocol.ActionName, in any) ([]care.Request, error) {
	raw, err := protocol.Encode(in)
	return []care.Request{{Actor: care.Machine(Name), Name: name, Input: raw}}, err
}

// page names the path, view and template alike.
func page(channels care.Channels, name, parameter, title, back string) care.Page {
	return care.Page{
		Path: "/lecture/" + name + parameter, Channels: channels, Title: title, Back: back,
		View: protocol.ActionName("lecture." + name), Template: "lecture/" + name,
	}
}

func pathOf(page string, id care.ID) string { return "/lecture/" + page + "/" + string(id) }

func audiencePages() []care.Page {
	const all, root = "kiosk,tv", "/lecture"
	home := page(all, "home", "", "健康讲堂", "")
	home.Path = root
	home.Entry = &care.Entry{Icon: "tv", Label: "健康讲堂", Detail: "看健康讲座", Order: 85, Item: Name}
	return []care.Page{
		home,
		page(all, "category", "/{category}", "健康讲堂", root),
		page(all, "watch", "/{lecture}", "健康讲堂", root),
		page(all, "transcript", "/{lecture}", "文字版", root),
		page(all, "quiz", "/{lecture}", "考考自己", root),
		page(all, "rating", "/{lecture}", "这个讲座对您有用吗？", root),
		page(all, "discussion", "/{lecture}", "大家的留言", root),
		page("kiosk", "write", "/{lecture}", "提问或留言", root),
		page("kiosk", "mine", "", "我的留言", root),
		page("kiosk", "recommended", "", "为您推荐", root),
	}
}

func staffPages() []care.Page {
	const root = "/lecture/library"
	library := page("portal", "library", "", "健康讲堂", "")
	library.Entry = &care.Entry{Icon: "tv", Label: "健康讲堂", Order: 77}
	return []care.Page{
		library,
		page("portal", "edit", "", "编辑讲座", root),
		page("portal", "folder", "", "批量上传讲座", root),
		page("portal", "draft", "/{lecture}", "健康讲堂", root),
		page("portal", "moderation", "", "留言审核", root),
		page("portal", "dashboard", "", "学习效果", root),
	}
}

var editForms = care.EditForms{
	{Action: "lecture.save", Kind: kindDraft, Counter: "edit"},
}
