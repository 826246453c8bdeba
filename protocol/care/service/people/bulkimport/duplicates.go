package bulkimport

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/codec/idnumber"
	"xiangyi/protocol/codec/normal"
)

// Twice finds rows of one file that are about the same thing. The rehearsal cannot, where only a search would find
// the first of them.
type Twice map[string]int

// Row refuses a row whose surest key was seen before, and otherwise remembers all its keys. Rows with a surer key must
// come first, so that a person listed with and without an identity number keeps the number.
func (seen Twice) Row(t *Table, line int, values map[string][]string) error {
	checked := false
	for _, fields := range t.Once {
		key := t.rowKey(fields, values)
		if key == "" {
			continue
		}
		if before, there := seen[key]; there && !checked {
			return protocol.Refuse("row-twice", "和第 %d 行重复，请只留一行", before)
		}
		seen[key], checked = line, true
	}
	return nil
}

// rowKey is "" unless the row has all the fields. An identity number supplies a missing birth date.
func (t *Table) rowKey(fields []string, values map[string][]string) (key string) {
	for _, field := range fields {
		text := strings.Join(values[field], "")
		if text == "" && field == "birth" {
			if n, err := idnumber.Parse(strings.Join(values["number"], "")); err == nil {
				text = n.Birth().String()
			}
		}
		if text == "" {
			return ""
		}
		if at := slices.IndexFunc(t.Columns, func(c Column) bool { return c.Field == field }); t.Columns[at].Key != nil {
			text = t.Columns[at].Key(text)
		}
		key += strings.ToLower(strings.ReplaceAll(normal.Text(text), " ", "")) + "\n"
	}
	return key + strings.Join(values[t.OncePer], "")
}
