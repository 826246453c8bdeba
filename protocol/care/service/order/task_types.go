package order

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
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
		OpenWhile:   care.TaskRule{Reads: []protocol.Kind{KindRequest, p.ReportKind}, Result: p.taskResult},
		ClosedBy:    []protocol.ActionName{"order.follow-up", "order.link", "order.reconcile"},
	}
}

// taskResult closes the task of a timer that no longer applies, and that of a report which has found its order.
func (p Ports) taskResult(r protocol.Reader, id care.ID, t care.Task) (string, error) {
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
	case KindRequest:
		s, err := load(r, t.About.ID)
		if err != nil {
			return "", err
		}
		if slices.ContainsFunc(s.timers(r.Now()), func(w timer) bool { return s.taskID(w.topic) == id && !w.applies }) {
			return string(s.Status), nil
		}
	}
	return "", nil
}
