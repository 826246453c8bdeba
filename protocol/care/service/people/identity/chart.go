package identity

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
)

// Rows that fit a 1366 × 768 screen. Further ones are counted and folded.
const (
	panelRows = 8
	alertRows = 6
)

// Chart is the clinical part of a patient's page, assembled from the services' contributions.
type Chart struct {
	Actions  []screen.Button
	Closed   *screen.Notice // why the viewer sees no records
	Alerts   Panel
	Panels   []Panel
	Timeline Timeline
}

// Panel is one list of the summary.
type Panel struct {
	Name         chart.Panel
	Title, Empty string
	Rows, More   []ChartRow
	Incomplete   bool // a source could not be read, so an empty list does not mean "none"
}

// ChartRow is an item as this viewer may see it.
type ChartRow struct {
	chart.Item
	Source, Icon string
}

var chartPanels = []Panel{
	{Name: chart.PanelAlerts, Title: "待处理危急情况", Empty: "没有未处理的危急值"},
	{Name: chart.PanelProblems, Title: "诊断与问题", Empty: "未记录诊断"},
	{Name: chart.PanelMedicines, Title: "当前用药", Empty: "未记录用药，请当面核实"},
	{Name: chart.PanelVitals, Title: "生命体征", Empty: "暂无测量记录"},
	{Name: chart.PanelDue, Title: "到期与待办", Empty: "没有到期事项"},
}

type chartInput struct {
	care.AboutPerson
	Kind   protocol.Kind `json:"kind,omitempty"`  // filters the timeline
	Before time.Time     `json:"before,omitzero"` // where its page begins
}

// chartOf returns nil for roles that read no clinical records.
func chartOf(l *care.Look, in chartInput, living bool) (*Chart, error) {
	if !slices.Contains(care.Clinicians, l.Actor.Role) {
		return nil, nil
	}
	c := &Chart{}
	for _, a := range care.Contributions[chart.Action](l.Roster()) {
		if href := a.Path + string(in.Person); living && l.MayOpen(href) {
			c.Actions = append(c.Actions, screen.Button{Label: a.Label, Icon: a.Icon, Href: href, Look: screen.Primary})
		}
	}
	err := l.NeedConsent(in.Person, care.ConsentHealth)
	if err == nil {
		err = care.NeedChart(l, in.Person)
	}
	if no, refused := protocol.AsRefusal(err); refused {
		c.Closed = &screen.Notice{Kind: screen.Info, Title: "诊疗记录未显示", Text: no.Words}
		if l.MayOpen(no.Next) {
			c.Closed.Action = &screen.Button{Label: "去处理", Href: no.Next}
		}
		return c, nil
	} else if err != nil {
		return nil, err
	}
	panels := slices.Clone(chartPanels)
	sources := append(care.Contributions[chart.PanelItems](l.Roster()), openTasks(l, true), openTasks(l, false))
	for i := range panels {
		if err := panels[i].fill(l, sources, in.Person); err != nil {
			return nil, err
		}
	}
	c.Alerts, c.Panels = panels[0], panels[1:]
	c.Timeline, err = timelineOf(l, in)
	return c, err
}

func offeredTo(l *care.Look, roles []care.Role) bool {
	return roles == nil || slices.Contains(roles, l.Actor.Role)
}

// unavailable reports an error that leaves the rest of the chart usable, such as an index that is being built.
func unavailable(err error) bool {
	_, refused := protocol.AsRefusal(err)
	return refused || errors.Is(err, protocol.ErrNoIndex)
}

func (p *Panel) fill(l *care.Look, sources []chart.PanelItems, person care.ID) error {
	for _, s := range sources {
		if s.Panel != p.Name || !offeredTo(l, s.Roles) {
			continue
		}
		items, err := s.Items(l, person)
		if unavailable(err) {
			p.Incomplete = true
		} else if err != nil {
			return err
		}
		for _, item := range items {
			if p.Name == chart.PanelDue && !item.At.IsZero() && chartDay(item.At) < chartDay(l.Now()) {
				item.Status, item.Level = cmp.Or(item.Status, "已逾期"), max(item.Level, chart.LevelWarning)
			}
			p.Rows = append(p.Rows, ChartRow{Item: visible(l, item)})
		}
	}
	l.Saw(person, len(p.Rows))
	limit := panelRows
	switch p.Name {
	case chart.PanelAlerts:
		limit = alertRows
		sorting.SortStableFunc(p.Rows, newestFirst)
	case chart.PanelDue:
		sorting.SortStableFunc(p.Rows, func(a, b ChartRow) int { return a.At.Compare(b.At) })
	}
	if len(p.Rows) > limit {
		p.Rows, p.More = p.Rows[:limit-1], p.Rows[limit-1:]
	}
	return nil
}

// visible strips a locked item. It stays locked after an opening too, since others can see the doctor's screen.
func visible(l *care.Look, item chart.Item) chart.Item {
	if item.Locked {
		item = chart.Item{At: item.At, DateOnly: item.DateOnly, Path: item.Path, Title: "受特别保护的记录", Locked: true}
	}
	if item.Path != "" && !l.MayOpen(item.Path) {
		item.Path = ""
	}
	return item
}

// openTasks lists either the urgent tasks about a patient, with their record's values, or the clinicians' other ones.
func openTasks(l *care.Look, urgent bool) chart.PanelItems {
	panel := chart.PanelDue
	if urgent {
		panel = chart.PanelAlerts
	}
	return chart.PanelItems{Panel: panel, Items: func(r protocol.Reader, person care.ID) (out []chart.Item, _ error) {
		q := care.TasksByPerson.Where(string(person), "open")
		tasks, err := care.All(r, care.TaskKind, q)
		seen := map[protocol.Ref]bool{} // an escalation is a second task about the same record
		for i := 0; i < len(tasks) && err == nil; i++ {
			t := &tasks[i].Value
			if t.Now != urgent || seen[t.About] || !urgent && t.For != l.Actor.Role {
				continue
			}
			if t.Reason == "recheck-due" { // the panel has the recheck itself, with its day
				continue
			}
			seen[t.About] = true
			item := chart.Item{Title: t.Words, Path: t.Path}
			if urgent {
				item.At = t.Opened
				err = describeAlert(l, t.About, &item)
			}
			out = append(out, item)
		}
		return out, err
	}}
}

// describeAlert replaces a task's general words by the critical values, if its record has any that may be shown.
func describeAlert(l *care.Look, about protocol.Ref, alert *chart.Item) error {
	for _, s := range care.Contributions[chart.TimelineSource](l.Roster()) {
		if s.Kind != about.Kind || !offeredTo(l, s.Roles) {
			continue
		}
		rec, err := l.Glance(about)
		if errors.Is(err, protocol.ErrNotFound) {
			return nil
		} else if err != nil {
			return err
		}
		item, err := timelineItem(l, &s, &rec)
		if err == nil && !item.Locked && item.Level == chart.LevelCritical {
			alert.Title, alert.Terms, alert.Detail = item.Title, item.Terms, item.Detail
		}
		return err
	}
	return nil
}

func chartDay(t time.Time) string { return t.In(care.Zone).Format(time.DateOnly) }

// Day is the row's date, if it has one.
func (r ChartRow) Day() string {
	if r.At.IsZero() {
		return ""
	}
	return chartDay(r.At)
}

// Clock is the row's time of day, if it has one.
func (r ChartRow) Clock() string {
	if r.DateOnly {
		return ""
	}
	return r.At.In(care.Zone).Format("15:04")
}

// Tone is the colour of the row's status.
func (r ChartRow) Tone() screen.Kind {
	return [...]screen.Kind{screen.Calm, screen.Warn, screen.Bad}[min(r.Level, chart.LevelCritical)]
}

// Sparkline is the trend as SVG points in a box of 60 × 20, on a real time axis.
func (r ChartRow) Sparkline() string {
	if len(r.Trend) < 2 {
		return ""
	}
	first := r.Trend[0]
	low, high := first.Value, first.Value
	for _, p := range r.Trend {
		low, high = min(low, p.Value), max(high, p.Value)
	}
	height := max(high-low, high/10, 4) // so that noise does not look like a swing
	width := max(r.Trend[len(r.Trend)-1].At.Sub(first.At).Seconds(), 1)
	var b strings.Builder
	for _, p := range r.Trend {
		fmt.Fprintf(&b, "%.1f,%.1f ", 2+56*p.At.Sub(first.At).Seconds()/width, 10-16*(p.Value-(low+high)/2)/height)
	}
	return b.String()
}
