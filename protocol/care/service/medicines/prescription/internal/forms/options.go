package forms

import (
	"cmp"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
)

// Columns makes a table's columns from their labels.
func Columns(labels ...string) (out []screen.Column) {
	for _, label := range labels {
		out = append(out, screen.Column{Label: label})
	}
	return out
}

// CodedOptions begins with an empty one, so that nothing is preselected.
func CodedOptions(codes []care.Coded) []screen.Option {
	out := []screen.Option{{}}
	for _, c := range codes {
		out = append(out, screen.Option{Value: c.Code, Label: c.Label})
	}
	return out
}

// recordOptions lists the records of a query by label.
func recordOptions[T any](
	r protocol.Reader, c care.Collection[T], q protocol.Query, label func(*T) (string, bool),
) (out []screen.Option, err error) {
	all, err := care.All(r, c, q)
	for i := range all {
		if text, keep := label(&all[i].Value); keep {
			out = append(out, screen.Option{Value: string(all[i].Ref.ID), Label: text})
		}
	}
	sorting.SortStableFunc(out, func(a, b screen.Option) int { return cmp.Compare(a.Label, b.Label) })
	return out, err
}

// MedicineOptions offers the catalogue's medicines in a select.
func MedicineOptions(r protocol.Reader, keep func(*chart.Medicine) bool) ([]screen.Option, error) {
	return recordOptions(r, chart.MedicineKind, chart.AllMedicines, func(m *chart.Medicine) (string, bool) {
		return packLabelIn(m, ""), m.Usable(r.Now()) && keep(m)
	})
}

// PlaceOptions offers the county's organisations in a select.
func PlaceOptions(r protocol.Reader, keep func(*care.Organisation) bool) ([]screen.Option, error) {
	return recordOptions(r, care.OrganisationKind, care.AllOrganisations, func(o *care.Organisation) (string, bool) {
		return o.Name, keep(o)
	})
}
