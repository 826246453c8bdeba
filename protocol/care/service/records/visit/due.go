package visit

import (
	"errors"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
)

// dueItems lists what the chart has as due, and a visit should see to.
func dueItems(l *care.Look, person care.ID) (out []HistoryItem, _ error) {
	today := care.Today(l)
	for _, source := range care.Contributions[chart.PanelItems](l.Roster()) {
		if source.VisitDays == 0 {
			continue
		}
		items, err := source.Items(l, person)
		if errors.Is(err, protocol.ErrNoIndex) { // it is being built, and the visit can be written meanwhile
			continue
		}
		if err != nil {
			return nil, err
		}
		for _, item := range items {
			if !item.At.After(today) {
				item.Status, item.Level = "已到期||due", chart.LevelWarning
			}
			if !l.MayOpen(item.Path) {
				item.Path = "/identity/person/" + string(person)
			}
			if !item.At.After(today.AddDate(0, 0, source.VisitDays)) {
				out = append(out, HistoryItem{Item: item})
			}
		}
	}
	return out, nil
}

// Recheck asks for the visit's optional recheck.
func (Page) Recheck() []screen.Field { return chart.RecheckFields() }
