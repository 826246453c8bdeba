package lecture

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/captions"
)

func waiting(l *care.Look) ([]care.Count, error) {
	if !slices.Contains(editors, l.Actor.Role) || l.Site() != protocol.County {
		return nil, nil
	}
	drafts, err1 := care.Tally(l, draftsByState.Where(pending).NewestFirst())
	posts, err2 := care.Tally(l, postsByState.Where(pending).NewestFirst())
	return slices.DeleteFunc([]care.Count{
		{Label: "待审核的讲座", Icon: "tv", Path: "/lecture/library", Count: drafts},
		{Label: "待审核的留言", Icon: "message-circle", Path: "/lecture/moderation", Count: posts},
	}, func(c care.Count) bool { return c.Count == 0 }), cmp.Or(err1, err2)
}

var stateMarks = map[string]*screen.Mark{
	editing:   {Kind: screen.Info, Text: "草稿"},
	pending:   {Kind: screen.Calm, Text: "待审核"},
	published: {Kind: screen.Good, Text: "已发布"},
	withdrawn: {Kind: screen.Warn, Text: "已下架"},
}

func (l *Lecture) versionCell() screen.Cell {
	if l.Version == 0 {
		return screen.Cell{Text: "—"}
	}
	return screen.Cell{Text: "v" + strconv.Itoa(l.Version), Mark: stateMarks[l.State]}
}

type libraryRow struct {
	id    care.ID
	draft draft
	live  Lecture
}

func libraryView() care.View {
	return care.Show(staffView("lecture.library"), func(l *care.Look, in list.Query) (screen.Table, error) {
		q := allDrafts.NewestFirst()
		q.Shut = true
		return list.List[libraryRow]{
			Title: "全部讲座", Empty: "暂无讲座", Path: "/lecture/library",
			Rows: list.From(l, q, func(f care.Found[struct{}]) (libraryRow, bool) { return libraryRow{id: f.Ref.ID}, true }),
			Fill: func(r *libraryRow) (err error) {
				if r.draft, err = find(l, draftKind, r.id); err != nil {
					return err
				}
				r.live, err = care.ReadOrNone(l, lectureKind, r.id)
				return err
			},
			Columns: []list.Column[libraryRow]{
				{Label: "讲座标题", Value: func(r *libraryRow) any {
					return screen.Cell{Text: r.draft.Content.Title, Href: pathOf("draft", r.id)}
				}},
				{Label: "讲座分类", Value: func(r *libraryRow) any { return list.Word(categoryOf(r.draft.Content.Category).label) }},
				{Label: "线上版本", Value: func(r *libraryRow) any { return r.live.versionCell() }},
				{Label: "最新稿", Value: func(r *libraryRow) any { return stateMarks[r.draft.State] }},
				{Label: "更新时间", Value: func(r *libraryRow) any { return r.draft.At }},
			},
		}.Show(l, in)
	})
}

type editPage struct {
	Hidden    []screen.Hidden
	Fields    []screen.Field
	Generated screen.Choices
	Questions [3][]screen.Field
}

func contentForm(c *Content) (out editPage) {
	var options []screen.Option
	for _, cat := range categories {
		options = append(options, screen.Option{Value: cat.code, Label: cat.label})
	}
	out.Fields = []screen.Field{
		{Name: "title", Label: "讲座标题", Value: c.Title},
		{Name: "category", Label: "讲座分类", Value: c.Category, Type: "select", Options: options},
		{Name: "author", Label: "主讲人和单位", Value: c.Author},
		{Name: "source", Label: "内容依据", Value: c.Source, Hint: "所依据的指南或规范"},
		{Name: "keywords", Label: "推荐关键词", Value: strings.Join(c.Keywords, " "), Optional: true,
			Hint: "诊断、检查名称或异常指标，用空格分开。例如：糖尿病 糖化血红蛋白 血糖偏高"},
	}
	out.Generated = screen.Choices{Name: "generated", Legend: "内容标识", Many: true,
		Options: []screen.Option{{Value: "true", Label: "含 AI 生成内容", Checked: c.Generated}}}
	return out
}

func editView() care.View {
	return care.Show(staffView("lecture.edit"), func(l *care.Look, in Named) (out editPage, err error) {
		var dr draft
		if in.Lecture != "" {
			dr, err = find(l, draftKind, in.Lecture)
		}
		c := &dr.Content
		out = contentForm(c)
		out.Hidden = hidden("lecture", string(in.Lecture), "edit", strconv.Itoa(dr.Edit), "next", "/lecture/draft/{about}")
		for i := range out.Questions {
			q, answer, prefix := Question{}, "", fmt.Sprintf("q%d.", i+1)
			if i < len(c.Quiz) {
				q, answer = c.Quiz[i], strconv.Itoa(c.Quiz[i].Answer)
			}
			out.Questions[i] = []screen.Field{
				{Name: prefix + "text", Label: "题干", Value: q.Text, Optional: true},
				{Name: prefix + "options", Label: "选项，每行一个", Value: strings.Join(q.Options, "\n"),
					Type: "textarea", Optional: true},
				{Name: prefix + "answer", Label: "正确选项的序号", Value: answer, Type: "number", Width: 3, Optional: true},
				{Name: prefix + "why", Label: "答案解析", Value: q.Why, Optional: true},
			}
		}
		return out, err
	})
}

type draftPage struct {
	ID care.ID
	draft
	Media     string
	Live, Own bool
	Facts     screen.Summary
	Cues      []captions.Cue
	Hidden    []screen.Hidden
	Scores    screen.Table
	Comments  paged[shownComment]
}

func (p draftPage) Frame(c *screen.Chrome) { c.Title = p.Content.Title }

func (draftPage) ReasonField(form string) screen.Field {
	return screen.Field{Name: "reason", Apart: form, Label: map[string]string{"return": "退回原因", "": "下架原因"}[form]}
}

func draftView() care.View {
	return care.Show(staffView("lecture.draft"), func(l *care.Look, in lectureInput) (draftPage, error) {
		id := in.Lecture
		dr, err := find(l, draftKind, id)
		if err != nil {
			return draftPage{}, err
		}
		lec, err1 := care.ReadOrNone(l, lectureKind, id)
		posts, err2 := comments(l, id, 10, in.Page, pathOf("draft", id))
		scores, err3 := scoreRow(l, id, &lec)
		out := draftPage{
			ID: id, draft: dr, Media: pathOf("preview", id), Comments: posts,
			Scores: screen.Table{Caption: scoresTitle, Columns: scoreColumns, Rows: []screen.Row{scores}},
			Live:   lec.State == published, Own: slices.Contains(dr.Editors, l.Actor.ID),
			Hidden: hidden("lecture", string(id), "edit", strconv.Itoa(dr.Edit)),
		}
		text, err := dr.track().text(l)
		if err != nil {
			return out, err
		}
		out.Cues, _ = captions.Parse([]byte(text)) // none before the upload
		c, live := &dr.Content, lec.versionCell()
		out.Facts.Rows = []screen.SummaryRow{
			{Key: "最新稿", Value: dr.Reason, Recorded: true, Mark: stateMarks[dr.State]},
			{Key: "线上版本", Value: live.Text, Mark: live.Mark},
			{Key: "讲座分类", Value: categoryOf(c.Category).label},
			{Key: "主讲人和单位", Value: c.Author},
			{Key: "内容依据", Value: c.Source},
			{Key: "推荐关键词", Value: cmp.Or(strings.Join(c.Keywords, " "), "—")},
			{Key: "时长和大小", Value: fmt.Sprintf("%s · %.1f MB", c.Video.Length(), float64(c.Video.Size)/(1<<20))},
		}
		return out, cmp.Or(err1, err2, err3)
	})
}

const scoresTitle = "线上版本的学习效果（每项取最近 200 次）"

var scoreColumns = []screen.Column{{Label: "讲座标题"}, {Label: "完播率"}, {Label: "答题正确率"}, {Label: "平均评分"}, {Label: "修订任务"}}

func scoreRow(r protocol.Reader, id care.ID, lec *Lecture) (screen.Row, error) {
	cells := []screen.Cell{{Text: lec.Content.Title, Note: lec.versionCell().Text, Href: pathOf("draft", id)}}
	for _, m := range metrics {
		mean, n, err := m.mean(r, id, lec)
		if err != nil {
			return screen.Row{}, err
		}
		cell := screen.Cell{Text: "—"}
		if n > 0 {
			cell = screen.Cell{Text: fmt.Sprintf(m.format, mean), Note: fmt.Sprintf("n=%d", n)}
		}
		if m.low(mean, n) {
			cell.Mark = &screen.Mark{Kind: screen.Warn, Text: "未达标"}
		}
		cells = append(cells, cell)
	}
	task := screen.Cell{Mark: &screen.Mark{Kind: screen.Warn, Text: "待修订"}}
	_, err := r.Heads(care.TaskKind.Ref(revisionTask(id, lec.Version)))
	if errors.Is(err, protocol.ErrNotFound) {
		task, err = screen.Cell{Buttons: []screen.Button{{Label: "发起修订", Action: "/do/lecture.request-revision",
			Fields: hidden("lecture", string(id), "version", strconv.Itoa(lec.Version))}}}, nil
	}
	return screen.Row{Cells: append(cells, task)}, err
}

func dashboardView() care.View {
	type row struct {
		care.Found[Lecture]
		scores screen.Row
	}
	var columns []list.Column[row]
	for i, c := range scoreColumns {
		columns = append(columns, list.Column[row]{Label: c.Label, Value: func(r *row) any { return r.scores.Cells[i] }})
	}
	return care.Show(staffView("lecture.dashboard"), func(l *care.Look, in list.Query) (screen.Table, error) {
		return list.List[row]{
			Title: scoresTitle, Empty: "暂无讲座", Path: "/lecture/dashboard", Columns: columns,
			Rows: list.From(l, publishedQuery(), func(f care.Found[Lecture]) (row, bool) { return row{Found: f}, true }),
			Fill: func(r *row) (err error) {
				r.scores, err = scoreRow(l, r.Ref.ID, &r.Value)
				return err
			},
		}.Show(l, in)
	})
}
