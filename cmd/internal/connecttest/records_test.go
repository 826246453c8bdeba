package connecttest

import (
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/oversight/safety"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/records/record"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/care/service/visits/order"
	"xiangyi/protocol/care/serviceregistry"
)

var card = identity.Card{Name: "王样例", Number: "990101195003071028", Sex: "2", Birth: "19500307"}

func words(diagnosis, code string) record.Words {
	return record.Words{
		Complaint: "头晕", Illness: "王样例自述 <b>\"三天\" & 更久\n电话 138 0000 0000", Allergies: "无", Findings: "心律齐",
		Diagnosis: diagnosis, Code: code, Plan: "低盐饮食",
	}
}

func (f *fixture) note(person care.ID, diagnosis, code string) care.ID {
	f.t.Helper()
	return f.do(f.station, villageDoctor, "record.write", record.Written{Person: person, Words: words(diagnosis, code)})
}

func (f *fixture) resident(id care.ID) care.ID {
	p := care.Person{Name: "李" + string(id), Sex: "1", Birth: "1960-01-01", Registered: f.Now(), Vouched: villageDoctor.ID}
	return f.station.Register(id, p, care.ConsentBasic, care.ConsentHealth).ID
}

func (f *fixture) consent(person care.ID, p care.ConsentPurpose) {
	f.t.Helper()
	text := read[struct {
		Version string `json:"version"`
	}](f, protocol.Ref{Kind: care.KindConsentForm, ID: care.ID(p)})
	in := identity.Agreement{Person: person, Purpose: p, Version: text.Version}
	f.do(f.station, caretest.Resident(person), "identity.consent", in)
}

func read[T any](f *fixture, ref protocol.Ref) (out T) {
	f.county.Look(func(r protocol.Reader) (err error) {
		out, _, err = care.Read(r, care.As[T](ref.Kind), ref.ID)
		return err
	})
	return out
}

// writeRecords takes one resident through every service whose records are served.
func (f *fixture) writeRecords() {
	f.do(f.station, care.Machine("card-reader"), "identity.card", card)
	var id care.ID
	f.county.Look(func(r protocol.Reader) error { id = r.PersonID("01", card.Number); return nil })
	f.consent(id, care.ConsentBasic)
	f.consent(id, care.ConsentHealth)
	patient := caretest.Resident(id)
	measure := func(e vitalsigns.Entry) {
		e.Person, e.Technique = id, "own-device"
		f.do(f.station, villageDoctor, "exam.enter", e)
	}
	measure(vitalsigns.Entry{Systolic: "148", Diastolic: "88", Pulse: "72", Breath: "16", Temperature: "36.6", Oxygen: "97", Sugar: "6.1"})
	note := f.note(id, "高血压，高脂血症", "I10.x00,E78.5")
	f.note(id, "头晕待查", "")
	f.prescribe(patient, note)
	f.do(f.station, patient, "feedback.answer", form{"survey": note, "question": "whole", "answer": "good"})
	for _, sort := range []safety.Sort{safety.Complaint, safety.Adverse, safety.Breach} {
		in := safety.Report{Sort: sort, Severity: safety.Minor, Title: "不外传的标题", Words: "不外传的经过", People: 1}
		f.do(f.county, supervisor, "safety.report", in)
	}
	document := care.Document{Type: "01", Number: card.Number}
	lab := f.do(f.county, care.Machine("hospital"), "report.receive", diagnosticreport.Incoming{Document: document, Name: card.Name, Content: diagnosticreport.Content{
		Source: "c1", Number: "L-1", Version: 1, Category: diagnosticreport.Lab, Service: "UA", Title: "尿常规", Issued: f.Now(), Collected: f.Now(),
		Issuer: "示例县医院", Reviewer: "r1", Status: diagnosticreport.Final, Conclusion: "未见异常",
		Items: []diagnosticreport.Item{{Code: "PH", Name: "酸碱度", Value: "6.0", Range: "4.5-8.0"}, {Code: "PRO", Name: "蛋白", Value: "阴性"}},
	}})
	f.consult(patient, lab)
	measure(vitalsigns.Entry{Temperature: "36.5", SugarOffScale: "HI"}) // before it, the consultation would be an emergency
	f.followUp(id)
	f.order(patient)
}

func (f *fixture) prescribe(patient care.Actor, note care.ID) (handout care.ID) {
	order := caretest.NewOrder(note, nil, f.station.Row(caretest.Daily("amlodipine-5", "5", 7)))
	id := f.do(f.station, villageDoctor, "prescription.compose", order)
	slip := prescription.Slip{Code: f.signAndReview(patient, id), Batch: []string{"B2601"}, Packs: []string{"1"}, Paid: "cash"}
	return f.do(f.station, villageDoctor, "prescription.hand-out", f.station.AtCounter(villageDoctor, slip))
}

// signAndReview makes a prescription ready for collection at the station.
func (f *fixture) signAndReview(patient care.Actor, id care.ID) (code string) {
	kinds := care.AllKinds(serviceregistry.Services())
	kind := kinds[slices.IndexFunc(kinds, func(k care.Kind) bool { return k.Kind == chart.KindPrescription })]
	sign := func(at *caretest.Site, who care.Actor, as string) {
		k := kind
		k.Signs = k.Signs[slices.IndexFunc(k.Signs, func(s care.Signing) bool { return string(s.As) == as }):]
		f.must(at.ApplySignature([]care.Service{{Kinds: []care.Kind{k}}}, who, protocol.Ref{Kind: k.Kind, ID: id}))
		f.Settle()
	}
	sign(f.station, villageDoctor, string(prescription.AsPrescriber))
	sign(f.county, pharmacist, string(prescription.AsReviewer))
	f.do(f.station, patient, prescription.Choose, form{"prescription": id, "place": "v01"})
	return read[medicationrequest.Review](f, protocol.Ref{Kind: medicationrequest.KindReview, ID: id}).Code
}

func (f *fixture) consult(patient care.Actor, lab care.ID) {
	relay, verified := care.Machine("calls"), countyDoctor
	verified.Assurance = care.Anew
	f.do(f.county, relay, consult.OfferCalls, consult.CallOffer{Relay: true})
	id := f.do(f.station, patient, "consult.ask", form{
		"person": patient.ID, "doctor": countyDoctor.ID, "agreed": true, "text": "咳嗽三天，证件 " + card.Number,
	})
	f.do(f.county, verified, "consult.accept", form{"case": id})
	blob := care.Blob{Ref: strings.Repeat("ab", 32), Type: "image/jpeg", Size: int64(len(blobBytes))}
	f.do(f.station, patient, "consult.send", consult.Message{Case: id, Photo: blob})
	call := f.do(f.station, patient, "consult.interpret", form{
		"person": patient.ID, "doctor": countyDoctor.ID, "agreed": true, "mode": "voice", "reports": []care.ID{lab},
	})
	f.do(f.county, verified, "consult.accept", form{"case": call})
	consent := f.do(f.county, countyDoctor, "consult.call-join", consult.CallJoin{Case: call, Mode: consultation.ByVoice, Agreed: true})
	for seq := range 2 {
		f.do(f.county, relay, consult.SaveSegment, consult.CallSegment{
			Call: "call1", Consent: consent, Start: f.Now(), Seq: seq, Last: seq == 1, Blob: blob,
		})
	}
	f.do(f.county, countyDoctor, "consult.close", form{
		"case": id, "complaint": "咳嗽三天", "illness": "受凉后咳嗽", "allergies": "无", "plan": "多喝水", "medicines": "keep",
	})
}

func (f *fixture) followUp(person care.ID) {
	today := f.Now().Format(time.DateOnly)
	f.do(f.station, villageDoctor, "followup.enrol", form{"person": person, "condition": "hypertension", "since": today})
	f.do(f.station, villageDoctor, "followup.visit", form{
		"person": person, "date": today, "mode": "home", "systolic": 130, "diastolic": 80, "weight": 60, "height": 160,
		"adherence": "regular", "sideEffect": "no",
	})
}

func (f *fixture) order(patient care.Actor) {
	slot := f.Now().AddDate(0, 0, 10-int(f.Now().Weekday())) // next week's Wednesday at nine
	id := f.do(f.station, patient, "order.start", form{"person": patient.ID, "offering": "c2.elder"})
	for _, q := range read[order.Application](f, protocol.Ref{Kind: order.KindApplication, ID: id}).Answers {
		f.do(f.station, patient, "order.answer", form{"id": id, "question": q.Question, "reply": "no"})
	}
	f.do(f.station, patient, "order.submit", form{"id": id, "start": slot})
}
