package payment

import (
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/internal/reception"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/records/servicerequest"
)

const (
	kioskFeeWords = "待收网上诊查费"
	testFeeWords  = "待收费（医院检查）"
)

// unpaidFrom lists the payable orders of the consultations or tests that were asked for at a site. They are no debts,
// since nothing is done until they are paid, but a station's desk can take the fee.
func (b Books) unpaidFrom(l *care.Look, bySite protocol.Query, site protocol.Site) (orders []*billing.Invoice, _ error) {
	if l.Site() == protocol.County || !billing.IsCashier(l.Actor, l.Site()) {
		return nil, nil
	}
	r := care.Unmasked(l) // only amounts are shown
	ids, err := care.IDs(r, bySite.Where(string(site), "unpaid"))
	if errors.Is(err, protocol.ErrNoIndex) { // it is being built, or the roster lacks the service
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	for _, id := range ids {
		v, err := b.Invoice(r, care.OrderID(protocol.Ref{Kind: bySite.Kind, ID: id}))
		if _, refused := protocol.AsRefusal(err); refused {
			continue
		}
		if err != nil {
			return nil, err
		}
		listed := slices.ContainsFunc(orders, func(o *billing.Invoice) bool { return o.ID == v.ID }) // tests share an order
		if v.Payable() && !listed {
			orders = append(orders, v)
		}
	}
	return orders, nil
}

// deskFees are the fees that a resident may come to pay. Those from a phone are mostly paid there, so the home page
// leaves them out.
func (b Books) deskFees(l *care.Look) (all []*billing.Invoice, _ error) {
	for _, bySite := range []protocol.Query{consultation.CasesBySite, servicerequest.RequestsBySite} {
		for _, site := range []protocol.Site{protocol.County, l.Site()} {
			orders, err := b.unpaidFrom(l, bySite, site)
			if err != nil {
				return nil, err
			}
			all = append(all, orders...)
		}
	}
	return all, nil
}

// kioskFeeCount counts the consultations from this station, whose fee only the desk can take while the uplink is down.
func (b Books) kioskFeeCount(l *care.Look) ([]care.Count, error) {
	orders, err := b.unpaidFrom(l, consultation.CasesBySite, l.Site())
	if len(orders) == 0 {
		return nil, err
	}
	return []care.Count{{Label: kioskFeeWords, Icon: "wallet", Path: "/payment/debts", Count: len(orders)}}, err
}

// testFeeRows are the unpaid tests that this station's doctors have ordered. They go to its cashier, or else to its
// doctors. No row names a test.
func (b Books) testFeeRows(l *care.Look) (rows []care.Task, _ error) {
	orders, err := b.unpaidFrom(l, servicerequest.RequestsBySite, l.Site())
	if len(orders) == 0 {
		return nil, err
	}
	desk, err := reception.DeskOf(l)
	if err != nil {
		return nil, err
	}
	if desk.Cashier && l.Actor.Role != care.Cashier {
		return nil, nil
	}
	for _, v := range orders {
		placed, err := care.ReadOrNone(care.Unmasked(l), servicerequest.RequestKind, v.About.ID)
		if err != nil {
			return nil, err
		}
		byStaff, err := care.Exists(l, care.StaffKind.Ref(placed.By))
		if err != nil {
			return nil, err
		}
		if byStaff {
			rows = append(rows, care.Task{
				About:  billing.OrderKind.Ref(v.ID),
				Person: v.Person,
				Words:  testFeeWords,
				Fen:    v.Due,
				Path:   billing.OrderPath(v.ID),
				Opened: placed.At,
			})
		}
	}
	return rows, nil
}
