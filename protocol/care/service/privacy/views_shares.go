package privacy

import (
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// SharesPage is what left in one month, the newest first.
type SharesPage struct {
	Table  screen.Table
	Before string         // the month before
	Hand   []screen.Field // of who writes down what was handed over otherwise
}

type monthInput struct {
	Month string `json:"month,omitempty"` // yyyy-mm; empty: this one
	Page  int    `json:"page,omitzero"`
	// What was typed into the form stays after a refusal.
	On     string `json:"on,omitempty"`
	To     string `json:"to,omitempty"`
	What   string `json:"what,omitempty"`
	People string `json:"people,omitempty"`
	Why    string `json:"why,omitempty"`
	Ground string `json:"ground,omitempty"`
}

const sharesShown = 50

// sharing is the ledger of what left for whom, when and why, out of what every service
// keeps of it.
func sharing(services []care.Service) care.View {
	return care.Show(care.View{Name: "privacy.shares", Roles: care.Roles(care.Supervisor, care.Auditor), Purpose: care.ForOperations, Place: care.InCounty, Personal: true, Reads: 4},
		func(l *care.Look, in monthInput) (SharesPage, error) {
			from, err := time.ParseInLocation("2006-01", in.Month, care.Zone)
			if err != nil {
				now := l.Now().In(care.Zone)
				from = time.Date(now.Year(), now.Month(), 1, 0, 0, 0, 0, care.Zone)
			}
			found, err := newestShares(l, services, from, screen.ItemsThrough(sharesShown, in.Page))
			if err != nil {
				return SharesPage{}, err
			}
			month := func(t time.Time) string { return "/privacy/shares?month=" + t.Format("2006-01") }
			shown, pager := screen.Window(found.shares, sharesShown, in.Page, func(n int) string { return month(from) + "&page=" + count(n) })
			pager.Uncounted = found.more
			out := SharesPage{Before: month(from.AddDate(0, -1, 0)), Table: screen.Table{Caption: "共享明细", Pager: pager,
				Columns: []screen.Column{{Label: "时间"}, {Label: "接收方"}, {Label: "内容"}, {Label: "居民编号"}, {Label: "几人", Numeric: true}, {Label: "用来做什么"}, {Label: "经手人"}},
				Empty:   &screen.Empty{Icon: "circle-check", Title: "这个月没有", Text: "送到医院、短信公司的，打印和存成文件的，都会列在这里"}}}
			l.Saw("", len(shown))
			for _, s := range shown {
				out.Table.Rows = append(out.Table.Rows, screen.Row{Cells: []screen.Cell{{Text: s.At.In(care.Zone).Format("2006-01-02 15:04")}, {Text: s.To}, {Text: s.What},
					{Text: string(s.Person)}, {Text: count(max(s.People, 1))}, {Text: PurposeName(s.Purpose), Note: s.Why, NoteRecorded: true}, {Text: care.StaffLabel(l, s.By)}}})
			}
			if l.Actor.Role == care.Supervisor {
				out.Hand = handFields(&in)
			}
			return out, nil
		})
}

func handFields(in *monthInput) []screen.Field {
	by := screen.Field{Name: "ground", Label: "法律依据", Type: "select", Value: in.Ground}
	for _, g := range groundNames {
		by.Options = append(by.Options, screen.Option{Value: string(g.ground), Label: g.name})
	}
	return []screen.Field{{Name: "on", Label: "提供日期", Type: "date", Value: in.On}, {Name: "to", Label: "接收方", Hint: "例如：法院、保险公司", MaxLength: mostLine, Value: in.To},
		{Name: "what", Label: "提供内容", Hint: "不写姓名和号码", MaxLength: mostLine, Value: in.What}, {Name: "people", Label: "涉及人数", Type: "number", Width: 8, Value: in.People},
		{Name: "why", Label: "用来做什么", MaxLength: mostLine, Value: in.Why}, by}
}
