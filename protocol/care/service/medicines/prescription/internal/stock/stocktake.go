package stock

import (
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/codec/normal"
)

// maxCounted batches fit one Change, at two records each, with the tasks that they end: see protocol.MaxWrites.
const maxCounted = 25

// Stocktake is the count of one batch. Lot is the balance that the form showed.
type Stocktake struct {
	StockIn
	Counted string `json:"counted" form:"int"`
	Why     string `json:"why"`
}

// Check implements care.Checked.
func (in Stocktake) Check() error { return forms.Reason{Why: in.Why}.Check() }

// Recount adds the batch's loose pieces.
type Recount struct {
	Stocktake
	Pieces        int    `json:"pieces,omitzero"`                    // that the form showed
	CountedPieces string `json:"countedPieces,omitempty" form:"int"` // empty: as shown, or none if Counted is 0
}

// countInput is the input of prescription.stocktake: one batch, or without a Medicine the lines of a count sheet.
type countInput struct {
	Recount
	Lines map[string]countedLine `json:"lines,omitempty"` // by lineKey
}

type countedLine struct {
	Packs  string `json:"packs,omitempty"`
	Pieces string `json:"pieces,omitempty"`
}

func (c countedLine) blank() bool { return strings.TrimSpace(c.Packs+c.Pieces) == "" }

// lineKey names a batch with its balance. A count that was typed against another balance then has no field to return
// to, whether from a refused form or from a draft.
func lineKey(medicine care.ID, lot *billing.SoldLot) string {
	return fmt.Sprintf("%s%d~%d", linePrefix(medicine, lot), lot.Packs, lot.Pieces)
}

func linePrefix(medicine care.ID, lot *billing.SoldLot) string {
	return fmt.Sprintf("%s~%s~%s~", medicine, url.QueryEscape(lot.Batch), lot.Expires)
}

func stocktake() care.Action {
	a := forms.AdminAction("prescription.stocktake", "盘点或报损", care.Everywhere, rx.CounterRoles...)
	return care.Do(a, func(d *care.Deed, in countInput) error {
		p, err := FindPharmacy(d, in.Place)
		if err != nil {
			return err
		}
		_, own, err := p.stockRights(d, d.Actor)
		if err != nil {
			return err
		}
		if !own {
			return notOwnStock()
		}
		if in.Medicine == "" {
			return p.countSheet(d, &in)
		}
		s, err := p.Shelf(d, in.Medicine)
		if err != nil {
			return err
		}
		lot := billing.SoldLot{Batch: in.Batch, Expires: in.Expires, Packs: in.Packs, Pieces: in.Pieces}
		counted, err := countedLine{in.Counted, in.CountedPieces}.of(lot, "counted", "countedPieces")
		if err != nil {
			return err
		}
		if !slices.ContainsFunc(s.Lots, func(l ShelfLot) bool { return l.SoldLot == lot }) {
			return protocol.Refuse("stock-changed", "这一批的库存刚有变动，请重新盘点")
		}
		return p.postCount(d, s, counted, in.Why)
	})
}

// countSheet books all the lines that are filled in, or none.
func (p Pharmacy) countSheet(d *care.Deed, in *countInput) error {
	maps.DeleteFunc(in.Lines, func(_ string, c countedLine) bool { return c.blank() })
	if n := len(in.Lines); n == 0 || n > maxCounted {
		return protocol.Refuse("lines-wrong", "请填写 1 到 %d 个批号的实有数量", maxCounted).OnField("lines")
	}
	for _, key := range sorting.Sorted(maps.Keys(in.Lines)) {
		medicine, _, _ := strings.Cut(key, "~")
		s, err := p.Shelf(d, care.ID(medicine))
		if err != nil {
			return err
		}
		at := slices.IndexFunc(s.Lots, func(l ShelfLot) bool { return lineKey(s.id, &l.SoldLot) == key })
		if at < 0 {
			return s.refuseStaleLine(key)
		}
		counted, err := in.Lines[key].of(s.Lots[at].SoldLot, countField(key), piecesField(key))
		if err != nil {
			return err
		}
		if err := p.postCount(d, s, counted, in.Why); err != nil {
			return err
		}
	}
	return nil
}

// refuseStaleLine tells a batch that has moved from one that has run out, which the sheet no longer lists.
func (s *shelf) refuseStaleLine(key string) error {
	listed := slices.ContainsFunc(s.Lots, func(l ShelfLot) bool { return strings.HasPrefix(key, linePrefix(s.id, &l.SoldLot)) })
	if listed {
		const words = "%s的库存刚有变动，本页还没有保存。请重新清点有标记的批号"
		return protocol.Refuse("stock-changed", words, s.medicine.Generic).OnField("lines")
	}
	const words = "%s有一批刚刚用完，已不在表中，本页还没有保存。请核对其余批号，再保存"
	return protocol.Refuse("batch-gone", words, s.medicine.Generic).OnField("lines")
}

func piecesField(key string) string { return "lines." + key + ".pieces" }

// of is the batch as counted. Without a count of loose pieces they stay, unless no pack is left.
func (c countedLine) of(lot billing.SoldLot, packsField, piecesField string) (billing.SoldLot, error) {
	packs, err := normal.Int(c.Packs)
	if err != nil || packs < 0 || packs > maxLotPacks {
		return lot, packsOutOfRange(packsField)
	}
	pieces, given, ok := forms.CountAt([]string{normal.Text(c.Pieces)}, 0)
	if !ok {
		return lot, packsOutOfRange(piecesField)
	}
	if lot.Packs = int(packs); given || packs == 0 {
		lot.Pieces = pieces
	}
	return lot, nil
}

// postCount books the difference from the shelf as a movement of its own, since the county checks counts by batch.
func (p Pharmacy) postCount(d *care.Deed, s *shelf, counted billing.SoldLot, why string) error {
	change, held := counted, s.Lot(counted.Batch, counted.Expires)
	change.Packs, change.Pieces = counted.Packs-held.Packs, counted.Pieces-held.Pieces
	m := Movement{Type: MovedCount, Why: why, Lines: []MovementLine{s.line(change, 0)}}
	m.CountySeen = new(s.countyPart(&m.Lines[0]))
	if counted.Packs == 0 && counted.Pieces == 0 && m.Lines[0].Quantity < 0 {
		m.Type = MovedWriteOff
	}
	return p.post(d, d.NewID(), &m)
}
