package correction

import (
	"cmp"
	"errors"
	"fmt"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
)

const pageSize = 25

// PersonPage lists a patient's records that can be or were withdrawn, newest first.
type PersonPage struct {
	Name  string
	Back  string
	Table screen.Table
}

// Frame leads back to the chart, or to a supervisor's search.
func (p PersonPage) Frame(c *screen.Chrome) { c.Back = p.Back }

type personInput struct {
	care.AboutPerson
	Page int `json:"page,omitzero"`
}

func (s *service) personPage(l *care.Look, in personInput) (PersonPage, error) {
	p := PersonPage{Back: "/correction", Table: screen.Table{
		Caption: "选择录入有误的记录",
		Columns: []screen.Column{{Label: "记录时间"}, {Label: "记录类型"}, {Label: "记录人"}},
		Empty:   &screen.Empty{Title: "没有找到可以作废的记录"},
	}}
	if l.Actor.Role != care.Supervisor {
		p.Back = "/identity/person/" + string(in.Person)
		if err := l.NeedConsent(in.Person, care.ConsentHealth); err != nil {
			return p, err
		}
	}
	all, err := s.recordsOf(l, in.Person)
	if err != nil {
		return p, err
	}
	sorting.SortStableFunc(all, func(a, b protocol.Head) int { return cmp.Compare(b.HLC, a.HLC) })
	all, p.Table.Pager = screen.Window(all, pageSize, in.Page, func(n int) string {
		return fmt.Sprintf("%s%s?page=%d", personPath, in.Person, n)
	})
	for i := range all {
		what, author, err := s.cells(l, &all[i])
		if errors.Is(err, protocol.ErrNotFound) {
			continue // destroyed
		}
		if err != nil {
			return p, err
		}
		when := screen.Cell{Text: screen.Stamp(care.DateOf(&all[i])), Href: care.RetractionPath(all[i].Ref)}
		p.Table.Rows = append(p.Table.Rows, screen.Row{Cells: []screen.Cell{when, what, author}})
	}
	l.Saw(in.Person, max(len(all), 1))
	who, err := care.ReadOrNone(l, care.ResidentKind, in.Person)
	p.Name = who.Name
	return p, err
}

// cells also fills in the value of a listed revision, which dates it.
func (s *service) cells(l *care.Look, listed *protocol.Head) (what, author screen.Cell, err error) {
	ref := listed.Ref
	what.Text = s.label(ref.Kind)
	voided := &screen.Mark{Kind: screen.Warn, Text: "已作废"}
	if gone, err := care.Retracted(l, ref); gone || err != nil {
		what.Mark = voided
		return what, author, err
	}
	rec, err := l.Glance(ref)
	if err != nil {
		return what, author, err
	}
	listed.Value = rec.Head().Value
	for _, by := range authorsOf(&rec) {
		member, err := care.ReadOrNone(l, care.StaffKind, by)
		if err != nil {
			return what, author, err
		}
		author.Text = cmp.Or(author.Text, member.Name)
	}
	if care.Locked(&rec) {
		return what, author, nil
	}
	if gone, err := withdrawn(l, s.kind(ref.Kind), &rec); gone || err != nil {
		what.Mark = voided
		return what, author, err
	}
	if l.Actor.Role == care.Supervisor {
		return what, author, nil
	}
	item, err := s.chartItem(l, &rec)
	what.Note, what.NoteRecorded = item.Title, item.Recorded
	return what, author, err
}

// RecentPage is where a supervisor finds a patient, and reviews the latest withdrawals.
type RecentPage struct {
	Search   screen.Field
	Searched bool
	People   []care.Namesake
	Table    screen.Table
}

// recentPage has two searches: that of the named list, and otherwise one for a patient.
func (s *service) recentPage(l *care.Look, in list.Query) (p RecentPage, err error) {
	p.Search = screen.Field{
		Name: "q", Label: "查找记录有误的居民", Hint: "姓名、拼音首字母、手机号或证件末四位", Type: "search", MaxLength: 40,
	}
	if in.List == "" {
		p.Search.Value, p.Searched = in.Search, in.Search != ""
	}
	if p.People, err = care.People(l, p.Search.Value, maxPeople); err != nil {
		return p, err
	}
	row := func(f care.Found[care.Retraction]) (list.Values, bool) {
		t, mark := &f.Value, markOf(&f.Value)
		return list.Row(t.Person, []screen.Cell{
			{Text: screen.Stamp(t.At), Href: care.RetractionPath(t.About)},
			{Text: s.label(t.About.Kind), Mark: &mark},
			{Text: care.StaffLabel(l, t.By)},
			{Text: t.Reason},
		}), !t.Part
	}
	p.Table, err = list.List[list.Values]{
		Name: "withdrawn", Title: "作废的记录", Empty: "尚未作废过记录", Path: "/correction", History: true,
		Columns: list.Positional([]string{"作废时间", "记录类型", "作废人", "作废原因"}),
		Rows:    list.From(l, care.AllRetractions.NewestFirst(), row),
		Person:  (*list.Values).Patient,
	}.Show(l, in)
	return p, err
}
