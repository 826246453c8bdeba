package fleet

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/release"
)

// WhoPage shows what awaits approval, the rollouts, and who runs what.
type WhoPage struct {
	Pending, Rollouts, Stations, Releases screen.Table
	May                                   bool            // an operator looks
	Next                                  release.Version // a version that an uploaded package can have
}

var watchers = []care.Role{care.Operator, care.Supervisor}

func who(source Source) care.View {
	view := care.View{
		Name:    "fleet.who",
		Purpose: care.ForOperations,
		Roles:   []care.Role{care.Operator, care.Supervisor, care.Security},
	}
	return care.Show(view, func(l *care.Look, q list.Query) (WhoPage, error) {
		page := WhoPage{May: l.Actor.Role == care.Operator}
		if err := page.stations(l, source, q); err != nil {
			return page, err
		}
		if err := page.rollouts(l); err != nil {
			return page, err
		}
		return page, page.releases(l, q)
	})
}

// stations lists all that the county knows of; those that never said anything too.
func (p *WhoPage) stations(l *care.Look, source Source, q list.Query) error {
	places, err := care.All(l, care.OrganisationKind, care.AllOrganisations)
	if err != nil {
		return err
	}
	said, err := care.All(l, SoftwareKind, AllSoftwares)
	if err != nil {
		return err
	}
	names, reports := map[protocol.Site]string{}, map[protocol.Site]Software{}
	for _, f := range places {
		if f.Value.Site != "" {
			names[f.Value.Site] = f.Value.Name
		}
	}
	for _, f := range said {
		reports[f.Value.Site] = f.Value
		if _, known := names[f.Value.Site]; !known {
			names[f.Value.Site] = ""
		}
	}
	all, err := newest(l)
	if err != nil {
		return err
	}
	labels, err := versionLabels(l, source)
	if err != nil {
		return err
	}
	active := activeUpdate(all)
	row := func(site protocol.Site) (list.Values, error) {
		if closed, err := care.Closed(l, site); closed || err != nil { // its machine is awaited no more
			return list.Values{}, err
		}
		wanted := ""
		if found := of(all, site); found != nil {
			wanted = string(found.Value.Version)
		} else if active != nil { // its wave is not open yet
			wanted = string(active.versionFor(site))
		}
		station := screen.Cell{Text: string(site), Note: names[site]}
		return list.Values{Cells: stationCells(station, reports[site], labels[site], wanted)}, nil
	}
	p.Stations, err = list.List[list.Values]{
		Title: "站点版本", Empty: "暂无站点", Hint: "登记了站点的机构会列在这里", Path: "/fleet",
		Columns: list.Positional([]string{"站点", "运行版本", "启用时间", "目标版本", "状态", "上报时间"}),
		Rows:    list.Mapped(list.Of(sorting.Sorted(maps.Keys(names))), row),
	}.Show(l, q)
	return err
}

// versionLabels gives each station's Health.Version, which also names its build.
func versionLabels(r protocol.Reader, source Source) (map[protocol.Site]string, error) {
	all, err := source(r)
	if err != nil {
		return nil, fmt.Errorf("read the stations' reports: %w", err)
	}
	labels := map[protocol.Site]string{}
	for i := range all {
		if h := all[i].Contact.Health; h != nil && !all[i].Node {
			labels[protocol.Site(all[i].Name)] = h.Version
		}
	}
	return labels, nil
}

func stationCells(station screen.Cell, s Software, label, wanted string) []any {
	if s.Site == "" {
		return []any{station, "—", nil, wanted, screen.Mark{Kind: screen.Calm, Text: "尚未报告版本"}, nil}
	}
	mark := markOf(&s, wanted)
	note := s.Reason
	switch {
	case mark == marks[Level], mark == marks[Waiting], mark == unplannedMark:
		note = "" // the reason is of another order
	case note == ReasonWrongTarget:
		note = "该站是另一种架构。请再运行 xyctl update stations，每种架构的程序各用一个 --binary 给出"
	}
	if s.Step == Fetching && string(s.Wanted) == wanted {
		note = strconv.Itoa(s.Percent) + "%"
	}
	if s.Step == Trying {
		note = cmp.Or(note, "默认连续正常运行 10 分钟后结束")
	}
	if !strings.HasPrefix(label, string(s.Version)+" ") { // the health report may predate a switch
		label = string(s.Version)
	}
	return []any{station, label, s.Since, wanted, screen.Cell{Mark: &mark, Note: note}, s.At}
}

var marks = map[Step]screen.Mark{
	Level:      {Kind: screen.Good, Text: "已是应有版本"},
	Waiting:    {Kind: screen.Calm, Text: "等待升级"},
	Fetching:   {Kind: screen.Calm, Text: "正在下载"},
	Installed:  {Kind: screen.Calm, Text: "已装好，等空闲时切换"},
	Trying:     {Kind: screen.Calm, Text: "已切换，正在试运行"},
	RolledBack: {Kind: screen.Warn, Text: "没有成功，已退回原版本"},
	Refused:    {Kind: screen.Warn, Text: "不能升级"},
}

// unplannedMark claims nothing about the program: a station without an order may still be behind its county.
var unplannedMark = screen.Mark{Kind: screen.Info, Text: "暂无升级安排"}

// markOf goes by what the station said, unless it did not hear of its order yet.
func markOf(s *Software, wanted string) screen.Mark {
	switch {
	case s.Step == Trying:
		return marks[Trying]
	case wanted == "":
		return unplannedMark
	case s.upToDate(release.Version(wanted)):
		return marks[Level]
	case string(s.Wanted) != wanted:
		return marks[Waiting]
	}
	return marks[s.Step]
}

// rolloutMark gives a rollout's state, and a note to show beside it. done of total stations are up to date.
func rolloutMark(v *Rollout, done, total int) (screen.Mark, string) {
	switch {
	case v.State == Stopped:
		return screen.Mark{Kind: screen.Info, Text: "已停止"}, ""
	case v.Reason != "":
		return screen.Mark{Kind: screen.Bad, Text: "有站点升级失败，已自动暂停"}, v.Reason
	case v.State == Paused:
		return screen.Mark{Kind: screen.Warn, Text: "已暂停"}, ""
	case done == total && total > 0:
		return screen.Mark{Kind: screen.Good, Text: "升级已完成"}, ""
	case v.Open >= len(v.Waves):
		return screen.Mark{Kind: screen.Calm, Text: "进行中"}, "离线的站点联网后自动升级"
	case !v.Automatic:
		return screen.Mark{Kind: screen.Warn, Text: "不会自动继续"}, "要升级其余站点，请运行 xyctl update stations"
	case len(v.Waves[0].Sites) == 0:
		return screen.Mark{Kind: screen.Calm, Text: "进行中"}, "正在等一个在线的站点先升级"
	}
	return screen.Mark{Kind: screen.Calm, Text: "进行中"}, "这一批通过试运行后，自动开始下一批"
}

func (p *WhoPage) rollouts(l *care.Look) error {
	p.Rollouts = screen.Table{
		Caption: "分批升级",
		Empty: &screen.Empty{
			Icon:  "list-checks",
			Title: "暂无分批升级",
			Text:  "在节点上运行 xyctl update stations，安全管理员核准后自动开始",
		},
		Columns: []screen.Column{
			{Label: "开始时间"}, {Label: "程序版本"}, {Label: "批次"}, {Label: "当前批次", Numeric: true},
			{Label: "已升级站点", Numeric: true}, {Label: "状态"}, {Label: "处理", Hidden: true},
		},
	}
	all, err := newest(l)
	if err != nil {
		return err
	}
	reports, err := activeReports(l)
	if err != nil {
		return err
	}
	for i := range all {
		if all[i].Value.Parent != "" {
			continue
		}
		u := updateOf(all, all[i].Ref.ID)
		p.Rollouts.Rows = append(p.Rollouts.Rows, u.row(reports, p.May))
	}
	return nil
}

func (u update) row(reports []Software, withButtons bool) screen.Row {
	v := u.main()
	var versions []string
	for i := range u.architectures() {
		versions = append(versions, string(u[i].Value.Version))
	}
	done := 0
	for i := range reports {
		if reports[i].upToDate(u.versionFor(reports[i].Site)) {
			done++
		}
	}
	progress := "—"
	if v.State != Stopped {
		progress = fmt.Sprintf("%d/%d", done, len(reports))
	}
	mark, note := rolloutMark(v, done, len(reports))
	var buttons []screen.Button
	if withButtons {
		buttons = v.buttons(u.id(), v.Automatic && len(u.rolledBack(reports)) > 0)
	}
	return screen.Row{Cells: []screen.Cell{
		{Text: screen.Stamp(v.Begun)},
		{Text: strings.Join(versions, " / ")},
		{Text: wavesText(v.Waves)},
		{Text: fmt.Sprintf("%d/%d", v.Open, len(v.Waves))},
		{Text: progress},
		{Mark: &mark, Note: note},
		{Buttons: buttons},
	}}
}

func (r *Rollout) buttons(id care.ID, retriable bool) []screen.Button {
	fields := []screen.Hidden{{Name: "rollout", Value: string(id)}, {Name: "next", Value: "/fleet"}}
	button := func(label, action string) screen.Button {
		return screen.Button{Label: label, Action: "/do/" + action, Fields: fields}
	}
	var out []screen.Button
	switch r.State {
	case Running:
		out = append(out, button("暂停升级", "fleet.pause"))
	case Paused:
		out = append(out, button("继续升级", "fleet.resume"))
	default:
		return nil
	}
	if retriable {
		again := button("重试退回的站点", "fleet.resume")
		again.Fields = append(slices.Clone(fields), screen.Hidden{Name: "retry", Value: "true"})
		out = append(out, again)
	}
	return append(out, button("停止升级", "fleet.stop"))
}

func wavesText(waves []Wave) string {
	var out []string
	for _, w := range waves {
		if w.Share > 0 {
			out = append(out, strconv.Itoa(w.Share)+"%")
			continue
		}
		var names []string
		for _, s := range w.Sites {
			names = append(names, string(s))
		}
		out = append(out, cmp.Or(strings.Join(names, " "), "…"))
	}
	return strings.Join(out, " → ")
}

var releaseColumns = []screen.Column{
	{Label: "发布时间"}, {Label: "程序版本"}, {Label: "适用机器"}, {Label: "下载大小", Numeric: true},
	{Label: "程序摘要"}, {Label: "状态"},
}

func (p *WhoPage) releases(l *care.Look, q list.Query) error {
	all, err := allReleases(l)
	if err != nil {
		return err
	}
	p.Pending = screen.Table{Caption: "待核准的升级包", Columns: releaseColumns}
	waiting := pending(all)
	var past []list.Values
	for i := range all {
		v := &all[i]
		if slices.ContainsFunc(waiting, func(r Release) bool { return r.Version == v.Version }) {
			p.Pending.Rows = append(p.Pending.Rows, screen.Row{Cells: releaseCells(l, v, pendingCell(l, v, i == 0))})
		} else {
			past = append(past, list.Row("", releaseCells(l, v, pastCell(v))))
		}
	}
	if len(past) > 0 {
		p.Releases, err = list.List[list.Values]{
			Name: "releases", Title: "历次升级包", Path: "/fleet", Columns: list.Headed(releaseColumns), Rows: list.Of(past),
		}.Show(l, q)
		if err != nil {
			return err
		}
	}
	catalog, err := ReadCatalog(l)
	if err != nil {
		return err
	}
	p.Next, _ = catalog.NextVersion("") // with none left the page names none, and publishing says why
	return nil
}

// pendingCell has the button on the newest package only: one approval covers all that are pending.
func pendingCell(l *care.Look, v *Release, newest bool) screen.Cell {
	cell := screen.Cell{Mark: &screen.Mark{Kind: screen.Warn, Text: "待安全管理员核准"}}
	if newest && l.Actor.Role == care.Security {
		fields := []screen.Hidden{{Name: "version", Value: string(v.Version)}, {Name: "next", Value: "/fleet"}}
		cell.Buttons = []screen.Button{{Label: "核准升级包", Action: "/do/fleet.approve", Fields: fields}}
	}
	return cell
}

func pastCell(v *Release) screen.Cell {
	if v.Approver == "" {
		return screen.Cell{Mark: &screen.Mark{Kind: screen.Info, Text: "未核准，已被取代"}}
	}
	return screen.Cell{Mark: &screen.Mark{Kind: screen.Good, Text: "升级包已核准"}}
}

func releaseCells(l *care.Look, v *Release, state screen.Cell) []screen.Cell {
	published, digest := screen.Cell{Text: screen.Stamp(v.At)}, screen.Cell{Text: "—", Note: v.Signer}
	if v.By != "" {
		published.Note = care.StaffLabel(l, v.By)
	}
	if h, err := v.head(); err == nil {
		digest.Text = release.ShortDigest(h.About.Digest)
	}
	size := fmt.Sprintf("%.1f MB", float64(v.Blob.Size)/1e6)
	return []screen.Cell{published, {Text: string(v.Version)}, {Text: v.Target}, {Text: size}, digest, state}
}
