package medicine

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
)

// addCurrent adds the medicines in use: every order of the patient summary, also a disputed or reported one, and those
// that the course names.
func (h *hearing) addCurrent(r protocol.Reader) error {
	orders, err := h.currentOrders(r)
	if err != nil {
		return err
	}
	h.established = slices.Clone(h.Facts.Established)
	outside, uses := map[care.ID]*summary.Statement{}, map[int]summary.Statement{}
	for _, order := range orders {
		continued, err := h.continued(r, order, uses)
		if err != nil {
			return err
		}
		dosage := chart.DosageOf(order.Order)
		if dosage.Medicine != "" && !order.Reported() && !order.RanOut(h.day) {
			h.established = append(h.established, dosage)
		}
		switch {
		case continued:
			same := func(o chart.OutsideMedicine) bool { return o.Source.Ref.ID == order.ID }
			h.Facts.Outside = slices.DeleteFunc(slices.Clone(h.Facts.Outside), same)
		case dosage.Medicine == "":
			outside[order.ID] = order
		default:
			if err := h.addListed(r, dosage, order); err != nil {
				return err
			}
		}
	}
	for _, id := range h.Taking {
		if slices.ContainsFunc(h.drugs, func(d drug) bool { return d.id == id }) {
			continue
		}
		if err := h.addListed(r, chart.Dosage{Medicine: id}, nil); err != nil {
			return err
		}
	}
	h.addOutside(outside)
	return nil
}

// currentOrders reads the summary itself if the course came without the patient's facts.
func (h *hearing) currentOrders(r protocol.Reader) (out []*summary.Statement, err error) {
	if h.Person == "" {
		return nil, nil
	}
	s := h.Facts.Summary
	if s.Today == "" {
		if s, err = chart.SummaryOf(r, h.Person, summary.Medicine); err != nil {
			return nil, err
		}
	}
	for i := range s.Medicines {
		out = append(out, s.Medicines[i].Holding()...)
	}
	return out, nil
}

// continued reports whether a line only carries an order on, so that the two are one medicine. Another product of the
// same ingredients is a second medicine while the patient has a dispensed supply of the first, or if its dose differs.
// uses keeps what each line would add to the summary, for the next order.
func (h *hearing) continued(r protocol.Reader, order *summary.Statement, uses map[int]summary.Statement) (bool, error) {
	dispensed := !order.Stored && order.Order.Prescription != ""
	for i, line := range h.Lines {
		if line.Medicine == order.Order.Medicine {
			return true, nil
		}
		if dispensed && !order.RanOut(h.day) {
			continue
		}
		use, known := uses[i]
		if !known {
			var err error
			use, err = chart.MedicineUse(r, &chart.MedicationStatement{Dosage: line})
			if err != nil {
				return false, err
			}
			uses[i] = use
		}
		replaces := use.Key == order.Key && !use.Beside(order)
		confirmedByName := order.Stored && order.Order.Amount == "" // as an imported medicine is
		onlyNamed := order.Order.Dose == "" && (order.Reported() || confirmedByName)
		if replaces && (onlyNamed || order.RanOut(h.day) || use.Order.Equal(order.Order)) {
			return true, nil
		}
	}
	return false, nil
}

func (h *hearing) addListed(r protocol.Reader, dosage chart.Dosage, order *summary.Statement) error {
	m, found, err := chart.FindMedicine(r, dosage.Medicine)
	if err != nil {
		return err
	}
	if !found {
		h.unchecked("taking-unchecked", "有一种正在用的药不在本机的药品目录里，相互作用未核对", nil)
		return nil
	}
	d := h.drug(&m, dosage.Medicine, -1)
	d.dosage, d.order = dosage, order
	h.drugs = append(h.drugs, d)
	return nil
}

// addOutside adds the medicines that the catalogue lacks. They count as systemic unless the name says otherwise.
func (h *hearing) addOutside(orders map[care.ID]*summary.Statement) {
	for i := range h.Facts.Outside {
		o := &h.Facts.Outside[i]
		d := h.drug(&chart.Medicine{Generic: o.Name, Ingredients: o.Substances}, "", -1)
		d.source, d.order = &o.Source, orders[o.Source.Ref.ID]
		if h.sets["@topical-name"].hasProduct(&d) {
			d.Routes = []string{"699"}
		}
		switch {
		case len(d.substances) > 0:
		case d.order != nil && d.order.Held:
			h.unchecked("taking-unchecked", "有一种待核实的药品系统不能识别，相互作用未核对", &d)
		default:
			h.unchecked("taking-unchecked", "有一种正在用的目录外药品系统不能识别，相互作用未核对", &d)
		}
		h.drugs = append(h.drugs, d)
	}
}
