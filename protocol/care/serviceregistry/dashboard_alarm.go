package serviceregistry

import (
	"cmp"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/care/service/oversight/dashboard"
	"xiangyi/protocol/care/service/visits/alarm"
	"xiangyi/protocol/triage"
)

// alarmSource waits from an alarm to its first taking, or to its closing if nobody took it first.
func alarmSource(types care.TaskTypes) dashboard.Source {
	return dashboard.FromHistory(func(history []care.Task) fact {
		last := history[len(history)-1]
		if types.Grade(last) != care.GradeAlarm {
			return fact{}
		}
		f := fact{Topic: dashboard.Alarm, Site: last.Site, At: history[0].LastRaised(), Open: last.State == "open"}
		if history[0].TakenBy != "" { // it joins alarms that were counted as taken
			return fact{}
		}
		for _, t := range history {
			if t.TakenBy != "" || t.By != "" {
				f.WaitFrom, f.WaitTo = cmp.Or(t.Alarm.Since, t.Opened), cmp.Or(t.Taken, t.Closed)
				return f
			}
		}
		if last.Joined() { // its successor counts the wait
			return fact{}
		}
		return f
	})
}

func alarmOutcomeFact(o *alarm.Outcome) fact {
	return fact{
		Topic:   dashboard.AlarmOutcome,
		Site:    o.Site,
		At:      o.Raised,
		Open:    o.Verdict == alarm.Unrated,
		Success: o.Verdict == alarm.Real,
	}
}

// screeningFact counts a miss among the screenings that ended without an emergency and got a clinician's outcome.
func screeningFact(s *screening.Screening) fact {
	if s.Outcome.Urgency == "" || s.Question != "" || s.Urgency == triage.Emergency {
		return fact{}
	}
	return fact{Topic: dashboard.ScreeningMiss, Site: s.Site, At: s.At, Success: s.Outcome.Urgency == triage.Emergency}
}
