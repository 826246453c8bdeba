package appointment

import (
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care/caretest"
)

// openedOn reads the morning session of d05 on a date.
func (c *county) openedOn(date string) (s Session) {
	c.office.Look(func(r protocol.Reader) (err error) {
		s, err = readSession(r, sessionOn(date))
		return err
	})
	return s
}

func TestAPatternThatAddsGivesOneWeekdayOtherHours(t *testing.T) {
	c := rostered(t)
	in := mornings("2030-01-22", "2030-01-31", "3")
	in.AM.From, in.AM.To, in.Adds = "10:00", "11:00", true
	if diff := c.preview(in).Diff; diff.Cancels != 0 || diff.Opens != 0 {
		t.Errorf("preview: %+v", diff)
	}
	c.save(in)
	c.goTo("2030-01-10")
	if tuesday, wednesday := c.openedOn("2030-01-22"), c.openedOn("2030-01-23"); clock(tuesday.From) != "08:30" || clock(wednesday.From) != "10:00" {
		t.Errorf("Tuesday begins at %s, Wednesday at %s", clock(tuesday.From), clock(wednesday.From))
	}
}

func TestAClinicBeyondTheHorizonOpensWithItsSubstitute(t *testing.T) {
	c := rosteredAtHospital(t)
	id := sessionOn("2030-01-29")
	page := caretest.Show[SessionPage](c.office, planner, "appointment.session", map[string]any{"session": id, "do": "substitute"})
	if len(page.Forms) != 1 || !strings.HasSuffix(page.Forms[0].Action, "appointment.substitute") {
		t.Errorf("the page offers %+v", page.Forms)
	}
	c.office.Do(planner, substitute.Name, SubstituteInput{id, "d06"})
	c.office.Refused("same-doctor", planner, substitute.Name, SubstituteInput{id, "d06"})
	c.office.Do(planner, "appointment.add-leave", map[string]any{"doctor": "d05", "from": "2030-01-29", "to": "2030-01-30", "reason": "进修"})
	c.goTo("2030-01-20")
	if s := c.openedOn("2030-01-29"); s.Doctor != "d06" || s.Instead != "d05" || freeSlots(c.office, id) == 0 {
		t.Errorf("it opens as %+v", s)
	}
}
