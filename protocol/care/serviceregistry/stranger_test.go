package serviceregistry_test

import (
	"context"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/service/operations/printing"
	"xiangyi/protocol/care/service/oversight/feedback"
	"xiangyi/protocol/care/service/oversight/safety"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/care/serviceregistry"
)

// in is an input as a browser may send it.
type in map[string]any

// annas are the records that strangers try.
func annas(t *testing.T, s *caretest.Site) {
	t.Helper()
	plant(t, s, func(tx protocol.Tx) error {
		for kind, records := range policy.StrangerRecords {
			for id, record := range records {
				if err := write(tx, protocol.Ref{Kind: kind, ID: id}, anna, record); err != nil {
					return err
				}
			}
		}
		now := tx.Now()
		for ref, record := range map[protocol.Ref]any{
			appointment.AppointmentKind.Ref("a1"): &appointment.Appointment{Person: anna, State: appointment.Booked, Slot: "s1", Session: "s",
				Start: now.Add(time.Hour), End: now.Add(2 * time.Hour), At: now, Changed: now},
			{Kind: care.KindNotice, ID: "n1"}: &care.Notice{Person: anna, At: now},
			vitalsigns.SessionKind.Ref("m1"):  &vitalsigns.Session{Person: anna, Site: "v01", Terminal: "t1", Started: now, Until: now.Add(time.Minute)},
			{Kind: observation.KindObservation, ID: "o1"}: &observation.Observation{Person: anna, Site: "v01", Status: observation.Final, ObservedAt: now, Received: now,
				Values: []observation.Value{{Code: "8867-4", Value: "72", Unit: "/min", Quality: observation.OK}}},
			{Kind: "home-reading", ID: "home1"}: &observation.Observation{Person: anna, Status: observation.Final, ObservedAt: now},
			diagnosticreport.ReportKind.Ref("r1"): &diagnosticreport.Report{Person: anna, Received: now, Code: "0123456789ABCDEF", Digest: strings.Repeat("0", 64), Content: diagnosticreport.Content{Source: "c1", Number: "1", Version: 1,
				Category: diagnosticreport.Lab, Issued: now, Reviewer: "d1", Status: diagnosticreport.Final, Items: []diagnosticreport.Item{{Code: "x", Name: "x", Value: "1"}}}},
			{Kind: feedback.KindSurvey, ID: "f1"}:   &feedback.Survey{Person: anna, Site: "v01", Doctor: "d1", At: now},
			chart.MedicationStatementKind.Ref("t1"): &chart.MedicationStatement{Person: anna, Dosage: chart.Dosage{Medicine: "m1", Dose: "1", Often: "qd"}, Name: "x", From: "2020-01-01", Until: "2199-12-31", Times: []string{"08:00"}, At: now, Since: now},
			chart.VisitNoteKind.Ref("v1"):           &chart.Note{Person: anna, Site: "v01", By: "d1", At: now, NoteText: chart.NoteText{Plan: "x"}},
			chart.PrescriptionKind.Ref("rx1"):       &chart.Prescription{Person: anna, Site: "v01", By: "d1", At: now, Diagnosis: "x"},
			report.PrintKind.Ref("r1.v01.1"): &report.Print{Report: "r1", Version: 1, Person: anna, Site: "v01", Copy: 1, Medium: report.AsFile,
				Asked: now, State: report.PrintWaiting},
			{Kind: safety.KindLeak, ID: "k1"}:            &safety.Leak{By: "e1", At: now, State: "done"},
			{Kind: safety.KindReached, ID: "k1." + anna}: &safety.Reached{Leak: "k1", Person: anna, State: safety.Sent, At: now, Told: now},
			printing.JobKind.Ref("j1"): &printing.Job{About: diagnosticreport.ReportKind.Ref("r1"), Person: anna, What: printing.Report, Site: "v01",
				State: printing.Failed, Asked: now, At: now},
		} {
			if err := write(tx, ref, anna, record); err != nil {
				return err
			}
		}
		return nil
	})
}

// reached tells what an attempt did to Anna's records: the code of its refusal,
// and whether she is on record as seen or written about.
func reached(t *testing.T, services []care.Service, r *row, who care.ID) (code protocol.Code, touched bool) {
	t.Helper()
	v01 := village(t, services)[1]
	annas(t, v01.Site)
	input, err := protocol.Encode(policy.StrangerInputs[r.name])
	if err != nil {
		t.Fatal(err)
	}
	before := v01.Last()
	q := care.Request{Actor: protocol.Actor{ID: who, Role: care.Resident, Method: care.ByCard, Assurance: 2, Terminal: "t1"}, Name: r.name, Input: input}
	if r.verb == "show" {
		_, err = v01.Engine.Show(context.Background(), q)
	} else {
		_, err = v01.Engine.Do(context.Background(), q)
	}
	if refusal, ok := protocol.AsRefusal(err); ok {
		code = refusal.Code
	}
	if v01.Last() > before {
		items, err := v01.Next(context.Background(), before, 10, nil)
		if err != nil {
			t.Fatal(err)
		}
		for _, it := range items {
			about := func(w protocol.Write) bool { return w.Subject == anna }
			touched = touched || it.Change.Outcome != protocol.Refused && (it.Change.Subject == anna || slices.ContainsFunc(it.Change.Writes, about))
		}
	}
	return code, touched
}

// TestAStrangerReachesNothing tries the records themselves, behind the door: an
// action or view that residents reach by a record's name must look whose it is.
func TestAStrangerReachesNothing(t *testing.T) {
	services := serviceregistry.Services()
	for _, r := range declared() {
		if policy.StrangerInputs[r.name] == nil {
			if r.owner() == "self" && r.personal && takesName(r.input) {
				t.Errorf("%s takes the name of a record from a resident: add one of Anna's to testdata/policy.json (strangerInputs)", r.name)
			}
			continue
		}
		if code, touched := reached(t, services, &r, ben); touched || code == "" && r.name != "identity.consent-page" {
			t.Errorf("%s: a stranger is answered (code %q, reached %v)", r.name, code, touched)
		}
		if code, _ := reached(t, services, &r, anna); code == "not-yours" {
			t.Errorf("%s: Anna is refused as a stranger to her own record", r.name)
		}
	}
	for name := range policy.StrangerInputs {
		if !slices.ContainsFunc(declared(), func(r row) bool { return r.name == name && slices.Contains(r.roles, care.Resident) }) {
			t.Errorf("strangerInputs names %s, which residents do not reach", name)
		}
	}
}

func takesName(t reflect.Type) bool {
	for i := range t.NumField() {
		if t.Field(i).Type == reflect.TypeFor[care.ID]() {
			return true
		}
	}
	return false
}
