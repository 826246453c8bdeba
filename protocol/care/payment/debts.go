package payment

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// maxCleared keeps a daily close within one Change. The next close clears the rest.
const maxCleared = 56

func putDebt(d *care.Deed, order care.ID, debt *care.Debt) error {
	return put(d, ref(care.KindDebt, order), debt.Person, debt, protocol.SiteScope(d.Site()))
}

// eachDebt visits the site's open marks, oldest first, until visit returns false.
func (b Books) eachDebt(r protocol.Reader, visit func(*care.Debt, *care.Invoice) (bool, error)) error {
	found, err := care.All[care.Debt](r, protocol.Query{Kind: care.KindDebt, Index: "open", Match: []string{string(r.Site()), "true"}})
	for i := range found {
		v, err := b.Invoice(r, found[i].Ref.ID)
		if _, gone := protocol.AsRefusal(err); gone {
			continue // the patient's records have left this station
		}
		if err != nil {
			return err
		}
		if more, err := visit(&found[i].Value, v); !more || err != nil {
			return err
		}
	}
	return err
}

// clearDebts takes the orders that have been paid off the site's list.
func (b Books) clearDebts(d *care.Deed) error {
	cleared := 0
	return b.eachDebt(d, func(debt *care.Debt, v *care.Invoice) (bool, error) {
		if v.Due > 0 && !v.Closed {
			return true, nil
		}
		debt.Open, cleared = false, cleared+1
		return cleared < maxCleared, putDebt(d, v.ID, debt)
	})
}

// debtsPage lists what the site is still owed. Each row leads to the order, where it is collected.
func (b Books) debtsPage(l *care.Look, in pageInput) (Tables, error) {
	if !care.IsCashier(l.Actor, l.Site()) {
		return nil, protocol.Refuse("not-cashier", "收费请在卫生站的工作台办理")
	}
	t := table("欠款和待结算", "没有欠款，也没有待结算的医保", "居民", "就诊时间", "支付方式", "未缴（元）")
	var people []care.ID
	var sum care.Fen
	err := b.eachDebt(l, func(debt *care.Debt, v *care.Invoice) (bool, error) {
		if !v.Payable() {
			return true, nil
		}
		person, err := care.ReadOrNone[care.Person](l, care.ResidentRef(v.Person))
		name, method := person.Name, "记账"
		if name == "" {
			name = care.ShowPaperCode(orderNumber(l, v.ID))
		}
		if v.AwaitsInsurance() || debt.Insurance && !v.Insured && v.LastClaim() == nil {
			method = "医保（待结算）"
		}
		addRow(&t, name, screen.Stamp(v.At), method, yuan(v.Due))[0].Href = care.OrderPath(v.ID)
		people, sum = append(people, v.Person), sum+v.Due
		return true, err
	})
	t.Rows, t.Pager = screen.Window(t.Rows, pageRows, in.Page, pageLink("/payment/debts"))
	people, _ = screen.Window(people, pageRows, in.Page, pageLink("/payment/debts"))
	if l.Listed(people...); len(t.Rows) > 0 {
		addRow(&t, "合计", "", "", yuan(sum))
	}
	return Tables{t}, err
}
