package care

import (
	"time"

	"xiangyi/protocol"
)

// The patient chart checks health consent and the care relationship before it calls these contributions, and writes
// the access log. It drops links that the viewer may not open.

// ChartItem is one line of the patient chart.
type ChartItem struct {
	At     time.Time // when it happened; in ChartDue, when it is due
	Title  string    // zh-CN, translated if the words have it
	Detail string    // shown as it is
	Status string    // zh-CN, a word or two
	Level  ChartLevel
	Path   string // of the staff page
	Locked bool   // the record is Protected: the chart shows only its time and link
	Trend  []TrendPoint
}

// TrendPoint is one value of a vital sign's sparkline.
type TrendPoint struct {
	At    time.Time
	Value float64
}

// ChartLevel colours an item's status.
type ChartLevel uint8

// The levels.
const (
	ChartPlain ChartLevel = iota
	ChartWarning
	ChartCritical
)

// ChartPanel names a panel of the chart's summary.
type ChartPanel string

// The panels.
const (
	ChartAlerts    ChartPanel = "alerts"
	ChartProblems  ChartPanel = "problems"
	ChartMedicines ChartPanel = "medicines"
	ChartVitals    ChartPanel = "vitals"
	ChartDue       ChartPanel = "due" // sorted by date and marked overdue by the chart
)

// ChartSummary adds items to a panel. It runs whenever a chart opens, so its reads must be bounded.
type ChartSummary struct {
	Panel ChartPanel
	Roles []Role // nil: Clinicians
	Items func(r protocol.Reader, person ID) ([]ChartItem, error)
}

// ChartTimeline adds the records of one kind to the timeline. Make one with Timeline.
type ChartTimeline struct {
	Label string // zh-CN, the filter's name
	Icon  string
	Roles []Role // nil: Clinicians
	Kind  protocol.Kind
	Index string // on the person alone, with a time; empty: "person"

	// Item describes a record. Its At must be the time of the index. An item without a title is left out.
	Item func(r protocol.Reader, rec *protocol.Record) (ChartItem, error)
}

// Timeline completes t with a function of decoded records. The chart pages through them and locks protected ones.
func Timeline[T any](t ChartTimeline, item func(r protocol.Reader, id ID, v *T) (ChartItem, error)) ChartTimeline {
	t.Item = func(r protocol.Reader, rec *protocol.Record) (ChartItem, error) {
		var v T
		if err := protocol.Decode(rec.Head().Value, &v); err != nil {
			return ChartItem{}, err
		}
		return item(r, rec.Ref.ID, &v)
	}
	return t
}

func (ChartSummary) contribution()  {}
func (ChartTimeline) contribution() {}
