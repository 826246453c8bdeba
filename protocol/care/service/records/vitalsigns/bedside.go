package vitalsigns

import (
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/bedside"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/screen"
)

// glucometer files the result of an ordered glucose test as a typed vital sign.
var glucometer = bedside.Glucometer{
	Fields: glucoseFields, File: fileGlucose, Void: VisitVitals{}.Void, Read: readGlucose, Latest: latestGlucose,
}

func glucoseFields() []screen.Field {
	return []screen.Field{
		{Name: "sugar", Label: "血糖", Unit: "mmol/L", Hint: "超出量程填 HI 或 LO", Width: 8, MaxLength: 12},
		optionalSelect("meal", "测血糖时是否空腹", mealOptions),
	}
}

func fileGlucose(d *care.Deed, reading, person care.ID, g bedside.Glucose) error {
	e := VisitVitals{Sugar: g.Sugar}.entry(person)
	e.Meal, e.SugarOffScale = observation.Meal(g.Meal), strings.ToUpper(strings.TrimSpace(g.OffScale))
	if len(e.readings()) == 0 {
		return protocol.Refuse("no-value", "血糖请填数值，或者 HI、LO").OnField("sugar")
	}
	if err := e.Check(); err != nil {
		return err
	}
	return fileTyped(d, reading, e, e.values())
}

func readGlucose(r protocol.Reader, reading care.ID) (screen.Cell, error) {
	o, err := care.ReadOrNone(r, observation.ObservationKind, reading)
	v := o.Value(observation.CodeSugar)
	if v == nil || !o.Counts() {
		return screen.Cell{}, err
	}
	return screen.Cell{Text: strings.TrimSpace(v.Figure() + " " + v.Shown()), Mark: mark(v)}, nil
}

func latestGlucose(r protocol.Reader, person care.ID) (*chart.Item, error) {
	readings, err := decodedReadings{}.recent(r, person, observation.Sugar, time.Time{}, 1)
	if len(readings) == 0 {
		return nil, err
	}
	item := vitalItem(person, observation.Sugar, readings)
	for _, meal := range mealOptions {
		if meal.Value != "" && observation.Meal(meal.Value) == readings[0].Obs.Meal {
			item.Detail = meal.Label
		}
	}
	return &item, nil
}
