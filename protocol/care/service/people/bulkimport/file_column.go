package bulkimport

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/discharge"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/codec/table"
	"xiangyi/protocol/seal"
)

// What an importer can say of an unknown column, besides naming one of the table's. The codes are stored.
const (
	useNone   = "none"
	useRemark = "remark"
	useStatus = "status"
)

var columnUses = []care.Coded{
	{useNone, "不导入这一列"},
	{useRemark, "备注：只读取其中的药物过敏"},
	{useStatus, "状态：按内容决定导不导入，例如已删除、已停用"},
	{"is-allergy", "列名是过敏原，格里填是或否"},
	{"is-condition", "列名是本人的疾病，格里填是或否"},
	{"is-medicine", "列名是长期用药，格里填是或否"},
}

var answerFacts = map[string]summary.Fact{
	"is-allergy":   summary.Allergy,
	"is-condition": summary.Condition,
	"is-medicine":  summary.Medicine,
}

const omitsRow = "row"

// statusEffects are what a value of a status column does to its row. A fact's code leaves out that fact.
var statusEffects = []care.Coded{
	{"valid", "照常导入"},
	{omitsRow, "整行不导入"},
	{string(summary.Medicine), "不导入这一行的长期用药"},
	{string(summary.Allergy), "不导入这一行的过敏史"},
	{string(summary.Condition), "不导入这一行的慢性病"},
}

const (
	maxStatusValues = 20
	maxSamples      = 4
)

type fileColumn struct {
	at             int
	heading, group string // as written
	legend         legend
	known          bool // it needs no decision

	use    string                    // one of columnUses, or the Head of a Column; empty: undecided
	chosen func(field string) string // reads the decisions
	values []string                  // the first that differ
}

func (c *fileColumn) title() string {
	if c.heading == "" {
		return strings.TrimSpace(c.group + " (" + table.ColumnName(c.at) + ")")
	}
	return strings.TrimSpace(c.group + " " + c.heading)
}

func (c *fileColumn) field() string { return "column" + strconv.Itoa(c.at) }

// valueField has a digest, so that no cell is stored with the decision.
func (c *fileColumn) valueField(value string) string {
	return c.field() + "-" + seal.Sum([]byte(value)).String()[:8]
}

// effect is one of statusEffects, or empty.
func (c *fileColumn) effect(value string) string {
	return offered(statusEffects, c.chosen(c.valueField(value)))
}

// subject is what the heading of a yes-or-no column asks about.
func (c *fileColumn) subject() string {
	if m := diseaseHeading.FindStringSubmatch(table.ReadHeading(c.heading).Name); m != nil {
		return m[1]
	}
	return ""
}

func (c *fileColumn) note(cell string) {
	if len(c.values) <= maxStatusValues && !slices.Contains(c.values, cell) && !isEmpty(cell) {
		c.values = append(c.values, cell)
	}
}

func (c *fileColumn) undecided() bool {
	if c.use == useStatus {
		return slices.ContainsFunc(c.values, func(value string) bool { return c.effect(value) == "" })
	}
	return c.use == "" && len(c.values) > 0
}

var remarkHeading = pattern("remark-heading")

func (c *fileColumn) question() UnknownHeading {
	h := UnknownHeading{Field: c.field(), Text: withoutNumbers(c.title()), Chosen: c.use}
	if c.use == "" && remarkHeading.MatchString(c.title()) {
		h.Chosen = useRemark
	}
	for _, value := range c.values {
		switch {
		case c.use == useStatus:
			h.Values = append(h.Values, UnknownHeading{Field: c.valueField(value), Text: sample(value), Chosen: c.effect(value)})
		case len(h.Samples) < maxSamples:
			h.Samples = append(h.Samples, sample(value))
		}
	}
	return h
}

var longNumber = regexp.MustCompile(`\d{7,}(\d{3}[\dXx])`)

// withoutNumbers leaves the last four digits of identity and phone numbers.
func withoutNumbers(text string) string { return longNumber.ReplaceAllString(text, "…$1") }

// sample shows no more of a cell than a preview would.
func sample(cell string) string {
	if (Item{Fact: summary.Condition, Words: cell}).protected() {
		return care.Withheld
	}
	return fmt.Sprintf("%.30s", withoutNumbers(cell))
}

// apply follows the decision about the column in one row, or refuses the row.
func (c *fileColumn) apply(e *Entry, row *ListedRow) error {
	cell := e.Cell(c.at)
	if isEmpty(cell) || c.use == useNone {
		return nil
	}
	name := table.ColumnName(c.at) + strconv.Itoa(e.Line) + " " + c.title()
	switch {
	case c.use == useRemark:
		if namesUnexplainedMedicine(cell) {
			return protocol.Refuse("remark-unclear", "%s 写到了药品，看不出是过敏还是在用。请移到过敏史或长期用药一列，或清空这一格", name)
		}
	case c.use == useStatus && c.effect(cell) == omitsRow:
		return protocol.Refuse("row-excluded", "%s 是“%s”，按您的选择不导入", name, sample(cell))
	case c.use == useStatus:
		fact, before := summary.Fact(c.effect(cell)), len(row.Items)
		if slices.Contains(replaceableFacts, fact) {
			row.Omitted = append(row.Omitted, fact)
		}
		if row.Items = slices.DeleteFunc(row.Items, func(i Item) bool { return i.Fact == fact }); len(row.Items) < before {
			const words = "%s 是“%s”，按您的选择不导入%s"
			e.Warnings = append(e.Warnings, protocol.Refuse("not-kept", words, name, sample(cell), factLabels[fact]))
		}
	case isCodes(cell) && c.explainsCodes():
		return unexplainedCode(e, c.at)
	}
	return nil
}

// explainsCodes is also true of a legend that could not be read: a remark with = or with several codes before words.
func (c *fileColumn) explainsCodes() bool {
	remarks := strings.Join(table.ReadHeading(c.heading).Remarks, " ")
	return c.legend != nil || len(codeFirst.FindAllString(remarks, -1)) > 1 || strings.Contains(remarks, "=")
}

// namesUnexplainedMedicine reports a clause that names a medicine or a class of them, and neither states nor denies an
// allergy: 禁用磺胺.
func namesUnexplainedMedicine(remark string) bool {
	for _, clause := range strings.FieldsFunc(remark, func(r rune) bool { return strings.ContainsRune("。；;\n", r) }) {
		allergies := codesOf(prose.MentionedAllergies(clause, ""))
		named := codesOf(prose.StatedAllergies(clause))
		taken := slices.ContainsFunc(discharge.Read(clause).Medicines, func(m discharge.Medicine) bool { return !m.Allergen })
		if len(named) > len(allergies) || taken && allergies == nil {
			return true
		}
	}
	return false
}
