package visit_test

import (
	"strings"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/host/web/webtest"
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

func TestOnlyAnAbsentPatientsAdoptionFormWaitsWithTheFee(t *testing.T) {
	for _, advise := range []func(*clinic, string) (care.ID, string){(*clinic).advised, (*clinic).discharged} {
		c := handoverClinic(t)
		c.dispense("past=无" + line(1, amlodipine, 5, 28))
		_, path := advise(c, c.about(amlodipine, "rx.stop=@"))
		c.Advance(day)
		shows(t, c.get(care.Desk, doctor, path), "data-fee=", "data-unattended")
		shows(t, c.get(care.Desk, doctor, newVisit), "data-fee=", "!data-unattended")
		c.station.Do(doctor, "visit.check-in", values{"person": "p1"})
		shows(t, c.get(care.Desk, doctor, path), "data-fee=", "!data-unattended")
	}
}

func TestTheAdoptionFormsTotalFollowsTheFeeInBrowser(t *testing.T) {
	j := journey{&desk{user: &user{T: t, tab: webtest.Browser(t, 1366, 768)}, clinic: handoverClinic(t)}}
	j.dispense("past=无" + line(1, amlodipine, 5, 28))
	_, path := j.discharged(j.about(amlodipine, "rx.stop=@"))
	total := func(want string) {
		t.Helper()
		j.until(`document.querySelector("[data-total]").textContent === "` + want + `"`)
		if listed := strings.Contains(j.text("[data-totals]"), "一般诊疗费"); listed == (want == "0.00") {
			t.Errorf("with a total of %s, the fee is listed: %t", want, listed)
		}
	}
	j.atDesk(day, path)
	total("0.00")
	j.set(`[name="vitals.pulse"]`, "70")
	total("10.00")
	j.set(`[name="vitals.pulse"]`, "")
	total("0.00")
	j.inspect("adoption-total")
	j.pick("rx.1.medicine", "阿托伐")
	j.set(`[name="rx.1.days"]`, "7")
	total("15.20")
}
