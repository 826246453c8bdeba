package vitalsigns

import (
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/observation"
)

func TestDigitsAreKeptAsTheyCame(t *testing.T) {
	s := newScene(t)
	id := s.took(grandma, warmthOf("36.60"))
	v := observationAt(s.station, id).Values[0]
	if v.Value != "36.60" || v.Figure() != "36.60" || v.Raw != nil {
		t.Errorf("kept %+v", v)
	}
}

func TestForeignUnitsAreConvertedAndTheOriginalStays(t *testing.T) {
	for _, c := range []struct {
		code          string
		value         protocol.Decimal
		unit          string
		kept          protocol.Decimal
		shown, keptAs string
		originalStays bool
	}{
		{observation.CodeSystolic, "16.0", "kPa", "120.0099", "120", "mm[Hg]", true},
		{observation.CodeDiastolic, "10.7", "kPa", "80.2566", "80", "mm[Hg]", true},
		{observation.CodeBody, "97.9", "[degF]", "36.6111", "36.6", "Cel", true},
		{observation.CodeBody, "104", "°F", "40", "40.0", "Cel", true},
		{observation.CodeSugar, "100", "mg/dL", "5.5507", "5.6", "mmol/L", true},
		{"29463-7", "150", "[lb_av]", "68.0389", "68.0", "kg", true},
		{observation.CodeSystolic, "120", "mmHg", "120", "120", "mm[Hg]", true},
		{observation.CodePulse, "74", "{beat}/min", "74", "74", "/min", true},
		{observation.CodePulse, "74", "/min", "74", "74", "/min", false},
	} {
		v := valueOf(Reading{Code: c.code, Value: c.value, Unit: c.unit})
		if v.Value != c.kept || v.Unit != c.keptAs || v.Figure() != c.shown || v.Quality != observation.OK {
			t.Errorf("%s %s %s: kept %s %s, shown %s, %s", c.code, c.value, c.unit, v.Value, v.Unit, v.Figure(), v.Quality)
		}
		if stays := v.Raw != nil && v.Raw.Value == c.value && v.Raw.Unit == c.unit; stays != c.originalStays {
			t.Errorf("%s %s %s: original %+v", c.code, c.value, c.unit, v.Raw)
		}
	}
}

func TestWhatIsNotUnderstoodIsKeptAndIsNoVital(t *testing.T) {
	for _, r := range []Reading{
		{Code: "61006-3", Value: "2.1", Unit: "%"},
		{Code: observation.CodeBody, Value: "310", Unit: "K"},
		{Code: observation.CodePulse, Value: "74"},
	} {
		v := valueOf(r)
		if v.Quality != observation.Questionable || v.Value != "" || v.Raw == nil || v.Raw.Value != r.Value || v.Kept() {
			t.Errorf("%+v became %+v", r, v)
		}
	}
	for _, n := range []protocol.Decimal{"1e9", "1e999999999", "12345678901", "1.12345678"} {
		if v := valueOf(Reading{Code: observation.CodePulse, Value: n, Unit: "/min"}); v.Quality != observation.Invalid || v.Value != "" {
			t.Errorf("%s became %+v", n, v)
		}
	}
}

func TestImpossibleValuesAreKeptAndLeftOut(t *testing.T) {
	for code, edges := range map[string][2]protocol.Decimal{
		observation.CodeSystolic: {"40", "300"}, observation.CodeDiastolic: {"20", "220"}, observation.CodePulse: {"20", "300"},
		observation.CodeBreath: {"3", "80"}, observation.CodeBody: {"25", "45"}, observation.CodeOxygen: {"35", "100"},
	} {
		unit := observation.Measures[code].Unit
		for _, in := range edges {
			if v := valueOf(Reading{Code: code, Value: in, Unit: unit}); v.Quality != observation.OK {
				t.Errorf("%s %s is possible but %s", code, in, v.Quality)
			}
		}
		outer := extremes[vitalOf(code)]
		for _, out := range []protocol.Decimal{below(protocol.Decimal(outer[0])), protocol.Decimal(outer[1] + ".1")} {
			if v := valueOf(Reading{Code: code, Value: out, Unit: unit}); v.Quality != observation.Invalid || v.Value != out {
				t.Errorf("%s %s is impossible but became %+v", code, out, v)
			}
		}
	}
	s := newScene(t)
	s.took(grandma, pressure("130", "80", "70")...)
	s.took(grandma, pressure("430", "80", "70")...)
	s.took(grandma, pressure("140", "90", "70")...)
	page := caretest.Show[History](s.station, resident(grandma), "exam.history", whatInput{What: observation.Pressure})
	if page.Average != "135/83" {
		t.Errorf("average %s", page.Average)
	}
	if got := figuresOf(page); !slices.Equal(got, []string{"130", "140"}) {
		t.Errorf("drawn: %v", got)
	}
	rows := caretest.Show[PersonPage](s.station, doctor, "exam.person", personInput{Person: grandma}).Rows
	if len(rows) != 3 {
		t.Errorf("the doctor sees %d readings", len(rows))
	}
}

func TestDoubtfulValuesAreDrawnButNotAveraged(t *testing.T) {
	s := newScene(t)
	first := s.took(grandma, pressure("130", "80", "70")...)
	s.took(grandma, pressure("139", "132", "70")...)
	page := caretest.Show[History](s.station, resident(grandma), "exam.history", whatInput{What: observation.Pressure})
	if page.Average != "130/80" || page.Over != 1 || !slices.Equal(figuresOf(page), []string{"130", "139"}) || page.Trend.Series[0].Points[1].Mark == nil {
		t.Errorf("%+v", page)
	}
	s.took(grandma, pressure("128", "80", "70")...)
	if r := caretest.Show[Result](s.station, resident(grandma), "exam.result", observationInput{first}); len(r.Trends) != 0 {
		t.Errorf("the first reading is shown with later ones: %+v", r.Trends)
	}
}

func below(d protocol.Decimal) protocol.Decimal {
	x, _ := observation.Read(d)
	return decimal((x - observation.Whole/10).Rational(), 1)
}

func figuresOf(h History) []string {
	var out []string
	for _, p := range h.Trend.Series[0].Points {
		out = append(out, p.Figure())
	}
	return out
}

func TestValuesAreHeldAgainstEachOther(t *testing.T) {
	judge := func(readings ...Reading) (out []observation.Quality) {
		var values []observation.Value
		for _, r := range readings {
			values = append(values, valueOf(r))
		}
		cross(values)
		for _, v := range values {
			out = append(out, v.Quality)
		}
		return out
	}
	mean := Reading{Code: observation.CodeMean, Value: "75", Unit: "mm[Hg]"}
	for name, c := range map[string]struct {
		got, want []observation.Quality
	}{
		"as it should be":   {judge(pressure("120", "80", "70")...), []observation.Quality{observation.OK, observation.OK, observation.OK}},
		"ten apart":         {judge(pressure("90", "80", "70")...), []observation.Quality{observation.OK, observation.OK, observation.OK}},
		"less than ten":     {judge(pressure("89", "80", "70")...), []observation.Quality{observation.Questionable, observation.Questionable, observation.OK}},
		"equal":             {judge(pressure("80", "80", "70")...), []observation.Quality{observation.Invalid, observation.Invalid, observation.OK}},
		"turned round":      {judge(pressure("80", "120", "70")...), []observation.Quality{observation.Invalid, observation.Invalid, observation.OK}},
		"mean below":        {judge(append(pressure("120", "80", "70")[:2:2], mean)...), []observation.Quality{observation.OK, observation.OK, observation.Questionable}},
		"two pulses differ": {judge(append(pressure("120", "80", "70"), Reading{Code: observation.CodePulse, Value: "101", Unit: "/min"})...), []observation.Quality{observation.OK, observation.OK, observation.Questionable, observation.Questionable}},
		"two pulses agree":  {judge(append(pressure("120", "80", "70"), Reading{Code: observation.CodePulse, Value: "100", Unit: "/min"})...), []observation.Quality{observation.OK, observation.OK, observation.OK, observation.OK}},
	} {
		if !slices.Equal(c.got, c.want) {
			t.Errorf("%s: %v, want %v", name, c.got, c.want)
		}
	}
}

func TestRedFlagsAtTheirEdges(t *testing.T) {
	at := time.Date(2030, 1, 7, 9, 0, 0, 0, care.Zone)
	old := &care.Person{Birth: "1958-03-02"}
	kid := &care.Person{Birth: "2024-01-07"}
	teen := &care.Person{Birth: "2016-01-07"} // fourteen today
	infant := &care.Person{Birth: "2029-11-05"}
	for _, c := range []struct {
		who   *care.Person
		code  string
		value protocol.Decimal
		flag  observation.Flag
		alarm string
	}{
		{old, observation.CodeSystolic, "179", observation.High, ""}, {old, observation.CodeSystolic, "180", observation.VeryHigh, "RF13"},
		{old, observation.CodeDiastolic, "109", observation.High, ""}, {old, observation.CodeDiastolic, "110", observation.VeryHigh, "RF13"},
		{old, observation.CodeSystolic, "90", observation.Normal, ""}, {old, observation.CodeSystolic, "89", observation.VeryLow, "RF15"},
		{old, observation.CodeSystolic, "139", observation.Normal, ""}, {old, observation.CodeSystolic, "139.9", observation.Normal, ""}, {old, observation.CodeSystolic, "140", observation.High, ""},
		{old, observation.CodeDiastolic, "59", observation.Low, ""}, {old, observation.CodeDiastolic, "90", observation.High, ""},
		{old, observation.CodePulse, "50", observation.Low, ""}, {old, observation.CodePulse, "49", observation.VeryLow, "RF15"},
		{old, observation.CodePulse, "120", observation.High, ""}, {old, observation.CodePulse, "121", observation.VeryHigh, "RF15"},
		{old, observation.CodeBreath, "10", observation.Low, ""}, {old, observation.CodeBreath, "9", observation.VeryLow, "RF15"},
		{old, observation.CodeBreath, "30", observation.High, ""}, {old, observation.CodeBreath, "31", observation.VeryHigh, "RF15"},
		{old, observation.CodeBody, "37.2", observation.Normal, ""}, {old, observation.CodeBody, "37.3", observation.High, ""},
		{old, observation.CodeBody, "39.4", observation.High, ""}, {old, observation.CodeBody, "39.5", observation.VeryHigh, "RF15"},
		{old, observation.CodeBody, "35", observation.Low, ""}, {old, observation.CodeBody, "34.9", observation.VeryLow, "RF15"}, {old, "8333-7", "39.5", observation.VeryHigh, "RF15"},
		{old, observation.CodeOxygen, "90", observation.Low, ""}, {old, observation.CodeOxygen, "89", observation.VeryLow, "RF03"}, {old, observation.CodeOxygen, "95", observation.Normal, ""},
		{old, observation.CodeSugar, "3.9", observation.VeryLow, "RF14"}, {old, observation.CodeSugar, "4.0", observation.Normal, ""}, {old, observation.CodeSugar, "16.7", observation.VeryHigh, "RF14"}, {old, observation.CodeSugar, "16.6", observation.High, ""},
		{kid, observation.CodeSystolic, "85", "", ""}, {kid, observation.CodePulse, "130", "", ""}, {kid, observation.CodePulse, "181", observation.VeryHigh, "RF15"}, {kid, observation.CodePulse, "59", observation.VeryLow, "RF15"},
		{kid, observation.CodeBreath, "28", "", ""}, {kid, observation.CodeBreath, "61", observation.VeryHigh, "RF15"}, {kid, observation.CodeOxygen, "91", observation.VeryLow, "RF03"}, {kid, observation.CodeOxygen, "92", observation.Low, ""},
		{teen, observation.CodePulse, "121", observation.VeryHigh, "RF15"},
		{infant, observation.CodeBody, "37.9", observation.High, ""}, {infant, observation.CodeBody, "38.0", observation.VeryHigh, "RF09"}, {kid, observation.CodeBody, "38.0", observation.High, ""},
		{nil, observation.CodeSystolic, "180", observation.VeryHigh, "RF13"}, {&care.Person{}, observation.CodePulse, "49", observation.VeryLow, "RF15"},
		{old, "29463-7", "61.5", "", ""},
	} {
		o := observation.Observation{ObservedAt: at, Values: []observation.Value{valueOf(Reading{Code: c.code, Value: c.value, Unit: observation.Measures[c.code].Unit})}}
		assessObservation(&o, c.who)
		alarm := ""
		if len(o.Alarms) > 0 {
			alarm = o.Alarms[0]
		}
		if o.Flag != c.flag || alarm != c.alarm {
			t.Errorf("%s %s for %v: %q %q, want %q %q", c.code, c.value, c.who, o.Flag, alarm, c.flag, c.alarm)
		}
	}
}

func TestAnAlarmingValueIsNeverDropped(t *testing.T) {
	s := newScene(t)
	id := s.took(grandma, pressure("186", "180", "44")...) // hardly believable, and maybe true
	o := observationAt(s.station, id)
	if !o.Flag.Alarming() || o.Values[0].Quality != observation.Questionable || !slices.Equal(o.Alarms, []string{"RF13", "RF15"}) {
		t.Errorf("%+v", o)
	}
	r := caretest.Show[Result](s.station, resident(grandma), "exam.urgent", observationInput{id})
	if r.Alarm == nil || r.Alarm.Title != urgent["RF13"].Title || r.Alarm.Call.Label != "呼叫村医" {
		t.Errorf("the page says %+v", r.Alarm)
	}
	if got := task(s.station, alarmTask(id)); got.State != "open" || got.Person != grandma || got.For != care.Doctor {
		t.Errorf("task %+v", got)
	}
}

func TestADemonstrationIsNobodysReading(t *testing.T) {
	s := newScene(t)
	id := s.took(grandma, Reading{Code: observation.CodePulse, Value: "200", Unit: "/min", Quality: observation.Demo})
	o := observationAt(s.station, id)
	if o.Flag != "" || o.Quality != observation.Demo || there(s.station, care.TaskKind.Ref(alarmTask(id))) {
		t.Errorf("%+v", o)
	}
	if page := caretest.Show[History](s.station, resident(grandma), "exam.history", whatInput{What: observation.Pulse}); page.Trend != nil || page.Average != "" {
		t.Errorf("drawn: %+v", page)
	}
}

func TestAnInstrumentThatMeasuredNothingSaysSo(t *testing.T) {
	s := newScene(t)
	id := s.took(grandma, Reading{Code: observation.CodeSystolic, Absent: "sensor-off"}, Reading{Code: observation.CodeDiastolic})
	r := caretest.Show[Result](s.station, resident(grandma), "exam.result", observationInput{id})
	if r.Name != "" || r.Advice.Title != failed.Title || r.Figures[0].Figure != "—" {
		t.Errorf("the page says %+v", r)
	}
	if v := observationAt(s.station, id).Values; v[0].Absent != "sensor-off" || v[1].Absent != "not-measured" {
		t.Errorf("kept %+v", v)
	}
}

func TestWhenAReadingWasTaken(t *testing.T) {
	now := time.Date(2030, 1, 7, 10, 30, 0, 0, care.Zone)
	ms := func(d time.Duration) *int64 { v := d.Milliseconds(); return &v }
	for name, c := range map[string]struct {
		device time.Time
		offset *int64
		clock  protocol.ClockState
		at     time.Time
		rule   observation.TimeRule
	}{
		"no clock":                           {time.Time{}, nil, protocol.ClockState{}, now, observation.TimeReceived},
		"agrees":                             {now.Add(-time.Minute), nil, protocol.ClockState{}, now.Add(-time.Minute), observation.TimeOfDevice},
		"two minutes off":                    {now.Add(-2 * time.Minute), nil, protocol.ClockState{}, now.Add(-2 * time.Minute), observation.TimeOfDevice},
		"more":                               {now.Add(-2*time.Minute - time.Second), nil, protocol.ClockState{}, now, observation.TimeReceived},
		"a little ahead":                     {now.Add(time.Minute), nil, protocol.ClockState{}, now, observation.TimeOfDevice},
		"known to be slow":                   {now.Add(-109 * time.Second), ms(109 * time.Second), protocol.ClockState{}, now, observation.TimeCorrected},
		"kept for an hour, known to be slow": {now.Add(-62 * time.Minute), ms(2 * time.Minute), protocol.ClockState{}, now.Add(-time.Hour), observation.TimeCorrected},
		"mended into the future":             {now, ms(time.Hour), protocol.ClockState{}, now, observation.TimeOfDevice},
		"kept for too long":                  {now.Add(-31 * 24 * time.Hour), ms(0), protocol.ClockState{}, now, observation.TimeUnsure},
		"mended to tomorrow":                 {now.Add(time.Hour), ms(23 * time.Hour), protocol.ClockState{}, now, observation.TimeUnsure},
		"the station's own is in doubt":      {now.Add(-time.Minute), ms(0), protocol.ClockState{Suspect: true}, now, observation.TimeReceived},
	} {
		at, rule, _ := observedAt(c.device, now, c.offset, c.clock)
		if !at.Equal(c.at) || rule != c.rule {
			t.Errorf("%s: %v by %s, want %v by %s", name, at, rule, c.at, c.rule)
		}
	}
}
