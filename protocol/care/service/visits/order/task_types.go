package order

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/servicerequest"
)

func (p Ports) taskType() care.TaskType {
	return care.TaskType{
		Reason:      "order",
		Label:       "检查申请跟进",
		For:         []care.Role{care.CountyDoctor, care.Doctor, care.Supervisor},
		Paths:       []string{sheetPath + "{id}", "/order/match/{id}", reconcilePath},
		Grade:       care.GradeAlarm,
		Lower:       care.AlarmIfUrgent,
		Within:      24 * time.Hour,
		OpensChart:  true,
		FollowsMove: true,
		OpenWhile:   care.TaskRule{Reads: []protocol.Kind{servicerequest.KindRequest, p.ReportKind, p.HandledKind}, Result: p.taskResult},
		ClosedBy:    []protocol.ActionName{"order.follow-up", "order.link", "order.reconcile"},
	}
}

func (p Ports) reviewCloser() care.TaskCloser {
	return care.TaskCloser{Action: "order.follow-up", Reasons: []string{p.ReviewReason}}
}

// handledByAddressee reports whether a task announces a result that its doctor has dealt with on the report's page.
// A colleague's decision leaves it open, since the requester has yet to learn the result.
func (p Ports) handledByAddressee(r protocol.Reader, id care.ID, t care.Task) (bool, error) {
	if t.About.Kind != servicerequest.KindRequest || t.Staff == "" {
		return false, nil
	}
	s, err := load(r, t.About.ID)
	if err != nil {
		return false, err
	}
	for _, report := range s.Reports {
		result, err := p.Result(r, report, s.Number)
		if err != nil {
			return false, err
		}
		if id == taskIDOf(s, taskResult.ofVersion(report, result.Version)) {
			return result.HandledBy == t.Staff, nil
		}
	}
	return false, nil
}

// taskResult closes the task of a result that was handled, that of a timer that no longer applies, and that of a report
// which has found its order.
func (p Ports) taskResult(r protocol.Reader, id care.ID, t care.Task) (string, error) {
	handled, err := p.handledByAddressee(r, id, t)
	if err != nil {
		return "", err
	}
	if handled {
		return "done", nil
	}
	if r.Site() != protocol.County { // only the county advances an order, so a station's copy may be older than the task
		return "", nil
	}
	switch t.About.Kind {
	case p.ReportKind:
		m, err := p.matches(r, t.About.ID)
		if err != nil {
			return "", err
		}
		if m.Person != "" && !m.unclear {
			return "matched", nil
		}
	case servicerequest.KindRequest:
		s, err := load(r, t.About.ID)
		if err != nil {
			return "", err
		}
		if slices.ContainsFunc(timersOf(s, r.Now()), func(w timer) bool { return taskIDOf(s, w.topic) == id && !w.applies }) {
			return string(s.Status), nil
		}
	}
	return "", nil
}
