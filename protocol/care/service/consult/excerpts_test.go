package consult_test

import (
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/consult"
)

func TestUndoneMergeHidesTheOtherPersonsAttachments(t *testing.T) {
	f := setUp(t)
	ben := f.register("ben", "1960-01-01")
	f.labReport(1, "lab1")
	f.county.Seed(protocol.Ref{Kind: consult.KindHospitalDocument, ID: "h1"}, patient.ID, &consult.HospitalDocument{
		Person: patient.ID, Type: consult.OutpatientRecord, At: f.Now(), Diagnosis: "Gout",
	})
	merge := func(on bool) {
		f.county.Seed(care.SameRef(patient.ID), ben.ID, &care.Same{Person: ben.ID, Other: patient.ID, On: on, At: f.Now()})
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
