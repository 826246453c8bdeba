package stock

import (
	"errors"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// reversalID names the movement that reverses a receipt, so that there is at most one.
func reversalID(receipt care.ID) care.ID { return receipt + ".reversal" }

func isReversed(r protocol.Reader, receipt care.ID) (bool, error) {
	return care.Exists(r, MovementKind.Ref(reversalID(receipt)))
}

// readReceipt also gives the site that booked it.
func readReceipt(r protocol.Reader, id care.ID) (Receipt, protocol.Site, error) {
	missing := protocol.Refuse("not-found", "没有找到这条入库记录")
	if !id.Valid() {
		return Receipt{}, "", missing
	}
	receipt, rec, err := care.Read(r, ReceiptKind, id)
	if errors.Is(err, protocol.ErrNotFound) {
		return receipt, "", missing
	}
	if err != nil {
		return receipt, "", err
	}
	return receipt, rec.Head().Site, nil
}

// ReceiptReversal is the input of prescription.reverse-receipt.
type ReceiptReversal struct {
	Receipt care.ID `json:"receipt"`
	Why     string  `json:"why"`
}

// Check implements care.Checked.
func (in ReceiptReversal) Check() error { return forms.Reason{Why: in.Why}.Check() }

func reverseReceipt() care.Action {
	a := forms.AdminAction(ActReverseReceipt, "冲销入库", care.Everywhere, rx.CounterRoles...)
	return care.Do(a, func(d *care.Deed, in ReceiptReversal) error {
		p, line, err := reversalOf(d, d.Actor, in.Receipt)
		if err != nil {
			return err
		}
		return p.post(d, reversalID(in.Receipt), &Movement{Type: MovedReversal, Why: in.Why, Lines: []MovementLine{line}})
	})
}

// reversalOf is what reversing a receipt would post. Only the site that booked it may, or two sites could both do so.
func reversalOf(r protocol.Reader, who care.Actor, id care.ID) (p Pharmacy, none MovementLine, err error) {
	receipt, site, err := readReceipt(r, id)
	if err != nil {
		return p, none, err
	}
	p, err = reachedPharmacy(r, receipt.Place)
	if err != nil {
		return p, none, err
	}
	may, _, err := p.stockRights(r, who)
	if err != nil {
		return p, none, err
	}
	reversed, err := isReversed(r, id)
	if err != nil {
		return p, none, err
	}
	s, err := p.Shelf(r, receipt.Medicine)
	if err != nil {
		return p, none, err
	}
	q := p.receiptQuery(ReceiptsByPlace)
	q.From = receipt.At
	since, err := care.All(r, ReceiptKind, q)
	if err != nil {
		return p, none, err
	}
	change := billing.SoldLot{Batch: receipt.Batch, Expires: receipt.Expires, Packs: -receipt.Packs, Pieces: -receipt.Pieces}
	held := s.Lot(receipt.Batch, receipt.Expires)
	switch {
	case reversed:
		return p, none, protocol.Refuse("reversed-already", "这次入库已经冲销")
	case ofTransfer(since, id):
		return p, none, protocol.Refuse("is-transfer", "调拨收到的药不能冲销。数量不对，请用盘点改正")
	case !may && who.Role != care.System:
		return p, none, notOwnStock()
	case site != r.Site():
		return p, none, protocol.Refuse("booked-elsewhere", "请由登记这次入库的一方冲销：卫生站或县里的药师")
	case max(held.Packs, 0) < receipt.Packs || held.Pieces < receipt.Pieces:
		return p, none, protocol.Refuse("receipt-used", "这次入库的药已有发出或盘减，不能冲销。请用盘点改正")
	}
	return p, s.line(change, 0), nil
}
