package triage

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/riskassessment"
)

// reviewTask is an alarm for an emergency, and a call-back for a description that was not understood.
var reviewTask = care.TaskType{
	Reason: taskReason,
	Label:  "导诊提示",
	For:    care.Clinicians,
	Paths:  []string{staffPath + "{person}"},
	Grade:  care.GradeAlarm,
	Lower: func(t care.Task) care.TaskGrade {
		if t.Now {
			return care.GradeAlarm
		}
		return care.GradeCallBack
	},
	OpensChart:  true,
	FollowsMove: true,
	Outcomes:    care.CallBackOutcomes,
	ClosedBy:    []protocol.ActionName{"triage.review"},
	OpenWhile:   care.TaskRule{Reads: []protocol.Kind{riskassessment.KindAssessment}, Result: callBackResult},
}

// callBackResult ends a call-back whose place another task has taken: the same assessment's alarm, or a newer call-back
// of its sort at its site. The newer one's page lists the earlier descriptions too.
func callBackResult(r protocol.Reader, id care.ID, t care.Task) (string, error) {
	alarm, err := care.ReadOrNone(r, care.TaskKind, taskID(t.About.ID, true))
	if err != nil {
		return "", err
	}
	if alarm.State != "" {
		return alarm.Words, nil
	}
	if !t.Untaken() {
		return "", nil
	}
	open, err := openTasks(r, t.Person)
	if err != nil {
		return "", err
	}
	replaces := func(f care.Found[care.Task]) bool {
		newer := f.Value.Opened.After(t.Opened) || f.Value.Opened.Equal(t.Opened) && f.Ref.ID > id
		return newer && f.Value.Words == t.Words && f.Value.Site == t.Site
	}
	if slices.ContainsFunc(open, replaces) {
		return "已并入较新的回访", nil
	}
	return "", nil
}
