package visit

import (
	"errors"
	"net/url"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/bedside"
	"xiangyi/protocol/care/internal/noteplan"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/screen"
)

const (
	kindReport protocol.Kind = "report"

	historyVisits  = 4
	historyReports = 3
)

// History is the panel beside a new visit.
type History struct {
	Visits, Reports []HistoryItem
	Due             []HistoryItem
	Person          care.ID
}

// HistoryItem is a record as the chart's timeline words it.
type HistoryItem struct {
	chart.Item
	Values string // of a visit: the fields that 引用 fills in, encoded as a query
	Advice string // of a visit in the county, such as an online consultation: its plan
}

// Day is the item's date.
func (h HistoryItem) Day() string { return h.At.In(care.Zone).Format(time.DateOnly) }

// Mark is the item's status, in the colour of its level.
func (h HistoryItem) Mark() screen.Mark {
	kinds := [...]screen.Kind{screen.Calm, screen.Warn, screen.Bad}
	return screen.Mark{Kind: kinds[min(h.Level, chart.LevelCritical)], Text: h.Status}
}

// historyOf is nil if there is nothing to show, or the viewer may not read the chart. The caller checks consent.
func historyOf(l *care.Look, person care.ID) (*History, error) {
	err := care.NeedChart(l, person)
	if _, refused := protocol.AsRefusal(err); refused {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	h := History{Person: person}
	if h.Due, err = dueItems(l, person); err != nil {
		return nil, err
	}
	if h.Visits, err = latestItems(l, person, chart.KindVisitNote, historyVisits); err != nil {
		return nil, err
	}
	if h.Reports, err = latestItems(l, person, kindReport, historyReports); err != nil {
		return nil, err
	}
	glucose, err := bedside.LatestGlucose(l, person)
	if err != nil {
		return nil, err
	}
	if glucose != nil { // it is a reading, and has no report
		h.Reports = append(h.Reports, HistoryItem{Item: *glucose})
		sorting.SortStableFunc(h.Reports, func(a, b HistoryItem) int { return b.At.Compare(a.At) })
	}
	shown := len(h.Visits) + len(h.Reports) + len(h.Due)
	if shown == 0 {
		return nil, nil
	}
	l.Saw(person, shown)
	return &h, nil
}

func latestItems(l *care.Look, person care.ID, kind protocol.Kind, limit int) (out []HistoryItem, _ error) {
	sources := care.Contributions[chart.TimelineSource](l.Roster())
	at := slices.IndexFunc(sources, func(s chart.TimelineSource) bool { return s.Kind == kind })
	if at < 0 {
		return nil, nil
	}
	q := care.ByPerson(kind).For(person).NewestFirst()
	found, _, err := care.First(l, care.As[struct{}](kind), q, limit) // the chart has the rest
	if errors.Is(err, protocol.ErrNoIndex) {                          // it is being built, and the visit can be written meanwhile
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	for _, f := range found {
		item, err := historyItem(l, &sources[at], &f.Record)
		if err != nil {
			return nil, err
		}
		out = append(out, item)
	}
	return out, nil
}

// historyItem keeps a protected record locked after an opening too, as the chart does.
func historyItem(l *care.Look, source *chart.TimelineSource, rec *protocol.Record) (HistoryItem, error) {
	item, err := source.Item(l, rec)
	if err != nil {
		return HistoryItem{}, err
	}
	if item.Locked || care.Locked(rec) {
		return HistoryItem{Item: chart.Item{At: item.At, Path: item.Path, Title: "受特别保护的记录", Locked: true}}, nil
	}
	if rec.Ref.Kind != chart.KindVisitNote {
		return HistoryItem{Item: item}, nil
	}
	var note chart.Note
	if err := rec.Head().Decode(&note); err != nil {
		return HistoryItem{}, err
	}
	conditions, err := chart.SummaryOf(l, note.Person, summary.Condition)
	if err != nil {
		return HistoryItem{}, err
	}
	diagnosis, code := prose.StandingDiagnoses(&conditions, rec.Ref.ID, note.Diagnosis, note.Code)
	// Findings and results are today's own, and medicines are renewed one by one.
	values := url.Values{
		"complaint": {note.Complaint}, "illness": {note.Illness}, "diagnosis": {diagnosis}, "code": {code},
		"plan": {chart.WithoutRecheck(noteplan.Typed(note.Plan))},
	}
	out := HistoryItem{Item: item, Values: values.Encode()}
	if note.Site == protocol.County {
		out.Advice = note.Plan
	}
	return out, nil
}
