package medicine

import (
	"errors"
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

// maxPageIndexRows leaves room for the drafts' own rows among the 4,096 that the store allows one Change.
const maxPageIndexRows = 4000

// draftPages divides drafts into pages that can each be accepted in one Change. A compound is indexed under the names of
// its ingredients too, so fewer of those fit.
func draftPages(drafts []care.Found[Draft]) (pages [][]care.Found[Draft], _ error) {
	all := kinds()
	spec := all[slices.IndexFunc(all, func(k care.Kind) bool { return k.Kind == chart.KindMedicine })].KindSpec
	start, rows := 0, 0
	for i := range drafts {
		value, err := protocol.Encode(&drafts[i].Value.Medicine)
		if err != nil {
			return nil, fmt.Errorf("encode a draft: %w", err)
		}
		entries, err := spec.Entries(value)
		size := len(entries)
		if errors.Is(err, protocol.ErrTooLarge) {
			size = maxPageIndexRows // a page of its own, where it can be corrected or discarded
		} else if err != nil {
			return nil, err
		}
		if i-start == mostAtOnce || rows+size > maxPageIndexRows {
			pages = append(pages, drafts[start:i])
			start, rows = i, 0
		}
		rows += size
	}
	return append(pages, drafts[start:]), nil
}
