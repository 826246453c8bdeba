package report

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/clinical"
)

// Line is one item of a report as people read it.
type Line struct {
	Code, Name, Value, Unit, Range string
	Mark                           *screen.Mark // nil: in range, or without a result
	Last                           string       // the value of the specimen before, with its unit
	LastAt                         time.Time
	Change                         string // zh-CN: 比上次高; empty when it cannot be said
	Waiting                        bool   // no final result yet; only staff see a preliminary Value
	Cancelled                      bool
	Assessment                     clinical.Assessment
}

var assessmentMarks = map[clinical.Assessment]screen.Mark{
	clinical.NotAssessed:  {Kind: screen.Info, Text: "未评估"},
	clinical.Low:          {Kind: screen.Warn, Text: "偏低"},
	clinical.High:         {Kind: screen.Warn, Text: "偏高"},
	clinical.Abnormal:     {Kind: screen.Warn, Text: "异常"},
	clinical.CriticalLow:  {Kind: screen.Bad, Text: "过低，危急"},
	clinical.CriticalHigh: {Kind: screen.Bad, Text: "过高，危急"},
	clinical.Critical:     {Kind: screen.Bad, Text: "危急"},
}

func (r *result) mark() *screen.Mark {
	m, ok := assessmentMarks[r.assessment]
	if r.susceptibility != "" {
		return &screen.Mark{Kind: cmp.Or(m.Kind, screen.Info), Text: r.susceptibility + "||drug"}
	}
	if !ok {
		return nil
	}
	return &m
}

// lines lists the results, abnormal ones first. others are the person's other results, latest specimen first.
func lines(all []result, others []pastItem, staff bool) []Line {
	var out []Line
	for i := range all {
		r := &all[i]
		l := Line{Code: r.Code, Name: r.Name, Cancelled: r.Status == diagnosticreport.Cancelled}
		l.Waiting = !r.Told() && !l.Cancelled
		if r.Told() || staff && l.Waiting && r.Value != "" {
			l.Value, l.Unit, l.Range, l.Mark = r.Value, unitWords(r.Unit), r.Range, r.mark()
			l.Assessment = r.assessment
		}
		at := slices.IndexFunc(others, func(p pastItem) bool { return p.Code == r.Code && p.in.Taken().Before(r.at) })
		if at >= 0 && r.Told() && r.susceptibility == "" {
			last := others[at]
			l.Last, l.LastAt = strings.TrimSpace(last.Value+" "+unitWords(last.Unit)), last.in.Taken()
			l.Change = change(&r.Item, last.Item)
		}
		out = append(out, l)
	}
	// A culture keeps the laboratory's order, in which drugs are grouped by organism.
	if !slices.ContainsFunc(all, func(r result) bool { return r.susceptibility != "" }) {
		sorting.SortStableFunc(out, func(a, b Line) int { return b.weight() - a.weight() })
	}
	return out
}

func (l *Line) weight() int {
	switch {
	case l.Mark == nil, l.Mark.Kind == screen.Info:
		return 0
	case l.Mark.Kind == screen.Bad:
		return 2
	}
	return 1
}

// change compares two values of the same item.
func change(now, last *diagnosticreport.Item) string {
	a, ok1 := now.Exact(now.Unit)
	b, ok2 := last.Exact(now.Unit)
	if !ok1 || !ok2 {
		return ""
	}
	return map[int]string{-1: "比上次低", 0: "和上次一样", 1: "比上次高"}[cmp.Compare(a, b)]
}

// pastItem is a result in one of a person's reports.
type pastItem struct {
	*diagnosticreport.Item
	in     *section
	report *diagnosticreport.Report
}

// pastItems lists final results by the time of collection, latest first: a late correction does not make an old
// specimen new.
func pastItems(all []shown) (out []pastItem) {
	for n := range all {
		if all[n].Sight == Withdrawn {
			continue
		}
		r := &all[n].Report
		for _, s := range split(&r.Content, r.Panels) {
			for i := range s.items {
				if item := &s.items[i]; item.Told() && item.Value != "" && item.Value != AttachedPDF && *item != photoItem {
					out = append(out, pastItem{item, &s, r})
				}
			}
		}
	}
	sorting.SortStableFunc(out, func(a, b pastItem) int { return b.in.Taken().Compare(a.in.Taken()) })
	return out
}
