package stock

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// supply is what stands between the user's pharmacy and one that orders from it.
type supply struct {
	From, To Pharmacy
	Order    transferStep // the latest
	OrderID  care.ID
	Issues   []*transfer
}

// readSupply needs an order, which shows that the destination expects transfers from this pharmacy.
func readSupply(r protocol.Reader, who care.Actor, station care.ID) (s supply, err error) {
	if s.From, err = ownPharmacy(r, who); err != nil {
		return s, err
	}
	if s.To, err = reachedPharmacy(r, station); err != nil {
		return s, err
	}
	order, found, err := care.One(r, transferKind, stepQuery(stepOrder, transfersByBetween, s.From.ID, station))
	if err != nil {
		return s, err
	}
	if !found {
		return s, protocol.Refuse("no-order", "对方还没有发来过订货单，不能调拨")
	}
	s.Order, s.OrderID = order.Value, order.Ref.ID
	s.Issues, err = transfers(r, transfersByBetween, s.From.ID, station)
	return s, err
}

// countRow is a form's quantity of one medicine or line.
type countRow struct {
	Packs string `json:"packs" form:"int"`
}

func countField(key any) string { return fmt.Sprintf("lines.%v.packs", key) }

type issueInput struct {
	Station care.ID             `json:"station"`
	Seen    int                 `json:"seen,omitzero"`   // how many issues to it the form knew of
	Lines   map[string]countRow `json:"lines,omitempty"` // by medicine
	Codes   string              `json:"codes,omitempty"`
	All     bool                `json:"all,omitzero"` // the page also lists what was not ordered
}

func issueTransfer(d *care.Deed, in issueInput) error {
	s, err := readSupply(d, d.Actor, in.Station)
	if err != nil {
		return err
	}
	if in.Seen != len(s.Issues) {
		return protocol.Refuse("issued-meanwhile", "刚有一张给对方的调拨单，请核对后再出库").Offer(transfersPath)
	}
	scanned, err := s.From.scanned(d, in.Codes)
	if err != nil {
		return err
	}
	issue := transferStep{Step: stepIssue}
	for _, id := range sorting.Sorted(maps.Keys(in.Lines)) {
		packs, _, ok := forms.CountAt([]string{in.Lines[id].Packs}, 0)
		if !ok {
			return packsOutOfRange(countField(id))
		}
		if packs == 0 {
			continue
		}
		if scanned, err = issue.pick(d, s.From, care.ID(id), packs, scanned); err != nil {
			return err
		}
	}
	if len(scanned) > 0 {
		return protocol.Refuse("packs-extra", "追溯码 %s 的这一盒已拆零，或不在所填数量之内", scanned[0].Code).OnField("codes")
	}
	if n := len(issue.Lines); n == 0 || n > maxTransferLines {
		return protocol.Refuse("transfer-size", "一张调拨单要有 1 到 30 个批号，现在是 %d 个", n).OnField("lines")
	}
	number := fmt.Sprintf("%s%s-%s-%s-%d", transferPrefix, d.Now().In(care.Zone).Format("060102"), s.From.ID, s.To.ID, in.Seen+1)
	t := transfer{ID: d.NewID(), From: s.From, To: s.To, Document: BatchNumber(number)}
	return t.post(d, issue, issue.Lines)
}

// pick adds sealed packs as a hand-out would take them, and returns the scanned packs that it did not use.
func (issue *transferStep) pick(r protocol.Reader, p Pharmacy, id care.ID, packs int, scanned []pack) ([]pack, error) {
	m, err := rx.UsableMedicine(r, id)
	if err != nil {
		return nil, err
	}
	s, err := p.Shelf(r, id)
	if err != nil {
		return nil, err
	}
	for i := range s.Lots {
		s.Lots[i].Pieces = 0
	}
	for _, k := range scanned {
		if k.Medicine == id && k.Batch+k.Printed.Batch == "" && len(s.Lots) > 1 {
			return nil, protocol.Refuse("batch-missing", "追溯码 %s 看不出批号，请先在药品库存里补扫", k.Code).OnField("codes")
		}
	}
	drawn := billing.BillLine{Quantity: packs}
	scanned, err = s.drawLine(r.Now(), &chart.PrescriptionLine{Dosage: chart.Dosage{Medicine: id}, Name: m.Generic}, "", &drawn, scanned)
	if no, refused := protocol.AsRefusal(err); refused {
		return nil, no.OnField(countField(id))
	}
	if err != nil {
		return nil, err
	}
	for _, lot := range drawn.Lots {
		l := transferLine{Medicine: id, Lot: medicationdispense.Lot{Batch: lot.Batch, Expires: lot.Expires, Packs: lot.Packs}, PerPack: s.PackSize(0)}
		for i, c := range drawn.Codes {
			if c.Batch == l.Batch && len(l.Codes) < l.Packs { // a batch may be booked under two dates
				l.Codes, drawn.Codes[i].Batch = append(l.Codes, c.Code), ""
			}
		}
		if err := l.addReceipts(r, p, s); err != nil {
			return nil, err
		}
		issue.Lines = append(issue.Lines, l)
	}
	return scanned, nil
}

// addReceipts copies the batch's latest cost and date. It refuses unscanned packs whose codes would stay in stock here.
func (l *transferLine) addReceipts(r protocol.Reader, p Pharmacy, after *shelf) error {
	receipts, err := p.receipts(r, ReceiptsByBatch, string(l.Medicine), l.Batch)
	if err != nil {
		return err
	}
	staying := map[string]bool{}
	for _, f := range receipts {
		if l.Made = cmp.Or(l.Made, f.Value.Made); l.Cost == nil {
			l.Cost, l.CostPerKg = f.Value.Cost, f.Value.CostPerKg
		}
		l.Products = slices.Compact(append(l.Products, f.Value.Products...))
		for _, code := range f.Value.Codes {
			gone, err := p.soldOf(r, code)
			if err != nil {
				return err
			}
			if gone <= 0 && !l.hasCode(code) {
				staying[code] = true
			}
		}
	}
	if len(l.Codes) < l.Packs && len(staying) > after.Lot(l.Batch, l.Expires).Packs {
		return protocol.Refuse("codes-missing", "%s：批号 %s 登记过追溯码，请逐盒扫码", after.medicine.Generic, l.Batch).OnField("codes")
	}
	return nil
}

// needNoOwnCodes refuses to book the user's own packs into a place to which they can be transferred.
func (p Pharmacy) needNoOwnCodes(d *care.Deed, codes []string) error {
	if len(codes) == 0 {
		return nil
	}
	s, err := readSupply(d, d.Actor, p.ID)
	if err != nil {
		return forms.UnlessRefusal(err)
	}
	for _, code := range codes {
		own, err := s.From.ReceiptOf(d, ReceiptsByCode, code)
		if err != nil {
			return err
		}
		if own.Medicine != "" {
			return protocol.Refuse("code-here", "追溯码 %s 是本药房入库的药，请用「药品调拨」", code).OnField("codes")
		}
	}
	return nil
}
