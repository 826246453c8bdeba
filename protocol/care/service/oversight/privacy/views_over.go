package privacy

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
)

// OverPage lists whose records are over, and the certificates. People stand there by
// their numbers: nobody needs a name for it.
type OverPage struct {
	Served    screen.Summary // what goes by itself
	Due, Done screen.Table
	More      string // where the search goes on, or ""
	Hold      []screen.Field
}

type overInput struct {
	list.Query
	After time.Time `json:"after,omitzero"` // registered behind this time
	// What was typed into the form stays after a refusal.
	Person string `json:"person,omitempty"`
	Why    string `json:"why,omitempty"`
}

// searched is how many people one page looks at: the oldest first.
const searched = 200

func (k inventory) over() care.View {
	return care.Show(care.View{Name: "privacy.over", Roles: care.Roles(care.Supervisor, care.Security, care.Auditor), Purpose: care.ForOperations, Place: care.InCounty, Personal: true, Reads: 5},
		func(l *care.Look, in overInput) (OverPage, error) {
			out := OverPage{
				Due: screen.Table{Caption: "待销毁记录", Columns: []screen.Column{{Label: "居民编号"}, {Label: "末次就诊"}, {Label: "几条", Numeric: true}, {Label: "处理", Hidden: true}},
					Empty: &screen.Empty{Icon: "circle-check", Title: "没有期满的记录", Text: "诊疗记录从最后一次就诊起保存 15 年"}},
			}
			s, err := care.ReadOrNone(l, SweepKind, sweepID)
			if err != nil {
				return out, err
			}
			out.Served = screen.Summary{Title: "办事的记录满 3 年自动销毁", Rows: []screen.SummaryRow{{Key: "这一轮开始", Value: "暂无到期记录"}}}
			if !s.Began.IsZero() {
				out.Served.Rows = []screen.SummaryRow{{Key: "这一轮开始", Value: day(s.Began)}, {Key: "销毁了几条", Value: count(s.Gone)}}
			}
			if l.Actor.Role == care.Supervisor {
				out.Hold = []screen.Field{{Name: "person", Label: "居民编号", Width: 30, Value: in.Person}, {Name: "why", Label: "原因", Hint: "例如案号或纠纷编号", MaxLength: 200, Value: in.Why}}
				if err := k.due(l, in, &out); err != nil {
					return out, err
				}
			}
			l.Saw("", len(out.Due.Rows))
			out.Done, err = destructions(l).Show(l, in.Query)
			return out, err
		})
}

func destructions(l *care.Look) list.List[list.Values] {
	row := func(f care.Found[Destruction]) (list.Values, error) {
		c := &f.Value
		mark := screen.Mark{Kind: screen.Good, Text: "已销毁"}
		cells := []screen.Cell{
			{Text: day(c.At), Note: care.StaffLabel(l, c.Proposed)}, {Text: string(c.Person)}, {Text: count(c.Records)},
			{Mark: &mark, Note: care.StaffLabel(l, c.Approved)}, {Text: c.Digest[:16]}, {},
		}
		switch c.State {
		case Begun:
			mark = screen.Mark{Kind: screen.Warn, Text: "正在销毁"}
			cells[2].Note = count(c.Gone) + "/" + count(c.Revisions) // with what was written in them before
		case Stopped:
			mark = screen.Mark{Kind: screen.Calm, Text: "本人再次就诊，已停止"}
			cells[2].Note = count(c.Gone) + "/" + count(c.Revisions)
		case Proposed:
			mark = screen.Mark{Kind: screen.Warn, Text: "等安全管理员批准"}
			if l.Actor.Role == care.Security {
				cells[5].Buttons = []screen.Button{{Label: "批准销毁", Look: screen.Danger, Action: "/do/privacy.destroy",
					Fields: []screen.Hidden{{Name: "destruction", Value: string(f.Ref.ID)}, {Name: "next", Value: "/privacy/ended"}}}}
			}
		}
		return list.Row(c.Person, cells), nil
	}
	q := AllDestructions.NewestFirst()
	return list.List[list.Values]{
		Title:   "销毁清单",
		Empty:   "尚未销毁过",
		Hint:    "每次销毁都留下清单，一直保存",
		Path:    "/privacy/ended",
		History: true,
		Person:  (*list.Values).Patient,
		Columns: list.Headed([]screen.Column{
			{Label: "提出日期"}, {Label: "居民编号"}, {Label: "几条", Numeric: true}, {Label: "状态"},
			{Label: "校验码"}, {Label: "处理", Hidden: true},
		}),
		Rows: list.Mapped(care.Each(l, DestructionKind, q), row),
	}
}

// due looks through those who registered long enough ago.
func (k inventory) due(l *care.Look, in overInput, out *OverPage) error {
	long := l.Now().AddDate(-protocol.RetainClinical.Years(), 0, 0)
	people, more, err := care.First(l, care.ResidentKind, care.ResidentsByRecent.Since(in.After).Before(long), searched)
	if err != nil {
		return err
	}
	for _, p := range people {
		names, err := care.Names(l, p.Ref.ID)
		if err != nil {
			return err
		}
		if names[0] != p.Ref.ID {
			continue // with the record that people open
		}
		over, last, err := k.ended(l, names)
		if _, kept := protocol.AsRefusal(err); kept || err == nil && len(over) == 0 {
			continue
		}
		if err != nil {
			return err
		}
		over = slices.CompactFunc(over, func(a, b protocol.Head) bool { return a.Ref == b.Ref })
		out.Due.Rows = append(out.Due.Rows, screen.Row{Cells: []screen.Cell{{Text: string(p.Ref.ID)}, {Text: day(last)}, {Text: count(len(over))},
			{Buttons: []screen.Button{{Label: "提出销毁", Action: "/do/privacy.propose", Fields: []screen.Hidden{{Name: "person", Value: string(p.Ref.ID)}, {Name: "next", Value: "/privacy/ended"}}}}}}})
	}
	if more {
		out.More = "/privacy/ended?after=" + people[searched-1].Value.Registered.Add(time.Nanosecond).UTC().Format("2006-01-02T15:04:05.999999999Z")
	}
	return nil
}
