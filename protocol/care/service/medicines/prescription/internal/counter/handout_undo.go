package counter

import (
	"errors"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paths"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

// Mistake is the input of prescription.take-back.
type Mistake struct {
	Handout care.ID `json:"handout"`
	Why     string  `json:"why"`
}

// Check implements care.Checked.
func (in Mistake) Check() error { return forms.Reason{Why: in.Why}.Check() }

// takeBack undoes a wrong hand-out at the place that made it: the slip can be used again.
func takeBack() care.Action {
	a := forms.ClinicalAction("prescription.take-back", "发药差错退回", rx.CounterRoles...)
	a.Lane = protocol.Administrative
	return care.Do(a, func(d *care.Deed, in Mistake) error {
		ref := medicationdispense.HandoutKind.Ref(in.Handout)
		h, _, err := care.Read(d, medicationdispense.HandoutKind, ref.ID)
		if errors.Is(err, protocol.ErrNotFound) || err == nil && h.Site != d.Site() {
			return protocol.Refuse("not-here", "这次发药不在本站，请到发药的地方收回")
		}
		if err != nil {
			return err
		}
		if h.Shipment != "" {
			return protocol.Refuse("shipped", "寄出的药请在配送进度里记录退回").Offer("/prescription/shipment/" + string(h.Shipment))
		}
		if err := needSoleSale(d, &h, in.Handout); err != nil {
			return err
		}
		lines, err := UndoHandout(d, &h, in.Handout, strings.TrimSpace(in.Why), rx.PlanTakenBack)
		if err != nil {
			return err
		}
		return stock.Pharmacy{ID: h.Place, Site: h.Site}.Restock(d, lines)
	})
}

// needSoleSale refuses a hand-out that shares its order with another place's. Taking it back would leave the later
// payment as the surplus, whichever place took it, while a return refunds from the till that sold.
func needSoleSale(r protocol.Reader, h *medicationdispense.Handout, id care.ID) error {
	if h.Bill != "" {
		return nil
	}
	c, err := charge(r, h.Prescription)
	if errors.Is(err, protocol.ErrNotFound) { // the prescription was withdrawn
		return nil
	}
	if err != nil {
		return err
	}
	if len(c.Shares) > 1 && slices.Contains(c.Sales, id) {
		return protocol.Refuse("dispensed-twice", "这张处方在两处都发了药，请办退药退费").Offer(paths.Sale(id))
	}
	return nil
}

// UndoHandout marks the hand-out as taken back, reverses its sale, ends its medication plan and frees the prescription. It
// lists what came back.
func UndoHandout(d *care.Deed, h *medicationdispense.Handout, id care.ID, why, planNote string) ([]billing.BillLine, error) {
	s, lines, err := toTakeBack(d, h, id)
	if err != nil {
		return nil, err
	}
	h.Back, h.BackBy, h.Wrong = d.Now(), d.Actor.ID, why
	if _, err := care.Write(d, medicationdispense.HandoutKind, protocol.Draft{Ref: medicationdispense.HandoutKind.Ref(id)}, h); err != nil {
		return nil, err
	}
	if s != nil { // no money moves: what was paid covers the next hand-out
		if err := billing.Return(d, s, lines, why, nil); err != nil {
			return nil, err
		}
	}
	return lines, releaseRight(d, h, id, planNote)
}

func backAlready() error { return protocol.Refuse("back-already", "这次发的药已经收回") }

func releaseRight(d *care.Deed, h *medicationdispense.Handout, id care.ID, planNote string) error {
	if h.First != "" { // the first hand-out keeps the plan and the right
		return nil
	}
	for i := range h.Lines {
		if err := rx.EndPlan(d, rx.TakingID(id, i), planNote); err != nil {
			return err
		}
	}
	if h.Code == "" {
		return care.Put(d, rx.OfflineKind, h.Prescription, &rx.OfflineIssue{Handout: id, Back: d.Now()})
	}
	right, rec, err := rx.RightOf(d, h.Code)
	if err != nil {
		return err
	}
	if right.Taken != "" && (right.Handout != id || right.Twice) { // the county recounts the hand-outs
		return nil
	}
	if right.Handout != id {
		return backAlready()
	}
	right.Used, right.Handout = "no", ""
	return rx.WriteRight(d, &right, &rec, nil)
}

// toTakeBack lists all that the patient still has of the hand-out. The sale is nil if the hand-out has none.
func toTakeBack(r protocol.Reader, h *medicationdispense.Handout, id care.ID) (_ *billing.NetSale, lines []billing.BillLine, _ error) {
	if !h.Back.IsZero() {
		return nil, nil, backAlready()
	}
	b, err := rx.HandoutBalance(r, h, id)
	if err != nil {
		return nil, nil, err
	}
	if b.LastID != "" && b.LastID != id {
		return nil, nil, protocol.Refuse("later-handout", "这张处方后来又发过药，请先收回后发的，或办退药退费").Offer(paths.Sale(id))
	}
	s, err := billing.ReadSale(r, id)
	if errors.Is(err, protocol.ErrNotFound) {
		for _, l := range h.Drawn {
			lot := billing.SoldLot{Batch: l.Batch, Expires: l.Expires, Packs: l.Packs}
			lines = append(lines, billing.BillLine{Code: string(l.Medicine), Lots: []billing.SoldLot{lot}})
		}
		return nil, lines, nil
	}
	if err != nil {
		return nil, nil, err
	}
	for i := range s.Lines {
		if l := Unreturned(&s, i); prescribed(&s, &l) && l.Quantity+l.Pieces > 0 {
			lines = append(lines, l)
		}
	}
	keepsGoods := slices.ContainsFunc(s.Returns, func(back billing.Sale) bool {
		return back.NoGoods && slices.ContainsFunc(back.Lines, func(l billing.BillLine) bool { return prescribed(&s, &l) })
	})
	switch {
	case keepsGoods && h.Shipment == "":
		return nil, nil, protocol.Refuse("refunded", "这次发的药已经退过费，请办退药退费").Offer(paths.Sale(id))
	case keepsGoods && lines == nil: // a lost parcel can always be recorded
		return nil, nil, nil
	case lines == nil:
		return nil, nil, backAlready()
	}
	return &s, lines, b.NeedInHand(id, lines)
}
