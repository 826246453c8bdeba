package appointment

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// waits counts who sits in the waiting rooms that somebody looks after, and who asked for a number and has no answer.
func waits(l *care.Look) ([]care.Count, error) {
	switch l.Actor.Role {
	case care.Doctor:
		if l.Site() == protocol.County {
			return nil, nil // their queues are run at the station
		}
		sessions, err := todays(l)
		return inQueues(l, sessions, "/appointment/today", err)
	case care.CountyDoctor:
		from := care.StartOfDay(l.Now())
		sessions, err := sessionsIn(l, SessionsByDoctor.For(l.Actor.ID).Since(from).Before(from.AddDate(0, 0, 1)))
		return inQueues(l, sessions, "/appointment/my-day", err)
	case care.Scheduler:
		return schedulerCounts(l)
	}
	return nil, nil
}

var waitingRequests = care.WaitingWork{
	Role:  care.Scheduler,
	Query: func(r protocol.Reader) protocol.Query { return inStateQuery(r, Requested) },
}

func inStateQuery(r protocol.Reader, s State) protocol.Query {
	return AppointmentsByState.Where(string(s)).Since(r.Now().Add(-shownBack))
}

func schedulerCounts(l *care.Look) ([]care.Count, error) {
	counts := []care.Count{
		{Label: "预约申请审核", Icon: "inbox", Path: "/appointment/requests"},
		{Label: "需要改约", Icon: "calendar-x", Path: "/appointment/displaced"},
	}
	for i, state := range []State{Requested, Displaced} {
		n, err := care.Tally(l, inStateQuery(l, state))
		if err != nil {
			return nil, err
		}
		counts[i].Count = n
	}
	return counts, nil
}

func inQueues(r protocol.Reader, sessions []care.Found[Session], path string, err error) ([]care.Count, error) {
	out := care.Count{Label: "预约候诊", Icon: "users", Path: path}
	for i := 0; i < len(sessions) && err == nil; i++ {
		var q Queue
		q, err = readQueue(r, sessions[i].Ref.ID)
		out.Count += len(q.Waiting())
	}
	return []care.Count{out}, err
}
