package prescription

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// InUseJudge checks the medicines that a patient takes. Finding.Lines index the orders.
type InUseJudge = func(r protocol.Reader, c chart.Course, orders []*summary.Statement) ([]chart.Finding, error)

// WithHerbs lets a judge see each dispensed formula as its herbs, which only the prescription lists. A finding about a
// herb comes back as one about its formula.
func WithHerbs(judge InUseJudge) InUseJudge {
	return func(r protocol.Reader, c chart.Course, orders []*summary.Statement) ([]chart.Finding, error) {
		var parts []*summary.Statement
		var orderOf []int // by part
		for i, o := range orders {
			own, err := herbsOrItself(r, o)
			if err != nil {
				return nil, err
			}
			parts = append(parts, own...)
			orderOf = append(orderOf, slices.Repeat([]int{i}, len(own))...)
		}
		found, err := judge(r, c, parts)
		if err != nil {
			return nil, err
		}
		for i := range found {
			lines := slices.Clone(found[i].Lines)
			for n, part := range lines {
				lines[n] = orderOf[part]
			}
			found[i].Lines = lines
		}
		return found, nil
	}
}

func herbsOrItself(r protocol.Reader, o *summary.Statement) (out []*summary.Statement, _ error) {
	if o.Order.Medicine != "" || o.Order.Prescription == "" {
		return []*summary.Statement{o}, nil
	}
	c, err := rx.Read(care.Unmasked(r), o.Order.Prescription)
	if err != nil { // this site may lack the prescription
		return []*summary.Statement{o}, forms.UnlessRefusal(err)
	}
	if c.Formula == nil {
		return []*summary.Statement{o}, nil
	}
	for _, l := range c.Lines {
		herb, err := chart.MedicineUse(r, &chart.MedicationStatement{Person: c.Person, Dosage: l.Dosage, Name: l.Name})
		if err != nil {
			return nil, err
		}
		out = append(out, &herb)
	}
	return out, nil
}
