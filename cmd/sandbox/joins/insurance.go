package joins

import (
	"context"
	"errors"
	"fmt"
	"path"

	"xiangyi/cmd/sandbox/outsider"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

const insurance = "payment." + string(billing.PayInsurance)

// insuredVisit is the second patient's visit in progress. Its bill is the visit fee of 10 yuan.
type insuredVisit struct{ page, order string }

func (r *run) insuranceSteps() []step {
	const name = "the insurance platform"
	p := r.payPort
	onAccount := fields{"paid": billing.SoldOnAccount, "extra": "YBZLF"} // the fee is proposed only once a day
	authorised := fields{"insure": "later", "amount": "1"}
	var v insuredVisit
	sees := func(words ...string) action {
		return func(ctx context.Context) error { return r.sees(doctor, v.order, words...)(ctx) }
	}
	press := func(name string, values fields) action {
		return func(ctx context.Context) error { return r.press(doctor, v.order, name, values)(ctx) }
	}
	estimate := press("payment.start", fields{"method": string(billing.PayInsurance), "bridge": "false"})
	estimated, confirm := sees("请确认医保试算结果", "5.00", "3.00", "2.00"), press("payment.confirm-insurance", nil)
	settled := sees("医保结算号")
	return []step{
		script(name+" is down", "the visit awaits insurance with a deposit, and the console shows why; then it is settled once",
			p.down, r.visit(&v, authorised), sees("医保还没有结算"), r.shows(insurance, refusesConnections, backlog),
			p.up, settled, sees("应收 1.00 元"), r.insurerHolds(1, 0)),
		script(name+" is slow", "it answers after 1.5 s; the split is shown, confirmed and settled once",
			r.visit(&v, onAccount), p.inject(late), estimate, estimated, p.struck, confirm, settled, r.insurerHolds(2, 0)),
		script(name+" is wrong", "a web page in place of the settlement's reply: it is reversed, and one settlement stands",
			r.visit(&v, onAccount), estimate, estimated, p.inject(garbled), confirm, settled, p.struck, r.insurerHolds(3, 1)),
		script(name+" is repetitive", "it cancels after a return and asks again with HTTP 504: that is reversed, and one cancellation stands",
			p.inject(lost), r.returnFee(&v), sees("已退款"), p.struck, r.insurerHolds(2, 2)),
	}
}

func (r *run) visit(v *insuredVisit, tender fields) action {
	return func(ctx context.Context) error {
		p, err := r.writeNote(ctx, 1, "L50.9")
		if err != nil {
			return err
		}
		id := care.ID(path.Base(p.URL.Path))
		v.page, v.order = "/visit/note/"+string(id), billing.OrderPath(care.OrderID(billing.BillRef(id)))
		return r.press(doctor, v.page, "prescription.checkout", tender)(ctx)
	}
}

func (r *run) returnFee(v *insuredVisit) action {
	return func(ctx context.Context) error {
		var sale string
		if err := r.checks(doctor, v.page, func(p *outsider.Page) error {
			for _, l := range p.LinksTo("/prescription/sale/") {
				sale = l.Href
				return nil
			}
			return errors.New("the visit has no sale to return")
		})(ctx); err != nil {
			return err
		}
		return r.press(doctor, sale, "prescription.return-sale", fields{"packs": "1", "why": "误收"})(ctx)
	}
}

// insurerHolds counts the platform's settlements in force, and its reversed transactions.
func (r *run) insurerHolds(standing, reversed int) action {
	return func(context.Context) error {
		var stands, undone int
		for _, s := range r.cashier.Insurer.Books().Settlements {
			if s.Stands() {
				stands++
			} else if s.Reversed {
				undone++
			}
		}
		const format = "%d in force, %d reversed"
		return expect("insurance settlements", fmt.Sprintf(format, stands, undone), fmt.Sprintf(format, standing, reversed))
	}
}
