package episode

import (
	"regexp"

	"xiangyi/cmd/sandbox/peer/hospital"
	"xiangyi/protocol/care/service/visits/order"
)

var orderNumber = regexp.MustCompile(`XY\w{16}`)

// placeOrder takes an offering from the open list to the hospital's acceptance, and returns the order's number.
func (j *journey) placeOrder(name string) (number string) {
	j.click(name)
	j.fill("order.start", nil)
	j.answerNo("order.answer", "reply")
	// Not the first day, whose next slot may close meanwhile.
	days := j.page.LinksTo(j.address + "?day=2")
	if len(days) > 1 {
		j.open(days[1].Href)
	}
	j.clickTo("?slot=")
	j.sees("注意事项")
	j.fill("order.submit", nil)
	j.payAndReturn()
	j.Sign(internist, order.KindApplication, j.page.ID())
	j.sees("已约好")
	return orderNumber.FindString(j.page.Text)
}

// fulfil has the hospital sample and report, and opens the report from the order's page.
func (j *journey) fulfil(number string) {
	j.TellHospital("/sample", fields{"placer": number})
	j.sees("已检查，等报告")
	j.TellHospital("/complete", fields{"placer": number})
	j.sees("医院已出报告")
	j.click("看报告")
}

func (j *journey) orderTest() string {
	number := j.placeOrder("空腹血糖")
	j.fulfil(number)
	j.sees("空腹血糖", "6.4", "偏高")
	return "fasting glucose " + number + ": paid, countersigned and sampled; the result is matched to the order"
}

func (j *journey) checkUp() string {
	j.clickTo("choose=population")
	j.click("成年人")
	const name = "基础体检套餐"
	number := j.placeOrder(name)
	j.sees("晚 10 点后不吃东西")
	j.fulfil(number)
	j.sees("一般检查", "23.1", "肝功能", "肾功能", "请医生解读")
	kept := j.keepReport(hospital.Report{Service: hospital.Code{Name: name}, Items: []hospital.Item{
		{Code: hospital.Code{Name: "体质指数"}, Value: "23.1"}, {Code: hospital.Code{Name: "肌酐"}, Value: "68"},
	}})
	return "package " + number + ": booked and paid, its report read and " + kept + "; so far " + j.reconcile()
}
