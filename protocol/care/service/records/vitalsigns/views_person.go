package vitalsigns

import (
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/screen"
)

// PersonPage is what a person had measured, for those who care for them.
type PersonPage struct {
	Person care.ID
	Name   string
	Trends []screen.Trend
	Means  []Figure
	Rows   []Row
	Older  string // path of the next ones, or ""
	Enter  string
}

// personRows is how many of a person's readings stand on one page.
const personRows = 20

type personInput struct {
	Person care.ID   `json:"person"`
	Before time.Time `json:"before,omitzero"`
	After  string    `json:"after,omitempty"`
}

func (in personInput) Subject() care.ID { return in.Person }

func personPage() care.View {
	return care.Show(care.View{
		Name: "exam.person", Roles: care.Clinicians, Purpose: care.ForCare, Personal: true, Consent: care.ConsentHealth,
	}, func(l *care.Look, in personInput) (PersonPage, error) {
		out := PersonPage{Person: in.Person, Enter: "/exam/enter/" + string(in.Person)}
		p, err := personOf(l, in.Person)
		if err != nil {
			return out, err
		}
		if p != nil {
			out.Name = p.Name
		}
		q := observation.ObservationsByPerson.For(in.Person).Before(in.Before).NewestFirst()
		found, next, err := pageOf(l, q, personRows, in.After)
		if err != nil {
			return out, err
		}
		more := next != ""
		if more {
			out.Older = "/exam/person/" + string(in.Person) + "?after=" + next
		}
		if out.Rows, err = rows(l, newestFirst(found)); err != nil {
			return out, err
		}
		for _, w := range Whats() {
			list := seriesOf(found, w)
			if !in.Before.IsZero() || in.After != "" || more && !enough(list, w) { // there are others
				if list, err = series(l, in.Person, w, time.Time{}); err != nil {
					return out, err
				}
			}
			if len(list) > 1 {
				out.Trends = append(out.Trends, trendOf(w, list))
			}
			if figure, n := average(w, list); n > 1 {
				out.Means = append(out.Means, Figure{Name: w.Name(), Figure: figure, Unit: observation.Measures[w.Codes()[0]].Shown})
			}
		}
		for _, w := range []observation.What{observation.Pressure, observation.Sugar} {
			_, trends, err := homeSeries(l, in.Person, w)
			if err != nil {
				return out, err
			}
			out.Trends = append(out.Trends, trends...)
		}
		return out, nil
	})
}

// EnterPage is the form for values typed in by hand.
type EnterPage struct {
	Person    care.ID
	Name      string
	Fields    []screen.Field
	Technique screen.Field
	At        screen.Field
	Confirm   screen.Choices
	Nurse     bool // returns to the waiting list
	Held      bool // the name is contested, so the reading will be held
}

func enterPage() care.View {
	return care.Show(care.View{
		Name: "exam.entering", Roles: care.Roles(care.Clinicians, care.Nurse),
		Purpose: care.ForCare, Personal: true, Consent: care.ConsentHealth,
	}, func(l *care.Look, in personInput) (EnterPage, error) {
		if err := known(l, in.Person); err != nil {
			return EnterPage{}, err
		}
		p, err := personOf(l, in.Person)
		if err != nil {
			return EnterPage{}, err
		}
		l.Saw(in.Person, 1)
		field := func(name, code string) screen.Field {
			f := numberField(name, code)
			f.Optional = true
			return f
		}
		technique := screen.Field{Name: "technique", Label: "测量方式", Type: "select"}
		for _, t := range Techniques {
			technique.Options = append(technique.Options, screen.Option{Value: t.Code, Label: t.Label})
		}
		out := EnterPage{
			Person: in.Person, Name: p.Name, Technique: technique, Nurse: l.Actor.Role == care.Nurse,
			Fields: []screen.Field{
				field("systolic", observation.CodeSystolic), field("diastolic", observation.CodeDiastolic), field("pulse", observation.CodePulse), field("breath", observation.CodeBreath),
				field("temperature", "8328-7"), field("oxygen", observation.CodeOxygen), field("weight", loincBodyWeight), field("sugar", observation.CodeSugar),
			},
			At: screen.Field{Name: "at", Label: "测量时间", Hint: "不填就是现在", Type: "datetime-local", Optional: true},
			Confirm: screen.Choices{Name: "confirmed", Legend: "极端数值", Many: true, Options: []screen.Option{
				{Value: "true", Label: "已复测，数值属实", Note: "不勾选也会报警，但标为存疑"},
			}},
		}
		contested, err := care.ContestedName(l, in.Person)
		if err != nil {
			return out, err
		}
		if contested != "" {
			out.Name, out.Held = contested, true
		}
		out.Fields[0].Hint = "也可以一起填，例如 120/80"
		out.Fields = append(out.Fields,
			optionalSelect("sugarOffScale", "血糖仪超出量程", offScaleOptions),
			optionalSelect("meal", "测血糖时是否空腹", mealOptions))
		if p.MayBePregnant(l.Now()) {
			f := optionalSelect("pregnancy", "妊娠或哺乳情况", pregnancyOptions)
			f.Hint = "不选就按档案里的记录"
			out.Fields = append(out.Fields, f)
		}
		return out, nil
	})
}

var offScaleOptions = []screen.Option{{Value: "HI", Label: "HI"}, {Value: "LO", Label: "LO"}}

func numberField(name, code string) screen.Field {
	m := observation.Measures[code]
	return screen.Field{Name: name, Label: m.Name, Unit: m.Shown, Type: "number", Width: 8, MaxLength: 12}
}

func optionalSelect(name, label string, options []screen.Option) screen.Field {
	options = append([]screen.Option{{Label: "—"}}, options...)
	return screen.Field{Name: name, Label: label, Type: "select", Optional: true, Options: options}
}
