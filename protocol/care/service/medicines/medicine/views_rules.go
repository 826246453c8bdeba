package medicine

import (
	"cmp"
	"slices"
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
)

// RulesPage is the rules in force, with who approved them.
type RulesPage struct {
	Reviewed string // the day of the built-in rules' last update
	Table    screen.Table

	Status   []Statement
	Search   screen.Field // unused: Table has the search
	Buttons  []screen.Button
	Versions screen.Table
}

// Statement is a sentence with values.
type Statement care.Sentence

// In fills it in, in the page's language.
func (s Statement) In(page interface{ T(string, ...any) string }) string {
	return page.T(s.Words, s.Args...)
}

var gradeWords = map[string]string{"reason": "严重||alert", "tell": "提示||alert", "off": "停用||alert"}

func keepsRules(l *care.Look) bool {
	return l.Site() == protocol.County && slices.Contains(RuleKeepers, l.Actor.Role)
}

func rulesPage() care.View {
	v := care.View{Name: "medicine.rules", Roles: readers, Purpose: care.ForOperations}
	return care.Show(v, func(l *care.Look, in listInput) (RulesPage, error) {
		a, err := active(l)
		if err != nil {
			return RulesPage{}, err
		}
		listing, err := a.listing(l, in)
		if err != nil {
			return RulesPage{}, err
		}
		out := RulesPage{
			Reviewed: a.compiled.reviewed,
			Table:    listing,
			Buttons: []screen.Button{
				{Label: "导出规则表", Href: rulesPath + "/file", Icon: "download"},
				{Label: "目录安全核查", Href: safetyPath, Icon: "triangle-alert"},
			},
		}
		for _, s := range a.status() {
			out.Status = append(out.Status, Statement(s))
		}
		out.Status = append(out.Status, a.compiled.labelCoverage())
		if a.unusable > 0 {
			out.Status = append(out.Status, Statement{unusableWords, []any{a.unusable}})
		}
		if !keepsRules(l) {
			return out, nil
		}
		return out, out.offerChanges(l, &a.RuleSet)
	})
}

// labelCoverage counts the built-in rules whose figures were compared with a label.
func (ref *reference) labelCoverage() Statement {
	compared := 0
	for _, r := range ref.builtin {
		if ref.labels[r.Source] {
			compared++
		}
	}
	return Statement{"内置规则中 %d 条已对照说明书，%d 条未核对，见各条的来源。", []any{compared, len(ref.builtin) - compared}}
}

// listing puts the county's own rules first.
func (a *activeRules) listing(look *care.Look, in listInput) (screen.Table, error) {
	products := map[string]string{} // by a label rule's Drugs
	for _, l := range a.Labels {
		m, _, err := chart.FindMedicine(look, l.Medicine)
		if err != nil {
			return screen.Table{}, err
		}
		products["product:"+string(l.Medicine)] = productName(&m)
	}
	set := a.compiled
	var own, builtin []list.Values
	for i := range set.rules {
		r := &set.rules[i]
		grade, rows := screen.Cell{Text: gradeWords[r.Grade]}, &builtin
		if !slices.Contains(references().builtin, r.Rule) {
			grade.Note, rows = "本县修改", &own
		}
		drugs := screen.Cell{Text: cmp.Or(products[r.Drugs], set.drugsText(r)), Note: r.ID}
		advice := screen.Cell{Text: r.words, Note: r.Source}
		*rows = append(*rows, list.Values{Cells: []any{drugs, list.Word(set.conditionText(r)), advice, grade}})
	}
	in.Search = cmp.Or(in.Search, in.Text)
	return list.List[list.Values]{
		Title: "现行规则", Path: rulesPath, Rows: list.Of(append(own, builtin...)),
		Columns: list.Positional([]string{"药或药类", "触发条件", "提醒", "级别"}),
	}.Show(look, in.Query)
}

// offerChanges adds what a pharmacist or doctor of the county can do.
func (p *RulesPage) offerChanges(l *care.Look, now *RuleSet) error {
	draft, err := care.ReadOrNone(l, ruleSetDraftKind, ruleSetDraftRef.ID)
	if err != nil {
		return err
	}
	propose := func(label string, version int) []screen.Button {
		if draft.Waiting {
			return nil
		}
		return []screen.Button{{Label: label, Icon: "check-check", Action: "/do/" + string(ActProposeRules), Fields: []screen.Hidden{
			{Name: "edition", Value: now.edition()},
			{Name: "restore", Value: strconv.Itoa(version)},
			{Name: "next", Value: RulesDraftPath},
		}}}
	}
	p.Buttons = append(p.Buttons, screen.Button{Label: "导入规则表", Href: RulesUploadPath, Icon: "clipboard-list"})
	p.Buttons = append(p.Buttons, propose("审定现行规则", now.Version)...)
	if draft.Waiting {
		p.Buttons = append(p.Buttons, screen.Button{Label: "待批准的规则", Href: RulesDraftPath, Icon: "check-check", Look: screen.Primary})
	}
	p.Versions = screen.Table{Caption: "历次版本", Columns: []screen.Column{
		{Label: "版本号", Numeric: true}, {Label: "时间"}, {Label: "批准人"}, {Label: "审定意见"}, {Label: "操作", Hidden: true},
	}}
	all, err := versions(l)
	for i := range all {
		s := &all[i]
		var restore screen.Cell
		if s.Version != now.Version {
			restore.Buttons = propose("恢复此版", s.Version)
		}
		p.Versions.Rows = append(p.Versions.Rows, screen.Row{Cells: []screen.Cell{
			{Text: strconv.Itoa(s.Version)}, {Text: screen.Stamp(s.At)}, {Text: s.Approver}, {Text: s.Note, Recorded: true}, restore,
		}})
	}
	return err
}

// UploadPage takes a workbook, and lists the cells for which one was refused.
type UploadPage struct {
	Faults []UploadFault
	Total  int // of faults, if there are more than are listed
}

// UploadFault is a CellFault with its place in the file.
type UploadFault struct{ Sheet, Cell, Message, Term string }

func uploadPage() care.View {
	v := care.View{Name: "medicine.rules-upload", Roles: RuleKeepers, Place: care.InCounty, Purpose: care.ForOperations}
	return care.Show(v, func(*care.Look, struct{}) (UploadPage, error) { return UploadPage{}, nil })
}

// RulesDraftPage shows how the waiting draft differs from the rules in force.
type RulesDraftPage struct {
	Edit    int // zero: no draft is waiting
	Facts   screen.Summary
	Changes []RuleChange
	Note    screen.Field
}

// RuleChange is one rule, or one product's label, before and after.
type RuleChange struct {
	Name          string
	Before, After []screen.SummaryRow
	Weaker        bool // it may alert less than before
}

func rulesDraftPage() care.View {
	v := care.View{Name: "medicine.rules-draft", Roles: RuleKeepers, Place: care.InCounty, Purpose: care.ForOperations}
	return care.Show(v, func(l *care.Look, _ struct{}) (RulesDraftPage, error) {
		draft, err := care.ReadOrNone(l, ruleSetDraftKind, ruleSetDraftRef.ID)
		if err != nil || !draft.Waiting {
			return RulesDraftPage{}, err
		}
		now, err := ruleSetInForce(l)
		if err != nil {
			return RulesDraftPage{}, err
		}
		labels, err := labelChanges(l, &now.Amendments, &draft.Amendments)
		return RulesDraftPage{
			Edit: draft.Edit,
			Facts: screen.Summary{Rows: []screen.SummaryRow{
				{Key: "版本号", Value: strconv.Itoa(now.Version + 1)},
				{Key: "提交人", Value: care.StaffLabel(l, draft.By)},
				{Key: "时间", Value: screen.Stamp(draft.At)},
			}},
			Changes: append(ruleChanges(&now.Amendments, &draft.Amendments), labels...),
			Note:    screen.Field{Name: "note", Label: "审定意见", Hint: "例如：依据哪些说明书，经哪次会议讨论", MaxLength: maxNote},
		}, err
	})
}

func ruleChanges(now, then *Amendments) (out []RuleChange) {
	before, _ := now.table()
	after, _ := then.table()
	find := func(rows []Rule, id string) Rule {
		if at := indexOfRule(rows, id); at >= 0 {
			return rows[at]
		}
		return Rule{}
	}
	listed := map[string]bool{}
	for _, r := range slices.Concat(then.Rules, now.Rules) {
		a, b := find(before, r.ID), find(after, r.ID)
		if a != b && !listed[r.ID] {
			weaker := ruleGrades[b.Grade] < ruleGrades[a.Grade]
			out = append(out, RuleChange{r.ID, ruleSummary(a), ruleSummary(b), weaker})
		}
		listed[r.ID] = true
	}
	return out
}

func ruleSummary(r Rule) []screen.SummaryRow {
	drugs, condition := explain(r)
	return filled([]screen.SummaryRow{
		{Key: "级别", Value: gradeWords[r.Grade]},
		{Key: "药或药类", Value: cmp.Or(drugs, r.Drugs)},
		{Key: "触发条件", Value: cmp.Or(condition, r.Condition)},
		{Key: "提醒", Value: r.Message},
		{Key: "来源", Value: r.Source},
	})
}

func labelChanges(r protocol.Reader, now, then *Amendments) (out []RuleChange, err error) {
	listed := map[care.ID]bool{}
	for _, l := range slices.Concat(then.Labels, now.Labels) {
		a, b := now.label(l.Medicine), then.label(l.Medicine)
		if a == b || listed[l.Medicine] {
			continue
		}
		listed[l.Medicine] = true
		m, _, err := chart.FindMedicine(r, l.Medicine)
		if err != nil {
			return nil, err
		}
		kept := labelConditions(b.Bans, banSuffix)
		lifted := slices.ContainsFunc(labelConditions(a.Bans, banSuffix), func(c string) bool { return !slices.Contains(kept, c) })
		out = append(out, RuleChange{productName(&m), a.summary(), b.summary(), lifted})
	}
	return out, nil
}

func (l Label) summary() []screen.SummaryRow {
	return filled([]screen.SummaryRow{{Key: "说明书禁用", Value: l.Bans}, {Key: "说明书慎用", Value: l.Cautions}})
}

func filled(rows []screen.SummaryRow) []screen.SummaryRow {
	return slices.DeleteFunc(rows, func(r screen.SummaryRow) bool { return r.Value == "" })
}
