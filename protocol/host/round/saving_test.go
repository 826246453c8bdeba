package round_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/service/records/followup"
	"xiangyi/protocol/care/service/records/homevisit"
	"xiangyi/protocol/host/web/webtest"
)

// unlockedRound has one resident, who takes amlodipine and metoprolol. Entries do not get through.
func unlockedRound(t *testing.T) *phone {
	browser := webtest.Browser(t, width, height)
	c := newCounty(t)
	c.station.Do(doctor, "followup.visit", form{
		"person": c.register(0, followup.Hypertension), "date": "2029-09-03", "mode": "clinic", "systolic": 120, "diastolic": 70,
		"drug": []string{"氨氯地平", "美托洛尔"}, "dose": []string{"5mg", "25mg"}, "frequency": []string{"每日1次", "每日2次"},
	})
	c.Settle()
	c.setEntryLink(down)
	p := c.phone(browser, fakeClock+"self.confirm = () => true;")
	p.open("/test-sign-in")
	p.pack()
	return p
}

func (c *county) setEntryLink(l link) {
	c.setFate(func(r *http.Request) link { return map[bool]link{true: l}[r.URL.Path == "/round/entry"] })
}

func (p *phone) sendUntil(receipt string, n int) {
	p.t.Helper()
	p.setLink(up)
	p.until(fmt.Sprintf("dispatchEvent(new Event('online')) && %s === %d", p.receipts(receipt), n))
}

func TestOneSaveStoresEveryTabOrNone(t *testing.T) {
	p := unlockedRound(t)
	p.tap(tile(0))
	p.enter("[name=systolic]", "200", "[name=diastolic]", "118", "#f-drug-0", "阿司匹林", "#f-drug-1", "美托洛尔", "#f-dose-1", "50mg")
	p.tap("[data-previous]", "[data-previous]", tab("allergy"))
	p.enter("[name=reaction]", "皮疹")
	p.tap(tab("medicine"))
	p.enter("[name=name]", "误填")
	p.tap("[data-clear]", tab("note"))
	p.enter("[name=text]", "家属代管药盒")
	p.tap(".saving > button")
	p.await(tab("allergy") + "[aria-pressed=true]")
	p.says("请填写这一项")
	p.until("document.querySelector('#status').textContent === '1 人有未保存的输入'")
	p.check("invalid-tab")
	if webtest.Eval[int](t, p.tab, "roundStore.entries().then((entries) => entries.length)") > 0 {
		t.Fatal("a part was saved")
	}
	p.enter("[name=allergen]", "头孢")
	p.tap(option("when", "past"), tab("readings"))
	p.enter("[name=systolic]", "200/118") // the follow-up's pressure, which must ring once
	p.save()
	p.await("#view > .notice [href='tel:120']")
	p.sendUntil("filed", 3)
	p.says("没有等待发送的记录")
	p.tap(tile(0))
	p.until("/^过敏过敏原 头孢/.test(document.querySelector('[data-shows=allergy]').textContent)")
	visits := recordsOf[followup.Visit](p.County(), followup.KindVisit, personID(0))
	if got := fmt.Sprint(visits[1].Value.Drugs); got != "[{阿司匹林  } {美托洛尔 50mg 每日2次} {氨氯地平 5mg 每日1次}]" {
		t.Errorf("the drugs are %s", got)
	}
	if notes := recordsOf[homevisit.Note](p.County(), homevisit.KindNote, personID(0)); len(notes) != 1 {
		t.Errorf("%d notes", len(notes))
	}
	if alarms := alarmsOf(p.County(), personID(0)); len(alarms) != 1 {
		t.Errorf("%d alarms", len(alarms))
	}

	p.enter("[name=pulse]", "70")
	p.says("1 人有未保存的输入")
	p.open("/round/")
	p.says("1 人有未保存的输入") // also while locked
	p.open("/test-sign-in")
	p.says("1 人有未保存的输入")
	p.run("document.querySelector('[name=chosen]').checked = true")
	p.enter("#f-password", password)
	p.tap("#pack")
	p.says("不能下载：本机有未保存的输入")
	p.check("unsaved")
	p.tap("#send-unsaved")
	p.pack()
	p.sendUntil("held", 1)
	held := recordsOf[homevisit.Held](p.County(), homevisit.KindHeld, personID(0))
	if !strings.Contains(fmt.Sprint(held), "{pulse [70]}") {
		t.Errorf("the unsaved input is not among %+v", held)
	}
}

func TestAnEntryInErrorIsWithdrawnAndCorrected(t *testing.T) {
	p := unlockedRound(t)
	visited := p.Now()
	p.tap(tile(0), tab("readings"))
	p.enter("[name=systolic]", "183", "[name=diastolic]", "84")
	p.save()
	p.pass(time.Hour, true)
	p.run("roundStore.entries().then(([entry]) => { self.original = entry; })")
	p.until("self.original")
	p.tap("[data-withdraw]")
	p.until("document.querySelector('[name=systolic]')?.value === '183'")
	p.run("roundStore.noteReceipt(original, 'filed')") // a late receipt of the original must not delete the withdrawal
	p.enter("[name=systolic]", "138")
	p.save()
	p.sendUntil("withdrawn", 1)
	p.sendUntil("filed", 1)
	readings := recordsOf[observation.Observation](p.County(), observation.KindObservation, personID(0))
	if len(readings) != 2 || strings.Contains(fmt.Sprint(readings[1].Value), "183") || !readings[1].Value.ObservedAt.Equal(visited) {
		t.Errorf("the readings are %+v", readings)
	}
	if alarms := alarmsOf(p.County(), personID(0)); len(alarms) > 0 {
		t.Errorf("alarms: %+v", alarms)
	}

	p.tap("[data-withdraw]") // of the filed entry
	p.until("document.querySelector('[name=systolic]')?.value === '138'")
	p.sendUntil("toVoid", 1)
	p.tap("[data-clear]", "[data-back]")
	p.says("1 条记录已转为待办事项")
	p.check("withdrawn")
	for _, h := range recordsOf[homevisit.Held](p.County(), homevisit.KindHeld, personID(0)) {
		if h.Value.Outcome == homevisit.InError {
			p.open("/test-sign-in")
			p.open("/homevisit/held/" + string(h.Ref.ID))
			p.says("138 mmHg")
			p.check("to-void")
			p.void(p.County(), h.Value.Records[0])
		}
	}
	p.open("/round/")
	p.until(p.receipts("decided") + " === 1 && document.querySelector('#tasks').hidden")
}

func TestUnsavedInputIsHeldWhenTheRoundExpires(t *testing.T) {
	p := unlockedRound(t)
	p.tap(tile(0), tab("medicine"))
	p.enter("[name=name]", "华法林")
	p.save()
	p.tap(tile(0), tab("medicine"))
	p.enter("[name=name]", "地高辛", "[name=dose]", "0.125")
	p.tap(".saving > button")
	p.await("[name=unit][aria-invalid]")
	p.says("1 人有未保存的输入")
	p.pass(7*24*time.Hour, false)
	p.await("#no-round")
	p.sendUntil("filed", 1)
	p.sendUntil("held", 1)
	held := recordsOf[homevisit.Held](p.County(), homevisit.KindHeld, personID(0))[0].Value
	if !strings.Contains(held.Reason, "尚未保存") || fmt.Sprint(held.Values) != "[{dose [0.125]} {name [地高辛]}]" {
		t.Errorf("the held entry is %+v", held)
	}
}

func TestAdviceStaysInViewAfterSaving(t *testing.T) {
	browser := webtest.Browser(t, width, height)
	c := newCounty(t)
	c.thirtyDue()
	p := c.phone(browser, fakeClock)
	p.open("/test-sign-in")
	p.pack()
	const (
		inView  = "((box) => box.top >= 0 && box.bottom <= innerHeight)(document.querySelector(%q).getBoundingClientRect())"
		settled = "new Promise((resolve) => setTimeout(() => requestAnimationFrame(() => resolve(%s)), 200))"
	)
	for _, step := range []struct{ sugar, shown string }{{"6.1", tile(20)}, {"2.6", "#view > .notice"}} {
		p.run("document.querySelector(%q).scrollIntoView({block: 'center'})", tile(20))
		p.tap(tile(20), tab("readings"))
		p.enter("[name=sugar]", step.sugar)
		p.save()
		if !webtest.Eval[bool](t, p.tab, fmt.Sprintf(settled, fmt.Sprintf(inView, step.shown))) {
			t.Errorf("after saving %s, %s is out of view", step.sugar, step.shown)
		}
	}
	p.check("advice")
}

func TestNotAtHomeIsNotSavedBesideAMeasurement(t *testing.T) {
	p := unlockedRound(t)
	p.run("self.confirm = (question) => { self.asked = question; return self.agrees; }")
	p.tap(tile(0))
	p.enter("[name=systolic]", "132/80")
	p.tap(tab("absent"), ".saving > button")
	p.await(tab("followup") + "[aria-pressed=true]")
	p.until("asked.includes('慢病随访') && " + p.receipts("phone") + " === 0")
	p.run("self.agrees = true")
	p.tap(tab("absent"))
	p.save()
	p.sendUntil("filed", 1)
	if notes := recordsOf[homevisit.Note](p.County(), homevisit.KindNote, personID(0)); len(notes) > 0 {
		t.Errorf("beside the follow-up: %+v", notes[0].Value)
	}

	p.run("self.agrees = false") // a note needs nobody at home, so nothing is asked
	p.tap(tile(0), tab("note"))
	p.enter("[name=text]", "邻居说去县城了")
	p.tap(tab("absent"))
	p.save()
	p.sendUntil("filed", 3)
}

func TestAReadingInTwoTabsIsSentOnce(t *testing.T) {
	browser := webtest.Browser(t, width, height)
	c := newCounty(t)
	for n := range 2 {
		c.register(n, followup.Hypertension, followup.Diabetes)
	}
	c.Settle()
	p := c.phone(browser, fakeClock)
	p.open("/test-sign-in")
	p.pack()
	for n, second := range []string{"132/80", "132/84"} {
		p.tap(tile(n))
		p.enter("[name=systolic]", "132", "[name=diastolic]", "80", "[name=pulse]", "71", "[name=glucose]", "6.0")
		p.tap(tab("readings"), option("meal", "fasting"))
		p.enter("[name=systolic]", second, "[name=pulse]", "71", "[name=sugar]", "6")
		p.save()
	}
	p.sendUntil("filed", 3)
	for n, want := range []int{4, 6} {
		values := 0
		for _, o := range recordsOf[observation.Observation](c.County(), observation.KindObservation, personID(n)) {
			values += len(o.Value.Values)
		}
		if values != want {
			t.Errorf("resident %d has %d values, want %d", n, values, want)
		}
	}
}
