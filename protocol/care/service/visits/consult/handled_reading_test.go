package consult_test

import (
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/documentreference"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/care/service/visits/consult"
)

func (f *fixture) measuredPressure(systolic protocol.Decimal) care.ID {
	in := vitalsigns.Entry{Person: patient.ID, Technique: "auscultation", Systolic: systolic, Diastolic: "110"}
	return f.station.Do(villageDoctor, "exam.enter", in).About.ID
}

func (f *fixture) typedPressure(systolic protocol.Decimal) care.ID {
	f.Advance(time.Minute)
	in := form{"person": patient.ID, "systolic": systolic, "diastolic": protocol.Decimal("90")}
	return f.county.Do(patient, "exam.report-home", in).About.ID
}

func (f *fixture) offeredReadings() []*parts.Excerpt {
	f.t.Helper()
	shown, err := protocol.Encode(caretest.Show[any](f.county, patient, "consult.ask-form", form{"doctor": doctor.ID}))
	if err != nil {
		f.t.Fatal(err)
	}
	return care.DecodeOrZero[struct{ Readings []*parts.Excerpt }](shown).Readings
}

func TestHandledCriticalReadingRaisesNoSecondAlarm(t *testing.T) {
	const routine = "高血压，续氨氯地平"
	for name, tc := range map[string]struct {
		systolic                  protocol.Decimal
		text                      string
		handled, attached, alarms bool
	}{
		"handled and attached":        {"185", routine, true, true, false},
		"unhandled and attached":      {"185", routine, false, true, true},
		"handled, in the chart":       {"225", routine, true, false, false},
		"unhandled, in the chart":     {"225", routine, false, false, true},
		"handled, with a denial":      {"225", routine + "，没有不舒服", true, false, false},
		"handled, and feeling well":   {"225", routine + "，一切正常，没有头痛", true, false, false},
		"handled, and feeling unwell": {"225", routine + "，不舒服", true, false, true},
		"handled, with a new symptom": {"185", "头痛，看东西模糊", true, false, true},
	} {
		t.Run(name, func(t *testing.T) {
			f := setUp(t)
			reading := f.measuredPressure(tc.systolic)
			if tc.handled {
				f.station.Do(villageDoctor, "exam.attend", vitalsigns.Attend{Observation: reading, Note: "已复测，加药"})
			}
			f.county.Seed(protocol.Ref{Kind: documentreference.KindHospitalDocument, ID: "h1"}, patient.ID, &documentreference.HospitalDocument{
				Person: patient.ID, Type: consult.OutpatientRecord, At: f.Now(), Diagnosis: "高血压",
			})
			f.Settle()
			in := form{"text": tc.text, "documents": []string{"consult-document/h1"}}
			if tc.attached {
				in["readings"] = []care.ID{reading}
			}
			id := f.county.Do(patient, "consult.renew", request(in)).About.ID
			if got := f.page(f.county, patient, id).Emergency; got != tc.alarms {
				t.Errorf("stopped as an emergency: %t", got)
			}
		})
	}
}

func TestRequestOffersTheNewerHomeReadingAndKeepsAnUnhandledOne(t *testing.T) {
	f := setUp(t)
	critical := f.measuredPressure("185")
	f.Settle()
	var newest care.ID
	for range 4 {
		newest = f.typedPressure("150")
	}
	got := f.offeredReadings()
	if len(got) != 5 || got[0].Ref.ID != newest || got[4].Ref.ID != critical || got[4].RedFlag == "" {
		t.Fatalf("before it is handled: %+v", got)
	}
	f.station.Do(villageDoctor, "exam.attend", vitalsigns.Attend{Observation: critical, Note: "已复测，加药"})
	f.Settle()
	if got := f.offeredReadings(); len(got) != 4 {
		t.Fatalf("after it is handled: %+v", got)
	}
	id := f.accept(f.pay(f.ask(form{"readings": []care.ID{newest}})))
	if shown := f.shown(doctor, "consult.case", form{"case": id}); !strings.Contains(shown, "居民自测") {
		t.Errorf("the doctor is not shown whose measurement it is: %s", shown)
	}
}

func TestJoinedHomeAlarmsAreHandledTogether(t *testing.T) {
	f := setUp(t)
	readings := []care.ID{f.typedPressure("190"), f.typedPressure("195")}
	f.Settle()
	flagged := func() (n int) {
		f.county.Look(func(r protocol.Reader) error {
			for _, id := range readings {
				rec, err := r.Get(protocol.Ref{Kind: "home-reading", ID: id})
				if err != nil {
					return err
				}
				x, err := vitalsigns.Excerpt(r, &rec)
				if err != nil {
					return err
				}
				if x.RedFlag != "" {
					n++
				}
			}
			return nil
		})
		return n
	}
	if n := flagged(); n != 2 {
		t.Fatalf("%d readings are unhandled", n)
	}
	f.do(f.station, villageDoctor, "appointment.clear-alarm", clearing(f.alarms(f.station, villageDoctor, "居民自测 · 血压 195/90")))
	f.Settle()
	readings = append(readings, f.typedPressure("200"))
	if n := flagged(); n != 1 {
		t.Errorf("%d readings are unhandled, want only the one after the outcome", n)
	}
}
