package medicationlist

import (
	"net/url"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/offlineform"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/screen"
)

const offlineName = "medicine"

func init() { offlineform.RegisterStatements(offlineName, offlineMedicine) }

// offlineMedicine takes the name alone, as Noted.report does: the directions may be why the entry is held.
func offlineMedicine(r protocol.Reader, typed url.Values) ([]summary.Statement, error) {
	name := strings.TrimSpace(typed.Get("name"))
	if name == "" {
		return nil, nil
	}
	use, err := chart.MedicineUse(r, &chart.MedicationStatement{Name: name})
	use.OpenEnded = true
	return []summary.Statement{use}, err
}

// offlineRanges only catch a slip of the hand; the unit of a dose varies.
var offlineRanges = map[string][2]float64{"dose": {0.001, 10_000_000}, "days": {1, mostDays}}

// offlineForm records the name as written, since a phone without a signal has no catalogue to choose from.
func offlineForm() offlineform.Form {
	var controls []offlineform.Control
	for _, f := range fields() {
		f.Value = ""
		if f.Name == "name" {
			f.Hint = "照药盒写通用名。用法不详的只填药名"
		}
		f.Optional = f.Name != "name"
		if f.Type == "select" {
			coded := slices.DeleteFunc(slices.Clone(f.Options), func(o screen.Option) bool { return o.Value == "" })
			f.Options = append([]screen.Option{{Label: "—"}}, coded...)
		}
		c := offlineform.Control{Field: f, Low: offlineRanges[f.Name][0], High: offlineRanges[f.Name][1]}
		if f.Optional {
			c.Needs = []string{"dose", "unit", "often"}
		}
		controls = append(controls, c)
	}
	return offlineform.Form{
		Name:   offlineName,
		Title:  "添加用药记录",
		Order:  50,
		Action: "taking.note",
		Groups: []offlineform.Group{{Controls: controls}},
		Fixed:  func(time.Time) url.Values { return url.Values{"outside": {"true"}} },
	}
}
