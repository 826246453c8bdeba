package payment

import (
	"fmt"
	"reflect"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

// settle stores a claim of 8 yuan and a cash payment of 1 yuan for each of some institutions.
func (f *fixture) settle(name string, institutions int, at time.Time) {
	for n := range institutions {
		id := care.ID(fmt.Sprint(name, n))
		claim := Claim{Institution: fmt.Sprint("H", n), Settlement: Settlement{Fund: 500, Account: 300}, Settled: at}
		f.county.Seed(ClaimRef(id), anna.ID, &claim)
		paid := care.Payment{Number: id, Person: anna.ID, Method: care.PayCash, State: care.PaymentPaid, Fen: 100, Settled: at}
		f.county.Seed(ref(care.KindPayment, id), anna.ID, &paid)
	}
}

// total runs the chore once, and returns how many totals it stored.
func (f *fixture) total() int {
	var due []care.Request
	f.county.Look(func(r protocol.Reader) (err error) {
		due, err = dueTotals(r)
		return err
	})
	f.county.Run(due...)
	return len(due)
}

func (f *fixture) claimed() string {
	page := f.claimsOf("")
	return page.Table.Rows[len(page.Table.Rows)-1].Cells[6].Text + " " + page.Caveat
}

func (f *fixture) claimsOf(month string) ClaimsPage {
	return caretest.Show[ClaimsPage](f.county, officer, "payment.claims", claimsInput{month})
}

func TestDayTotalsGiveTheSumsOfTheirRecords(t *testing.T) {
	f := setUp(t)
	f.settle("busy", placesPerPart+1, f.Now().AddDate(0, 0, -3))
	f.settle("quiet", 2, f.Now().AddDate(0, 0, -2))
	f.settle("today", minTotalled/2, f.Now().Add(-time.Hour))
	f.settle("now", 1, f.Now())
	fromRecords := f.claimsOf("")
	if first, second := f.total(), f.total(); first != 2 || second != 0 {
		t.Fatalf("the chore stored %d totals and then %d, want 2 and 0", first, second)
	}
	if got := f.claimsOf(""); !reflect.DeepEqual(got.Table, fromRecords.Table) || got.Caveat == "" || fromRecords.Caveat != "" {
		t.Errorf("from totals:\n%+v\nfrom records:\n%+v", got, fromRecords)
	}
	want := "2432.00 " + lateUploadsNote
	if got := f.claimed(); got != want {
		t.Errorf("the claims page has %s, want %s", got, want)
	}

	f.Advance(24 * time.Hour)
	if first, second := f.total(), f.total(); first != 1 || second != 0 {
		t.Errorf("after midnight the chore stored %d totals and then %d, want 1 and 0", first, second)
	}
	if got := f.claimsOf(""); !reflect.DeepEqual(got.Table, fromRecords.Table) {
		t.Errorf("after midnight:\n%+v", got)
	}
}

func TestLatePaymentsEnterADayTotalWithinAnHour(t *testing.T) {
	f := setUp(t)
	morning := f.Now().Add(-time.Hour)
	f.settle("in-time", minTotalled/2, morning)
	f.total()
	f.settle("late", 1, morning)
	stored := 0
	for range 60 {
		f.Advance(time.Minute)
		stored += f.total()
	}
	want := "808.00 " + lateUploadsNote
	if got := f.claimed(); got != want || stored != 1 {
		t.Errorf("after %d more totals the claims page has %s, want %s", stored, got, want)
	}
}

func TestAnEarlierMonthIsSummedFromItsRecords(t *testing.T) {
	f := setUp(t)
	morning := f.Now().Add(-time.Hour)
	f.settle("in-time", minTotalled/2, morning)
	f.total()
	f.Advance(31 * 24 * time.Hour)
	f.settle("late", 1, morning)
	page := f.claimsOf(morning.Format(monthLayout))
	if sum := page.Table.Rows[len(page.Table.Rows)-1].Cells[6].Text; sum != "808.00" || page.Caveat != "" {
		t.Errorf("the month's sum is %s %s, want 808.00", sum, page.Caveat)
	}
}

func TestLatePaymentsAreCountedWhenSlowChoresSkipMinutes(t *testing.T) {
	f := setUp(t)
	f.At(time.Date(2031, 1, 30, 9, 28, 59, 0, care.Zone))
	morning := f.Now().Add(-time.Hour)
	f.settle("in-time", minTotalled/2, morning)
	f.total()
	f.settle("late", 1, morning)
	const pass = 75 * time.Second // skips every fifth minute
	for range time.Hour / pass {
		f.Advance(pass)
		f.total()
	}
	want := "808.00 " + lateUploadsNote
	if got := f.claimed(); got != want {
		t.Errorf("the claims page has %s, want %s", got, want)
	}
}
