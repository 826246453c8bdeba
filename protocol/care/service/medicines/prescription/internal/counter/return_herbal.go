package counter

import (
	"slices"
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// keptDoses is the 剂 of a formula that a sale still charges; zero for other sales.
func keptDoses(b *rx.Balance, s *billing.NetSale) int {
	if !b.Formula() {
		return 0
	}
	grams := make([]int, len(b.Lines))
	for i := range grams {
		for _, l := range s.Kept {
			if l.Key == string(rx.TakingID(s.Handout, i)) {
				grams[i] = l.Quantity
			}
		}
	}
	return b.FormulaDoses(grams)
}

// weighFormula turns 剂 into the grams of each herb. A form cannot name the grams itself.
func (in *SaleReturn) weighFormula(s *billing.NetSale, b *rx.Balance) error {
	kept := keptDoses(b, s)
	doses, given, ok := forms.CountAt([]string{in.Doses}, 0)
	if !ok || doses > kept {
		return protocol.Refuse("return-many", "最多还能退 %d 剂", kept).OnField("packs")
	}
	if kept == 0 {
		return nil
	}
	in.Packs = append(in.Packs, make([]string, max(len(s.Kept)-len(in.Packs), 0))...)
	for i := range s.Kept {
		l := &s.Kept[i]
		if !prescribed(s, l) {
			continue
		}
		if grams, _, _ := forms.CountAt(in.Packs, i); grams != 0 && !given {
			return protocol.Refuse("formula-whole", "中药饮片按剂退，不能只退其中几味").OnField("packs")
		}
		if given {
			in.Packs[i] = strconv.Itoa(l.Quantity * doses / kept)
		}
	}
	return nil
}

// priceByDoses refunds returned 剂 at their share of what the formula still costs. Each herb's grams are rounded down,
// so pricing those would keep up to a gram's worth of every herb.
func priceByDoses(b *rx.Balance, s *billing.NetSale, back []billing.BillLine) {
	kept := keptDoses(b, s)
	if kept == 0 {
		return
	}
	after, herbs := *s, map[int]*billing.BillLine{}
	after.Kept = slices.Clone(s.Kept)
	for i := range after.Kept {
		left := &after.Kept[i]
		at := slices.IndexFunc(back, func(l billing.BillLine) bool { return l.Key == left.Key })
		if at < 0 || !prescribed(s, left) {
			continue
		}
		if left.Quantity -= back[at].Quantity; left.Quantity > 0 {
			herbs[i] = &back[at]
		}
	}
	doses := kept - keptDoses(b, &after)
	var charged, refunded care.Fen // running sums, so that the total is rounded once
	for i := range s.Kept {
		if herb := herbs[i]; herb != nil && doses > 0 {
			charged += s.Kept[i].Fen
			herb.Fen = (charged*care.Fen(doses)+care.Fen(kept/2))/care.Fen(kept) - refunded
			refunded += herb.Fen
		}
	}
}
