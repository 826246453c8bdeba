package counter

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/visitmove"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// SalePart moves a visit's sales, each at the site whose till has the money. Those of a voided visit it only reverses.
var SalePart = visitmove.Part{Kind: billing.KindSale, Stage: visitmove.StageMoney, Items: saleItems, Move: moveSale}

func saleItems(r protocol.Reader, v *visitmove.Visit) (out []visitmove.Item, _ error) {
	q := billing.SalesByPerson.For(v.Person).Since(v.At.Add(-rx.NoteValidity))
	all, err := care.All(r, billing.SaleKind, q)
	if err != nil {
		return nil, err
	}
	for _, f := range all {
		if f.Value.Visit != v.Note || f.Value.Of != "" {
			continue
		}
		s, err := billing.ReadSale(r, f.Ref.ID)
		if err != nil {
			return nil, err
		}
		price := (&billing.Charge{Items: s.Items()}).Total()
		out = append(out, visitmove.Item{Ref: f.Ref, Label: "收费（元）", Text: price.Yuan(), Link: visitmove.Supplied, Site: s.Site})
	}
	return out, nil
}

func moveSale(d *care.Deed, m *visitmove.Move, step visitmove.Step) error {
	old, err := billing.ReadSale(d, step.About.ID)
	if err != nil {
		return err
	}
	if slices.ContainsFunc(old.Returns, func(back billing.Sale) bool { return back.Why == medicationdispense.MovedWhy }) {
		return nil // two sites moved the visit
	}
	move := billing.SaleMove{From: &old, Why: medicationdispense.MovedWhy}
	for i := range old.Kept {
		if l := Unreturned(&old, i); l.Quantity+l.Pieces > 0 {
			move.Reversed = append(move.Reversed, l)
		}
	}
	if m.Void {
		move.Why = planWithdrawn
	} else if move.To, err = saleAgain(d, m, &old); err != nil {
		return err
	}
	if old.Advance {
		ended := old.Sale
		ended.Advance = false
		if _, err := care.Write(d, billing.SaleKind, protocol.Draft{Ref: billing.SaleKind.Ref(old.ID)}, &ended); err != nil {
			return err
		}
	}
	repeats, err := repeatsVisitFee(d, &move.To)
	if err != nil {
		return err
	}
	if err := move.Book(d); err != nil {
		return err
	}
	if !repeats {
		return nil
	}
	return returnVisitFee(d, move.To.ID)
}

const repeatedFeeWhy = "当天已收过一般诊疗费"

// repeatsVisitFee reports whether a sale that is about to be made has a visit fee which the patient owes only once.
func repeatsVisitFee(r protocol.Reader, s *billing.NetSale) (bool, error) {
	if s.Paid == billing.SoldFree || !slices.ContainsFunc(s.Lines, isVisitFee) {
		return false, nil
	}
	visit, _, err := care.Read(care.Unmasked(r), chart.VisitNoteKind, s.Visit)
	if err != nil {
		return false, err
	}
	return FeeCharged(r, &visit)
}

// returnVisitFee leaves what was paid for the fee on the bill, for a counter to hand back.
func returnVisitFee(d *care.Deed, sale care.ID) error {
	s, err := billing.ReadSale(d, sale)
	if err != nil {
		return err
	}
	at := slices.IndexFunc(s.Kept, isVisitFee)
	if at < 0 { // it was refunded before the move
		return nil
	}
	s.NoGoods = true
	return billing.Return(d, &s, s.Kept[at:at+1], repeatedFeeWhy, nil)
}

// saleAgain is a sale with the right patient's references. It has no lines if nothing of it is hers.
func saleAgain(r protocol.Reader, m *visitmove.Move, old *billing.NetSale) (s billing.NetSale, _ error) {
	first, err := movedHandout(r, m, old)
	if err != nil {
		return s, err
	}
	pairs := []string{string(old.ID) + ".", string(m.NewID(r, old.ID)) + "."}
	s.ID, s.Sale = m.NewID(r, old.ID), old.Sale
	s.Person, s.Visit, s.Prescription, s.Handout, s.Order = m.Person, m.ID(r), "", "", ""
	if first != "" {
		s.ID = derivedID(r, m, first, old.ID)
		pairs[1] = string(s.ID) + "."
	}
	prescriptionMoves := m.Moves(chart.PrescriptionKind.Ref(old.Prescription))
	switch {
	case old.Handout != "" && first != "":
		s.Prescription, s.Handout = m.NewID(r, old.Prescription), s.ID
		if !old.OnBill() {
			s.Order = care.OrderID(chart.PrescriptionKind.Ref(s.Prescription))
		}
	case old.Advance && prescriptionMoves:
		s.Prescription = m.NewID(r, old.Prescription)
	case old.Handout != "" && m.Holder != visitmove.HeldByNobody && slices.ContainsFunc(old.Items(), chargesMedicine):
		return s, protocol.Refuse("not-moved", "这条记录没有转移成功") // its hand-out stayed
	case old.Advance:
		return s, protocol.Refuse("not-moved", "这条记录没有转移成功") // the counter refunds the medicines
	}
	for _, step := range m.Steps { // fees name the prescriptions and skin tests that made them due
		pairs = append(pairs, "/"+string(step.About.ID)+"/", "/"+string(m.NewID(r, step.About.ID))+"/")
	}
	rename := strings.NewReplacer(pairs...)
	s.Lines, s.Waived = renamedLines(old.Lines, rename), renamedSources(old.Waived, rename)
	if s.Prescription == "" && len(old.Items()) == 0 && old.Paid != billing.SoldFree {
		s.Lines = nil
		return s, nil
	}
	for _, back := range old.Returns {
		if back.Why == repeatedFeeWhy { // that was true of the other patient
			continue
		}
		back.Person, back.Visit, back.Prescription, back.Handout = s.Person, s.Visit, s.Prescription, s.Handout
		back.Lines = renamedLines(back.Lines, rename)
		s.Returns = append(s.Returns, back)
	}
	return s, nil
}

func chargesMedicine(i billing.ChargeItem) bool {
	return i.Type == billing.LineMedicine || i.Type == billing.LineHerb
}

// movedHandout is the first hand-out that a sale's ID derives from, if the right patient has its copy.
func movedHandout(r protocol.Reader, m *visitmove.Move, s *billing.NetSale) (care.ID, error) {
	first := care.ID(strings.TrimSuffix(string(s.ID), feeSaleSuffix))
	h, err := care.ReadOrNone(r, medicationdispense.HandoutKind, first)
	if err != nil {
		return "", err
	}
	switch at := strings.LastIndex(string(first), "-"); {
	case h.First != "":
		first = h.First
	case s.Advance && at > 0: // of a remainder, unless no such hand-out is there
		first = first[:at]
	}
	if h.Person != "" && h.Wrong != medicationdispense.MovedWhy {
		return "", nil
	}
	moved, err := care.Exists(r, medicationdispense.HandoutKind.Ref(m.NewID(r, first)))
	if !moved {
		return "", err
	}
	return first, nil
}

func renamedLines(lines []billing.BillLine, rename *strings.Replacer) []billing.BillLine {
	out := slices.Clone(lines)
	for i := range out {
		out[i].Key, out[i].Sources = rename.Replace(out[i].Key), renamedSources(out[i].Sources, rename)
	}
	return out
}

func renamedSources(sources []string, rename *strings.Replacer) (out []string) {
	for _, source := range sources {
		out = append(out, strings.TrimSuffix(rename.Replace(source+"/"), "/"))
	}
	return out
}
