package administration

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/internal/feetype"
	"xiangyi/protocol/care/service/medicines/prescription/internal/quote"
)

// orderProgress is all that a visit orders of one item, and what has come of it. Count is at least Done + Declined, so
// changing the plan hides no record.
type orderProgress struct {
	ServiceOrder
	Done, Declined int
	Refund         care.Fen        // charged for declined units, and not yet returned
	RefundSale     care.ID         // the earliest sale with a part of Refund
	refundUnits    map[care.ID]int // the units of Refund, by sale
	Refunded       int             // units without a result whose fee was returned
	records        []care.Found[performance]
}

// waiting counts the units that have no result.
func (o *orderProgress) waiting() int { return o.Count - o.Done - o.Declined }

// awaits reports whether a unit is the next one without a result.
func (o *orderProgress) awaits(number int) bool {
	return o.waiting() > 0 && number == o.Done+o.Declined+1
}

// wanted leaves out those that were refunded. They can still be performed, and are then charged again.
func (o *orderProgress) wanted() int { return o.waiting() - o.Refunded }

// countRefunded leaves out so many units that were returned by mistake.
func (o *orderProgress) countRefunded(sales []billing.NetSale, mistaken int) {
	sold, kept := 0, 0
	for i := range sales {
		for j := range sales[i].Lines {
			if sales[i].Lines[j].Code == o.Code {
				sold += quote.UnitsBesideDoses(&sales[i].Lines[j])
				kept += quote.UnitsBesideDoses(&sales[i].Kept[j])
			}
		}
	}
	unpaid := o.Count - o.Declined - kept
	o.Refunded = max(min(sold-kept-mistaken, unpaid, o.waiting()), 0)
}

// returnedByMistake counts the units whose fee was returned while a 未做 stood that has since been withdrawn.
func (o *orderProgress) returnedByMistake(r protocol.Reader, person, note care.ID, sales []billing.NetSale) (units int, _ error) {
	withdrawals, err := care.All(r, care.RetractionKind, care.RetractionsByPerson.For(person))
	if err != nil {
		return 0, err
	}
	for _, w := range withdrawals {
		if w.Value.About.Kind != KindPerformance {
			continue
		}
		history, err := r.History(w.Value.About)
		if err != nil {
			return 0, err
		}
		var p performance
		if err := history[0].Decode(&p); err != nil {
			return 0, err
		}
		if p.Note == note && p.Code == o.Code && p.Outcome == outcomeNotDone {
			units += min(p.Count, o.returnedBetween(sales, p.At, w.Value.At))
		}
	}
	return units, nil
}

func (o *orderProgress) returnedBetween(sales []billing.NetSale, from, to time.Time) (units int) {
	for i := range sales {
		for _, back := range sales[i].Returns {
			for _, line := range back.Lines {
				if line.Code == o.Code && !back.At.Before(from) && !back.At.After(to) {
					units += line.Quantity
				}
			}
		}
	}
	return units
}

// Treatments is what a visit orders from the station's price list, and what has come of it.
type Treatments struct {
	note   care.ID
	plan   treatmentPlan
	orders []orderProgress // without refunds
}

// ReadTreatments reads a visit's plan and its records.
func ReadTreatments(r protocol.Reader, note care.ID) (t Treatments, err error) {
	t.note = note
	if t.plan, err = TreatmentPlanOf(r, note); err != nil {
		return t, err
	}
	t.orders, err = t.plan.progress(r, note)
	return t, err
}

// visitOrders is Treatments.performed of a visit.
func visitOrders(r protocol.Reader, note care.ID, account *billing.VisitAccount) ([]orderProgress, error) {
	t, err := ReadTreatments(r, note)
	if err != nil {
		return nil, err
	}
	return t.performed(r, account)
}

// performed lists the treatments and bedside tests. It leaves out materials, and items without a type, which are mere
// fees. account may be nil; it is needed only for refunds.
func (t *Treatments) performed(r protocol.Reader, account *billing.VisitAccount) ([]orderProgress, error) {
	orders := slices.DeleteFunc(slices.Clone(t.orders), func(o orderProgress) bool { return !feetype.Named(o.Type).Performed })
	for i := 0; i < len(orders) && account != nil; i++ {
		o := &orders[i]
		o.addRefund(account.Sales)
		if o.countRefunded(account.Sales, 0); o.Refunded == 0 {
			continue
		}
		mistaken, err := o.returnedByMistake(care.Unmasked(r), t.plan.Person, t.note, account.Sales) // for counts only
		if err != nil {
			return nil, err
		}
		o.countRefunded(account.Sales, mistaken)
	}
	return orders, nil
}

// progress has one entry for each code that is ordered or recorded.
func (p *treatmentPlan) progress(r protocol.Reader, note care.ID) (out []orderProgress, _ error) {
	if p.Person == "" {
		return nil, nil
	}
	entry := func(item ServiceOrder) *orderProgress {
		i := slices.IndexFunc(out, func(o orderProgress) bool { return o.Code == item.Code })
		if i < 0 {
			item.Count = 0
			i, out = len(out), append(out, orderProgress{ServiceOrder: item})
		}
		return &out[i]
	}
	for _, item := range p.Items {
		entry(item).Count += item.Count
	}
	records, err := care.All(r, performanceKind, performancesByNote.For(note))
	for _, f := range records {
		o := entry(f.Value.ServiceOrder)
		if f.Value.Outcome == outcomeDone {
			o.Done += f.Value.Count
		} else {
			o.Declined += f.Value.Count
		}
		o.Count, o.records = max(o.Count, o.Done+o.Declined), append(o.records, f)
	}
	return out, err
}

// addRefund prices the charged units beyond those that are done or still wanted.
func (o *orderProgress) addRefund(sales []billing.NetSale) {
	charged := 0
	o.refundUnits = map[care.ID]int{}
	for i := range sales {
		for _, line := range sales[i].Kept {
			if line.Code != o.Code {
				continue
			}
			from := max(charged, o.Count-o.Declined)
			charged += quote.UnitsBesideDoses(&line)
			if units := min(charged, o.Count) - from; units > 0 && sales[i].Paid != billing.SoldFree {
				o.Refund += line.Price * care.Fen(units)
				o.refundUnits[sales[i].ID] += units
				o.RefundSale = cmp.Or(o.RefundSale, sales[i].ID)
			}
		}
	}
}

// DeclinedUnits counts, by code, the units that a sale still charges although they were declined.
func DeclinedUnits(l *care.Look, s *billing.NetSale) (map[string]int, error) {
	r := care.Unmasked(l) // for counts only
	account, err := billing.ReadAccount(r, l.Roster(), s.Visit)
	if err != nil {
		return nil, err
	}
	orders, err := visitOrders(r, s.Visit, account)
	units := map[string]int{}
	for i := range orders {
		units[orders[i].Code] = orders[i].refundUnits[s.ID]
	}
	return units, err
}

// AddFees makes each ordered unit due unless it was declined. The first checkout after the order proposes it, and so
// does the first after it is done, unless a cashier has removed it. It also passes on the doctor's waivers.
func (t *Treatments) AddFees(account *billing.VisitAccount, in *quote.Input) {
	plan := &t.plan
	in.Schedule.Waived, in.Schedule.WaivedAt = plan.Waived, plan.At
	in.DeclinedAt = map[string]time.Time{}
	for _, o := range t.orders {
		units := quote.Ordered(o.Code, o.Count-o.Declined, plan.At, !plan.undecided(account))
		next := 0
		for _, f := range o.records {
			if f.Value.Outcome != outcomeDone {
				in.DeclinedAt[o.Code] = f.Value.At
				continue
			}
			for range f.Value.Count {
				units[next].Past = units[next].Past && bookedSince(account, f.Value.At)
				next++
			}
		}
		in.Events = append(in.Events, units...)
	}
}

// bookedSince reports whether the visit has a sale or a return from a time on.
func bookedSince(account *billing.VisitAccount, t time.Time) bool {
	since := func(s billing.Sale) bool { return !s.At.Before(t) }
	return slices.ContainsFunc(account.Sales, func(s billing.NetSale) bool {
		return since(s.Sale) || slices.ContainsFunc(s.Returns, since)
	})
}
