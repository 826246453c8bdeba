package othercounty

import (
	"errors"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
)

// AnswerPage is what another county told about somebody who is here.
type AnswerPage struct {
	Ask   care.ID
	Until screen.Notice
	Who   screen.Summary
	Told  []ToldPart
	More  int
	Note  screen.Field    // to the doctor at home
	Sent  *screen.Receipt // of what went home; nil: nothing yet
}

// ToldPart is one thing that was told.
type ToldPart struct {
	Title string
	When  string
	Where string
	Words string
	Table screen.Table
}

func answerPage() care.View {
	return care.Show(care.View{
		Name: "away.answer", Roles: care.Clinicians, Purpose: care.ForCare, Personal: true,
	}, func(l *care.Look, in Which) (AnswerPage, error) {
		a, err := asked(l, l.Actor, in.Ask)
		if err != nil {
			return AnswerPage{}, err
		}
		r, err := answerTo(l, &a)
		if err != nil {
			return AnswerPage{}, err
		}
		if r.Name == "" {
			return AnswerPage{}, protocol.Refuse("not-here", "资料尚未到，或者时间到了已经清除").Offer("/away")
		}
		n, err := readNeighbour(l, a.County)
		if err != nil {
			return AnswerPage{}, err
		}
		l.Saw(a.Person, len(r.Told)+1)
		sent, err := sentHome(l, a.Ask, n.Title)
		return AnswerPage{Ask: a.Ask, Told: parts(r.Told), More: r.More, Sent: sent,
			Until: screen.Notice{Kind: screen.Info, Title: "外县提供的资料，只能看", Text: "到时自动清除。请先核对是不是同一个人。"},
			Who: screen.Summary{Rows: []screen.SummaryRow{{Key: "姓名", Value: r.Name}, {Key: "性别", Value: care.SexWord(r.Sex)}, {Key: "出生日期", Value: care.Born(r.Born, l.Now())},
				{Key: "来自", Value: n.Title}, {Key: "所属站点", Value: r.Home}, {Key: "对方县电话", Value: n.Phone}, {Key: "保留到", Value: screen.Stamp(a.Until)}}},
			Note: screen.Field{Name: "note", Label: "写给家乡医生", Hint: "和这次的测量、报告一起送回对方县", Type: "textarea", Value: a.Note, MaxLength: 1000}}, err
	})
}

// sentHome is how far what was found here has come.
func sentHome(r protocol.Reader, ask care.ID, to string) (*screen.Receipt, error) {
	rec, err := r.Get(VisitKind.Ref(ask))
	if errors.Is(err, protocol.ErrNotFound) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	level, err := care.LevelOf(r, &rec)
	return &screen.Receipt{Level: screen.Level(level) + screen.SavedHere, To: to}, err
}

func parts(told []care.Told) []ToldPart {
	var out []ToldPart
	for i := range told {
		t := &told[i]
		p := ToldPart{Title: t.Title, When: screen.Stamp(t.At), Where: t.Where, Words: t.Words,
			Table: screen.Table{Columns: []screen.Column{{Label: "项目"}, {Label: "结果"}, {Label: "正常范围"}, {Label: "说明"}}}}
		for _, line := range t.Lines {
			note := screen.Cell{}
			if line.Note != "" {
				note.Mark = &screen.Mark{Kind: screen.Warn, Text: line.Note}
				if line.Bad {
					note.Mark.Kind = screen.Bad
				}
			}
			p.Table.Rows = append(p.Table.Rows, screen.Row{Cells: []screen.Cell{{Text: line.Name}, {Text: line.Value}, {Text: line.Usual}, note}})
		}
		out = append(out, p)
	}
	return out
}

// VisitsPage is what other counties found about one of ours.
type VisitsPage struct {
	Visits []VisitPart
	None   screen.Empty
	Ask    string // where a doctor asks another county about them
}

// VisitPart is one visit.
type VisitPart struct {
	Who   screen.Summary
	Words string
	Told  []ToldPart
}

func visitsPage() care.View {
	return care.Show(care.View{
		Name: "away.person", Roles: care.Clinicians, Purpose: care.ForCare, Personal: true, Consent: care.ConsentHealth,
	}, func(l *care.Look, in care.AboutPerson) (VisitsPage, error) {
		out, err := visitsOf(l, in.Person)
		out.Ask = "/away?person=" + string(in.Person)
		return out, err
	})
}

func myVisits() care.View {
	return care.Show(care.View{
		Name: "away.mine", Roles: []care.Role{care.Resident}, Purpose: care.ForCare, Personal: true,
	}, func(l *care.Look, _ struct{}) (VisitsPage, error) {
		return visitsOf(l, care.Self(l.Actor))
	})
}

func visitsOf(l *care.Look, person care.ID) (VisitsPage, error) {
	out := VisitsPage{None: screen.Empty{Icon: "map-pin", Title: "没有外县的就诊记录", Text: "在互通县就诊的体征和报告可回传本县"}}
	all, err := care.All(l, VisitKind, VisitsByPerson.For(person).NewestFirst())
	for i := range all {
		v := &all[i].Value
		if !v.Came {
			continue
		}
		l.Saw(person, len(v.Told)+1)
		out.Visits = append(out.Visits, VisitPart{Told: parts(v.Told), Words: v.Note, Who: screen.Summary{Rows: []screen.SummaryRow{
			{Key: "时间", Value: screen.Stamp(v.At)}, {Key: "地点", Value: strings.TrimSpace(v.Title + " " + v.Place)}, {Key: "医生", Value: v.Doctor}}}})
	}
	return out, err
}

// visitTable lists the visits that other counties sent home, newest first.
func visitTable(l *care.Look, in list.Query) (screen.Table, error) {
	row := func(f care.Found[Visit]) (list.Values, error) {
		v := &f.Value
		if !v.Came {
			return list.Values{}, nil
		}
		p, _, err := care.Read(l, care.ResidentKind, v.Person)
		if errors.Is(err, protocol.ErrNotFound) {
			return list.Values{}, nil // their record is still on its way
		}
		if care.IsRefusal(err) {
			return list.Values{}, nil // not this doctor's patient
		}
		who := screen.Cell{Text: p.Name, Href: "/away/person/" + string(v.Person)}
		return list.Values{Person: v.Person, Cells: []any{v.At, who, strings.TrimSpace(v.Title + " " + v.Place)}}, err
	}
	return list.List[list.Values]{
		Name: "visits", Title: "本县居民在外县的就诊", Path: "/away", History: true,
		Empty: "还没有外县送回来的就诊", Hint: "外县医生回传的本县居民就诊结果在此显示",
		Columns: list.Positional([]string{"时间", "姓名", "地点"}),
		Rows:    list.Mapped(care.Each(l, VisitKind, AllVisits.NewestFirst()), row),
		Person:  (*list.Values).Patient,
	}.Show(l, in)
}
