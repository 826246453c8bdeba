package visiting_test

import (
	"fmt"
	"maps"
	"net/url"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/people/licensing"
	"xiangyi/protocol/care/service/people/signature"
	"xiangyi/protocol/care/service/records/visit"
)

func TestANewCountysDoctorPrescribesOnlyWithARegistration(t *testing.T) {
	w := newVillages(t)
	w.County().Run(licensing.RequireOfPrescribers())
	w.County().Do(supervisor, "dossier.require", form{}) // saving the form without a date keeps the rule
	w.certify(w.home, ownDoctor)

	withoutMedicine := caretest.Show[visit.Page](w.home, ownDoctor, "visit.review", form{"note": w.note})
	w.sign(w.home, ownDoctor, withoutMedicine)
	signing, err := url.ParseQuery(signingFields(withoutMedicine))
	w.must(err)
	w.submit(w.home, ownDoctor, "exam.enter", "systolic=128&diastolic=80&technique=own-device&person="+string(w.person))
	w.Advance(day)
	page, sheet := w.prescribe(w.home, ownDoctor, "苯磺酸氨氯地平片")
	if no := page.Signing.(*signature.Batch).Blocked; no == nil || no.Code != "not-registered" {
		t.Fatalf("signing is blocked by %v", no)
	}
	signAlone := func(kind protocol.Kind, id any, as string) error {
		record := caretest.Show[signature.RecordPage](w.home, ownDoctor, "signature.record", form{"kind": kind, "id": id})
		maps.Copy(signing, url.Values{"kind": {string(kind)}, "id": {fmt.Sprint(id)}, "revision": {record.Revision}, "as": {as}})
		_, err := w.home.Try(ownDoctor, signature.Sign, w.formInput(signature.Sign, signing.Encode()))
		return err
	}
	err = signAlone(chart.KindPrescription, sheet["prescription"], prescription.AsPrescriber)
	if no, refused := protocol.AsRefusal(err); !refused || no.Code != "not-registered" {
		t.Fatalf("signing the prescription answers %v", err)
	}
	w.must(signAlone(chart.KindVisitNote, page.Note, "author"))

	w.County().Do(supervisor, "dossier.add", licensing.Entry{
		Holder: licensing.Holder{Of: "staff", ID: ownDoctor.ID},
		Sort:   care.Registration, Number: "R-1", Organisation: "v01", From: "2015-07-01",
	})
	w.sync()
	w.sign(w.home, ownDoctor, caretest.Show[visit.Page](w.home, ownDoctor, "visit.review", form{"note": page.Note}))
}
