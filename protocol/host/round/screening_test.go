package round_test

import (
	"maps"
	"net/url"
	"strconv"
	"testing"
	"time"

	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/records/followup"
	"xiangyi/protocol/care/service/records/homevisit"
)

const dangerSign = "胸痛两小时，大汗，喘不上气"

// accompanying values let a form's action accept the entry. One that it refuses is held, and must alarm too.
var accompanying = map[string]url.Values{
	"followup": {"systolic": {"125"}, "sideEffect": {"yes"}, "drug": {"阿司匹林"}, "dose": {""}, "frequency": {""}},
	"allergy":  {"allergen": {"青霉素"}},
	"medicine": {"dose": {"1"}, "unit": {"mg"}, "often": {"qd"}},
}

func TestADangerSignInAnyFreeTextRaisesOneAlarm(t *testing.T) {
	c := newCounty(t)
	c.register(1, followup.Hypertension)
	c.Settle()
	receipts := map[string]string{}
	expectOneAlarm := func(e *entry, id, name, version string, values url.Values) {
		c.Advance(time.Minute)
		e.id, e.contents["form"], e.contents["version"], e.contents["values"] = id, name, version, values
		before := len(alarmsOf(c.County(), "p01"))
		receipts[id] = e.send()
		if repeated := e.send(); repeated != receipts[id] {
			t.Errorf("%s: receipts %q and %q", id, receipts[id], repeated)
		}
		if raised := len(alarmsOf(c.County(), "p01")) - before; raised != 1 {
			t.Errorf("%s (%s) raised %d alarms", id, receipts[id], raised)
		}
	}
	e := c.visit("130")
	for _, f := range caretest.Show[homevisit.Round](c.County(), doctor, homevisit.RoundView, form{}).Forms {
		for _, control := range f.Controls() {
			if len(control.Options) > 0 || control.High > 0 {
				continue
			}
			values := url.Values{}
			maps.Copy(values, accompanying[f.Name])
			values.Set(control.Name, dangerSign)
			values.Set("diastolic", strconv.Itoa(60+len(receipts))) // a day has only one follow-up with the same values
			expectOneAlarm(e, f.Name+"."+control.Name, f.Name, f.Version(), values)
		}
		if f.Name == "followup" {
			values := url.Values{"systolic": {"210"}, "diastolic": {"120"}, "tests": {dangerSign}}
			expectOneAlarm(e, "with a pressure", f.Name, f.Version(), values)
		}
	}
	for _, id := range []string{"note.text", "allergy.reaction", "followup.tests", "followup.details", "with a pressure"} {
		if receipts[id] != "filed" {
			t.Errorf("%s is %q, want it filed", id, receipts[id])
		}
	}
	c.Settle()
	atStation := alarmsOf(c.station, "p01")
	if len(atStation) != len(receipts) {
		t.Errorf("the station has %d alarms of %d", len(atStation), len(receipts))
	}
}

func TestAPastAllergicReactionRaisesNoAlarm(t *testing.T) {
	for when, want := range map[string]int{"past": 0, "now": 1} {
		c, e := filledForm(t, "allergy", url.Values{"allergen": {"青霉素"}, "reaction": {dangerSign}, "when": {when}})
		if got := e.send(); got != "filed" || len(alarmsOf(c.County(), "p01")) != want {
			t.Errorf("%s: the receipt is %q, with alarms %+v", when, got, alarmsOf(c.County(), "p01"))
		}
	}
}
