package feedback

import (
	"embed"

	"xiangyi/protocol/care"
)

//go:embed screens words
var screens embed.FS

// Service asks how a visit was.
func Service() care.Service {
	return care.Service{
		Name: "feedback", Title: "满意度评价", Screens: screens, Reactions: []care.Reaction{asks(), asksAboutExpert()},
		Contributes: []care.Contribution{care.RegulatorData(watched)},
		Kinds:       []care.Kind{SurveyKind.Kind(), commentKind.Kind()},
		Actions:     []care.Action{open(), answer(), addComment()},
		Views:       []care.View{mine(), ask(), comments()},
		Pages: []care.Page{
			{Path: "/feedback", Channels: "kiosk", View: "feedback.mine", Template: "feedback/mine", Title: "哪一次看病？",
				Entry: &care.Entry{Icon: "star", Label: "评价看病", Detail: "满意不满意，按三下就好", Order: 94, Roles: []care.Role{care.Visitor, care.Resident}}},
			{Path: "/feedback/visit/{survey}", Channels: "kiosk", View: "feedback.ask", Template: "feedback/ask", Title: "评价看病", Back: "/feedback"},
			{Path: "/feedback/comments", Channels: "portal", View: "feedback.comments", Template: "feedback/comments",
				Title: "评价留言", Back: "/feedback/figures"},
		},
	}
}
