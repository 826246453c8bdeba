package vitalsigns

import (
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/screen"
)

// Result is one observation as people see it.
type Result struct {
	ID        care.ID
	What      observation.What // of the finding that matters most
	Name      string           // zh-CN: 血压
	Figure    string           // 128/82
	Unit      string
	Verdict   string // zh-CN, ends the sentence "您的血压是 128/82，…"; empty when nothing was measured
	Mark      screen.Mark
	Figures   []Figure
	At        time.Time
	Device    string
	Receipt   screen.Receipt
	Advice    Advice
	Alarm     *Alarm // not nil: this comes before everything else
	Trends    []screen.Trend
	Again     string // path of another try
	Withdrawn bool
	Questions []Question
	Path      string // of this result, where an answer leads

	Target      string // 140/90: what the patient should stay below, if the verdict is by that
	AboveTarget bool
	Others      []Figure // measured with the one in the sentence
	Meal        string   // zh-CN, of a glucose
	Printable   bool
}

// Figure is one quantity of a Result.
type Figure struct {
	Name, Figure, Unit string
	Low, High          string       // what is usual; empty when nothing is
	Mark               *screen.Mark // nil when there is nothing to say
}

// Alarm is what to do now.
type Alarm struct {
	Advice
	Call      screen.Button // rings the village doctor, for a page whose frame has no such button
	ChestPain screen.Button
}

// verdicts end the sentence of a result.
var verdicts = map[observation.Flag]string{
	observation.Normal: "在正常范围", observation.Low: "比正常低", observation.High: "比正常高", observation.VeryLow: "太低了", observation.VeryHigh: "太高了", "": "请给村医看一下",
}

const notAssessed = "未评估"

func mark(v *observation.Value) *screen.Mark {
	switch {
	case v.Quality == observation.Demo:
		return &screen.Mark{Kind: screen.Info, Text: "演示数据"}
	case v.Quality == observation.Invalid:
		return &screen.Mark{Kind: screen.Warn, Text: "无效"}
	case v.Flag.Alarming():
		return &screen.Mark{Kind: screen.Bad, Text: alarmWord(v.Flag)}
	case v.Quality == observation.Questionable:
		return &screen.Mark{Kind: screen.Warn, Text: "存疑"}
	case v.Flag == observation.Low:
		return &screen.Mark{Kind: screen.Warn, Text: "偏低"}
	case v.Flag == observation.High:
		return &screen.Mark{Kind: screen.Warn, Text: "偏高"}
	case v.Flag == observation.Normal:
		return &screen.Mark{Kind: screen.Good, Text: "正常"}
	case isUnassessed(*v):
		return &screen.Mark{Kind: screen.Info, Text: notAssessed}
	}
	return nil
}

func alarmWord(f observation.Flag) string {
	if f == observation.VeryLow {
		return "过低，危急"
	}
	return "过高，危急"
}

// figures lists the values in the order of the menu.
func figures(o *observation.Observation) []Figure {
	var out []Figure
	for i := range o.Values {
		v := &o.Values[i]
		f := Figure{Name: v.Name(), Figure: v.Figure(), Unit: v.Shown(), Mark: mark(v)}
		if v.Range != nil {
			f.Low, f.High = string(v.Range.Low), string(v.Range.High)
		}
		if f.Figure == "" {
			f.Figure = "—"
		}
		out = append(out, f)
	}
	return out
}

// brief is figures for one line: a blood pressure is one figure.
func brief(o *observation.Observation) []Figure {
	all := figures(o)
	figure, unit := figureOf(o, observation.Pressure)
	if !strings.Contains(figure, "/") {
		return all
	}
	out := []Figure{{Name: observation.Pressure.Name(), Figure: figure, Unit: unit}}
	for i := range o.Values {
		if code := o.Values[i].Code; code != observation.CodeSystolic && code != observation.CodeDiastolic {
			out = append(out, all[i])
		}
	}
	return out
}

// leading picks what the sentence is about: the worst finding, and among equals
// the first of the menu. ok is false when nothing can be believed.
func leading(o *observation.Observation) (w observation.What, flag observation.Flag, quality observation.Quality, ok bool) {
	for _, one := range Whats() {
		f, q, found := summaryOf(o, one)
		if found && (!ok || !one.RecordedOnly() && f.Severity() > flag.Severity()) {
			w, flag, quality, ok = one, f, q, true
		}
	}
	if flag == observation.Normal && isIncomplete(o) {
		flag = ""
	}
	return w, flag, quality, ok
}

// summaryOf is the worst flag and quality among a thing's usable values. A questionable value is never normal.
func summaryOf(o *observation.Observation, w observation.What) (flag observation.Flag, quality observation.Quality, found bool) {
	quality = observation.OK
	for i := range o.Values {
		v := &o.Values[i]
		if observation.Measures[v.Code].What != w || v.Code == observation.CodeMean || !v.Kept() {
			continue
		}
		if !found || v.Flag.Severity() > flag.Severity() {
			flag, found = v.Flag, true
		}
		if v.Quality.Rank() > quality.Rank() {
			quality = v.Quality
		}
	}
	if flag == observation.Normal && (quality != observation.OK || w == observation.Pressure && isHalfPressure(o)) {
		flag = ""
	}
	return flag, quality, found
}

// figureOf is a thing's value in one text: 128/82.
func figureOf(o *observation.Observation, w observation.What) (figure, unit string) {
	for _, code := range w.Codes() {
		v := o.Value(code)
		if v == nil || !v.Kept() {
			continue
		}
		if figure != "" {
			figure += "/"
		}
		figure += v.Figure()
		unit = v.Shown()
	}
	return figure, unit
}

// result tells an observation. level is the receipt of the head that it is in.
func result(id care.ID, o *observation.Observation, level protocol.Level) Result {
	r := Result{
		ID: id, Path: "/exam/result/" + string(id), At: o.ObservedAt, Device: string(o.Device), Figures: figures(o),
		Receipt: screen.Receipt{Level: screen.Level(level) + 1}, Again: "/exam", Withdrawn: !o.Counts(),
	}
	w, flag, quality, ok := leading(o)
	if !ok {
		r.Advice, r.Mark = failed, screen.Mark{Kind: screen.Warn, Text: "没有测准"}
		return r
	}
	r.What, r.Name, r.Verdict = w, w.Name(), verdicts[flag]
	r.Figure, r.Unit = figureOf(o, w)
	for i, v := range o.Values {
		if observation.Measures[v.Code].What != w {
			r.Others = append(r.Others, r.Figures[i])
		}
	}
	if w == observation.Sugar {
		r.Meal = labelOf(mealOptions, o.Meal)
	}
	r.Again = "/exam/measure/" + string(w)
	r.Advice = adviceFor(o, w, flag, quality)
	r.Mark = markOf(w, flag, quality)
	if flag == "" && r.Advice.Title == noted.Title {
		r.Verdict = "记下来了"
	}
	if flag.Alarming() && o.Counts() {
		r.Alarm = alarm(id, o)
	}
	return r
}

// judged reports whether the advice is the machine's opinion of a person, and not how to measure again.
func (r *Result) judged(o *observation.Observation) bool {
	_, flag, quality, ok := leading(o)
	return ok && quality != observation.Questionable && (flag == observation.High || flag == observation.Low || flag == observation.Normal)
}

// overallMark sums an observation up for a list.
func overallMark(o *observation.Observation) screen.Mark {
	w, flag, quality, ok := leading(o)
	if !ok {
		quality = o.Quality
	}
	return markOf(w, flag, quality)
}

func markOf(w observation.What, flag observation.Flag, quality observation.Quality) screen.Mark {
	if m := mark(&observation.Value{Flag: flag, Quality: quality}); m != nil {
		return *m
	}
	if !w.RecordedOnly() {
		return screen.Mark{Kind: screen.Info, Text: notAssessed}
	}
	return screen.Mark{Kind: screen.Info, Text: "已记录"}
}

func adviceFor(o *observation.Observation, w observation.What, flag observation.Flag, quality observation.Quality) Advice {
	switch {
	case flag.Alarming():
		return urgent[ruleOf(o)]
	case quality == observation.Questionable:
		return doubtful
	case flag == observation.High:
		return high[w]
	case flag == observation.Low:
		return low[w]
	case flag == observation.Normal:
		return fine
	case w.RecordedOnly():
		return noted
	}
	return unassessedAdvice
}

// ruleOf picks the alarm to speak of: a known danger before the general one.
func ruleOf(o *observation.Observation) string {
	for _, rule := range o.Alarms {
		if rule != "RF15" {
			return rule
		}
	}
	return "RF15"
}

func alarm(id care.ID, o *observation.Observation) *Alarm {
	return &Alarm{
		Advice:    urgent[ruleOf(o)],
		ChestPain: chestPainButton(id),
		Call: screen.Button{
			Label: "呼叫村医", Icon: "bell-ring", Look: screen.Danger, Action: screen.CallPath,
			Fields: []screen.Hidden{{Name: screen.FieldBack, Value: "/exam/urgent/" + string(id)}},
		},
	}
}
