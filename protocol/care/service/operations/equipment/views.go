package equipment

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
)

// ListPage shows what is broken, how the devices stand, and what was mended.
type ListPage struct {
	Open, Devices, Closed, Remedies screen.Table

	MayAdd bool // the viewer may add a device here
}

// Of is the input of equipment.list.
type Of struct {
	Site protocol.Site `json:"site,omitempty"` // in the county: of one station
}

type listInput struct {
	Of
	list.Query
}

// watchers may see how devices stand.
var watchers = []care.Role{care.Doctor, care.Operator, care.Supervisor}

// listPage shows a station its own devices; the county those of a station, or of all
// the ones that are not known to work.
func listPage() care.View {
	return care.Show(care.View{Name: "equipment.list", Purpose: care.ForOperations, Roles: watchers}, func(l *care.Look, in listInput) (ListPage, error) {
		if l.Site() != protocol.County {
			in.Site = l.Site()
		}
		found, err := devicesOf(l, in.Site)
		if err != nil {
			return ListPage{}, err
		}
		open := repairList(l, in.Site, RepairsByState.Where("open"))
		closed := repairList(l, in.Site, ClosedRepairs.Where("done").NewestFirst())
		closed.Name, closed.Title, closed.Empty, closed.History = "done", "已修复设备", "暂无修复记录", true
		closed.Columns[3] = list.Column[repairRow]{Label: "修复时间", Value: func(r *repairRow) any { return r.Value.Closed }}
		t, err := list.ShowAll(l, in.Query, open.Show, deviceList(l, in.Site, found).Show, closed.Show)
		mayAdd := l.Site() != protocol.County && slices.Contains(menders, l.Actor.Role)
		return ListPage{Open: t[0], Devices: t[1], Closed: t[2], Remedies: remedies(found), MayAdd: mayAdd}, err
	})
}

type repairRow = care.Found[Repair]

func repairList(l *care.Look, site protocol.Site, q protocol.Query) list.List[repairRow] {
	return list.List[repairRow]{
		Title: "待维修设备", Empty: "没有要修的设备", Hint: "设备故障自动报修，恢复后自动关闭", Path: "/equipment",
		Filters: []screen.Field{{Name: "site", Value: string(site)}},
		Rows:    list.From(l, q, func(r repairRow) (repairRow, bool) { return r, site == "" || r.Value.Site == site }),
		Columns: []list.Column[repairRow]{
			{Label: "设备", Value: func(r *repairRow) any {
				return screen.Cell{Text: r.Value.name(), Note: where(l, r.Value.Site, r.Value.Device), Href: "/equipment/" + string(r.Ref.ID)}
			}},
			{Label: "故障描述", Value: func(r *repairRow) any { return list.Word(ruleOf(r.Value.Fault).words) }},
			{Label: "当前处理人", Value: func(r *repairRow) any { return list.Word(owners[r.Value.Owner]) }},
			{Label: "处理期限", Value: func(r *repairRow) any {
				if l.Now().After(r.Value.Due) {
					return screen.Cell{Text: screen.Stamp(r.Value.Due), Mark: &screen.Mark{Kind: screen.Bad, Text: "已过期"}}
				}
				return r.Value.Due
			}},
			{Label: "出现时间", Value: func(r *repairRow) any { return r.Value.Opened }},
		},
	}
}

func devicesOf(l *care.Look, site protocol.Site) ([]care.Found[Device], error) {
	q := AllDevices
	if site != "" {
		q = DevicesBySite.Where(string(site))
	}
	found, err := care.All(l, DeviceKind, q)
	found = slices.DeleteFunc(found, func(f care.Found[Device]) bool {
		return f.Value.Removed || site == "" && len(f.Value.said().States()) == 0
	})
	sorting.SortStableFunc(found, func(a, b care.Found[Device]) int {
		return cmp.Or(cmp.Compare(len(b.Value.Troubles), len(a.Value.Troubles)), cmp.Compare(a.Ref.ID, b.Ref.ID))
	})
	return found, err
}

// remedies explains each state of the devices once.
func remedies(found []care.Found[Device]) screen.Table {
	t := screen.Table{Caption: "处理办法", Columns: []screen.Column{{Label: "状态"}, {Label: "处理办法"}}}
	explained := map[Fault]bool{}
	for i := range found {
		for _, state := range found[i].Value.said().States() {
			if !explained[state] {
				explained[state] = true
				t.Rows = append(t.Rows, screen.Row{Cells: []screen.Cell{{Text: state.Words()}, {Text: state.Advice()}}})
			}
		}
	}
	return t
}

func deviceList(l *care.Look, site protocol.Site, found []care.Found[Device]) list.List[care.Found[Device]] {
	type row = care.Found[Device]
	s := list.List[row]{
		Name: "devices", Title: "设备状态", Empty: "暂无设备", Hint: "村站的仪器、打印机和读卡器接好后会列在这里", Path: "/equipment",
		Filters: []screen.Field{{Name: "site", Value: string(site)}}, Rows: list.Of(found),
		Columns: []list.Column[row]{
			{Label: "设备", Value: func(d *row) any { return screen.Cell{Text: d.Value.name(), Note: where(l, d.Value.Site, d.Value.Name)} }},
			{Label: "状态", Value: func(d *row) any { return d.Value.mark() }},
			{Label: "最近使用", Value: func(d *row) any { return d.Value.Used }},
			{Label: "校准到期", Value: func(d *row) any { return date(d.Value.Due) }},
			{Label: "固件版本", Value: func(d *row) any { return d.Value.Firmware }},
			{Label: "位置", Value: func(d *row) any { return list.Word(care.TerminalLabel(l, d.Value.Terminal)) }},
		},
	}
	if site == "" {
		s.Title, s.Empty, s.Hint = "有故障或状态不明的设备", "各站的设备都正常", ""
		s.Columns[0].Link = func(d *row) string { return "/equipment?site=" + string(d.Value.Site) }
	}
	return s
}

// mark says the first trouble; the others stand among the repairs.
func (v *Device) mark() screen.Mark {
	states := v.said().States()
	if len(states) == 0 {
		return screen.Mark{Kind: screen.Good, Text: "正常"}
	}
	mark := screen.Mark{Kind: screen.Warn, Text: states[0].Words()}
	if len(v.Troubles) == 0 {
		mark.Kind = screen.Info
	}
	return mark
}

// where names a device; a station knows which station it is.
func where(l *care.Look, site protocol.Site, name care.ID) string {
	if l.Site() == protocol.County {
		return string(site) + " · " + string(name)
	}
	return string(name)
}

var sorts = map[Sort]string{Instrument: "测量仪器", Printer: "打印机", Reader: "身份证读卡器", Box: "村站主机"}

func (v *Device) name() string { return cmp.Or(v.Model, sorts[v.Sort]) }
func (r *Repair) name() string { return cmp.Or(r.Model, sorts[r.Sort]) }

var owners = map[Owner]string{OfStation: "村站", OfVendor: "厂家", OfCounty: "县里"}

func date(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return t.In(care.Zone).Format(time.DateOnly)
}

// OnePage is one repair, and the form for who mends it.
type OnePage struct {
	ID      care.ID
	Summary screen.Summary
	Advice  string // what to do first
	Notes   screen.Table
	May     bool // this looker may handle it
	Owner   screen.Field
	Due     screen.Field
	Text    screen.Field
}

// HandlingForm takes the fields of equipment.handle, so that what was typed is
// still there after a refusal; it checks nothing.
type HandlingForm struct {
	ID    care.ID `json:"id"`
	Owner string  `json:"owner,omitempty"`
	Due   string  `json:"due,omitempty"`
	Text  string  `json:"text,omitempty"`
}

func one() care.View {
	return care.Show(care.View{Name: "equipment.one", Purpose: care.ForOperations, Roles: watchers}, func(l *care.Look, in HandlingForm) (OnePage, error) {
		r, err := find(l, in.ID)
		if err != nil {
			return OnePage{}, err
		}
		rule := ruleOf(r.Fault)
		page := OnePage{ID: in.ID, May: r.State == "open" && slices.Contains(menders, l.Actor.Role),
			Summary: screen.Summary{Rows: []screen.SummaryRow{
				{Key: "设备", Value: r.name()}, {Key: "设备编号", Value: where(l, r.Site, r.Device)}, {Key: "故障描述", Value: rule.words},
				{Key: "出现时间", Value: screen.Stamp(r.Opened)}, {Key: "当前处理人", Value: owners[r.Owner]}, {Key: "处理期限", Value: screen.Stamp(r.Due)}}},
			Owner: screen.Field{Name: "owner", Label: "当前处理人", Type: "select", Value: cmp.Or(in.Owner, string(r.Owner))},
			Due:   screen.Field{Name: "due", Label: "处理期限", Type: "date", Value: cmp.Or(in.Due, date(r.Due)), Width: 14},
			Text:  screen.Field{Name: "text", Label: "处理记录", Hint: "例如“已打电话给厂家，周四来修”。不要写病人的名字", Value: in.Text, Optional: true, MaxLength: 300},
		}
		if r.State == "open" {
			page.Advice = rule.advice
		} else {
			page.Summary.Rows = append(page.Summary.Rows, screen.SummaryRow{Key: "修复时间", Value: screen.Stamp(r.Closed)})
		}
		for _, o := range []Owner{OfStation, OfVendor, OfCounty} {
			page.Owner.Options = append(page.Owner.Options, screen.Option{Value: string(o), Label: owners[o]})
		}
		page.Notes = screen.Table{Caption: "处理经过", Columns: []screen.Column{{Label: "时间"}, {Label: "操作人"}, {Label: "处理记录"}}}
		for _, n := range r.Notes {
			page.Notes.Rows = append(page.Notes.Rows, screen.Row{Cells: []screen.Cell{{Text: screen.Stamp(n.At)}, {Text: care.StaffLabel(l, n.By)}, {Text: n.Text}}})
		}
		return page, nil
	})
}
