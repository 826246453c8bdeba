package sample

import (
	"slices"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/oversight/safety"
)

// todaySpan is how long before the end the waiting cases begin.
const todaySpan = 2 * time.Hour

// spread schedules n events up to lastDay days ago. They get more frequent, as the villages take to the service.
func (h *history) spread(n, lastDay int, run func(i int)) {
	for i := range n {
		x := float64(i) / float64(n)
		h.on(lastDay+int(float64(historyDays-lastDay)*x*(0.35+0.65*x)), func() { run(i) })
	}
}

// others lists the matching residents who are not featured.
func (h *history) others(match func(*resident) bool) []*resident {
	return slices.DeleteFunc(slices.Clone(h.residents[featured:]), func(p *resident) bool { return !match(p) })
}

func (h *history) planYear() {
	for i, p := range h.residents {
		h.on(h.between(1, historyDays), func() { h.measure(p) })
		if p.hypertension || p.diabetes {
			c := steady
			if i >= featured && h.chance(45) {
				c = pick(h, []course{lapsed, worsened, worsened})
			}
			h.planFollowUp(p, c)
		}
		if i < featured {
			h.planFeatured(p, i)
		}
	}
	chronic := h.others(func(p *resident) bool { return p.hypertension || p.diabetes })
	for i, p := range chronic {
		latest := h.between(1, chronicDays)
		if slices.Contains(h.refillPatients(), p) {
			latest = refillDaysAgo
		}
		for ago := latest; ago <= chronicDays*(1+i%3); ago += chronicDays + 1 {
			h.on(ago, func() { h.treat(p, chronicCase(p)) })
		}
		h.on(h.between(1, historyDays), func() { h.laboratoryReport(p) })
	}
	well := h.others(func(p *resident) bool { return !p.hypertension && !p.diabetes })
	h.spread(48, 1, func(i int) { h.treat(well[i], pick(h, acuteCases)) })
	h.spread(24, 1, func(i int) { h.consultation(well[len(well)-1-i], pick(h, questions)) })
	h.spread(14, 5, func(i int) { h.completedOrder(chronic[i], glucoseTest) })
	h.spread(5, 2, func(i int) { h.interpretation(chronic[len(chronic)-1-i]) })
	h.spread(18, 3, h.pastClinic)
	h.spread(20, 2, func(i int) { h.minorComplaint(well[i]) })
	h.spread(20, 2, func(i int) { h.askAdvice(chronic[i]) })
	h.spread(len(complaints)-1, 12, func(i int) { h.answerComplaint(h.complain(well[i], i+1), i+1) })
	h.on(historyDays+1, func() { h.stockShelves(h.stations...) })
}

// planFeatured fills the charts that a visitor opens first.
func (h *history) planFeatured(p *resident, i int) {
	for ago := 3 + i; ago < historyDays; ago += 30 {
		h.on(ago, func() { h.measure(p) })
	}
	for ago := 76 - i; p.hypertension && ago < historyDays; ago += chronicDays + 1 {
		h.on(ago, func() { h.treat(p, chronicCase(p)) })
	}
	h.on(historyDays-i, func() { h.completedOrder(p, basicCheckup) })
	h.on(20+i, func() { h.completedOrder(p, basicCheckup) })
	h.on(120+i, func() { h.interpretation(p) })
	h.on(40+i, func() { h.consultation(p, questions[i%len(questions)]) })
	if !p.hypertension {
		h.on(9+i, func() { h.treat(p, acuteCases[0]) })
	}
}

// planToday leaves work waiting for each role.
func (h *history) planToday() {
	h.planRules()
	next := h.end.Add(-todaySpan)
	if midnight := h.daysAgo(0, 0); next.Before(midnight) { // a prescription expires with its day
		next = midnight
	}
	step := h.end.Sub(next) / 40
	then := func(run func()) {
		next = next.Add(step)
		h.at(next, run)
	}
	then(func() { h.sync(h.stations...) })
	well := h.others(func(p *resident) bool { return !p.hypertension && !p.diabetes })[50:]
	for i, s := range h.stations {
		patients := h.others(func(p *resident) bool { return p.home == s && p.hypertension })
		neighbours := slices.DeleteFunc(slices.Clone(well), func(p *resident) bool { return p.home != s })
		then(func() { h.treat(neighbours[0], acuteCases[0]) })
		then(func() { h.review(neighbours[1], h.visit(neighbours[1], acuteCases[1])) })
		then(func() { h.visit(neighbours[2], acuteCases[2+i]) })
		// The running hospital has to accept this order before it counts as unconfirmed.
		h.at(h.end.Add(-time.Second), func() { h.placeOrder(neighbours[3], glucoseTest) })
		if i == 0 { // the other station is not equipped for it
			then(func() { h.inviteSpecialist(patients[0]) })
			then(func() { h.discharge(patients[3]) })
		}
		then(func() { h.refer(patients[1]) })
		then(func() { h.laboratoryReport(patients[2]) })
	}
	h.at(h.end.Add(-time.Second), func() { h.imagingReport(h.residents[0]) })
	then(h.upcomingBookings)
	then(func() {
		h.requestInterpretation(well[19])
		h.askLecturer(well[18])
	})
	then(func() { h.complain(well[20], 0) })
	then(func() { h.wrongPatient(well[30:]) })
	for _, run := range h.treatments(well[40:]) {
		then(run)
	}
	then(func() {
		h.do(h.county.site, staff("operator"), "safety.report", safety.Report{
			Sort: safety.Finding, Severity: safety.Minor, Title: "竹溪村机柜门锁松动", Words: "巡检时发现，设备完好，需要更换锁芯。",
		})
	})
	then(func() {
		h.do(h.county.site, supervisor, "dashboard.assign", form{
			"month": h.now.Format("2006-01"), "title": "竹溪村还不能申请会诊，请核对终端配置",
			"owner": staff("operator").ID, "due": h.now.Add(14 * day).Format(time.DateOnly),
		})
	})
	for i, q := range questions {
		then(func() { h.ask(well[21+i], q) })
	}
	then(h.entrustDaughter)
	then(func() {
		h.requestRenewal(h.residents[1])
		h.closeTill(h.residents[1].home, 50, "没有零钱，少找了五角，居民下次来取。")
	})
}

var complaints = []struct{ title, words, answer string }{
	{"取药等得太久", "上午等药师审方等了快一个小时，希望能快一点。", ""},
	{"自助机声音太小", "赶集那天人多，听不清自助机在说什么。", "已经调高音量，也可以按“呼叫村医”请人帮忙。"},
	{"希望周六也能看中医", "平时要下地，只有周末有空。", "镇卫生院中医科周六上午有门诊，可以提前预约。"},
	{"小票上的字看不清", "预约小票的字很淡，到医院认不出号码。", "已经换了打印纸，可以在自助机上补打。"},
	{"门口台阶下雨天很滑", "老人进出不方便，建议装扶手。", "村委会已经装好扶手和防滑垫，谢谢您的建议。"},
}

func (h *history) complain(p *resident, i int) care.ID {
	defer h.sync(p.home)
	return h.do(p.home.site, p.Actor, "safety.complain", form{"title": complaints[i].title, "words": complaints[i].words})
}

func (h *history) answerComplaint(id care.ID, i int) {
	step := func(name, words string) func() {
		return func() {
			h.do(h.county.site, supervisor, "safety.step", form{"matter": id, "step": name, "words": words})
		}
	}
	h.after(60, 300, step("contact", "已电话联系本人，了解了情况。"))
	h.after(48*60, 52*60, step("answer", complaints[i].answer))
}
