package stock

import (
	"cmp"
	"slices"
	"strings"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
)

const stocktakePath = "/prescription/stocktake"

type sheetInput struct {
	From  care.ID                `json:"from,omitempty"`  // the first medicine; page numbers would shift with each write-off
	Lines map[string]countedLine `json:"lines,omitempty"` // of a refused form
}

// SheetPage is one page of the count sheet of the viewer's own pharmacy.
type SheetPage struct {
	Pharmacy
	Rows []sheetRow
	Why  screen.Field
	Next string // empty on the last page
}

type sheetRow struct {
	ShelfLot
	Medicine              care.ID
	Product               *chart.Medicine
	Counted, CountedLoose screen.Field // the second has no name if the batch cannot have loose pieces
	Moved                 bool         // since the refused form was opened
}

func showSheet(l *care.Look, in sheetInput) (out SheetPage, err error) {
	if out.Pharmacy, err = ownPharmacy(l, l.Actor); err != nil {
		return out, err
	}
	ids, err := out.Medicines(l)
	if err != nil {
		return out, err
	}
	shelves := make([]*shelf, len(ids))
	for i, id := range ids {
		if shelves[i], err = out.Shelf(l, id); err != nil {
			return out, err
		}
	}
	sorting.SortStableFunc(shelves, func(a, b *shelf) int {
		return cmp.Compare(a.medicine.Generic+a.medicine.Strength, b.medicine.Generic+b.medicine.Strength)
	})
	first := slices.IndexFunc(shelves, func(s *shelf) bool { return s.id == in.From })
	for _, s := range shelves[max(first, 0):] {
		if len(out.Rows) > 0 && len(s.Lots) > 0 && len(out.Rows)+len(s.Lots) > maxCounted {
			out.Next = stocktakePath + "?from=" + string(s.id)
			break
		}
		for _, lot := range s.Lots {
			out.Rows = append(out.Rows, in.row(s, lot))
		}
	}
	out.Why = whyField("")
	out.Why.Value = "定期盘点"
	return out, nil
}

func (in *sheetInput) row(s *shelf, lot ShelfLot) sheetRow {
	key := lineKey(s.id, &lot.SoldLot)
	row := sheetRow{ShelfLot: lot, Medicine: s.id, Product: &s.medicine, Counted: screen.Field{Name: countField(key)}}
	if lot.Pieces != 0 || s.medicine.Splittable() {
		row.CountedLoose.Name = piecesField(key)
	}
	for sent, line := range in.Lines {
		sameBatch := strings.HasPrefix(sent, linePrefix(s.id, &lot.SoldLot))
		row.Moved = row.Moved || sameBatch && sent != key && !line.blank()
	}
	return row
}
