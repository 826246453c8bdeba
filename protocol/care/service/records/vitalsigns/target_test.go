package vitalsigns

import (
	"cmp"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/clinical"
)

func TestATreatedPatientsReadingIsHeldAgainstTheirTarget(t *testing.T) {
	targets := func(_ *care.Look, person care.ID, _ time.Time) (map[clinical.Vital]float64, error) {
		if person != grandma {
			return nil, nil
		}
		return map[clinical.Vital]float64{clinical.VitalSystolic: 150, clinical.VitalDiastolic: 90, clinical.VitalGlucose: 7}, nil
	}
	s, pages := newScene(t, parts.ControlTargets(targets)), caretest.PagesOf(t, Service())
	sugar := func(value protocol.Decimal) []Reading {
		return []Reading{{Code: observation.CodeSugar, Value: value, Unit: "mmol/L"}}
	}
	for name, c := range map[string]struct {
		who      care.ID
		readings []Reading
		meal     observation.Meal
		want     []string // ! marks what must be absent
	}{
		"above":         {grandma, pressure("156", "94", "76"), "", []string{"高于您的目标", "低于 150/90", "请这几天找村医", "!不等于高血压"}},
		"at the limit":  {grandma, pressure("138", "90", "76"), "", []string{"高于您的目标"}},
		"within":        {grandma, pressure("146", "84", "76"), "", []string{"在您的目标内", "!找村医"}},
		"low diastolic": {grandma, pressure("146", "54", "76"), "", []string{"!您的目标"}},
		"alarm":         {grandma, pressure("186", "112", "76"), "", []string{"血压太高，请马上找医生", "!您的目标"}},
		"untreated":     {uncle, pressure("156", "94", "76"), "", []string{"不等于高血压", "!您的目标"}},
		"fasting above": {grandma, sugar("8.2"), observation.Fasting, []string{"高于您的目标", "低于 7"}},
		"fasting":       {grandma, sugar("6.5"), observation.Fasting, []string{"在您的目标内"}},
		"after a meal":  {grandma, sugar("8.2"), observation.Fed, []string{"!您的目标"}},
		"meal unknown":  {grandma, sugar("8.2"), "", []string{"上一顿饭", "!您的目标"}},
	} {
		id := s.took(c.who, c.readings...)
		if c.meal != "" {
			s.station.Do(resident(c.who), "exam.answer", Answer{Observation: id, Meal: c.meal})
		}
		result := caretest.Show[Result](s.station, resident(c.who), "exam.result", observationInput{id})
		s.station.Do(resident(c.who), ActPrint, observationInput{id})
		slip := caretest.Show[parts.Slip](s.station, care.Machine("printing"), SlipFile, observationInput{id})
		if slip.Number != result.Figure || !slices.Contains(slip.Facts, [2]string{"结果", result.Verdict}) {
			t.Errorf("%s: the slip differs from the page: %+v", name, slip)
		}
		html := pages.Show("exam/result", result, screen.Chinese, screen.Mode{})
		for _, text := range c.want {
			if text, absent := strings.CutPrefix(text, "!"); strings.Contains(html, text) == absent {
				t.Errorf("%s: has %q = %v", name, text, absent)
			}
		}
		s.Advance(time.Hour)
	}
}

func TestTheListAndTheChartUseTheTarget(t *testing.T) {
	targets := func(*care.Look, care.ID, time.Time) (map[clinical.Vital]float64, error) {
		return map[clinical.Vital]float64{clinical.VitalGlucose: 7}, nil
	}
	s, her := newScene(t, parts.ControlTargets(targets)), resident(grandma)
	id := s.took(grandma, Reading{Code: observation.CodeSugar, Value: "6.6", Unit: "mmol/L"})
	s.station.Do(her, "exam.answer", Answer{Observation: id, Meal: observation.Fasting})
	if got := caretest.Show[Mine](s.station, her, "exam.mine", nil).Latest[0].Mark.Text; got != "在目标内" {
		t.Errorf("the list marks it %s", got)
	}
	if got := caretest.Show[History](s.station, her, "exam.history", whatInput{What: observation.Sugar}).Target; got != "7" {
		t.Errorf("the chart names the target %q", got)
	}
}

func TestNothingIsMeasuredWithoutItsDevice(t *testing.T) {
	s, her, pages := newScene(t), resident(grandma), caretest.PagesOf(t, Service())
	s.station.Do(intake, "exam.instrument", Birth{Device: "bp-01", Codes: []string{observation.CodeSystolic, observation.CodeDiastolic}})
	for what, want := range map[observation.What]bool{observation.Pressure: true, observation.Sugar: false} {
		if again := caretest.Show[History](s.station, her, "exam.history", whatInput{What: what}).Again; (again != "") != want {
			t.Errorf("%s: 再测一次 leads to %q", what, again)
		}
		page := caretest.Show[Instructions](s.station, her, "exam.instructions", whatInput{What: what})
		if html := pages.Show("exam/measure", page, screen.Chinese, screen.Mode{}); strings.Contains(html, "exam.start") != want {
			t.Errorf("%s: the page offers to start = %v", what, !want)
		}
	}
}

func TestTrendMarksFollowTheTarget(t *testing.T) {
	targets := func(*care.Look, care.ID, time.Time) (map[clinical.Vital]float64, error) {
		return map[clinical.Vital]float64{clinical.VitalGlucose: 7, parts.TargetFedGlucose: 10}, nil
	}
	s, her := newScene(t, parts.ControlTargets(targets)), resident(grandma)
	for i, c := range []struct {
		value protocol.Decimal
		meal  observation.Meal
		mark  string
	}{{"6.6", observation.Fasting, ""}, {"7.0", observation.Fasting, "偏高"}, {"9.9", observation.Fed, ""}, {"10", observation.Fed, "偏高"}, {"2.5", observation.Fed, "过低，危急"}} {
		s.Advance(time.Hour)
		s.station.Do(doctor, "exam.enter", Entry{Person: grandma, Technique: "own-device", Sugar: c.value, Meal: c.meal})
		point := caretest.Show[History](s.station, her, "exam.history", whatInput{What: observation.Sugar}).Trend.Series[0].Points[i]
		if got := cmp.Or(point.Mark, &screen.Mark{}).Text; got != c.mark {
			t.Errorf("%+v is marked %q", c, got)
		}
	}
}
