package consult_test

import (
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/service/visits/consult"
)

func TestScreensAreTranslated(t *testing.T) {
	caretest.SoundScreens(t, consult.Service(consult.Chart{}).Screens, os.DirFS("../../../records/consultation"))
	caretest.SoundScreens(t, consult.Service(consult.Chart{}).Screens, os.DirFS("../../../records/documentreference"))
	caretest.SoundScreens(t, consult.Service(consult.Chart{}).Screens, os.DirFS("."), "screening.go", "hospital_facts.go",
		// What the allergy card writes into the chart, and the words by which messages are read.
		"青霉素", "头孢", "磺胺", "链霉素", "解热镇痛药", "海鲜", "某种药物或食物", "皮疹", "面部肿胀", "呼吸困难", "休克",
		"没有", "记不清", "过敏", "有的啊，。！ ", "吃服用打开")
}

func (f *fixture) reading(id, person care.ID, alarms ...string) care.ID {
	f.station.Seed(observation.ObservationKind.Ref(id), person, &observation.Observation{
		Person: person, Site: "v01", Device: "bp-1", Status: observation.Final, ObservedAt: f.Now(), Alarms: alarms, Code: "8867-4",
		Values: []observation.Value{{Code: "8867-4", Value: "72", Unit: "/min", Quality: observation.OK}},
	})
	return id
}

func (f *fixture) expectReceipt(id care.ID, entry int, want string) {
	f.t.Helper()
	if got := f.page(f.station, patient, id).Items[entry].Receipt.Text; got != want {
		f.t.Errorf("receipt of entry %d is %q, want %q", entry, got, want)
	}
}

func (f *fixture) readAll(at *caretest.Site, who care.Actor, id care.ID) {
	f.t.Helper()
	f.do(at, who, "consult.read", form{"case": id, "entries": f.page(at, who, id).ToRead})
}

func (f *fixture) workbench(who care.Actor) consult.Workbench {
	return caretest.Show[consult.Workbench](f.county, who, "consult.workbench", form{})
}

func offers(p consult.CasePage, prefix string) bool {
	return slices.ContainsFunc(p.Next, func(l consult.Link) bool { return strings.HasPrefix(l.Path, prefix) })
}

func TestQuestionWrittenOffline(t *testing.T) {
	f := setUp(t)
	f.station.Cut()
	id := f.pay(f.ask(form{"readings": []care.ID{f.reading("o1", patient.ID)}, "photo": photo}))
	f.do(f.station, patient, "consult.send", form{"case": id, "text": "晚上咳得多"})
	f.readAll(f.station, villageDoctor, id)
	f.expectReceipt(id, 0, "已存在本站，还没送到")

	f.Advance(3 * 24 * time.Hour)
	f.station.Restore()
	f.Settle()
	f.Chores()
	f.expect(id, consultation.Queued, "")
	f.expectReceipt(id, 0, "县里已收到，未读")
	items := f.page(f.county, doctor, f.accept(id)).Items
	if items[1].Excerpt.Device != "bp-1" || items[2].Absent == "" || items[3].Text != "晚上咳得多" {
		t.Fatalf("the doctor sees %+v", items)
	}
	f.readAll(f.county, doctor, id)
	f.expectReceipt(id, 0, "医生已读")
	f.expectReceipt(id, 2, "已存在本站，还没送到")
	f.do(f.county, care.Machine("blobs"), "media.hold", form{"media": items[2].Media})
	f.expectReceipt(id, 2, "县里已收到，未读")
	f.county.ShowRefused("no-tie", colleague, "consult.file", form{"entry": items[2].ID})
	f.county.ShowRefused("not-found", doctor, "media.picture", form{"media": items[2].Media})

	f.do(f.county, doctor, "consult.send", form{"case": id, "text": "胸痛就打 120"})
	f.do(f.county, doctor, "consult.close", conclusion(id))
	f.expect(id, consultation.Closed, consultation.Completed)
	p := f.page(f.station, patient, id)
	if p.Advice != "多喝水" || !offers(p, "/feedback/visit/") || p.Pay.Paid != questionFee || len(p.ToRead) != 2 { // reply and advice
		t.Errorf("the patient sees %+v", p)
	}
	if review := f.page(f.county, supervisor, id); len(review.Items) != len(p.Items) || review.Items[0].Change == "" {
		t.Errorf("the supervisor sees %+v", review.Items)
	}
}

func TestUnfinishedCasesAreRefunded(t *testing.T) {
	wait := func(f *fixture, _ care.ID) { f.Advance(25 * time.Hour); f.Chores() }
	for name, tc := range map[string]struct {
		end  func(*fixture, care.ID)
		want consultation.Outcome
	}{
		"not accepted": {wait, consultation.Expired},
		"not answered": {func(f *fixture, id care.ID) { wait(f, f.accept(id)) }, consultation.Expired},
		"declined": {func(f *fixture, id care.ID) {
			f.do(f.county, doctor, "consult.decline", form{"case": id, "text": "请问皮肤科"})
		}, consultation.Declined},
		"referred": {func(f *fixture, id care.ID) {
			f.do(f.county, doctor, "consult.terminate", form{"case": f.accept(id), "cause": "changed", "text": "请来拍片"})
			if p := f.page(f.station, patient, id); p.Reason != "请来拍片" || !offers(p, "/appointment") {
				f.t.Errorf("reason %q, next %v", p.Reason, p.Next)
			}
		}, consultation.Referred},
		"cancelled offline while accepted": {func(f *fixture, id care.ID) {
			f.station.Cut()
			f.do(f.station, patient, "consult.cancel", form{"case": f.accept(id)})
			f.station.Restore()
			f.Settle()
		}, consultation.Cancelled},
	} {
		t.Run(name, func(t *testing.T) {
			f := setUp(t)
			id := f.pay(f.ask(nil))
			tc.end(f, id)
			f.expect(id, consultation.Closed, tc.want)
			if pay := f.page(f.station, patient, id).Pay; pay.State != billing.OrderRefunding {
				t.Errorf("order is %+v", pay)
			}
		})
	}
}

func TestUnpaidAndAbandonedCasesExpire(t *testing.T) {
	f := setUp(t)
	answered, unpaid := f.active(), f.ask(form{"doctor": colleague.ID})
	f.county.ShowRefused("no-tie", colleague, "consult.case", form{"case": unpaid})
	f.do(f.county, doctor, "consult.send", form{"case": answered, "text": "有痰吗"})
	f.Advance(25 * time.Hour)
	f.Chores()
	f.expect(unpaid, consultation.Closed, consultation.Expired)
	f.expect(answered, consultation.Active, "")
	noted := f.accept(f.pay(f.do(f.station, f.register("ben", "1960-01-01"), "consult.ask", request(form{"person": "ben"}))))
	f.do(f.county, doctor, "consult.note", conclusion(noted))
	f.Advance(15 * 24 * time.Hour)
	f.Chores()
	f.expect(answered, consultation.Closed, consultation.Expired)
	f.expect(noted, consultation.Active, "")
}

func TestLateMessageReachesTheDoctor(t *testing.T) {
	f := setUp(t)
	id := f.pay(f.ask(nil))
	f.station.Cut()
	f.do(f.station, patient, "consult.send", form{"case": id, "text": "又发烧了"})
	f.do(f.station, patient, "consult.cancel", form{"case": id})
	f.readAll(f.county, doctor, f.accept(id))
	f.do(f.county, doctor, "consult.close", conclusion(id))
	f.station.Restore()
	f.Settle()
	f.expect(id, consultation.Closed, consultation.Completed)
	if f.openTasks(f.county, id) != 1 || f.workbench(doctor).Closed[0].Unread != 1 {
		t.Fatal("the doctor is not told of the late message")
	}
	if f.readAll(f.county, doctor, id); f.openTasks(f.county, id) != 0 {
		t.Error("reading it leaves the task open")
	}
}

func TestRedFlagStopsTheCase(t *testing.T) {
	const danger = "胸口疼，喘不上气"
	offline := func(action protocol.ActionName, in form) func(*fixture) care.ID {
		return func(f *fixture) care.ID {
			f.station.Cut()
			f.reading("o1", patient.ID, "RF13")
			return f.do(f.station, patient, action, request(in))
		}
	}
	for name, raise := range map[string]func(*fixture) care.ID{
		"incomplete request": offline("consult.ask", form{"text": danger, "agreed": false}),
		"history":            offline("consult.ask", form{"history": "高血压，现在胸口疼"}),
		"reading":            offline("consult.ask", form{"readings": []string{"o1"}}),
		"interpretation":     offline("consult.interpret", form{"text": danger}),
		"message by phone": func(f *fixture) care.ID {
			id := f.active()
			f.do(f.county, patient, "consult.send", form{"case": id, "text": danger})
			return id
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := setUp(t)
			id := raise(f)
			if p := f.page(f.station, patient, id); !p.Emergency || p.Compose != nil || f.openTasks(f.station, id) != 1 {
				t.Fatalf("no alarm: %+v", p)
			}
			f.station.Refused("red-flag", patient, "consult.ask", request(nil))
			f.do(f.station, villageDoctor, "consult.alarm-handled", form{"case": id, "text": "已上门"})
			f.station.Restore()
			f.expect(f.ask(form{"text": "没有胸痛，只是咳嗽", "history": "心梗"}), consultation.Unpaid, "")
			f.expect(id, consultation.Closed, consultation.RedFlag)
		})
	}
}

func TestHandOverNeedsANewAcceptance(t *testing.T) {
	f := setUp(t)
	id := f.active()
	f.do(f.county, doctor, "consult.hand-over", form{"case": id, "doctor": colleague.ID, "text": "下班了"})
	f.county.Refused("not-accepted", colleague, "consult.send", form{"case": id, "text": "您好"})
	f.do(f.county, verified(colleague), "consult.accept", form{"case": id})
	f.county.Refused("not-responsible", doctor, "consult.close", conclusion(id))
	if len(f.workbench(doctor).Active) != 1 {
		t.Error("the first doctor no longer takes part")
	}
	f.do(f.county, colleague, "consult.close", conclusion(id))
	f.expect(id, consultation.Closed, consultation.Completed)
}

func TestQueueIsOrderedByUrgencyThenWait(t *testing.T) {
	f := setUp(t)
	for _, id := range []care.ID{"first", "second", "urgent"} {
		f.Advance(time.Minute)
		f.pay(f.do(f.station, f.register(id, "1960-01-01"), "consult.ask", request(form{"person": id, "worsening": id == "urgent"})))
	}
	var got []string
	for _, row := range f.workbench(doctor).Queue {
		got = append(got, row.Patient)
	}
	if !slices.Equal(got, []string{"urgent", "first", "second"}) {
		t.Errorf("queue %v", got)
	}
}

func TestProtectedMessageNeedsAnOpening(t *testing.T) {
	f := setUp(t)
	id := f.accept(f.pay(f.ask(form{"text": "我有艾滋病，最近咳嗽"})))
	if e := f.page(f.county, doctor, id).Items[0]; e.Text != "" || e.Unread || !strings.HasPrefix(e.Path, "/privacy/special/") {
		t.Errorf("before opening: %+v", e)
	}
	f.do(f.county, doctor, "privacy.open-special", form{"person": patient.ID, "why": "网上接诊需要"})
	if e := f.page(f.county, doctor, id).Items[0]; !strings.Contains(e.Text, "艾滋病") {
		t.Errorf("after opening: %+v", e)
	}
}

func TestShortAnswersAreMessages(t *testing.T) {
	f := setUp(t)
	id := f.active()
	for _, text := range []string{"无", "没有", "不详", "？", "👍"} {
		f.do(f.station, patient, "consult.send", form{"case": id, "text": text})
		if items := f.page(f.county, doctor, id).Items; items[len(items)-1].Text != text {
			t.Errorf("%q did not arrive", text)
		}
	}
}

func TestGuardianAsksForAChild(t *testing.T) {
	f := setUp(t)
	child := f.register("child", "2024-01-01").ID
	guardian := f.station.MayActFor(patient.ID, child, care.ErrandWhole)
	id := f.do(f.station, guardian, "consult.ask", request(form{"person": child}))
	if p := f.page(f.station, guardian, id); p.Person != child || p.By != patient.ID || p.Terms == "" {
		t.Errorf("case is %+v", p.Case)
	}
}
