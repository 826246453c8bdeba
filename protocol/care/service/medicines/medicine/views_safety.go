package medicine

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
)

const safetyPath = "/medicine/safety"

// SafetyPage lists the entries that are less strict than their substance.
type SafetyPage struct {
	Open     screen.Table // without a reason: the substance's properties apply
	Reasoned screen.Table
}

func usableMedicines(r protocol.Reader) ([]care.Found[chart.Medicine], error) {
	all, err := care.All(r, chart.MedicineKind, chart.AllMedicines)
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(all, func(f care.Found[chart.Medicine]) bool { return !f.Value.Usable(r.Now()) }), nil
}

// looseWithoutReason is true of a stored entry only if it never passed applySubstance, or its substance has become stricter.
func looseWithoutReason(m *chart.Medicine) bool {
	return m.Loosened == "" && len(looserThanSubstance(m)) > 0
}

func safetyPage() care.View {
	v := care.View{Name: "medicine.safety", Roles: readers, Purpose: care.ForOperations}
	return care.Show(v, func(l *care.Look, in list.Query) (out SafetyPage, _ error) {
		all, err := usableMedicines(l)
		if err != nil {
			return out, err
		}
		sorting.SortFunc(all, func(a, b care.Found[chart.Medicine]) int {
			return strings.Compare(a.Value.Generic, b.Value.Generic)
		})
		var open, reasoned []list.Values
		for i := range all {
			m, href := &all[i].Value, path(all[i].Ref.ID)
			if keeps(l) {
				href = "/medicine/edit/" + string(all[i].Ref.ID)
			}
			for _, demand := range looserThanSubstance(m) {
				row := list.Row("", []screen.Cell{
					{Text: m.Generic, Note: m.Strength, Href: href}, {Text: demand.Key}, {Text: demand.Value}, {Text: m.Loosened},
				})
				if m.Loosened == "" {
					open = append(open, row)
				} else {
					reasoned = append(reasoned, row)
				}
			}
		}
		columns := list.Positional([]string{"药名", "项目", "成分的要求", "放宽的理由"})
		if len(reasoned) > 0 {
			out.Reasoned, err = list.List[list.Values]{
				Name: "reasoned", Title: "药师已写明理由的放宽", Path: safetyPath, Columns: columns, Rows: list.Of(reasoned),
			}.Show(l, in)
			if err != nil {
				return out, err
			}
		}
		out.Open, err = list.List[list.Values]{
			Title: "安全属性待更正", Empty: "没有需要更正的药品", Path: safetyPath, Columns: columns[:3], Rows: list.Of(open),
		}.Show(l, in)
		return out, err
	})
}

// looseEntryCount puts the list on the pharmacist's home page while an entry needs correcting.
func looseEntryCount(l *care.Look) ([]care.Count, error) {
	if !keeps(l) {
		return nil, nil
	}
	all, err := usableMedicines(l)
	if err != nil {
		return nil, err
	}
	all = slices.DeleteFunc(all, func(f care.Found[chart.Medicine]) bool { return !looseWithoutReason(&f.Value) })
	if len(all) == 0 {
		return nil, nil
	}
	return []care.Count{{Label: "安全属性待更正", Icon: "triangle-alert", Path: safetyPath, Count: len(all)}}, nil
}
