package order

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// Office is a staff page of links, tables and forms.
type Office struct {
	Notice  *screen.Notice
	Facts   screen.Summary
	Buttons []screen.Button
	Tables  []screen.Table
	Forms   []Form
	Below   []screen.Table // after the forms
}

// Form posts its fields with those of Submit.
type Form struct {
	Fields  []screen.Field
	Choices []screen.Choices
	Submit  screen.Button
}

func table(caption, empty string, columns ...string) screen.Table {
	t := screen.Table{Caption: caption, Empty: &screen.Empty{Icon: "flask-conical", Title: empty}}
	for _, label := range columns {
		t.Columns = append(t.Columns, screen.Column{Label: label})
	}
	return t
}

func orderTable(l *care.Look, caption string, all []care.Found[ServiceRequest]) (screen.Table, error) {
	t := table(caption, "没有检查申请", "检查项目", "居民", "预约时间", "申请单号", "状态")
	for _, f := range all {
		s := &f.Value
		patient, err := care.ReadOrNone[care.Person](l, care.ResidentRef(s.Person))
		if err := cmp.Or(err, s.showWithdrawal(l)); err != nil {
			return t, err
		}
		mark := s.Mark()
		t.Rows = append(t.Rows, screen.Row{Cells: []screen.Cell{
			{Text: cmp.Or(l.Listable(s.Name), "检查申请"), Href: s.path()}, {Text: patient.Name}, {Text: screen.Stamp(s.Start)},
			{Text: s.Number}, {Mark: &mark},
		}})
	}
	return t, nil
}

type workInput struct {
	Status Status `json:"status,omitempty"` // empty: unsigned
	Page   int    `json:"page,omitzero"`
}

const workRows = 25

var workTabs = coded("", "待审签", string(Active), "待执行", string(Cancelling), "正在取消",
	string(Collected), "已检查，等报告", string(Completed), "医院已出报告")

func workList(l *care.Look, in workInput) (p Office, err error) {
	me, err := staffMember(l, l.Actor.ID)
	if err := cmp.Or(err, needCode("status", workTabs, string(in.Status))); err != nil {
		return p, err
	}
	index, match := "org", []string{string(me.Organisation), string(in.Status)}
	if in.Status == "" {
		index, match = "unsigned", []string{"true", string(me.Organisation)}
	}
	all, pager, readErr := workPage(l, protocol.Query{Kind: KindRequest, Index: index, Match: match, Latest: true}, in.Status, in.Page)
	for _, f := range all {
		l.Listed(f.Value.Person)
	}
	for _, tab := range workTabs {
		b := screen.Button{Label: tab.Label, Href: workPath + "?status=" + tab.Code}
		if tab.Code == string(in.Status) {
			b.Look = screen.Primary
		}
		p.Buttons = append(p.Buttons, b)
	}
	t, err := orderTable(l, care.CodedLabel(workTabs, string(in.Status)), all)
	t.Pager = pager
	p.Tables = []screen.Table{t}
	return p, cmp.Or(readErr, err)
}

// workPage reads open orders whole, to sort them, and finished ones only as far as the page reaches.
func workPage(l *care.Look, q protocol.Query, status Status, page int) ([]care.Found[ServiceRequest], screen.Pager, error) {
	href := func(n int) string { return fmt.Sprintf("%s?status=%s&page=%d", workPath, status, n) }
	if status == Completed {
		all, _, err := care.First[ServiceRequest](l, q, screen.ItemsThrough(workRows, page)) // the pager leads on
		all, pager := screen.WindowOfPrefix(all, workRows, page, href)
		return all, pager, err
	}
	all, err := care.All[ServiceRequest](l, q)
	first := map[Status]int{InReview: -1}
	slices.SortStableFunc(all, func(a, b care.Found[ServiceRequest]) int {
		return cmp.Or(first[a.Value.Status]-first[b.Value.Status], a.Value.Start.Compare(b.Value.Start))
	})
	all, pager := screen.Window(all, workRows, page, href)
	return all, pager, err
}

type personInput struct {
	care.AboutPerson
	Decision care.ID `json:"decision,omitempty"`
}

// personPage lists a patient's orders, and what the viewer can order or why they cannot.
func personPage(l *care.Look, in personInput) (p Office, err error) {
	own, readErr := ordersOf(l, in.Person)
	l.Saw(in.Person, max(len(own), 1))
	t, err := orderTable(l, "检查申请", own)
	if len(own) > 0 {
		p.Tables = []screen.Table{t}
	}
	if err := cmp.Or(readErr, err); err != nil {
		return p, err
	}
	err = mayOrder(l, l.Roster(), l.Actor, in.Person)
	if no, refused := protocol.AsRefusal(err); refused {
		p.Notice, p.Tables = &screen.Notice{Kind: screen.Info, Text: no.Words}, []screen.Table{t}
		return p, nil
	} else if err != nil {
		return p, err
	}
	err = p.addOfferings(l, in)
	return p, err
}

// addOfferings gives the tests that one visit can do a form with a box for each. The others have a button each.
func (p *Office) addOfferings(l *care.Look, in personInput) error {
	places, err := hospitals(l)
	if err != nil {
		return err
	}
	all, err := offerings(l)
	if err != nil {
		return err
	}
	alone := table("可申请的项目", "暂无项目", "检查项目", "医院", "金额（元）", "操作")
	for _, tests := range bySlot(all) {
		first := &tests[0]
		hospital := care.CodedLabel(places, string(first.Org))
		if len(tests) > 1 {
			p.Forms = append(p.Forms, requisitionForm(tests, hospital, in))
			continue
		}
		alone.Rows = append(alone.Rows, screen.Row{Cells: []screen.Cell{
			{Text: first.Name}, {Text: hospital}, {Text: first.Fen.Yuan()},
			{Buttons: []screen.Button{startButton("开检查单", in.Person, in.Decision, *first)}},
		}})
	}
	if len(alone.Rows) > 0 || len(p.Forms) == 0 {
		p.Below = []screen.Table{alone}
	}
	return nil
}

// bySlot groups the offered tests that can share a requisition.
func bySlot(all []care.Found[Offering]) (groups [][]Test) {
	for i := range all {
		o := &all[i].Value
		if o.Stopped {
			continue
		}
		at := slices.IndexFunc(groups, func(g []Test) bool { return g[0].sharesSlot(&o.Test) })
		if at < 0 {
			at, groups = len(groups), append(groups, nil)
		}
		groups[at] = append(groups[at], o.Test)
	}
	return groups
}

func requisitionForm(tests []Test, hospital string, in personInput) Form {
	boxes := screen.Choices{
		Name:   "more",
		Apart:  string(tests[0].offeringID()),
		Legend: care.CodedLabel(categories, string(tests[0].Category)),
		Hint:   hospital,
		Many:   true,
	}
	for _, t := range tests {
		boxes.Options = append(boxes.Options, screen.Option{Value: string(t.offeringID()), Label: t.Name, Note: "¥" + t.Fen.Yuan()})
	}
	return Form{
		Choices: []screen.Choices{boxes},
		Submit:  post("开检查单", "start", sheetPath+"{about}", "person", string(in.Person), "decision", string(in.Decision)),
	}
}

func (ports Ports) matchPage(l *care.Look, in ByID) (p Office, err error) {
	result, err := ports.Result(l, in.ID, "")
	if err == nil && result.Person == "" {
		err = protocol.Refuse("no-report", "没有找到这份报告").Offer(workPath)
	}
	if err := cmp.Or(err, l.NeedConsent(result.Person, care.ConsentHealth)); err != nil {
		return p, err
	}
	l.Saw(result.Person, 1)
	report, numbers := string(in.ID), strings.TrimSpace(strings.Join(slices.Compact(result.Numbers), " "))
	p.Facts = summaryOf("报告上的申请单号", cmp.Or(numbers, "—"))
	p.Buttons = []screen.Button{
		{Label: "看报告", Href: "/report/staff/" + report}, post("不属于任何申请单", "link", workPath, "report", report),
	}
	all, readErr := ordersOf(l, result.Person)
	all = slices.DeleteFunc(all, func(f care.Found[ServiceRequest]) bool { return !f.Value.awaitsResult() && !f.Value.delivered() })
	t, err := orderTable(l, "检查申请", all)
	t.Columns = append(t.Columns, screen.Column{Label: "操作"})
	for i := range t.Rows {
		b := post("是这张申请单的报告", "link", all[i].Value.path(), "report", report, "id", string(all[i].Ref.ID))
		t.Rows[i].Cells = append(t.Rows[i].Cells, screen.Cell{Buttons: []screen.Button{b}})
	}
	p.Tables = []screen.Table{t}
	return p, cmp.Or(readErr, err)
}
