package delivery

import (
	"cmp"
	"net/url"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
)

const pageSize = 50

var outcomeMarks = map[Outcome]*screen.Mark{
	Succeeded: {Kind: screen.Good, Text: "成功||message"},
	Failed:    {Kind: screen.Bad, Text: "失败||message"},
	Ignored:   {Kind: screen.Calm, Text: "按映射忽略"},
	Refused:   {Kind: screen.Warn, Text: "已拒收||message"},
	Replaying: {Kind: screen.Calm, Text: "正在重放"},
	Dismissed: {Kind: screen.Calm, Text: "已放弃重放"},
}

var directions = map[Direction]string{Inbound: "接收||message", Outbound: "发出||message"}

type logFilter struct {
	name, label string
	index       protocol.Query
	values      []string
}

var logFilters = []logFilter{
	{"all", "全部消息", MessagesByDirection, []string{string(Inbound), string(Outbound)}},
	{"in", directions[Inbound], MessagesByDirection, []string{string(Inbound)}},
	{"out", directions[Outbound], MessagesByDirection, []string{string(Outbound)}},
	{"errors", "出错的消息", MessagesByOutcome, []string{string(Failed), string(Refused), string(Dismissed)}},
	{"refused", "待重放", MessagesByOutcome, []string{string(Refused), string(Replaying)}},
}

// newest merges one page of the messages that have any of the values in an index. next is as care.List's.
func newest(r protocol.Reader, in LogQuery, size int, index protocol.Query, values ...string) (
	all []care.Found[Message], next string, err error) {
	for _, v := range values {
		q := index.Where(string(in.System), v).Before(in.Before).NewestFirst()
		found, _, err := care.List(r, MessageKind, q, size+1, in.After) // the extra record shows whether more follow
		if err != nil {
			return nil, "", err
		}
		all = append(all, found...)
	}
	sorting.SortFunc(all, func(a, b care.Found[Message]) int {
		return cmp.Or(b.Indexed.Compare(a.Indexed), cmp.Compare(b.Ref.ID, a.Ref.ID))
	})
	if len(all) > size {
		all, next = all[:size], care.PageAfter(&all[size-1].Record)
	}
	return all, next, nil
}

// LogQuery selects a page of one system's messages.
type LogQuery struct {
	System  care.ID   `json:"system"`
	Show    string    `json:"show,omitempty"`
	Control string    `json:"control,omitempty"` // overrides Show
	Before  time.Time `json:"before,omitzero"`
	After   string    `json:"after,omitempty"`
}

// SystemPage is one system's status and messages.
type SystemPage struct {
	Status            Status
	Summary, Messages screen.Table
	Show, Control     screen.Field
	Actions           []screen.Button
	Older             string
}

func findStatus(l *care.Look, id care.ID) (Status, error) {
	all, err := statuses(l)
	if i := slices.IndexFunc(all, func(s Status) bool { return s.System == id }); i >= 0 {
		return all[i], nil
	}
	return Status{}, cmp.Or[error](err, protocol.Refuse("no-system", "没有这个外部系统").Offer(consolePath))
}

func actionButton(label, icon string, action protocol.ActionName, field string, id care.ID) screen.Button {
	return screen.Button{
		Label: label, Icon: icon, Action: "/do/" + string(action), Fields: []screen.Hidden{{Name: field, Value: string(id)}},
	}
}

func showSystem(l *care.Look, in LogQuery) (page SystemPage, err error) {
	if page.Status, err = findStatus(l, in.System); err != nil {
		return page, err
	}
	page.Summary = statusTable(page.Status)
	if page.Status.Refused > 0 {
		page.Actions = append(page.Actions, actionButton("批量重放", "refresh-cw", ReplayAll, "system", in.System))
	}
	if page.Status.Parked > 0 {
		page.Actions = append(page.Actions, actionButton("批量重发", "send", RetryAll, "system", in.System))
	}
	filter := logFilters[max(0, slices.IndexFunc(logFilters, func(f logFilter) bool { return f.name == in.Show }))]
	page.Show = screen.Field{Name: "show", Label: "消息范围", Type: "select", Value: filter.name}
	for _, f := range logFilters {
		page.Show.Options = append(page.Show.Options, screen.Option{Value: f.name, Label: f.label, Checked: f.name == filter.name})
	}
	page.Control = screen.Field{Name: "control", Label: "消息编号", Value: strings.TrimSpace(in.Control), MaxLength: 64, Optional: true}
	if page.Control.Value != "" {
		filter.index, filter.values = MessagesByControl, []string{page.Control.Value}
	}
	found, next, err := newest(l, in, pageSize, filter.index, filter.values...)
	if next != "" {
		query := url.Values{"show": {filter.name}, "control": {in.Control}, "after": {next}}
		page.Older = systemPath + string(in.System) + "?" + query.Encode()
	}
	page.Messages = messageTable(found)
	return page, err
}

func messageTable(found []care.Found[Message]) screen.Table {
	t := screen.Table{
		Caption: "消息日志",
		Empty:   &screen.Empty{Title: "没有符合条件的消息"},
		Columns: []screen.Column{
			{Label: "时间"}, {Label: "收发方向"}, {Label: "消息类型"}, {Label: "消息编号"}, {Label: "处理结果||message"}, {Label: "原因"},
		},
	}
	for _, f := range found {
		m := &f.Value
		t.Rows = append(t.Rows, screen.Row{Cells: []screen.Cell{
			{Text: stamp(m.At), Href: messagePath + string(f.Ref.ID)}, {Text: directions[m.Direction]},
			{Text: m.Type, Note: care.KindLabelOf(m.Matter).Name}, {Text: m.ControlID}, {Mark: outcomeMarks[m.Outcome]}, {Text: m.Reason},
		}})
	}
	return t
}
