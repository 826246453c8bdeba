package order

import (
	"cmp"
	"iter"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/records/servicerequest"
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

var orderLabels = []string{"检查项目", "居民", "预约时间", "申请单号", "状态"}

func orderCells(l *care.Look, s *servicerequest.ServiceRequest) ([]screen.Cell, error) {
	patient, err := care.ReadOrNone(l, care.ResidentKind, s.Person)
	if err != nil {
		return nil, err
	}
	if err := showWithdrawal(l, s); err != nil {
		return nil, err
	}
	mark := s.Mark()
	return []screen.Cell{
		{Text: cmp.Or(l.Listable(s.Name), "检查申请"), Href: requestPath(s)}, {Text: patient.Name}, {Text: screen.Stamp(s.Start)},
		{Text: s.Number}, {Mark: &mark},
	}, nil
}

// orderTable shows one patient's orders beside a form.
func orderTable(l *care.Look, all []care.Found[servicerequest.ServiceRequest]) (screen.Table, error) {
	t := table("检查申请", "没有检查申请", orderLabels...)
	for _, f := range all {
		cells, err := orderCells(l, &f.Value)
		if err != nil {
			return t, err
		}
		t.Rows = append(t.Rows, screen.Row{Cells: cells})
	}
	return t, nil
}

type workInput struct {
	list.Query
	Status servicerequest.Status `json:"status,omitempty"` // empty: unsigned
}

type workRow struct {
	request servicerequest.ServiceRequest
	cells   []screen.Cell
}

var workTabs = coded("", "待审签", string(servicerequest.Active), "待执行", string(servicerequest.Cancelling), "正在取消",
	string(servicerequest.Collected), "已检查，等报告", string(servicerequest.Completed), "医院已出报告")

func workList(l *care.Look, in workInput) (p Office, err error) {
	me, err := staffMember(l, l.Actor.ID)
	if err := cmp.Or(err, needCode("status", workTabs, string(in.Status))); err != nil {
		return p, err
	}
	q := servicerequest.RequestsByOrg.Where(string(me.Organisation), string(in.Status))
	if in.Status == "" {
		q = servicerequest.RequestsByUnsigned.Where("true", string(me.Organisation))
	}
	for _, tab := range workTabs {
		b := screen.Button{Label: tab.Label, Href: workPath + "?status=" + tab.Code}
		if tab.Code == string(in.Status) {
			b.Look = screen.Primary
		}
		p.Buttons = append(p.Buttons, b)
	}
	work := list.List[workRow]{
		Title: care.CodedLabel(workTabs, string(in.Status)), Empty: "没有检查申请", Path: workPath,
		Filters: []screen.Field{{Name: "status", Value: string(in.Status)}},
		History: in.Status == servicerequest.Completed,
		Person:  func(r *workRow) care.ID { return r.request.Person },
		Fill: func(r *workRow) (err error) {
			r.cells, err = orderCells(l, &r.request)
			return err
		},
	}
	for i, label := range orderLabels {
		work.Columns = append(work.Columns, list.Column[workRow]{Label: label, Value: func(r *workRow) any { return r.cells[i] }})
	}
	work.Rows, err = workRows(l, q.NewestFirst(), in.Status)
	if err != nil {
		return p, err
	}
	p.Tables, err = list.ShowAll(l, in.Query, work.Show)
	return p, err
}

// workRows reads open orders whole, to sort them, and finished ones only as far as the page reaches.
func workRows(l *care.Look, q protocol.Query, status servicerequest.Status) (iter.Seq2[workRow, error], error) {
	if status == servicerequest.Completed {
		return list.From(l, q, func(f care.Found[servicerequest.ServiceRequest]) (workRow, bool) {
			return workRow{request: f.Value}, true
		}), nil
	}
	all, err := care.All(l, servicerequest.RequestKind, q)
	rows := make([]workRow, len(all))
	for i := range all {
		rows[i].request = all[i].Value
	}
	first := map[servicerequest.Status]int{servicerequest.InReview: -1}
	sorting.SortStableFunc(rows, func(a, b workRow) int {
		return cmp.Or(first[a.request.Status]-first[b.request.Status], a.request.Start.Compare(b.request.Start))
	})
	return list.Of(rows), err
}

type personInput struct {
	care.AboutPerson
	Decision care.ID `json:"decision,omitempty"`
}

// personPage lists a patient's orders, and what the viewer can order or why they cannot.
func personPage(l *care.Look, in personInput) (p Office, err error) {
	own, readErr := ordersOf(l, in.Person)
	l.Saw(in.Person, max(len(own), 1))
	t, err := orderTable(l, own)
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
func bySlot(all []care.Found[servicerequest.Offering]) (groups [][]servicerequest.Test) {
	for i := range all {
		o := &all[i].Value
		if o.Stopped {
			continue
		}
		at := slices.IndexFunc(groups, func(g []servicerequest.Test) bool { return g[0].SharesSlot(&o.Test) })
		if at < 0 {
			at, groups = len(groups), append(groups, nil)
		}
		groups[at] = append(groups[at], o.Test)
	}
	return groups
}

func requisitionForm(tests []servicerequest.Test, hospital string, in personInput) Form {
	boxes := screen.Choices{
		Name:   "more",
		Apart:  string(offeringIDOf(&tests[0])),
		Legend: care.CodedLabel(categories, string(tests[0].Category)),
		Hint:   hospital,
		Many:   true,
	}
	for _, t := range tests {
		boxes.Options = append(boxes.Options, screen.Option{Value: string(offeringIDOf(&t)), Label: t.Name, Note: "¥" + t.Fen.Yuan()})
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
	all = slices.DeleteFunc(all, func(f care.Found[servicerequest.ServiceRequest]) bool {
		return !f.Value.AwaitsResult() && !f.Value.Delivered()
	})
	t, err := orderTable(l, all)
	t.Columns = append(t.Columns, screen.Column{Label: "操作"})
	for i := range t.Rows {
		b := post("是这张申请单的报告", "link", requestPath(&all[i].Value), "report", report, "id", string(all[i].Ref.ID))
		t.Rows[i].Cells = append(t.Rows[i].Cells, screen.Cell{Buttons: []screen.Button{b}})
	}
	p.Tables = []screen.Table{t}
	return p, cmp.Or(readErr, err)
}
