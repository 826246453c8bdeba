package lecture

import "xiangyi/protocol/care"

var taskTypes = care.TaskTypeList{
	{
		Reason:    "lecture-revision",
		Label:     "讲堂内容修订",
		For:       []care.Role{care.Supervisor},
		Paths:     []string{pathOf("draft", "{id}")},
		OpenWhile: care.RuleOfAbout(lectureKind, revisionResult),
	},
}

// alertCloser lets the answer to a resident's comment end the alarm that its danger sign raised.
var alertCloser = care.TaskCloser{Action: "lecture.moderate", Reasons: []string{care.AlarmReason}}

// revisionResult is empty while the edition that needs revising is the published one.
func revisionResult(id care.ID, t care.Task, lec *Lecture) string {
	if lec.State == published && id == revisionTask(t.About.ID, lec.Version) {
		return ""
	}
	return lec.State
}
