package othercounty

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/neighbour"
)

// NeighboursPage is which counties know this one, and the card by which others learn of it.
type NeighboursPage struct {
	Table screen.Table
	Own   *screen.Summary // nil: this county has no line to others
	Card  string
	Text  *screen.Field // for another county's card
}

// officials look after who knows whom.
var officials = care.Roles(care.Operator, care.Security, care.Auditor)

var standings = map[Standing]screen.Mark{
	Introduced: {Kind: screen.Calm, Text: "等安全管理员核对"},
	Trusted:    {Kind: screen.Good, Text: "可以互通"},
	Parted:     {Kind: screen.Warn, Text: "已停止"},
}

func neighboursPage() care.View {
	return care.Show(care.View{
		Name: "away.neighbours", Roles: officials, Purpose: care.ForOperations, Place: care.InCounty,
	}, func(l *care.Look, in list.Query) (out NeighboursPage, _ error) {
		all, err := Neighbours(l)
		if err != nil {
			return out, err
		}
		var rows []list.Values
		for i := range all {
			n := &all[i]
			if n.Standing == Own {
				out.Card, out.Own = n.Text, &screen.Summary{Title: "本县", Rows: []screen.SummaryRow{{Key: "县", Value: n.Title}, {Key: "简称", Value: string(n.Name)}, {Key: "核对码", Value: n.Fingerprint()}}}
				continue
			}
			mark, agreement := standings[n.Standing], ""
			why := care.MayGive(l, care.NeighbourPartner(string(n.Name)))
			if refusal, refused := protocol.AsRefusal(why); refused && n.Standing == Trusted {
				mark, agreement = screen.Mark{Kind: screen.Bad, Text: "已暂停"}, refusal.Words
			} else if why != nil && !refused {
				return out, why
			}
			rows = append(rows, list.Row("", []screen.Cell{{Text: n.Title, Href: "/away/neighbours/" + string(n.Name)},
				{Text: string(n.Name)}, {Text: n.Phone}, {Mark: &mark, Note: agreement}}))
		}
		out.Table, err = list.List[list.Values]{
			Title: "县际互联", Empty: "尚未登记邻县", Hint: "把本县的介绍信交给对方，再粘贴他们的", Path: "/away/neighbours",
			Columns: list.Positional([]string{"县", "简称", "电话", "状态"}),
			Rows:    list.Of(rows),
		}.Show(l, in)
		if l.Actor.Role == care.Operator {
			out.Text = &screen.Field{Name: "text", Label: "对方县的介绍信", Hint: "从 XYC1 开始，全部粘贴进来", Type: "textarea", MaxLength: 16000}
		}
		return out, err
	})
}

// NeighbourPage is one other county, with what a security officer does about it.
type NeighbourPage struct {
	County neighbour.Name
	Facts  screen.Summary
	Read   *screen.Field // the fingerprint as somebody there reads it
	Why    *screen.Field // of a parting
}

type byCounty struct {
	County neighbour.Name `json:"county"`
}

func neighbourPage() care.View {
	return care.Show(care.View{
		Name: "away.neighbour", Roles: officials, Purpose: care.ForOperations, Place: care.InCounty,
	}, func(l *care.Look, in byCounty) (NeighbourPage, error) {
		n, err := other(l, in.County)
		if err != nil {
			return NeighbourPage{}, err
		}
		mark := standings[n.Standing]
		out := NeighbourPage{County: n.Name, Facts: screen.Summary{Rows: []screen.SummaryRow{{Key: "县", Value: n.Title}, {Key: "简称", Value: string(n.Name)},
			{Key: "电话", Value: n.Phone}, {Key: "状态", Mark: &mark}, {Key: "时间", Value: screen.Stamp(n.At)}}}}
		for _, d := range n.Doors {
			out.Facts.Rows = append(out.Facts.Rows, screen.SummaryRow{Key: "地址", Value: d})
		}
		if n.Why != "" {
			out.Facts.Rows = append(out.Facts.Rows, screen.SummaryRow{Key: "说明", Value: n.Why})
		}
		if l.Actor.Role != care.Security {
			return out, nil
		}
		// The fingerprint is not shown here: it is to be heard from the other county.
		if n.Standing != Trusted {
			out.Read = &screen.Field{Name: "read", Label: "对方念的核对码", Hint: "打对方县公开的电话，请他们念“本县”一栏的核对码", MaxLength: 24, Width: 24}
		}
		if n.Standing != Parted {
			out.Why = &screen.Field{Name: "why", Label: "停止原因", MaxLength: 100}
		}
		return out, nil
	})
}
