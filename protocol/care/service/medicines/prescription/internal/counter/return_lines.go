package counter

import (
	"cmp"
	"slices"
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/quote"
	"xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

// Unreturned is a line of a sale with the quantities, lots and codes that are still with the patient.
func Unreturned(s *billing.NetSale, i int) billing.BillLine {
	out := s.Kept[i]
	perPack := max(out.PerPack, 1)
	out.Lots, out.Codes = slices.Clone(s.Lines[i].Lots), slices.Clone(s.Lines[i].Codes)
	for _, back := range s.Returns {
		for _, l := range back.Lines {
			if l.Key != out.Key {
				continue
			}
			for _, lot := range l.Lots {
				lot.Packs, lot.Pieces = -lot.Packs, -lot.Pieces
				out.Lots = stock.AddSold(out.Lots, lot)
			}
			for _, c := range l.Codes {
				if at := slices.IndexFunc(out.Codes, func(o billing.TraceCode) bool { return o.Code == c.Code }); at >= 0 {
					left := cmp.Or(out.Codes[at].Pieces, perPack) - cmp.Or(c.Pieces, perPack)
					if out.Codes[at].Pieces = left; left <= 0 {
						out.Codes = slices.Delete(out.Codes, at, at+1)
					}
				}
			}
		}
	}
	for n := range out.Lots {
		if l := &out.Lots[n]; l.Packs < 0 || l.Pieces < 0 { // a return opened a pack, or made one up
			pieces := l.Packs*perPack + l.Pieces
			l.Packs, l.Pieces = pieces/perPack, pieces%perPack
		}
	}
	return out
}

// splittable reports, by line, whether a pack can come back in pieces. It reads the stored sale, because an anonymised
// one does not name its medicines.
func splittable(r protocol.Reader, sale care.ID) ([]bool, error) {
	s, _, err := care.Read(r, billing.SaleKind, sale)
	if err != nil {
		return nil, err
	}
	out := make([]bool, len(s.Lines))
	for i, l := range s.Lines {
		if l.Type != billing.LineMedicine || l.PerPack <= 1 || l.Code == "" {
			continue
		}
		m, _, err := chart.FindMedicine(r, care.ID(l.Code))
		if err != nil {
			return nil, err
		}
		out[i] = m.Splittable()
	}
	return out, nil
}

// countCodes adds up the whole packs and the pieces that codes stand for.
func countCodes(codes []billing.TraceCode) (packs, pieces int) {
	for _, c := range codes {
		if pieces += c.Pieces; c.Pieces == 0 {
			packs++
		}
	}
	return packs, pieces
}

// lines checks the quantities and codes against what was sold.
func (in *SaleReturn) lines(r protocol.Reader, place stock.Pharmacy, s *billing.NetSale) (out []billing.BillLine, err error) {
	codes, err := stock.ParseCodes(in.Codes)
	if err != nil {
		return nil, err
	}
	batches := map[string]string{} // of the scanned codes that no line has claimed yet
	for _, code := range codes {
		receipt, err := place.ReceiptOf(r, stock.ReceiptsByCode, code.Text)
		if err != nil {
			return nil, err
		}
		batches[code.Text] = cmp.Or(receipt.Batch, stock.BatchNumber(code.Batch))
	}
	split, err := splittable(r, s.ID)
	if err != nil {
		return nil, err
	}
	for i := range s.Lines {
		back, err := in.line(i, Unreturned(s, i), split[i], batches)
		if err != nil {
			return nil, err
		}
		if back.Quantity+back.Pieces > 0 {
			out = append(out, back)
		}
	}
	for _, code := range codes {
		if _, unclaimed := batches[code.Text]; unclaimed {
			return nil, protocol.Refuse("pack-not-sold", "追溯码 %s 的这一盒不是这次发的，或已经退过", code.Text).OnField("codes")
		}
	}
	return out, nil
}

// line builds the return of one line from what is left of it, and removes the codes that it uses from batches.
func (in *SaleReturn) line(i int, left billing.BillLine, split bool, batches map[string]string) (billing.BillLine, error) {
	back := left
	back.Lots, back.Codes = nil, slices.DeleteFunc(slices.Clone(left.Codes), func(c billing.TraceCode) bool {
		_, scanned := batches[c.Code]
		return !scanned
	})
	packs, packsGiven, packsOK := forms.CountAt(in.Packs, i)
	pieces, piecesGiven, piecesOK := forms.CountAt(in.Pieces, i)
	scannedPacks, scannedPieces := countCodes(back.Codes)
	if !packsGiven && !piecesGiven {
		packs, pieces = scannedPacks, scannedPieces
	}
	perPack := max(left.PerPack, 1)
	total := func(packs, pieces int) int { return packs*perPack + pieces }
	uncoded := max(total(left.Quantity, left.Pieces)-total(countCodes(left.Codes)), 0)
	tooMany := packs > left.Quantity || total(packs, pieces) > total(left.Quantity, left.Pieces)
	switch {
	case !packsOK || !piecesOK || tooMany || pieces > left.Pieces && !split:
		return back, protocol.Refuse("return-many", "%s：退的不能比发出的多", left.Name).OnField("packs")
	case in.NoGoods:
		for _, c := range back.Codes {
			delete(batches, c.Code)
		}
		return partOf(left, packs, pieces), nil
	case total(packs, pieces)-total(scannedPacks, scannedPieces) > uncoded:
		return back, protocol.Refuse("codes-missing", "%s：发药时扫过码，请扫退回的那一盒", left.Name).OnField("codes")
	}
	back.Quantity, back.Pieces, back.Fen = packs, pieces, partOf(left, packs, pieces).Fen
	err := in.addLots(i, &left, &back, batches)
	return back, err
}

// addLots says which batches a returned line comes from: those of its scanned codes, then the one that the user named.
func (in *SaleReturn) addLots(i int, left, back *billing.BillLine, batches map[string]string) error {
	perPack, packs, pieces := max(left.PerPack, 1), back.Quantity, back.Pieces
	unnamed := billing.SoldLot{Packs: packs, Pieces: pieces} // what is not in a batch yet
	take := func(batch string, packs, pieces int) {
		var from []*billing.SoldLot
		for n := range left.Lots {
			if batch == "" || left.Lots[n].Batch == batch {
				from = append(from, &left.Lots[n])
			}
		}
		taken, _ := quote.Pick(from, perPack, packs, pieces) // a place without stock records no lots
		for _, lot := range taken {
			back.Lots = stock.AddSold(back.Lots, lot)
			unnamed.Packs, unnamed.Pieces = unnamed.Packs-lot.Packs, unnamed.Pieces-lot.Pieces
		}
	}
	for n := range back.Codes {
		c, whole := &back.Codes[n], 0
		if c.Pieces == 0 && packs > 0 {
			whole = 1
		} else {
			c.Pieces = min(cmp.Or(c.Pieces, perPack), pieces)
		}
		if whole+c.Pieces == 0 {
			return protocol.Refuse("packs-extra", "%s：扫的码比要退的多", left.Name).OnField("codes")
		}
		if batch := cmp.Or(c.Batch, batches[c.Code]); batch != "" {
			take(batch, whole, c.Pieces)
		}
		packs, pieces = packs-whole, pieces-c.Pieces
		delete(batches, c.Code)
	}
	left.Codes = slices.DeleteFunc(left.Codes, func(c billing.TraceCode) bool {
		return slices.ContainsFunc(back.Codes, func(o billing.TraceCode) bool { return o.Code == c.Code })
	})
	left.Lots = uncodedLots(left)
	rest := unnamed.Packs*perPack + unnamed.Pieces
	batch, err := in.batchOf(i, left, rest)
	if err != nil {
		return err
	}
	packs = min(unnamed.Packs, rest/perPack)
	take(batch, packs, rest-packs*perPack)
	return nil
}

// uncodedLots leaves out of a line's lots the packs that went out by a code, and so come back only by it.
func uncodedLots(l *billing.BillLine) []billing.SoldLot {
	lots := slices.Clone(l.Lots)
	for _, c := range l.Codes {
		var from []*billing.SoldLot
		for n := range lots {
			if c.Batch != "" && lots[n].Batch == c.Batch {
				from = append(from, &lots[n])
			}
		}
		packs, pieces := countCodes([]billing.TraceCode{c})
		quote.Pick(from, max(l.PerPack, 1), packs, pieces)
	}
	return lots
}

// batchOf is the batch of what comes back without a code that names one. It is empty where there is nothing to choose.
func (in *SaleReturn) batchOf(line int, left *billing.BillLine, pieces int) (string, error) {
	if left.Type == billing.LineHerb || pieces == 0 || len(batchesOut(left.Lots)) < 2 {
		return "", nil
	}
	out := 0
	for _, l := range left.Lots {
		named := slices.Contains(in.Batch, strconv.Itoa(line)+":"+l.Batch)
		held := l.Packs*max(left.PerPack, 1) + l.Pieces
		if named && pieces <= held {
			return l.Batch, nil
		}
		out += held
	}
	if pieces == out {
		return "", nil
	}
	return "", protocol.Refuse("batch-missing", "%s：请照药盒选择退回的批号，一次退一个批号", left.Name).OnField("batch")
}

// batchesOut names the lots of which the patient has something.
func batchesOut(lots []billing.SoldLot) (out []string) {
	for _, l := range lots {
		if l.Packs+l.Pieces > 0 {
			out = append(out, l.Batch)
		}
	}
	return out
}
