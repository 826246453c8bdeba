package counter

import (
	"maps"
	"slices"
	"strconv"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/quote"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// takenHome reports whether a line is a pen or vial for several subcutaneous doses. Handing it out does not tell how
// many of them staff will give.
func takenHome(b *rx.LineBalance) bool {
	return b.Route == rx.Subcutaneous && b.ForDoses(chart.DoseCount(&b.PrescriptionLine)) < chart.DoseCount(&b.PrescriptionLine)
}

// DoseGroups lists the doses that staff will give, for their fees.
func DoseGroups(b *rx.Balance, prescription care.ID) (out []quote.DoseGroup) {
	var p chart.Prescription
	for i := range b.Lines {
		p.Lines = append(p.Lines, b.Lines[i].PrescriptionLine)
	}
	for i := range p.Lines {
		l, group := &p.Lines[i], rx.GroupOf(&p, i)
		if group[0] != i || !rx.GivenByStaff(l) || takenHome(&b.Lines[i]) {
			continue
		}
		g := quote.DoseGroup{Name: string(prescription) + "/" + strconv.Itoa(i), Occasion: rx.RouteChoice(l), Needs: map[int][]int{}}
		if g.Occasion == rx.RouteDrip { // the bags of a prescription run through one puncture and giving set
			g.Name = string(prescription) + "/" + rx.RouteDrip
		}
		for _, j := range group {
			g.Needs[j] = make([]int, chart.DoseCount(l))
			for n := range g.Needs[j] {
				g.Needs[j][n] = b.Lines[j].ForDoses(n+1) - b.Kept(j)
			}
		}
		out = append(out, g)
	}
	return out
}

// addFeeSources gives a quote the station's prices, and all in the visit that makes one of them due.
func (b *draft) addFeeSources(in *quote.Input) {
	in.Schedule, in.Sales = b.schedule, b.visit.Account.Sales
	treatments := b.visit.Treatments
	if !b.consented { // nobody can record them as done
		treatments = treatments.WithoutWaiting()
	}
	treatments.AddFees(b.visit.Account, in)
	if b.consented && len(in.Schedule.RouteFees()) > 0 {
		b.addDosesAndTests(in)
	}
}

func (b *draft) addDosesAndTests(in *quote.Input) {
	readings := map[care.ID]chart.SkinTest{}
	for i := range b.visit.Orders {
		in.Events = append(in.Events, dosesOut(&b.visit.Orders[i], readings)...)
	}
	p := b.next
	ready := p != nil && p.waiting() == nil
	if ready {
		in.Groups = DoseGroups(p.balance, p.right.Prescription)
	}
	for _, test := range testsDone(readings) {
		firstHandout := ready && !p.continues() && test.last.Prescription == p.right.Prescription
		in.Events = append(in.Events, quote.SkinTest(test.first, test.last.At, !firstHandout && b.soldSince(test.last.At)))
	}
}

// doneTest is one skin test, which may have several readings.
type doneTest struct {
	first care.ID
	last  chart.SkinTest
}

// testsDone groups readings into tests. A test is done again after a doubtful or expired result. Any other reading of the
// same medicine is a late reaction, or a result that was copied to a rewritten prescription.
func testsDone(readings map[care.ID]chart.SkinTest) (out []doneTest) {
	ids := sorting.Sorted(maps.Keys(readings))
	sorting.SortStableFunc(ids, func(a, b care.ID) int { return readings[a].Read.Compare(readings[b].Read) })
	last := map[care.ID]int{} // by medicine
	for _, id := range ids {
		t := readings[id]
		i, tested := last[t.Medicine]
		if tested && out[i].last.Result != chart.SkinDoubtful && t.Read.Sub(out[i].last.Read) <= administration.SkinTestValidity {
			out[i].last = t
			continue
		}
		last[t.Medicine], out = len(out), append(out, doneTest{id, t})
	}
	return out
}

// soldSince reports whether a checkout of the visit has had the chance to charge what was done at a time.
func (b *draft) soldSince(t time.Time) bool {
	return slices.ContainsFunc(b.visit.Account.Sales, func(s billing.NetSale) bool { return !s.At.Before(t) })
}

// dosesOut lists the doses that were handed out, and adds the prescription's skin test readings by ID.
func dosesOut(o *administration.Order, readings map[care.ID]chart.SkinTest) []quote.Event {
	if len(o.Regimens) == 0 {
		return nil
	}
	for i := range o.Regimens {
		for _, test := range o.Regimens[i].Tests {
			if test.Value.Prescription == o.ID {
				readings[test.Ref.ID] = test.Value
			}
		}
	}
	return quote.Doses(DoseGroups(o.Balance, o.ID), nil)
}
