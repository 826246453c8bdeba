package vitalsigns

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/screen"
)

// woman registers a resident of 28.
func (s *scene) woman() care.ID {
	const id = "p-woman"
	clerk := care.Machine("clerk")
	s.station.Do(clerk, "village.settle", villager{id, care.Person{Name: "田小兰", Sex: "2", Birth: "2001-05-04"}, true})
	s.station.Do(clerk, "village.agree", wish{id, true})
	return id
}

func (s *scene) result(who, id care.ID) Result {
	return caretest.Show[Result](s.station, resident(who), "exam.result", observationInput{id})
}

func (s *scene) isOpen(id care.ID) bool {
	return there(s.station, care.TaskKind.Ref(id)) && task(s.station, id).State == "open"
}

func sugarOf(v protocol.Decimal) Reading {
	return Reading{Code: observation.CodeSugar, Value: v, Unit: "mmol/L"}
}

func TestHighPressureAsksAboutPregnancy(t *testing.T) {
	for status, alarms := range map[chart.PregnancyStatus]bool{
		chart.PregnancyYes: true, chart.PregnancyBreastfeeding: true, chart.PregnancyNo: false,
	} {
		s := newScene(t)
		her := s.woman()
		if r := s.result(her, s.took(her, pressure("120", "80", "70")...)); len(r.Questions) != 0 {
			t.Error("a normal pressure asks")
		}
		id := s.took(her, pressure("170", "105", "80")...)
		caretest.PagesOf(t, Service()).Says("exam/result", "-asks", s.result(her, id),
			[]string{"现在怀孕或者在喂奶吗？", "请马上找医生"}, []string{"Pregnant or breastfeeding"})
		if !s.isOpen(reviewTask(id)) {
			t.Error("an unanswered question reaches no doctor")
		}
		s.station.Refused("not-yours", resident(uncle), "exam.answer", Answer{Observation: id, Pregnancy: status})
		s.station.Do(resident(her), "exam.answer", Answer{Observation: id, Pregnancy: status})
		s.station.Refused("not-asked", resident(her), "exam.answer", Answer{Observation: id, Pregnancy: chart.PregnancyNo})
		for _, id := range []care.ID{id, s.took(her, pressure("132", "90", "80")...)} {
			r := s.result(her, id)
			if (r.Alarm != nil) != alarms || s.isOpen(alarmTask(id)) != alarms || s.isOpen(reviewTask(id)) || r.Questions != nil {
				t.Errorf("%s: %+v", status, r)
			}
		}
		moved := s.station.Do(doctor, "exam.move", Move{id, uncle, "看错了人"}).About.ID
		if r := s.result(uncle, moved); r.Alarm != nil || r.Questions != nil {
			t.Errorf("her status moved with the reading: %+v", r)
		}
		s.Settle()
	}
}

func TestGlucoseAsksAboutTheLastMeal(t *testing.T) {
	s := newScene(t)
	s.station.Cut()
	for _, c := range []struct {
		value         protocol.Decimal
		meal          observation.Meal
		before, after string
	}{{"10.9", observation.Fasting, "偏高", "偏高"}, {"7.2", observation.Fasting, "未评估", "偏高"}, {"7.2", observation.Fed, "未评估", "正常"}} {
		id := s.took(grandma, sugarOf(c.value))
		before := s.result(grandma, id)
		s.station.Do(resident(grandma), "exam.answer", Answer{Observation: id, Meal: c.meal})
		after := s.result(grandma, id)
		if len(before.Questions) != 1 || before.Mark.Text != c.before || after.Mark.Text != c.after || s.isOpen(reviewTask(id)) {
			t.Errorf("%+v: %s, then %s", c, before.Mark.Text, after.Mark.Text)
		}
	}
}

func TestExtremeValuesAlarm(t *testing.T) {
	s := newScene(t)
	for _, readings := range [][]Reading{
		{{Code: observation.CodeBreath, Value: "84", Unit: "/min"}}, {sugarOf("36")}, {{Code: observation.CodeSugar, Value: "9", Unit: "mg/dL"}},
		{{Code: observation.CodeSugar, Comparator: ">"}}, {{Code: observation.CodeSugar, Comparator: "<"}}, {warmthOf("24")},
		pressure("125", "205", "0"),
	} {
		for _, who := range []care.ID{baby, grandma} {
			id := s.took(who, readings...)
			if r := s.result(who, id); r.Alarm == nil || r.Alarm.Title == "" || r.Figure == "" || !s.isOpen(alarmTask(id)) ||
				observationAt(s.station, id).Quality != observation.Questionable {
				t.Errorf("%+v: %+v", readings, r)
			}
		}
	}
	for entry, want := range map[Entry]observation.Quality{
		{Breath: "84"}: observation.Questionable, {Breath: "84", Confirmed: true}: observation.OK, {SugarOffScale: "LO"}: observation.Questionable,
	} {
		entry.Person, entry.Technique = baby, "counted"
		id := s.station.Do(doctor, "exam.enter", entry).About.ID
		if o := observationAt(s.station, id); o.Quality != want || !s.isOpen(alarmTask(id)) {
			t.Errorf("typed %+v: %+v", entry, o)
		}
	}
}

func TestANormalValueHidesNothingUnassessed(t *testing.T) {
	s := newScene(t)
	for other, who := range map[Reading]care.ID{
		{Code: observation.CodePulse, Value: "140", Unit: "/min"}:      baby,
		{Code: observation.CodePulse, Text: "E3"}:                      grandma,
		{Code: observation.CodePulse, Value: "999", Unit: "/min"}:      grandma,
		{Code: observation.CodeSugar, Value: "5", Unit: "?"}:           grandma,
		{Code: "2823-3", Value: "6.9", Unit: "mmol/L"}:                 grandma,
		{Code: observation.CodeSystolic, Value: "120", Unit: "mm[Hg]"}: grandma,
	} {
		id := s.took(who, warmthOf("36.6"), other)
		if r := s.result(who, id); r.Mark.Text != notAssessed || r.Advice.Title == fine.Title {
			t.Errorf("%+v: %+v", other, r)
		}
		if list := caretest.Show[Readings](s.station, doctor, "exam.readings", nil); len(list.Reviews) != 1 {
			t.Errorf("%+v: %d readings to review", other, len(list.Reviews))
		}
		s.station.Do(doctor, "exam.attend", Attend{id, "已复测"})
	}
}

func TestAnInfantGetsNoAdultAdvice(t *testing.T) {
	s := newScene(t)
	s.Advance(60 * 24 * time.Hour)
	if r := s.result(baby, s.took(baby, warmthOf("38.4"))); r.Advice.Title != infantAdvice.Title {
		t.Errorf("%+v", r.Advice)
	}
	if r := s.result(baby, s.took(baby, warmthOf("39.3"))); r.Alarm == nil {
		t.Errorf("%+v", r)
	}
}

func TestAStoredReadingIsHeldAndCanKeepItsTime(t *testing.T) {
	s := newScene(t)
	s.start(grandma, observation.Pressure)
	m := s.message(pressure("171", "103", "70")...)
	m.DeviceTime = s.Now().Add(-17 * time.Hour)
	held := s.send(m)
	if held.Kind != KindHeld {
		t.Fatalf("became a %s", held.Kind)
	}
	s.station.Do(doctor, "exam.assign", assignForm{Reading: held.ID, Person: uncle, UseDeviceTime: true})
	if o := observationAt(s.station, held.ID); !o.ObservedAt.Equal(m.DeviceTime) {
		t.Errorf("recorded at %v", o.ObservedAt)
	}
}

func TestTheSameMessageInTheNextTurnIsHeldOnce(t *testing.T) {
	s := newScene(t)
	s.start(grandma, observation.Temperature)
	m := s.message(warmthOf("36.5"))
	m.Boot = 0
	m.Earlier = s.send(m)
	s.Advance(time.Minute)
	s.start(uncle, observation.Temperature)
	m.Received = s.Now()
	if got := s.station.Do(intake, Record, m).About; got.Kind != KindHeld {
		t.Errorf("became a %s", got.Kind)
	}
	if _, err := s.station.TryKey(intake, Record, m, ""); !errors.Is(err, ErrRepeat) {
		t.Errorf("the third copy: %v", err)
	}
}

func TestDiscardingInBulkSparesCriticalReadings(t *testing.T) {
	s := newScene(t)
	critical := s.measure(pressure("205", "125", "70")...).ID
	s.station.Do(doctor, "exam.discard", Discard{s.measure(warmthOf("36.5")).ID, "试机", true})
	if !s.isOpen(assignTask(critical)) {
		t.Error("it was discarded unseen")
	}
}

func TestPressureIsTypedIntoOneField(t *testing.T) {
	s := newScene(t)
	input, err := care.FromForm[Entry](map[string][]string{
		"person": {string(grandma)}, "technique": {"told"}, "systolic": {"１２０／80"}, "diastolic": {""}, "temperature": {"36。5"},
	})
	if err != nil {
		t.Fatal(err)
	}
	r := s.result(grandma, s.station.Do(doctor, "exam.enter", input).About.ID)
	if r.Figure != "120/80" || r.Figures[2].Figure != "36.5" {
		t.Errorf("%+v", r)
	}
}

func TestTheTrendFollowsTimeArrivalAndSeverity(t *testing.T) {
	s := newScene(t)
	s.took(grandma, pressure("130", "80", "70")...)
	s.Advance(5 * 24 * time.Hour)
	var last care.ID
	for _, systolic := range []protocol.Decimal{"185", "188", "192"} { // at one instant
		last = s.start(grandma, observation.Pressure)
		s.measure(pressure(systolic, "118", "70")...)
	}
	h := caretest.Show[History](s.station, resident(grandma), "exam.history", whatInput{What: observation.Pressure})
	if got := figuresOf(h); !slices.Equal(got, []string{"130", "185", "188", "192"}) {
		t.Errorf("order: %v", got)
	}
	if rows := h.Trend.Table(); len(rows) != 4 || rows[0].Figures[0] != "192" {
		t.Errorf("table: %+v", rows)
	}
	diastolic := h.Trend.Panels()[1]
	if len(diastolic.Bands) != 1 || diastolic.Bands[0].High != 89 {
		t.Errorf("bands: %+v", diastolic.Bands)
	}
	if dots := diastolic.Plot().Lines[0].Dots; dots[1].X != dots[3].X || dots[1].Figure != "" || dots[3].Figure != "118" {
		t.Errorf("dots: %+v", dots)
	}
	html := caretest.PagesOf(t, Service()).Show("exam/urgent", s.result(grandma, last), screen.Chinese, screen.Mode{})
	if !strings.Contains(html, `"ticket-number bad"`) || !screen.AwaitsReceipt(html) {
		t.Error("the figure is not red, or the pending receipt is not recognised")
	}
}

func TestPagesThatAdviseRestAllowForIt(t *testing.T) {
	s := newScene(t)
	for _, page := range []interface{ Frame(*screen.Chrome) }{
		Instructions{What: observation.Pressure},
		s.result(grandma, s.took(grandma, pressure("150", "95", "70")...)),
		caretest.Show[Wait](s.station, resident(grandma), Waits, sessionInput{s.start(grandma, observation.Pressure)}),
	} {
		var c screen.Chrome
		if page.Frame(&c); c.Rest < 5*time.Minute {
			t.Errorf("%T allows %v", page, c.Rest)
		}
	}
}
