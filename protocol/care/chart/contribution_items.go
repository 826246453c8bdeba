package chart

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/clinical"
)

// The patient chart checks health consent and the care relationship before it calls these contributions, and writes
// the access log. It drops links that the viewer may not open.

// Item is one line of the patient chart.
type Item struct {
	At     time.Time // when it happened; in PanelDue, when it is due
	Title  string    // zh-CN, translated if the words have it
	Terms  []string  // stand before Detail, each translated: a figure and its unit
	Detail string    // likewise
	Status string    // zh-CN, a word or two
	Level  Level
	Path   string // of the staff page
	Locked bool   // the record is Protected: the chart shows only its time and link
	Trend  []TrendPoint

	DateOnly bool // At has no time of day
	Recorded bool `json:",omitzero"` // Title and Detail are what somebody wrote, and are not translated
}

// Marked returns the item with a mark's text and severity as its status.
func (item Item) Marked(m screen.Mark) Item {
	item.Status, item.Level = m.Text, chartLevels[m.Kind]
	return item
}

var chartLevels = map[screen.Kind]Level{screen.Warn: LevelWarning, screen.Bad: LevelCritical}

// MedicationLocked is Locked for an entry of the medication list that was read unmasked: by its name, or its prescription.
func MedicationLocked(r protocol.Reader, t *MedicationStatement) (bool, error) {
	if named := len(clinical.ProtectedTerms(t.Name, false)) > 0; named || t.Because.ID == "" {
		return named, nil
	}
	return care.LockedRef(r, t.Because)
}

// Action is a main button at the top of the chart.
type Action care.ChartLink

// TrendPoint is one value of a vital sign's sparkline.
type TrendPoint struct {
	At    time.Time
	Value float64
}

// Level colours an item's status.
type Level uint8

// The levels.
const (
	LevelPlain Level = iota
	LevelWarning
	LevelCritical
)

// Panel names a panel of the chart's summary.
type Panel string

// The panels.
const (
	PanelAlerts    Panel = "alerts"
	PanelProblems  Panel = "problems"
	PanelMedicines Panel = "medicines"
	PanelVitals    Panel = "vitals"
	PanelDue       Panel = "due" // sorted by date and marked overdue by the chart
)

// PanelItems adds items to a panel. It runs whenever a chart opens, so its reads must be bounded.
type PanelItems struct {
	Panel Panel
	Roles []care.Role // which of the Clinicians; nil: all
	Items func(r protocol.Reader, person care.ID) ([]Item, error)

	VisitDays int // of PanelDue: the visit page shows an item from so many days before it is due; zero: never
}

// TimelineSource adds the records of one kind to the timeline. Make one with Timeline.
type TimelineSource struct {
	Label string // zh-CN, the filter's name
	Icon  string
	Roles []care.Role   // which of the Clinicians; nil: all
	Kind  protocol.Kind // its index "person" is on the person alone, with a time

	Planned bool // its times may lie ahead. A future time of any other kind comes from a wrong clock

	// Item describes a record. Its At must be the time of the index. An item without a title is left out.
	Item func(r protocol.Reader, rec *protocol.Record) (Item, error)
}

// TimelineKind makes the kind's records retractable.
func (t TimelineSource) TimelineKind() (protocol.Kind, string) { return t.Kind, t.Label }

// Timeline completes t with a function of decoded records. The chart pages through them and locks protected ones.
func Timeline[T any](t TimelineSource, item func(r protocol.Reader, id care.ID, v *T) (Item, error)) TimelineSource {
	t.Item = func(r protocol.Reader, rec *protocol.Record) (Item, error) {
		var v T
		if err := rec.Head().Decode(&v); err != nil {
			return Item{}, err
		}
		return item(r, rec.Ref.ID, &v)
	}
	return t
}

func (Action) IsContribution()         {}
func (PanelItems) IsContribution()     {}
func (TimelineSource) IsContribution() {}
