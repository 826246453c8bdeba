package privacy

import (
	"cmp"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
)

// SharesPage is what left in one month, the newest first.
type SharesPage struct {
	Table  screen.Table
	Before string         // the month before
	Hand   []screen.Field // of who writes down what was handed over otherwise
}

type monthInput struct {
	list.Sampled // without a Month, this one
	// What was typed into the form stays after a refusal.
	On     string `json:"on,omitempty"`
	To     string `json:"to,omitempty"`
	What   string `json:"what,omitempty"`
	People string `json:"people,omitempty"`
	Why    string `json:"why,omitempty"`
	Ground string `json:"ground,omitempty"`
}

// sharing is the ledger of what left for whom, when and why, out of what every service
// keeps of it.
func sharing(services []care.Service) care.View {
	return care.Show(care.View{Name: "privacy.shares", Roles: care.Roles(care.Supervisor, care.Auditor), Purpose: care.ForOperations, Place: care.InCounty, Personal: true, Reads: 4},
		func(l *care.Look, in monthInput) (SharesPage, error) {
			in.Month = cmp.Or(in.Month, care.Today(l).Format("2006-01"))
			month, filters, err := in.Period(protocol.Query{}, l.Now())
			if err != nil {
				return SharesPage{}, err
			}
			filters[0].Label, filters[0].Hint = "月份", "如 2030-01"
			out := SharesPage{Before: "/privacy/shares?month=" + month.From.AddDate(0, -1, 0).Format("2006-01")}
			out.Table, err = list.List[care.Share]{
				Title:   "共享明细",
				Empty:   "这个月没有",
				Hint:    "送到医院、短信公司的，打印和存成文件的，都会列在这里",
				Path:    "/privacy/shares",
				History: true,
				Filters: filters,
				Columns: shareColumns(l),
				Rows:    eachShare(l, services, month.From),
				Person:  func(s *care.Share) care.ID { return s.Person },
			}.Show(l, in.Query)
			if l.Actor.Role == care.Supervisor {
				out.Hand = handFields(&in)
			}
			return out, err
		})
}

func shareColumns(r protocol.Reader) []list.Column[care.Share] {
	purpose := func(s *care.Share) any {
		return screen.Cell{Text: PurposeName(s.Purpose), Note: s.Why, NoteRecorded: true}
	}
	return []list.Column[care.Share]{
		{Label: "时间", Value: func(s *care.Share) any { return s.At }},
		{Label: "接收方", Value: func(s *care.Share) any { return list.Word(s.To) }},
		{Label: "内容", Value: func(s *care.Share) any { return list.Word(s.What) }},
		{Label: "居民编号", Value: func(s *care.Share) any { return string(s.Person) }},
		{Label: "几人", Numeric: true, Value: func(s *care.Share) any { return max(s.People, 1) }},
		{Label: "用来做什么", Value: purpose},
		{Label: "经手人", Value: func(s *care.Share) any { return list.Word(care.StaffLabel(r, s.By)) }},
	}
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
