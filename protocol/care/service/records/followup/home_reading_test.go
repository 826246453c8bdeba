package followup_test

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care/service/records/vitalsigns"
)

func TestAHomeVisitsReadingIsLabelledAndListedAtTheStation(t *testing.T) {
	for action, in := range map[protocol.ActionName]form{
		"followup.visit": {"date": "2030-01-07", "mode": "home"},
		"exam.enter":     {"technique": vitalsigns.TechniqueHomeVisit},
	} {
		f := setUp(t)
		id := f.enrol("p", 60, htn)
		f.station.Restore()
		f.Settle()
		in["person"], in["systolic"], in["diastolic"] = id, 126, 78
		f.County().Do(doctor, action, in)
		f.Settle()
		f.wantText(show[vitalsigns.Readings](f, "exam.readings", form{}).Table.Rows, "126/78", "入户测量")
		f.station.Look(func(r protocol.Reader) error {
			quoted, err := vitalsigns.TodaysReadings(r, id)
			if err != nil {
				return err
			}
			f.wantText(quoted, "Qingshan入户测量：血压 126/78")
			waiting, err := vitalsigns.MeasuredToday(r)
			if len(waiting) > 0 {
				t.Errorf("%s puts the resident among today's patients", action)
			}
			return err
		})
	}
}
