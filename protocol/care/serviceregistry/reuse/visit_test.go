package reuse

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/records/visit"
	"xiangyi/protocol/care/service/visits/payment"
)

func TestAVisitsRowIsReadAgainOnlyWhenItChanges(t *testing.T) {
	r := newTrial(t, "written store", 0)
	r.stock(10)
	var notes []care.ID
	for n := range patients {
		note, err := r.refill(patient(n), products[:1])
		r.must(err)
		notes = append(notes, note)
	}
	w := r.watch(true)
	register := func() (amounts string, salesRead int) {
		w.sales = 0
		page := w.show(care.Request{Actor: doctor, Name: "visit.register"}).page
		for _, e := range page.body.(visit.Register).Entries {
			amounts += e.Amount() + " "
		}
		return amounts, w.sales
	}
	amounts, all := register()
	if amounts != "10.40 10.40 " || all == 0 {
		t.Fatalf("amounts %q from %d sales", amounts, all)
	}
	r.Advance(time.Minute)
	if again, read := register(); again != amounts || read != 0 {
		t.Errorf("a minute later: amounts %q from %d sales", again, read)
	}
	var sales []billing.NetSale
	r.must(r.store.View(t.Context(), func(rd protocol.Reader) (err error) {
		sales, err = billing.SalesOf(rd, notes[1])
		return err
	}))
	r.do("prescription.return-sale", "packs=1&why=重复录入&sale="+string(sales[0].ID))
	if amounts, read := register(); amounts != "10.40 5.20 " || read >= all {
		t.Errorf("after a return: amounts %q from %d of %d sales", amounts, read, all)
	}
}

func TestPaymentListPricesItsPageAndAnOldDebt(t *testing.T) {
	const refills, tiles = 14, 4
	r := newTrial(t, "written store", 0)
	r.stock(2 * (refills + 1))
	debt := r.do("record.write", noteForm(patient(0), products[:1]))
	rx := r.pick(r.store, chart.KindPrescription, patient(0)).Ref
	r.must(r.sign(rx, doctor))
	r.must(r.sign(rx, pharmacist))
	r.do("prescription.checkout", "paid=account&amount=4&note="+string(debt))
	for range refills {
		r.Advance(28 * day)
		_, err := r.refill(patient(0), products[:1])
		r.must(err)
	}
	show := func(page int) payment.MinePage {
		q := care.Request{Actor: caretest.Resident(patient(0)), Name: "payment.mine", Input: fmt.Appendf(nil, `{"page":%d}`, page)}
		body, err := r.engine.Show(t.Context(), q)
		r.must(err)
		return body.(payment.MinePage)
	}
	rows := show(1).Rows
	if len(rows) != screen.TilesThrough(1)+1 || rows[0].Fen != 640 {
		t.Errorf("the first page priced %d bills, and begins with %+v", len(rows), rows[0])
	}
	var listed []string
	for page, more := 1, true; more; page++ {
		shown := show(page).Shown(tiles)
		for _, row := range shown.Rows {
			listed = append(listed, row.Href)
		}
		more = shown.Pager.Next != ""
	}
	slices.Sort(listed)
	if n := len(listed); n != refills+1 || len(slices.Compact(listed)) != n {
		t.Errorf("the pages list %d of %d bills: %v", n, refills+1, listed)
	}
}
