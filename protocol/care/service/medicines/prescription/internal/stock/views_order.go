package stock

import (
	"maps"
	"slices"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
)

func orderPath(supplier care.ID) string { return transfersPath + "/order/" + string(supplier) }

// orderPageInput has the lines of a refused form, whatever was typed into them.
type orderPageInput struct {
	Supplier care.ID `json:"supplier"`
	Lines    map[string]struct {
		Packs string `json:"packs"`
	} `json:"lines,omitempty"`
}

type OrderPage struct {
	supply
	Rows   []orderRow
	Fields []screen.Field // for one more medicine
}

type orderRow struct {
	Medicine                        care.ID
	Product                         *chart.Medicine
	Usable                          int // in the smallest unit
	Transit, Suggested, Outstanding int // packs
	Field                           screen.Field
}

// showOrder proposes what runs out, and what the last order still awaits, since the new one replaces it. A refused
// form also gets back the lines that were added to it.
func showOrder(l *care.Look, in orderPageInput) (out OrderPage, err error) {
	if out.supply, err = readOwnSupply(l, l.Actor, in.Supplier); err != nil {
		return out, err
	}
	all, err := out.To.forecasts(l)
	if err != nil {
		return out, err
	}
	var ids []care.ID
	rows := map[care.ID]orderRow{}
	for _, f := range all {
		rows[f.stock.id] = orderRow{Usable: f.usable, Transit: f.transit, Suggested: f.order}
		if f.order > 0 || f.soldOut(l.Now()) {
			ids = append(ids, f.stock.id)
		}
	}
	outstanding, answered := out.outstanding()
	ids = append(ids, sorting.Sorted(maps.Keys(outstanding))...)
	for _, id := range sorting.Sorted(maps.Keys(in.Lines)) {
		ids = append(ids, care.ID(id))
	}
	for i, id := range ids {
		m, found, err := chart.FindMedicine(l, id)
		if err != nil {
			return out, err
		}
		if !found || !m.Usable(l.Now()) || slices.Contains(ids[:i], id) {
			continue
		}
		row := rows[id]
		row.Medicine, row.Product, row.Outstanding = id, &m, outstanding[id]
		packs := max(row.Suggested, row.Outstanding)
		if !answered && row.Outstanding > 0 { // the quantity that was chosen stands
			packs = row.Outstanding
		}
		row.Field = screen.Field{Name: countField(id), Value: forms.CountText(packs)}
		out.Rows = append(out.Rows, row)
	}
	options, err := forms.MedicineOptions(l, func(*chart.Medicine) bool { return true })
	out.Fields = []screen.Field{
		{Name: "medicine", Label: "添加药品", Type: "select", Options: append([]screen.Option{{}}, options...), Optional: true},
		{Name: "packs", Label: "订货数量", Type: "number", Width: 8, Optional: true},
	}
	return out, err
}

// outstanding counts the packs of the last order that have not been issued. answered is whether any were.
func (s *supply) outstanding() (packs map[care.ID]int, answered bool) {
	packs = map[care.ID]int{}
	issued := supplied(s.Issues, s.Order.At)
	for _, line := range s.Order.Lines {
		if rest := line.Packs - issued[line.Medicine]; rest > 0 {
			packs[line.Medicine] = rest
		}
	}
	return packs, len(s.Issues) > 0 && !s.Issues[0].steps[stepIssue].At.Before(s.Order.At)
}
