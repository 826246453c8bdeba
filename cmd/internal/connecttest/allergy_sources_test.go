package connecttest

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/records/record"
	"xiangyi/protocol/care/service/visits/referral"
)

func TestAnIncrementalExportFollowsEachSourceOfAllergies(t *testing.T) {
	f := setUp(t)
	c := f.approve(f.register("allergies", "", "patients text allergies"), care.ByDuty)
	_, since := f.export(c, "$export")
	changed := func(texts ...string) {
		t.Helper()
		f.Settle()
		var lines string
		lines, since = f.export(c, "$export?_type=AllergyIntolerance&_since="+since)
		f.contains(lines, texts...)
	}
	person := f.resident("allergic")
	patient := caretest.Resident(person)

	w := words("腰痛", "M54.5")
	w.Allergies = "青霉素"
	note := f.do(f.station, villageDoctor, "record.write", record.Written{Person: person, Words: w})
	changed(`"penicillins"`)
	w.Allergies = "磺胺"
	f.do(f.station, villageDoctor, "record.correct", record.Correction{Note: note, Words: w, Why: "听错了"})
	changed(`"sulfonamides"`, `"DELETE","url":"AllergyIntolerance/`, `!"penicillins"`)

	test := chart.SkinTest{Person: person, Name: "头孢曲松", Result: chart.SkinPositive, By: villageDoctor.ID, At: f.Now()}
	f.station.Seed(protocol.Ref{Kind: chart.KindSkinTest, ID: "t1"}, person, &test)
	changed("头孢曲松")

	id := f.do(f.station, patient, "consult.ask", form{
		"person": person, "doctor": countyDoctor.ID, "agreed": true, "text": "咳嗽三天", "allergies": "布洛芬",
	})
	changed("布洛芬")
	verified := countyDoctor
	verified.Assurance = care.Anew
	f.do(f.county, verified, "consult.accept", form{"case": id})
	f.do(f.county, countyDoctor, "consult.send", form{"case": id, "text": "还对什么药过敏吗？"})
	f.do(f.station, patient, "consult.send", form{"case": id, "text": "红霉素"})
	changed("红霉素")

	f.station.Seed(protocol.Ref{Kind: referral.KindLetter, ID: "r1"}, person, &form{"person": person, "illness": "甲硝唑过敏"})
	f.station.Seed(protocol.Ref{Kind: referral.KindProgress, ID: "r1"}, person, &referral.Progress{ID: "r1", Person: person, At: f.Now()})
	changed("甲硝唑")

	list := record.Allergies{Person: person, Said: []record.Said{{Words: "阿司匹林", At: f.Now().AddDate(-9, 0, 0)}}}
	f.station.Seed(protocol.Ref{Kind: record.KindAllergies, ID: person}, person, &list)
	changed("阿司匹林")
}

// It panics for an adapter that lacks its Allergies.
func TestAnErasedSourceNamesNoAllergy(t *testing.T) {
	for _, kind := range chart.SummaryKinds("allergy") {
		if keys := chart.AllergyKeys(&protocol.Write{Ref: protocol.Ref{Kind: kind, ID: "erased"}}); len(keys) > 0 {
			t.Errorf("%s names %v", kind, keys)
		}
	}
}
