package correction_test

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/records/correction"
)

func TestResidentIsNotToldToTakeWithdrawnMedicine(t *testing.T) {
	c := newClinic(t)
	note := c.note("p1", "高血压", "无")
	rx := c.prescribe(note, "amlodipine")
	c.approve(rx)
	c.handOut(rx)
	c.station.Do(doctor, correction.Withdraw, wrong(note))
	me := caretest.Resident("p1")
	shows(t, c.page(c.station, me, "prescription.read", form{"prescription": rx.ID}, nil), "请马上问村医", "!请按说明用药", "!添加用药提醒")
	shows(t, c.page(c.station, me, "prescription.mine", form{}, nil), "已作废，药已取走")
}

func TestResidentHearsThatReadyMedicineIsWithdrawn(t *testing.T) {
	for _, approved := range []bool{true, false} {
		c := newClinic(t)
		note := c.note("p1", "高血压", "无")
		rx := c.prescribe(note, "amlodipine")
		if approved {
			c.approve(rx)
		}
		c.station.Do(doctor, correction.Withdraw, wrong(note))
		c.Settle()
		notice := read[care.Notice](c.station, care.NoticeRef(rx, "entered-in-error"))
		if told := notice.Text != ""; told != approved {
			t.Errorf("approved %v, but the notice is %q", approved, notice.Text)
		}
	}
}
