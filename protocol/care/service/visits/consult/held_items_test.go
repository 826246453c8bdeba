package consult_test

import (
	"strings"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/service/records/report"
)

func TestThePrescribersFormListsHeldItems(t *testing.T) {
	r := newRenewal(t, renewalEligible)
	r.do(r.county, care.Machine("hospital"), report.Receive, diagnosticreport.Incoming{
		Person: patient.ID,
		Name:   "another name",
		Content: diagnosticreport.Content{
			Source: "c1", Number: "1", Version: 1, Category: diagnosticreport.Lab, Title: "电解质", Issued: r.Now(),
			Issuer: "县医院", Reviewer: "d77", Status: diagnosticreport.Final,
			Items: []diagnosticreport.Item{{Code: "2823-3", Name: "钾", Value: "5.83", Unit: "mmol/L"}},
		},
	})
	page := r.shown(doctor, "consult.conclude", form{"case": r.id})
	for _, want := range []string{"5.83", "未归档，待核实", "/report/held/"} {
		if !strings.Contains(page, want) {
			t.Errorf("the form lacks %q: %s", want, page)
		}
	}
}
