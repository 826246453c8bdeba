package vitalsigns

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/clinical"
)

var fastingStates = map[observation.Meal]clinical.Tristate{observation.Fasting: clinical.Yes, observation.Fed: clinical.No}

var (
	mealOptions = []screen.Option{
		{Value: string(observation.Fasting), Label: "空腹，8 小时没吃东西"},
		{Value: string(observation.Fed), Label: "8 小时内吃过东西"},
	}
	pregnancyOptions = []screen.Option{
		{Value: string(chart.PregnancyYes), Label: "正怀着孕"},
		{Value: string(chart.PregnancyBreastfeeding), Label: "正在喂奶"},
		{Value: string(chart.PregnancyNo), Label: "没怀孕，也没喂奶"},
	}
)

// labelOf returns the label of an option, or "" if there is none with that value.
func labelOf[T ~string](options []screen.Option, value T) string {
	for _, o := range options {
		if o.Value == string(value) {
			return o.Label
		}
	}
	return ""
}

// answerWindow is how long after a reading arrived its questions are asked.
const answerWindow = 24 * time.Hour

// Question asks for a fact on which the assessment of a reading depends.
type Question struct {
	Text, Why string // zh-CN
	Field     string // of exam.answer
	Options   []screen.Option
}

// needsPregnancy reports whether pregnancy is possible, unknown, and would make the blood pressure critical.
func needsPregnancy(o *observation.Observation, p *care.Person) bool {
	if p == nil || o.Pregnancy != chart.PregnancyUnknown || !p.MayBePregnant(o.ObservedAt) {
		return false
	}
	return slices.ContainsFunc(o.Values, func(v observation.Value) bool {
		return assessValue(&v, clinical.Patient{Pregnant: clinical.Yes}) == rulePregnancy
	})
}

// needsMeal reports whether a glucose is above the fasting range and the last meal is unknown.
func needsMeal(o *observation.Observation) bool {
	v := valueFor(o, observation.Sugar.Codes())
	return o.Meal == "" && v != nil && (v.Flag == "" || v.Flag == observation.High)
}

func questionsOf(o *observation.Observation, p *care.Person, now time.Time) (out []Question) {
	if !o.Counts() || now.Sub(o.Received) > answerWindow {
		return nil
	}
	if needsPregnancy(o, p) {
		out = append(out, Question{"现在怀孕或者在喂奶吗？", "怀孕或喂奶时，这样的血压要马上看医生。", "pregnancy", pregnancyOptions})
	}
	if needsMeal(o) {
		out = append(out, Question{"上一顿饭是什么时候吃的？", "空腹和饭后，血糖的标准不一样。", "meal", mealOptions})
	}
	return out
}

// notePregnancy copies the person's status into an observation whose limits can depend on it.
func notePregnancy(r protocol.Reader, o *observation.Observation, p *care.Person) error {
	if !hasValue(o, observation.Pressure) && !hasValue(o, observation.Sugar) && !hasValue(o, observation.Oxygen) {
		return nil
	}
	status, withheld, err := chart.PregnancyForGrading(r, o.Person)
	o.WithheldPregnancy = withheld
	matters := status != chart.PregnancyNo || p != nil && p.MayBePregnant(o.ObservedAt)
	if matters && o.Pregnancy == chart.PregnancyUnknown {
		o.Pregnancy = status
	}
	return err
}

// Answer is the input of exam.answer.
type Answer struct {
	Observation care.ID               `json:"observation"`
	Pregnancy   chart.PregnancyStatus `json:"pregnancy,omitempty"`
	Meal        observation.Meal      `json:"meal,omitempty"`
}

// Check refuses answers that no form offers.
func (in Answer) Check() error {
	bad := protocol.Refuse("bad-answer", "请从列出的回答里选一个")
	switch {
	case in.Pregnancy != "" && labelOf(pregnancyOptions, in.Pregnancy) == "":
		return bad.OnField("pregnancy")
	case in.Meal != "" && labelOf(mealOptions, in.Meal) == "":
		return bad.OnField("meal")
	}
	return nil
}

// answer assesses a reading again with the missing fact. It only fills blanks, so it cannot cancel an alarm.
func answer() care.Action {
	return care.Do(care.Action{
		Name: "exam.answer", Title: "补充测量时的情况", Roles: append([]care.Role{care.Resident}, care.Clinicians...),
		Purpose: care.ForCare, Lane: protocol.Urgent, Asks: care.AsksHealth,
	}, func(d *care.Deed, in Answer) error {
		o, err := answerable(d, in)
		if err != nil {
			return err
		}
		if in.Meal != "" {
			o.Meal = in.Meal
		}
		if err := notePregnancy(d, &o, nil); err != nil { // a pregnancy recorded meanwhile outranks the answer
			return err
		}
		news := in.Pregnancy != "" && o.Pregnancy == chart.PregnancyUnknown
		if news {
			o.Pregnancy = in.Pregnancy
		}
		if err := file(d, in.Observation, &o); err != nil {
			return err
		}
		if !news {
			return nil
		}
		return chart.RecordPregnancy(d, o.Person, in.Pregnancy, "")
	})
}

// answerable reads the observation, and refuses unless the actor may answer and the questions are open.
func answerable(d *care.Deed, in Answer) (observation.Observation, error) {
	o, _, err := find(d, in.Observation)
	if err != nil {
		return o, err
	}
	if err := d.Own(o.Person); err != nil {
		return o, err
	}
	if err := care.NeedConsent(d, d.Actor, o.Person, care.ConsentHealth); err != nil {
		return o, err
	}
	p, err := personOf(d, o.Person)
	if err != nil {
		return o, err
	}
	if len(questionsOf(&o, p, d.Now())) == 0 || in.Pregnancy == "" && in.Meal == "" ||
		in.Pregnancy != "" && !needsPregnancy(&o, p) || in.Meal != "" && !needsMeal(&o) {
		return o, protocol.Refuse("not-asked", "这个问题已经不用回答了").Offer("/exam")
	}
	return o, nil
}
