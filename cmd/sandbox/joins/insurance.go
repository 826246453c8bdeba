package joins

import (
	"maps"
	"time"

	"xiangyi/cmd/sandbox/scripted"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

const insurance = "payment." + string(billing.PayInsurance)

// insuredVisit is the second patient's visit in progress. Its bill is the visit fee of 10 yuan.
type insuredVisit struct{ page, order, day string }

func (r *run) insuranceSteps() []scripted.Step {
	const name = "the insurance platform"
	p := r.payPort
	onAccount := fields{"paid": billing.SoldOnAccount}
	authorised := fields{"insure": "later", "amount": "1"}
	var v insuredVisit
	sees := func(words ...string) func() { return func() { r.sees(doctor, v.order, words...) } }
	press := func(action string, values fields) func() { return func() { r.submit(doctor, v.order, action, values) } }
	estimate := press("payment.start", fields{"method": string(billing.PayInsurance), "bridge": "false"})
	estimated, confirm := sees("请确认医保试算结果", "5.00", "3.00", "2.00"), press("payment.confirm-insurance", nil)
	settled := sees("医保结算号")
	return []scripted.Step{
		step(name+" is down", "the visit awaits insurance with a deposit, and the console shows why; then it is settled once",
			p.down, r.visit(&v, authorised), sees("医保还没有结算"), r.shows(insurance, refusesConnections, backlog),
			p.up, settled, sees("应收 1.00 元"), r.insurerHolds(1, 0)),
		step(name+" is slow", "it answers after 1.5 s; the split is shown, confirmed and settled once",
			r.visit(&v, onAccount), p.inject(late), estimate, estimated, p.struck, confirm, settled, r.insurerHolds(2, 0)),
		step(name+" is wrong", "a web page in place of the settlement's reply: it is reversed, and one settlement stands",
			r.visit(&v, onAccount), estimate, estimated, p.inject(garbled), confirm, settled, p.struck, r.insurerHolds(3, 1)),
		step(name+" is repetitive", "it cancels after a return and asks again with HTTP 504: that is reversed, and one cancellation stands",
			p.inject(lost), r.returnFee(&v), sees("已退款"), p.struck, r.insurerHolds(2, 2)),
	}
}

func (r *run) visit(v *insuredVisit, tender fields) func() {
	return func() {
		id := care.ID(r.writeNote(1, "L50.9"))
		v.page, v.order = "/visit/note/"+string(id), billing.OrderPath(care.OrderID(billing.BillKind.Ref(id)))
		values, today := maps.Clone(tender), time.Now().In(care.Zone).Format(time.DateOnly)
		if v.day == today { // the fee is proposed only once a day
			values["extra"] = "YBZLF"
		}
		v.day = today
		r.submit(doctor, v.page, "prescription.checkout", values)
	}
}

func (r *run) returnFee(v *insuredVisit) func() {
	return func() {
		var sale string
		r.checks(doctor, v.page, func(p scripted.Page) { sale = p.Link("/prescription/sale/") })
		r.submit(doctor, sale, "prescription.return-sale", fields{"packs": "1", "why": "误收"})
	}
}

// insurerHolds counts the platform's settlements in force, and its reversed transactions.
func (r *run) insurerHolds(standing, reversed int) func() {
	return func() {
		var stands, undone int
		for _, s := range r.cashier.Insurer.Books().Settlements {
			if s.Stands() {
				stands++
			} else if s.Reversed {
				undone++
			}
		}
		scripted.Expect("insurance settlements in force", stands, standing)
		scripted.Expect("reversed insurance transactions", undone, reversed)
	}
}
