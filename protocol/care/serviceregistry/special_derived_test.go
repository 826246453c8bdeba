package serviceregistry_test

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/service/education/advice"
	"xiangyi/protocol/care/service/operations/catalogue"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/care/service/visits/triage"
	"xiangyi/protocol/care/serviceregistry"
)

// specialWorld is a station with one resident. What it seeds has no label, as if an earlier release had stored it.
type specialWorld struct {
	*caretest.World
	t        *testing.T
	v01      *caretest.Site
	resident protocol.Actor
}

func newSpecialWorld(t *testing.T) *specialWorld {
	w := &specialWorld{World: caretest.New(t, serviceregistry.Services()...), t: t}
	w.v01 = w.Station("v01")
	w.County().Run(catalogue.Initial()...)
	for _, item := range []string{triage.Item, advice.Item} {
		w.County().Seed(care.ItemRef(item), "", care.Item{State: care.ItemOnline})
	}
	person := care.Person{Name: "石大妹", Sex: "2", Birth: "1986-03-01"}
	w.resident = w.v01.Register("p1", person, care.ConsentBasic, care.ConsentHealth)
	w.Settle()
	return w
}

// dispensed puts a medicine on the resident's list, from a prescription and a note with the given labels.
func (w *specialWorld) dispensed(id care.ID, name string, ofPrescription, ofNote protocol.Class) {
	person := w.resident.ID
	plant(w.t, w.v01, func(tx protocol.Tx) error {
		note := protocol.Draft{Ref: chart.VisitNoteKind.Ref(id), Subject: person, Class: ofNote}
		if _, err := care.Write(tx, chart.VisitNoteKind, note, &chart.Note{Person: person, At: tx.Now(), NoteText: chart.NoteText{Diagnosis: "复诊"}}); err != nil {
			return err
		}
		draft := protocol.Draft{Ref: chart.PrescriptionKind.Ref(id), Subject: person, Class: ofPrescription}
		if _, err := care.Write(tx, chart.PrescriptionKind, draft, &chart.Prescription{Person: person, Note: id, At: tx.Now()}); err != nil {
			return err
		}
		return write(tx, chart.MedicationStatementKind.Ref(id), person, &chart.MedicationStatement{
			Person: person, Dosage: chart.Dosage{Medicine: id, Dose: "1", Often: "qd"}, Name: name, Amount: "1 片",
			From: tx.Now().Format(time.DateOnly), Until: "2199-12-31", Because: draft.Ref, At: tx.Now(),
		})
	})
}

// page returns all that a view gives to its template, and whether the banner offers an opening.
func (w *specialWorld) page(at *caretest.Site, who protocol.Actor, view protocol.ActionName, in any) (string, bool) {
	w.t.Helper()
	input, err := json.Marshal(in)
	if err != nil {
		w.t.Fatal(err)
	}
	var body any
	offered := false
	err = chart.ShowWhile(w.t.Context(), at.Engine, care.Request{Actor: who, Name: view, Input: input}, func(b any, h *chart.Banner) {
		body, offered = b, h != nil && h.Withheld
	})
	if err != nil {
		w.t.Fatalf("%s as %s: %v", view, who.ID, err)
	}
	text, err := json.Marshal(body)
	if err != nil {
		w.t.Fatal(err)
	}
	return string(text), offered
}

func (w *specialWorld) shows(who protocol.Actor, view protocol.ActionName, in any, shown string, hidden ...string) {
	w.t.Helper()
	got, _ := w.page(w.v01, who, view, in)
	if !strings.Contains(got, shown) {
		w.t.Errorf("%s as %s lacks %s: %s", view, who.ID, shown, got)
	}
	for _, text := range hidden {
		if strings.Contains(got, text) {
			w.t.Errorf("%s as %s shows %s: %s", view, who.ID, text, got)
		}
	}
}

func (w *specialWorld) open(at *caretest.Site, who protocol.Actor) {
	w.t.Helper()
	at.Do(who, "privacy.open-special", map[string]any{"person": w.resident.ID, "why": "接诊需要查看"})
}

func TestMedicinesFollowTheirProtectedPrescription(t *testing.T) {
	w := newSpecialWorld(t)
	w.dispensed("risperidone", "利培酮片", protocol.ClassSensitive, protocol.ClassSensitive)
	w.dispensed("metformin", "盐酸二甲双胍片", 0, protocol.ClassSensitive) // the note was marked later
	w.dispensed("amlodipine", "苯磺酸氨氯地平片", 0, 0)
	person, hidden := byPerson{w.resident.ID}, []string{"利培酮", "二甲双胍"}

	w.shows(atStation, "taking.person", person, "氨氯地平", hidden...)
	w.shows(atStation, "identity.person", person, "氨氯地平", hidden...)
	if _, offered := w.page(w.v01, atStation, "taking.person", person); !offered {
		t.Error("the list does not lead to an opening")
	}
	w.v01.Refused("special", atStation, "taking.stop", map[string]any{"taking": "risperidone", "why": "不用了"})
	w.v01.Refused("special", atStation, "taking.remind", map[string]any{"taking": "metformin", "shift": "usual"})

	w.shows(w.resident, "taking.mine", nil, "利培酮")
	w.v01.Do(w.resident, "taking.remind", map[string]any{"taking": "risperidone", "shift": "usual"})
	if profile, _ := w.page(w.v01, w.resident, "advice.profile", nil); strings.Count(profile, "来自在吃的药") != 1 {
		t.Errorf("only the blood pressure tablets should give a trait: %s", profile)
	}
	w.v01.Look(func(r protocol.Reader) error {
		told, err := care.ToldOf(r, serviceregistry.Services(), w.resident.ID)
		raw, _ := json.Marshal(told)
		if got := string(raw); !strings.Contains(got, "氨氯地平") || strings.Contains(got, "利培酮") || strings.Contains(got, "二甲双胍") {
			t.Errorf("another county reads %s", got)
		}
		return err
	})

	w.open(w.v01, atStation)
	w.shows(atStation, "taking.person", person, "利培酮")
	w.shows(colleague, "taking.person", person, "氨氯地平", hidden...)
	w.v01.Do(atStation, "taking.stop", map[string]any{"taking": "risperidone", "why": "不用了"})
}

func TestEmergencyChecksReadProtectedMedicines(t *testing.T) {
	for _, takes := range []bool{false, true} {
		w := newSpecialWorld(t)
		if takes {
			w.dispensed("warfarin", "华法林钠片", protocol.ClassSensitive, protocol.ClassSensitive)
		}
		id := w.v01.Do(w.resident, "triage.describe", map[string]any{"text": "撞到头了"}).About.ID
		page := caretest.Show[triage.AssessmentPage](w.v01, w.resident, "triage.assessment", map[string]any{"id": id})
		if (page.Flag != "") != takes {
			t.Errorf("on warfarin %v: triage says %s", takes, page.Urgency)
		}
		asked := w.v01.Do(w.resident, "advice.ask", map[string]any{"person": w.resident.ID, "text": "撞到头了"}).About
		w.v01.Look(func(r protocol.Reader) error {
			q, _, err := care.Read(r, advice.InquiryKind, asked.ID)
			if (q.Flag != "") != takes || len(q.Traits) > 0 {
				t.Errorf("on warfarin %v: advice has flag %q and traits %v", takes, q.Flag, q.Traits)
			}
			return err
		})
	}
}

func TestAProtectedAlarmStaysAnAlarm(t *testing.T) {
	w := newSpecialWorld(t)
	const text = "我有艾滋病，现在胸口痛，喘不上气"
	person := byPerson{w.resident.ID}
	id := w.v01.Do(w.resident, "triage.describe", map[string]any{"text": text}).About.ID
	inquiry := map[string]any{
		"inquiry": w.v01.Do(w.resident, "advice.ask", map[string]any{"person": w.resident.ID, "text": text}).About.ID,
	}
	w.shows(atStation, "triage.person", person, `"urgency":"emergency"`, "艾滋")
	w.shows(atStation, "advice.inquiry", inquiry, `"flag":"RF`, "艾滋")
	w.shows(atStation, "advice.person", person, care.Withheld, "艾滋")
	w.shows(w.resident, "triage.assessment", map[string]any{"id": id}, text)

	w.open(w.v01, colleague)
	w.shows(colleague, "triage.person", person, text)
	w.shows(colleague, "advice.inquiry", inquiry, text)
	w.shows(colleague, "appointment.person", person, text)

	// Closing the alarm needs no opening.
	w.shows(atStation, "appointment.person", person, care.Withheld, "艾滋")
	seen := caretest.Show[appointment.PersonPage](w.v01, atStation, "appointment.person", person).Alarms.Seen
	w.v01.Do(atStation, "appointment.clear-alarm", map[string]any{"person": w.resident.ID, "finding": "已叫救护车", "seen": seen})
}

func TestAProtectedPrevisitAnswerIsWithheldAndItsAlarmIsNot(t *testing.T) {
	w := newSpecialWorld(t)
	county, scheduler := w.County(), caretest.Staff("s01", care.Scheduler)
	for _, q := range appointment.Initial() {
		if q.Name == "appointment.publish-form" || q.Name == "appointment.set-department" {
			county.Run(q)
		}
	}
	county.Seed(care.StaffKind.Ref("d05"), "", &care.StaffMember{Name: "李医生", Roles: []care.Role{care.CountyDoctor}})
	session := county.Do(scheduler, "appointment.open", appointment.OpenInput{
		Doctor: "d05", Department: "c2-02", Date: w.Now().AddDate(0, 0, 3).Format(time.DateOnly),
		From: "08:30", To: "09:10", Minutes: 10, Places: 1, Fee: "10",
	}).About.ID
	id := county.Do(w.resident, "appointment.book", appointment.Booking{Slot: session + ".0830.1"}).About.ID
	const text = "我有艾滋病，走路时胸口疼"
	county.Do(w.resident, "appointment.answer", appointment.AnswerInput{Appointment: id, Question: "temperature", Value: "38.6"})
	asked := county.Do(w.resident, "appointment.answer", appointment.AnswerInput{Appointment: id, Question: "more", Value: text}).Asks
	county.Do(w.resident, "triage.confirm", map[string]any{"id": asked, "question": "now:RF02", "value": "yes"})
	w.Settle()
	visit, question := map[string]any{"appointment": id}, map[string]any{"appointment": id, "q": "more"}

	w.shows(atStation, "appointment.one", visit, "38.6", "艾滋")
	w.shows(atStation, "appointment.one", visit, "急症提示")
	w.shows(w.resident, "appointment.form", question, text)
	son := w.v01.Register("p2", care.Person{Name: "石小宝", Birth: "2006-01-01"}, care.ConsentBasic)
	proxy := w.v01.MayActFor(son.ID, w.resident.ID, care.ErrandBooking)
	w.shows(proxy, "appointment.form", question, "textarea", "艾滋", care.Withheld)
	w.shows(proxy, "appointment.form", visit, `"Emergency":{`, "艾滋")
	if got, _ := w.page(county, scheduler, "appointment.one", visit); strings.Contains(got, "艾滋") {
		t.Errorf("the scheduler reads %s", got)
	}

	county.Refused("not-attending", inCounty, "privacy.open-special", map[string]any{"person": w.resident.ID, "why": "处理急症提示"})
	w.open(w.v01, atStation)
	w.shows(atStation, "appointment.one", visit, text)
}

func TestAComplaintIsReadAsWrittenByItsHandler(t *testing.T) {
	w := newSpecialWorld(t)
	const text = "我有艾滋病，医生不肯给我看病"
	id := w.v01.Do(w.resident, "safety.complain", map[string]any{"title": "被拒诊", "words": text}).About.ID
	w.Settle()
	if got, _ := w.page(w.County(), supervisor, "safety.matter", map[string]any{"matter": id}); !strings.Contains(got, text) {
		t.Errorf("the supervisor reads %s", got)
	}
}

func TestASavedProtectedReportNeedsAnOpening(t *testing.T) {
	w := newSpecialWorld(t)
	w.County().Do(care.Machine("hospital"), report.Receive, diagnosticreport.Incoming{
		Person: w.resident.ID, Name: "石大妹", Content: diagnosticreport.Content{
			Source: "c1", Number: "1", Version: 1, Category: diagnosticreport.Lab, Title: "传染病筛查", Issued: w.Now(),
			Issuer: "示范县医院", Reviewer: "d77", Status: diagnosticreport.Final,
			Items: []diagnosticreport.Item{{Code: "x", Name: "抗-HIV", Value: "阴性"}},
		},
	})
	w.Settle()
	w.v01.Seed(report.PrintKind.Ref("saved"), w.resident.ID, &report.Print{
		Report: report.ReportID("c1", "1"), Version: 1, Person: w.resident.ID, Site: "v01", Medium: report.AsFile,
	})
	saved := map[string]any{"print": "saved"}
	son := w.v01.Register("p2", care.Person{Name: "石小宝", Birth: "2006-01-01"}, care.ConsentBasic)
	w.v01.ShowRefused("special", w.v01.MayActFor(son.ID, w.resident.ID, care.ErrandResults), report.File, saved)
	w.v01.ShowRefused("special", atStation, report.File, saved)
	w.shows(w.resident, report.File, saved, "HIV")
	w.open(w.v01, atStation)
	w.shows(atStation, report.File, saved, "HIV")
}

func TestAProtectedQuestionIsAnsweredAfterAnOpening(t *testing.T) {
	w := newSpecialWorld(t)
	id := w.v01.Do(w.resident, "advice.ask", map[string]any{"person": w.resident.ID, "text": "我有肺结核，能喝酒吗"}).About.ID
	w.v01.Do(w.resident, "advice.escalate", map[string]any{"inquiry": id})
	reply := map[string]any{"inquiry": id, "text": "吃利福平期间不要喝酒"}
	w.v01.Refused("special", atStation, "advice.reply", reply)
	w.open(w.v01, atStation)
	w.v01.Do(atStation, "advice.reply", reply)
	w.shows(colleague, "advice.inquiry", map[string]any{"inquiry": id}, care.Withheld, "结核", "利福平")
}

func TestAMedicineThatRevealsAConditionIsProtected(t *testing.T) {
	w := newSpecialWorld(t)
	person := byPerson{w.resident.ID}
	w.dispensed("amlodipine", "苯磺酸氨氯地平片", 0, 0)
	w.dispensed("efavirenz", "依非韦伦片", 0, 0) // under the diagnosis 复诊
	w.v01.Seed(chart.PrescriptionKind.Ref("older"), w.resident.ID, &map[string]any{
		"person": w.resident.ID, "at": w.Now(), "diagnosis": "失眠", "lines": []map[string]any{{"name": "奥氮平片"}},
	})
	w.v01.Do(w.resident, "triage.describe", map[string]any{"text": "这两天没吃异烟肼，膝盖疼"})

	w.shows(atStation, "taking.person", person, "氨氯地平", "依非韦伦")
	w.shows(atStation, "identity.person", person, "氨氯地平", "依非韦伦", "奥氮平", "异烟肼")
	w.shows(atStation, "triage.person", person, care.Withheld, "异烟肼")
	w.v01.ShowRefused("special", atStation, "prescription.sheet", map[string]any{"prescription": "older"})
	w.shows(w.resident, "taking.mine", nil, "依非韦伦")
	w.open(w.v01, atStation)
	w.shows(atStation, "taking.person", person, "依非韦伦")

	written, _ := json.Marshal(map[string]any{"diagnosis": "失眠", "lines": []map[string]any{{"name": "奥氮平片"}}})
	if !care.Special("prescription", written) {
		t.Error("a new prescription would get no label")
	}
	allergic := func(protocol.Reader, care.ID) ([]chart.Allergy, error) {
		return []chart.Allergy{{Words: "异烟肼过敏，多替拉韦过敏"}}, nil
	}
	w.v01.Look(func(r protocol.Reader) error {
		known, err := chart.KnownAllergies(r, []care.Service{{Contributes: []care.Contribution{chart.Allergies(allergic)}}}, w.resident.ID)
		if len(known) == 0 || !strings.Contains(known[0].Words, "异烟肼") || !strings.Contains(known[0].Words, "多替拉韦") {
			t.Errorf("the banner hides an allergen: %+v", known)
		}
		return err
	})
}

func TestAWeakSessionReadsNeitherCopyNorProtectedRecords(t *testing.T) {
	w := newSpecialWorld(t)
	w.dispensed("risperidone", "利培酮片", protocol.ClassSensitive, protocol.ClassSensitive)
	w.dispensed("amlodipine", "苯磺酸氨氯地平片", 0, 0)
	byCode, shared := w.resident, w.resident
	byCode.Assurance, byCode.Terminal = 1, care.PhoneTerminal
	shared.Assurance, shared.Method = 1, care.BySMS
	for _, weak := range []protocol.Actor{byCode, shared} {
		for _, view := range []protocol.ActionName{"privacy.copy", "privacy.file", "privacy.paper"} {
			w.v01.ShowRefused("assurance", weak, view, nil)
		}
		w.v01.ShowRefused("assurance", weak, "prescription.read", map[string]any{"prescription": "risperidone"})
		w.shows(weak, "taking.mine", nil, "氨氯地平", "利培酮")
	}
	w.shows(w.resident, "taking.mine", nil, "利培酮")
}
