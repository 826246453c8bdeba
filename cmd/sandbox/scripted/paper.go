package scripted

import (
	"bytes"
	"context"
	"fmt"
	"os/exec"
	"slices"
	"strings"

	"xiangyi/cmd/sandbox/peer/hospital"
	"xiangyi/cmd/sandbox/peer/paper"
)

// Slips are all that the station has printed.
func (s *Station) Slips() []paper.Slip { return Ask[[]paper.Slip](s.Script, s.Paper.Admin, "/slips") }

// AwaitSlip waits for a slip, printed after so many others, that has all the words.
func (s *Station) AwaitSlip(after int, words ...string) (slip paper.Slip) {
	s.Eventually(func() {
		all := s.Slips()
		for _, slip = range all[min(after, len(all)):] {
			if !slices.ContainsFunc(words, func(w string) bool { return !strings.Contains(slip.Text, w) }) {
				return
			}
		}
		Failf("of %d slips none says %v", len(all)-after, words)
	})
	return slip
}

// Documents are all that the station's page printer has printed.
func (s *Station) Documents() []paper.Document {
	return Ask[[]paper.Document](s.Script, s.Paper.Admin, "/pages")
}

// PrintReport prints the report that is open at the kiosk, and checks the document that follows so many others.
func (s *Station) PrintReport(p Page, r hospital.Report, after int) {
	s.Screen().Send(p.Form("report.print"), nil)
	s.Eventually(func() { Expect("the report is printed", len(s.Documents()) > after, true) })
	s.CheckReportPDF(s.Documents()[after].PDF, r)
}

// CheckReportPDF checks a printed or saved report: its fonts and, where pdftotext is installed, its text.
func (s *Script) CheckReportPDF(pdf []byte, r hospital.Report) {
	if text := Must(tool(s.Ctx, pdf, "pdftotext", "-", "-")); len(text) > 0 {
		ExpectReport(string(text), r)
	}
	Check(embedded(s.Ctx, pdf))
}

// ExpectReport checks that a text has everything that the hospital wrote, however its lines are broken.
func ExpectReport(text string, r hospital.Report) {
	want := []string{r.Service.Name, r.Reviewer.Name, r.Comment}
	for _, i := range r.Items {
		want = append(want, i.Name, i.Value)
	}
	for _, w := range want {
		Contains("the report", strings.Join(strings.Fields(text), ""), strings.Join(strings.Fields(w), ""))
	}
}

// tool runs a program of poppler on a document; nothing comes back where it is not installed.
func tool(ctx context.Context, pdf []byte, name string, args ...string) ([]byte, error) {
	path, err := exec.LookPath(name)
	if err != nil {
		return nil, nil
	}
	cmd := exec.CommandContext(ctx, path, args...)
	cmd.Stdin = bytes.NewReader(pdf)
	out, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	return out, nil
}
