package report

import (
	"fmt"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/diagnosticreport"
)

// waits counts the reports in the viewer's queue and, at a station, those that came in the last day.
func waits(l *care.Look) ([]care.Count, error) {
	if !slices.Contains(care.Clinicians, l.Actor.Role) {
		return nil, nil
	}
	critical, err := criticalReports(l)
	if err != nil {
		return nil, err
	}
	others, err := reportsToReview(l)
	if err != nil {
		return nil, err
	}
	waiting := len(distinct(slices.Concat(critical, others)))
	out := []care.Count{{Label: "待查看报告", Icon: "file-text", Path: queuePath, Count: waiting}}
	if l.Actor.Role != care.Doctor || l.Site() == protocol.County {
		return out, nil
	}
	q := diagnosticreport.AllReports.Since(l.Now().Add(-24 * time.Hour))
	arrived, err := care.Tally(l, q)
	return append(out, care.Count{Label: "新到报告", Icon: "file-text", Path: queuePath, Count: arrived, Figure: true}), err
}

// criticalReports have an open critical value. A village doctor gets those of the station and those of no station.
func criticalReports(l *care.Look) (out []protocol.Ref, _ error) {
	for _, role := range []care.Role{care.Doctor, care.CountyDoctor} {
		q := care.TasksByNow.Where(string(role), "true", "open")
		tasks, err := care.All(l, care.TaskKind, q)
		if err != nil {
			return nil, fmt.Errorf("list urgent tasks: %w", err)
		}
		for i := range tasks {
			t := &tasks[i].Value
			elsewhere := l.Actor.Role == care.Doctor && t.Site != "" && t.Site != l.Site()
			if t.Reason == TaskCritical && !elsewhere {
				out = append(out, t.About)
			}
		}
	}
	return distinct(out), nil
}

// reportsToReview are those that the viewer's role has a review task for.
func reportsToReview(l *care.Look) (out []protocol.Ref, _ error) {
	var site protocol.Site
	if l.Actor.Role == care.Doctor {
		site = l.Site()
	}
	tasks, err := care.TaskType{Reason: TaskReview, For: []care.Role{l.Actor.Role}}.List(l, site)
	if err != nil {
		return nil, fmt.Errorf("list review tasks: %w", err)
	}
	for i := range tasks {
		out = append(out, tasks[i].Value.About)
	}
	return out, nil
}

// distinct keeps the order. A report can have a task for each of its versions.
func distinct(refs []protocol.Ref) []protocol.Ref {
	seen := map[protocol.Ref]bool{}
	return slices.DeleteFunc(refs, func(ref protocol.Ref) bool {
		repeated := seen[ref]
		seen[ref] = true
		return repeated
	})
}
