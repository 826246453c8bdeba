package identity

import (
	"errors"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
)

// lookFor is how long somebody of another station, who was looked up, stays
// here: the visit and the evening after it.
const lookFor = 24 * time.Hour

// Lookup is that a doctor asked for somebody's record of elsewhere: why, and
// that the person said yes in front of them.
type Lookup struct {
	Person care.ID       `json:"person"`
	Why    string        `json:"why"`
	By     care.ID       `json:"by"`
	At     time.Time     `json:"at"`
	Until  time.Time     `json:"until"`
	Rest   protocol.Rest `json:",unknown"`
}

var (
	LookupKind = care.Declare[Lookup](KindLookup, protocol.ClassPersonal, protocol.RetainAudit, care.Kind{Subject: "person"})
	AllLookups = LookupKind.Index(protocol.Index{Name: "all", Time: "at"})
)

// LookupInput is the form.
type LookupInput struct {
	Type   string `json:"type,omitempty"`
	Number string `json:"number"`
	Why    string `json:"why"`
	Agreed bool   `json:"agreed,omitzero"`
}

// lookUp makes this station follow somebody for a day. The identifier comes from
// the document, so nothing needs to be known here; the record arrives when the
// line is there, and leaves the disk when the time is over.
func lookUp() care.Action {
	return care.Do(care.Action{
		Name: "identity.lookup", Title: "跨站调档", Roles: []care.Role{care.Doctor},
		Purpose: care.ForIdentity, Lane: protocol.Urgent, Place: care.AtStation,
	}, func(d *care.Deed, in LookupInput) error {
		doc, err := care.ReadDocument(in.Type, strings.TrimSpace(in.Number), d.Now())
		if err != nil {
			return err
		}
		if len([]rune(strings.TrimSpace(in.Why))) < 2 {
			return protocol.Refuse("reason-missing", "请写明为什么要查这个人").OnField("why")
		}
		if !in.Agreed {
			return protocol.Refuse("not-agreed", "要先当面问过本人或监护人，同意了才能查").OnField("agreed")
		}
		person, _, err := care.RecordOfDocument(d, doc)
		if err != nil {
			return err
		}
		until := d.Now().Add(lookFor).UTC().Truncate(time.Second)
		if err := needsLookup(d, person, until); err != nil {
			return err
		}
		if err := followUntil(d, Visit{person, d.Site()}, care.FollowLookup, until); err != nil {
			return err
		}
		l := Lookup{Person: person, Why: strings.TrimSpace(in.Why), By: d.Actor.ID, At: d.Now(), Until: until}
		return care.Put(d, LookupKind, d.NewID(), &l)
	})
}

// needsLookup refuses if the station reads the person's chart beyond until anyway.
func needsLookup(d *care.Deed, person care.ID, until time.Time) error {
	f, err := care.FollowOf(d, d.Site(), person)
	if err != nil {
		return err
	}
	home, err := care.IsHome(d, d.Site(), person)
	if err != nil {
		return err
	}
	unknown, err := care.HistoryUnknown(d, person)
	if err != nil {
		return err
	}
	opens := func(b care.FollowBasis) bool { return b.Type.OpensChart() && b.Stands(until) }
	if home && !unknown || slices.ContainsFunc(f.Bases, opens) {
		return protocol.Refuse("already-here", "这个人的资料本站已经有了，请直接查找").Offer("/identity/find")
	}
	return nil
}

// LookupPage is the form, and what was asked for.
type LookupPage struct {
	Form  Form
	Table screen.Table
}

func lookupPage() care.View {
	return care.Show(care.View{
		Name: "identity.lookup-form", Roles: []care.Role{care.Doctor}, Purpose: care.ForIdentity, Personal: true,
	}, func(l *care.Look, in lookupTyped) (LookupPage, error) {
		out := LookupPage{
			Form: Form{Action: "/do/identity.lookup", Hidden: []screen.Hidden{{Name: "next", Value: "/identity/lookup"}},
				Submit: screen.Button{Label: "去县里取资料", Look: screen.Primary, Icon: "search"},
				Fields: []screen.Field{
					{Name: "type", Label: "证件类型", Type: "select", Value: in.Type, Options: optionsOf(care.Documents), Optional: true, Width: 20},
					{Name: "number", Label: "证件号码", Value: in.Number, Width: 20, MaxLength: 30},
					{Name: "why", Label: "调阅原因", Hint: "本次调阅将记入访问日志", Value: in.Why, MaxLength: 100}},
				Choices: []screen.Choices{{Name: "agreed", Legend: "本人或监护人是否同意", Many: true,
					Options: []screen.Option{{Value: "true", Label: "当面问过，同意", Checked: in.Agreed}}}}},
		}
		var err error
		found := care.Each(l, LookupKind, AllLookups.NewestFirst())
		out.Table, err = list.List[list.Values]{
			Title: "跨站调档记录", Empty: "尚未查过", Hint: "资料在本站保留一天，到时自动清除", Path: "/identity/lookup", History: true,
			Columns: list.Positional([]string{"时间", "姓名", "调阅原因", "状态"}),
			Rows:    list.Mapped(found, func(f care.Found[Lookup]) (list.Values, error) { return lookupRow(l, &f.Value) }),
			Person:  (*list.Values).Patient,
		}.Show(l, in.Query)
		return out, err
	})
}

// lookupTyped takes the fields of the action, so that what was typed is still
// there after a refusal; it checks nothing.
type lookupTyped struct {
	LookupInput
	list.Query
}

func lookupRow(l *care.Look, v *Lookup) (row list.Values, _ error) {
	who := screen.Cell{}
	mark := screen.Mark{Kind: screen.Calm, Text: "网络恢复后自动调档；急需接诊可先新建档案"}
	unknown, err := care.HistoryUnknown(l, v.Person)
	if err != nil {
		return row, err
	}
	p, _, err := care.Read(l, care.ResidentKind, v.Person)
	switch {
	case err == nil:
		row.Person, who = v.Person, screen.Cell{Text: p.Name, Href: "/identity/person/" + string(v.Person)}
		if !unknown {
			mark = screen.Mark{Kind: screen.Good, Text: "已经取到"}
		}
	case !errors.Is(err, protocol.ErrNotFound):
		return row, err
	case !l.Now().Before(v.Until):
		mark = screen.Mark{Kind: screen.Info, Text: "时间到了，已经清除"}
	}
	row.Cells = []any{v.At, who, v.Why, mark}
	return row, nil
}
