package prescription

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// LinesOf lists the lines of a visit's prescriptions that are neither cancelled nor protected, without herbal formulas.
// The caller checks consent before it shows them.
func LinesOf(r protocol.Reader, person, note care.ID) (lines []chart.PrescriptionLine, _ error) {
	cases, err := showableOf(r, person, note)
	for i := range cases {
		if cases[i].Formula == nil {
			lines = append(lines, cases[i].Lines...)
		}
	}
	return lines, err
}

func showableOf(r protocol.Reader, person, note care.ID) (out []rx.Case, _ error) {
	cases, err := rx.OfNote(r, person, note)
	for _, c := range cases {
		shown, err := showable(r, &c)
		if err != nil {
			return nil, err
		}
		if shown {
			out = append(out, c)
		}
	}
	return out, err
}

// showable reports whether a prescription is neither cancelled nor protected.
func showable(r protocol.Reader, c *rx.Case) (bool, error) {
	locked, err := care.LockedRef(r, chart.PrescriptionKind.Ref(c.ID))
	return !locked && c.State != medicationrequest.Stopped, err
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
	cases, err := showableOf(r, person, note)
	for _, c := range cases {
		if f := c.Formula; f != nil {
			return &SavedFormula{herbsText(c.Lines), f.Doses, f.Portions, f.Decoction, f.Use}, nil
		}
	}
	return nil, err
}
