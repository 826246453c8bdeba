package payment

import (
	"cmp"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
)

const statementsPath = "/payment/statements"

// ReconciliationPage has the open differences above the providers' statements, or else the resolved differences.
type ReconciliationPage struct {
	Resolved bool
	Tables   Tables
	Day      *screen.Field // to reconcile again
}

// reconciliationPage leaves out the statements, which are the whole county's, for a township's finance staff.
func reconciliationPage(l *care.Look, in list.Query) (p ReconciliationPage, err error) {
	open := differenceList(l, differenceOpen, "待处理的差异", "没有待处理的差异")
	switch p.Resolved = in.List == differenceDone; {
	case p.Resolved:
		p.Tables, err = list.ShowAll(l, in, differenceList(l, differenceDone, "最近处理的差异", "暂无已处理的差异").Show)
	case care.ActsForCounty(l):
		p.Day = &screen.Field{Name: "day", Label: "账单日", Hint: "每天自动对账；要重对某一天，请填日期", Type: "date", Width: 12}
		p.Tables, err = list.ShowAll(l, in, open.Show, statementList(l).Show)
	default:
		p.Tables, err = list.ShowAll(l, in, open.Show)
	}
	return p, err
}

func statementList(l *care.Look) list.List[care.Found[Statement]] {
	type row = care.Found[Statement]
	return list.List[row]{
		Title: "每日对账", Empty: "暂无对账结果，渠道账单次日才有", Path: statementsPath, History: true,
		Rows: care.Each(l, StatementKind, AllStatements.NewestFirst()),
		Columns: []list.Column[row]{
			{Label: "账单日", Value: func(s *row) any { return s.Value.Day }},
			{Label: "支付方式", Value: func(s *row) any { return list.Word(methodNames[s.Value.Method]) }},
			{Label: "本方收款（元）", Total: true, Value: func(s *row) any { return s.Value.Books.In }},
			{Label: "渠道收款（元）", Total: true, Value: func(s *row) any { return s.Value.Bill.In }},
			{Label: "本方退款（元）", Total: true, Value: func(s *row) any { return s.Value.Books.Out }},
			{Label: "渠道退款（元）", Total: true, Value: func(s *row) any { return s.Value.Bill.Out }},
			{Label: "状态", Value: func(s *row) any {
				c := screen.Cell{Mark: balanceMark(s.Value.Differences == 0)}
				if s.Value.Again {
					c.Mark = &screen.Mark{Kind: screen.Calm, Text: "等渠道账单"}
				} else if !s.Value.Final {
					c.Note = "当天未结束"
				}
				return c
			}},
		},
	}
}

func differencesIn(state string) protocol.Query {
	q := DifferencesByState.Where(state)
	q.Latest = state == differenceDone
	return q
}

func differenceList(l *care.Look, state, title, empty string) list.List[care.Found[Difference]] {
	type row = care.Found[Difference]
	return list.List[row]{
		Name: state, Title: title, Empty: empty, Path: statementsPath, History: true,
		Rows: care.Each(l, DifferenceKind, differencesIn(state)),
		Columns: []list.Column[row]{
			{Label: "差异类型", Value: func(f *row) any {
				return screen.Cell{Text: differenceTexts[f.Value.Type].Title, Href: "/payment/differences/" + string(f.Ref.ID)}
			}},
			{Label: "账单日", Value: func(f *row) any { return f.Value.Day }},
			{Label: "支付方式", Value: func(f *row) any { return list.Word(methodNames[f.Value.Method]) }},
			{Label: "商户单号", Value: func(f *row) any { return f.Value.Number }},
			{Label: "账面（元）", Total: true, Value: func(f *row) any { return f.Value.Ours }},
			{Label: "核对数（元）", Total: true, Value: func(f *row) any { return f.Value.Theirs }},
		},
	}
}

// DifferencePage is one difference with the form that resolves it.
type DifferencePage struct {
	ID      care.ID
	Advice  screen.Notice
	Summary screen.Summary
	Entries screen.Table
	Note    screen.Field
	Buttons []screen.Button // none once it is resolved
}

type differenceInput struct {
	Difference care.ID `json:"difference"`
}

func differingEntries(entries []DifferingEntry) screen.Table {
	t := table("不一致的结算明细", "", "医保结算号", "医保就诊号和报文号", "对方说明", "商户单号")
	for _, e := range entries {
		cells := addRow(&t, e.Settlement, e.Visit, strings.TrimSpace(e.Result+" "+e.Memo), string(e.Payment))
		cells[2].Recorded = true
		if cells[1].Note = e.Message; e.Payment != "" {
			cells[3].Href = "/payment/orders?number=" + string(e.Payment)
		}
	}
	return t
}

func (b Books) differencePage(l *care.Look, in differenceInput) (DifferencePage, error) {
	f, err := find(l, DifferenceKind, in.Difference)
	if err != nil {
		return DifferencePage{}, err
	}
	if err := b.withholdInsurerText(l, &f); err != nil {
		return DifferencePage{}, err
	}
	p := DifferencePage{
		ID: in.Difference, Advice: differenceTexts[f.Type],
		Note: screen.Field{Name: "note", Label: "核实和处理情况", Type: "textarea", MaxLength: maxNote},
	}
	add := func(key, value string) {
		if value != "" {
			p.Summary.Rows = append(p.Summary.Rows, screen.SummaryRow{Key: key, Value: value})
		}
	}
	add("账单日", f.Day)
	add("支付方式", methodNames[f.Method])
	add("商户单号", string(f.Number))
	add("账面（元）", yuan(f.Ours))
	add("核对数（元）", yuan(f.Theirs))
	add("对方说明", f.Detail)
	p.Entries = differingEntries(f.Entries)
	if p.Advice.Kind = screen.Warn; f.Order != "" {
		p.Advice.Action = &screen.Button{Label: "看缴费记录", Href: billing.OrderPath(f.Order)}
	}
	switch {
	case f.State == differenceDone:
		p.Advice.Kind, p.Advice.Text = screen.Good, "这条差异已经处理过了"
		add("时间", screen.Stamp(f.Resolved))
		if add(p.Note.Label, cmp.Or(f.Note, "自动核销")); f.Note != "" {
			add("财务人员", cashierName(l, protocol.County, f.By))
		}
	case f.Type == RefundFailed:
		p.Buttons = []screen.Button{{Label: "重新退款", Name: "retry", Value: "true", Look: screen.Primary}, {Label: "财务已另行退还"}}
	case f.Type == UploadFailed:
		p.Buttons = []screen.Button{{Label: "重新上传", Name: "retry", Value: "true", Look: screen.Primary}, {Label: "医保平台已有这条记录"}}
	case f.Type == WrongInsured:
		p.Buttons = []screen.Button{{Label: "撤销这笔医保结算", Name: "retry", Value: "true", Look: screen.Primary}, {Label: "参保人无误，保留结算"}}
	case f.Type == wrongDiagnosis:
		p.Buttons = []screen.Button{{Label: "撤销这笔医保结算", Name: "retry", Value: "true", Look: screen.Primary}, {Label: "不影响报销，保留结算"}}
	case f.Type == Underpaid:
		p.Buttons = []screen.Button{{Label: "核销欠款，不再收取", Look: screen.Danger}}
	case f.Type == InDoubt:
		p.Buttons = []screen.Button{{Label: "医保平台已没有这笔结算", Look: screen.Primary}}
	default:
		p.Buttons = []screen.Button{{Label: "核销这条差异", Look: screen.Primary}}
	}
	return p, err
}
