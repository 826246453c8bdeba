package episode

import "xiangyi/cmd/sandbox/scripted"

func (j *journey) triage() string {
	j.clickTo("/triage/body")
	j.click("胸部")
	j.press("triage.describe", "咳嗽")
	j.answerNo("triage.confirm", "value")
	j.answerNo("triage.answer", "value")
	j.sees("建议看", "不是诊断")
	j.press("triage.choose", "示范县人民医院")
	j.sees("预约挂号", "到科室看病", "缴纳费用", "到药房取药", "看报告")
	j.carePath = j.address
	j.clickTo("/appointment/departments/")
	j.department = j.address
	return "a cough leads to a department of the county hospital, with a care path from booking to report"
}

func (j *journey) book() string {
	j.clickTo("/appointment/departments")
	j.clickTo(j.department)
	j.open(j.freeSlot())
	j.press("appointment.book", "确认预约")
	j.Booked(j.page.ID())
	j.click("查看这个预约")
	j.sees("医院已确认")
	j.booking = j.address
	j.open(j.carePath, "按预约去看病")
	return "the hospital holds the booking once and has confirmed it; the care path has moved on"
}

// freeSlot waits until the department offers a slot that the hospital keeps for the county, and returns the address of
// the latest day's first.
func (j *journey) freeSlot() (address string) {
	j.Eventually(func() {
		kept := j.KeptSlots()
		for _, session := range j.user.Sessions(j.department) {
			if free, _ := j.user.Slots(scripted.SessionPath + session); len(free) > 0 && kept[free[0]] {
				address = scripted.SlotPath + free[0]
				return
			}
		}
		scripted.Failf("%s has no free slot", j.department)
	})
	return address
}

func (j *journey) payBooking() string {
	j.payAndReturn()
	j.open(j.booking, "已缴费")
	if j.channel == kiosk {
		j.clickTo("/payment/order/")
		j.press("payment.print", "打印缴费凭证")
		j.AwaitSlip(0, "微信支付")
	}
	return "the booking is paid with WeChat Pay; so far " + j.reconcile()
}
