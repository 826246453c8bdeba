package sample

import (
	"time"

	"xiangyi/protocol/care/service/visits/alarm"
)

// planAlarms gives the dashboard a few alarms that were taken, closed and rated. None is left ringing.
func (h *history) planAlarms() {
	patients := h.others(func(p *resident) bool { return p.hypertension })
	for i, a := range []struct {
		daysAgo int
		finding string
		verdict alarm.Verdict
	}{
		{35, "已到场处理，120 送县医院", alarm.Real},
		{3, "替外地亲戚询问，本人没有不适", alarm.False},
		{2, "已到场处理，120 送县医院", alarm.Real},
	} {
		p := patients[i]
		h.at(h.daysAgo(a.daysAgo, 19), func() {
			id := h.do(p.home.site, p.Actor, "triage.describe", form{"text": "胸痛，出汗"})
			h.at(h.now.Add(time.Duration(i+1)*30*time.Second), func() {
				task := "triage-emergency-" + id
				h.do(p.home.site, p.home.doctor, "today.take", form{"task": task})
				h.do(p.home.site, p.home.doctor, "triage.review", form{"id": id, "finding": a.finding})
				h.do(p.home.site, p.home.doctor, "alarm.rate", form{"task": task, "verdict": a.verdict})
			})
		})
	}
}
