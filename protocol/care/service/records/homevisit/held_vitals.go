package homevisit

import (
	"cmp"
	"math"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/clinical"
)

// vitalFields are the controls in which the forms take a vital sign.
var vitalFields = map[string]struct {
	vital clinical.Vital
	unit  string
}{
	"systolic":      {clinical.VitalSystolic, "mmHg"},
	"diastolic":     {clinical.VitalDiastolic, "mmHg"},
	"pulse":         {clinical.VitalPulse, "/min"},
	"sugar":         {clinical.VitalGlucose, "mmol/L"},
	"sugarOffScale": {clinical.VitalGlucose, "mmol/L"},
	"glucose":       {clinical.VitalGlucose, "mmol/L"},
	"randomGlucose": {clinical.VitalGlucose, "mmol/L"},
	"offScale":      {clinical.VitalGlucose, "mmol/L"},
}

// heldVitals is a chart.HeldFactReader: the recent vital signs of the undecided entries.
func heldVitals(r protocol.Reader, person care.ID, facts *chart.PatientFacts) error {
	found, err := care.RecordsOf(r, HeldKind, person)
	if err != nil {
		return err
	}
	for i := range found {
		h := &found[i].Value
		measured := cmp.Or(h.Visited, h.Received)
		if h.Outcome != "" || r.Now().Sub(measured) > chart.VitalsValidity {
			continue
		}
		source, err := care.SourceOf(r, &found[i].Record)
		if err != nil {
			return err
		}
		source.At = measured
		for _, v := range h.Values {
			field, isVital := vitalFields[v.Name]
			if !isVital || len(v.Texts) == 0 {
				continue
			}
			if q, ok := typedQuantity(v.Texts[0], field.unit); ok {
				facts.AddHeldVital(field.vital, chart.VitalSign{Quantity: q, Source: source})
			}
		}
	}
	return nil
}

// typedQuantity also reads a meter's LO and HI, as values beyond every limit.
func typedQuantity(text, unit string) (clinical.Quantity, bool) {
	switch text {
	case "LO":
		return clinical.Quantity{Comparator: clinical.LessThan, Unit: clinical.Unit(unit)}, true
	case "HI":
		return clinical.Quantity{Comparator: clinical.GreaterThan, Value: math.MaxFloat64, Unit: clinical.Unit(unit)}, true
	}
	return clinical.ParseQuantity(text, unit)
}
