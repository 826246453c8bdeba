package triage_test

import (
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/riskassessment"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/care/service/education/advice"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/care/service/visits/triage"
	"xiangyi/protocol/care/serviceregistry"
)

const grandsonsCough = "孙子三岁，咳嗽两天了"

// onTimeline reports whether a record is a line of its person's chart.
func (v *village) onTimeline(ref protocol.Ref) (listed bool) {
	v.Look(func(r protocol.Reader) error {
		rec, err := r.Get(ref)
		if err != nil {
			return err
		}
		for _, timeline := range care.Contributions[chart.TimelineSource]([]care.Service{triage.WithVoice(nil, triage.Media{})}) {
			item, err := timeline.Item(r, &rec)
			if err != nil {
				return err
			}
			listed = item.Title != ""
		}
		return nil
	})
	return listed
}

func TestAnotherPersonsTriageIsNotTheAskers(t *testing.T) {
	for who, other := range map[string]bool{"no": false, "child": true, "adult": true, "yes": true} {
		v := newVillage(t)
		started := v.Do(anna, "triage.describe", in{"text": grandsonsCough})
		id := started.About.ID
		v.tap(started.Asks, who)
		p := v.finish(id)
		if offered := len(p.Choices.Items) > 0; offered == other || (p.OtherPatient != "") != other || p.Ideal.ZH == "" {
			t.Errorf("%s: departments %v, other patient %q, specialty %q", who, p.Choices.Items, p.OtherPatient, p.Ideal.ZH)
		}
		own := slices.ContainsFunc(p.Buttons, func(b screen.Button) bool { return b.Label == "不参考我的档案" })
		if own == other || strings.Contains(p.Reasons[0].ZH, "您") {
			t.Errorf("%s: buttons %v, reasons %v", who, p.Buttons, p.Reasons)
		}
		inChart := len(caretest.Show[[]triage.StaffEntry](v.Site, doctor, "triage.person", in{"person": anna.ID})) > 0
		if inChart == other || v.onTimeline(started.About) == other {
			t.Errorf("%s: in the asker's chart: %t", who, inChart)
		}
		if other {
			v.Refused("patient-unregistered", anna, "triage.choose", in{"id": id, "department": "c2-02"})
		}
	}
}

func TestAReleasedCarePathOfAnotherPersonEnds(t *testing.T) {
	v := newVillage(t)
	v.Seed(protocol.Ref{Kind: riskassessment.KindAssessment, ID: "old"}, anna.ID, in{
		"person": anna.ID, "by": anna.ID, "at": v.world.Now(), "complaint": grandsonsCough, "urgency": "routine",
		"department": "c2-02", "answers": []in{{"question": "who:child", "value": "yes"}},
	})
	v.ShowRefused("patient-unregistered", anna, "triage.path", in{"id": "old"})
	rows := caretest.Show[triage.HistoryPage](v.Site, anna, "triage.mine", nil).Rows
	if len(rows) != 1 || !rows[0].Other || rows[0].Href != "/triage/case/old" {
		t.Errorf("the list has %+v", rows)
	}
}

func TestAGroupThatFitsTheChartMeansItsPerson(t *testing.T) {
	v := newVillage(t)
	mother := v.Register("mei", care.Person{Name: "Mei", Sex: "2", Birth: "1998-03-01"}, care.ConsentBasic, care.ConsentHealth)
	started := v.Do(mother, "triage.describe", in{"text": cough})
	v.Do(mother, "triage.confirm", in{"id": started.Asks, "question": "who", "value": "yes", "choice": "maternal"})
	if !v.onTimeline(started.About) {
		t.Error("a pregnant woman's own triage is missing from her chart")
	}
}

func TestAnAlarmSaysThatThePatientIsNotTheCaller(t *testing.T) {
	v := newVillage(t)
	v.tap(v.Do(anna, "triage.describe", in{"text": cough}).Asks, "adult", "exposure")
	entries := caretest.Show[[]triage.StaffEntry](v.Site, doctor, "triage.person", in{"person": anna.ID})
	if len(entries) != 1 || !entries[0].Other || !entries[0].Task.Now {
		t.Errorf("the doctor sees %+v", entries)
	}
	v.Look(func(r protocol.Reader) error {
		alarms, err := care.All(r, care.AlarmKind, care.AlarmsByPerson.For(anna.ID))
		if len(alarms) != 1 || !strings.Contains(alarms[0].Value.Text, "不是本人") {
			t.Errorf("the alarms are %+v", alarms)
		}
		return err
	})
}

func TestAdviceForAnotherPersonOffersNoServiceOfTheAskers(t *testing.T) {
	for who, other := range map[string]bool{"no": false, "child": true} {
		v := newVillage(t)
		v.openAdvice()
		body := caretest.Show[any](v.Site, anna, "advice.answer", in{"inquiry": v.askAdvice("拉肚子", "", who, "no")})
		html := caretest.PagesOf(t, advice.Service(nil)).Show("advice/answer", body, screen.Chinese, screen.Mode{})
		if strings.Contains(html, `href="/triage"`) == other || strings.Contains(html, "找村医登记") != other {
			t.Errorf("%s:\n%s", who, html)
		}
	}
}

func TestBookingRepeatsOnlyThePatientsOwnUrgentResult(t *testing.T) {
	services := serviceregistry.Services()
	at := slices.IndexFunc(services, func(s care.Service) bool { return s.Name == "appointment" })
	for _, who := range []string{"no", "other adult", "other maternal", screening.ChoiceRefiled} {
		v := newVillage(t)
		screeningID, _ := v.doubt(t)
		if who == screening.ChoiceRefiled {
			v.Do(anna, "triage.confirm", in{"id": screeningID, "question": "who", "value": "yes", "choice": who})
		} else {
			v.tap(screeningID, strings.Fields(who)...)
			v.confirm(screeningID, nil)
		}
		days := caretest.Show[appointment.Days](v.Site, anna, "appointment.days", in{"department": "c2-02"})
		html := caretest.PagesOf(t, services[at]).Show("appointment/days", days, screen.Chinese, screen.Mode{})
		for _, text := range []string{"请今天就看医生", "这位就诊人一天内"} {
			if strings.Contains(html, text) != (who == "no") {
				t.Errorf("%s: the page is wrong about %s", who, text)
			}
		}
	}
}

func TestMyselfForAChildsComplaintCanBeTakenBack(t *testing.T) {
	v := newVillage(t)
	if p := v.tap(v.Do(anna, "triage.describe", in{"text": "膝盖痛了半年"}).Asks, "no"); p.Prompt.Others != nil {
		t.Error("the asker's own complaint is doubted")
	}
	if p := v.tap(v.Do(anna, "triage.describe", in{"text": "咳嗽两天了，我家孩子"}).Asks, "no"); p.Prompt.Others == nil {
		t.Error("a text that ends with the child has no way back")
	}
	started := v.Do(anna, "triage.describe", in{"text": grandsonsCough})
	if p := v.tap(started.Asks, "no"); p.Prompt.Question != screening.SignsQuestion || p.Prompt.Others == nil {
		t.Fatalf("the signs do not name the patient: %+v", p.Prompt)
	}
	again := caretest.Show[triage.ConfirmPage](v.Site, anna, "triage.question", in{"id": started.Asks, "who": true}).Prompt
	if again.Question != screening.WhoQuestion || again.Screening != started.Asks {
		t.Errorf("the way back asks %+v", again)
	}
	buttons := v.finish(started.About.ID).Buttons
	if !slices.ContainsFunc(buttons, func(b screen.Button) bool { return b.Label == "生病的不是我" }) {
		t.Errorf("the result offers %+v", buttons)
	}
	v.Do(anna, "triage.answer", in{"id": started.About.ID, "question": "who"})
	if v.tap(started.Asks, "other", "child"); v.onTimeline(started.About) {
		t.Error("the child's complaint stays in the asker's chart")
	}
}
