package order_test

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/care/service/visits/order"
)

func TestAnEnteredResultCompletesATownshipsOrder(t *testing.T) {
	f := setUp(t)
	offering, schedule := order.SampleOfferings()[0], order.SampleSchedules()[0]
	offering.Org, offering.Doctor = "c2", township.ID
	schedule.Org, schedule.Category, schedule.Interfaced = "c2", servicerequest.Laboratory, false
	f.county.Do(supervisor, "order.set-offering", offering)
	f.county.Do(supervisor, "order.set-schedule", schedule)
	f.Settle()
	id := f.booked(bo, "c2.58410-2")
	result := form{"order": id, "item": form{"hgb": form{"value": "120"}}}
	refused := func(who care.Actor) {
		t.Helper()
		if _, err := f.county.Try(who, "report.enter", result); err == nil {
			t.Fatal("the result was accepted")
		}
	}
	refused(township)
	f.county.Do(township, "order.record", form{"id": id, "event": order.EventCollected})
	refused(doctor)
	caretest.Show[any](f.county, township, "report.entry-form", form{"order": id})
	report := f.county.Do(township, "report.enter", result).About.ID
	f.expect(id, servicerequest.Completed)
	f.expectTasks(f.county, report)
	refused(township)
	f.county.Do(township, "report.enter", form{"report": report, "version": 1, "item": form{"hgb": form{"value": "140"}}})
	f.county.Do(township, "correction.withdraw", form{"kind": "report", "id": report, "reason": "not-done"})
	f.expect(id, servicerequest.Collected)
}
