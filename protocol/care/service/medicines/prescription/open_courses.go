package prescription

import (
	"maps"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
)

// decidableMedicines is formMedicines with the injections whose days have passed while a dose can still be given, and
// those that wait for their hand-out, so that a visit can stop them.
// ungiven counts the doses of every open course, by the key of its entry.
func decidableMedicines(r protocol.Reader, person care.ID) (s summary.Summary, ungiven map[string]int, err error) {
	if s, err = formMedicines(r, person); err != nil {
		return s, nil, err
	}
	ungiven = map[string]int{}
	for _, e := range slices.Concat(s.Medicines, s.Ended) {
		orders := e.Holding()
		if len(orders) == 0 {
			continue
		}
		n, err := ungivenDoses(care.Unmasked(r), orders[0])
		if err := forms.UnlessRefusal(err); err != nil { // this site may lack the prescription
			return s, nil, err
		}
		if ungiven[e.Key] = n; n > 0 && e.Status == summary.Completed {
			e.Statement = *orders[0]
			s.Medicines = append(s.Medicines, e)
		}
	}
	err = addWaitingInjections(r, person, &s, ungiven)
	return s, ungiven, forms.UnlessRefusal(err)
}

// addWaitingInjections adds those of signed prescriptions. The summary has a medicine only from its hand-out.
func addWaitingInjections(r protocol.Reader, person care.ID, s *summary.Summary, ungiven map[string]int) error {
	waiting, err := safety.PendingCases(r, person, "")
	if err != nil {
		return err
	}
	for i := range waiting {
		c := &waiting[i]
		protected, err := care.IsProtected(r, c.Rec.Head())
		if err != nil {
			return err
		}
		if protected || !c.Pending() || !c.HasSignedInjection() {
			continue
		}
		holds, err := rx.ReadHolds(r, c)
		if err != nil {
			return err
		}
		list, err := rx.ReadReconciliation(r, c)
		if err != nil {
			return err
		}
		for _, order := range injectionOrders(list, holds) {
			if slices.ContainsFunc(s.Medicines, func(e summary.Entry) bool { return e.Key == order.Key }) {
				continue // a stop of that entry covers this line too
			}
			alone := summary.Build([]summary.Statement{order}, s.Today)
			e := alone.Entries()[0]
			e.Statement = order
			s.Medicines, ungiven[e.Key] = append(s.Medicines, e), chart.DoseCount(&chart.PrescriptionLine{Dosage: chart.DosageOf(order.Order)})
		}
	}
	return nil
}

// injectionOrders lists the injections that nothing has stopped, without the solvents that carry them.
func injectionOrders(c *rx.Reconciliation, holds []rx.Hold) (out []summary.Statement) {
	for i, stop := range c.Stops() {
		order := c.Listed[i].Use
		carrier := order.Solvent() && len(rx.GroupOf(&c.Prescription, i)) > 1
		if !rx.GivenByStaff(&c.Lines[i]) || stop != "" || holds[i] == rx.HoldPositive || carrier {
			continue
		}
		order.ID, order.Person, order.By, order.At = rx.TakingID(c.ID, i), c.Person, c.By, c.At
		order.Order.Prescription, order.Order.LongTerm = c.ID, false
		out = append(out, order)
	}
	return out
}

const stoppedWhy = "医生已停用"

// cancelEmptied cancels the actor's waiting prescriptions of which these decisions stop every line.
func cancelEmptied(d *care.Deed, decided []decision) error {
	stopped := map[care.ID][]care.ID{} // medicines by prescription
	for _, s := range decided {
		if id := s.Order.Prescription; s.Status == summary.Stopped && id != "" {
			stopped[id] = append(stopped[id], s.Order.Medicine)
		}
	}
	for _, id := range sorting.Sorted(maps.Keys(stopped)) {
		c, err := rx.Read(d, id)
		if err := forms.UnlessRefusal(err); err != nil { // this site may lack it
			return err
		}
		isStopped := func(line int) bool { return slices.Contains(stopped[id], c.Lines[line].Medicine) }
		emptied := c.Pending() && c.By == d.Actor.ID
		for i := range c.Lines {
			emptied = emptied && slices.ContainsFunc(rx.GroupOf(&c.Prescription, i), isStopped)
		}
		if !emptied {
			continue
		}
		if err := rx.Cancel(d, &c, stoppedWhy); err != nil {
			return err
		}
	}
	return nil
}

// redraftEmptied drafts again, on the note of a stop that is undone, the group that cancelEmptied cancelled with it. A
// cancellation is final, since a refund and the hospital's message follow from it. decided are the note's decisions.
func redraftEmptied(d *care.Deed, note care.ID, undone *summary.Statement, decided []*summary.Statement) error {
	if undone.Status != summary.Stopped || undone.Order.Prescription == "" {
		return nil
	}
	c, err := rx.Read(d, undone.Order.Prescription)
	if err != nil {
		return forms.UnlessRefusal(err) // this site may lack it
	}
	line := rx.LineIndex(&c.Prescription, undone.Order.Medicine)
	emptied := c.State == medicationrequest.Stopped && c.Stop.Why == stoppedWhy && c.Stop.At.Equal(undone.At)
	if !emptied || line < 0 || !d.Now().Before(c.Until()) {
		return nil
	}
	var lines []chart.PrescriptionLine
	for _, i := range rx.GroupOf(&c.Prescription, line) {
		stillStopped := func(s *summary.Statement) bool {
			return s.ID != undone.ID && !s.Holds() && s.Order.Medicine == c.Lines[i].Medicine
		}
		if slices.ContainsFunc(decided, stillStopped) {
			return nil
		}
		lines = append(lines, c.Lines[i])
	}
	_, err = savedDraft{}.write(d, note, func(p *chart.Prescription) error {
		p.Lines, p.PrescriptionTerms = lines, c.PrescriptionTerms
		return nil
	})
	return err
}

// ungivenDoses is zero for a solvent that has a medicine in its bag, since stopping that ends the bag.
func ungivenDoses(r protocol.Reader, order *summary.Statement) (int, error) {
	line := chart.PrescriptionLine{Dosage: chart.DosageOf(order.Order)}
	if order.Order.Prescription == "" || !rx.GivenByStaff(&line) || rx.CourseOver(&line, order.At, r.Now()) {
		return 0, nil
	}
	c, err := rx.Read(r, order.Order.Prescription)
	if err != nil {
		return 0, err
	}
	regimens, err := administration.ReadRegimens(r, &c)
	if err != nil {
		return 0, err
	}
	for _, g := range regimens {
		carrier := order.Solvent() && len(g.Lines) > 1
		if g.Has(line.Medicine) && g.Running(&c, r.Now()) && !carrier {
			return chart.DoseCount(&g.Lines[0]) - len(g.Doses), nil
		}
	}
	return 0, nil
}
