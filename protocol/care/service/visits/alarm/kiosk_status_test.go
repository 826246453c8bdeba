package alarm_test

import (
	"strings"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

var atKiosk = care.Actor{Role: care.Visitor, Terminal: "kiosk"}

func (f *fixture) takeFirst(ringing int) {
	f.Advance(time.Second)
	f.station.Do(doctor, "today.take", in{"task": f.ringing(f.station, ringing).ID})
	f.Settle()
	f.Advance(time.Second)
}

func wantWaitingPage(t *testing.T, b *pagetest.Browser, name string, texts ...string) {
	t.Helper()
	b.Open("/identity/calling")
	for _, text := range texts {
		if text, absent := strings.CutPrefix(text, "!"); strings.Contains(b.Text(), text) == absent {
			t.Errorf("%s: has %q = %v: %s", name, text, absent, b.Text())
		}
	}
	b.Check(name, "", "")
	b.Filled(name)
}

func TestTheNextVisitorSeesNoEarlierCall(t *testing.T) {
	first, f := webtest.Browser(t, 800, 600), newFixture(t)
	kiosk := f.serve(first, pagetest.On(care.Kiosk, screen.Chinese), atKiosk)
	kiosk.Open("/")
	f.station.Do(atKiosk, "identity.call", nil)
	wantWaitingPage(t, kiosk, "ringing", "还没有人应答", "0000-5550301", "不急的话")
	f.takeFirst(1)
	wantWaitingPage(t, kiosk, "taken", "已经接手了", "!还没有人应答")
	kiosk.Open("/")
	wantWaitingPage(t, kiosk, "next", "现在没有在呼叫医生", "!已经接手了", "!马上就来")
}

func TestAPatientsAlarmAndCallHaveOneStatus(t *testing.T) {
	first, f := webtest.Browser(t, 800, 600), newFixture(t)
	kiosk := f.serve(first, pagetest.ElderKiosk(), anna)
	kiosk.Open("/")
	f.station.Do(atKiosk, "identity.call", nil)
	f.takeFirst(1)
	f.say(f.station, anna, fit)
	wantWaitingPage(t, kiosk, "alarm", "还没有人应答", "不要走动", "!不急的话", "!已经接手了", "!马上就来")
	f.station.Do(atKiosk, "identity.call", nil)
	f.takeFirst(2)
	wantWaitingPage(t, kiosk, "alarm-taken", "已经接手了", "不要走动", "!还没有人应答")
	if item := f.ringing(f.station, 1); item.Task.Reason != care.CallReason {
		t.Errorf("the desk rings for %s", item.Task.Reason)
	}
	f.station.Do(atKiosk, "identity.call", nil)
	wantWaitingPage(t, kiosk, "called-again", "还没有人应答", "!已经接手了")
}

func TestAKioskDoesNotDenyAnEarlierCallThatStillRings(t *testing.T) {
	first, f := webtest.Browser(t, 800, 600), newFixture(t)
	f.station.Do(atKiosk, "identity.call", nil)
	f.Advance(time.Minute)
	kiosk := f.serve(first, pagetest.On(care.Kiosk, screen.Chinese), atKiosk)
	kiosk.Open("/")
	wantWaitingPage(t, kiosk, "earlier", "刚才叫过医生", "!现在没有在呼叫医生")
}
