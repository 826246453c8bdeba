package platform_test

import (
	"testing"
	"time"

	"xiangyi/cloud/connect/platform"
	"xiangyi/cmd/sandbox/peer/region"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/service/records/correction"
	"xiangyi/protocol/care/service/visits/referral"
	"xiangyi/protocol/codec/cda"
)

func (f fixture) withdraw(kind protocol.Kind, id care.ID) {
	target := correction.Target{Kind: kind, ID: id}
	f.Do(caretest.Staff("q01", care.Supervisor), correction.Withdraw, correction.Input{Target: target, Reason: "wrong-patient"})
	f.Do(care.Machine("correction"), correction.Follow, target)
	time.Sleep(time.Minute)
}

func TestRecordsEnteredInErrorAreRetracted(t *testing.T) {
	for name, tc := range map[string]struct {
		kind  protocol.Kind
		id    care.ID
		write func(fixture)
		typ   cda.Type
	}{
		"note": {chart.KindVisitNote, "n1", func(f fixture) { f.note("n1", "p1", "休息") }, cda.Outpatient},
		"report": {
			diagnosticreport.KindReport, "lab", func(f fixture) { f.report(diagnosticreport.Lab, diagnosticreport.Final) }, cda.LabReport,
		},
		"prescription": {"prescription", "rx1", fixture.prescribe, cda.Prescription},
		"consultation": {"consult-case", "case1", fixture.consultation, cda.Consultation},
		"referral":     {referral.KindProgress, "ref1", func(f fixture) { f.refer(referral.Returned) }, cda.Referral},
	} {
		inBubble(t, name, func(f fixture) {
			var p region.Platform
			f.join("a", &p, platform.Mapping{Standard: platform.WST790})
			tc.write(f)
			time.Sleep(time.Minute)
			f.expect(&p, "p1", tc.typ.Code)
			f.withdraw(tc.kind, tc.id)
			f.expect(&p, "p1", tc.typ.Code+" -"+tc.typ.Code)
		})
	}
	inBubble(t, "before it was sent", func(f fixture) {
		var p region.Platform
		f.note("n1", "p1", "休息")
		f.withdraw(chart.KindVisitNote, "n1")
		f.join("a", &p, platform.Mapping{Standard: platform.WST790})
		time.Sleep(time.Minute)
		f.expect(&p, "p1", "")
	})
}
