package audit

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/mask"
	"xiangyi/protocol/codec/pinyin"
)

var howWords = map[string]screen.Mark{
	"done": {Kind: screen.Info, Text: "办理"}, "seen": {Kind: screen.Info, Text: "查看"}, "refused": {Kind: screen.Warn, Text: "被拒绝"},
}

// DaysPage is the days of a person, or of a member of staff, the newest first.
type DaysPage struct {
	Name  string
	Days  []DayRows
	Older string
	Watch *WatchForm
}

// DayRows is one day.
type DayRows struct {
	Table screen.Table
	More  int
}

// WatchForm marks the person.
type WatchForm struct {
	Person care.ID
	On     bool
	Why    screen.Field
}

const daysAPage = 14

type personInput struct {
	Person care.ID   `json:"person,omitempty"`
	Before time.Time `json:"before,omitzero"`
	After  string    `json:"after,omitempty"`
	Why    string    `json:"why,omitempty"`
}

func (in personInput) Subject() care.ID { return in.Person }

// days reads one page of days.
func days(r protocol.Reader, q protocol.Query, before time.Time, after string) ([]care.Found[Day], string, error) {
	return care.List(r, DayKind, q.Before(before).NewestFirst(), daysAPage, after)
}

// mine is what a resident reads: who, when, what. The name of the page is what they know.
func (t titles) mine() care.View {
	return care.Show(care.View{Name: "audit.mine", Reads: 4, Roles: []care.Role{care.Resident}, Purpose: care.ForIdentity, Personal: true}, func(l *care.Look, in personInput) (DaysPage, error) {
		me := care.Self(l.Actor)
		var page DaysPage
		found, older, err := days(l, DaysByPerson.For(me), in.Before, in.After)
		if err != nil {
			return page, err
		}
		if older != "" {
			page.Older = "/audit/mine?after=" + older
		}
		l.Saw(me, len(found))
		for _, d := range found {
			table := screen.Table{Caption: d.Value.On.In(care.Zone).Format("2006-01-02"), Columns: []screen.Column{{Label: "时间"}, {Label: "操作人"}, {Label: "操作内容"}}}
			for _, e := range d.Value.Entries {
				name := e.actorLabel(l)
				what := screen.Cell{Text: t.plain(e.Action)}
				if e.How == "refused" {
					what.Mark = &screen.Mark{Kind: screen.Calm, Text: "被拒绝，没有看到"}
				}
				who := screen.Cell{Text: name, Note: care.SiteLabel(l, e.Site)}
				table.Rows = append(table.Rows, screen.Row{Cells: []screen.Cell{{Text: clock(e.First)}, who, what}})
			}
			page.Days = append(page.Days, DayRows{table, d.Value.More})
		}
		return page, nil
	})
}

func clock(t time.Time) string { return t.In(care.Zone).Format("15:04") }

var readers = []care.Role{care.Supervisor, care.Security, care.Auditor}

func personName(r protocol.Reader, id care.ID) (string, error) {
	p, err := care.ReadOrNone(r, care.ResidentKind, id)
	return mask.Name(p.Name), err
}

// person is one resident's timeline.
func (t titles) person() care.View {
	return care.Show(care.View{Name: "audit.person", Reads: 4, Roles: readers, Purpose: care.ForOperations, Personal: true, Place: care.InCounty}, func(l *care.Look, in personInput) (page DaysPage, err error) {
		if page.Name, err = personName(l, in.Person); err != nil {
			return page, err
		}
		l.Saw(in.Person, 1)
		found, older, err := days(l, DaysByPerson.For(in.Person), in.Before, in.After)
		if err != nil {
			return page, err
		}
		if older != "" {
			page.Older = "/audit/person/" + string(in.Person) + "?after=" + older
		}
		for _, d := range found {
			rows := t.rows(l, &d.Value, func(*Entry) bool { return true }, "")
			page.Days = append(page.Days, rows)
		}
		if l.Actor.Role == care.Supervisor {
			w, err := watchOf(l, in.Person)
			if err != nil {
				return page, err
			}
			page.Watch = &WatchForm{in.Person, w.On, screen.Field{Name: "why", Label: "原因", MaxLength: 100, Value: cmp.Or(in.Why, w.Why)}}
		}
		return page, nil
	})
}

type staffInput struct {
	Actor  care.ID   `json:"actor"`
	Before time.Time `json:"before,omitzero"`
	After  string    `json:"after,omitempty"`
}

// staff is what one member of staff did, with masked names of whose records it was.
func (t titles) staff() care.View {
	return care.Show(care.View{Name: "audit.staff", Reads: 4, Roles: readers, Purpose: care.ForOperations, Personal: true, Place: care.InCounty}, func(l *care.Look, in staffInput) (page DaysPage, err error) {
		page.Name = care.StaffLabel(l, in.Actor)
		found, older, err := days(l, DaysByActor.For(in.Actor), in.Before, in.After)
		if err != nil {
			return page, err
		}
		l.Saw("", len(found))
		if len(found) == 0 && older == "" && in.After == "" {
			return page, needStaff(l, in.Actor)
		}
		if older != "" {
			page.Older = "/audit/staff?actor=" + string(in.Actor) + "&after=" + older
		}
		for _, d := range found {
			whom, err := personName(l, d.Value.Person)
			if err != nil {
				return page, err
			}
			rows := t.rows(l, &d.Value, func(e *Entry) bool { return e.Actor == in.Actor }, whom)
			page.Days = append(page.Days, rows)
		}
		return page, nil
	})
}

// needStaff refuses a name or a mistyped number, whose empty page would say that this person looked at nothing.
func needStaff(r protocol.Reader, id care.ID) error {
	unknown := protocol.Refuse("unknown-staff", "没有这个工号。请从名单里选择").Offer("/audit")
	if !id.Valid() {
		return unknown
	}
	staff, err := care.ReadOrNone(r, care.StaffKind, id)
	if err == nil && staff.Name == "" {
		return unknown
	}
	return err
}

// rows tells a day to who audits.
func (t titles) rows(r protocol.Reader, d *Day, wanted func(*Entry) bool, whom string) DayRows {
	out := DayRows{More: d.More, Table: screen.Table{Caption: d.On.In(care.Zone).Format("2006-01-02") + " " + whom,
		Columns: []screen.Column{{Label: "时间"}, {Label: "操作人"}, {Label: "操作内容"}, {Label: "结果"}, {Label: "次数", Numeric: true}}}}
	hasLists := slices.ContainsFunc(d.Entries, func(e Entry) bool { return e.Listed > 0 })
	if hasLists {
		out.Table.Columns = append(out.Table.Columns, screen.Column{Label: "单次最多列出（人或条）", Numeric: true})
	}
	for i := range d.Entries {
		e := &d.Entries[i]
		if !wanted(e) {
			continue
		}
		name := e.actorLabel(r)
		when, mark := clock(e.First), howWords[e.How]
		if isExport(e.Action) && e.How == "seen" {
			mark.Text = "导出 Excel"
		}
		if last := clock(e.Last); last != when {
			when += "–" + last
		}
		cells := []screen.Cell{
			{Text: when}, {Text: name, Note: care.SiteLabel(r, e.Site), Href: "/audit/staff?actor=" + string(e.Actor)},
			{Text: t.of(e.Action)}, {Mark: &mark}, {Text: fmt.Sprint(e.Times)},
		}
		if hasLists {
			cells = append(cells, screen.Cell{Text: fmt.Sprint(e.Listed)})
		}
		out.Table.Rows = append(out.Table.Rows, screen.Row{Cells: cells})
	}
	return out
}

// AlertsPage is what somebody has to explain.
type AlertsPage struct {
	Open  []AlertRow
	Pager screen.Pager // of Open
	Done  screen.Table
	Find  screen.Field
}

// AlertRow is one alert, with its form for who reviews.
type AlertRow struct {
	ID      care.ID
	Rule    string
	Name    string
	Actor   care.ID
	At      time.Time
	People  int
	Verdict screen.Choices
	Note    screen.Field
	May     bool
}

type findInput struct {
	Actor string `json:"actor,omitempty"`
	Note  string `json:"note,omitempty"`
	list.Query
}

const alertsAPage = 20

// waits counts what nobody looked into yet.
func waits(l *care.Look) ([]care.Count, error) {
	if !slices.Contains(readers, l.Actor.Role) || l.Site() != protocol.County {
		return nil, nil
	}
	open, err := care.Tally(l, AlertsByState.Where("open"))
	onlyReads := l.Actor.Role == care.Auditor
	return []care.Count{{Label: "待核查访问", Icon: "eye", Path: "/audit", Count: open, Figure: onlyReads}}, err
}

func alerts() care.View {
	return care.Show(care.View{Name: "audit.alerts", Roles: readers, Purpose: care.ForOperations, Place: care.InCounty}, func(l *care.Look, in findInput) (AlertsPage, error) {
		find, err := staffChoice(l, in.Actor)
		if err != nil {
			return AlertsPage{}, err
		}
		page := AlertsPage{Find: find}
		if page.Done, err = reviewed(l).Show(l, in.Query); err != nil {
			return page, err
		}
		if in.List != "" {
			in.Page = 1
		}
		err = page.addOpen(l, in.Page)
		return page, err
	})
}

// staffChoice offers staff by name in pinyin order, those who have left too. Only the staff number goes into the URL.
func staffChoice(r protocol.Reader, chosen string) (screen.Field, error) {
	staff, err := care.All(r, care.StaffKind, care.AllStaff)
	named := map[string]int{}
	for _, s := range staff {
		named[s.Value.Name]++
	}
	options, sounds := []screen.Option{{Label: "请选择"}}, map[string]string{}
	for _, s := range staff {
		label := s.Value.Name
		if named[label] > 1 {
			label += " " + string(s.Ref.ID)
		}
		options = append(options, screen.Option{Value: string(s.Ref.ID), Label: label})
		keys := pinyin.Keys(s.Value.Name) // the characters, then the pinyin
		sounds[label] = strings.Join(keys[min(1, len(keys)):], " ") + label
	}
	sorting.SortFunc(options[1:], func(a, b screen.Option) int { return cmp.Compare(sounds[a.Label], sounds[b.Label]) })
	return screen.Field{Name: "actor", Label: "按员工查询", Type: "select", Value: chosen, Options: options, Width: 20}, err
}

// addOpen lists one page of the open alerts, oldest first.
func (p *AlertsPage) addOpen(l *care.Look, page int) error {
	q := AlertsByState.Where("open")
	open, _, err := care.First(l, AlertKind, q, screen.ItemsThrough(alertsAPage, page)) // the pager leads on
	if err != nil {
		return err
	}
	open, p.Pager = screen.WindowOfPrefix(open, alertsAPage, page, func(n int) string { return fmt.Sprint("/audit?page=", n) })
	for _, a := range open {
		name := care.StaffLabel(l, a.Value.Actor)
		p.Open = append(p.Open, openRow(l, a.Ref.ID, &a.Value, name))
	}
	return nil
}

func reviewed(r protocol.Reader) list.List[care.Found[Alert]] {
	type row = care.Found[Alert]
	verdicts := map[string]*screen.Mark{care.Justified: {Kind: screen.Good, Text: "合理"}, care.Unjustified: {Kind: screen.Bad, Text: "不合理"}}
	return list.List[row]{
		Name: "done", Title: "已核查记录", Empty: "还没有", Path: "/audit", History: true,
		Rows: care.Each(r, AlertKind, AlertsByState.Where("reviewed").NewestFirst()),
		Columns: []list.Column[row]{
			{Label: "时间", Value: func(a *row) any { return a.Value.At }},
			{
				Label: "操作人",
				Value: func(a *row) any { return care.StaffLabel(r, a.Value.Actor) },
				Link:  func(a *row) string { return "/audit/staff?actor=" + string(a.Value.Actor) },
			},
			{Label: "告警原因", Value: func(a *row) any { return list.Word(ruleWords[a.Value.Rule]) }},
			{Label: "结果", Value: func(a *row) any {
				return screen.Cell{Mark: verdicts[a.Value.Verdict], Note: a.Value.Note, NoteRecorded: true}
			}},
		},
	}
}

func openRow(l *care.Look, id care.ID, a *Alert, name string) AlertRow {
	return AlertRow{ID: id, Rule: ruleWords[a.Rule], Name: name, Actor: a.Actor, At: a.At, People: a.People,
		May:     l.Actor.Role != care.Auditor && l.Actor.ID != a.Actor,
		Verdict: screen.Choices{Name: "verdict", Apart: "-" + string(id), Legend: "核查结论", Options: []screen.Option{{Value: care.Justified, Label: "合理"}, {Value: care.Unjustified, Label: "不合理"}}},
		Note:    screen.Field{Name: "note", Apart: "-" + string(id), Label: "核查说明", MaxLength: 200}}
}
