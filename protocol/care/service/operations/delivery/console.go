package delivery

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

const (
	consolePath = "/delivery"
	systemPath  = "/delivery/system/"
	messagePath = "/delivery/message/"
	contentPath = "/delivery/content/"
	totalsPath  = "/delivery/totals"
)

// integrators use the console. Of them, only a supervisor is cleared for message content.
var integrators = []care.Role{care.Operator, care.Supervisor}

// withConsole adds the integration console to the service.
func withConsole(s care.Service) care.Service {
	s.Kinds = append(s.Kinds,
		MessageKind.Kind(),
		ContentKind.Kind(),
		QueueKind.Kind(),
		CorrectionKind.Kind(),
	)
	s.Contributes = append(s.Contributes, care.Mentions(messagesAbout))
	action := func(name protocol.ActionName, title string, roles ...care.Role) care.Action {
		return care.Action{
			Name: name, Title: title, Roles: roles, Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.InCounty,
		}
	}
	s.Actions = append(s.Actions,
		care.Do(action(LogMessage, "记录接口消息", care.System), logMessage),
		care.Do(action(LogBatch, "记录接口消息", care.System), logBatch),
		care.Do(action(StoreContent, "保存消息原文", care.System), storeContent),
		care.Do(action(ReportQueue, "记录接口积压", care.System), reportQueue),
		care.Do(action(Replay, "重放消息", integrators...), replay),
		care.Do(action(ReplayAll, "批量重放", integrators...), replayAll),
		care.Do(action(Dismiss, "不再重放", integrators...), dismiss),
		care.Do(action(RetryAll, "批量重发", integrators...), retryAll),
		care.Do(action(correct, "发送更正", integrators...), requestCorrection),
		care.Do(action(QueueVersion, "安排发送文档的新版本", care.System), queueVersion),
	)
	view := func(name protocol.ActionName) care.View {
		return care.View{Name: name, Roles: integrators, Purpose: care.ForOperations, Place: care.InCounty}
	}
	content := view("delivery.content")
	content.Roles, content.Purpose, content.Personal = []care.Role{care.Supervisor}, care.ForCare, true
	totals := view("delivery.totals")
	totals.Reads = 4 // it renders documents only to compare them
	prepare := totals
	prepare.Name, prepare.Roles = prepareView, care.Roles(care.System)
	s.Views = append(s.Views,
		care.Show(totals, showTotals), care.Show(prepare, prepareHour),
		care.Show(view("delivery.system"), showSystem),
		care.Show(view("delivery.message"), showMessage), care.Show(content, showContent),
	)
	page := func(path, name, title string, live ...protocol.Kind) care.Page {
		return care.Page{
			Path: path, Channels: "portal", View: protocol.ActionName("delivery." + name), Template: "delivery/" + name,
			Title: title, Live: live, Back: consolePath,
		}
	}
	live := []protocol.Kind{KindMessage, KindQueue, care.KindDelivery}
	s.Pages = append(s.Pages, page(systemPath+"{system}", "system", "消息日志", live...),
		page(messagePath+"{message}", "message", "消息详情", KindMessage), page(contentPath+"{message}", "content", "消息原文"),
		page(totalsPath, "totals", "上传核对"))
	s.Contributes = append(s.Contributes, care.WorkCounts{Count: failingCount, Live: []protocol.Kind{KindQueue}})
	return s
}
