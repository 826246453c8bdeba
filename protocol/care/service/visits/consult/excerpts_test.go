package consult_test

import (
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/documentreference"
	"xiangyi/protocol/care/service/visits/consult"
)

func TestUndoneMergeHidesTheOtherPersonsAttachments(t *testing.T) {
	f := setUp(t)
	ben := f.register("ben", "1960-01-01")
	f.labReport(1, "lab1")
	f.county.Seed(protocol.Ref{Kind: documentreference.KindHospitalDocument, ID: "h1"}, patient.ID, &documentreference.HospitalDocument{
		Person: patient.ID, Type: consult.OutpatientRecord, At: f.Now(), Diagnosis: "Gout",
	})
	merge := func(on bool) {
		f.county.Seed(care.SameKind.Ref(patient.ID), ben.ID, &care.Same{Person: ben.ID, Other: patient.ID, On: on, At: f.Now()})
	}
	merge(true)
	report := f.accept(f.do(f.county, ben, "consult.interpret", request(form{"person": ben.ID, "reports": []string{"r1"}})))
	renewal := f.do(f.county, ben, "consult.renew", request(form{"person": ben.ID, "documents": []string{"consult-document/h1"}}))
	for _, merged := range []bool{true, false} {
		merge(merged)
		for text, page := range map[string]any{
			"Blood count": form{"items": f.page(f.county, ben, report).Items},
			"Gout":        caretest.Show[any](f.county, ben, "consult.evidence", form{"case": renewal}),
		} {
			if shown, err := protocol.Encode(page); err != nil || strings.Contains(string(shown), text) != merged {
				t.Errorf("%q should be shown: %t; %v", text, merged, err)
			}
		}
	}
	f.county.Refused("report-changed", doctor, "consult.explain", form{"case": report, "text": "一个月后复查"})
}

func TestSeparationAsksDoctorsToReviewCasesOfTheLink(t *testing.T) {
	f := setUp(t)
	ben := f.register("ben", "1960-01-01")
	link := func(on bool) {
		f.Advance(time.Minute)
		f.county.Seed(care.SameKind.Ref(patient.ID), ben.ID, &care.Same{Person: ben.ID, Other: patient.ID, On: on, At: f.Now()})
		f.Settle()
	}
	before := f.active()
	f.do(f.county, doctor, "consult.close", conclusion(before))
	f.labReport(1, "lab1")
	link(true)
	during := f.active()
	report := f.accept(f.do(f.county, ben, "consult.interpret", request(form{"person": ben.ID, "reports": []string{"r1"}})))
	f.do(f.county, doctor, "consult.send", form{"case": report, "text": "血红蛋白偏低"})
	f.do(f.county, doctor, "consult.explain", form{"case": report, "text": "血红蛋白 108，轻度贫血"})
	f.applySignature(doctor, protocol.Ref{Kind: consult.KindInterpretation, ID: report})
	if !strings.Contains(f.shown(ben, "consult.case", form{"case": report}), "轻度贫血") {
		t.Fatal("he does not get the interpretation during the link")
	}
	link(false)
	for id, want := range map[care.ID]bool{before: false, during: true, report: true} {
		if got := f.page(f.county, doctor, id).ToReview; got != want {
			t.Errorf("case %s is to be reviewed: %t", id, got)
		}
	}
	if shown := f.shown(ben, "consult.case", form{"case": report, "all": true}); strings.Contains(shown, "血红蛋白") {
		t.Errorf("he reads about her report: %s", shown)
	}
	if !f.page(f.county, ben, report).Outdated {
		t.Error("he is not warned")
	}
	f.do(f.county, doctor, "consult.reviewed", form{"case": report})
	if n := f.openTasks(f.county, report); n != 0 {
		t.Errorf("%d tasks stay open", n)
	}
}

func TestEachWithdrawnDocumentAsksForAReviewOfItsRenewal(t *testing.T) {
	r := newRenewal(t, renewalAccepted)
	second := r.hospitalSends("2", documentreference.HospitalDocument{Person: patient.ID, Diagnosis: "Diabetes"})
	r.do(r.county, patient, "consult.add-evidence", form{"case": r.id, "documents": []care.ID{"consult-document/" + second}})
	r.advance(renewalSigned)
	withdraw := func(number string, want bool) {
		t.Helper()
		r.hospitalSends(number, documentreference.HospitalDocument{Person: patient.ID, Withdrawn: true})
		if got := r.page(r.county, doctor, r.id).ToReview; got != want {
			t.Fatalf("after the withdrawal of %s, the case is to be reviewed: %t", number, got)
		}
	}
	withdraw("unrelated", false)
	for _, number := range []string{"1", "2"} {
		withdraw(number, true)
		r.do(r.county, doctor, "consult.reviewed", form{"case": r.id})
	}
}
