package printing

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// leftBehindTask hands a person the paper that the station cannot hold back: a printer without power or network hears
// no cancellation, and may print the job for whoever stands there next. The task names nobody.
var leftBehindTask = care.TaskType{
	Reason:    "print-left-behind",
	Label:     "打印机里可能留有居民的单据",
	For:       []care.Role{care.Doctor},
	Paths:     []string{"/printing"},
	Grade:     care.GradeCallBack,
	Within:    time.Hour,
	OpenWhile: care.TaskRule{Reads: []protocol.Kind{KindJob}, Result: leftBehindResult},
	Outcomes:  []string{"单据已经打出，已收走", "打印机已恢复，没有留下任务或单据"},
}

const leftBehindWords = "打印机里可能留有居民的单据。请收走已经出来的纸；打印机断电或断网的，守在旁边再恢复。"

// leftBehind reports whether a resident's paper may be in the printer or its tray, although nobody waits for it. A slip
// printer keeps no jobs, so it never confirms that it dropped one.
func (j *Job) leftBehind() bool {
	if j.Asker == "" || j.Sent.IsZero() {
		return false
	}
	return j.State == InDoubt || j.mayStillPrint() || j.Why == CancelTooLate
}

func openLeftBehindTask(d *care.Deed, id care.ID, j *Job) error {
	if !j.leftBehind() {
		return nil
	}
	return leftBehindTask.Open(d, "left-behind."+id, care.Task{Site: j.Site, About: JobKind.Ref(id), Words: leftBehindWords})
}

// leftBehindResult ends the task when the printer confirms that it dropped the job, or somebody has the paper in hand.
func leftBehindResult(r protocol.Reader, _ care.ID, t care.Task) (string, error) {
	j, _, err := care.Read(r, JobKind, t.About.ID)
	if err != nil {
		return "", err
	}
	if j.leftBehind() {
		return "", nil
	}
	return string(j.State), nil
}
