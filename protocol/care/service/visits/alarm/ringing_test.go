package alarm_test

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care/service/visits/alarm"
)

func TestOnlyAnAlarmOvertakesABacklog(t *testing.T) {
	for text, want := range map[string]int{fit: 1, swollenCalf: 0} {
		f := newFixture(t)
		f.say(f.station, anna, text)
		f.station.Look(func(r protocol.Reader) error {
			got, err := alarm.Ringing(r)
			if len(got) != want {
				t.Errorf("%s: %d Changes overtake, want %d", text, len(got), want)
			}
			return err
		})
	}
}
