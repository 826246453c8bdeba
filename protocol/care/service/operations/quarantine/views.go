package quarantine

import (
	"iter"
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
)

// states in the order in which they are listed.
var states = []struct {
	state State
	mark  screen.Mark
}{
	{Stuck, screen.Mark{Kind: screen.Warn, Text: "等人处理"}},
	{Retrying, screen.Mark{Kind: screen.Calm, Text: "正在再试"}},
	{Dropping, screen.Mark{Kind: screen.Calm, Text: "正在放到一边"}},
	{Waits, screen.Mark{Kind: screen.Calm, Text: "在等别的记录"}},
	{Aside, screen.Mark{Kind: screen.Info, Text: "已放到一边"}},
}

var causeWords = map[Cause]string{
	CauseWaits:   "它所依据的记录尚未到，到了会自动继续",
	CauseContent: "里面有县里存不进去的内容，升级后可以再试",
	CauseFrame:   "整包读不出来，升级后可以再试",
}

var laneWords = [protocol.Lanes]string{"紧急记录", "诊疗记录", "管理记录", "影像记录"}

func showParked(l *care.Look, in list.Query) (screen.Table, error) {
	var rows []iter.Seq2[list.Values, error]
	for _, s := range states {
		q := ParkedRecordsByState.Where(string(s.state))
		rows = append(rows, list.From(l, q, func(f care.Found[Parked]) (list.Values, bool) { return row(l, &f, &s.mark), true }))
	}
	return list.List[list.Values]{
		Name:    "parked",
		Title:   "未能入库的记录",
		Empty:   "没有放不进去的记录",
		Hint:    "有问题的记录单独放在这里，不耽误别的记录",
		Path:    consolePath,
		History: true,
		Columns: list.Headed([]screen.Column{
			{Label: "时间"}, {Label: "站点"}, {Label: "记录||entry"}, {Label: "原因"},
			{Label: "受阻记录", Numeric: true}, {Label: "状态"}, {Label: "处理", Hidden: true},
		}),
		Rows: list.Join(rows...),
	}.Show(l, in)
}

func showDifferences(l *care.Look, in list.Query) (screen.Table, error) {
	q := AllDifferences.NewestFirst()
	return list.List[list.Values]{
		Name:    "differences",
		Title:   "站点核对差异",
		Empty:   "各站与县里一致",
		Hint:    "核对出差别时会自动补齐，并记在这里",
		Path:    consolePath,
		History: true,
		Columns: list.Headed([]screen.Column{
			{Label: "时间"}, {Label: "站点"}, {Label: "站里补上", Numeric: true},
			{Label: "县里补上", Numeric: true}, {Label: "状态"},
		}),
		Rows: list.From(l, q, func(f care.Found[Difference]) (list.Values, bool) { return differenceRow(l, &f.Value), true }),
	}.Show(l, in)
}

func row(l *care.Look, f *care.Found[Parked], mark *screen.Mark) list.Values {
	v := &f.Value
	cells := []screen.Cell{
		{Text: v.Since.In(care.Zone).Format("2006-01-02 15:04")}, {Text: care.SiteLabel(l, v.Site)},
		{Text: laneWords[v.Lane%protocol.Lanes], Note: v.Position},
		{Text: causeWords[v.Cause], Note: v.Words}, {Text: strconv.Itoa(v.Behind)}, {Mark: mark, Note: v.Why, NoteRecorded: true}, {},
	}
	again := screen.Button{Label: "再试一次", Action: "/do/" + string(Retry), Icon: "refresh-cw",
		Fields: []screen.Hidden{{Name: "id", Value: string(f.Ref.ID)}, {Name: "next", Value: consolePath}}}
	switch v.State {
	case Stuck:
		cells[6].Buttons = []screen.Button{again, {Label: "搁置", Href: "/quarantine/" + string(f.Ref.ID)}}
	case Aside:
		cells[6].Buttons = []screen.Button{again}
	}
	return list.Row("", cells)
}

func differenceRow(l *care.Look, v *Difference) list.Values {
	mark := screen.Mark{Kind: screen.Good, Text: "已自动补齐"}
	switch {
	case v.Walk:
		mark = screen.Mark{Kind: screen.Warn, Text: "没有找到差在哪里，正在全部重新核对"}
	case v.Foreign > 0:
		mark = screen.Mark{Kind: screen.Warn, Text: "县里缺别的站点的记录，等那个站点补"}
	}
	return list.Row("", []screen.Cell{{Text: v.At.In(care.Zone).Format("2006-01-02 15:04")}, {Text: care.SiteLabel(l, v.Site)},
		{Text: strconv.Itoa(v.Fetched)}, {Text: strconv.Itoa(v.Offered)}, {Mark: &mark}})
}

// OnePage asks why an entry is set aside for good.
type OnePage struct {
	ID      care.ID
	Summary screen.Summary
	Why     screen.Field
	May     bool
}

func one() care.View {
	return care.Show(care.View{Name: "quarantine.one", Purpose: care.ForOperations, Roles: keepers},
		func(l *care.Look, in SetAsideForm) (OnePage, error) {
			v, _, err := care.Read(l, ParkedKind, in.ID)
			if err != nil {
				return OnePage{}, err
			}
			return OnePage{ID: in.ID, May: v.State == Stuck,
				Summary: screen.Summary{Rows: []screen.SummaryRow{
					{Key: "站点", Value: care.SiteLabel(l, v.Site)}, {Key: "记录||entry", Value: v.Position},
					{Key: "原因", Value: causeWords[v.Cause]}, {Key: "受阻记录", Value: strconv.Itoa(v.Behind)}}},
				Why: screen.Field{Name: "why", Label: "搁置原因", Hint: "记录本身会一直保存，等着它的会继续", Value: in.Why, MaxLength: 200},
			}, nil
		})
}

// SetAsideForm takes the fields of the action, so that what was typed is still
// there after a refusal; it checks nothing.
type SetAsideForm struct {
	ID  care.ID `json:"id"`
	Why string  `json:"why,omitempty"`
}
