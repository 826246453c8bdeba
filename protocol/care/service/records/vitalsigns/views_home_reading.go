package vitalsigns

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/screen"
)

var homeTitles = map[observation.What]string{observation.Pressure: "自测血压", observation.Sugar: "自测血糖"}

// homePage is the form for a home reading with the latest ones, or one result.
type homePage struct {
	Person  care.ID
	What    observation.What
	Fields  []screen.Field
	Most    int
	Trends  []screen.Trend
	Results []Result // newest first
}

// PageTitle says that it is self-reported.
func (p homePage) PageTitle() string { return homeTitles[p.What] }

func homeView(name protocol.ActionName) care.View {
	return care.View{Name: name, Roles: care.Roles(care.Resident), Purpose: care.ForCare, Errand: care.ErrandConsult, Personal: true}
}

func homeForm(l *care.Look, in whatInput) (homePage, error) {
	out := homePage{Person: care.Self(l.Actor), What: in.What, Most: homeQuota.Most}
	if homeTitles[in.What] == "" {
		return out, protocol.Refuse("no-such-measure", "没有这个测量项目").Offer("/exam/mine")
	}
	p, err := care.ReadOrNone(l, care.ResidentKind, out.Person)
	if err != nil {
		return out, err
	}
	out.Fields = []screen.Field{numberField("systolic", observation.CodeSystolic), numberField("diastolic", observation.CodeDiastolic)}
	if in.What == observation.Sugar {
		out.Fields = []screen.Field{
			numberField("sugar", observation.CodeSugar),
			optionalSelect("meal", "测血糖时是否空腹", mealOptions),
			optionalSelect("sugarOffScale", "仪器没出数字，只显示", offScaleOptions),
		}
	}
	if p.MayBePregnant(l.Now()) {
		out.Fields = append(out.Fields, optionalSelect("pregnancy", "现在怀孕或者在喂奶吗？", pregnancyOptions))
	}
	for i := range out.Fields {
		out.Fields[i].Optional = out.Fields[i].Name == "sugarOffScale"
	}
	readings, trends, err := homeSeries(l, out.Person, in.What)
	for _, r := range slices.Backward(readings) {
		out.Results = append(out.Results, result(r.ID, &r.Obs, protocol.SavedHere))
	}
	out.Trends = trends
	l.Saw(out.Person, len(readings))
	return out, err
}

// homeSeries gives the latest home readings and, if there are any, their trend, which is apart from the measured one.
func homeSeries(l *care.Look, person care.ID, w observation.What) ([]past, []screen.Trend, error) {
	readings, err := seriesIn(l, homesByCode, person, w, time.Time{})
	if err != nil {
		return nil, nil, err
	}
	t, err := trendFor(l, w, readings)
	if len(t.Series) == 0 {
		return readings, nil, err
	}
	t.ID, t.Title = t.ID+"-home", homeTitles[w]
	return readings, []screen.Trend{t}, err
}

// latestAtHome gives the last self-reported pressure and glucose. Each leads to its trend.
func latestAtHome(l *care.Look, person care.ID) (out []Latest, err error) {
	for _, w := range []observation.What{observation.Pressure, observation.Sugar} {
		readings, err := seriesIn(l, homesByCode, person, w, time.Time{})
		if err != nil {
			return nil, err
		}
		line, ok := latest(w, readings)
		if !ok {
			continue
		}
		judged, err := byTarget(l, w, readings)
		if err != nil {
			return nil, err
		}
		line.Name, line.Href, line.Mark = homeTitles[w], "/exam/home/"+string(w), cmp.Or(judged.Mark, line.Mark)
		out = append(out, line)
	}
	return out, nil
}

func homeResult(l *care.Look, in observationInput) (homePage, error) {
	o, _, err := findRef(l, homeKind.Ref(in.Observation))
	if err != nil {
		return homePage{}, err
	}
	if err := l.Own(o.Person); err != nil {
		return homePage{}, err
	}
	l.Saw(o.Person, 1)
	r, err := interpret(l, in.Observation, &o, protocol.SavedHere)
	r.Questions = nil // the form asks them
	return homePage{What: r.What, Results: []Result{r}}, err
}

// homeTimeline keeps a withdrawn critical value, since it explains an alarm.
var homeTimeline = chart.Timeline(chart.TimelineSource{Label: selfReported, Icon: "heart-pulse", Kind: kindHome},
	func(_ protocol.Reader, id care.ID, o *observation.Observation) (chart.Item, error) {
		if !o.Counts() && !o.Flag.Alarming() {
			return chart.Item{}, nil
		}
		r := result(id, o, protocol.SavedHere)
		if r.Withdrawn {
			r.Mark = screen.Mark{Kind: screen.Info, Text: "已撤回"}
		}
		return chart.Item{
			At: r.At, Title: homeTitles[r.What], Terms: []string{r.Figure, r.Unit}, Detail: r.Meal,
			Path: "/exam/person/" + string(o.Person),
		}.Marked(r.Mark), nil
	})
