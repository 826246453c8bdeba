package serviceregistry_test

import (
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/oversight/audit"
	"xiangyi/protocol/care/service/visits/appointment"
)

func TestAnAlarmGivesACountyDoctorOnlyWhatHandlingItNeeds(t *testing.T) {
	const text = "胸口痛，喘不上气"
	type fields = map[string]any
	for name, sources := range map[string][]protocol.ActionName{
		"triage": {"triage.describe"}, "question": {"advice.ask"}, "joint": {"triage.describe", "advice.ask"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newSpecialWorld(t)
			w.dispensed("amlodipine", "苯磺酸氨氯地平片", 0, 0)
			county, person, id := w.County(), byPerson{w.resident.ID}, care.ID("")
			for _, action := range sources {
				in := fields{"text": text}
				if action == "advice.ask" {
					in["person"] = w.resident.ID
				}
				id = w.v01.Do(w.resident, action, in).About.ID
			}
			w.Settle()

			county.Refused("not-attending", inCounty, "privacy.open-special", fields{"person": w.resident.ID, "why": "处理急症提示"})
			county.ShowRefused("not-attending", inCounty, "privacy.copy", person)
			county.ShowRefused("no-tie", inCounty, "taking.person", person)
			if chart, _ := w.page(county, inCounty, "identity.person", person); strings.Contains(chart, "氨氯地平") ||
				strings.Contains(chart, "/privacy/person/") {
				t.Errorf("the chart is open, or offers the copy: %s", chart)
			}
			county.Do(inCounty, "identity.reveal", fields{"person": w.resident.ID, "why": "call"})

			view, in, action, done := protocol.ActionName("triage.person"), any(person), protocol.ActionName("triage.review"),
				fields{"id": id, "finding": "已叫救护车"}
			switch name {
			case "question":
				view, in, action, done = "advice.inquiry", fields{"inquiry": id}, "advice.reply", fields{"inquiry": id, "text": "已叫救护车"}
			case "joint":
				page := caretest.Show[appointment.PersonPage](county, inCounty, "appointment.person", person)
				if !page.AlarmOnly || page.PageTitle() != "处理急症提示" {
					t.Errorf("the page is %+v", page)
				}
				view, action = "appointment.person", "appointment.clear-alarm"
				done = fields{"person": w.resident.ID, "finding": "已叫救护车", "seen": page.Alarms.Seen}
			}
			if got, _ := w.page(county, inCounty, view, in); !strings.Contains(got, text) {
				t.Errorf("%s lacks the alarm's words: %s", view, got)
			}
			read := latest(t, county)
			if read.Purpose != care.ForAlarm || read.Subject != w.resident.ID {
				t.Errorf("the read is audited as %s about %q", read.Purpose, read.Subject)
			}
			county.Do(inCounty, action, done)
			county.ShowRefused("no-tie", inCounty, view, in)

			entry := audit.Entry{Actor: read.Actor.ID, Role: read.Actor.Role, Action: read.Action, How: "seen", Purpose: read.Purpose}
			day := audit.Day{Person: w.resident.ID, On: w.Now(), Entries: []audit.Entry{entry, entry}}
			county.Seed(protocol.Ref{Kind: audit.KindDay, ID: "day"}, w.resident.ID, &day)
			w.Settle()
			if looks, _ := w.page(w.v01, w.resident, "identity.my-looks", nil); strings.Count(looks, "处理您的急症提示") != 1 {
				t.Errorf("the resident reads %s", looks)
			}
		})
	}
}

func TestBookingListsNameOnlyADoctorsOwnPatients(t *testing.T) {
	w := newSpecialWorld(t)
	county, scheduler := w.County(), caretest.Staff("s01", care.Scheduler)
	for _, q := range appointment.Initial() {
		if q.Name == "appointment.publish-form" || q.Name == "appointment.set-department" {
			county.Run(q)
		}
	}
	own := caretest.Staff("d05", care.CountyDoctor)
	county.Seed(care.StaffKind.Ref(own.ID), "", &care.StaffMember{Name: "李医生", Roles: []care.Role{care.CountyDoctor}})
	day := w.Now().AddDate(0, 0, 3)
	session := county.Do(scheduler, "appointment.open", appointment.OpenInput{
		Doctor: own.ID, Department: "c2-02", Date: day.Format("2006-01-02"),
		From: "08:30", To: "09:10", Minutes: 10, Places: 1, Fee: "10",
	}).About.ID
	county.Do(w.resident, "appointment.book", appointment.Booking{Slot: session + ".0830.1"})
	county.Seed(appointment.AppointmentKind.Ref("asked"), w.resident.ID, &appointment.Appointment{
		Person: w.resident.ID, Doctor: own.ID, Session: session, State: appointment.Requested, Start: day, End: day, At: w.Now(),
	})
	for view, in := range map[protocol.ActionName]any{
		"appointment.queue": map[string]any{"session": session}, "appointment.requests": nil,
	} {
		for _, who := range []protocol.Actor{own, scheduler, inCounty} {
			if got, _ := w.page(county, who, view, in); strings.Contains(got, "石大妹") != (who != inCounty) {
				t.Errorf("%s as %s: %s", view, who.ID, got)
			}
		}
	}
}
