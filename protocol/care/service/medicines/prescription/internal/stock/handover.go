package stock

import (
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// current gives a pharmacy of the portal the site that it has now. After a township's hand-over, the portal still books
// its parcels, and returns of earlier sales.
func (p Pharmacy) current(r protocol.Reader) (Pharmacy, error) {
	if p.Site != protocol.County {
		return p, nil
	}
	o, err := care.ReadOrNone(r, care.OrganisationKind, p.ID)
	p.Site = rx.SiteOf(&o)
	return p, err
}

// needHandedOver refuses a node that does not have its stock yet, and so would dispense without drawing a batch.
func (p Pharmacy) needHandedOver(r protocol.Reader) error {
	o, err := care.ReadOrNone(r, care.OrganisationKind, p.ID)
	if o.Handover != "" && r.Site() != protocol.County {
		return protocol.Refuse("not-handed-over", "药房还没有移交到本院主机，请在县平台办理，或请系统管理员移交")
	}
	return err
}

// Unshared lists what a township's node needs of the county's books and does not receive yet: the balances, the
// transfers, the receipts with their reversals, and the sales of scanned packs that have not expired.
func Unshared(r protocol.Reader, place care.ID, node protocol.Site) (out []protocol.Ref, _ error) {
	listed := map[protocol.Ref]bool{}
	add := func(h *protocol.Head) {
		if !listed[h.Ref] && !slices.Contains(h.Scopes, protocol.SiteScope(node)) {
			out, listed[h.Ref] = append(out, h.Ref), true
		}
	}
	queries := []protocol.Query{StockByPlace.For(place)}
	for _, step := range []string{stepOrder, stepIssue, stepArrival, stepReturn, stepCancel, stepReissue} {
		queries = append(queries, stepQuery(step, transfersByFrom, place), stepQuery(step, transfersByTo, place))
	}
	stops, err := standingStops(r)
	if err != nil {
		return nil, err
	}
	for _, stop := range stops { // the balance of a medicine without stock control is in no index
		if book, err := r.Get(StockRef(place, stop.Value.Medicine, protocol.County)); err == nil {
			add(book.Head())
		} else if !errors.Is(err, protocol.ErrNotFound) {
			return nil, err
		}
	}
	for receipt, err := range care.Each(r, ReceiptKind, Pharmacy{ID: place}.receiptQuery(ReceiptsByPlace)) {
		if err != nil {
			return nil, err
		}
		add(receipt.Head())
		if reversal, err := r.Get(MovementKind.Ref(reversalID(receipt.Ref.ID))); err == nil {
			add(reversal.Head())
		} else if !errors.Is(err, protocol.ErrNotFound) {
			return nil, err
		}
		if receipt.Value.Expires < rx.DayOf(r.Now()) {
			continue
		}
		for _, code := range receipt.Value.Codes {
			queries = append(queries, TracesByCode.Where(string(place), code))
		}
	}
	for _, q := range queries {
		for rec, err := range care.Every(r, q) {
			if err != nil {
				return nil, err
			}
			add(rec.Head())
		}
	}
	return out, nil
}
