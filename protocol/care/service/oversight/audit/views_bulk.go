package audit

import (
	"slices"
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
)

// BulkPage is who asked to see many people, and what was said to it.
type BulkPage struct {
	Most  int
	Table screen.Table
	Ask   []screen.Field // of who may need to
	Open  []BulkRow      // for who decides
	Limit *screen.Field  // of a security officer
}

// BulkRow is one request with the form for it.
type BulkRow struct {
	ID        care.ID
	Name, Why string
	Most      int
	Until     string
	Granted   screen.Choices
	Note      screen.Field
}

type bulkInput struct {
	list.Query
	Why   string `json:"why,omitempty"`
	Most  string `json:"most,omitempty"`
	Until string `json:"until,omitempty"`
	Note  string `json:"note,omitempty"`
}

var bulkMarks = map[care.BulkState]screen.Mark{
	care.BulkAsked: {Kind: screen.Calm, Text: "待审批"}, care.BulkApproved: {Kind: screen.Good, Text: "已批准"},
	care.BulkRefused: {Kind: screen.Bad, Text: "没有同意"}, care.BulkLapsed: {Kind: screen.Info, Text: "没有人决定，已过期"},
}

// bulkPage: who decides or audits sees all requests, everybody else their own.
func bulkPage() care.View {
	return care.Show(care.View{Name: "audit.bulk", Roles: care.Roles(care.Askers, care.Security, care.Auditor), Purpose: care.ForOperations}, func(l *care.Look, in bulkInput) (BulkPage, error) {
		var page BulkPage
		var err error
		if page.Most, err = care.BulkMost(l); err != nil {
			return page, err
		}
		if err := page.addRequests(l, in.Query); err != nil {
			return page, err
		}
		if slices.Contains(care.Askers, l.Actor.Role) {
			page.Ask = []screen.Field{{Name: "why", Label: "要做什么，为什么要看这么多人", Type: "textarea", MaxLength: 300, Value: in.Why},
				{Name: "most", Label: "每日调阅上限", Type: "number", Width: 8, Value: in.Most}, {Name: "until", Label: "截止日期", Type: "date", Value: in.Until}}
		}
		if l.Actor.Role == care.Security && l.Site() == protocol.County {
			page.Limit = &screen.Field{Name: "most", Apart: "-limit", Label: "审批阈值（人）", Type: "number", Width: 8, Value: strconv.Itoa(page.Most)}
		}
		return page, nil
	})
}

// decides: a supervisor's request is a security officer's to decide.
func decides(who, asker care.Role) bool {
	return who == care.Security || who == care.Supervisor && asker != care.Supervisor
}

func lastDay(until time.Time) string {
	return until.Add(-time.Second).In(care.Zone).Format(time.DateOnly)
}

func (page *BulkPage) addRequests(l *care.Look, in list.Query) error {
	all, err := care.All(l, care.BulkKind, care.AllBulks.NewestFirst())
	if err != nil {
		return err
	}
	readsAll := slices.Contains(readers, l.Actor.Role)
	all = slices.DeleteFunc(all, func(f care.Found[care.Bulk]) bool { return !readsAll && f.Value.By != l.Actor.ID })
	for i := range all {
		b := &all[i].Value
		if b.State == care.BulkAsked && b.By != l.Actor.ID && l.Site() == protocol.County && decides(l.Actor.Role, b.Role) {
			page.Open = append(page.Open, bulkForm(all[i].Ref.ID, b, care.StaffLabel(l, b.By)))
		}
	}
	row := func(f care.Found[care.Bulk]) (list.Values, error) {
		return bulkCells(l, &f.Value, care.StaffLabel(l, f.Value.By), l.Now()), nil
	}
	page.Table, err = list.List[list.Values]{
		Title: "批量调阅申请",
		Empty: "暂无申请",
		Path:  "/audit/bulk",
		Columns: list.Headed([]screen.Column{
			{Label: "时间"}, {Label: "操作人"}, {Label: "用途"}, {Label: "人数上限", Numeric: true},
			{Label: "截止日期"}, {Label: "结果"},
		}),
		Rows: list.Mapped(list.Of(all), row),
	}.Show(l, in)
	return err
}

func bulkCells(l *care.Look, b *care.Bulk, name string, now time.Time) list.Values {
	mark, note := bulkMarks[b.State], b.Note
	if b.State == care.BulkApproved && !b.Until.After(now) {
		mark = screen.Mark{Kind: screen.Info, Text: "已到期"}
	}
	if b.Approver != "" {
		note = string(b.Approver) + " " + note
	}
	return list.Row("", []screen.Cell{
		{Text: b.At.In(care.Zone).Format("2006-01-02 15:04")}, {Text: name, Note: care.SiteLabel(l, b.Site)},
		{Text: b.Why, Recorded: true}, {Text: strconv.Itoa(b.Most)}, {Text: lastDay(b.Until)}, {Mark: &mark, Note: note},
	})
}

func bulkForm(id care.ID, b *care.Bulk, name string) BulkRow {
	return BulkRow{ID: id, Name: name, Why: b.Why, Most: b.Most, Until: lastDay(b.Until),
		Granted: screen.Choices{Name: "granted", Apart: "-" + string(id), Legend: "审批意见", Options: []screen.Option{{Value: "true", Label: "批准"}, {Value: "false", Label: "不批准"}}},
		Note:    screen.Field{Name: "note", Apart: "-" + string(id), Label: "说明", Hint: "不批准时要写原因", MaxLength: 300, Optional: true}}
}
