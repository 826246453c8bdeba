package medicationlist_test

import (
	"fmt"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

func TestASupplyFromAnotherStationKeepsRemindersAndDoseDays(t *testing.T) {
	for _, tc := range []struct {
		name, often string
		after       time.Duration
		dose        float64
		want        string // the running doses with their reminders
		sameWeekday bool
	}{
		{"early refill", "qd", 3 * day, 5, "5[07:00]", false},
		{"new dose and frequency", "bid", 3 * day, 2.5, "2.5[07:00 17:00]", false},
		{"after a lapse", "qd", 40 * day, 5, "5[07:00]", false},
		{"weekly", "qw", 3 * day, 5, "5[07:00]", true},
		{"weekly after a lapse", "qw", 40 * day, 5, "5[07:00]", true},
		{"new course", "qd", 150 * day, 5, "5[]", false},
	} {
		t.Run(tc.name, func(t *testing.T) {
			c := newClinic(t)
			far := c.farStation()
			dosage := chart.Dosage{Medicine: "enalapril", Route: "1", Often: "qd", Days: 7}
			if tc.sameWeekday {
				dosage.Often = tc.often
			}
			c.handOut(c.prescribeFor("v01", c.home.note("高血压", "无"), dosage, 5, "按医嘱"))
			first := c.home.running()[0]
			c.home.do("taking.remind", form{"taking": first.Ref.ID, "shift": "early"})
			c.Advance(tc.after)

			dosage.Often = tc.often
			far.handOut(c.prescribeFor("v03", c.home.note("高血压", "无"), dosage, tc.dose, "按医嘱"))
			c.Settle()
			running := c.home.running()
			got := ""
			for _, f := range running {
				got += fmt.Sprint(f.Value.Dose, f.Value.Reminders())
			}
			if got != tc.want {
				t.Fatalf("running: %s, want %s", got, tc.want)
			}
			if cycle := running[0].Value.Cycle; tc.sameWeekday && cycle != first.Value.From {
				t.Errorf("dose days count from %q, want %s", cycle, first.Value.From)
			}

			c.home.do("taking.remind", form{"taking": running[0].Ref.ID})
			c.Settle()
			if times := c.home.running()[0].Value.Times; times != nil {
				t.Errorf("reminders that were turned off came back at %v", times)
			}
		})
	}
}

func TestSuppliesFromAnotherStationAddUpAndCanBeTakenBack(t *testing.T) {
	for _, offline := range []bool{false, true} {
		t.Run(fmt.Sprint("offline: ", offline), func(t *testing.T) {
			c := newClinic(t)
			far := c.farStation()
			expect := func(daysLeft int) {
				t.Helper()
				c.expect(0, "")
				running := c.home.running()
				if len(running) != 1 {
					t.Fatalf("%d entries run", len(running))
				}
				until := c.Now().In(care.Zone).AddDate(0, 0, daysLeft-1).Format(time.DateOnly)
				if got := running[0].Value; got.Until != until || len(got.Reminders()) != 1 {
					t.Fatalf("reminded at %v until %s, want until %s", got.Reminders(), got.Until, until)
				}
			}
			refill := func() care.ID {
				dosage := chart.Dosage{Medicine: "enalapril", Route: "1", Often: "qd", Days: 7}
				code := c.prescribeFor("v03", c.home.note("高血压", "无"), dosage, 5, "按医嘱")
				if offline {
					far.Cut()
					defer far.Restore()
				}
				return far.handOut(code)
			}
			c.dispense("enalapril", 5)
			c.home.remind()
			c.Advance(3 * day)
			wrong := refill() // a week's prescription, in a pack of 28
			expect(25 + 28)
			far.do("prescription.take-back", form{"handout": wrong, "why": "拿错了"})
			expect(25)
			for range 4 { // longer than a lapse may last
				refill()
				expect(25 + 28)
				c.Advance(28 * day)
			}
			wrong = refill()
			expect(25 + 28)
			far.do("prescription.take-back", form{"handout": wrong, "why": "拿错了"})
			expect(25)
		})
	}
}
