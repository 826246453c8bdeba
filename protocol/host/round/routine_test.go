package round_test

import (
	"fmt"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/records/followup"
	"xiangyi/protocol/host/web/webtest"
)

func TestOneTapAnswersOnlyTheOpenQuestions(t *testing.T) {
	browser := webtest.Browser(t, width, height)
	c := newCounty(t)
	for n := range 4 {
		c.register(n, followup.Hypertension)
	}
	c.Settle()
	p := c.phone(browser, fakeClock+"self.setInterval = () => 0;") // no retry, so each entry must leave when it is saved
	p.open("/test-sign-in")
	p.pack()
	const allNormal, oneByOne = "[data-all-normal]", "#view summary"
	cases := []struct {
		taps []string
		want string
	}{
		{nil, `[] "" "" ""`},
		{[]string{allNormal}, `[none] "regular" "no" "no"`},
		{[]string{allNormal, allNormal}, `[] "" "" ""`},
		{
			[]string{oneByOne, option("symptoms", "oedema"), option("adherence", "intermittent"), allNormal},
			`[oedema] "intermittent" "no" "no"`,
		},
	}
	for n, tc := range cases {
		p.tap(tile(n))
		p.enter("[name=systolic]", "128/78")
		p.tap(tc.taps...)
		if n == 1 {
			p.says("无症状 · 服药依从性 规律 · 药物不良反应 无 · 新发或加重的并发症 无")
			p.run("document.querySelector(%q).scrollIntoView({block: 'center'})", allNormal)
			p.check("routine")
			tall := webtest.Eval[int](t, p.tab, "document.documentElement.scrollHeight")
			if t.Logf("%d px", tall); tall > 2100 {
				t.Errorf("the page is %d px tall", tall)
			}
		}
		p.save()
		p.until(fmt.Sprintf("%s === %d", p.receipts("filed"), n+1))
	}
	for n, tc := range cases {
		v := recordsOf[followup.Visit](c.County(), followup.KindVisit, personID(n))[0].Value
		if got := fmt.Sprintf("%v %q %q %q", v.Symptoms, v.Adherence, v.SideEffect, v.Complication); got != tc.want || v.Hypoglycaemia != "" {
			t.Errorf("after %v: %s, hypoglycaemia %q; want %s", tc.taps, got, v.Hypoglycaemia, tc.want)
		}
	}
	p.open("/round/")
	p.await("#unlock")
	if webtest.Eval[bool](t, p.tab, "new Promise((resolve) => setTimeout(() => resolve(!!roundVisit.id()), 500))") {
		t.Error("the worker gave the key out twice")
	}
}

func TestThePhoneRefusesAContradictionThatTheCountyWouldHold(t *testing.T) {
	p := unlockedRound(t)
	p.tap(tile(0), "[data-all-normal]")
	p.run("document.querySelector('[name=details]').closest('details').open = true")
	p.enter("[name=systolic]", "128/78", "[name=details]", "脚踝肿", "[name=otherSymptoms]", "乏力")
	p.tap(".saving > button")
	p.says("请在不良反应或并发症中选")
	p.says("不能和其他症状同时填写")
	p.tap("#view summary", option("sideEffect", "yes"), option("symptoms", "none"))
	p.until("!document.querySelector('[data-all-normal]').checked")
	p.save()
	p.sendUntil("filed", 1)
}

func (c *county) weigh(n, kg int) {
	c.station.Do(doctor, "exam.enter", form{"person": personID(n), "weight": kg, "technique": "own-device"})
	c.Settle()
}

func TestThePhoneAsksAboutAWeightThatTheCountyWouldHold(t *testing.T) {
	browser := webtest.Browser(t, width, height)
	c := newCounty(t)
	for n := range 3 {
		c.register(n, followup.Hypertension)
	}
	c.weigh(0, 60)
	c.weigh(1, 60)
	p := c.phone(browser, fakeClock)
	p.open("/test-sign-in")
	p.pack()
	asked := func(kg, question string) {
		t.Helper()
		p.enter("[name=weight]", kg)
		p.tap(".saving > button")
		p.until(fmt.Sprintf("document.querySelector('[data-confirms]:not(:checked)')?.value === %q", kg))
		p.says(question)
	}
	p.tap(tile(0))
	p.enter("[name=systolic]", "128/78")
	asked("90", "是 60 kg，这次相差较大")
	p.check("weight")
	p.tap("[data-confirms]")
	asked("80", "是 60 kg，这次相差较大") // the tick was for 90
	p.tap("[data-confirms]")
	p.save()
	p.sendUntil("filed", 1)

	p.tap(tile(1), tab("readings"))
	p.enter("[name=weight]", "62")
	p.save()
	p.sendUntil("filed", 2)

	p.tap(tile(2), tab("readings"))
	asked("130", "这个年龄的体重一般在")
	p.enter("[name=weight]", "65")
	p.save()
	p.sendUntil("filed", 3)
}

func TestEntriesHeldByANewPasswordAreFiledTogether(t *testing.T) {
	browser := webtest.Browser(t, width, height)
	c := newCounty(t)
	for n := range 5 {
		c.register(n, followup.Hypertension)
	}
	c.Settle()
	c.setEntryLink(down)
	p := c.phone(browser, fakeClock)
	p.open("/test-sign-in")
	p.pack()
	c.weigh(1, 45)
	for n, pressure := range []string{"128/78", "130/80", "132/82", "134/84", "210/120"} {
		p.tap(tile(n))
		if p.enter("[name=systolic]", pressure); n == 1 {
			p.enter("[name=weight]", "90") // only the county knows the last weight, and asks
		}
		p.save()
	}
	c.County().Seed(care.WayInRef(doctor.ID), doctor.ID, &care.WayIn{Holder: doctor.ID, Marks: []care.ID{"new"}})
	p.sendUntil("held", 5)
	p.open("/test-sign-in")
	p.open("/")
	p.says("× 4")
	webtest.Follow(t, p.tab, `document.querySelector('main [href="/homevisit/held"]').click()`)
	p.says("收缩压 128 mmHg")
	p.check("held-list")
	p.run("[...document.querySelectorAll('.choice')].find((row) => row.innerText.includes(%q)).click()", personName(3))
	webtest.Follow(t, p.tab, "document.querySelector('main .primary').click()")
	p.says(personName(1) + "：未办理")
	p.check("held-refused")
	for n, want := range []int{1, 0, 1, 0, 0} {
		if got := len(recordsOf[followup.Visit](c.County(), followup.KindVisit, personID(n))); got != want {
			t.Errorf("resident %d has %d visits, want %d", n, got, want)
		}
	}
	if left := webtest.Eval[int](t, p.tab, `document.querySelectorAll('main [href^="/homevisit/held/"]').length`); left != 3 {
		t.Errorf("%d entries are still listed, want the doubtful, the unticked and the dangerous one", left)
	}
}
