package correction_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/care/service/records/correction"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/care/service/visits/order"
	"xiangyi/protocol/care/service/visits/referral"
)

func TestEveryHealthRecordCanBeWithdrawnOrHasAReason(t *testing.T) {
	table, err := os.ReadFile("testdata/not_withdrawn.txt")
	if err != nil {
		t.Fatal(err)
	}
	var decided []protocol.Kind
	for line := range strings.Lines(string(table)) {
		if kinds, _, ok := strings.Cut(line, ":"); ok && !strings.HasPrefix(line, "#") {
			for kind := range strings.FieldsSeq(kinds) {
				decided = append(decided, protocol.Kind(kind))
			}
		}
	}
	for _, k := range care.Retractables(services()) {
		decided = append(append(decided, k.Kind), k.Parts...)
	}
	for _, k := range care.Kinds(services()) {
		if care.HealthRecord(k) && !slices.Contains(decided, k.Kind) {
			t.Errorf("%s: contribute a care.Retractable, or give the reason in correction/testdata/not_withdrawn.txt", k.Kind)
		}
	}
}

func TestCaseIsWithdrawnWithAllThatCameOfIt(t *testing.T) {
	c := newClinic(t)
	now, tomorrow := c.Now(), c.Now().AddDate(0, 0, 1)
	c.county.Seed(consultation.CaseKind.Ref("k1"), "p1", &consultation.Case{
		ID: "k1", Type: consultation.Question, Person: "p1", Site: "v01", By: "p1", Doctor: countyDoctor.ID, Organisation: "c1",
		State: consultation.Active, At: now, Queued: now, Accepted: now,
	})
	c.county.Seed(chart.VisitNoteKind.Ref("k1"), "p1", &chart.Note{Person: "p1", By: countyDoctor.ID, At: now, NoteText: chart.NoteText(words("胃炎", "无"))})
	c.county.Seed(protocol.Ref{Kind: consult.KindDecision, ID: "d1"}, "p1", form{"person": "p1", "case": "k1", "at": now})
	c.county.Seed(servicerequest.RequestKind.Ref("o1"), "p1", &servicerequest.ServiceRequest{
		ID: "o1", Person: "p1", Site: "v01", At: now, Start: tomorrow, Decision: "d1", Status: servicerequest.Requested,
	})
	c.county.Seed(protocol.Ref{Kind: order.KindApplication, ID: "o1"}, "p1", &order.Application{Person: "p1", At: now})
	transfer := protocol.Ref{Kind: referral.KindProgress, ID: "t1"}
	c.county.Seed(transfer, "p1", &referral.Progress{
		ID: "t1", Person: "p1", Site: "v01", Case: "k1", Recipient: "内科", State: referral.Sent, At: now,
	})
	c.Settle()
	shows(t, c.chart(c.station, "p1"), "胃炎", "/order/sheet/o1", "/referral/sheet/t1")

	c.station.Refused("not-author", doctor, correction.Withdraw, wrong(consultation.CaseKind.Ref("k1")))
	c.county.Do(supervisor, correction.Withdraw, wrong(consultation.CaseKind.Ref("k1")))
	c.Settle()
	shows(t, c.chart(c.station, "p1"), "!胃炎", "!/order/sheet/o1", "!/referral/sheet/t1", "!/consult/case/k1")
	shows(t, string(read[consultation.Case](c.station, consultation.CaseKind.Ref("k1")).State), string(consultation.Closed))
	shows(t, string(read[servicerequest.ServiceRequest](c.station, servicerequest.RequestKind.Ref("o1")).Status), string(servicerequest.Cancelled))
	shows(t, string(read[referral.Progress](c.station, transfer).State), string(referral.Withdrawn))
}

func TestOrderWaitsAgainWhenItsReportIsWithdrawn(t *testing.T) {
	c := newClinic(t)
	ref := c.receive(c.glucose("p1", "11", 1, "5.0", diagnosticreport.Normal))
	c.county.Seed(servicerequest.RequestKind.Ref("o1"), "p1", &servicerequest.ServiceRequest{
		ID: "o1", Person: "p1", Site: "v01", At: c.Now(), Collected: c.Now(), Status: servicerequest.Completed, Reports: []care.ID{ref.ID},
	})
	c.station.Do(doctor, correction.Withdraw, wrong(ref))
	c.Settle()
	if s := read[servicerequest.ServiceRequest](c.station, servicerequest.RequestKind.Ref("o1")); s.Status != servicerequest.Collected || len(s.Reports) > 0 {
		t.Errorf("the order is %s with %v", s.Status, s.Reports)
	}
}
