package appointment

import (
	"testing"

	"xiangyi/protocol/care/caretest"
)

func TestASessionThatHasBegunIsOfferedWhileItHasASlot(t *testing.T) {
	c, _ := opened(t, OpenInput{"d05", medicine, monday, "17:30", "21:00", 10, 1, "5", 0})
	me := resident(1)
	for _, test := range []struct{ hour, minute, want int }{{17, 0, 1}, {18, 25, 1}, {20, 55, 0}, {21, 5, 0}} {
		c.At(hours(test.hour, test.minute))
		c.Settle()
		in := ChooseInput{Department: medicine, Date: monday}
		for list, got := range map[string]int{
			"days":     len(caretest.Show[Days](c.v01, me, "appointment.days", in).List.Items),
			"sessions": len(caretest.Show[Sessions](c.v01, me, "appointment.sessions", in).List.Items),
			"doctor":   len(caretest.Show[Profile](c.v01, me, "appointment.doctor", OneDoctor{Doctor: "d05"}).List.Items),
		} {
			if got != test.want {
				t.Errorf("at %d:%02d, %s lists %d, want %d", test.hour, test.minute, list, got, test.want)
			}
		}
	}
}
