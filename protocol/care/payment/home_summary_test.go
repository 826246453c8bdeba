package payment

import (
	"fmt"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/appointment"
)

func TestFinancesHomeSumsTakingsCashAndClaims(t *testing.T) {
	f := setUp(t)
	f.v01.Do(doctor, "payment.tender", TenderInput{Order: order, Shown: 1000, Paid: "qr", Amount: "3"})
	f.v01.Do(doctor, "payment.tender", TenderInput{Order: order, Shown: 700, Paid: "cash"})
	f.setVisit(f.v01, appointment.Cancelled, 1000)
	f.v01.Do(doctor, "payment.tender", TenderInput{Order: order, Shown: 1000, Refund: true, Paid: "cash", Amount: "1"})
	f.Settle()
	for id, daysAgo := range map[care.ID]int{"today": 0, "yesterday": 1, "last-month": 40} {
		claim := Claim{Settlement: Settlement{Fund: 500, Account: 300}, Settled: f.Now().AddDate(0, 0, -daysAgo)}
		f.county.Seed(ClaimRef(id), anna.ID, &claim)
	}
	noStations := func(protocol.Reader) (map[protocol.Site]time.Time, error) { return nil, nil }
	if err := (&Aggregator{Store: f.county.Model, Synced: noStations}).CatchUp(t.Context()); err != nil {
		t.Fatal(err)
	}
	got := ""
	f.county.Look(func(r protocol.Reader) error {
		figures, err := keyFigures(&care.Look{Reader: r})
		for _, item := range figures.Items {
			got += fmt.Sprintf("%s %s; ", item.Label, item.Value)
		}
		return err
	})
	if want := "今日净收款 9.00; 各站未日结现金 6.00; 今日医保应收 8.00; 本月医保应收 16.00; "; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestFinancesHomeShowsNoPartialSum(t *testing.T) {
	f := setUp(t)
	f.county.Seed(ClaimRef("P1"), anna.ID, &Claim{Settlement: Settlement{Fund: 500}, Settled: f.Now()})
	f.county.Look(func(r protocol.Reader) error {
		figure := receivable(r, "", settlements{rest: []period{dayAround(f.Now())}})
		for len(figure.queries) <= maxSummed+4 { // each finds the one claim
			figure.queries = append(figure.queries, figure.queries[0])
		}
		item, err := figure.read(r)
		if item.Value != "" {
			t.Errorf("beyond the limit the figure is %s", item.Value)
		}
		return err
	})
}

func TestFinancesOwnTillIsLabelledAsSuch(t *testing.T) {
	f := setUp(t)
	f.v01.Do(doctor, "payment.tender", TenderInput{Order: order, Shown: 1000, Paid: "cash"})
	f.Settle()
	f.county.Look(func(r protocol.Reader) error {
		counts, err := workCounts(&care.Look{Reader: r, Actor: officer})
		if got := counts[0]; got.Label != "本人未日结笔数" || got.Count != 0 {
			t.Errorf("got %+v", got)
		}
		return err
	})
}
