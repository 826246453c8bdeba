package payment

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"xiangyi/cloud/connect/internal/splittest"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	service "xiangyi/protocol/care/service/visits/payment"
)

func TestSettlementUnderAWrongNumberIsReversedAndClaimedAgain(t *testing.T) {
	c := newClinic(t)
	c.sellAuthorised()
	id, first := c.patient.ID, c.bill().Settlement.Number
	taskIs := func(want string) {
		t.Helper()
		task, err := readRef[care.Task](t.Context(), c.claims.Config, ref(care.KindTask, "reversed-"+first))
		must(t, err)
		if task.State != want {
			t.Errorf("the counter's task is %q, want %q", task.State, want)
		}
	}
	if splittest.Active() {
		c.county.Seed(care.SameKind.Ref("twin-"+id), id, &care.Same{Person: id, Other: "twin-" + id, At: c.World.Now()})
	}
	person, err := readRef[care.Person](t.Context(), c.claims.Config, care.ResidentKind.Ref(id))
	must(t, err)
	person.Document = residentOf(11).Document
	c.county.Seed(care.ResidentKind.Ref(id), id, &person)
	c.run()
	c.agrees(5800)

	listed := c.difference(service.WrongInsured).Ref.ID
	c.county.Do(officer, "payment.resolve", service.Resolution{Difference: listed, Note: "证件号填错", Retry: true})
	c.run()
	c.agrees()
	taskIs("open")

	again := service.Deferral{Order: c.bill().ID, Shown: c.bill().Owed, Authorised: true}
	c.station.Do(villageDoctor, "payment.await-insurance", again)
	c.run()
	c.agrees(5800)
	taskIs("done")
	for _, d := range c.differences() {
		if d.Value.Type == service.WrongInsured {
			t.Errorf("still listed: %+v", d.Value)
		}
	}
}

func TestDiagnosisCorrectedAfterSettlementGoesToFinance(t *testing.T) {
	c := newClinic(t)
	c.sellAuthorised()
	visit := chart.VisitNoteKind.Ref(c.bill().Visit)
	note, err := readRef[chart.Note](t.Context(), c.claims.Config, visit)
	must(t, err)
	note.Code = "E11.9"
	c.county.Seed(visit, note.Person, &note)
	c.run()
	c.agrees(5800)

	listed := c.difference("wrong-diagnosis").Ref.ID
	c.county.Do(officer, "payment.resolve", service.Resolution{Difference: listed, Note: "诊断已更正", Retry: true})
	c.run()
	c.agrees()
}

func TestDiagnosisMarkedInErrorIsListedAndLeftOutOfTheNextClaim(t *testing.T) {
	c := newClinic(t)
	c.sellAuthorised()
	mark := func(status string, wantListed bool) {
		t.Helper()
		in := map[string]any{"note": c.bill().Visit, "diagnosis": "2型糖尿病", "status": status}
		c.Advance(time.Minute)
		c.station.Do(villageDoctor, "record.mark-problem", in)
		c.run()
		c.agrees(5800)
		wrong := func(d care.Found[service.Difference]) bool { return d.Value.Type == "wrong-diagnosis" }
		if listed := slices.ContainsFunc(c.differences(), wrong); listed != wantListed {
			t.Fatalf("marked %s: listed is %t", status, listed)
		}
	}
	mark("resolved", false)
	mark("entered-in-error", true)
	mark("active", false)
	mark("entered-in-error", true)

	listed := c.difference("wrong-diagnosis").Ref.ID
	c.county.Do(officer, "payment.resolve", service.Resolution{Difference: listed, Note: "诊断有误", Retry: true})
	c.run()
	c.agrees()
	again := service.Deferral{Order: c.bill().ID, Shown: c.bill().Owed, Authorised: true}
	c.station.Do(villageDoctor, "payment.await-insurance", again)
	c.run()
	books := c.Books()
	last := books.Settlements[len(books.Settlements)-1]
	if sent := fmt.Sprint(books.Visits[last.Visit].Diagnoses); sent != "[I10.x09]" {
		t.Errorf("settled again with %s", sent)
	}
	mark("entered-in-error", false)
	mark("active", true) // the insurer now lacks a diagnosis
}
