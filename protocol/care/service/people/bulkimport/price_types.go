package bulkimport

import "xiangyi/protocol/care/internal/feetype"

// priceTypes gives each type's code by its label. Their column is not called 项目类别, under which official lists have
// categories of their own.
func priceTypes() map[string]string {
	codes := map[string]string{}
	for _, t := range feetype.All {
		codes[t.Label] = t.Code
	}
	return codes
}
