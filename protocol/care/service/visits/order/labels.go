package order

import (
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/care/screen"
)

// coded builds a list from pairs of code and label.
func coded(pairs ...string) (out []care.Coded) {
	for i := 0; i < len(pairs); i += 2 {
		out = append(out, care.Coded{Code: pairs[i], Label: pairs[i+1]})
	}
	return out
}

var (
	categories = coded("laboratory", "化验", "ecg", "心电图", "ultrasound", "超声", "imaging", "放射影像",
		"checkup", "健康体检")
	populations  = coded("adult", "成年人", "elderly", "老年人", "women", "女性", "men", "男性", "children", "儿童")
	packageTypes = coded("routine", "常规体检", "chronic", "慢病体检", "screening", "专项筛查",
		"employment", "入职体检", "school", "入学体检")
	sexes    = coded("", "不限", "1", "男", "2", "女")
	weekdays = coded("1", "星期一", "2", "星期二", "3", "星期三", "4", "星期四", "5", "星期五", "6", "星期六", "0", "星期日")
)

const (
	noRefund      = "已经采样或开始检查，不能取消和退费"
	awaitHospital = "等这里显示医院已接收，再去医院。"
	droppedAdvice = "您申请的检查里有一项不做了，这一项已缴的费用会退回。其余项目请在自助机或手机上查看。"
)

var statusAdvice = map[servicerequest.Status]string{
	servicerequest.Requested:  "申请已保存。要等县里确认时间和收费，确认前请不要去医院。",
	servicerequest.InReview:   "时间先给您留着。医生看过能不能做，再在这里缴费。",
	servicerequest.Unpaid:     "时间先给您留着，缴费后才发给医院。断网时可以向村医交现金。",
	servicerequest.Active:     "请带身份证，按时到医院。采样或检查前可以取消，全额退费。",
	servicerequest.Cancelling: "医院确认还没有采样或检查后，已缴的费用会退回。",
	servicerequest.Collected:  noRefund,
	servicerequest.Completed:  "医生核对后，报告就能在这里看。",
}

// freeAdvice replaces statusAdvice for an order that costs nothing.
var freeAdvice = map[servicerequest.Status]string{
	servicerequest.Requested: "申请已保存。要等县里确认时间，确认前请不要去医院。",
	servicerequest.InReview:  "时间先给您留着。医生看过能不能做，结果在这里看。",
	servicerequest.Active:    "请带身份证，按时到医院。不能去请提前取消。",
}

// Causes of a cancellation.
const (
	causeWithdrawn = "withdrawn"
	causeNoSlot    = "no-slot"
	causeStopped   = "stopped"
	causeDuplicate = "duplicate"
	causeExpired   = "expired"
	causeDeclined  = "declined"
	causeHospital  = "hospital"
	causeEmergency = "emergency"
	causeEnded     = "ended" // by a care.Ending
)

var causeAdvice = map[string]string{
	causeWithdrawn: "已按您的要求取消，已缴的费用会退回。",
	causeEnded:     "因登记死亡、迁出或注销账户而取消，已缴的费用会退回。",
	causeNoSlot:    "这个时间约不上了，请另选时间。",
	causeStopped:   "医院没有开放这个项目，请选别的或问村医",
	causeDuplicate: "这个项目您已经申请过，还没有做",
	causeExpired:   "到预约时间还没有完成审核或缴费，请重新申请。",
	causeDeclined:  "医生没有同意这次检查，已缴的费用会退回。",
	causeHospital:  "医院不能做这次检查，已缴的费用会退回。",
	causeEmergency: "不要等检查。请马上打 120，或者找村医。",
}

// noticeOf tells the resident how the order stands and what to do.
func noticeOf(s *servicerequest.ServiceRequest) screen.Notice {
	mark := s.Mark()
	n := screen.Notice{Kind: mark.Kind, Title: mark.Text, Text: statusAdvice[s.Status]}
	switch {
	case s.Held():
		n.Kind, n.Text = screen.Warn, heldAdvice
	case s.Unconfirmed():
		n.Text = awaitHospital
	case s.Cause == causeEmergency:
		n = screen.Notice{Kind: screen.Bad, Title: "可能是急症", Text: causeAdvice[s.Cause]}
	case s.Status == servicerequest.Cancelling && s.Cause == causeDeclined:
		n.Kind, n.Text = screen.Warn, "医生没有同意这次检查，请不要去做。医院确认后，已缴的费用会退回。"
	case s.Status == servicerequest.Cancelled:
		n.Text = causeAdvice[s.Cause]
	}
	return n
}

// catalogueItem is the catalogue item that switches the category on.
func catalogueItem(c servicerequest.Category) string {
	if c == servicerequest.Checkup {
		return CheckupItem
	}
	return TestItem
}

func categoryLabel(c servicerequest.Category) string { return care.WordOf(categories, string(c)) }
