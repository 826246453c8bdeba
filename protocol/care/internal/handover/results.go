package handover

import (
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/bedside"
	"xiangyi/protocol/care/records/diagnosticreport"
)

const (
	// Together these keep the text within the 2,000 characters of a letter's field.
	maxResults      = 6
	maxResultLength = 300
)

// Results words the results of the treatmentDays before a request's visit, the newest first and none that is protected.
func Results(l *care.Look, person, note care.ID) (string, error) {
	visit, err := findVisit(l, person, note)
	if err != nil {
		return "", err
	}
	notes := notesSince(person, visit.Indexed.AddDate(0, 0, -treatmentDays))
	lines, err := reportLines(l, person, notes.From)
	if err != nil {
		return "", err
	}
	for f, err := range care.Every(care.WithoutProtected(l), notes) {
		if err != nil {
			return "", err
		}
		given, err := bedside.GivenAt(l, person, f.Ref.ID)
		if err != nil {
			return "", err
		}
		if given.Results != "" {
			lines = append(lines, dayOf(f.Indexed)+" "+given.Results)
		}
	}
	slices.Sort(lines) // each begins with its day
	slices.Reverse(lines)
	if len(lines) > maxResults {
		lines = append(lines[:maxResults], "其余结果见档案")
	}
	for i, line := range lines {
		if runes := []rune(line); len(runes) > maxResultLength {
			lines[i] = wholeResults(string(runes[:maxResultLength])) + "…（详见报告）"
		}
	}
	return strings.Join(lines, "\n"), nil
}

// wholeResults drops the last result of a text that was cut, since a part of a number reads as another number.
func wholeResults(text string) string {
	if at := strings.LastIndex(text, "；"); at > 0 {
		return text[:at]
	}
	return text
}

// reportLines gives none to a viewer who may not read the chart.
func reportLines(l *care.Look, person care.ID, since time.Time) (out []string, _ error) {
	reports := care.Contributions[bedside.Reports](l.Roster())
	err := care.NeedChart(l, person)
	if _, refused := protocol.AsRefusal(err); refused || len(reports) == 0 {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	q := diagnosticreport.ReportsByPerson.For(person).Since(since)
	for f, err := range care.Every(care.WithoutProtected(l), q) {
		if err != nil {
			return nil, err
		}
		row, err := reports[0].Row(l, f.Ref.ID)
		if err != nil {
			return nil, err
		}
		if len(row.Cells) == 0 || len(row.Cells[1].More) == 0 { // not readable here, or cancelled
			continue
		}
		var results []string
		for _, c := range row.Cells[1].More {
			if c.Label == "结论" { // first, so that a long report keeps it
				results = slices.Insert(results, 0, bedside.ResultText(c))
			} else {
				results = append(results, bedside.ResultText(c))
			}
		}
		out = append(out, dayOf(f.Indexed)+" "+row.Cells[0].Text+"："+join(results...))
	}
	return out, nil
}
