package payment

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	service "xiangyi/protocol/care/service/visits/payment"
)

func TestLateUploadNamesNoCancelledSettlement(t *testing.T) {
	c := newClinic(t)
	c.channels = []*channel{c.claims}
	c.sell(c.sale)
	c.confirm(c.estimate())
	c.plan(map[string][]mishap{"2207": {busy}})
	c.sell(returnOf(c.sale))
	c.run()
	c.agrees()

	c.Advance(unpaidWait + time.Hour)
	c.channels = []*channel{c.uploads}
	c.run()
	sales := c.Books().Sales
	if len(sales) != 3 {
		t.Errorf("%d uploads, want packs, pieces and the return", len(sales))
	}
	for number, s := range sales {
		if s.Settlement != "" {
			t.Errorf("%s names the cancelled settlement %s", number, s.Settlement)
		}
	}
}

func TestUploadUnderAReversedSettlementGoesToFinance(t *testing.T) {
	c := newVisit(t)
	c.checkout(awaiting)
	c.run()
	visit := chart.VisitNoteKind.Ref(c.bill().Visit)
	note, err := readRef[chart.Note](t.Context(), c.claims.Config, visit)
	must(t, err)
	note.Code = "E11.9"
	c.county.Seed(visit, note.Person, &note)
	c.run()
	listed := c.difference("wrong-diagnosis").Ref.ID
	c.county.Do(officer, "payment.resolve", service.Resolution{Difference: listed, Note: "诊断有误", Retry: true})
	c.run()
	if got := c.difference(service.UploadOutdated).Value.Order; got != c.bill().ID {
		t.Errorf("the difference is about %q", got)
	}
}

func TestAWaitingUploadPricesItsOrderOnlyAfterAChange(t *testing.T) {
	c := newClinic(t)
	engine, err := care.NewEngine(c.county.Model, care.InCounty, nil, testRoster()) // the county's own verifies each reuse
	must(t, err)
	priced := 0
	c.uploads.Engine = engine
	for i, b := range c.uploads.books {
		c.uploads.books[i].Charge = func(r protocol.Reader, id care.ID) (billing.Charge, error) {
			priced++
			return b.Charge(r, id)
		}
	}
	c.sell(c.sale)
	c.run()
	if uploaded := len(c.Books().Sales); priced != 1 || uploaded != 0 {
		t.Errorf("in eight polls, an unpaid sale was priced %d times, and %d parts were uploaded", priced, uploaded)
	}
	c.confirm(c.estimate())
	if len(c.Books().Sales) == 0 {
		t.Error("nothing was uploaded after the settlement")
	}
	for number, s := range c.Books().Sales {
		if s.Settlement == "" {
			t.Errorf("%s names no settlement", number)
		}
	}
}
