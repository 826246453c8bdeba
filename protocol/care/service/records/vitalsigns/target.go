package vitalsigns

import (
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/clinical"
)

// hasTargetRule reports whether a control target can judge the result. Targets are for adults who are not pregnant
// and for glucose with a known meal. They replace no alarm, doubt, open question or advice on a low value.
func (r *Result) hasTargetRule(p *care.Person, o *observation.Observation) bool {
	if !r.judged(o) || r.Withdrawn || len(r.Questions) > 0 || p.Notices.Plain {
		return false
	}
	if p.Age(o.ObservedAt) < adultAge || o.Pregnancy == chart.PregnancyYes {
		return false
	}
	return r.What == observation.Pressure || r.What == observation.Sugar && o.Meal != ""
}

// targetsOf is empty unless the patient is being treated for a pressure or glucose.
func targetsOf(l *care.Look, o *observation.Observation) (map[clinical.Vital]float64, error) {
	sources := care.Contributions[parts.ControlTargets](l.Roster())
	if len(sources) == 0 {
		return nil, nil
	}
	return sources[0](l, o.Person, o.ObservedAt)
}

func targetKeyOf(o *observation.Observation, code string) clinical.Vital {
	if code == observation.CodeSugar && o.Meal == observation.Fed {
		return parts.TargetFedGlucose
	}
	return vitalOf(code)
}

// applyTargets replaces the screening verdict. It also flags o's values by the targets, so o must not be stored.
func (r *Result) applyTargets(o *observation.Observation, targets map[clinical.Vital]float64) {
	above, target := false, ""
	for _, code := range r.What.Codes() {
		limit, v := targets[targetKeyOf(o, code)], valueFor(o, []string{code})
		if limit == 0 || v == nil || v.Flag == observation.Low {
			return
		}
		above = above || v.Quantity().Value >= limit
		target += fmt.Sprintf("/%g", limit)
	}
	o.Values = slices.Clone(o.Values)
	for _, code := range r.What.Codes() {
		v := o.Value(code)
		v.Flag, v.Range = observation.High, nil
		if v.Quantity().Value < targets[targetKeyOf(o, code)] {
			v.Flag = observation.Normal
		}
	}
	r.Target, r.AboveTarget = target[1:], above
	r.Verdict, r.Mark, r.Advice = "在您的目标内", screen.Mark{Kind: screen.Good, Text: "在目标内"}, onTarget
	if above {
		r.Verdict, r.Mark, r.Advice = "高于您的目标", screen.Mark{Kind: screen.Warn, Text: "高于目标"}, aboveTarget[r.What]
	}
}

// trendFor is trendOf for a viewer. A resident's points are marked as their result pages are, by the control target.
func trendFor(l *care.Look, w observation.What, readings []past) (screen.Trend, error) {
	if l.Actor.Role != care.Resident || len(readings) == 0 {
		return trendOf(w, readings), nil
	}
	newest := &readings[len(readings)-1].Obs
	p, err := personOf(l, newest.Person)
	if err != nil {
		return screen.Trend{}, err
	}
	targets, err := targetsOf(l, newest)
	readings = slices.Clone(readings)
	for i := range readings {
		o := &readings[i].Obs
		o.Values = slices.DeleteFunc(slices.Clone(o.Values), func(v observation.Value) bool { return observation.Measures[v.Code].What != w })
		if r := result("", o, protocol.SavedHere); p != nil && !needsPregnancy(o, p) && r.hasTargetRule(p, o) {
			r.applyTargets(o, targets)
		}
	}
	return trendOf(w, readings), err
}
