package serviceregistry_test

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/service/operations/catalogue"
	"xiangyi/protocol/care/service/records/record"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/care/service/visits/triage"
	"xiangyi/protocol/care/serviceregistry"
)

type dangerForm = map[string]any

// dangerWorld has one patient of a station, and a doctor who sees to her alarm there or in the county.
type dangerWorld struct {
	*caretest.World
	t           *testing.T
	station, at *caretest.Site
	patient     care.Actor
	doctor      care.Actor
	task        care.Found[care.Task]
}

var stationDoctor = caretest.Staff("vd01", care.Doctor)

func newDangerWorld(t *testing.T) *dangerWorld {
	w := &dangerWorld{World: caretest.New(t, serviceregistry.Services()...), t: t, doctor: stationDoctor}
	w.station = w.Station("v01")
	w.at = w.station
	w.County().Run(catalogue.Initial()...)
	w.County().Seed(care.StaffKind.Ref("vd01"), "", &care.StaffMember{Organisation: "v01", Roles: care.Roles(care.Doctor)})
	w.County().Seed(protocol.Ref{Kind: "department", ID: "c1-03"}, "", dangerForm{"org": "c1"})
	w.County().Seed(care.ItemRef(triage.Item), "", care.Item{State: care.ItemOnline})
	p := care.Person{Name: "石大妹", Sex: "2", Birth: "1955-03-07"}
	w.patient = w.station.Register("p1", p, care.ConsentBasic, care.ConsentHealth)
	w.Settle()
	return w
}

func (w *dangerWorld) do(action protocol.ActionName, in any) protocol.Ref {
	w.t.Helper()
	w.Advance(time.Minute)
	return w.at.Do(w.doctor, action, in).About
}

func (w *dangerWorld) openAt(site *caretest.Site, reason string) (open []care.Found[care.Task]) {
	site.Look(func(r protocol.Reader) (err error) {
		open, err = care.TaskType{Reason: reason, For: care.Clinicians}.List(r, "")
		return err
	})
	return open
}

func (w *dangerWorld) receivePotassium(name string, version int64, item diagnosticreport.Item) {
	item.Code, item.Name, item.Unit = "2823-3", "钾", "mmol/L"
	w.County().Do(care.Machine("hospital"), report.Receive, diagnosticreport.Incoming{
		Person:  "p1",
		Name:    name,
		Station: "v01",
		Content: diagnosticreport.Content{
			Source: "c1", Number: "K1", Version: version, Category: diagnosticreport.Lab, Title: "生化", Issued: w.Now(),
			Issuer: "示范县医院", Reviewer: "r1", Status: diagnosticreport.Final, Items: []diagnosticreport.Item{item},
		},
	})
}

var criticalPotassium = diagnosticreport.Item{Value: "6.8", Flag: diagnosticreport.VeryHigh}

// remedy removes a danger, or decides on it.
type remedy func(*dangerWorld)

// submit fills one field with the record that the task is about.
func submit(action protocol.ActionName, field string, in dangerForm) remedy {
	return func(w *dangerWorld) {
		in[field] = w.task.Value.About.ID
		w.do(action, in)
	}
}

func signUrgentReferral(w *dangerWorld) {
	letter := w.do("referral.write", dangerForm{
		"person": "p1", "department": "c1-03", "urgent": true, "agreed": true, "alarms": []string{string(w.task.Ref.ID) + ":0"},
		"diagnosis": "高血压", "illness": "血压很高", "treatment": "无", "reason": "急诊处理",
	})
	if err := w.at.ApplySignature(serviceregistry.Services(), w.doctor, letter); err != nil {
		w.t.Fatal(err)
	}
}

func takeAndSeePatient(w *dangerWorld) {
	w.do("today.take", dangerForm{"task": w.task.Ref.ID})
	words := record.Words{Complaint: "头晕", Illness: "一天", Allergies: "无", Findings: "神清", Diagnosis: "高血压", Plan: "服药"}
	w.do("record.write", record.Written{Person: "p1", Words: words})
	w.do("alarm.visited", dangerForm{"person": "p1", "tasks": []care.ID{w.task.Ref.ID}})
}

// alarmDangers says how an alarm of each type arises, and every way in which it ends.
var alarmDangers = map[string]struct {
	arise    func(*dangerWorld)
	remedies map[string]remedy
}{
	"alarm": {
		arise: func(w *dangerWorld) {
			w.do("exam.enter", dangerForm{"person": "p1", "systolic": 225, "diastolic": 130, "technique": "auscultation"})
		},
		remedies: map[string]remedy{
			"attended":  submit("exam.attend", "observation", dangerForm{"note": "已复测并用药"}),
			"withdrawn": submit("exam.entered-in-error", "observation", dangerForm{"reason": "输错了"}),
			"referred":  signUrgentReferral,
			"seen":      takeAndSeePatient,
		},
	},
	"assign": {
		arise: func(w *dangerWorld) {
			cold := []vitalsigns.Reading{{Code: "8310-5", Value: "31.0", Unit: "Cel"}}
			w.station.Do(care.Machine("intake"), vitalsigns.Record, vitalsigns.Message{Device: "t-01", Boot: 1, Seq: 1, Readings: cold})
		},
		remedies: map[string]remedy{
			"assigned":  submit("exam.assign", "reading", dangerForm{"person": "p1"}),
			"discarded": submit("exam.discard", "reading", dangerForm{"reason": "试机"}),
		},
	},
	"critical": {
		arise: func(w *dangerWorld) { w.receivePotassium("石大妹", 1, criticalPotassium) },
		remedies: map[string]remedy{
			"handled": submit("report.handle", "report", dangerForm{"version": 1, "note": "已通知本人来复查", "outcome": "已联系本人，已安排就诊"}),
			"corrected": func(w *dangerWorld) {
				w.receivePotassium("石大妹", 2, diagnosticreport.Item{Value: "4.2", Flag: diagnosticreport.Normal})
				w.station.Restore()
				w.Settle()
				if open := w.openAt(w.at, "critical"); len(open) != 1 || open[0].Ref.ID == w.task.Ref.ID {
					w.t.Errorf("got %+v, want only the new version's alarm", open)
				}
				w.do("report.handle", dangerForm{"report": w.task.Value.About.ID, "version": 2, "note": "更正后正常", "outcome": "其他，无需再联系"})
			},
		},
	},
	"match": {
		arise: func(w *dangerWorld) { w.receivePotassium("石大梅", 1, criticalPotassium) },
		remedies: map[string]remedy{
			"attached": submit("report.attach", "held", dangerForm{"person": "p1"}),
			"returned": submit("report.return", "held", dangerForm{"reason": "医院发错人"}),
		},
	},
	"followup-referral": {
		arise: func(w *dangerWorld) {
			today := w.Now().In(care.Zone).Format(time.DateOnly)
			w.do("followup.enrol", dangerForm{"person": "p1", "condition": "hypertension", "since": today})
			w.do("followup.visit", dangerForm{"person": "p1", "date": today, "mode": "clinic", "systolic": 200, "diastolic": 100})
		},
		remedies: map[string]remedy{
			"resolved": submit("followup.resolve", "visit", dangerForm{"note": "已呼叫 120"}),
			"voided":   submit("followup.void", "visit", dangerForm{"note": "输错了"}),
			"referred": signUrgentReferral,
		},
	},
	"triage": {
		arise: func(w *dangerWorld) {
			w.station.Do(w.patient, "triage.describe", dangerForm{"text": "胸痛，出汗"})
		},
		remedies: map[string]remedy{
			"reviewed": submit("triage.review", "id", dangerForm{"finding": "已到场查看"}),
			"seen":     takeAndSeePatient,
		},
	},
	"red-flag": {
		arise: func(w *dangerWorld) {
			w.station.Do(care.Machine("kiosk"), "appointment.raise-alarm", care.AlarmReport{Person: "p1", Flag: "RF02", Text: "胸痛"})
		},
		remedies: map[string]remedy{
			"cleared": submit("appointment.clear-alarm", "person", dangerForm{"finding": "已到场查看"}),
		},
	},
}

// dangersTestedElsewhere names the test that ends each urgent type which needs its service's fixture.
var dangersTestedElsewhere = map[string]string{
	"medicine-alert":    "taking TestDangerEndsOnlyWhenGoneOrDecided",
	"medicine-dispute":  "taking TestDangerEndsOnlyWhenGoneOrDecided",
	"history-check":     "taking TestDangerEndsOnlyWhenGoneOrDecided",
	"stop-untold":       "taking TestAStopKeepsATaskUntilThePatientIsTold",
	"batch-recall":      "prescription/internal/stock TestAListEndsWithTheDanger",
	"stopped-batch":     "prescription/internal/stock TestASaleThatCrossedAStopTakesThePatientOffTheList",
	"treatment-stopped": "visit TestHandOnReturnsAPositiveSkinTest",
	"home-visit-held":   "homevisit TestFilingTurnsAHeldAllergyIntoAConfirmedOne",
	"call-button":       "identity TestOpeningTheKioskEndsOnlyACallForHelpWithSigningIn",
	"note-critical":     "visit TestACriticalValueInANoteIsUrgentUntilItIsAnswered",
	"notifiable":        "visit TestReportTasksFollowTheDiagnosis",
	"vacancy":           ". TestUnreviewedPrescriptionOpensOneTaskAndWidensNobody",
	"notifiable-filer":  "visit TestACardWithoutAFilerAsksTheSupervisor",
	"order":             "order TestEmergencyAlertsTheDoctorOffline",
	"import-identity":   "roll TestDisputedSevereAllergyIsUrgent",
	"discharge":         "visit TestAMentionQuestionsAMedicineInUseUntilADoctorDecides",
	"print-left-behind": "printing TestDoctorIsToldOfAResidentsPaperThatMayComeOutLater",
}

func TestEveryUrgentTaskTypeHasATestOfItsEnd(t *testing.T) {
	for reason, tt := range care.TaskTypesOf(serviceregistry.Services()) {
		// TestAnUrgentTaskEndsOnlyByARecordedDecision covers a type that has only outcomes.
		needed := tt.Grade > care.GradeRoutine && (tt.OpenWhile.Result != nil || len(tt.ClosedBy) > 0)
		_, here := alarmDangers[reason]
		dir, test, elsewhere := strings.Cut(dangersTestedElsewhere[reason], " ")
		if listed := here || elsewhere; listed != needed {
			t.Errorf("%s: listed in alarmDangers or dangersTestedElsewhere: %t, want %t", reason, listed, needed)
		}
		if elsewhere && !declaresTest(t, dir, test) {
			t.Errorf("%s: %s has no %s", reason, dir, test)
		}
	}
}

func declaresTest(t *testing.T, dir, test string) bool {
	if dir != "." {
		dir = filepath.Join("..", caretest.ServiceFolder(t, dir))
	}
	files, err := filepath.Glob(filepath.Join(dir, "*_test.go"))
	if err != nil {
		t.Fatal(err)
	}
	return slices.ContainsFunc(files, func(file string) bool {
		source, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		return bytes.Contains(source, []byte("func "+test+"("))
	})
}

func TestEachRemedyEndsAnAlarmOfflineAndFromAnotherSite(t *testing.T) {
	for reason, danger := range alarmDangers {
		for name, remedy := range danger.remedies {
			for _, place := range []protocol.Site{"v01", protocol.County} {
				t.Run(reason+"/"+name+"/"+string(place), func(t *testing.T) {
					w := newDangerWorld(t)
					danger.arise(w)
					w.expectStanding(reason)
					w.station.Cut()
					if place == protocol.County {
						w.at = w.County()
					}
					remedy(w)
					if open := w.openAt(w.at, reason); len(open) > 0 {
						t.Errorf("still open where it was ended: %+v", open[0].Value)
					}
					w.station.Restore()
					w.Settle()
					if open := slices.Concat(w.openAt(w.station, reason), w.openAt(w.County(), reason)); len(open) > 0 {
						t.Errorf("still open after the sync: %+v", open[0].Value)
					}
				})
			}
		}
	}
}

// expectStanding wants one urgent task at both sites, which neither time nor 标记办结 ends.
func (w *dangerWorld) expectStanding(reason string) {
	w.t.Helper()
	w.Settle()
	w.Advance(time.Hour)
	w.Chores()
	for _, site := range []*caretest.Site{w.County(), w.station} {
		open := w.openAt(site, reason)
		if len(open) != 1 || !open[0].Value.Now {
			w.t.Fatalf("got %+v, want one urgent task", open)
		}
		w.task = open[0]
		site.Refused("closed-on-its-page", w.doctor, "today.close", dangerForm{"task": w.task.Ref.ID})
	}
}
