package stations

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/enrol"
)

var watchers = []care.Role{care.Operator, care.Supervisor}

func compare(a, b protocol.Site) int { return cmp.Compare(a, b) }

// Machine is the short fingerprint of a box, as people compare it with what its screen
// shows.
func Machine(box string) string {
	var d enrol.Box
	if d.UnmarshalText([]byte(box)) != nil {
		return ""
	}
	return enrol.Short(d)
}

// ListPage shows how all sites stand.
type ListPage struct {
	Stations screen.Table
	May      bool // an operator looks
}

func listView() care.View {
	return care.Show(care.View{Name: "stations.list", Purpose: care.ForOperations, Roles: watchers}, func(l *care.Look, in list.Query) (ListPage, error) {
		page := ListPage{May: l.Actor.Role == care.Operator}
		places, err := care.All(l, care.OrganisationKind, care.AllOrganisations)
		if err != nil {
			return page, err
		}
		all, err := All(l)
		if err != nil {
			return page, err
		}
		names := map[protocol.Site]string{}
		for _, p := range places {
			if site := p.Value.Site; site != "" {
				names[site] = p.Value.Name
				if !slices.ContainsFunc(all, func(a care.Admission) bool { return a.Site == site }) {
					all = append(all, care.Admission{Site: site})
				}
			}
		}
		sorting.SortFunc(all, func(a, b care.Admission) int { return compare(a.Site, b.Site) })
		row := func(a care.Admission) (list.Values, error) {
			mark := markOf(&a, l.Now())
			unlocked, err := lastUnlockCell(l, a.Site)
			return list.Row("", []screen.Cell{
				{Text: string(a.Site), Note: names[a.Site], Href: "/stations/" + string(a.Site)},
				{Mark: &mark, Note: a.Reason, NoteRecorded: true},
				{Text: Machine(a.Box)}, {Text: screen.Stamp(a.Since)}, {Text: screen.Stamp(a.Until)}, unlocked,
			}), err
		}
		page.Stations, err = list.List[list.Values]{
			Title: "站点主机",
			Empty: "暂无站点",
			Hint:  "请系统管理员登记卫生站",
			Path:  "/stations",
			Columns: list.Headed([]screen.Column{
				{Label: "站点"}, {Label: "状态"}, {Label: "机器指纹"}, {Label: "登记时间"}, {Label: "证书到期"},
				{Label: "最近解锁"},
			}),
			Rows: list.Mapped(list.Of(all), row),
		}.Show(l, in)
		return page, err
	})
}

func markOf(a *care.Admission, now time.Time) screen.Mark {
	switch {
	case a.Standing == care.Retired:
		return screen.Mark{Kind: screen.Info, Text: "站点已停用"}
	case a.Code.Name != "" && a.Code.Used == "" && now.Before(a.Code.Until):
		return screen.Mark{Kind: screen.Calm, Text: "等机器输入登记码"}
	case a.Standing == care.Revoked:
		return screen.Mark{Kind: screen.Bad, Text: "已停止连接"}
	case a.Box == "":
		return screen.Mark{Kind: screen.Info, Text: "没有登记过机器"}
	}
	return screen.Mark{Kind: screen.Good, Text: "已登记"}
}

// OnePage shows one site, and what an operator can do with it.
type OnePage struct {
	Site                        protocol.Site
	Summary                     screen.Summary
	Compare                     string // fingerprint to compare with the machine's screen
	Invite, Replace, Shut, Ends bool
	Hours, Reason, Why          screen.Field   // Why a site is retired, beside the Reason to shut its machine out
	AddTerminal                 *screen.Button // while it has none, which an enrolment needs
	Unlock                      UnlockSection
	Diagnostics                 *DiagnosticsSection // nil: the viewer cannot fetch any
	Sync                        any                 // the dot of the template fleet/sync; nil without a SyncSource
}

// SyncSource gives what a node knows of a station's sync. The node contributes it as a care.HostState.
type SyncSource func(site protocol.Site, now time.Time) any

// OneForm takes what was typed, so that it is still there after a refusal.
type OneForm struct {
	Site   protocol.Site `json:"site"`
	Hours  string        `json:"hours,omitempty"`
	Reason string        `json:"reason,omitempty"`
}

func one() care.View {
	return care.Show(care.View{Name: "stations.one", Purpose: care.ForOperations, Roles: watchers}, func(l *care.Look, in OneForm) (OnePage, error) {
		page := OnePage{Site: in.Site}
		if !in.Site.Valid() {
			return page, errSite()
		}
		a, err := read(l, in.Site)
		if err != nil {
			return page, err
		}
		where, terminal, err := place(l, in.Site)
		if _, refused := protocol.AsRefusal(err); err != nil && !refused {
			return page, err
		}
		mark := markOf(&a, l.Now())
		page.Summary = screen.Summary{Title: where.Name, Rows: []screen.SummaryRow{{Key: "站点", Value: string(a.Site)}, {Key: "状态", Mark: &mark, Value: a.Reason, Recorded: true}}}
		add := func(key, value string) {
			if value != "" {
				page.Summary.Rows = append(page.Summary.Rows, screen.SummaryRow{Key: key, Value: value})
			}
		}
		page.Compare = Machine(a.Box)
		add("机器指纹", page.Compare)
		add("登记时间", screen.Stamp(a.Since))
		add("证书到期", screen.Stamp(a.Until))
		if a.Code.Used == "" {
			add("登记码有效到", screen.Stamp(a.Code.Until))
		}
		if l.Actor.Role == care.Operator {
			page.Ends, page.Replace = a.Standing != care.Retired, a.Standing == care.Admitted
			page.Invite, page.Shut = page.Ends && !page.Replace, a.Standing != care.Revoked && !a.Shut
		}
		if lacksTerminal := where.Site != "" && terminal.Ref.ID == ""; lacksTerminal && page.Invite {
			page.AddTerminal = &screen.Button{Label: "先登记本站终端", Look: screen.Primary, Href: "/catalogue/terminals/new?site=" + string(in.Site)}
		}
		page.Hours = screen.Field{Name: "hours", Label: "登记码有效期（小时）", Hint: "1 到 72，不填是 2", Value: in.Hours, Optional: true, Width: 4, MaxLength: 2, Type: "number"}
		page.Reason = screen.Field{Name: "reason", Label: "原因", Value: in.Reason, MaxLength: 200}
		page.Why = page.Reason
		page.Why.Apart = "-retire"
		if mayHaveHost := terminal.Ref.ID != "" && a.Standing != care.Revoked; page.Ends && mayHaveHost {
			if page.Diagnostics, err = diagnosticsSection(l, in.Site); err != nil {
				return page, err
			}
		}
		for _, source := range care.Contributions[care.HostState[SyncSource]](l.Roster()) {
			page.Sync = source.Value(in.Site, l.Now())
		}
		page.Unlock, err = unlockSection(l, &a)
		return page, err
	})
}

// CodePage is what an operator sees once: the code, and its picture for a scanner.
type CodePage struct {
	Site    protocol.Site
	Code    string
	Picture any // template.URL of a PNG; the host draws it
	Until   string
	Text    string // the code with the county's addresses
}
