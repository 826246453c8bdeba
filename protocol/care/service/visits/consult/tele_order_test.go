package consult_test

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/care/service/visits/order"
)

func TestExamineFurtherCreatesAnOrder(t *testing.T) {
	f := setUpTele(t).advised()
	f.county.Seed(care.ItemRef(order.TestItem), "", &care.Item{State: care.ItemOnline})
	f.county.Seed(protocol.Ref{Kind: servicerequest.KindOffering, ID: "c1.ecg"}, "",
		&servicerequest.Offering{Test: servicerequest.Test{Org: "c1", Code: "ECG", Category: servicerequest.ECG, Doctor: doctor.ID}})
	f.county.Seed(protocol.Ref{Kind: order.KindSchedule, ID: "c1.ecg"}, "",
		&order.Schedule{Weekdays: []string{"1"}, Times: []string{"08:00"}, Capacity: 1})
	decision := f.do(f.station, villageDoctor, "consult.follow-on", f.decision("examine"))
	f.station.Cut()
	in := form{"person": f.page(f.station, villageDoctor, f.id).Person, "offering": "c1.ecg", "decision": decision}
	f.station.Refused("decision-needed", villageDoctor, "order.start", in)
	f.must(f.signAt(f.station, villageDoctor, consult.KindDecision, decision))
	id := f.do(f.station, villageDoctor, "order.start", in)
	f.do(f.station, villageDoctor, "order.answer", form{"id": id, "question": "emergency", "reply": "no"})
	sheet := func() order.Sheet {
		return caretest.Show[order.Sheet](f.station, villageDoctor, "order.sheet", form{"id": id})
	}
	f.do(f.station, villageDoctor, "order.submit", form{"id": id, "start": sheet().Slots.Starts[0]})
	items, buttons := f.page(f.station, villageDoctor, f.id).Items, sheet().Buttons
	if items[len(items)-1].Path != "/order/sheet/"+string(id) || buttons[len(buttons)-1].Href != "/consult/decision/"+string(decision) {
		t.Errorf("case and order do not link to each other: %+v, %+v", items, buttons)
	}
}
