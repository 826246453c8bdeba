package counter

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// KindSaleRefund is the kind of SaleRefund. ID: the sale's.
const KindSaleRefund protocol.Kind = "sale-refund"

const actApplyRefund protocol.ActionName = "prescription.apply-refund"

// SaleRefund is finance's decision to lower a sale, which only the selling site can book. It states what stays
// charged, so a line that the counter has returned meanwhile is not refunded again. Only the county writes it.
type SaleRefund struct {
	Person care.ID       `json:"person"`
	Packs  []int         `json:"packs"` // by the sale's lines
	Pieces []int         `json:"pieces"`
	Why    string        `json:"why"`
	By     care.ID       `json:"by"`
	At     time.Time     `json:"at"`
	Rest   protocol.Rest `json:",unknown"`
}

var SaleRefundKind = care.Declare[SaleRefund](KindSaleRefund, protocol.ClassPersonal, protocol.RetainClinical,
	care.Kind{Edits: care.EditedWhole, Decider: care.Pharmacist})

// pendingRefund gives the lines that finance has refunded and the selling site has not booked yet.
func pendingRefund(r protocol.Reader, s *billing.NetSale) (lines []billing.BillLine, why string, _ error) {
	want, err := care.ReadOrNone(r, SaleRefundKind, s.ID)
	if err != nil {
		return nil, "", err
	}
	for i := range min(len(want.Packs), len(want.Pieces), len(s.Kept)) {
		if over := partBeyond(s.Kept[i], want.Packs[i], want.Pieces[i]); over.Quantity+over.Pieces > 0 {
			lines = append(lines, over)
		}
	}
	if lines == nil {
		return nil, "", nil
	}
	h, err := handoutOf(r, &s.Sale)
	if err != nil {
		return nil, "", err
	}
	b, err := rx.HandoutBalance(r, &h, s.Handout)
	if err != nil {
		return nil, "", err
	}
	priceByDoses(b, s, lines)
	return lines, want.Why, nil
}

// partBeyond is what is left of a line above a quantity.
func partBeyond(left billing.BillLine, packs, pieces int) billing.BillLine {
	perPack := max(left.PerPack, 1)
	over := max((left.Quantity-packs)*perPack+left.Pieces-pieces, 0)
	whole := min(max(left.Quantity-packs, 0), over/perPack)
	return partOf(left, whole, over-whole*perPack)
}

func requestRefund(d *care.Deed, s *billing.NetSale, lines []billing.BillLine, why string) error {
	pending, _, err := pendingRefund(d, s)
	if err != nil {
		return err
	}
	if pending != nil {
		return protocol.Refuse("refund-pending", "上一笔退费还在等收费的卫生站入账")
	}
	want := SaleRefund{Person: s.Person, Why: why, By: d.Actor.ID, At: d.Now()}
	for _, left := range s.Kept {
		if i := slices.IndexFunc(lines, func(l billing.BillLine) bool { return l.Key == left.Key }); i >= 0 {
			left.Quantity, left.Pieces = left.Quantity-lines[i].Quantity, left.Pieces-lines[i].Pieces
		}
		want.Packs, want.Pieces = append(want.Packs, left.Quantity), append(want.Pieces, left.Pieces)
	}
	draft := protocol.Draft{Ref: SaleRefundKind.Ref(s.ID), Subject: s.Person}
	if s.Site != protocol.County {
		draft.Scopes = []protocol.Scope{protocol.SiteScope(s.Site)}
	}
	_, err = care.Write(d, SaleRefundKind, draft, &want)
	return err
}

// applyRefund moves no money. The county then asks the counter for the cash, or refunds through the provider.
func applyRefund() care.Action {
	a := forms.ClinicalAction(actApplyRefund, "财务退费入账", care.System)
	a.Lane = protocol.Administrative
	return care.Do(a, func(d *care.Deed, in SaleInput) error {
		s, err := findSale(d, in.Sale)
		if err != nil {
			return err
		}
		lines, why, err := pendingRefund(d, &s)
		if err != nil {
			return err
		}
		if lines == nil || s.Site != d.Site() {
			return nil
		}
		s.NoGoods = true
		return billing.Return(d, &s, lines, why, nil)
	})
}

// refundApplier also acts on history: a refund that reached a station before its upgrade was asked for, and is owed.
func refundApplier() care.Reaction {
	do := func(r protocol.Reader, c protocol.Change) ([]care.Request, error) {
		if len(c.Writes) == 0 || c.Writes[0].Ref.Kind != KindSaleRefund {
			return nil, nil
		}
		id := c.Writes[0].Ref.ID
		s, err := care.ReadOrNone(r, billing.SaleKind, id)
		if err != nil {
			return nil, err
		}
		if s.Site != r.Site() {
			return nil, nil
		}
		in, err := protocol.Encode(SaleInput{id})
		return []care.Request{{Actor: care.Machine("prescription"), Name: actApplyRefund, Input: in}}, err
	}
	return care.Reaction{Name: "prescription-refund", Place: care.Everywhere, On: []protocol.ActionName{rx.ActReturnSale}, Do: do}
}
