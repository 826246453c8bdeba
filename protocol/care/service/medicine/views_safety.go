package medicine

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
)

const safetyPath = "/medicine/safety"

// SafetyPage lists the entries that are less strict than their substance.
type SafetyPage struct {
	Open     screen.Table // without a reason: the substance's properties apply
	Reasoned screen.Table
}

func usableMedicines(r protocol.Reader) ([]care.Found[chart.Medicine], error) {
	all, err := care.All[chart.Medicine](r, protocol.Query{Kind: chart.KindMedicine, Index: "all"})
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(all, func(f care.Found[chart.Medicine]) bool { return !f.Value.Usable(r.Now()) }), nil
}

// looseWithoutReason is true only of entries that were stored without applySubstance, or whose substance has become stricter.
func looseWithoutReason(m *chart.Medicine) bool {
	return m.Loosened == "" && len(looserThanSubstance(m)) > 0
}

func safetyPage() care.View {
	v := care.View{Name: "medicine.safety", Roles: readers, Purpose: care.ForOperations}
	return care.Show(v, func(l *care.Look, _ struct{}) (SafetyPage, error) {
		all, err := usableMedicines(l)
		if err != nil {
			return SafetyPage{}, err
		}
		slices.SortFunc(all, func(a, b care.Found[chart.Medicine]) int {
			return strings.Compare(a.Value.Generic, b.Value.Generic)
		})
		columns := []screen.Column{{Label: "药名"}, {Label: "项目"}, {Label: "成分的要求"}, {Label: "放宽的理由"}}
		out := SafetyPage{
			Open: screen.Table{
				Caption: "安全属性待更正",
				Columns: columns[:3],
				Empty:   &screen.Empty{Icon: "check", Title: "没有需要更正的药品"},
			},
			Reasoned: screen.Table{Caption: "药师已写明理由的放宽", Columns: columns},
		}
		for i := range all {
			href := path(all[i].Ref.ID)
			if keeps(l) {
				href = "/medicine/edit/" + string(all[i].Ref.ID)
			}
			out.add(&all[i].Value, href)
		}
		return out, nil
	})
}

func (p *SafetyPage) add(m *chart.Medicine, href string) {
	for _, demand := range looserThanSubstance(m) {
		table := &p.Open
		cells := []screen.Cell{{Text: m.Generic, Note: m.Strength, Href: href}, {Text: demand.Key}, {Text: demand.Value}}
		if m.Loosened != "" {
			table, cells = &p.Reasoned, append(cells, screen.Cell{Text: m.Loosened})
		}
		table.Rows = append(table.Rows, screen.Row{Cells: cells})
	}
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
