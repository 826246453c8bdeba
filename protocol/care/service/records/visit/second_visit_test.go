package visit_test

import (
	"slices"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/visits/staffhome"
)

func TestTwoUnpaidVisitsOfADayShowOneFee(t *testing.T) {
	for first := range 2 {
		c := newStaffedClinic(t)
		notes := []care.ID{c.reviewed(twoPacks), c.reviewed(line(1, "盐酸氨溴索片", 30, 3))}
		wantAmounts := func(when string) {
			var sum care.Fen
			rows := caretest.Show[*staffhome.Page](c.station, doctor, "today.waiting", nil).Patients.Rows
			for _, row := range rows {
				fen, _ := care.ParseYuan(row.Cells[4].Text)
				sum += fen
			}
			if want := care.Fen(1000 + 1040 + 520); sum != want {
				t.Errorf("%s the rows add up to %d, want %d", when, sum, want)
			}
		}
		wantAmounts("before a payment")
		c.sees(doctor, "/", "诊疗费随先收的一次")
		c.charge(notes[first], "paid=cash")
		wantAmounts("after one payment")
		c.sees(doctor, "/", "!诊疗费随先收的一次", "发药（已收费）")
		c.charge(slices.Delete(notes, first, first+1)[0], "paid=cash")
		wantAmounts("after both")
	}
}
