package consult_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/care/service/visits/triage"
)

const doubtful = "这两天拉黑便"

// askDoubtful opens a paid case whose named question about a danger sign waits.
func (f *fixture) askDoubtful(text string) (answer care.Answer, first triage.ConfirmPage) {
	f.t.Helper()
	answer = f.station.Do(patient, "consult.ask", request(form{"text": text}))
	if answer.Asks == "" {
		f.t.Fatalf("%s leads to no question", text)
	}
	for _, step := range []string{screening.WhoQuestion, screening.SignsQuestion} {
		f.station.Do(patient, "triage.confirm", form{"id": answer.Asks, "question": step, "value": "no"})
	}
	f.Settle()
	f.pay(answer.About.ID)
	return answer, caretest.Show[triage.ConfirmPage](f.station, patient, "triage.question", form{"id": answer.Asks})
}

func (f *fixture) queue() []consult.CaseRow {
	return caretest.Show[consult.Workbench](f.county, doctor, "consult.workbench", nil).Queue
}

func TestDoctorSeesTodayWithReasonsAndAnswers(t *testing.T) {
	f := setUp(t)
	earlier := f.register("berta", "1960-01-01")
	f.pay(f.do(f.station, earlier, "consult.ask", request(form{"person": earlier.ID})))
	f.Advance(time.Minute)
	answer, first := f.askDoubtful(doubtful)
	id := answer.About.ID
	if row := f.queue()[0]; row.ID != id || row.Rating != "危险信号待确认" {
		t.Errorf("before the answers the queue begins with %+v", row)
	}
	if outcome := f.outcome(patient, answer, -1); !strings.HasSuffix(outcome, "today") {
		t.Fatalf("the resident met %s", outcome)
	}
	f.Settle()
	f.Advance(time.Hour)
	if rows := f.queue(); rows[0].ID != id || rows[0].Rating != "需今日就医" || rows[1].Rating != "" {
		t.Errorf("the queue is %+v", rows)
	}
	shown := f.page(f.county, doctor, id).Screenings
	if len(shown) != 1 || len(shown[0].Reasons) == 0 || len(shown[0].Complaint.Answers) != 3 {
		t.Fatalf("the case shows %+v", shown)
	}
	if reply := shown[0].Complaint.Answers[2]; reply.Wording != first.Wording || shown[0].Answer(reply) != "否" {
		t.Errorf("the last answer is %+v", reply)
	}
	for _, who := range []care.Actor{supervisor, patient} {
		if p := f.page(f.county, who, id); p.Rating != "" || len(p.Screenings) > 0 {
			t.Errorf("%s sees %+v", who.Role, p.Screenings)
		}
	}
	f.county.ShowRefused("no-tie", colleague, "consult.case", form{"case": id})
}

func TestProtectedComplaintShowsOnlyItsRatingUntilOpened(t *testing.T) {
	f := setUp(t)
	answer, _ := f.askDoubtful("我有艾滋病，" + doubtful)
	f.outcome(patient, answer, -1)
	f.Settle()
	p := f.page(f.county, doctor, answer.About.ID)
	if s := p.Screenings; p.Rating != "需今日就医" || !s[0].Withheld() || len(s[0].Reasons) > 0 || strings.Contains(fmt.Sprint(s), "艾滋") {
		t.Errorf("unopened, it is %s: %+v", p.Rating, s)
	}
	f.do(f.county, doctor, "privacy.open-special", form{"person": patient.ID, "why": "接诊需要了解病史"})
	if s := f.page(f.county, doctor, answer.About.ID).Screenings[0]; s.Withheld() || len(s.Reasons) == 0 {
		t.Errorf("opened, it is %+v", s)
	}
}

func TestCaseStaysListedWithoutItsRatingAfterConsentIsWithdrawn(t *testing.T) {
	f := setUp(t)
	f.askDoubtful(doubtful)
	f.county.Seed(care.ConsentRef(patient.ID, care.ConsentHealth), patient.ID, &care.Consent{Person: patient.ID})
	if rows := f.queue(); len(rows) != 1 || rows[0].Rating != "" {
		t.Errorf("the queue is %+v", rows)
	}
}

func TestMarkingAComplaintWorseShowsTheScreenAgain(t *testing.T) {
	for _, worsening := range []bool{false, true} {
		f := setUp(t)
		first := f.station.Do(patient, "consult.ask", request(nil))
		for _, step := range []string{screening.WhoQuestion, screening.SignsQuestion} {
			f.station.Do(patient, "triage.confirm", form{"id": first.Asks, "question": step, "value": "no"})
		}
		f.station.Do(patient, "consult.cancel", form{"case": first.About.ID})
		again := f.station.Do(patient, "consult.ask", request(form{"worsening": worsening}))
		if again.Asks == "" {
			t.Fatal("a second consultation does not ask who is ill")
		}
		again = f.station.Do(patient, "triage.confirm", form{"id": again.Asks, "question": screening.WhoQuestion, "value": "no"})
		if asked := again.Asks != ""; asked != worsening {
			t.Errorf("worsening %v: screen %v", worsening, asked)
		}
	}
}

func TestAlarmSaysWhoIsIll(t *testing.T) {
	const child, sign = "替他人咨询：孩子", "<li>喘得急"
	for name, c := range map[string]struct {
		who, tick, message string
		forChild           bool
	}{
		"a child's tick":          {who: "child", tick: "breath", forChild: true},
		"a child's later message": {who: "child", message: "现在抽搐了，叫不醒", forChild: true},
		"the writer":              {message: "现在抽搐了，叫不醒"},
	} {
		t.Run(name, func(t *testing.T) {
			f := setUp(t)
			asked := f.station.Do(patient, "consult.ask", request(form{"text": "这两天有点咳嗽"}))
			f.Settle()
			f.pay(asked.About.ID)
			tap := func(question, choice string, yes bool) {
				value := map[bool]string{true: "yes", false: "no"}[yes]
				f.station.Do(patient, "triage.confirm", form{"id": asked.Asks, "question": question, "value": value, "choice": choice})
			}
			tap(screening.WhoQuestion, c.who, c.who != "")
			f.Settle()
			if who := f.page(f.county, doctor, asked.About.ID).WhoIsIll.ZH; (who != "") != c.forChild {
				t.Errorf("the case is about %q", who)
			}
			tap(screening.SignsQuestion, c.tick, c.tick != "")
			if c.tick != "" {
				tap("signs:now", "", true)
			} else {
				f.station.Do(patient, "consult.send", form{"case": asked.About.ID, "text": c.message})
			}
			f.Settle()
			pages := caretest.PagesOf(t, consult.Service(consult.Chart{}))
			for site, viewer := range map[*caretest.Site]care.Actor{f.station: villageDoctor, f.county: colleague} {
				body := caretest.Show[any](site, viewer, "consult.alarm", form{"case": asked.About.ID})
				html := pages.Show("consult/alarm", body, screen.Chinese, screen.Mode{})
				namesChild, namesSign := strings.Contains(html, child), strings.Contains(html, sign)
				if namesChild != c.forChild || namesSign != (c.tick != "") {
					t.Errorf("%s: child named: %t, sign named: %t", viewer.ID, namesChild, namesSign)
				}
			}
		})
	}
}

func TestUnreadVoiceMessageIsQueuedBetweenUrgentAndOrdinaryCases(t *testing.T) {
	f := setUp(t)
	ask := func(name care.ID, in form) care.ID {
		who := f.register(name, "1960-01-01")
		in["person"] = who.ID
		f.Advance(time.Minute)
		return f.pay(f.do(f.station, who, "consult.ask", request(in)))
	}
	typed := ask("berta", form{})
	spoken := ask("clara", form{"text": "", "voice": voice})
	urgent := ask("dora", form{"worsening": true})
	expect := func(want ...care.ID) {
		t.Helper()
		for i, row := range f.queue() {
			if row.ID != want[i] {
				t.Errorf("place %d has %s, want %s", i, row.ID, want[i])
			}
		}
	}
	expect(urgent, spoken, typed)
	for _, e := range f.page(f.county, doctor, spoken).Items {
		f.do(f.county, doctor, "consult.read", form{"case": spoken, "entries": []care.ID{e.ID}})
	}
	expect(urgent, typed, spoken)
}
