package clinic

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/service/medicines/prescription"
)

// count books what people did because a page accepted a form. Any other form moves nothing, so a new one that does
// move money or goods breaks an invariant until it has a case here.
func (r *run) count(e *event) {
	v := e.visit
	r.countSignedNotes(e)
	r.forgetCharts(e)
	if v != nil && len(r.allergic) > 0 {
		e.noteAlerts()
	}
	if v != nil {
		r.countOrder(e)
		countIssue(e)
	}
	switch e.action {
	case "signature.sign":
		for i := 0; v != nil && i < len(v.prescriptions); i++ {
			v.prescriptions[i].signed = e.user.Role == care.Doctor
		}
		r.countSignatures(e)
	case "prescription.choose":
		v.prescription(e.get("prescription")).collectAt = e.get("place")
	case "prescription.take-over":
		v.prescription(e.get("prescription")).collectAt = placeOf(e.user)
	case "prescription.deliver":
		v.prescription(e.get("prescription")).collectAt = hospital
	case "prescription.checkout", "prescription.hand-out", "prescription.hand-out-offline":
		r.countSale(e)
	case "prescription.return-sale":
		r.countReturn(e)
	case "prescription.take-back", "prescription.track":
		r.countTakeBack(e)
	case "prescription.skin-test":
		v.skinTests++
		if e.get("result") == "positive" {
			r.countAllergy(e)
		}
	case "prescription.perform":
		v.dressed = e
		r.countDeclined(e)
	case "prescription.administer":
		r.countDose(e)
	case "correction.withdraw":
		r.countWithdrawal(e)
	case "prescription.stop-batch":
		r.countStop(e)
	case "prescription.resume-batch":
		r.countResumption(e)
	default:
		r.countDecision(e)
		r.countMoney(e)
		if place := r.cutOff(e); place != nil {
			r.inTransit[place] = append(r.inTransit[place], e)
		} else {
			r.countStock(e)
		}
	}
}

func (r *run) countMoney(e *event) {
	switch e.action {
	case "payment.tender":
		amount := amountIn(e.get("amount"))
		if e.get("refund") != "" {
			amount = -amount
		}
		r.tender(e, e.get("paid"), amount)
	case "payment.return-cash":
		method := writeOff
		for _, m := range methods {
			if strings.Contains(e.label, m.label) {
				method = m.code
			}
		}
		r.tender(e, method, -amountIn(e.label))
	case "payment.await-insurance":
		r.tender(e, cash, amountIn(e.get("deposit")))
	case "payment.refund":
		amount := amountIn(e.get("amount"))
		if whole := amount == fen(number(e.get("shown"))); whole { // the form says that the unpaid rest is waived too
			amount = amountIn(e.page.value("金额（元）"))
		}
		r.tender(e, writeOff, amount)
	case "payment.resolve":
		if strings.Contains(e.label, "核销欠款") && e.visit != nil {
			gap := amountIn(e.page.value("账面（元）")) - amountIn(e.page.value("核对数（元）"))
			r.tender(e, writeOff, max(gap, -gap))
		}
	case "payment.close-till":
		r.book(e.user.site, "现金", "现金长短款", amountIn(e.get("counted"))-r.drawerOf(e.user).byMethod[cash])
		clear(r.drawerOf(e.user).byMethod)
	}
}

const writeOff = "write-off"

func (r *run) tender(e *event, method string, amount fen) {
	r.tenderOn(e, r.orderPaidBy(e), method, amount)
}

func (r *run) tenderOn(e *event, order, method string, amount fen) {
	r.bookTender(e, order, method, amount)
	if method == writeOff {
		e.visit.forgiven += amount
		return
	}
	r.drawerOf(e.user).byMethod[method] += amount
	e.visit.tendered[method] += amount
	if amount != 0 {
		r.tell("    %s in the drawer: %s", method, amount)
	}
}

// countAllergy books a positive skin test, whose form says that it stops the medicine.
func (r *run) countAllergy(e *event) {
	r.allergic[string(e.change.About().ID)] = e
	for _, v := range r.visits {
		for _, s := range v.sales {
			s.stopped = s.stopped || v.patient == e.visit.patient
		}
	}
}

func (r *run) countDose(e *event) {
	rx := e.visit.prescription(e.get("prescription"))
	if e.get("outcome") == "omitted" {
		rx.omitted++
		return
	}
	rx.doses[string(e.change.About().ID)] = true
	if slices.ContainsFunc(rx.lines, func(l line) bool { return l.id == penicillin }) {
		r.checkAllergy(e, rx.id)
	}
}

// countWithdrawal takes the author's word that a dose or test never happened.
func (r *run) countWithdrawal(e *event) {
	v := e.visit
	if v == nil {
		return
	}
	if e.get("to") != "" {
		r.countMove(e)
		return
	}
	if e.get("id") == v.note {
		v.withdrawn = true
		r.tell("    the visit is withdrawn, at a price of %s", v.price())
	}
	for _, rx := range v.prescriptions {
		delete(rx.doses, e.get("id"))
	}
	if v.dressed != nil && string(v.dressed.change.About().ID) == e.get("id") {
		v.dressed = nil
	}
	maps.DeleteFunc(r.allergic, func(id string, test *event) bool {
		return id == e.get("id") || test.visit == v && strings.Contains(e.entered(), "=remove:")
	})
}

// cutOff is the station without an uplink whose stock the county has changed, if any. It counts once they have synced.
func (r *run) cutOff(e *event) *site {
	for _, s := range r.stations() {
		next, place := e.get("next"), organisations[s.name]
		if s.cut && s != e.user.site && (e.get("place") == place || strings.HasSuffix(next, "place="+place)) {
			return s
		}
	}
	return nil
}

func receiptIn(c *protocol.Change) string {
	for _, w := range c.Writes {
		if w.Ref.Kind == prescription.KindReceipt {
			return string(w.Ref.ID)
		}
	}
	return ""
}

func (r *run) countStock(e *event) {
	perPack, id := productOf(e.get("medicine")).perPack, receiptIn(e.change)
	lot := func() *lot { return r.lotOf(e.get("place"), e.get("medicine"), e.get("batch")) }
	switch e.action {
	case "prescription.stock-in":
		m := movement{lot(), number(e.get("packs")) * perPack}
		m.lot.expires, r.receipts[id] = e.get("expires"), m
		m.lot.pieces += m.pieces
	case issueTransfer:
		r.countConsignment(e)
	case answerTransfer:
		r.countAnswer(e)
	case "prescription.reverse-receipt":
		m := r.receipts[e.get("receipt")]
		m.lot.pieces -= m.pieces
		r.receipts[e.get("receipt")] = movement{lot: m.lot} // two sites may both reverse it
	case "prescription.stocktake":
		if e.get("medicine") != "" {
			lot().count(e.get("counted"), e.get("countedPieces"), number(e.get("pieces")))
		}
		for _, c := range e.fields {
			if line, shown := sheetLineOf(c); shown && c.value != "" {
				loose := e.get(strings.TrimSuffix(c.name, "packs") + "pieces")
				r.lotOf(e.get("place"), c.medicine(), line.batch).count(c.value, loose, line.loose)
			}
		}
	}
}

func (l *lot) count(packs, loose string, shownLoose int) {
	l.pieces = number(packs)*productOf(l.medicine).perPack + number(loose)
	if loose == "" && number(packs) > 0 { // the form says that they then stay
		l.pieces += shownLoose
	}
}

// sheetLine is what a row of the count sheet shows.
type sheetLine struct {
	batch        string
	packs, loose int
}

// sheetLineOf reads the row of a field for counted packs. Its balance reads 43 盒 4 片.
func sheetLineOf(c *field) (line sheetLine, ok bool) {
	if !strings.HasPrefix(c.attr("aria-label"), "实有数量") {
		return line, false
	}
	for cell := range c.closest("data-medicine").all("td") {
		switch cell.attr("data-label") {
		case "批号":
			line.batch = cell.text()
		case "账面数量":
			_, _ = fmt.Sscan(cell.text(), &line.packs, new(string), &line.loose) // most have no loose pieces
		}
	}
	return line, true
}

// slip is what the model takes from a stored sale or return: its name, and the batches that staff are told to pick.
type slip struct {
	id                      string
	Of, Order, Prescription string
	Takings                 map[string]fen // by method
	Lines                   []struct {
		Key      string
		Code     string
		Quantity int
		Lots     []slipLot
		Codes    []slipCode
	}
}

type slipLot struct {
	Batch         string
	Packs, Pieces int
}

type slipCode struct{ Code string }

func (r *run) slipsOf(e *event) (out []slip) {
	for _, w := range e.change.Writes {
		id := string(w.Ref.ID)
		if w.Ref.Kind == billing.KindSale && !slices.ContainsFunc(out, func(s slip) bool { return s.id == id }) {
			s := slip{id: id}
			r.stop(json.Unmarshal(w.Value, &s))
			out = append(out, s)
		}
	}
	return out
}

// move takes pieces off the shelf by the slip's batches, or puts them back if they are negative.
func (r *run) move(e *event, s slip, p product, pieces int) {
	sign, picked := max(min(pieces, 1), -1), 0
	for _, line := range s.Lines {
		for _, part := range line.Lots {
			if line.Code != p.id {
				continue
			}
			l, n := r.lotOf(placeOf(e.user), p.id, part.Batch), sign*(part.Packs*p.perPack+part.Pieces)
			l.pieces -= n
			picked += n
			if sign > 0 && (l.stopped || l.expires < r.today() || l.pieces < 0) {
				r.fail("goods/batch", e.visit, "batch %s of %s went out although it is stopped, expired or used up", l.batch, p.id)
			}
		}
	}
	if picked != pieces {
		r.fail("goods/picked", e.visit, "%d pieces of %s crossed the counter, and the slip's batches have %d", pieces, p.id, picked)
	}
}
