package bulkimport

import (
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
)

var phaseMarks = map[Phase]screen.Mark{
	Running:     {Kind: screen.Info, Text: "正在导入"},
	Finished:    {Kind: screen.Good, Text: "已完成"},
	Withdrawing: {Kind: screen.Warn, Text: "正在撤回"},
	Withdrawn:   {Kind: screen.Calm, Text: "已撤回"},
}

func (v *Import) mark(stalled bool) *screen.Mark {
	if stalled {
		return &screen.Mark{Kind: screen.Bad, Text: "已中断"}
	}
	return new(phaseMarks[v.Phase])
}

func staffName(r protocol.Reader, id care.ID) (string, error) {
	member, err := care.ReadOrNone(r, care.StaffKind, id)
	if member.Name == "" {
		return string(id), err
	}
	return member.Name, err
}

// ImportsPage lists imports, newest first.
type ImportsPage struct{ Table screen.Table }

func (j *Jobs) importList(l *care.Look, in list.Query) (ImportsPage, error) {
	q := AllImports.NewestFirst()
	if l.Actor.Role == care.Doctor {
		q = ImportsByAuthor.For(l.Actor.ID).NewestFirst()
	}
	type row = care.Found[Import]
	t, err := list.List[row]{
		Title:   "居民导入记录",
		Empty:   "尚未导入居民",
		Path:    importsPath,
		History: true,
		Rows:    care.Each(l, ImportKind, q),
		Columns: []list.Column[row]{
			{Label: "时间", Value: func(f *row) any { return f.Value.At }, Link: func(f *row) string { return ImportPath(f.Ref.ID) }},
			{Label: "名册", Value: func(f *row) any { return list.Word(tableTitles[f.Value.Table]) }},
			{Label: "导入人", Value: func(f *row) any { return care.StaffLabel(l, f.Value.By) }},
			{Label: "行数", Numeric: true, Value: func(f *row) any { return f.Value.Rows }},
			{Label: "状态", Value: func(f *row) any {
				_, stalled := j.state(f.Ref.ID, &f.Value, l.Now())
				return f.Value.mark(stalled)
			}},
		},
	}.Show(l, in)
	if t.Empty != nil {
		t.Empty.General = true
	}
	return ImportsPage{t}, err
}

// ImportPage is one import's progress and outcome.
type ImportPage struct {
	Import
	Path        string
	RunsHere    bool
	Stalled     bool
	Done, Total int // of the run or the withdrawal
	Facts       screen.Summary
}

var resultLabels = map[Result]string{
	Added:     "新增居民",
	Updated:   "补充或更新",
	Unchanged: "没有变化",
	Disputed:  "身份不一致，交村医核实",
	Refused:   "有问题，未导入",
}

// Summary words the counts.
func (c Counts) Summary() []screen.SummaryRow {
	return []screen.SummaryRow{
		{Key: resultLabels[Added], Value: strconv.Itoa(c.Added)},
		{Key: resultLabels[Updated], Value: strconv.Itoa(c.Updated)},
		{Key: resultLabels[Unchanged], Value: strconv.Itoa(c.Unchanged)},
		{Key: resultLabels[Disputed], Value: strconv.Itoa(c.Disputed)},
		{Key: resultLabels[Refused], Value: strconv.Itoa(c.Refused)},
	}
}

func (j *Jobs) importPage(l *care.Look, in ImportQuery) (ImportPage, error) {
	v, err := readImport(l, l.Actor, in.Import)
	if err != nil {
		return ImportPage{}, err
	}
	by, err := staffName(l, v.By)
	if err != nil {
		return ImportPage{}, err
	}
	page := ImportPage{Import: v, Path: ImportPath(in.Import)}
	page.RunsHere, page.Stalled = j.state(in.Import, &v, l.Now())
	page.Done, page.Total = v.Counts.Stored()+v.Counts.Refused, v.Rows
	page.Facts.Rows = append([]screen.SummaryRow{
		{Key: "名册", Value: tableTitles[v.Table]},
		{Key: "状态", Mark: v.mark(page.Stalled)},
		{Key: "导入人", Value: by, Recorded: true},
		{Key: "时间", Value: screen.Stamp(v.At)},
		{Key: "文件摘要（SM3）", Value: v.Digest[:min(len(v.Digest), 16)], Recorded: true},
	}, v.Counts.Summary()...)
	if v.WithdrawnBy == "" {
		return page, nil
	}
	if by, err = staffName(l, v.WithdrawnBy); err != nil {
		return ImportPage{}, err
	}
	page.Done = v.Withdrawal.Removed + v.Withdrawal.Kept
	page.Total = max(page.Done, v.Counts.Stored())
	page.Facts.Rows = append(page.Facts.Rows,
		screen.SummaryRow{Key: "撤回人", Value: by, Recorded: true},
		screen.SummaryRow{Key: "已撤回的行", Value: strconv.Itoa(v.Withdrawal.Removed)},
		screen.SummaryRow{Key: "已使用，保留的行", Value: strconv.Itoa(v.Withdrawal.Kept)})
	return page, nil
}
