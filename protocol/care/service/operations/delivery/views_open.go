package delivery

import (
	"errors"
	"iter"
	"net/url"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/screen"
)

// OpenPage is the integration console. It lists what did not arrive, what needs somebody first.
type OpenPage struct {
	Stopped []Stopped
	Table   screen.Table
	Failing []Status // systems whose backlog may have no receipts yet

	// Only for integrators.
	Systems  *screen.Table
	Others   []screen.Table // of other services; an empty one is shown only after a search
	Searched bool
}

// Stopped is a far side that is told nothing now, and why: what is for it waits.
type Stopped struct{ To, Why string }

type system struct {
	name  care.ID
	title string
}

// farSides are those whose deliveries are listed, in this order.
var farSides = []system{{care.Hospital, "县医院"}, {care.HospitalRecords, "县医院病历"}, {care.Platform, "省平台"}, {care.Messenger, "短信"}, {"neighbour", "外县"}}

type openState struct {
	state care.DeliveryState
	mark  screen.Mark
	again bool // a person may let it be tried once more
}

// open states, in the order in which they are listed.
var open = []openState{
	{care.DeliveryParked, screen.Mark{Kind: screen.Warn, Text: "传送失败"}, true}, // refused there, or never sent
	{care.DeliveryInDoubt, screen.Mark{Kind: screen.Warn, Text: "不确定对方是否收到"}, true},
	{care.DeliverySent, screen.Mark{Kind: screen.Calm, Text: "已发出，等回执"}, false},
	{Accepted, screen.Mark{Kind: screen.Calm, Text: "短信平台已受理，等送达报告"}, false},
	{care.DeliveryPending, screen.Mark{Kind: screen.Calm, Text: "等待传送"}, false},
	{Withheld, screen.Mark{Kind: screen.Info, Text: "暂不传送"}, false},
}

// mostOpen bounds the documents to correct that a page lists.
const mostOpen = 200

// lookers see to what did not arrive.
var lookers = []care.Role{care.Operator, care.Scheduler, care.Supervisor, care.CountyDoctor}

// waits counts what did not arrive, for those who may send it again.
func waits(l *care.Look) ([]care.Count, error) {
	out := care.Count{Label: "未送达消息", Icon: "send", Path: "/delivery"}
	if !mayRetry(l.Actor.Role) || l.Site() != protocol.County {
		return nil, nil
	}
	all, err := systems(l)
	if err != nil {
		return nil, err
	}
	for n := range open {
		for _, to := range all {
			if !open[n].again {
				continue // it is on its way
			}
			found, err := care.Tally(l, inState(to.name, open[n].state))
			if err != nil {
				return nil, err
			}
			out.Count += found
		}
	}
	return []care.Count{out}, nil
}

func undelivered() care.View {
	return care.Show(care.View{
		Name: "delivery.open", Purpose: care.ForOperations, Roles: lookers,
	}, func(l *care.Look, in list.Query) (OpenPage, error) {
		stopped, err := stoppedNow(l)
		if err != nil {
			return OpenPage{}, err
		}
		page := OpenPage{Stopped: stopped}
		if page.Failing, err = statuses(l); err != nil {
			return OpenPage{}, err
		}
		if slices.Contains(integrators, l.Actor.Role) {
			if err := page.addIntegration(l, in, page.Failing); err != nil {
				return OpenPage{}, err
			}
		}
		page.Failing = slices.DeleteFunc(page.Failing, func(s Status) bool {
			return s.Problems == nil || slices.ContainsFunc(stopped, func(x Stopped) bool { return x.To == s.Title })
		})
		all, err := systems(l)
		if err != nil {
			return OpenPage{}, err
		}
		page.Table, err = openList(l, all).Show(l, in)
		return page, err
	})
}

func (p *OpenPage) addIntegration(l *care.Look, in list.Query, all []Status) error {
	p.Systems, p.Searched = new(statusTable(all...)), in.List != ""
	for _, show := range care.Contributions[parts.ConsoleList](l.Roster()) {
		table, err := show(l, in)
		if err != nil {
			return err
		}
		p.Others = append(p.Others, table)
	}
	return nil
}

func stoppedNow(r protocol.Reader) (out []Stopped, err error) {
	all, err := partners(r)
	for i := 0; i < len(all) && err == nil; i++ {
		err = care.MayGive(r, all[i].Name)
		if refusal, refused := protocol.AsRefusal(err); refused {
			out, err = append(out, Stopped{all[i].Title, refusal.Words}), nil
		}
	}
	return out, err
}

type openRow struct {
	care.Found[care.Delivery]
	openState
	to, site, author string
}

// findAuthor says where and by whom the record was last written. It opens no record, and names only staff.
func (d *openRow) findAuthor(l *care.Look) error {
	heads, err := l.Heads(d.Value.About)
	if errors.Is(err, protocol.ErrNotFound) {
		return nil
	}
	if err != nil {
		return err
	}
	d.site = care.SiteLabel(l, heads[0].Site)
	author, err := care.AuthorOf(l, &protocol.Head{Rev: heads[0]})
	if slices.Contains(care.Staff, author.Role) {
		d.author = care.StaffLabel(l, author.ID)
	}
	return err
}

func openList(l *care.Look, systems []system) list.List[openRow] {
	var rows []iter.Seq2[openRow, error]
	for _, s := range open {
		for _, to := range systems {
			row := func(f care.Found[care.Delivery]) (openRow, bool) {
				return openRow{Found: f, openState: s, to: to.title}, true
			}
			rows = append(rows, list.From(l, inState(to.name, s.state), row))
		}
	}
	return list.List[openRow]{
		Title: "未送达消息", Empty: "都送到了", Hint: "传送失败或未确认送达的消息列在这里", Path: "/delivery",
		Rows: list.Join(rows...), History: true,
		Fill: func(d *openRow) error { return d.findAuthor(l) },
		Columns: []list.Column[openRow]{
			{Label: "时间", Value: func(d *openRow) any { return d.Value.At }},
			{Label: "接收系统", Value: func(d *openRow) any { return list.Word(d.to) }},
			{Label: "事项", Value: func(d *openRow) any {
				return screen.Cell{Text: care.KindLabelOf(d.Value.About.Kind).Name, Note: string(d.Value.About.ID), Href: recordLink(l, d.Value.About)}
			}},
			{Label: "传送状态", Value: func(d *openRow) any { return d.mark }},
			{Label: "原因", Value: func(d *openRow) any { return list.Word(d.Value.Reason) }},
			{Label: "次数", Numeric: true, Value: func(d *openRow) any { return d.Value.Tries }},
			{Label: "站点", Under: "事项", Value: func(d *openRow) any { return list.Word(d.site) }},
			{Label: "记录人", Under: "事项", Value: func(d *openRow) any { return d.author }},
			{Label: "消息编号", Under: "事项", Value: func(d *openRow) any { return messageCell(l, &d.Value) }},
			{Label: "重发", PageOnly: true, Value: func(d *openRow) any {
				if !d.again || !mayRetry(l.Actor.Role) {
					return nil
				}
				return screen.Cell{Buttons: []screen.Button{actionButton("重新发送", "refresh-cw", Retry, "id", d.Ref.ID)}}
			}},
		},
	}
}

// messageCell links to a delivery's message in the log, for those who may read that.
func messageCell(l *care.Look, d *care.Delivery) screen.Cell {
	cell := screen.Cell{Text: d.Control}
	if page := systemPath + d.To; d.Control != "" && l.MayOpen(page) {
		cell.Href = page + "?" + url.Values{"control": {d.Control}}.Encode()
	}
	return cell
}

// recordPages are the staff pages of the records that are uploaded, less the ID.
var recordPages = map[protocol.Kind]string{
	chart.KindVisitNote: "/record/note/",
	"prescription":      "/prescription/sheet/",
	"referral":          "/referral/sheet/",
	"appointment":       "/appointment/mine/",
	"service-request":   "/order/sheet/",
}

// recordLink is empty if the viewer's role has no such page. The page itself applies the access rule.
func recordLink(l *care.Look, about protocol.Ref) string {
	if page := recordPages[about.Kind]; page != "" && l.MayOpen(page+string(about.ID)) {
		return page + string(about.ID)
	}
	return ""
}
