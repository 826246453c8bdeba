package vitalsigns

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/observation"
)

func TestAPressTakesOnlyTheKindThatWasAskedFor(t *testing.T) {
	sugar := Reading{Code: observation.CodeSugar, Value: "2.3", Unit: "mmol/L"}
	for _, c := range []struct {
		name    string
		asked   observation.What
		sent    []Reading
		named   bool // the message names the session
		held    bool
		alarmed bool
	}{
		{"glucose for pressure", observation.Pressure, []Reading{sugar}, false, true, true},
		{"glucose that names the session", observation.Pressure, []Reading{sugar}, true, true, true},
		{"pressure for glucose", observation.Sugar, pressure("120", "80", "70"), false, true, false},
		{"an unknown code", observation.Weight, []Reading{{Code: "99999-9", Value: "1"}}, false, true, false},
		{"glucose beside the pressure", observation.Pressure, append(pressure("120", "80", "70"), sugar), false, false, true},
		{"glucose under another code", observation.Sugar, []Reading{{Code: "15074-8", Value: "5.2", Unit: "mmol/L"}}, false, false, false},
	} {
		s := newScene(t)
		session := s.start(grandma, c.asked)
		m := s.message(c.sent...)
		if c.named {
			m.Session = session
		}
		got := s.send(m)
		task := alarmTask(got.ID)
		if got.Kind == KindHeld {
			task = assignTask(got.ID)
		}
		s.station.Look(func(r protocol.Reader) error {
			found, err := care.ReadOrNone(r, care.TaskKind, task)
			if (got.Kind == KindHeld) != c.held || found.Now != c.alarmed {
				t.Errorf("%s: became %s, urgent %v", c.name, got.Kind, found.Now)
			}
			return err
		})
		if c.held && c.asked == observation.Pressure && s.measure(pressure("120", "80", "70")...) != observation.ObservationKind.Ref(session) {
			t.Errorf("%s: the press no longer waits for its pressure", c.name)
		}
	}
}
