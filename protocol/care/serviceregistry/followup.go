package serviceregistry

import (
	"cmp"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/service/people/bulkimport"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/records/followup"
	"xiangyi/protocol/care/service/records/vitalsigns"
)

// followUps connects chronic-disease follow-up to vital signs, residents' telephone numbers and imported histories.
func followUps() care.Service {
	return followup.Service(followup.Ports{
		Readings:     followUpReadings,
		Origins:      vitalsigns.TodaysOrigins,
		FileReadings: fileFollowUpReadings,
		Revealed:     identity.Revealed,
		VoidReadings: func(d *care.Deed, visit care.ID, reason string) error {
			return cmp.Or(vitalsigns.VoidTranscribed(d, visit+".v", reason), vitalsigns.VoidTranscribed(d, visit+".g", reason))
		},
		HasImportedCondition: bulkimport.HasImportedCondition,
	})
}

func followUpReadings(r protocol.Reader, person care.ID, day string) (followup.Findings, error) {
	start, parseErr := time.ParseInLocation(time.DateOnly, day, care.Zone)
	v, err := vitalsigns.ValuesOfDay(r, person, start)
	return followup.Findings{Height: v.Height, Measurements: followup.Measurements{
		Systolic: v.Systolic, Diastolic: v.Diastolic, Pulse: v.Pulse, Temperature: v.Temperature, Weight: v.Weight,
		Glucose: v.FastingGlucose, RandomGlucose: v.OtherGlucose, OffScale: v.GlucoseOffScale,
	}}, cmp.Or(parseErr, err)
}

// fileFollowUpReadings files the values that the day's readings lack. Those of a past visit are dated at its midnight.
// Glucose that is not fasting is a second observation.
func fileFollowUpReadings(d *care.Deed, visit care.ID, v *followup.Visit) error {
	at, parseErr := time.ParseInLocation(time.DateOnly, v.Date, care.Zone)
	known, err := followUpReadings(d, v.Person, v.Date)
	if err := cmp.Or(parseErr, err); err != nil {
		return err
	}
	if moved := v.Glucose != "" && v.Glucose != known.Glucose && v.Glucose != v.RandomGlucose; moved {
		marked, err := vitalsigns.MarkFasting(d, v.Person, at, v.Glucose)
		if err != nil {
			return err
		}
		if marked {
			known.Glucose = v.Glucose
		}
	}
	if v.At.Before(at.AddDate(0, 0, 1)) {
		at = v.At
	}
	e := vitalsigns.Entry{Person: v.Person, At: at, Technique: "own-device"}
	switch v.Mode {
	case "phone":
		e.Technique = "told"
	case "home":
		e.Technique = vitalsigns.TechniqueHomeVisit
	}
	other := e
	if other.SugarOffScale = unlessSame(v.OffScale, known.OffScale); other.SugarOffScale == "" {
		other.Sugar = unlessSame(v.RandomGlucose, known.RandomGlucose)
	}
	if v.Systolic != known.Systolic || v.Diastolic != known.Diastolic {
		e.Systolic, e.Diastolic = v.Systolic, v.Diastolic
	}
	e.Pulse, e.Temperature = unlessSame(v.Pulse, known.Pulse), unlessSame(v.Temperature, known.Temperature)
	if e.Sugar = unlessSame(v.Glucose, known.Glucose); e.Sugar != "" {
		e.Meal = observation.Fasting
	}
	return cmp.Or(vitalsigns.Transcribe(d, visit+".v", e, unlessSame(v.Weight, known.Weight)), vitalsigns.Transcribe(d, visit+".g", other, ""))
}

func unlessSame[T ~string](value, known T) T {
	if value == known {
		return ""
	}
	return value
}
