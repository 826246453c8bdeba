package prescription

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/prescription/internal/administration"
	"xiangyi/protocol/care/prescription/internal/forms"
	"xiangyi/protocol/care/prescription/internal/rx"
)

// decidableMedicines is formMedicines with the injections whose days have passed while a dose can still be given, so
// that a visit can stop them. ungiven counts the doses of every open course, by the key of its entry.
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
	return s, ungiven, nil
}

// ungivenDoses is zero for a solvent that has a medicine in its bag, since stopping that ends the bag.
func ungivenDoses(r protocol.Reader, order *summary.Statement) (int, error) {
	line := Line{Dosage: care.DosageOf(order.Order)}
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
			return rx.DoseCount(&g.Lines[0]) - len(g.Doses), nil
		}
	}
	return 0, nil
}
