package report

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/parts"
)

const maxCareSteps = 50

// careSteps gives a step for each released report. It is done once the person has opened the current version.
func careSteps(r protocol.Reader, person care.ID, since time.Time) (out []parts.CareStep, err error) {
	reports, err := theirs(r, person, maxCareSteps)
	for i := range reports {
		s := &reports[i]
		if s.Sight == Withdrawn || s.Report.Issued.Before(since) {
			continue
		}
		opened, err := care.Exists(r, readRef(s.Record.Ref.ID, s.Report.Version))
		if err != nil {
			return nil, err
		}
		out = append(out, parts.CareStep{
			ToDo:  care.ToDo{Label: "有新报告可以看", Icon: "file-text", Path: "/report"},
			Stage: parts.StageReports,
			Done:  opened,
			At:    s.Report.Issued,
			Org:   care.ID(s.Report.Source),
		})
	}
	return out, err
}
