package intake

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/service/records/vitalsigns"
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

func TestAColdPatientRingsDuringTheirTurn(t *testing.T) {
	const thermometer = "ir-thermometer"
	stays := func(value string, n int) string { return strings.Repeat(value+" ", n) }
	for name, c := range map[string]struct {
		every        int
		values, want string
	}{
		"cold":                    {10, "18 start " + stays("30.5", 15), "30.5 !"},
		"cold, and there before":  {10, "18 " + stays("27.5", 9) + "start " + stays("27.5", 7), "27.5 !"},
		"a room below the scale":  {10, `"LO" start ` + stays("30.5", 5), "30.5 !"},
		"a slow stream":           {120, "18 start 29.5", "29.5 !"},
		"nobody's turn":           {10, "18 " + stays("30.5", 15), ""},
		"after the turn":          {10, "18 start " + stays("18", 18) + stays("30.5", 9), ""},
		"a hot room":              {10, "30.1 start " + stays("30.9", 15), ""},
		"a room that warms up":    {10, "8 start " + stays("19", 15), ""},
		"stepping up to the lens": {10, "18 " + stays("27", 6) + "start 27 29 36.6 " + stays("27", 9), ""},
	} {
		b := newInbox(t)
		b.Profiles[thermometer].StreamEvery = c.every
		b.Terminals = map[care.ID]care.ID{thermometer: "kiosk"}
		anna := b.site.Register("anna", care.Person{Name: "Anna", Birth: "1950-03-01"}, care.ConsentBasic, care.ConsentHealth)
		anna.Terminal = "kiosk"
		var turn care.ID
		for value := range strings.FieldsSeq(c.values) {
			if value == "start" {
				turn = b.site.Do(anna, "exam.start", vitalsigns.Start{Person: anna.ID, What: observation.Temperature}).About.ID
				continue
			}
			b.world.Advance(time.Duration(c.every-1) * time.Second)
			before := len(b.site.Changes())
			b.send(thermometer, "tele/thermo/SENSOR", fmt.Sprintf(`{"MLX90614":{"OBJTMP":%s}}`, value))
			if turn == "" && len(b.site.Changes()) != before {
				t.Errorf("%s: %s is journalled outside a turn", name, value)
			}
		}
		if got := b.worklist(); got != c.want {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
		if c.want == "" {
			continue
		}
		page := caretest.Show[vitalsigns.Wait](b.site, anna, vitalsigns.Waits, map[string]any{"session": turn})
		if !page.Open || page.Offer != nil || page.Held == nil || !page.Held.Alarming() {
			t.Errorf("%s: the kiosk shows %+v", name, page)
		}
	}
}
