package bulkimport

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/residentlist"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/clinical"
	"xiangyi/protocol/codec/mask"
	"xiangyi/protocol/codec/normal"
	"xiangyi/protocol/codec/table"
)

// Limits of a row, far above real use. Beyond them it is refused, not cut.
const (
	maxItems       = 40
	maxItemWords   = 300 // characters
	maxDetailWords = 200 // characters
)

// ListedRow is a row of a residents' or histories sheet.
type ListedRow struct {
	residentlist.Identity
	Line    int                   `json:"line"`
	Village string                `json:"village,omitempty"` // as written
	Details []residentlist.Detail `json:"details,omitempty"`
	Items   []Item                `json:"items,omitempty"`

	Undocumented bool `json:"undocumented,omitzero"` // the row says that the person has no document

	// See ImportedRow.
	Omitted   []summary.Fact `json:"omitted,omitempty"`
	Protected bool           `json:"protected,omitzero"`
}

func (row *ListedRow) check() error {
	if len(row.Items) > maxItems {
		return protocol.Refuse("too-many", "一次最多登记 %d 项", maxItems)
	}
	if slices.ContainsFunc(row.Omitted, func(f summary.Fact) bool { return !slices.Contains(replaceableFacts, f) }) {
		return protocol.Refuse("bad-input", "填写的内容看不懂，请检查后重试")
	}
	for _, item := range row.Items {
		if !slices.Contains(historyFacts, item.Fact) {
			return protocol.Refuse("bad-input", "填写的内容看不懂，请检查后重试")
		}
		if utf8.RuneCountInString(item.Words) > maxItemWords {
			return protocol.Refuse("too-long", "这一项最多 %d 个字", maxItemWords).OnField(string(item.Fact))
		}
	}
	for _, d := range row.Details {
		if utf8.RuneCountInString(d.Value) > maxDetailWords {
			return protocol.Refuse("too-long", "这一项最多 %d 个字", maxDetailWords).OnField(d.Field)
		}
	}
	return nil
}

// Key is equal for two rows of a residents' sheet that are about one person, and empty if that cannot be told.
func (row *ListedRow) Key() string {
	if row.Number != "" {
		return strings.ToUpper(row.Number)
	}
	if row.Birth == "" {
		return ""
	}
	return fold(row.Name) + " " + row.Birth + " " + row.Village
}

// ResidentSheet reads the rows of a sheet as ListedRows.
type ResidentSheet struct {
	Heading
	table   *Table
	history []historyColumn
	others  []int        // the columns that are not read
	columns []fileColumn // see FileColumns.Sheet
}

type historyColumn struct {
	at      int
	fact    summary.Fact
	subject string // of a column that answers yes or no for one disease, allergen or medicine
}

var (
	numberedHeading = pattern("numbered-heading")
	diseaseHeading  = pattern("disease-heading")
)

// ResidentSheet completes a Heading. Every column of a history is read: an allergy must not be lost because another
// column holds one too. decided are further ones, whose headings do not say so.
func (t *Table) ResidentSheet(h Heading, heads []string, decided ...historyColumn) (*ResidentSheet, error) {
	s := &ResidentSheet{Heading: h, table: t, history: decided}
	for at, head := range heads {
		column, isHistory := t.historyColumn(&h, at, head)
		if !isHistory {
			if !slices.Contains(h.Places, at) {
				s.others = append(s.others, at)
			}
			continue
		}
		s.history = append(s.history, column)
		s.Unread = slices.DeleteFunc(slices.Clone(s.Unread), func(name string) bool {
			return name == head || name == fmt.Sprintf("%s(%s)", head, table.ColumnName(at))
		})
	}
	hasContent := t.place(&h, "content") >= 0
	if note := t.place(&h, "itemNote"); note >= 0 && !hasContent {
		s.others, s.Unread = append(s.others, note), append(s.Unread, heads[note])
	}
	if t.Name == historiesTable && len(s.history) == 0 && !hasContent {
		return nil, protocol.Refuse("columns-missing", "没有找到这些列：%s", "过敏史、慢性病、长期用药")
	}
	return s, nil
}

func (t *Table) historyColumn(h *Heading, at int, head string) (historyColumn, bool) {
	heading := table.ReadHeading(head)
	heading.Name = numberedHeading.ReplaceAllString(heading.Name, "") // 慢性病1, 慢性病2
	for i := range historyColumns {
		c := &historyColumns[i]
		chosenElsewhere := slices.Contains(h.Places, at)
		if t.place(h, c.Field) == at || !chosenElsewhere && c.fit(heading) > 0 {
			return historyColumn{at: at, fact: summary.Fact(c.Field)}, true
		}
	}
	m := diseaseHeading.FindStringSubmatch(heading.Name)
	if m == nil || wordings()["disease"][m[1]] == "" || slices.ContainsFunc(heading.Remarks, aboutOther) {
		return historyColumn{}, false
	}
	return historyColumn{at: at, fact: summary.Condition, subject: m[1]}, true
}

// NamesVillage reports whether the sheet has a column for it.
func (s *ResidentSheet) NamesVillage() bool { return s.table.place(&s.Heading, "home") >= 0 }

// Row converts an entry that was not refused. It may refuse it, or add to its warnings.
func (s *ResidentSheet) Row(e *Entry) ListedRow {
	row := ListedRow{Line: e.Line, Village: e.value("home"), Identity: residentlist.Identity{
		Name:         e.value("name"),
		Sex:          e.value("sex"),
		Birth:        e.value("birth"),
		DocumentType: e.value("documentType"),
		Number:       e.value("number"),
	}}
	if row.DocumentType == noDocument.Code {
		row.DocumentType, row.Undocumented = "", row.Number == ""
	}
	s.takeLandline(e)
	s.checkDetails(e)
	for _, f := range residentlist.Fields {
		if value := e.value(f.Name); value != "" {
			row.Details = append(row.Details, residentlist.Detail{Field: f.Name, Value: value})
		}
	}
	for _, c := range s.history {
		if rounded.MatchString(e.Cell(c.at)) || failed.MatchString(e.Cell(c.at)) {
			e.Err = protocol.Refuse("cell-altered", "“%s”被表格软件改动过，请把这一列设成文本格式，再填一次", factLabels[c.fact])
		}
		if cell := plain(e.Cell(c.at)); c.subject != "" && cell != "0" && isDigit(cell) { // 1 and 2 are yes in one system each
			e.Err = unexplainedCode(e, c.at)
		}
		row.add(c.items(e.Cell(c.at))...)
	}
	if s.table.Name == historiesTable {
		row.add(s.listedItem(e)...)
		row.qualifyConditions(e)
		row.Protected = e.value("protected") == saysYes
	}
	row.addReaction(e.value("reaction"))
	for _, at := range s.others { // such as 备注
		for _, allergy := range prose.MentionedAllergies(e.Cell(at), "") {
			row.add(Item{Fact: summary.Allergy, Words: allergy.Passage})
		}
	}
	if at := s.table.place(&s.Heading, "sex"); row.Number == "" && isDigit(plain(e.Cell(at))) { // nothing can check it
		e.Err = unexplainedCode(e, at)
	}
	for i := range s.columns {
		if err := s.columns[i].apply(e, &row); err != nil {
			e.Err = err
		}
	}
	return row
}

// qualifyConditions gives each of the row's conditions its status and its day.
func (row *ListedRow) qualifyConditions(e *Entry) {
	day := e.value("diagnosed")
	if _, err := time.Parse(time.DateOnly, day); err != nil {
		if day != "" {
			const words = "末次诊断日期“%s”看不懂，没有保存。请写成 2027-12-31"
			e.Warnings = append(e.Warnings, protocol.Refuse("not-kept", words, day).OnField("diagnosed"))
		}
		day = ""
	}
	for i := range row.Items {
		if item := &row.Items[i]; item.Fact == summary.Condition {
			item.Status, item.Day = e.value("conditionState"), day
		}
	}
}

// addReaction qualifies each of the row's allergies. A reaction without one is an allergy to something unknown.
func (row *ListedRow) addReaction(reaction string) {
	if reaction == "" || answerIn(reaction) != "" {
		return
	}
	qualified := false
	for i, item := range row.Items {
		if item.Fact == summary.Allergy && answerIn(item.Words) == "" {
			row.Items[i].Words, qualified = item.Words+"（"+reaction+"）", true
		}
	}
	if !qualified {
		row.add(Item{Fact: summary.Allergy, Words: reaction})
	}
}

func (row *ListedRow) add(items ...Item) {
	for _, item := range items {
		if !slices.Contains(row.Items, item) {
			row.Items = append(row.Items, item)
		}
	}
}

func (c historyColumn) items(cell string) []Item {
	if c.subject == "" {
		return itemsIn(c.fact, cell)
	}
	item := Item{Fact: c.fact, Words: c.subject}
	switch answer := answerIn(cell); {
	case answer == saysYes:
	case answer != "" || isEmpty(cell) || plain(cell) == "0":
		return nil
	default:
		item.Words += "（" + cell + "）" // a date, a grade or a reaction
	}
	if c.fact == summary.Allergy && len(item.allergies()) == 0 { // the heading names no allergen
		item.Words = cell
	}
	return []Item{item}
}

// listedItem reads a row that has one item.
func (s *ResidentSheet) listedItem(e *Entry) []Item {
	cell := func(field string) string { return e.Cell(s.table.place(&s.Heading, field)) }
	fact, words, remark := summary.Fact(e.value("category")), cmp.Or(cell("content"), cell("icd")), cell("itemNote")
	if e.value("icd") != "" {
		fact = cmp.Or(fact, summary.Condition)
	}
	switch {
	case isEmpty(words):
		return nil
	case fact == "":
		e.Err = protocol.Refuse("category-missing", "请填写类别：过敏史、慢性病或长期用药").OnField("category")
		return nil
	case normal.Blank(remark):
	case fact == summary.Medicine:
		words += " " + remark
	default:
		words += "（" + remark + "）"
	}
	if e.value("icd") == "" {
		return itemsIn(fact, words)
	}
	item := newItem(fact, words, strings.ToUpper(e.value("icd")))
	if codes, valid := clinical.ParseICD10(e.value("icd")); valid && fact == summary.Condition {
		item.Code = strings.Join(codes, ",")
	}
	return []Item{item}
}

// takeLandline keeps the first landline, which pickMobile has reported as left out.
func (s *ResidentSheet) takeLandline(e *Entry) {
	for _, at := range s.phones {
		numbers, _ := normal.Phones(plain(e.Cell(at)))
		for _, n := range numbers {
			if n.Mobile || e.value("landline") != "" {
				continue
			}
			e.Values["landline"] = []string{n.Digits}
			e.Warnings = slices.DeleteFunc(e.Warnings, func(w *protocol.Refusal) bool {
				return len(w.Args) > 0 && w.Args[0] == n.Digits
			})
		}
	}
}

// checkDetails leaves out, with a warning, what is not understood. The rest of the row matters more than such a cell.
func (s *ResidentSheet) checkDetails(e *Entry) {
	leaveOut := func(field, words string) {
		e.Warnings = append(e.Warnings, protocol.Refuse("not-kept", words, e.value(field)).OnField(field))
		delete(e.Values, field)
	}
	contract := Column{Field: "contract", Words: codes(care.ContractStates)}
	if cell := e.Cell(s.table.place(&s.Heading, "contract")); !isEmpty(cell) && answerIn(cell) != saysUnknown {
		e.Values["contract"] = []string{cell}
		if code, known := contract.code(plain(cell)); known {
			e.Values["contract"] = []string{code}
		} else {
			leaveOut("contract", "签约状态“%s”看不懂，没有保存。请写已签约、未签约、已到期或已解约")
		}
	}
	if day, err := normal.Date(e.value("contractUntil")); e.value("contractUntil") != "" {
		if err != nil || day.Precision() != normal.DayPrecision {
			leaveOut("contractUntil", "签约到期日“%s”看不懂，没有保存。请写成 2027-12-31")
		}
	}
	if number := e.value("recordNumber"); number != "" {
		e.Values["recordNumber"] = []string{strings.Join(strings.FieldsFunc(number, isNumberGap), "")}
	}
	if answerIn(e.value("insurance")) == saysUnknown {
		delete(e.Values, "insurance")
	}
}

// isNumberGap includes the comma of a spreadsheet's number format.
func isNumberGap(r rune) bool { return r == '-' || r == ',' || unicode.IsSpace(r) }

// Reading is what a row would change, for a preview. Each word is translated alone.
func (s *ResidentSheet) Reading(e *Entry, p *Plan) []string {
	out := []string{resultLabels[p.Result]}
	if p.Village != "" {
		out = append(out, p.Village)
	}
	shown := map[string][]string{}
	for _, field := range []string{"number", "sex", "birth"} {
		shown[field] = e.Values[field]
	}
	out = append(out, s.table.Reading(shown)...)
	for _, f := range residentlist.Fields {
		value := e.value(f.Name)
		switch f.Name {
		case "phone", "landline":
			value = mask.Phone(value)
		case "contract":
			value = care.CodedLabel(care.ContractStates, value)
		}
		if slices.Contains(p.Changed, f.Label) {
			out = append(out, f.Label, value)
		}
	}
	protected := protectionAmong(p.Items, nil)
	for i, item := range p.Items {
		if i == 0 || p.Items[i-1].Fact != item.Fact {
			out = append(out, factLabels[item.Fact])
		}
		if protected(item) || e.value("protected") == saysYes {
			item.Words = care.Withheld
		}
		out = append(out, item.Words)
	}
	return out
}

var addedWords = map[summary.Fact]string{
	summary.Allergy:  "以前导入的过敏史仍然保留，不会被这一行替换。医生会看到哪一次较新",
	summary.Medicine: "以前导入的长期用药仍然保留，不会被这一行替换。医生会看到哪一次较新",
}

// Warnings names the cells that differ from the records and replace nothing.
func (p *Plan) Warnings() (out []*protocol.Refusal) {
	for _, label := range p.Kept {
		out = append(out, protocol.Refuse("not-kept", "%s与已登记的不同，保留已登记的。要改请村医更正", label))
	}
	for _, fact := range p.Adds {
		out = append(out, protocol.Refuse("not-kept", addedWords[fact]))
	}
	return out
}
