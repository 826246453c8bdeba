package shipping_test

import (
	"fmt"
	"strings"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/shipping"
)

func TestCouriersAndParcelsAreListed(t *testing.T) {
	v, _, _ := Deliverable(t)
	v.County.Do(Supervisor, "prescription.courier", shipping.CourierEntry{Place: "c1", Name: "示例快递"})
	for _, id := range []care.ID{"s1", "s2"} {
		s := rx.Shipment{Person: Granny, Place: "c1", Courier: "示例邮政", State: rx.ShipDispatched, At: v.Now()}
		v.County.Seed(rx.ShipmentKind.Ref(id), Granny, &s)
	}
	if rows := caretest.Show[forms.ListPage](v.County, Pharmacist, "prescription.shipments", nil).Table.Rows; len(rows) != 2 {
		t.Errorf("the parcels are %+v", rows)
	}
	couriers := fmt.Sprint(caretest.Show[any](v.County, Supervisor, "prescription.couriers", nil))
	for _, want := range []string{"示例快递", "示例邮政", "可以配送"} {
		if !strings.Contains(couriers, want) {
			t.Errorf("the couriers lack %s: %s", want, couriers)
		}
	}
}
