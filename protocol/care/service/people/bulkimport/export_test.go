package bulkimport

import (
	"xiangyi/protocol/codec/table"
)

// Places finds the columns in a file's headings; -1 for one that is not there. It gives them with the error, too.
func (t *Table) Places(heads []string) ([]int, error) {
	return t.places(table.FindHeader([]table.Row{{Cells: heads}}, t.fields()))
}
