package payment

import (
	"testing"
	"time"

	"xiangyi/protocol/care"
	service "xiangyi/protocol/care/service/visits/payment"
)

func TestWithdrawingHealthConsentStopsAWaitingSettlement(t *testing.T) {
	c := newClinic(t)
	c.station.Cut()
	c.sale.Sale.Authorised = true
	c.sell(c.sale)
	c.Advance(time.Minute)
	withdrawal := care.Consent{Person: c.patient.ID, Purpose: care.ConsentHealth, At: c.World.Now()}
	c.station.Seed(care.ConsentRef(c.patient.ID, care.ConsentHealth), c.patient.ID, &withdrawal)
	c.station.Restore()
	c.run()
	if c.agrees(); c.Books().Calls["1101"] > 0 {
		t.Errorf("the insurer was called: %v", c.log)
	}
	says(t, c.page(villageDoctor).Status.Text+c.tasks(), "同意已经撤回", "重新提交或改为自费")

	c.Advance(time.Minute)
	c.station.Do(villageDoctor, "payment.await-insurance", service.Deferral{Order: c.sale.Sale.Order, Shown: 6100, Authorised: true})
	c.run()
	c.agrees(5800)
}
