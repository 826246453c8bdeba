package vitalsigns

import (
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/visitmove"
	"xiangyi/protocol/care/records/observation"
)

var visitPart = visitmove.Part{
	Kind:    observation.KindObservation,
	Stage:   visitmove.StageFacts,
	Items:   readingItems,
	Move:    moveReading,
	Unquote: unquoteReadings,
}

// readingItems lists the note's own vital signs, and the other readings of the day.
func readingItems(r protocol.Reader, v *visitmove.Visit) (out []visitmove.Item, _ error) {
	typed, err := care.ReadOrNone(r, observation.ObservationKind, v.Note)
	if err != nil {
		return nil, err
	}
	if typed.Counts() {
		out = append(out, visitmove.Item{Ref: observation.ObservationKind.Ref(v.Note), Label: "生命体征", Text: figuresText(&typed)})
	}
	for rec, err := range care.Every(r, v.Day(observation.ObservationsByPerson)) {
		if err != nil {
			return nil, err
		}
		o, err := current(&rec)
		if err != nil {
			return nil, err
		}
		if rec.Ref.ID == v.Note || !o.Counts() || !v.Near(o.By, o.Site, o.ObservedAt) {
			continue
		}
		out = append(out, visitmove.Item{
			Ref:    rec.Ref,
			Label:  "测量记录",
			Text:   figuresText(&o),
			Link:   visitmove.Unlinked,
			Likely: v.During(o.By, o.ObservedAt),
		})
	}
	return out, nil
}

// figuresText gives the time and the values with their units, which need no translation.
func figuresText(o *observation.Observation) string {
	parts := []string{o.ObservedAt.In(care.Zone).Format("15:04")}
	for _, w := range Whats() {
		if figure, unit := figureOf(o, w); figure != "" {
			parts = append(parts, strings.TrimSpace(figure+" "+unit))
		}
	}
	return strings.Join(parts, " · ")
}

func moveReading(d *care.Deed, m *visitmove.Move, s visitmove.Step) error {
	o, _, err := find(d, s.About.ID)
	if err != nil {
		return err
	}
	id := m.NewID(d, s.About.ID)
	switch {
	case !o.Counts() && (!s.Moves || o.MovedTo == id):
		return nil
	case !o.Counts():
		return protocol.Refuse("already-error", "这条读数已经作废")
	case !s.Moves:
		return spoil(d, s.About.ID, &o, visitmove.Reason, "")
	}
	return VisitVitals{}.Refile(d, s.About.ID, id, m.Person, visitmove.Reason)
}

// unquoteReadings leaves the wrong chart's readings, with which the form was prefilled, out of the right patient's note.
func unquoteReadings(d *care.Deed, m *visitmove.Move, old *chart.Note) (string, error) {
	var staying, moving []observation.Observation
	day := care.StartOfDay(old.At)
	for rec, err := range care.Every(d, observation.ObservationsByPerson.For(old.Person).Since(day).Before(day.AddDate(0, 0, 1))) {
		if err != nil {
			return "", err
		}
		o, err := current(&rec)
		if err != nil {
			return "", err
		}
		if m.Moves(rec.Ref) {
			moving = append(moving, o)
		} else {
			staying = append(staying, o)
		}
	}
	return withoutQuotes(d, old.Findings, staying, moving)
}
