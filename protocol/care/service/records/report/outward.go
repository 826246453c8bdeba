package report

import (
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/screen"
)

// outward lists somebody's reports for a doctor of another county: what the hospital stands by, in its newest version.
func outward(rd protocol.Reader, person care.ID) ([]care.Told, error) {
	// A summary has the newest only.
	found, _, err := care.First(rd, diagnosticreport.ReportKind, diagnosticreport.ReportsByPerson.For(person).NewestFirst(), care.ToldMost)
	var out []care.Told
	for i := 0; i < len(found) && err == nil; i++ {
		var r diagnosticreport.Report
		if r, err = newest(&found[i].Record); err != nil || !r.Reviewed() || care.Locked(&found[i].Record) {
			continue // the last never leaves the county by itself
		}
		if err = r.LoadPatient(rd); err != nil {
			break
		}
		out = append(out, reportSummary(&r))
	}
	return out, err
}

func reportSummary(r *diagnosticreport.Report) care.Told {
	t := care.Told{At: r.Issued, Title: r.Title, Where: r.Issuer, Words: r.UnmeasuredText() + r.Conclusion}
	for _, l := range lines(measuredResults(r), nil, false) {
		if l.Waiting || l.Cancelled {
			continue
		}
		line := care.ToldLine{Name: l.Name, Value: strings.TrimSpace(l.Value + " " + l.Unit), Usual: l.Range}
		if l.Mark != nil {
			line.Note, _, _ = strings.Cut(l.Mark.Text, "||")
			line.Bad = l.Mark.Kind == screen.Bad
		}
		t.Lines = append(t.Lines, line)
	}
	return t
}
