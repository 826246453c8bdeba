package clinic

import (
	"net/url"
	"slices"
	"strings"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/medicationdispense"
)

// returnable reads the 可退 of a field's row: packs and loose pieces, or 剂.
func returnable(c *field) (q quantity) {
	tr := c.Node
	for tr.Parent != nil && tr.Data != "tr" {
		tr = tr.Parent
	}
	var counts []int
	for cell := range (element{tr}).all("td") {
		for word := range strings.FieldsSeq(cell.text()) {
			if cell.attr("data-label") == "可退" && number(word) > 0 {
				counts = append(counts, number(word))
			}
		}
	}
	for box := range (element{tr}).all("input") {
		if box.attr("type") == "hidden" || len(counts) == 0 {
			continue
		}
		if box.attr("name") == "pieces" {
			q.loose = counts[0]
		} else {
			q.packs = counts[0]
		}
		counts = counts[1:]
	}
	return q
}

func (v *visit) sale(id string) *sale {
	if i := slices.IndexFunc(v.sales, func(s *sale) bool { return s.id == id }); i >= 0 {
		return v.sales[i]
	}
	return &sale{}
}

// returned is what a button takes off a row, and whether the row's fee follows its medicines instead.
func (e *event) returned(it *item, count *field, typed, left quantity) (back quantity, feesFollow bool) {
	switch {
	case e.get("all") == "":
		return typed, e.get("doseFees") != "" && count.value == ""
	case it.perPack == 0 && strings.Contains(e.label, "未用的药"):
		return quantity{}, true
	}
	return left, false
}

// countReturn goes by the order of the rows, because finance sees no medicine's name.
func (r *run) countReturn(e *event) {
	sold, packs, loose := e.visit.sale(e.get("sale")), e.named("packs"), e.named("pieces")
	if e.get("undispensed") != "" {
		r.endAdvance(e.visit, sold, nil)
		return
	}
	if len(packs) != len(sold.items) {
		r.fail("goods/lines", e.visit, "%d things were sold, and the sale lists %d", len(sold.items), len(packs))
		return
	}
	for n, it := range sold.items {
		back, left := quantity{number(packs[n].value), number(loose[n].value)}, returnable(packs[n])
		if it.grams > 0 {
			back, left = quantity{packs: it.grams * number(e.get("doses"))}, quantity{packs: it.grams * left.packs}
		}
		back, feesFollow := e.returned(it, packs[n], back, left)
		if e.user.Role == care.Finance {
			it.granted = new(left.less(back))
		} else {
			r.countReturnedItem(e, it, back)
			r.checkReturnedBatch(e, n, it)
			if feesFollow {
				r.countDoseFeeRefund(e, sold.rx, sold, n)
			}
		}
	}
	if e.user.Role == care.Finance {
		return
	}
	fees := e.visit.sale(sold.id + ".bill")
	for n, c := range e.named("fees") {
		back, feesFollow := e.returned(fees.items[n], c, quantity{packs: number(c.value)}, returnable(c))
		r.countReturnedItem(e, fees.items[n], back)
		if feesFollow {
			r.countDoseFeeRefund(e, sold.rx, fees, n)
		}
	}
	var told string
	for notice := range r.open(e.user, e.page.address).all("section") {
		if notice.attr("role") == "status" {
			told = notice.first("h2").text()
		}
	}
	if _, booked, _ := strings.Cut(told, "费用减少"); booked != e.preview {
		r.fail("money/preview", e.visit, "the return page announced %q and booked %q", e.preview, booked)
	}
	// The page gives one amount. The slip says how much of it the books put on the fees' order.
	ofSale, ofFees := r.returnOf(e, sold), r.returnOf(e, fees)
	for _, way := range [][2]string{{cash, "退现金"}, {qr, "用收款码退"}, {terminal, "医保终端退"}} {
		method, forFees := way[0], ofFees.Takings[way[0]]
		if forFees != 0 {
			r.tenderOn(e, ofFees.Order, method, forFees)
		}
		r.tenderOn(e, ofSale.Order, method, -amountAfter(told, way[1])-forFees)
	}
}

// previewOf asks a return page for its amounts, as its script does.
func (r *run) previewOf(f *form) string {
	if f.action != "prescription.return-sale" {
		return ""
	}
	address := "/prescription/sale/" + f.get("sale") + "?form=" + url.QueryEscape(f.values().Encode())
	for total := range r.open(f.page.user, address).all("strong") {
		if _, amounts, found := strings.Cut(total.text(), "本次退费合计"); found {
			return amounts
		}
	}
	return ""
}

// returnOf is empty if an event took nothing off a sale.
func (r *run) returnOf(e *event, sold *sale) slip {
	for _, s := range r.slipsOf(e) {
		if s.Of == sold.id {
			return s
		}
	}
	return slip{}
}

func (r *run) countReturnedItem(e *event, it *item, back quantity) {
	left := it.charged.less(back)
	for left.loose < 0 && it.perPack > 1 { // the return opens a pack
		left = quantity{left.packs - 1, left.loose + it.perPack}
	}
	if it.reduceTo(left); min(it.charged.packs, it.charged.loose) < 0 {
		r.fail("money/refunded-twice", e.visit, "more of %s was refunded than was sold", it.id)
	}
	if e.get("noGoods") != "" || it.perPack == 0 {
		return
	}
	it.back += it.piecesIn(back)
	r.countScanBack(e, r.slipsOf(e)[0], it)
	if e.get("discard") == "" {
		r.move(e, r.slipsOf(e)[0], it.product, -it.piecesIn(back))
	}
}

// countDoseFeeRefund books a fee that goes back with its medicine. The model does not follow which doses a changed
// count paid for, so it takes the number from the slip, and holds it to the doses whose medicine has come back.
func (r *run) countDoseFeeRefund(e *event, rx *request, sold *sale, row int) {
	it := sold.items[row]
	for _, line := range r.returnOf(e, sold).Lines {
		if line.Key != sold.keys[row] || it.perPack > 0 {
			continue
		}
		back := map[string]int{}
		for _, l := range rx.lines {
			back[l.id] = e.visit.handed(rx, l.id) - e.visit.kept(rx, l.id)
		}
		handed, route := e.visit.dosesOut(rx, back)
		ofRoute := it.id == doseFees[route] || it.id == givingFees[route]
		if kept, _ := e.visit.dosesOut(rx, nil); !ofRoute || line.Quantity > handed-kept {
			r.fail("price/fee", e.visit, "%d of %s went back with %d doses", line.Quantity, it.id, handed-kept)
		}
		r.countReturnedItem(e, it, quantity{packs: line.Quantity})
	}
}

// checkReturnedBatch compares the slip with the batch that the cashier read from the pack.
func (r *run) checkReturnedBatch(e *event, row int, it *item) {
	for _, c := range e.named("batch") {
		of, batch, chosen := strings.Cut(c.value, ":")
		if !chosen || number(of) != row || r.scannedPack(e, it.id) != nil { // a code says more than the choice
			continue
		}
		for _, line := range r.slipsOf(e)[0].Lines {
			if line.Code == it.id && len(line.Lots) == 1 && line.Lots[0].Batch != batch {
				r.fail("goods/batch", e.visit, "batch %s of %s came back as %s", batch, it.id, line.Lots[0].Batch)
			}
		}
	}
}

// applyGrants lowers the sales whose sites have heard of a refund by finance. What the counter has refunded meanwhile
// counts towards it.
func (m *model) applyGrants() {
	for _, v := range m.visits {
		for _, s := range v.sales {
			for _, it := range s.items {
				if g := it.granted; g != nil && !s.seller.site.cut {
					if it.piecesIn(*g) < it.piecesIn(it.charged) {
						it.reduceTo(*g)
					}
					it.granted = nil
				}
			}
		}
	}
}

// countTakeBack books a hand-over that is undone as a whole. A parcel that came back does not return to the shelf.
func (r *run) countTakeBack(e *event) {
	for _, w := range e.change.Writes {
		if w.Ref.Kind != medicationdispense.KindHandout { // a parcel that was refunded in full comes back without a slip
			continue
		}
		sold := e.visit.sale(string(w.Ref.ID))
		sold.undone = true
		for _, it := range sold.items {
			if it.perPack == 0 {
				continue
			}
			if e.action == "prescription.take-back" {
				r.move(e, r.slipsOf(e)[0], it.product, it.back-it.out)
			}
			if p := it.scanned; p != nil && p.with == it {
				p.with, p.opened = nil, p.opened || e.action != "prescription.take-back"
			}
			it.back = it.out
			it.reduceTo(quantity{})
		}
	}
}

// countDeclined follows a dressing that was not done off an unpaid bill. Nothing else may go, and no money moves.
func (r *run) countDeclined(e *event) {
	for _, sold := range e.visit.sales {
		for _, line := range r.returnOf(e, sold).Lines {
			it := sold.items[slices.Index(sold.keys, line.Key)]
			if it.id != feeDressing || line.Quantity != 1 || e.get("outcome") != "not-done" {
				r.fail("price/fee", e.visit, "recording a treatment took %d of %s off the bill", line.Quantity, it.id)
			}
			r.countReturnedItem(e, it, quantity{packs: 1})
		}
	}
}
