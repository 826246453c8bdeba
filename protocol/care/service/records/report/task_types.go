package report

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/diagnosticreport"
)

var taskTypes = care.TaskTypeList{
	{
		Reason:      TaskCritical,
		Label:       "报告危急值",
		ClosedBy:    []protocol.ActionName{"report.handle"},
		OpenWhile:   currentVersion,
		For:         care.Clinicians,
		Paths:       []string{"/report/staff/{id}"},
		Grade:       care.GradeAlarm,
		OpensChart:  true,
		FollowsMove: true,
	},
	{
		Reason:      TaskReview,
		Label:       "报告待查看",
		ClosedBy:    []protocol.ActionName{"report.handle"},
		OpenWhile:   currentVersion,
		For:         care.Clinicians,
		Paths:       []string{"/report/staff/{id}"},
		Within:      24 * time.Hour,
		OpensChart:  true,
		FollowsMove: true,
	},
	{
		Reason:      TaskMatch,
		Label:       "报告待匹配",
		OpenWhile:   care.TaskRule{Reads: []protocol.Kind{diagnosticreport.KindHeld}, Result: matchResult, EndsAlarms: true},
		For:         care.Clinicians,
		Paths:       []string{"/report/held/{id}"},
		Grade:       care.GradeAlarm,
		Lower:       care.AlarmIfUrgent,
		Within:      24 * time.Hour,
		OpensChart:  true,
		FollowsMove: true,
	},
	{
		Reason:      "report-images",
		Label:       "影像身份不符",
		ClosedBy:    []protocol.ActionName{"report.refetch-images"},
		OpenWhile:   currentVersion,
		For:         care.Clinicians,
		Paths:       []string{"/report/staff/{id}"},
		Within:      3 * 24 * time.Hour,
		OpensChart:  true,
		FollowsMove: true,
	},
}

// currentVersion ends alarms too: a later version inherits what nobody has handled, and a withdrawn result raises its
// own alarm where it goes.
var currentVersion = care.TaskRule{Reads: []protocol.Kind{diagnosticreport.KindReport}, Result: versionResult, EndsAlarms: true}

func versionResult(r protocol.Reader, id care.ID, t care.Task) (string, error) {
	if _, err := r.Heads(t.About); err != nil {
		return "", err
	}
	withdrawn, err := care.Retracted(r, t.About)
	if err != nil {
		return "", err
	}
	if withdrawn {
		return "entered-in-error", nil
	}
	replaced, err := replacedVersions(r, t.About)
	if err != nil {
		return "", err
	}
	report := t.About.ID
	isOwn := func(v int64) bool {
		return id == criticalTask(report, v) || id == reviewTask(report, v) || id == mismatchTask(report, v)
	}
	if slices.ContainsFunc(replaced, isOwn) {
		return "superseded", nil
	}
	return "", nil
}

// replacedVersions lists the versions over which a later one was written. One that another site wrote meanwhile is not
// among them, since nothing has inherited its alerts.
func replacedVersions(r protocol.Reader, report protocol.Ref) (out []int64, _ error) {
	history, err := care.Unmasked(r).History(report)
	if err != nil {
		return nil, err
	}
	versions := map[protocol.Rev]int64{}
	for i := range history {
		var v diagnosticreport.Report
		if err := history[i].Decode(&v); err != nil {
			return nil, err
		}
		versions[history[i].Rev] = v.Version
	}
	for i := range history {
		var before int64
		for _, parent := range history[i].Parents {
			before = max(before, versions[parent])
		}
		if len(history[i].Parents) > 0 && versions[history[i].Rev] > before {
			out = append(out, before)
		}
	}
	// A rehearsed withdrawal has its cancelling version, but not in the history.
	now, _, err := care.Read(care.Unmasked(r), diagnosticreport.ReportKind, report.ID)
	if err != nil && !isNotFound(err) {
		return nil, err
	}
	if now.Status == diagnosticreport.Cancelled {
		out = append(out, now.Version-1)
	}
	return out, nil
}

// matchResult waits until the report is filed, which raises its own alarm, or is sent back with a reason.
func matchResult(r protocol.Reader, _ care.ID, t care.Task) (string, error) {
	h, _, err := care.Read(care.Unmasked(r), diagnosticreport.HeldKind, t.About.ID)
	if h.State == diagnosticreport.Waiting {
		return "", err
	}
	return string(h.State), err
}
