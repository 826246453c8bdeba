package consult_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/visits/appointment"
)

const chestPain = "胸口痛，喘不上气"

// urgent lists a site's open tasks about the patient that are urgent or ask to settle a conflict.
func (f *fixture) urgent(at *caretest.Site) (out []care.Found[care.Task]) {
	at.Look(func(r protocol.Reader) error {
		q := care.TasksByPerson.Where(string(patient.ID), "open")
		tasks, err := care.All(r, care.TaskKind, q)
		for _, t := range tasks {
			if t.Value.Now || t.Value.Reason == "conflict" {
				out = append(out, t)
			}
		}
		return err
	})
	return out
}

func (f *fixture) oneTask(at *caretest.Site) care.Found[care.Task] {
	f.t.Helper()
	tasks := f.urgent(at)
	if len(tasks) != 1 {
		f.t.Fatalf("%d open tasks, want 1", len(tasks))
	}
	return tasks[0]
}

// alarms gives the list on the joint task's page, after checking that it has each of the texts.
func (f *fixture) alarms(at *caretest.Site, who care.Actor, texts ...string) appointment.AlarmList {
	f.t.Helper()
	list := caretest.Show[appointment.PersonPage](at, who, "appointment.person", form{"person": patient.ID}).Alarms
	for _, text := range texts {
		if !strings.Contains(fmt.Sprint(list.Rows), text) {
			f.t.Errorf("%q is not among %v", text, list.Rows)
		}
	}
	return list
}

func clearing(list appointment.AlarmList) form {
	return form{"person": patient.ID, "finding": "已上门", "seen": list.Seen}
}

func TestAlarmsOfAllServicesJoinOneTask(t *testing.T) {
	f := setUp(t)
	f.county.Seed(care.ItemRef("triage"), "", &care.Item{State: care.ItemOnline})
	began := f.Now()
	var texts []string
	var firstCase care.ID
	for i := range 70 { // more than one Change can write
		texts = append(texts, fmt.Sprintf("%s，第%d回。", chestPain, i))
		if id := f.county.Do(patient, "consult.ask", request(form{"text": texts[i]})).About.ID; i == 0 {
			firstCase = id
		}
		f.Advance(time.Second)
	}
	f.county.Do(patient, "consult.send", form{"case": firstCase, "text": "吐了好多血"})
	assessment := f.county.Do(patient, "triage.describe", form{"text": "喝了农药"}).About.ID
	inquiry := f.county.Do(patient, "advice.ask", form{"person": patient.ID, "text": "突然说话不清，半边身子不能动"}).About.ID
	f.county.Do(patient, "safety.complain", form{"title": "其他", "words": "村医不理人，我胸口疼得厉害"})
	f.county.Do(care.Machine("alarm"), care.RaiseAlarmAction, care.AlarmReport{Person: patient.ID, Flag: "RF04", Text: "叫不醒"})
	texts = append(texts, "吐了好多血", "喝了农药", "半边身子不能动", "叫不醒")
	f.Settle()

	if task := f.oneTask(f.station).Value; !task.Opened.Equal(began) || !task.Raised.Equal(f.Now()) || !task.Remote {
		t.Errorf("the task lost its place or its escalation: %+v", task)
	}
	f.alarms(f.county, doctor, texts...)
	list := f.alarms(f.station, villageDoctor, texts...)
	if strings.Contains(fmt.Sprint(list.Rows), "村医不理人") {
		t.Error("the doctor reads the complaint")
	}

	// No page closes the task unless it showed all alarms.
	f.station.Refused("new-alarm", villageDoctor, "consult.alarm-handled", form{"case": firstCase, "text": "已上门"})
	f.station.Refused("new-alarm", villageDoctor, "triage.review", form{"id": assessment, "finding": "已上门"})
	f.station.Refused("new-alarm", villageDoctor, "appointment.clear-alarm", clearing(appointment.AlarmList{}))
	f.station.Do(villageDoctor, "advice.reply", form{"inquiry": inquiry, "text": "请打 120"})
	f.station.Do(patient, "consult.send", form{"case": firstCase, "text": "现在喘不上气"})
	f.station.Refused("new-alarm", villageDoctor, "appointment.clear-alarm", clearing(list))
	f.do(f.station, villageDoctor, "appointment.clear-alarm", clearing(f.alarms(f.station, villageDoctor, "现在喘不上气")))
	if open := f.urgent(f.county); len(open) != 0 {
		t.Fatalf("still open: %+v", open)
	}

	f.Advance(time.Minute)
	f.do(f.county, patient, "consult.send", form{"case": firstCase, "text": chestPain})
	if task := f.oneTask(f.station).Value; task.IsJoint() || !task.Opened.Equal(f.Now()) {
		t.Errorf("new text after the task was closed: %+v", task)
	}
}

func TestAlarmInFinishedCaseShowsTheAdviceOnceJoined(t *testing.T) {
	f := setUp(t)
	id := f.ask(nil)
	f.do(f.station, patient, "consult.cancel", form{"case": id})
	f.do(f.station, patient, "safety.complain", form{"title": "其他", "words": chestPain})
	f.do(f.station, patient, "consult.send", form{"case": id, "text": chestPain})
	if !f.oneTask(f.county).Value.IsJoint() || !f.page(f.station, patient, id).Emergency {
		t.Error("the case page gives no advice")
	}
}

func TestJointAlarmIsReadAndClosedWithoutConsent(t *testing.T) {
	for _, who := range []care.Actor{villageDoctor, doctor} {
		f := setUp(t)
		f.county.Seed(care.ItemRef("triage"), "", &care.Item{State: care.ItemOnline})
		f.county.Do(patient, "triage.describe", form{"text": "喝了农药"})
		withdrawn := care.Consent{Person: patient.ID, Purpose: care.ConsentHealth}
		f.county.Seed(care.ConsentRef(patient.ID, care.ConsentHealth), patient.ID, &withdrawn)
		f.do(f.county, care.Machine("alarm"), care.RaiseAlarmAction, care.AlarmReport{Person: patient.ID, Text: chestPain})
		at := f.county
		if who.Role == care.Doctor {
			at = f.station
		}
		list := f.alarms(at, who, "喝了农药", chestPain)
		for _, row := range list.Rows {
			if row.Path != "" {
				t.Errorf("%s is led to %s, which needs consent", who.Role, row.Path)
			}
		}
		f.do(at, who, "appointment.clear-alarm", clearing(list))
		if open := f.urgent(f.county); len(open) != 0 {
			t.Errorf("%s left open: %+v", who.Role, open)
		}
	}
}

func TestAlarmDoesNotOpenTheChartToAnotherVillage(t *testing.T) {
	f := setUp(t)
	own, neighbour := caretest.Staff("own", care.Doctor), caretest.Staff("neighbour", care.Doctor)
	f.do(f.station, care.Machine("alarm"), care.RaiseAlarmAction, care.AlarmReport{Person: patient.ID, Text: chestPain})
	f.county.Employ(own, f.oneTask(f.county).Value.Site)
	f.county.Employ(neighbour, "v09")

	for _, view := range []protocol.ActionName{"appointment.person", "consult.person"} {
		f.county.ShowRefused("no-tie", neighbour, view, form{"person": patient.ID})
	}
	f.alarms(f.county, own, chestPain)
	f.county.StateReason(neighbour, patient.ID)
	f.alarms(f.county, neighbour, chestPain)
}

func TestAlarmRaisedWhileTheEarlierIsHandledStaysOpen(t *testing.T) {
	f := setUp(t)
	id := f.ask(form{"text": chestPain})
	seen := f.oneTask(f.station).Ref.ID
	f.station.Cut()
	f.station.Do(villageDoctor, "consult.alarm-handled", form{"case": id, "text": "已上门", "seen": seen})
	f.county.Do(patient, "consult.send", form{"case": id, "text": "又开始胸口痛"})
	f.station.Restore()
	f.Settle()
	next := f.oneTask(f.station).Ref.ID
	f.station.Refused("new-alarm", villageDoctor, "consult.alarm-handled", form{"case": id, "text": "已上门", "seen": seen})
	f.station.Do(villageDoctor, "consult.alarm-handled", form{"case": id, "text": "已上门", "seen": next})
}

func TestAlarmsRaisedApartAreJoined(t *testing.T) {
	f := setUp(t)
	f.ask(form{"text": "喝了农药"})
	f.station.Cut()
	f.station.Do(patient, "consult.ask", request(form{"text": chestPain}))
	f.county.Do(patient, "consult.ask", request(form{"text": "吐了好多血"}))
	released := care.Task{ // as a station that stores no alarms writes it
		Reason: "triage", For: care.Doctor, Site: "v01", Person: patient.ID, Now: true, State: "open", Opened: f.Now(),
		Words: "导诊提示可能有急症，请马上联系本人。", Path: "/triage/person/" + string(patient.ID),
	}
	f.station.Seed(protocol.Ref{Kind: care.KindTask, ID: "triage-emergency-a1"}, patient.ID, &released)
	f.station.Restore()
	f.Settle()
	f.Chores()
	f.Settle()
	f.oneTask(f.county)
	f.oneTask(f.station)
	f.alarms(f.station, villageDoctor, "喝了农药", chestPain, "吐了好多血", released.Path)
}

func TestDailyQuotas(t *testing.T) {
	f := setUp(t)
	for name, c := range map[protocol.ActionName]struct {
		most  int
		input func(i int) form
	}{
		"safety.complain": {10, func(int) form { return form{"title": "其他", "words": "排队太久"} }},
		"privacy.ask": {10, func(i int) form {
			return form{"person": patient.ID, "about": "correct", "words": fmt.Sprint("更正", i)}
		}},
		"consult.ask": {20, func(int) form { return request(nil) }},
	} {
		for i := range c.most {
			if id := f.station.Do(patient, name, c.input(i)).About.ID; name == "consult.ask" {
				f.station.Do(patient, "consult.cancel", form{"case": id})
			}
		}
		f.station.Refused("too-many", patient, name, c.input(c.most))
		f.Advance(24*time.Hour + time.Second)
		f.station.Do(patient, name, c.input(c.most))
	}
}
