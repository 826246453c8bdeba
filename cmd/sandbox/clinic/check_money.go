package clinic

import (
	"maps"
	"slices"
	"strings"
)

// checkDrawer compares the daily close with the drawer.
func (r *run) checkDrawer(u user) {
	p, d := r.open(u, tillPath), r.drawerOf(u)
	if shown := amountAfter(p.first("h2").text(), "钱箱应有现金"); shown != d.byMethod[cash] {
		r.fail("money/drawer", nil, "%s has %s in cash, and the close expects %s", u, d.byMethod[cash], shown)
	}
	for _, m := range methods {
		if shown := amountIn(p.value(m.label + "（元）")); shown != d.byMethod[m.code] {
			r.fail("money/close", nil, "%s took %s by %s, and the close says %s", u, d.byMethod[m.code], m.code, shown)
		}
	}
}

// holdings are what the insurer and the bank have paid for a visit, by their own books.
type holdings struct{ insurer, bank fen }

func (r *run) holdingsOf(v *visit) (h holdings) {
	books := r.payers.books()
	for _, s := range books.Settlements {
		if !s.Stands() {
			continue
		}
		number := books.Visits[s.Visit].Number // the payment's, and two digits for the attempt
		if r.owners[number[:len(number)-2]] == v {
			h.insurer += fen(s.Fund + s.Account)
		}
	}
	for number, trade := range r.payers.bank.trades {
		if r.owners[number] == v {
			h.bank += fen(trade.Fen)
		}
	}
	for _, refund := range r.payers.bank.refunds {
		if r.owners[refund.Trade] == v {
			h.bank -= fen(refund.Fen)
		}
	}
	return h
}

func (v *visit) atCounters() fen { return v.tendered[cash] + v.tendered[qr] + v.tendered[terminal] }

// balance is what the patient owes, or is owed if negative, before any write-off.
func (r *run) balance(v *visit) fen {
	h := r.holdingsOf(v)
	return v.price() - v.atCounters() - h.insurer - h.bank
}

func (r *run) checkChangedAccounts() {
	for _, v := range r.visits {
		if v.changed && r.synced(v) && !r.payers.down.Load() {
			v.changed, v.compared = false, false
			r.checkAccount(v)
		}
	}
}

// checkAccount compares a visit's receipts, as finance sees them, with the count.
func (r *run) checkAccount(v *visit) {
	h := r.holdingsOf(v)
	if own := v.tendered[cash] + v.tendered[qr]; min(own, v.tendered[terminal], h.bank) < 0 {
		r.fail("money/over-refund", v, "more went back than was paid: %v at counters, %s at the bank", v.tendered, h.bank)
	}
	shown, price, final := map[string]fen{}, fen(0), true
	for _, order := range v.orders {
		receipt := r.receipt(user{finance, r.county()}, order)
		for label, amount := range receipt {
			shown[label] += amount
		}
		sold := strings.HasPrefix(order, "bill.") || slices.ContainsFunc(v.sales, func(s *sale) bool { return s.order == order && !s.undone })
		if sold {
			price += receipt["金额"]
		}
		_, awaiting := receipt["医保结算"]
		_, itemised := receipt["订单号"] // a receipt names its balance once something is paid
		final = final && sold && itemised && !awaiting
	}
	compare := func(invariant string, counted, onReceipt fen) {
		if counted != onReceipt {
			r.fail("money/"+invariant, v, "the count is %s, and the receipts say %s: %v", counted, onReceipt, shown)
		}
	}
	for _, m := range methods {
		compare(m.code, v.tendered[m.code], shown[m.label])
	}
	compare("price", v.price(), price)
	compare("insurer", h.insurer, shown["医保统筹"]+shown["医保个人账户"])
	compare("bank", h.bank, shown["银联"])
	forgiven := shown["已核销"] + shown["减免"] // a later return or payment lowers it
	compare("write-off", min(v.forgiven, forgiven), forgiven)
	if final {
		compare("balance", r.balance(v), shown["未缴"]+shown["医保未确认或未通过"]+forgiven-shown["待退"])
	}
}

// receipt reads an order's amounts by label. Other rows count as zero.
func (r *run) receipt(u user, order string) map[string]fen {
	out := map[string]fen{}
	for list := range r.open(u, orderPath+order).all("dl") {
		if list.value("缴费项目") == "" {
			continue // an estimate
		}
		for key := range list.all("dt") {
			var amount fen
			label, isAmount := strings.CutSuffix(key.text(), "（元）")
			if isAmount || label == "银联" {
				amount = amountIn(element{key.NextSibling}.text())
			}
			out[label] += amount
		}
	}
	return out
}

// checkReplicas holds that the station's receipts are the county's.
func (r *run) checkReplicas(v *visit) {
	for i := 0; i < len(v.orders) && !v.compared; i++ {
		here, there := r.receipt(r.doctorOf(v), v.orders[i]), r.receipt(user{finance, r.county()}, v.orders[i])
		if !maps.Equal(here, there) {
			r.fail("replicas/receipt", v, "the station shows %v, and the county %v", here, there)
		}
	}
	v.compared = true
}
