package report

import (
	"slices"
	"strings"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/records/diagnosticreport"
)

// ResultTable is the lines of a report, or of one section of a check-up.
type ResultTable struct {
	ID      care.ID // of the report
	Title   string
	Earlier string // heading of the column with the earlier values
	Lines   []Line
}

// Tables is a check-up's sections, or else one table.
func (s Sheet) Tables() []ResultTable {
	if len(s.Sections) > 0 {
		return s.Sections
	}
	return []ResultTable{{ID: s.ID, Title: "各项结果", Earlier: "上次", Lines: s.Lines}}
}

var yearlyChanges = map[string]string{"比上次低": "比去年低", "和上次一样": "和去年一样", "比上次高": "比去年高"}

// checkupSections sets each section of a check-up beside last year's values.
func checkupSections(id care.ID, r *diagnosticreport.Report, past []pastItem, staff bool) (out []ResultTable) {
	if r.Category != diagnosticreport.Exam {
		return nil
	}
	for _, s := range split(&r.Content, r.Panels) {
		section := ResultTable{ID: id, Title: s.Title, Earlier: "去年"}
		section.Lines = lines(s.results(r.Patient, len(r.Panels) > 1), s.lastYear(past), staff)
		for i := range section.Lines {
			section.Lines[i].Change = yearlyChanges[section.Lines[i].Change]
		}
		if len(section.Lines) > 0 {
			out = append(out, section)
		}
	}
	return out
}

// lastYear lists the results of last year's check-up, then that year's others, for the items that it lacks.
func (s *section) lastYear(past []pastItem) []pastItem {
	year := s.Taken().In(care.Zone).Year() - 1
	earlier := slices.DeleteFunc(slices.Clone(past), func(p pastItem) bool { return p.in.Taken().In(care.Zone).Year() != year })
	rank := func(p pastItem) int {
		if p.report.Category != diagnosticreport.Exam {
			return 2
		} else if p.in.Key != s.Key { // blood and urine panels may share an item code
			return 1
		}
		return 0
	}
	sorting.SortStableFunc(earlier, func(a, b pastItem) int { return rank(a) - rank(b) })
	return earlier
}

// printablePast lists the results that a check-up's paper may quote. The print queue can read protected reports, so
// they are left out here.
func printablePast(l *care.Look, r *diagnosticreport.Report) ([]pastItem, error) {
	if r.Category != diagnosticreport.Exam {
		return nil, nil
	}
	all, err := theirs(care.Unmasked(l), r.Person, depth)
	return pastItems(slices.DeleteFunc(all, func(o shown) bool {
		return care.Locked(&o.Record) || o.Record.Ref.ID == ReportID(r.Source, r.Number)
	})), err
}

// printedValue is the earlier value of a result, with its own unit.
func printedValue(r *result, earlier []pastItem) string {
	at := slices.IndexFunc(earlier, func(p pastItem) bool { return p.Code == r.Code })
	if at < 0 || !r.Told() || r.susceptibility != "" {
		return ""
	}
	return strings.TrimSpace(earlier[at].Value + " " + paperUnit(earlier[at].Unit))
}
