package medicine

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/codec/normal"
	"xiangyi/protocol/seal"
)

// WorkbookRow is a row's cells by WorkbookColumn.Field. It is a row of labels if it has the key "medicine".
type WorkbookRow map[string]string

// Workbook is the input of ViewWorkbook: the rows of all sheets.
type Workbook struct {
	Rows []WorkbookRow `json:"rows"`
}

// CellFault is a cell that cannot be accepted.
type CellFault struct {
	Row     int // in Workbook.Rows
	Field   string
	Message string // zh-CN
	Term    string // the word at fault, if it is one word
}

// WorkbookReading is what a workbook proposes. It counts only if there are no faults.
type WorkbookReading struct {
	Proposal Proposal
	Faults   []CellFault
}

const maxCellLength = 300 // characters of a message or source

// workbookReader lays rows over the rules in force. What a workbook does not list stays as it is.
type workbookReader struct {
	protocol.Reader
	now    RuleSet
	rules  []Rule
	labels []Label
	seen   map[string]bool
	row    int
	faults []CellFault
}

func readWorkbook() care.View {
	v := care.View{Name: ViewWorkbook, Roles: RuleKeepers, Place: care.InCounty, Purpose: care.ForOperations}
	return care.Show(v, func(l *care.Look, in Workbook) (WorkbookReading, error) {
		now, err := ruleSetInForce(l)
		if err != nil {
			return WorkbookReading{}, err
		}
		w := workbookReader{Reader: l, now: now, labels: slices.Clone(now.Labels), seen: map[string]bool{}}
		w.rules, _ = now.table()
		for i, row := range in.Rows {
			if edition := row["edition"]; edition != "" && edition != now.edition() {
				return WorkbookReading{}, outdated()
			}
			read := w.rule
			if _, isLabel := row["medicine"]; isLabel {
				read = w.label
			}
			w.row = i
			if err := read(row); err != nil {
				return WorkbookReading{}, err
			}
		}
		amendments := Amendments{Rules: amendmentsTo(w.rules), Labels: w.labels}
		return WorkbookReading{Proposal{Edition: now.edition(), Amendments: amendments}, w.faults}, nil
	})
}

func (w *workbookReader) fault(field, message, term string) {
	w.faults = append(w.faults, CellFault{w.row, field, message, term})
}

func (w *workbookReader) once(field, id, message string) {
	if w.seen[field+" "+id] {
		w.fault(field, message, "")
	}
	w.seen[field+" "+id] = true
}

// sameText ignores what a spreadsheet or an input method changes unasked: spacing and the width of characters.
func sameText(a, b string) bool {
	words := func(s string) []string { return strings.Fields(normal.Text(s)) }
	return a == b || slices.Equal(words(a), words(b))
}

func gradeOf(cell string) string {
	for _, g := range gradeLabels {
		if sameText(cell, g.Label) {
			return g.Code
		}
	}
	return strings.ToLower(cell)
}

var productTerm = regexp.MustCompile(`product[:：]([a-z0-9.-]+)`)

func (w *workbookReader) rule(row WorkbookRow) error {
	r := Rule{
		ID: normal.Text(row["id"]), Drugs: normal.Alphanumerics(row["drugs"]), Condition: normal.Alphanumerics(row["condition"]),
		Grade: gradeOf(row["grade"]), Message: row["message"], Source: row["source"],
	}
	if r.ID == "" {
		r.ID = "county-" + seal.Sum([]byte(r.Drugs + "|" + r.Condition)).String()[:8]
	}
	w.once("id", r.ID, "规则编号重复")
	at := slices.IndexFunc(w.rules, func(old Rule) bool { return strings.EqualFold(old.ID, r.ID) })
	if at >= 0 {
		w.keepUnchanged(&r, &w.rules[at], row)
	} else {
		at, w.rules = len(w.rules), append(w.rules, Rule{})
	}
	if r == w.rules[at] {
		return nil
	}
	w.rules[at] = r
	w.checkRule(r)
	for _, m := range productTerm.FindAllStringSubmatch(r.Drugs, -1) {
		if _, found, err := chart.FindMedicine(w, care.ID(m[1])); err != nil {
			return err
		} else if !found {
			w.fault("drugs", "药品目录里没有这个编号", m[1])
		}
	}
	return nil
}

// keepUnchanged restores the exact text of cells that mean what they did, and refuses edits that would have no effect.
func (w *workbookReader) keepUnchanged(r, old *Rule, row WorkbookRow) {
	r.ID = old.ID
	for _, cell := range [][2]*string{
		{&r.Drugs, &old.Drugs}, {&r.Condition, &old.Condition}, {&r.Message, &old.Message}, {&r.Source, &old.Source},
	} {
		if sameText(*cell[0], *cell[1]) {
			*cell[0] = *cell[1]
		}
	}
	drugs, condition := explain(*old)
	builtinGrade := ""
	if at := indexOfRule(references().builtin, r.ID); at >= 0 {
		builtinGrade = gradeLabel(references().builtin[at].Grade)
	}
	for _, cell := range [][2]string{{"drugsText", drugs}, {"conditionText", condition}, {"builtinGrade", builtinGrade}} {
		if typed := row[cell[0]]; typed != "" && !sameText(typed, cell[1]) {
			w.fault(cell[0], "这一列只供阅读，改了不起作用。请清空这一格，改左边的级别、药品或触发条件", "")
		}
	}
}

func (w *workbookReader) checkRule(r Rule) {
	if strings.HasPrefix(r.ID, labelRulePrefix) {
		w.fault("id", "这个编号留给说明书禁忌，请换一个", "")
	}
	if care.CodedLabel(gradeLabels, r.Grade) == "" {
		w.fault("grade", "级别请填 严重、提示 或 停用", "")
		r.Grade = "tell" // so that the other cells are checked too
	}
	_, faults := compileRules([]Rule{r})
	for _, f := range faults {
		w.fault(f.Field, f.Message, f.Term)
	}
	if r.Source == "" {
		w.fault("source", "请写明规则的来源，例如说明书或指南的名称", "")
	}
	for _, cell := range [][2]string{{"message", r.Message}, {"source", r.Source}} {
		if len([]rune(cell[1])) > maxCellLength {
			w.fault(cell[0], "请写在 300 字以内", "")
		}
	}
}

func (w *workbookReader) label(row WorkbookRow) error {
	id := care.ID(strings.ToLower(normal.Text(row["medicine"])))
	m, found, err := chart.FindMedicine(w, id)
	if err != nil {
		return err
	}
	if !found {
		w.fault("medicine", "药品目录里没有这个编号", "")
		return nil
	}
	w.once("medicine", string(id), "这种药在表里出现了两次，请合成一行")
	// A column that was sorted by itself would put the bans on other medicines.
	if name := row["name"]; name != "" && !sameText(name, productName(&m)) && !sameText(name, m.Generic) {
		w.fault("name", "药名与编号不符。目录里这个编号是", productName(&m))
	}
	l := Label{
		Medicine: id,
		Bans:     w.conditions(row, "bans", banSuffix),
		Cautions: w.conditions(row, "cautions", cautionSuffix),
	}
	w.labels = slices.DeleteFunc(w.labels, func(old Label) bool { return old.Medicine == id })
	if l.Bans+l.Cautions != "" {
		w.labels = append(w.labels, l)
	}
	sorting.SortFunc(w.labels, func(a, b Label) int { return cmp.Compare(a.Medicine, b.Medicine) })
	return nil
}

// conditions checks each condition of a label's cell, and returns them in the stored form.
func (w *workbookReader) conditions(row WorkbookRow, field string, suffix *regexp.Regexp) string {
	if normal.Blank(row[field]) {
		return ""
	}
	all := labelConditions(row[field], suffix)
	for _, c := range all {
		switch when, unknown := references().parseCondition(c); {
		case unknown != "", when.has("twice", "any-route"):
			w.fault(field, "系统不认识这个条件，请照“填写说明”里的写法", c)
		case len(when) > 1:
			w.fault(field, "几个条件之间请用分号隔开；须同时满足的条件请写在“规则”表里", c)
		}
	}
	return strings.Join(all, "；")
}
