package visit_test

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/records/servicerequest"
)

// hospitalTest stores an order of today for 60 yuan.
func (c *clinic) hospitalTest(id care.ID, name string, status servicerequest.Status) {
	c.station.Seed(servicerequest.RequestKind.Ref(id), "p1", &servicerequest.ServiceRequest{
		ID:     id,
		Person: "p1",
		Test:   servicerequest.Test{Org: "c1", Code: string(id), Name: name, Category: servicerequest.Laboratory, Fen: 6000},
		Start:  c.Now().Add(3 * day),
		By:     doctor.ID,
		Site:   "v01",
		At:     c.Now(),
		Status: status,
	})
}

func TestAVisitListsTheHospitalTestsOfItsDay(t *testing.T) {
	c := orderClinic(t)
	c.County().Seed(care.ItemRef(billing.PaymentItem), "", &care.Item{State: care.ItemOnline})
	c.Settle()
	c.station.Cut()
	c.hospitalTest("before", "肝功能", servicerequest.Unpaid)
	c.Advance(day)
	visit := "/visit/note/" + string(c.saved(""))
	shows(t, c.shown(visit), "!医院检查")

	c.hospitalTest("t1", "糖化血红蛋白", servicerequest.Requested)
	shows(t, c.shown(visit), "糖化血红蛋白", "时间还没确认", "¥60.00 县里确认后才能收费", "!去收款", "!肝功能")

	c.hospitalTest("t1", "糖化血红蛋白", servicerequest.Unpaid)
	bill := care.OrderID(servicerequest.RequestKind.Ref("t1"))
	shows(t, c.shown(visit), "待缴费 ¥60.00 去收款")
	shows(t, c.get(care.Desk, doctor, visit), `href="`+billing.OrderPath(bill))
	c.station.Do(doctor, "payment.cash", values{"order": bill, "shown": 6000})
	shows(t, c.shown(visit), "等医院接收 ¥60.00 已缴费", "!去收款")

	c.Advance(day)
	c.hospitalTest("after", "肾功能", servicerequest.Unpaid)
	shows(t, c.shown(visit), "糖化血红蛋白", "!肾功能")

	c.station.Do(doctor, "identity.withdraw", values{"person": "p1", "purpose": care.ConsentHealth})
	shows(t, c.shown(visit), "!糖化血红蛋白")
}

func TestAProtectedHospitalTestIsNotNamedOnTheVisit(t *testing.T) {
	c := orderClinic(t)
	visit := "/visit/note/" + string(c.saved(""))
	c.hospitalTest("t1", "HIV抗体", servicerequest.Unpaid)
	shows(t, c.shown(visit), "医院检查", "!HIV")
}

func TestHospitalTestsOfAVisitInBrowser(t *testing.T) {
	d := openOrderDesk(t)
	d.County().Seed(care.ItemRef(billing.PaymentItem), "", &care.Item{State: care.ItemOnline})
	visit := "/visit/note/" + string(d.saved(""))
	form := "/report/enter?number=1" + d.orderNamed("肾功能")
	d.open(visit)
	d.hospitalTest("t1", "糖化血红蛋白", servicerequest.Unpaid)
	d.hospitalTest("t2", "心电图", servicerequest.Requested)
	d.untilText("#hospital-tests", "心电图")
	d.inspectBoth("hospital-tests")
	d.follow("#hospital-tests a.button")
	shows(t, d.text("main"), "检查检验费", "60.00")

	d.open(form)
	d.inspectBoth("entry-analytes")
}
