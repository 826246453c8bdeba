package vitalsigns

import (
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/screen"
)

// outward lists somebody's readings for a doctor of another county: those that count, with what was usual where they were
// taken. What somebody withdrew stays here.
func outward(r protocol.Reader, person care.ID) ([]care.Told, error) {
	found, err := scan(r, observation.ObservationsByPerson.For(person).NewestFirst(), care.ToldMost)
	var out []care.Told
	for i := 0; i < len(found) && err == nil; i++ {
		o := &found[i].Obs
		if !o.Counts() {
			continue
		}
		var t care.Told
		t, err = toldOf(r, o)
		out = append(out, t)
	}
	return out, err
}

func toldOf(r protocol.Reader, o *observation.Observation) (_ care.Told, err error) {
	t := care.Told{At: o.ObservedAt, Title: "测量"}
	if o.Technique == techniqueTold || o.Technique == TechniqueHomeVisit {
		t.Title = techniqueLabel(o.Technique)
	}
	for _, f := range figures(o) {
		line := care.ToldLine{Name: f.Name, Value: strings.TrimSpace(f.Figure + " " + f.Unit)}
		if f.Low != "" || f.High != "" {
			line.Usual = f.Low + "–" + f.High
		}
		if f.Mark != nil {
			line.Note, line.Bad = f.Mark.Text, f.Mark.Kind == screen.Bad
		}
		t.Lines = append(t.Lines, line)
	}
	t.Where, err = care.PlaceName(r, o.Site)
	return t, err
}
