package sample

import (
	"fmt"

	simulator "xiangyi/cmd/sandbox/peer/hospital"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/service/records/report"
)

// imagingReport files a chest CT. The running county fetches its images from the simulated PACS.
func (h *history) imagingReport(p *resident) {
	h.reports++
	in := diagnosticreport.Incoming{Person: p.ID, Name: p.name, Content: diagnosticreport.Content{
		Source:     "c1",
		Issuer:     read(h, h.county.site, care.OrganisationKind, "c1").Name,
		Number:     fmt.Sprintf("S%06d", h.reports),
		Category:   diagnosticreport.Imaging,
		Title:      "胸部CT",
		Issued:     h.now,
		Status:     diagnosticreport.Final,
		Reviewer:   "简影像",
		Conclusion: "双肺未见明显异常。",
	}}
	in.Panels = []diagnosticreport.Panel{in.AsPanel()}
	in.Panels[0].Study.Accession = simulator.AccessionPrefix + string(p.ID)
	h.do(h.county.site, hospital, report.Receive, in)
}
