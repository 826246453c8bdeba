package delivery

import (
	"cmp"
	"maps"
	"net/url"
	"slices"
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/disclosure"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/screen"
)

// A page of totals ends after maxTotalDays, or with the day on which it reaches maxCompared documents.
const (
	maxTotalDays = 31
	maxCompared  = 10_000
)

// The columns of the totals. Each document is in recorded, and in one of those from delivered to notConfigured.
const (
	recorded      = "已记录||totals"
	delivered     = "已送达||totals"
	outstanding   = "未送达||totals"
	notConfigured = "未配置||totals"
)

const noConsent = "未同意||totals"

var withheldColumns = map[parts.Withholding]string{
	parts.WithheldProtected:     "特别保护||totals",
	parts.WithheldCancelled:     "已作废||totals",
	parts.WithheldUnreviewed:    "未审核||totals",
	withheldMerged:              outstanding,
	disclosure.Misfiled:         outstanding,
	disclosure.Unsigned:         "未签名||totals",
	disclosure.ConsentWithdrawn: noConsent,
	disclosure.ConsentMissing:   noConsent,
	disclosure.Erased:           noConsent,
}

var totalColumns = []string{
	recorded, delivered, outstanding, withheldColumns[disclosure.Unsigned], noConsent, withheldColumns[parts.WithheldProtected],
	withheldColumns[parts.WithheldCancelled], withheldColumns[parts.WithheldUnreviewed], notConfigured,
}

type totalsQuery struct {
	list.Query
	From  string `json:"from,omitempty"`
	Until string `json:"until,omitempty"`

	Requested bool `json:"requested,omitzero"` // 发送更正 leads back here

	// With these the page lists the documents behind one count.
	System care.ID `json:"system,omitempty"`
	State  string  `json:"state,omitempty"` // a key of listedStates
}

// TotalsPage has the control totals of a period, and previews its corrections.
type TotalsPage struct {
	From, Until         screen.Field
	Requested           *screen.Notice
	Back                string // from the documents to the totals
	Totals, Corrections screen.Table
	Send                screen.Table // one row for each system that holds wrong versions or lacks documents
	Next                string       // the rest of the period, if this page ends before it

	query     totalsQuery
	days      []dayTotal
	documents []documentRow
}

// receiver is a system that is sent documents, with its counts.
type receiver struct {
	system
	classes []string
	today   map[string]int // by column
	backlog bool           // its queue has items, which have no receipts yet
	wrong   int
	unsent  int
}

func showTotals(l *care.Look, in totalsQuery) (page TotalsPage, err error) {
	today := care.Today(l).Format(time.DateOnly)
	asked := Correction{From: cmp.Or(in.From, today), Until: cmp.Or(in.Until, today)}
	page = newTotalsPage(&asked)
	page.query = in
	if in.Requested {
		page.Requested = &screen.Notice{Kind: screen.Good, Title: "已提交更正，正在核对并发送。稍后刷新本页查看结果。"}
	}
	day, end, err := asked.Period()
	if refusal, refused := protocol.AsRefusal(err); refused {
		page.Until.Error = refusal.Words
		return page.withList(l)
	}
	receivers, err := documentReceivers(l)
	if err != nil {
		return page, err
	}
	if len(receivers) == 0 {
		return page.withList(l)
	}
	for days, compared := 0, 0; day.Before(end) && days < maxTotalDays && compared < maxCompared; days++ {
		n, err := page.addDay(l, receivers, day)
		if err != nil {
			return page, err
		}
		compared, day = compared+n, day.AddDate(0, 0, 1)
	}
	if day.Before(end) {
		page.Next = totalsURL(day.Format(time.DateOnly), asked.Until)
	}
	page.offerCorrections(receivers, asked.From, day.AddDate(0, 0, -1).Format(time.DateOnly))
	return page.withList(l)
}

func documentReceivers(l *care.Look) (out []*receiver, _ error) {
	joined, err := care.ReadOrNone(l, JoinedKind, joinedRef.ID)
	if err != nil {
		return nil, err
	}
	queues, err := currentQueues(l)
	if err != nil {
		return nil, err
	}
	for _, s := range joined.systems() {
		if classes := joined.Documents[s.name]; len(classes) > 0 {
			backlog := slices.ContainsFunc(queues, func(q Queue) bool { return q.System == s.name && q.Waiting > 0 })
			out = append(out, &receiver{system: s, classes: classes, backlog: backlog, today: map[string]int{}})
		}
	}
	return out, nil
}

func totalsURL(from, until string) string {
	return totalsPath + "?" + url.Values{"from": {from}, "until": {until}}.Encode()
}

func newTotalsPage(asked *Correction) TotalsPage {
	return TotalsPage{
		From:  screen.Field{Name: "from", Label: "开始日期", Type: "date", Width: 12, Value: asked.From},
		Until: screen.Field{Name: "until", Label: "结束日期", Type: "date", Width: 12, Value: asked.Until},
		Send: screen.Table{Caption: "发送更正", Columns: []screen.Column{
			{Label: "接收系统"}, {Label: "开始日期"}, {Label: "结束日期"}, {Label: "待更正", Numeric: true},
			{Label: "尚未发送||totals", Numeric: true}, {Label: "发送更正", Hidden: true},
		}},
		Corrections: screen.Table{Caption: "待更正的文档", Columns: []screen.Column{
			{Label: "日期"}, {Label: "接收系统"}, {Label: "事项"}, {Label: "更正方式"},
		}},
	}
}

// addDay adds a row for each receiver that has documents, and returns the number of the day's documents.
func (p *TotalsPage) addDay(l *care.Look, receivers []*receiver, day time.Time) (n int, err error) {
	date := day.Format(time.DateOnly)
	n, err = compareDocuments(l, receivers, day, day.AddDate(0, 0, 1), func(kind protocol.Kind, o *outcome) {
		p.addOutcome(o, receivers[o.receiver], kind, date, l.Now())
	})
	if err != nil {
		return n, err
	}
	for _, to := range receivers {
		if to.today[recorded] > 0 {
			p.days = append(p.days, dayTotal{date, to.system, maps.Clone(to.today)})
		}
		clear(to.today)
	}
	return n, nil
}

func (p *TotalsPage) addOutcome(o *outcome, to *receiver, kind protocol.Kind, date string, now time.Time) {
	to.today[recorded]++
	to.today[o.column]++
	if o.column == notConfigured {
		return
	}
	p.listDocument(documentRow{date: date, kind: kind, set: o.setShown}, to, o.column)
	if receiptsKept(o.unsentSince, now) && !to.backlog {
		to.unsent++
	}
	if o.correction != nil {
		to.wrong++
		p.listCorrection(date, to.title, o.correction)
	}
}

func (p *TotalsPage) listCorrection(date, to string, c *dueCorrection) {
	if len(p.Corrections.Rows) == mostOpen {
		p.Corrections.Capped = true
		return
	}
	how := "替换||correction"
	if c.withdrawal {
		how = "撤回||correction"
	}
	p.Corrections.Rows = append(p.Corrections.Rows, screen.Row{Cells: []screen.Cell{
		{Text: date}, {Text: to}, {Text: care.KindLabelOf(c.kind).Name, Note: c.set}, {Text: how},
	}})
}

func (p *TotalsPage) offerCorrections(receivers []*receiver, from, until string) {
	for _, to := range receivers {
		if to.wrong == 0 && to.unsent == 0 {
			continue
		}
		send := actionButton("发送更正", "send", correct, "system", to.name)
		send.Fields = append(send.Fields, screen.Hidden{Name: "from", Value: from}, screen.Hidden{Name: "until", Value: until},
			screen.Hidden{Name: "next", Value: totalsURL(from, until) + "&requested=true"})
		p.Send.Rows = append(p.Send.Rows, screen.Row{Cells: []screen.Cell{
			{Text: to.title}, {Text: from}, {Text: until}, {Text: strconv.Itoa(to.wrong)},
			{Text: strconv.Itoa(to.unsent)}, {Buttons: []screen.Button{send}},
		}})
	}
}
