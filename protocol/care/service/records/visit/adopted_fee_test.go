package visit_test

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

func TestANoteThatOnlyAdoptsAdviceProposesNoVisitFee(t *testing.T) {
	const adopts = "rx.adopts=hospital"
	for name, tc := range map[string]struct {
		order   string
		checkIn bool
		want    string
	}{
		"absent":         {adopts, false, "0.00"},
		"checked in":     {adopts, true, "10.00"},
		"measured":       {adopts + "&vitals.pulse=70", false, "10.00"},
		"prescribes":     {adopts + line(1, "盐酸氨溴索片", 30, 3), false, "15.20"},
		"orders":         {adopts + dressings, false, "HY×2 26.00"},
		"adopts nothing": {"", false, "10.00"},
	} {
		t.Run(name, func(t *testing.T) {
			c := orderClinic(t)
			if tc.checkIn {
				c.station.Do(doctor, "visit.check-in", values{"person": "p1"})
			}
			c.expectProposed(c.saved(tc.order), tc.want)
		})
	}
}

func TestAdviceAdoptedOnALaterDayLeavesNothingToCollect(t *testing.T) {
	for _, advise := range []func(*clinic, string) (care.ID, string){(*clinic).advised, (*clinic).discharged} {
		c := handoverClinic(t)
		c.dispense("past=无" + line(1, amlodipine, 5, 28))
		_, path := advise(c, c.about(amlodipine, "rx.stop=@"))
		c.Advance(day)
		c.expectProposed(c.adopt(path), "0.00")
		shows(t, c.home(), "已完成", "!收费")
	}
}

func TestTheVisitFeeOfAnAdoptionCanBeAddedByHand(t *testing.T) {
	c := staffedClinic{clinic: orderClinic(t)}
	note := c.saved("rx.adopts=hospital")
	c.payCash(note, "&count=1&extra=fee")
	if sale := c.wantAccount(note, billing.Balance{Cash: 1000}); sale.Lines[0].Type != billing.LineVisitFee {
		t.Errorf("it is booked as %+v", sale.Lines)
	}
	c.expectProposed(c.saved(""), "0.00")
}
