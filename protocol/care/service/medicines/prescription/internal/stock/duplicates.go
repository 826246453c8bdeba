package stock

import (
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
)

// Each site refuses a code that it has received and asks about a repeated delivery, so only the county and an offline
// station can both book one unawares.
// The task has a button because a stocktake also repairs the balance.
var ReceivedTwice = care.TaskType{
	Reason:       "code-received-twice",
	Label:        "重复入库",
	For:          []care.Role{care.Pharmacist},
	Paths:        []string{ReceiptPath("{id}")},
	Within:       3 * 24 * time.Hour,
	ClosedByHand: true,
	OpenWhile:    care.TaskRule{Reads: []protocol.Kind{KindMovement}, About: reversedWithTwins, Result: receivedTwiceResult},
}

func reversedWithTwins(r protocol.Reader, movement protocol.Ref) ([]care.ID, error) {
	id, reversal := strings.CutSuffix(string(movement.ID), string(reversalID("")))
	if !reversal {
		return nil, nil
	}
	others, err := twins(r, care.ID(id))
	return append(others, care.ID(id)), err
}

func receivedTwiceResult(r protocol.Reader, _ care.ID, t care.Task) (string, error) {
	doubled, err := standingTwins(r, t.About.ID)
	if len(doubled) > 0 || r.Site() != protocol.County {
		return "", err
	}
	return "reversed", err
}

const actCheckReceipt protocol.ActionName = "prescription.check-receipt"

type ReceiptInput struct {
	Receipt care.ID `json:"receipt"`
}

// twins lists the receipts by which another site may have counted some of the same packs, reversed or not.
func twins(r protocol.Reader, id care.ID) (out []care.ID, err error) {
	receipt, site, err := readReceipt(r, id)
	if err != nil {
		return nil, err
	}
	for _, code := range receipt.Codes {
		found, err := care.All(r, ReceiptKind, Pharmacy{ID: receipt.Place}.receiptQuery(ReceiptsByCode, code))
		if err != nil {
			return nil, err
		}
		for i := range found {
			other, otherID := &found[i].Value, found[i].Ref.ID
			bothCount := receipt.Packs > 0 && other.Packs > 0
			rebooked := slices.Contains(receipt.Replaces, otherID) || slices.Contains(other.Replaces, id)
			if found[i].Head().Site != site && bothCount && !rebooked && !slices.Contains(out, otherID) {
				out = append(out, otherID)
			}
		}
	}
	ofBatch, err := receipt.ofOtherSites(r, site)
	if err != nil {
		return nil, err
	}
	for i := range ofBatch {
		other, otherID := &ofBatch[i].Value, ofBatch[i].Ref.ID
		known := slices.Contains(receipt.Besides, otherID) || slices.Contains(other.Besides, id)
		if !known && receipt.mayRepeat(other) && !slices.Contains(out, otherID) {
			out = append(out, otherID)
		}
	}
	return out, nil
}

// repeatWindow is how far apart two sites may have booked one delivery.
const repeatWindow = 30 * 24 * time.Hour

// ofOtherSites lists the receipts of the same place and batch that other sites booked within repeatWindow.
func (r *Receipt) ofOtherSites(from protocol.Reader, site protocol.Site) ([]care.Found[Receipt], error) {
	found, err := care.All(from, ReceiptKind, Pharmacy{ID: r.Place}.receiptQuery(ReceiptsByBatch, string(r.Medicine), r.Batch))
	return slices.DeleteFunc(found, func(f care.Found[Receipt]) bool {
		return f.Head().Site == site || f.Value.At.Sub(r.At).Abs() > repeatWindow
	}), err
}

// mayRepeat reports that neither codes nor note numbers tell two receipts of a batch apart. A transfer's arrival makes
// its own comparison.
func (r *Receipt) mayRepeat(other *Receipt) bool {
	bothCount := r.Packs+r.Pieces > 0 && other.Packs+other.Pieces > 0
	if !bothCount || r.Transfer != "" || other.Transfer != "" {
		return false
	}
	numbered := func(document string) bool { return document != "" && document != unnumbered }
	if numbered(r.Document) && numbered(other.Document) && r.Document != other.Document {
		return false
	}
	return hasUnscanned(*r) || hasUnscanned(*other)
}

// standingTwins are the twins that still count, of a receipt that still counts.
func standingTwins(r protocol.Reader, id care.ID) (out []care.ID, err error) {
	all, err := twins(r, id)
	if err != nil {
		return nil, err
	}
	for _, other := range append(all, id) {
		reversed, err := isReversed(r, other)
		if err != nil {
			return nil, err
		}
		switch {
		case reversed && other == id:
			return nil, nil
		case !reversed && other != id:
			out = append(out, other)
		}
	}
	return out, nil
}

// copies reports that a receipt certainly books the same goods as another, and says nothing more about them.
func (r *Receipt) copies(other *Receipt) bool {
	sameGoods := r.Medicine == other.Medicine && r.Lot == other.Lot && r.Pieces == other.Pieces
	sameNote := r.Document == other.Document && r.Document != "" && r.Document != unnumbered
	codesKnown := !slices.ContainsFunc(r.Codes, func(code string) bool { return !slices.Contains(other.Codes, code) })
	costKnown := r.Cost == nil || r.sameCost(other)
	return sameGoods && (sameNote || !hasUnscanned(*r)) && codesKnown && costKnown
}

// reverseCopy lets the place's own receipt stand alone, if the county's is its one copy.
func reverseCopy(d *care.Deed, id care.ID, receipt *Receipt, twins []care.ID) (reversed bool, _ error) {
	if len(twins) != 1 {
		return false, nil
	}
	own, _, err := readReceipt(d, twins[0])
	if err != nil {
		return false, err
	}
	ofOwn, err := standingTwins(d, twins[0])
	if err != nil {
		return false, err
	}
	if len(ofOwn) != 1 || !receipt.copies(&own) {
		return false, nil
	}
	p, line, err := reversalOf(d, d.Actor, id)
	if err != nil { // a pharmacist sees to what cannot be reversed
		return false, forms.UnlessRefusal(err)
	}
	m := Movement{Type: MovedReversal, Why: "卫生站已登记同一份货", Lines: []MovementLine{line}}
	return true, p.post(d, reversalID(id), &m)
}

// checkReceipt reverses a receipt of the county that counts packs which the station counts too, or else opens a task.
func checkReceipt() care.Action {
	a := forms.AdminAction(actCheckReceipt, "核对重复入库", care.InCounty, care.System)
	return care.Do(a, func(d *care.Deed, in ReceiptInput) error {
		receipt, _, err := readReceipt(d, in.Receipt)
		if err != nil {
			return err
		}
		doubled, err := standingTwins(d, in.Receipt)
		if err != nil {
			return err
		}
		id := "received-twice-" + in.Receipt
		if len(doubled) == 0 {
			return nil
		}
		reversed, err := reverseCopy(d, in.Receipt, &receipt, doubled)
		if err != nil {
			return err
		}
		if reversed {
			return nil
		}
		m, _, err := chart.FindMedicine(d, receipt.Medicine)
		if err != nil {
			return err
		}
		return ReceivedTwice.Open(d, id, care.Task{
			About:   ReceiptKind.Ref(in.Receipt),
			Path:    ReceiptPath(in.Receipt),
			Staff:   receipt.By,
			Subject: m.Generic,
			Words:   "县里和卫生站登记了相同的追溯码或批号，库存可能多算了。是同一份货的，请冲销其中一次入库",
		})
	})
}

func receiptChecker() care.Reaction {
	return care.Reaction{
		Name:   "prescription-receipts",
		Place:  care.InCounty,
		On:     []protocol.ActionName{ActStockIn, ActStockImport, ActReverseReceipt, actAnswerTransfer},
		Unread: true,
		Do:     receiptChecks,
	}
}

func receiptChecks(r protocol.Reader, c protocol.Change) (out []care.Request, err error) {
	for i := range c.Writes {
		ref := c.Writes[i].Ref
		id, reversal := strings.CutSuffix(string(ref.ID), string(reversalID("")))
		if ref.Kind != KindReceipt && !reversal {
			continue
		}
		ofCounty, err := twins(r, care.ID(id))
		if _, gone := protocol.AsRefusal(err); gone {
			continue
		}
		if err != nil {
			return nil, err
		}
		if c.Site == protocol.County && len(ofCounty) > 0 {
			ofCounty = []care.ID{care.ID(id)}
		}
		for _, receipt := range ofCounty {
			input, err := protocol.Encode(ReceiptInput{receipt})
			if err != nil {
				return nil, err
			}
			out = append(out, care.Request{Actor: care.Machine("prescription"), Name: actCheckReceipt, Input: input})
		}
	}
	return out, nil
}
