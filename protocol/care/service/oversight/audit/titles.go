package audit

import (
	"cmp"
	_ "embed"
	"maps"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// titles names what was done and looked at, as people know it. A service's title stands under its name.
type titles map[protocol.ActionName]string

//go:embed retired_titles.txt
var retiredTable string

// retiredTitles names the actions that only stored entries mention.
func retiredTitles() titles {
	out := titles{}
	for line := range strings.Lines(retiredTable) {
		name, title, _ := strings.Cut(strings.TrimSpace(line), " ")
		if name != "" && !strings.HasPrefix(name, "#") {
			out[protocol.ActionName(name)] = strings.TrimSpace(title)
		}
	}
	return out
}

func titlesOf(services []care.Service) titles {
	out := titles{ // files that hosts serve without a page
		"privacy.paper": "我的信息副本",
		"report.file":   "报告文件",
	}
	out[care.CloseTaskAction] = "办结待办事项"
	out[care.RelayNoticeAction] = "通知代办人"
	maps.Copy(out, retiredTitles())
	for _, s := range services {
		out[protocol.ActionName(s.Name)] = s.Title
		for _, p := range slices.Backward(s.Pages) { // of several pages of one view, the first names it
			out[p.View] = cmp.Or(p.Title, out[p.View])
			out[p.View+care.ExportSuffix] = out[p.View]
		}
		for _, a := range s.Actions {
			out[a.Name] = a.Title
		}
	}
	return out
}

// downloads are the views that only export a list. Their names lack the export suffix.
var downloads = []protocol.ActionName{
	"dashboard.export", "visit.register-file", "followup.list-file", "followup.rates-file", "prescription.order-list",
}

func isExport(a protocol.ActionName) bool {
	return strings.HasSuffix(string(a), care.ExportSuffix) || slices.Contains(downloads, a)
}

// of gives an auditor the action's own name where it has no title.
func (t titles) of(a protocol.ActionName) string { return cmp.Or(t[a], string(a)) }

// plain is for residents, to whom an action's name means nothing.
func (t titles) plain(a protocol.ActionName) string {
	service, _, _ := strings.Cut(string(a), ".")
	return cmp.Or(t[a], t[protocol.ActionName(service)], "其他资料")
}
