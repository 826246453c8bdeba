package intake

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

func TestAStreamRecordsPeopleAndNotTheRoom(t *testing.T) {
	const thermometer = "ir-thermometer"
	for name, c := range map[string]struct {
		every        int
		values, want string
	}{
		"an empty room":      {300, `18.2 26.399999618530273 31.4 "LO" "79°F"`, ""},
		"a fever":            {300, "26.4 38.6 26.4", "38.6"},
		"hypothermia":        {300, "26.4 33.5", "33.5 !"},
		"two people":         {300, "36.5 36.6", "36.5; 36.6"},
		"one who stays":      {10, "36.5 36.6 36.4", "36.5"},
		"one after another":  {10, "36.5 22 36.6", "36.5; 36.6"},
		"a rising value":     {10, "36.5 40.1", "36.5; 40.1 !"},
		"just over a limit":  {10, "39.4 39.5 39.4 39.6", "39.4; 39.5 !"},
		"just under a limit": {1, strings.Repeat("35.1 ", 8) + "34.9 35.0 34.9", "34.9 !; 35.1"},
		"off the scale":      {10, `"HI" "HI"`, "HI !"},
		"stepping up":        {1, "22 33 35 " + strings.Repeat("36.6 ", 20) + "34 22", "36.6"},
		"never steady":       {1, strings.Repeat("40 41 ", 20), "40 !"},
		"an error, at speed": {1, `"E3"`, "E3"},
	} {
		b := newInbox(t)
		b.Profiles[thermometer].StreamEvery = c.every
		for value := range strings.FieldsSeq(c.values) {
			b.world.Advance(time.Duration(c.every-1) * time.Second)
			b.send(thermometer, "tele/thermo/SENSOR", fmt.Sprintf(`{"MLX90614":{"OBJTMP":%s}}`, value))
		}
		if got := b.worklist(); got != c.want {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
		if d := b.fleet.get(thermometer); !d.Heard.Equal(b.Now()) || d.Unreadable != "" {
			t.Errorf("%s: %+v", name, d)
		}
	}
}
