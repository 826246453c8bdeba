package consult_test

import (
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/care/serviceregistry"
)

// labReport writes a version of the patient's report r1. Without a reviewer it is not released.
func (f *fixture) labReport(version int64, reviewer string) {
	f.county.Seed(diagnosticreport.ReportKind.Ref("r1"), patient.ID, &diagnosticreport.Report{
		Person: patient.ID, Received: f.Now(), Code: "0123456789ABCDEF", Digest: strings.Repeat("0", 64),
		Content: diagnosticreport.Content{
			Source: "c1", Number: "1", Version: version, Category: diagnosticreport.Lab, Title: "Blood count", Issued: f.Now(),
			Reviewer: reviewer, Status: diagnosticreport.Final,
			Items: []diagnosticreport.Item{{Code: "HGB", Name: "HGB", Value: "108", Unit: "g/L", Range: "115-150"}},
		},
	})
	f.Settle()
}

// applySignature does what the signature service does around a signature. The sandbox episode signs with a real key.
func (f *fixture) applySignature(who care.Actor, ref protocol.Ref) (refused protocol.Code) {
	f.t.Helper()
	var sense care.Signing
	for _, k := range care.AllKinds(serviceregistry.Services()) {
		if k.Kind == ref.Kind {
			sense = k.Signs[0]
		}
	}
	order := protocol.Order{Actor: who, Action: "test.sign", Purpose: care.ForCare}
	_, err := f.county.Model.Do(f.t.Context(), order, func(tx protocol.Tx) error {
		rec, err := tx.Get(ref)
		if err == nil {
			err = sense.Allows(tx, who, rec.Head())
		}
		if err != nil {
			return err
		}
		return sense.Then(care.NewDeed(tx, who), rec.Head())
	})
	if refusal, ok := protocol.AsRefusal(err); ok {
		return refusal.Code
	} else if err != nil {
		f.t.Fatal(err)
	}
	f.Settle()
	return ""
}

func TestInterpretationIsSignedAndFiled(t *testing.T) {
	f := setUp(t)
	in := request(form{"reports": []string{"r1"}})
	f.labReport(1, "")
	f.station.Refused("not-attachable", patient, "consult.interpret", in)
	f.station.Refused("no-report", patient, "consult.interpret", request(nil))
	f.labReport(2, "lab1")
	filed := func() []parts.Addendum {
		return caretest.Show[report.Sheet](f.station, patient, "report.read", form{"report": "r1"}).Addenda[0].Signed
	}
	id := f.accept(f.do(f.station, patient, "consult.interpret", in))
	sign := func(who care.Actor, want protocol.Code) {
		t.Helper()
		if got := f.applySignature(who, protocol.Ref{Kind: consult.KindInterpretation, ID: id}); got != want {
			t.Fatalf("signing is refused with %q, want %q", got, want)
		}
	}
	draft := form{"case": id, "text": "轻度偏低，一个月后复查", "versions": "2."}
	f.do(f.county, doctor, "consult.explain", draft)
	f.county.Refused("not-signed", doctor, "consult.close", conclusion(id))
	if len(filed()) != 0 {
		t.Error("the patient sees a draft")
	}
	sign(colleague, "not-responsible")

	f.labReport(3, "lab1")
	sign(doctor, "report-changed")
	f.county.Refused("report-changed", doctor, "consult.explain", draft)
	draft["versions"] = "3."
	f.do(f.county, doctor, "consult.explain", draft)
	sign(doctor, "")
	f.county.Refused("already-signed", doctor, "consult.explain", draft)
	f.do(f.county, doctor, "consult.close", conclusion(id))
	if got := filed(); len(got) != 1 || got[0].Text != draft["text"] || got[0].Outdated {
		t.Fatalf("filed with the report: %+v", got)
	}
	sheet := func() report.Sheet {
		return caretest.Show[report.Sheet](f.station, patient, "report.read", form{"report": "r1"})
	}
	if got := sheet(); !got.Interpreted() || got.Addenda[0].Request != "" {
		t.Errorf("an interpreted report still asks for a doctor: %+v", got.Addenda)
	}
	if f.labReport(4, "lab1"); !filed()[0].Outdated {
		t.Error("a correction does not mark the interpretation")
	}
	if got := sheet(); got.Interpreted() || got.Addenda[0].Request == "" {
		t.Errorf("a corrected report cannot be interpreted again: %+v", got.Addenda)
	}
}
