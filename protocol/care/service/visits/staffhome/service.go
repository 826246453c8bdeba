package staffhome

import (
	"embed"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

//go:embed screens words
var screens embed.FS

// Service gathers what the services of a roster have waiting.
func Service(roster []care.Service) care.Service {
	live := []protocol.Kind{care.KindTask}
	for _, counts := range care.Contributions[care.WorkCounts](roster) {
		for _, k := range counts.Live {
			if !slices.Contains(live, k) {
				live = append(live, k)
			}
		}
	}
	types := care.TaskTypesOf(roster)
	return care.Service{
		Name: "today", Title: "今日工作", Screens: screens,
		Views:   []care.View{waiting(roster, types), count(types), menu(roster), crossingList(types)},
		Actions: []care.Action{take(), giveBack(), closeByHand(types), decide(types)},
		Pages: []care.Page{
			{Path: "/", Channels: "desk", View: "today.waiting", Template: "today/first", Title: "今日工作", Live: live},
			// Each look is on record, and a county books all the time: only tasks are followed there, not what is counted beside.
			{Path: "/", Channels: "portal", View: "today.waiting", Template: "today/first", Title: "今日工作", Live: live[:1], LiveOnly: true},
			{Path: crossingsPath, Channels: "desk,portal", View: "today.crossings", Template: "today/crossings",
				Title: "联网后核对", Back: "/"},
			{Path: queuePrefix + "{queue}", Channels: "desk,portal", View: "today.waiting", Template: "today/queue",
				Title: "待办事项", Live: live[:1], LiveOnly: true},
			{Path: queuePrefix + "{queue}/{task}", Channels: "desk,portal", View: "today.waiting", Template: "today/task",
				Title: "待办事项", Live: live[:1], LiveOnly: true},
			{Path: queuePrefix + "{queue}/{task}/outcome", Channels: "desk,portal", View: "today.waiting",
				Template: "today/outcome", Title: "记录处理结果", Back: "/"},
		},
	}
}
