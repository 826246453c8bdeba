package triage_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/care/service/oversight/dashboard"
	"xiangyi/protocol/care/service/visits/triage"
	"xiangyi/protocol/care/serviceregistry"
	rules "xiangyi/protocol/triage"
)

func (v *village) screening(id care.ID) triage.ConfirmPage {
	return caretest.Show[triage.ConfirmPage](v.Site, anna, "triage.question", in{"id": id})
}

// tap presses answers, groups or signs in turn, and returns the page after them.
func (v *village) tap(id care.ID, taps ...string) triage.ConfirmPage {
	for _, tap := range taps {
		form := in{"id": id, "question": v.screening(id).Question, "value": tap}
		if !slices.Contains([]string{"yes", "no", "unsure"}, tap) {
			form["value"], form["choice"] = "yes", tap
		}
		v.Do(anna, "triage.confirm", form)
	}
	return v.screening(id)
}

// opened waits until a question is due, without any host, and names the tasks that the clerk leaves open.
func (v *village) opened(t *testing.T) (out rules.Task) {
	v.world.Advance(screening.ConfirmWithin)
	v.world.Chores()
	for _, task := range v.alarms(t) {
		if task.Value.IsDoubt() {
			out += rules.CallBack
		} else {
			out += rules.Alarm
		}
	}
	return out
}

func TestWhatLeavingOpens(t *testing.T) {
	for _, c := range []struct {
		text, taps string
		want       rules.Task
		emergency  bool
	}{
		{"宝宝屁股红了", "child", "", false},
		{cough, "no breath", rules.Alarm, false},
		{cough, "no breath no", "", false},
		{cough, "no breath no chest", rules.Alarm, false},
		{cough, "no breath unsure", rules.Alarm, true},
		{cough, "no exposure", rules.Alarm, true},
		{swollenCalf, "no no no", "", false},
		{swollenCalf, "", rules.CallBack, false},
	} {
		v := newVillage(t)
		p := v.tap(v.Do(anna, "triage.describe", in{"text": c.text}).Asks, strings.Fields(c.taps)...)
		if got := v.opened(t); got != c.want || (p.Urgency == rules.Emergency) != c.emergency {
			t.Errorf("%s, then %q: %s, and leaving opens %q", c.text, c.taps, p.Urgency, got)
		}
	}
}

func TestTheScreenFitsWhoIsIll(t *testing.T) {
	v := newVillage(t)
	for who, tile := range map[string]string{"no": "stroke", "child": "feed", "infant": "shock", "maternal": "kicks"} {
		id := v.Do(anna, "triage.describe", in{"text": "流鼻涕"}).Asks
		v.Refused("choice-unknown", anna, "triage.confirm", in{"id": id, "question": "who", "value": "yes", "choice": "x"})
		options := v.tap(id, who).Prompt.Options
		if !slices.ContainsFunc(options, func(o screening.PromptOption) bool { return o.Choice == tile }) {
			t.Errorf("%s is not offered %s", who, tile)
		}
		for _, o := range options {
			if screen.Pictogram(o.Picture) == "" {
				t.Errorf("%s has no picture", o.Picture)
			}
		}
		v.Refused("choice-unknown", anna, "triage.confirm", in{"id": id, "question": "signs", "value": "yes", "choice": "+groin"})
	}
}

// adviceShowsSigns asks the advice service, says who is ill, and reports whether the danger signs follow.
func (v *village) adviceShowsSigns(text, who string) bool {
	asked := v.Do(anna, "advice.ask", in{"person": anna.ID, "text": text}).Asks
	return asked != "" && v.tap(asked, who).Question == screening.SignsQuestion
}

func TestTheScreenIsShownOnceInASitting(t *testing.T) {
	v := newVillage(t)
	v.openAdvice()
	first := v.Do(anna, "triage.describe", in{"text": cough})
	v.tap(first.Asks, "no", "no")
	asks := func(text string, want bool) {
		t.Helper()
		if got := v.adviceShowsSigns(text, "no"); got != want {
			t.Errorf("%s: screen %v", text, got)
		}
	}
	v.world.Advance(screening.Sitting - time.Minute)
	for text, want := range map[string]bool{
		cough: false, "怎么预防登革热": false, "咳嗽更厉害了": true, "孩子咳嗽": true, "咳嗽，头痛": true,
	} {
		asks(text, want)
	}
	for who, want := range map[string]string{"no": "", "child": screening.SignsQuestion} {
		if got := v.tap(v.Do(anna, "triage.describe", in{"text": cough}).Asks, who).Question; got != want {
			t.Errorf("triage again for %s asks %q", who, got)
		}
	}
	v.world.Advance(time.Minute)
	asks(cough, true)
	added := v.Do(anna, "triage.describe", in{"id": first.About.ID, "text": "拉肚子"})
	if got := v.screening(added.Asks).Question; got != screening.SignsQuestion {
		t.Errorf("an added complaint asks %q", got)
	}
}

func TestAnOrdinaryResultTakesFourTaps(t *testing.T) {
	v := newVillage(t)
	var taps []int
	for _, text := range strings.Fields(`被蚊子咬了 宝宝屁股红了 三天没解大便了 月经推迟了十天 腰疼，昨天挑了担子 鼻子不通气 咳嗽三天
		块面生咗好多暗疮，嚟经前特别多 降压药快吃完了 牙痛三天 膝盖痛了半年 晚上睡不着 眼睛干 反酸烧心几个月了 脚气痒`) {
		p := v.finish(v.describe(text))
		if taps = append(taps, len(p.Answers)); p.Urgency.Rank() > rules.Routine.Rank() {
			t.Errorf("%s is %s after every sign was denied", text, p.Urgency)
		}
		v.world.Advance(screening.Sitting)
	}
	slices.Sort(taps)
	if t.Log(taps); taps[len(taps)/2] > 4 {
		t.Error("the median exceeds four taps")
	}
}

func TestAnErrandLeadsToItsService(t *testing.T) {
	v := newVillage(t)
	v.world.County().Seed(care.ItemRef("prescription"), "", care.Item{State: care.ItemOnline})
	v.sync()
	p := v.finish(v.describe("降压药快吃完了"))
	if p.Service == nil || p.Service.Href != "/consult/renewal" || v.task().State != "" {
		t.Errorf("offered %+v, with the task %+v", p.Service, v.task())
	}
}

func TestOnlyAPlainErrandSkipsTheScreen(t *testing.T) {
	v := newVillage(t)
	for text, screened := range map[string]bool{
		"降压药快吃完了": false, "我想挂号": false, "医生你好，帮我查一下化验单": false, "怎么缴费？": false,
		"人蔫巴了挂号": true, "挂号，咳嗽三天": true, "浑身不得劲": true, "阿巴阿巴": true, "你好": true,
	} {
		if got := v.Do(anna, "triage.describe", in{"text": text}).Asks != ""; got != screened {
			t.Errorf("%s: screen %t", text, got)
		}
		p := caretest.Show[triage.EntryPage](v.Site, care.Actor{Role: care.Visitor}, "triage.entry", in{"q": text}).Assessment
		if got := p.Prompt != nil; got != screened {
			t.Errorf("%s: a visitor's screen %t", text, got)
		}
	}
	if v.Do(anna, "triage.describe", in{"id": v.describe("我想挂号"), "symptom": "cough"}).Asks == "" {
		t.Error("a complaint that is added to an errand gets no screen")
	}
}

func TestAVoiceMessageReachesTheDoctor(t *testing.T) {
	v := newVillage(t)
	caretest.Show[any](v.Site, anna, "triage.voice", nil)
	v.Refused("no-file", anna, "triage.leave-voice", in{})
	voice := care.Blob{Ref: strings.Repeat("ab", 32), Type: "audio/wav", Size: 9000}
	screening := v.Do(anna, "triage.leave-voice", in{"voice": voice}).Asks
	if task := v.task(); task.State != "open" || task.Now {
		t.Errorf("before the screen the task is %+v", task)
	}
	id := v.tap(screening, "no", "no").About.ID
	if got := caretest.Show[care.Blob](v.Site, doctor, "triage.recording", in{"id": id}); got != voice || v.page(id).Prompt != nil {
		t.Errorf("the doctor hears %+v, and the resident is asked %+v", got, v.page(id).Prompt)
	}
}

func TestTicksAndOutcomeShowACountyItsMisses(t *testing.T) {
	v := newVillage(t)
	for _, found := range []rules.Urgency{rules.Emergency, rules.Routine} {
		id := v.Do(anna, "triage.describe", in{"text": cough}).Asks
		v.tap(id, "no", "breath", "no", "no")
		v.Refused("choice-unknown", doctor, "triage.outcome", in{"id": id, "urgency": "x"})
		v.Do(doctor, "triage.outcome", in{"id": id, "urgency": found})
		v.world.Advance(screening.Sitting)
	}
	if got := fmt.Sprint(caretest.Show[any](v.Site, doctor, "triage.screenings", in{"person": anna.ID})); !strings.Contains(got, "喘不上气") {
		t.Errorf("the doctor reads %s", got)
	}
	v.sync()
	totals := dashboard.Aggregator{Store: v.world.County().Model, Sources: serviceregistry.DashboardSources()}
	if err := totals.CatchUp(t.Context()); err != nil {
		t.Fatal(err)
	}
	rows := caretest.Show[dashboard.Overview](v.world.County(), caretest.Staff("q01", care.Supervisor), "dashboard.overview", nil).Details.Rows
	if !slices.ContainsFunc(rows, func(r screen.Row) bool { return r.Cells[0].Text+r.Cells[1].Text == "筛查漏判率50%" }) {
		t.Errorf("the dashboard shows %v", rows)
	}
}

func TestAScreeningOfAnEarlierReleaseStillOpens(t *testing.T) {
	for question, want := range map[string]rules.Task{"now": rules.CallBack, "now:RF06": rules.Alarm} {
		v := newVillage(t)
		v.Seed(screening.ScreeningKind.Ref("old"), anna.ID, in{
			"person": anna.ID, "by": anna.ID, "about": protocol.Ref{Kind: care.KindResident, ID: anna.ID}, "site": "v01",
			"at": v.world.Now(), "due": v.world.Now(), "state": "asking", "urgency": "urgent", "question": question,
			"complaint": in{"text": cough},
		})
		if got := v.opened(t); got != want {
			t.Errorf("%s left open gives %q", question, got)
		}
		if p := v.tap("old", "no", "no", "no"); p.State != screening.StateSettled {
			t.Errorf("%s ends as %+v", question, p.Screening)
		}
	}
}

func TestAVisitorIsScreenedAndGetsTheAddress(t *testing.T) {
	v, visitor := newVillage(t), care.Actor{Role: care.Visitor}
	for answers, want := range map[string]string{
		"": "who", "who:adult=yes": "signs", "who:adult=yes signs:chest=yes signs:now=yes": "RF02",
	} {
		p := caretest.Show[triage.EntryPage](v.Site, visitor, "triage.entry", in{"symptom": "cough", "answers": answers}).Assessment
		if got := p.Pending.Question + p.Flag; got != want {
			t.Errorf("after %q: %s", answers, got)
		}
	}
	v.ShowRefused("choice-unknown", visitor, "triage.entry", in{"q": cough, "answers": "signs:x=yes"})
	if at := caretest.Show[screen.Address](v.Site, visitor, "triage.address", nil); at.Street != "示范县石坝镇青石村" {
		t.Errorf("at the kiosk: %+v", at)
	}
	ben := v.Register("ben", care.Person{Name: "Ben", Birth: "1960-01-01", Address: "青石村三组8号"}, care.ConsentBasic)
	v.sync()
	if at := caretest.Show[screen.Address](v.world.County(), ben, "triage.address", nil); at.Street != "青石村三组8号" {
		t.Errorf("on the phone: %+v", at)
	}
}

func TestAnotherPersonGetsTheirOwnScreen(t *testing.T) {
	for _, c := range []struct {
		first, who, later string
		asked             bool
	}{
		{cough, "no", cough, false},
		{cough, "no", "我老公也咳嗽", true},
		{cough, "no", "我妈咳嗽", true},
		{cough, "no", "邻居咳嗽", true},
		{cough, "child", cough, true},
		{cough, "child", "我自己也咳嗽", true},
		{"我妈咳嗽", "adult", "我妈咳嗽", true},
		{"我妈咳嗽", "adult", "我爸咳嗽", true},
	} {
		v := newVillage(t)
		v.openAdvice()
		v.tap(v.Do(anna, "triage.describe", in{"text": c.first}).Asks, c.who, "no")
		if got := v.adviceShowsSigns(c.later, c.who); got != c.asked {
			t.Errorf("%s (%s), then %s: screen %v", c.first, c.who, c.later, got)
		}
	}
}

func TestAnotherServiceAsksWhoIsIllButRepeatsNoSigns(t *testing.T) {
	for _, text := range []string{cough, "咳嗽怎么办"} {
		for who, want := range map[string]string{"no": "", "adult": screening.SignsQuestion, "child": screening.SignsQuestion} {
			v := newVillage(t)
			v.openAdvice()
			v.tap(v.Do(anna, "triage.describe", in{"text": cough}).Asks, "no", "no")
			asked := v.Do(anna, "advice.ask", in{"person": anna.ID, "text": text}).Asks
			if asked == "" || v.screening(asked).Question != screening.WhoQuestion {
				t.Fatalf("%s does not ask who is ill", text)
			}
			if got := v.tap(asked, who).Question; got != want {
				t.Errorf("%s: after %s the question is %q, want %q", text, who, got, want)
			}
		}
	}
}

func TestASecondChildGetsItsOwnScreen(t *testing.T) {
	v := newVillage(t)
	v.tap(v.Do(anna, "triage.describe", in{"symptom": "cough"}).Asks, "child", "no")
	second := v.Do(anna, "triage.describe", in{"symptom": "cough"}).Asks
	if got := v.tap(second, "child").Question; got != screening.SignsQuestion {
		t.Errorf("the second child is asked %q", got)
	}
}

func TestARecalledScreenKeepsItsTicks(t *testing.T) {
	v := newVillage(t)
	v.tap(v.Do(anna, "triage.describe", in{"text": "鼻子不通气"}).Asks, "no", "chest", "no", "no")
	v.world.Advance(screening.Sitting - screening.ConfirmWithin)
	again := v.tap(v.Do(anna, "triage.describe", in{"text": "鼻子不通气"}).Asks, "no")
	if again.Question != "" || again.Urgency != rules.Routine {
		t.Errorf("asked %q, and rated %s", again.Question, again.Urgency)
	}
	if got := fmt.Sprint(again.Complaint.Answers); !strings.Contains(got, "胸口痛") {
		t.Errorf("the doctor reads %s", got)
	}
	if got := v.opened(t); got != "" {
		t.Errorf("an old sign opened %q", got)
	}
	if got := v.tap(v.Do(anna, "triage.describe", in{"text": "鼻子不通气"}).Asks, "no").Question; got != screening.SignsQuestion {
		t.Errorf("after the sitting the question is %q", got)
	}
}
