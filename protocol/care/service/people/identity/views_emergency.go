package identity

import (
	"cmp"
	"errors"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/mask"
)

// GlassPage is the form by which a doctor declares an emergency, and what they
// declared before.
type GlassPage struct {
	Head  *screen.Person
	Form  Form
	Table screen.Table
}

// Frame puts the person on top of the page.
func (p GlassPage) Frame(c *screen.Chrome) {
	if p.Head != nil {
		c.Person, c.Back = p.Head, p.Head.Href
	}
}

// glassTyped takes the fields of the action, so that what was typed is still
// there after a refusal; it checks nothing.
type glassTyped struct {
	list.Query
	Person care.ID `json:"person,omitzero"`
	Type   string  `json:"type,omitzero"`
	Number string  `json:"number,omitzero"`
	Why    string  `json:"why,omitzero"`
	Words  string  `json:"words,omitzero"`
}

func glassForm() care.View {
	return care.Show(care.View{
		Name: "identity.emergency-form", Roles: care.Clinicians, Purpose: care.ForIdentity, Personal: true,
	}, func(l *care.Look, in glassTyped) (GlassPage, error) {
		out := GlassPage{Form: in.form()}
		if in.Person != "" {
			p, _, err := resident(l, in.Person)
			if err != nil {
				return out, err
			}
			l.Saw(in.Person, 1)
			head := HeadOf(in.Person, &p, l)
			out.Head = &head
			contested, err := care.ContestedName(l, in.Person)
			if err != nil {
				return out, err
			}
			if contested != "" {
				out.Form.Note.Kind = screen.Bad
				out.Form.Note.Title = "姓名与证件号不符：将打开证件号持有人的档案，病历也会记在其名下。不是同一人的，请先重新登记"
			}
		}
		q := care.EmergenciesByBy.For(l.Actor.ID).NewestFirst()
		own := emergencyList(l, q, func(_ care.ID, e *care.Emergency) string { return "/identity/person/" + string(e.Person) })
		own.Path, own.Title, own.Empty = "/identity/emergency", "我的紧急查阅", "尚未用过"
		own.Filters = []screen.Field{{Name: "person", Value: string(in.Person)}}
		var err error
		out.Table, err = own.Show(l, in.Query)
		return out, err
	})
}

func (in glassTyped) form() Form {
	f := Form{Action: "/do/identity.break-glass", Submit: screen.Button{Label: "打开资料", Look: screen.Danger, Icon: "triangle-alert"},
		Note: &screen.Notice{Kind: screen.Warn, Title: "只在来不及征得同意时用",
			Text: "授权 4 小时，仅可查阅。每次均即时上报质控督导和安全管理员核查，并通知居民本人。"}}
	if in.Person != "" {
		f.Hidden = []screen.Hidden{{Name: "person", Value: string(in.Person)}, {Name: "next", Value: "/identity/person/" + string(in.Person)}}
	} else {
		f.Hidden = []screen.Hidden{{Name: "next", Value: "/identity/emergency"}}
		f.Fields = []screen.Field{{Name: "type", Label: "证件类型", Type: "select", Value: in.Type, Options: optionsOf(care.Documents), Optional: true, Width: 20},
			{Name: "number", Label: "证件号码", Value: in.Number, Width: 20, MaxLength: 30}}
	}
	why := []screen.Option{{Label: "请选择"}}
	f.Fields = append(f.Fields,
		screen.Field{Name: "why", Label: "紧急情况", Type: "select", Value: in.Why, Options: append(why, optionsOf(emergencies)...), Width: 20},
		screen.Field{Name: "words", Label: "事件概述", Hint: "不要写检查结果", Type: "textarea", Value: in.Words, MaxLength: 200})
	return f
}

// emergencyList lists openings. Names are masked: who reviews need not know more.
func emergencyList(l *care.Look, q protocol.Query, href func(care.ID, *care.Emergency) string) list.List[list.Values] {
	row := func(f care.Found[care.Emergency]) (list.Values, error) {
		e := &f.Value
		whom, err := personMasked(l, e.Person)
		if err != nil {
			return list.Values{}, err
		}
		who, err := staffName(l, e.By)
		mark := verdictMark(e, l.Now())
		return list.Row(e.Person, []screen.Cell{
			{Text: screen.Stamp(e.At), Href: href(f.Ref.ID, e)}, {Text: whom}, {Text: who, Note: RoleWord(e.Role)},
			{Text: care.SiteLabel(l, e.Site)}, {Text: care.CodedLabel(emergencies, e.Why)}, {Mark: &mark},
		}), err
	}
	return list.List[list.Values]{
		History: q.Latest,
		Fill: func(v *list.Values) error { // the audit names the patient of a list that has only one
			l.Saw(v.Person, 1)
			return nil
		},
		Columns: list.Headed([]screen.Column{
			{Label: "时间"}, {Label: "居民"}, {Label: "医生"}, {Label: "站点"}, {Label: "紧急情况"},
			{Label: "核查"},
		}),
		Rows: list.Mapped(care.Each(l, care.EmergencyKind, q), row),
	}
}

func verdictMark(e *care.Emergency, now time.Time) screen.Mark {
	switch {
	case e.Verdict == care.Justified:
		return screen.Mark{Kind: screen.Good, Text: "合理"}
	case e.Verdict == care.Unjustified:
		return screen.Mark{Kind: screen.Bad, Text: "不合理"}
	case now.Sub(e.At) > reviewWithin:
		return screen.Mark{Kind: screen.Bad, Text: "超过 3 天没有核查"}
	}
	return screen.Mark{Kind: screen.Warn, Text: "等待核查"}
}

func personMasked(r protocol.Reader, id care.ID) (string, error) {
	p, _, err := care.Read(r, care.ResidentKind, id)
	if errors.Is(err, protocol.ErrNotFound) {
		return "（不在本站）", nil
	}
	return mask.Name(p.Name), err
}

func staffName(r protocol.Reader, id care.ID) (string, error) {
	s, err := care.ReadOrNone(r, care.StaffKind, id)
	return cmp.Or(s.Name, string(id)), err
}

// watchers see every opening: two who review, and the auditor.
var watchers = care.Roles(care.Supervisor, care.Security, care.Auditor)

// GlassList is every opening: those that wait first, the oldest on top.
type GlassList struct {
	Open screen.Table
	Done screen.Table
}

func glassList() care.View {
	return care.Show(care.View{
		Name: "identity.emergencies", Reads: 4, Roles: watchers, Purpose: care.ForOperations, Place: care.InCounty, Personal: true,
	}, func(l *care.Look, in list.Query) (GlassList, error) {
		const path = "/identity/emergencies"
		inState := func(state string, latest bool) list.List[list.Values] {
			q := care.EmergenciesByState.Where(state)
			q.Latest = latest
			return emergencyList(l, q, func(id care.ID, _ *care.Emergency) string { return path + "/" + string(id) })
		}
		open, done := inState("open", false), inState("reviewed", true)
		open.Path, open.Title, open.Empty = path, "等待核查", "暂无待核查记录"
		done.Path, done.Title, done.Empty, done.Name = path, "已核查记录", "还没有", "done"
		t, err := list.ShowAll(l, in, open.Show, done.Show)
		return GlassList{Open: t[0], Done: t[1]}, err
	})
}

// GlassOne is one opening, with the form for the verdict.
type GlassOne struct {
	Facts screen.Summary
	Form  *Form
}

type glassID struct {
	Emergency care.ID `json:"emergency"`
}

func glassOne() care.View {
	return care.Show(care.View{
		Name: "identity.emergency", Reads: 4, Roles: watchers, Purpose: care.ForOperations, Place: care.InCounty, Personal: true,
	}, func(l *care.Look, in glassID) (GlassOne, error) {
		e, _, err := care.Read(l, care.EmergencyKind, in.Emergency)
		if errors.Is(err, protocol.ErrNotFound) {
			err = protocol.Refuse("no-emergency", "没有这次紧急查阅").Offer("/identity/emergencies")
		}
		if err != nil {
			return GlassOne{}, err
		}
		l.Saw(e.Person, 1)
		var out GlassOne
		if out.Facts, err = glassFacts(l, &e); err != nil {
			return out, err
		}
		if e.State == "open" && l.Actor.Role != care.Auditor && l.Actor.ID != e.By {
			out.Form = &Form{Action: "/do/identity.review-emergency", Submit: screen.Button{Label: "提交结论", Look: screen.Primary, Icon: "check"},
				Hidden: []screen.Hidden{{Name: "emergency", Value: string(in.Emergency)}, {Name: "next", Value: "/identity/emergencies"}},
				Choices: []screen.Choices{{Name: "verdict", Legend: "核查结论", Options: []screen.Option{
					{Value: care.Justified, Label: "合理", Note: "当时来不及征得同意"}, {Value: care.Unjustified, Label: "不合理", Note: "马上关闭，并请处理"}}}},
				Fields: []screen.Field{{Name: "note", Label: "说明", Hint: "不合理的一定要写", Type: "textarea", Optional: true, MaxLength: 200}}}
		}
		return out, nil
	})
}

func glassFacts(r protocol.Reader, e *care.Emergency) (screen.Summary, error) {
	whom, err := personMasked(r, e.Person)
	if err != nil {
		return screen.Summary{}, err
	}
	who, err := staffName(r, e.By)
	mark := verdictMark(e, r.Now())
	rows := []screen.SummaryRow{{Key: "居民", Value: whom}, {Key: "医生", Value: who}, {Key: "站点", Value: care.SiteLabel(r, e.Site)},
		{Key: "时间", Value: screen.Stamp(e.At)}, {Key: "打开到", Value: screen.Stamp(e.Until)}, {Key: "紧急情况", Value: care.CodedLabel(emergencies, e.Why)},
		{Key: "事件概述", Value: e.Words, Recorded: true}, {Key: "核查", Mark: &mark}}
	if e.State == "reviewed" && err == nil {
		var by string
		by, err = staffName(r, e.Reviewer)
		rows = append(rows, screen.SummaryRow{Key: "核查人", Value: by}, screen.SummaryRow{Key: "核查时间", Value: screen.Stamp(e.Reviewed)},
			screen.SummaryRow{Key: "说明", Value: orNone(e.Note)})
	}
	return screen.Summary{Rows: rows}, err
}
