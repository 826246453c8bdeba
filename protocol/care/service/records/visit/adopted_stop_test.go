package visit_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

const untold = "stop-untold"

// stopAdvised gives the page that adopts a hospital's stop of amlodipine.
func stopAdvised(t *testing.T) (*clinic, string) {
	c := handoverClinic(t)
	c.dispense("past=无" + line(1, amlodipine, 5, 28))
	_, path := c.discharged(c.about(amlodipine, "rx.stop=@"))
	return c, path
}

func TestAnAdoptedStopIsToldUnlessThePatientIsPresent(t *testing.T) {
	for name, tc := range map[string]struct {
		queue string // actions, in order
		wait  time.Duration
		want  int
	}{
		"absent":                {"", 0, 1},
		"checked in":            {"check-in", time.Hour, 0},
		"called":                {"call", time.Minute, 0},
		"checked in and opened": {"check-in claim", time.Minute, 0},
		"claimed by typing":     {"claim", time.Minute, 1},
		"called hours ago":      {"call", 3 * time.Hour, 1},
	} {
		t.Run(name, func(t *testing.T) {
			c, path := stopAdvised(t)
			for step := range strings.FieldsSeq(tc.queue) {
				if step == "check-in" {
					c.station.Do(doctor, "visit.check-in", values{"person": "p1"})
				} else {
					c.station.Do(doctor, "visit.call", values{"person": "p1", "present": step == "claim"})
				}
				c.Advance(time.Second)
			}
			c.Advance(tc.wait)
			c.adopt(path)
			if got := strings.Count(c.doctorsTasks(), untold); got != tc.want {
				t.Errorf("%d tasks, want %d", got, tc.want)
			}
		})
	}
}

func TestTheTaskOfAnAdoptedStop(t *testing.T) {
	t.Run("names the medicine and ends with its outcome", func(t *testing.T) {
		c, path := stopAdvised(t)
		c.adopt(path)
		shows(t, c.shown(medicationList), "停用"+amlodipine+" 5mg的事，告知本人了吗？")
		c.pressOn(medicationList, "outcome", "已电话告知本人或家属")
		shows(t, c.doctorsTasks(), "!"+untold)
	})
	t.Run("ends with a withdrawn note", func(t *testing.T) {
		c, path := stopAdvised(t)
		c.withdraw(c.adopt(path))
		shows(t, c.doctorsTasks(), "!"+untold)
	})
	t.Run("is not opened by an ordinary visit", func(t *testing.T) {
		c, _ := stopAdvised(t)
		c.note(c.about(amlodipine, "rx.stop=@"))
		shows(t, c.doctorsTasks(), "!"+untold)
	})
	t.Run("fits in one Change with nine others", func(t *testing.T) {
		c := handoverClinic(t)
		c.note("past=无")
		order := "rx.adopts=hospital"
		for n := range 10 {
			name := fmt.Sprint("示例药", n)
			c.noteOutside("outside=true&dose=1&name=" + name)
			order += c.about(name, "&rx.stop=@")
		}
		c.note(order + line(1, amlodipine, 5, 7))
		if got := strings.Count(c.doctorsTasks(), untold); got != 10 {
			t.Errorf("%d tasks", got)
		}
	})
}

func TestWithoutConsentTheListNamesOnlyTheStopToTellOf(t *testing.T) {
	c := heartClinic(t)
	c.dispense(line(1, amlodipine, 5, 28) + line(2, enalapril, 10, 28))
	c.station.Do(doctor, "taking.decide", values{"person": "p1", "entry": c.entry(amlodipine).Handle(), "decision": "stop", "why": "水肿"})
	c.station.Do(doctor, "identity.withdraw", values{"person": "p1", "purpose": care.ConsentHealth})
	c.Settle()
	shows(t, c.get(care.Desk, doctor, medicationList), amlodipine, "告知本人了吗", "!依那普利", "!水肿", "!青霉素", "!登记外院用药")
	c.pressOn(medicationList, "outcome", "已电话告知本人或家属")
	shows(t, c.doctorsTasks(), "!"+untold)
	in, err := protocol.Encode(care.AboutPerson{Person: "p1"})
	c.must(err)
	_, err = c.station.Engine.Show(t.Context(), care.Request{Actor: doctor, Name: "taking.person", Input: in})
	shows(t, fmt.Sprint(err), "consent")
}
