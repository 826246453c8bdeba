package payment

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/visits/appointment"
)

func TestAPatientsOrdersAreSearchedByAmount(t *testing.T) {
	f := setUp(t)
	second, fee := f.visit, care.Fen(2550)
	second.Fee = &fee
	f.v01.Seed(appointment.AppointmentKind.Ref("a2"), anna.ID, &second)
	in := personInput{AboutPerson: care.AboutPerson{Person: anna.ID}}
	all := caretest.Show[Tables](f.v01, doctor, "payment.person", in)[0].Rows
	in.Search = "25.50"
	found := caretest.Show[Tables](f.v01, doctor, "payment.person", in)[0].Rows
	if len(all) != 2 || len(found) != 1 || found[0].Cells[0].Href != billing.OrderPath("appointment.a2") {
		t.Errorf("of %v the search finds %v", all, found)
	}
}
