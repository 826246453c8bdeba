package connecttest

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/documentreference"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/records/correction"
	"xiangyi/protocol/care/service/records/record"
	"xiangyi/protocol/care/service/visits/consult"
)

func TestSummaryResources(t *testing.T) { setUp(t).testSummary() }

// testSummary returns every form of the resources that it has seen.
func (f *fixture) testSummary() (seen string) {
	for _, typ := range []string{"AllergyIntolerance", "MedicationStatement"} {
		f.expect(f.drugsClient(), 403, typ) // its scope is system/*
	}
	c := f.approve(f.register("summary", "", "patients text records recordings allergies medicines-in-use"), care.ByDuty)
	seen, since := f.export(c, "$export")
	f.contains(seen, "MedicationStatement", "!Practitioner/")
	changed := func(texts ...string) {
		f.t.Helper()
		var lines string
		lines, since = f.export(c, "$export?_type=AllergyIntolerance,MedicationStatement&_since="+since)
		f.contains(lines, texts...)
		seen += lines
	}
	person, other := f.resident("summary"), f.resident("namesake")
	note := func(allergen string) care.ID {
		w := words("腰痛", "M54.5")
		w.Allergies = allergen
		return f.do(f.station, villageDoctor, "record.write", record.Written{Person: person, Words: w})
	}
	first := note("青霉素（过敏性休克）")
	f.prescribe(caretest.Resident(person), first)
	changed(`"confirmed"`, `"high"`, `"status":"active"`)
	f.withdraws(c, "AllergyIntolerance?code=penicillins", func() { f.protect(first) })
	changed(`"DELETE","url":"MedicationStatement/`, "!amlodipine")

	outside := f.do(f.station, villageDoctor, "taking.note", form{"person": person, "name": "地高辛片", "dose": 1, "often": "qd"})
	changed("地高辛")
	f.do(f.county, supervisor, correction.Withdraw, form{"kind": chart.KindMedicationStatement, "id": outside, "reason": "wrong-patient"})
	changed(`"DELETE","url":"MedicationStatement/`, "!地高辛")

	doc := consult.IncomingDocument{Source: "c1", Number: "D1", Name: "李namesake", Content: documentreference.HospitalDocument{
		Person: other, Type: consult.DischargeSummary, At: f.Now(), Text: "过敏史：布洛芬。出院带药：华法林 3mg qd",
	}}
	f.do(f.county, care.Machine("hospital"), consult.ReceiveDocument, doc)
	changed(`"unconfirmed"`, "!华法林")
	doc.Content.Withdrawn = true
	f.do(f.county, care.Machine("hospital"), consult.ReceiveDocument, doc)
	changed(`"DELETE","url":"AllergyIntolerance/`, "!布洛芬")

	doc.Number, doc.Content.Withdrawn = "D2", false
	f.do(f.county, care.Machine("hospital"), consult.ReceiveDocument, doc)
	main := f.resident("main")
	f.do(f.station, villageDoctor, "record.state-allergy", form{"person": main, "allergen": "布洛芬"})
	changed(`"unconfirmed"`)
	f.do(f.station, villageDoctor, "identity.same", identity.Two{Person: main, Other: other})
	changed(`"confirmed"`, `!"unconfirmed"`)

	var allergy, medicine string
	f.station.Look(func(r protocol.Reader) error {
		s, err := chart.SummaryOf(f.station.Engine.Linked(r), main)
		allergy, medicine = s.Allergies[0].Handle(), s.Medicines[0].Handle()
		return err
	})
	refuted := form{"person": main, "entry": allergy, "status": "refuted", "why": "服用后无反应"}
	f.do(f.station, villageDoctor, "record.decide", refuted)
	f.do(f.station, villageDoctor, "taking.decide", form{"person": main, "entry": medicine, "decision": "stop", "why": "手术"})
	changed(`"refuted"`, `"stopped"`, `!"active"`)
	f.withdraws(c, "MedicationStatement?status=stopped", func() {
		f.do(f.station, caretest.Resident(main), "identity.withdraw", identity.Withdrawal{Person: main, Purpose: care.ConsentHealth})
	})
	return seen
}
