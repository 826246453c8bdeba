package prescription

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/status"
)

// Progress is how far the prescriptions of one visit have come.
type Progress struct {
	State medicationrequest.State // of the one that is furthest behind; empty: there is none, or all are cancelled
	Mark  screen.Mark

	Lines []chart.PrescriptionLine // of those that are neither cancelled nor protected
	Herbs int                      // how many of Lines, at their end, are of a herbal formula

	Signed []chart.PrescriptionLine // those of Lines that the prescriber signed and no pharmacist returned, unless brought back in full
}

// behind orders the states by how much is still to be done.
var behind = map[medicationrequest.State]int{medicationrequest.Void: 1, medicationrequest.Handed: 2, medicationrequest.Sent: 3, medicationrequest.Good: 4, medicationrequest.Second: 5, medicationrequest.Draft: 6, medicationrequest.Returned: 7}

// ProgressOf reads a visit's prescriptions. The caller checks consent before it shows their lines.
func ProgressOf(r protocol.Reader, person, note care.ID) (p Progress, _ error) {
	cases, err := rx.OfNote(r, person, note)
	if err != nil {
		return p, err
	}
	orders, err := readOrders(r, cases)
	if err != nil {
		return p, err
	}
	return progressOf(r, cases, orders)
}

func progressOf(r protocol.Reader, cases []rx.Case, orders []status.Order) (p Progress, _ error) {
	var herbs []chart.PrescriptionLine
	for i := range cases {
		c := &cases[i]
		if behind[c.State] > behind[p.State] {
			p.State, p.Mark = c.State, orders[i].Code().Mark()
		}
		locked, err := care.LockedRef(r, chart.PrescriptionKind.Ref(c.ID))
		if err != nil {
			return p, err
		}
		if locked || c.State == medicationrequest.Stopped {
			continue
		}
		for j := range c.Lines {
			if c.State != medicationrequest.Draft && c.State != medicationrequest.Returned && !orders[i].BroughtBack(j) {
				p.Signed = append(p.Signed, c.Lines[j])
			}
		}
		if c.Formula != nil {
			herbs = append(herbs, c.Lines...)
		} else {
			p.Lines = append(p.Lines, c.Lines...)
		}
	}
	p.Lines, p.Herbs = append(p.Lines, herbs...), len(herbs)
	return p, nil
}

// SavedFormula is a formula without its patient: what an order set keeps.
type SavedFormula struct {
	Herbs     string `json:"herbs"` // as typed into the form
	Doses     int    `json:"doses"`
	Portions  int    `json:"portions"`
	Decoction string `json:"decoction"`
	Use       string `json:"use"`
}

// FormulaOf reads a visit's newest formula that is neither cancelled nor protected; nil if it has none.
func FormulaOf(r protocol.Reader, person, note care.ID) (*SavedFormula, error) {
	cases, err := rx.OfNote(r, person, note)
	if err != nil {
		return nil, err
	}
	for _, c := range cases {
		locked, err := care.LockedRef(r, chart.PrescriptionKind.Ref(c.ID))
		if err != nil {
			return nil, err
		}
		if f := c.Formula; f != nil && !locked && c.State != medicationrequest.Stopped {
			return &SavedFormula{herbsText(c.Lines), f.Doses, f.Portions, f.Decoction, f.Use}, nil
		}
	}
	return nil, nil
}
