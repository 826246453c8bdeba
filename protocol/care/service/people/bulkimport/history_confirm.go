package bulkimport

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/screen"
)

// maxConfirmed keeps one confirmation, with the medication list's copies, within the writes of a Change.
const maxConfirmed = 20

// historyQuestions is a chart.SummaryQuestions: one question for the whole imported history, and one for disputed rows.
func historyQuestions(l *care.Look, person care.ID, s *summary.Summary, next string) (out []screen.Prompt, _ error) {
	open := slices.DeleteFunc(slices.Concat(s.Allergies, s.Conditions, s.Medicines), func(e summary.Entry) bool {
		return !confirmable(&e)
	})
	if len(open) > 0 {
		all, err := readImportsOf(care.NewSummaryReader(l), person)
		if err != nil {
			return nil, err
		}
		out = append(out, confirmPrompt(person, open[:min(len(open), maxConfirmed)], all, next))
	}
	if !l.MayOpen(disputePrefix+string(person)) || care.NeedChart(l, person) != nil {
		return out, nil
	}
	all, err := readImportsOf(care.NewSummaryReader(l), person)
	if err != nil {
		return nil, err
	}
	if len(all.disputed()) == 0 {
		return out, nil
	}
	return append(out, screen.Prompt{
		Question: "有一份导入资料可能是这位患者的",
		Source:   "身份资料不一致。证件号不同的，核实之前其病史不参与用药审核",
		Answers:  []screen.Button{{Label: "核实身份", Href: disputePrefix + string(person)}},
	}), nil
}

// confirmable leaves out an item that was not read in full. It is decided alone, beside its original words.
func confirmable(e *summary.Entry) bool { return e.Imported() && !e.Unread }

func confirmPrompt(person care.ID, open []summary.Entry, all importsOf, next string) screen.Prompt {
	fields := []screen.Hidden{{Name: "person", Value: string(person)}, {Name: "next", Value: next}}
	words := map[summary.Fact][]string{}
	var older []string
	for i := range open {
		e := &open[i]
		fields = append(fields, screen.Hidden{Name: "entries", Value: e.Handle()})
		text := e.Name
		if e.Fact == summary.Allergy {
			text = prose.AllergyWords(e)
		}
		words[e.Fact] = append(words[e.Fact], text)
		if !slices.ContainsFunc(e.Current, func(s *summary.Statement) bool { return !all.outdated(s.Source, s.Fact) }) {
			older = append(older, text)
		}
	}
	p := screen.Prompt{
		Question: "请向患者核实原系统导入的病史",
		Source:   "过敏：%s；疾病：%s；长期用药：%s。“—”表示没有可确认的记录，仍需询问",
		Answers:  []screen.Button{{Label: "全部属实，确认", Action: "/do/" + string(actConfirm), Fields: fields}},
	}
	for _, fact := range historyFacts {
		p.Args = append(p.Args, cmp.Or(strings.Join(words[fact], "、"), "—"))
	}
	if older != nil {
		p.Source = "过敏：%s；疾病：%s；长期用药：%s。其中 %s 来自较早的导入，较新的导入里没有，请问清现在的情况"
		p.Args = append(p.Args, strings.Join(older, "、"))
	}
	if summaryPath := "/record/summary/" + string(person); next != summaryPath {
		p.Answers = append(p.Answers, screen.Button{Label: "有出入，逐项核实", Href: summaryPath})
	}
	return p
}

type confirmInput struct {
	care.AboutPerson
	Entries []string `json:"entries"` // see summary.Entry.Handle
}

// Check implements care.Checked.
func (in confirmInput) Check() error {
	if len(in.Entries) == 0 || len(in.Entries) > maxConfirmed {
		return protocol.Refuse("too-many", "一次最多登记 %d 项", maxConfirmed)
	}
	return nil
}

// confirmHistory makes a clinician's statement of each entry. A medicine is confirmed by its name alone: its dose comes
// with a prescription or an adjustment.
func confirmHistory(d *care.Deed, in confirmInput) error {
	var decisions []summary.Statement
	for _, handle := range slices.Compact(sorting.Sorted(slices.Values(in.Entries))) {
		e, err := chart.ChosenEntry(d, in.Person, handle, historyFacts...)
		if err != nil {
			return err
		}
		if !confirmable(&e) || !e.Holds() {
			return protocol.Refuse("summary-changed", "这一项刚有变动，请核对后重新选择")
		}
		s := e.Decide(e.Status, e.Detail)
		s.Protected = e.Protected
		// The page showed no other report, and an allergy's other wordings go on counting.
		s.Replaces = e.SeenExcept(func(o *summary.Statement) bool {
			return !o.Imported() || e.Fact == summary.Allergy && o.ID != e.ID
		})
		decisions = append(decisions, s)
	}
	for _, s := range decisions {
		if _, err := chart.RecordStatement(d, s); err != nil {
			return err
		}
	}
	return nil
}

var factLabels = map[summary.Fact]string{summary.Allergy: "过敏史", summary.Condition: "慢性病", summary.Medicine: "长期用药"}

// originalWords is a chart.SummarySection: what the imports said, and whether the checks understand it.
func originalWords(l *care.Look, person care.ID, _ *summary.Summary) (screen.Table, []screen.Button, error) {
	r := care.NewSummaryReader(l)
	all, err := readImportsOf(r, person)
	if err != nil {
		return screen.Table{}, nil, err
	}
	t := screen.Table{Columns: []screen.Column{{Label: "类别"}, {Label: "记录原文"}, {Label: "识别结果"}, {Label: "导入日期"}}}
	var seen []Item
	protected := all.protection()
	for _, f := range all.counting() {
		for _, item := range f.Value.Items {
			source := summary.Statement{Source: f.Ref, Reporter: summary.ByImport, Protected: protected(item)}
			may, err := care.MayShowStatement(l, person, &source)
			if err != nil {
				return screen.Table{}, nil, err
			}
			if !may || slices.Contains(seen, item) {
				continue
			}
			seen = append(seen, item)
			read, err := item.statements(r, historyFacts)
			if err != nil {
				return screen.Table{}, nil, err
			}
			imported := screen.Cell{Text: f.Value.At.In(care.Zone).Format(time.DateOnly)}
			if all.outdated(f.Ref, item.Fact) {
				imported.Mark = &screen.Mark{Kind: screen.Warn, Text: "较新的导入里没有"}
			}
			t.Caption = "原系统导入的原始记录"
			t.Rows = append(t.Rows, screen.Row{Cells: []screen.Cell{
				{Text: factLabels[item.Fact]},
				{Text: item.Words, Recorded: true},
				{Mark: recognition(read)},
				imported,
			}})
		}
	}
	return t, nil, nil
}

func recognition(read []summary.Statement) *screen.Mark {
	unread := slices.ContainsFunc(read, func(s summary.Statement) bool { return s.Unread })
	checked := slices.ContainsFunc(read, func(s summary.Statement) bool { return s.Code != "" })
	switch {
	case len(read) == 0:
		return &screen.Mark{Kind: screen.Calm, Text: "不作为依据，请询问本人"}
	case unread && checked:
		return &screen.Mark{Kind: screen.Warn, Text: "部分识别，其余需人工核对"}
	case unread:
		return &screen.Mark{Kind: screen.Warn, Text: "未能识别，需人工核对"}
	}
	return &screen.Mark{Kind: screen.Info, Text: "已识别"}
}
