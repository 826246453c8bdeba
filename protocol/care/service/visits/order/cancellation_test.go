package order_test

import (
	"strings"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/care/service/visits/order"
)

func TestDeclinedBookingWarnsBeforeTheHospitalAnswers(t *testing.T) {
	f := setUp(t)
	id := f.booked(bo, glucose)
	f.county.Do(doctor, "order.decline", form{"id": id, "text": "不宜空腹"})
	f.expect(id, servicerequest.Cancelling)
	notice := read[care.Notice](f.station, care.KindNotice, care.NoticeRef(servicerequest.RequestKind.Ref(id), "declined").ID)
	for _, text := range []string{notice.Text, f.sheet(id).Notice.Text} {
		if !strings.Contains(text, "不要去做") {
			t.Errorf("the resident reads %q", text)
		}
	}
}

func TestSamplingAfterARefundIsRaisedDespiteAnEarlierTask(t *testing.T) {
	f := setUp(t)
	id := f.booked(bo, glucose)
	f.event(id, order.EventUnknown)
	f.county.Do(doctor, "order.follow-up", form{"id": id, "text": "已电话核实"})
	f.station.Do(bo, "order.cancel", form{"id": id})
	f.expect(id, servicerequest.Cancelling)
	f.event(id, order.EventCancelled)
	f.event(id, order.EventCollected)
	f.event(id, order.EventCollected)
	f.expectTasks(f.county, id, "unexpected2")
}
