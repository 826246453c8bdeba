package safety

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screening"
)

var severities = []screen.Option{{Value: string(Minor), Label: "一般"}, {Value: string(Major), Label: "严重"}, {Value: string(Extreme), Label: "特别严重"}}

// MinePage is a resident's complaints, and the form for another.
type MinePage struct {
	SMS *care.SMSOffer

	About screen.Choices
	Words screen.Field
	List  []Answered
	Flag  string // the emergency that the newest words sound like
}

// Answered is one complaint and how far it is.
type Answered struct {
	Title string
	At    time.Time
	Mark  screen.Mark
	Reply string
	Photo bool
}

// abouts are what people complain about, so that nobody has to type.
var abouts = []string{"等的时间太长", "没有说清楚", "态度不好", "收费有疑问", "机器不好用", "其他"}

func mine() care.View {
	return care.Show(care.View{Name: "safety.mine", Roles: []care.Role{care.Resident}, Purpose: care.ForOperations, Personal: true}, func(l *care.Look, _ struct{}) (MinePage, error) {
		page := MinePage{About: screen.Choices{Name: "title", Legend: "您想反映哪方面的事"},
			Words: screen.Field{Name: "words", Label: "具体情况", Hint: "可以不写。有急病别等答复，马上打 120", Type: "textarea", MaxLength: mostWords, Optional: true}}
		for _, a := range abouts {
			page.About.Options = append(page.About.Options, screen.Option{Value: a, Label: a})
		}
		me := care.Self(l.Actor)
		all, err := care.All(l, MatterKind, MattersByPerson.For(me).NewestFirst())
		for _, m := range all {
			if m.Value.Sort != Complaint {
				continue
			}
			if page.Flag == "" && l.Now().Sub(m.Value.At) < day {
				page.Flag = screening.RedFlag(m.Value.Words)
			}
			a := Answered{Title: m.Value.Title, At: m.Value.At, Mark: m.Value.progress(), Photo: m.Value.Photo.Ref != ""}
			if m.Head().Level == protocol.SavedHere && l.Site() != protocol.County {
				a.Mark.Text = "已记录，待上传"
			}
			if m.Value.State == "done" {
				a.Mark, a.Reply = screen.Mark{Kind: screen.Good, Text: "已答复"}, m.Value.Steps[len(m.Value.Steps)-1].Words
			}
			page.List = append(page.List, a)
		}
		if err != nil {
			return page, err
		}
		l.Saw(me, len(page.List))
		page.SMS, err = l.PromiseSMS("/safety/sent")
		return page, err
	})
}

// ListPage is what the looker answers for, and the form to report something.
type ListPage struct {
	Open, Done screen.Table
	Fields     []screen.Field
	Export     bool
	Visits     bool // at the desk: whom a leak reached may have to be told
}

type listInput struct {
	list.Query
	Sort     Sort     `json:"sort,omitempty"`
	Severity Severity `json:"severity,omitempty"`
	Title    string   `json:"title,omitempty"`
	Words    string   `json:"words,omitempty"`
	Happened string   `json:"happened,omitempty"`
	People   string   `json:"people,omitempty"`
}

func listPage() care.View {
	return care.Show(care.View{Name: "safety.list", Reads: 4, Roles: care.Staff, Purpose: care.ForOperations, Personal: true}, func(l *care.Look, in listInput) (ListPage, error) {
		page := ListPage{Export: l.MayOpen("/safety/export"),
			Visits: l.Actor.Role == care.Doctor && l.Site() != protocol.County}
		page.Fields = reportFields(l.Actor.Role, &in)
		all, err := care.All(l, MatterKind, MattersByState.Where("open"))
		if err != nil {
			return page, err
		}
		sorting.SortStableFunc(all, func(a, b care.Found[Matter]) int { return dueOf(&a.Value).Compare(dueOf(&b.Value)) })
		open, done := matterList(l, "正在处理", "暂无待处理事件"), matterList(l, "已办完", "暂无已办结事件")
		open.Rows, done.Name, done.History = list.Of(all), "done", true
		done.Rows = care.Each(l, MatterKind, MattersByState.Where("done").NewestFirst())
		t, err := list.ShowAll(l, in.Query, open.Show, done.Show)
		page.Open, page.Done = t[0], t[1]
		return page, err
	})
}

// sees: who answers for a sort sees all of it, a supervisor and an auditor what is about nobody
// too, everybody else what they reported or own.
func sees(who protocol.Actor, m *Matter) bool {
	c, _ := courseOf(m.Sort)
	return who.Role == c.answers || who.ID == m.By || m.ownedBy(who) ||
		(who.Role == care.Supervisor || who.Role == care.Auditor) && m.Person == "" && m.Sort != Adverse
}

func matterList(l *care.Look, title, empty string) list.List[care.Found[Matter]] {
	type row = care.Found[Matter]
	return list.List[row]{
		Title: title, Empty: empty, Path: "/safety",
		Keep:   func(m *row) bool { return sees(l.Actor, &m.Value) },
		Person: func(m *row) care.ID { return m.Value.Person },
		Columns: []list.Column[row]{
			{Label: "事项", Value: func(m *row) any {
				return screen.Cell{Text: m.Value.Title, Recorded: true, Note: screen.Stamp(m.Value.At), Href: "/safety/matter/" + string(m.Ref.ID)}
			}},
			{Label: "类别", Value: func(m *row) any {
				c, _ := courseOf(m.Value.Sort)
				return list.Word(c.label)
			}},
			{Label: "下一步", Value: func(m *row) any { return m.Value.standing(l.Now()).Mark }},
			{Label: "期限", Value: func(m *row) any { return m.Value.standing(l.Now()).Text }},
			{Label: "站点", Value: func(m *row) any { return list.Word(care.SiteLabel(l, m.Value.Site)) }},
		},
	}
}

func dueOf(m *Matter) time.Time {
	if next := m.next(); next != nil {
		return next.Due
	}
	return m.At
}

// standing is the next step, and as Text when it is due.
func (m *Matter) standing(now time.Time) screen.Cell {
	c, _ := courseOf(m.Sort)
	switch next := m.next(); {
	case m.ownerOverdue(now):
		return screen.Cell{Text: screen.Stamp(m.assignment().Due), Mark: &screen.Mark{Kind: screen.Bad, Text: "督办投诉"}}
	case next == nil:
		return screen.Cell{Mark: &screen.Mark{Kind: screen.Good, Text: "已办完"}}
	case now.After(next.Due):
		return screen.Cell{Text: screen.Stamp(next.Due), Mark: &screen.Mark{Kind: screen.Bad, Text: stepLabel(c, next.Name)}}
	default:
		return screen.Cell{Text: screen.Stamp(next.Due), Mark: &screen.Mark{Kind: screen.Calm, Text: stepLabel(c, next.Name)}}
	}
}

func reportFields(role care.Role, in *listInput) []screen.Field {
	what := screen.Field{Name: "sort", Label: "类别", Type: "select", Value: string(in.Sort)}
	for _, c := range courses {
		if slices.Contains(c.reporters, role) {
			what.Options = append(what.Options, screen.Option{Value: string(c.sort), Label: c.label})
		}
	}
	if len(what.Options) == 0 || role == care.Auditor {
		return nil
	}
	return []screen.Field{what, {Name: "severity", Label: "严重程度", Type: "select", Options: severities, Value: string(in.Severity)},
		{Name: "title", Label: "事件概述", Hint: "一句话，不写姓名和号码", MaxLength: 100, Value: in.Title},
		{Name: "words", Label: "详细经过", Type: "textarea", MaxLength: mostWords, Optional: true, Value: in.Words},
		{Name: "happened", Label: "发生日期", Type: "date", Optional: true, Value: in.Happened},
		{Name: "people", Label: "涉及人数", Type: "number", Width: 6, Optional: true, Value: in.People}}
}

// OnePage is one matter with its steps.
type OnePage struct {
	ID     care.ID
	Person care.ID // the resident concerned, if the user may open their page
	Facts  screen.Summary
	Words  string
	Steps  []StepRow
	Next   string // name of the step that the looker can do; "" for none
	Hint   string
	Form   screen.Field
	Leak   bool // the looker works off whom it reached

	Photo          bool
	Assignments    screen.Table
	Assign, Result []screen.Field
}

// StepRow is one step as it stands.
type StepRow struct {
	Label, When, By, Words string
	Mark                   screen.Mark
}

type matterInput struct {
	Matter care.ID `json:"matter"`
	Words  string  `json:"words,omitempty"`
}

func one() care.View {
	return care.Show(care.View{Name: "safety.matter", Reads: 4, Roles: care.Staff, Purpose: care.ForOperations, Personal: true}, func(l *care.Look, in matterInput) (OnePage, error) {
		page := OnePage{ID: in.Matter, Form: screen.Field{Name: "words", Label: "处理记录", Type: "textarea", MaxLength: mostWords, Value: in.Words}}
		m, err := read(l, in.Matter)
		if err != nil {
			return page, err
		}
		if !sees(l.Actor, &m) {
			return page, protocol.Refuse("role", "您没有办理这项业务的权限")
		}
		l.Saw(m.Person, 1)
		c, _ := courseOf(m.Sort)
		if page.Words = m.Words; l.MayOpen("/identity/person/" + string(m.Person)) {
			page.Person = m.Person
		}
		page.Leak = m.Sort == Breach && l.Site() == protocol.County && (l.Actor.Role == care.Security || l.Actor.Role == care.Supervisor)
		place, err := placeOf(l, m.Site)
		if err != nil {
			return page, err
		}
		who, err := nameOf(l, m.By)
		if err != nil {
			return page, err
		}
		page.Facts = screen.Summary{Rows: []screen.SummaryRow{{Key: "事件概述", Value: m.Title, Recorded: true},
			{Key: "类别", Value: c.label}, {Key: "严重程度", Value: severityLabel(m.Severity)},
			{Key: "上报时间", Value: screen.Stamp(m.At)}, {Key: "上报人", Value: who}, {Key: "站点", Value: place}}}
		if m.Happened != "" {
			page.Facts.Rows = append(page.Facts.Rows, screen.SummaryRow{Key: "发生日期", Value: m.Happened})
		}
		if m.People > 0 {
			page.Facts.Rows = append(page.Facts.Rows, screen.SummaryRow{Key: "涉及人数", Value: strconv.Itoa(m.People)})
		}
		next := m.next()
		for i, s := range m.Steps {
			row := StepRow{Label: stepLabel(c, s.Name), When: screen.Stamp(s.Due), Mark: screen.Mark{Kind: screen.Calm, Text: "期限"}}
			switch {
			case !s.Done.IsZero():
				row.When, row.By, row.Words, row.Mark = screen.Stamp(s.Done), care.StaffLabel(l, s.By), s.Words, screen.Mark{Kind: screen.Good, Text: "已办"}
			case l.Now().After(s.Due):
				row.Mark = screen.Mark{Kind: screen.Bad, Text: "超过期限"}
			}
			if next == &m.Steps[i] && l.Actor.Role == c.answers && l.Site() == protocol.County {
				page.Next, page.Hint = s.Name, c.steps[i].hint
			}
			page.Steps = append(page.Steps, row)
		}
		err = page.showComplaint(l, &m)
		return page, err
	})
}

// placeOf names where something was reported.
func placeOf(r protocol.Reader, site protocol.Site) (string, error) {
	if site == protocol.County {
		return "县里", nil
	}
	return care.PlaceName(r, site)
}

// nameOf is the name of a reporter, whether staff or resident.
func nameOf(r protocol.Reader, id care.ID) (string, error) {
	s, err := care.ReadOrNone(r, care.StaffKind, id)
	if s.Name != "" || err != nil {
		return s.Name, err
	}
	p, err := care.ReadOrNone(r, care.ResidentKind, id)
	return cmp.Or(p.Name, string(id)), err
}

func severityLabel(s Severity) string {
	for _, o := range severities {
		if o.Value == string(s) {
			return o.Label
		}
	}
	return string(s)
}

// countOpen counts the incidents and complaints that await the user's role. Steps are taken in the county.
func countOpen(l *care.Look) ([]care.Count, error) {
	role := l.Actor.Role
	if l.Site() != protocol.County || !slices.ContainsFunc(courses, func(c course) bool { return c.answers == role }) {
		return nil, nil
	}
	out := care.Count{Label: "待处理事件与投诉", Icon: "triangle-alert", Path: "/safety"}
	all, err := care.All(l, MatterKind, MattersByState.Where("open"))
	for i := range all {
		if c, _ := courseOf(all[i].Value.Sort); c.answers == role {
			out.Count++
		}
	}
	return []care.Count{out}, err
}
