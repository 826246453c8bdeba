package payment

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

func headsOf(f *fixture, at protocol.Ref) (n int) {
	f.county.Look(func(r protocol.Reader) error {
		heads, err := r.Heads(at)
		n = len(heads)
		return err
	})
	return n
}

func TestCashTakenOnAForkedTillKeepsTheOtherBranch(t *testing.T) {
	f, at := setUp(t), billing.TillRef("v01", doctor.ID)
	for _, shift := range []care.ID{"lost", "restored"} {
		f.Advance(time.Second)
		seed := protocol.Order{Actor: care.Machine("test"), Action: "test.seed", Lane: protocol.Clinical}
		_, err := f.v01.Model.Do(t.Context(), seed, func(tx protocol.Tx) error {
			draft := protocol.Draft{Ref: at, Parents: []protocol.Rev{}, Scopes: []protocol.Scope{protocol.SiteScope("v01")}}
			if _, err := care.Write(tx, billing.TillKind, draft, &billing.Till{Shift: shift, Entries: 1, In: 300}); err != nil {
				return err
			}
			draft.Ref, draft.Parents, draft.Subject = billing.PaymentKind.Ref("P"+shift), nil, anna.ID
			_, err := care.Write(tx, care.As[billing.Payment](draft.Ref.Kind), draft, &billing.Payment{Method: billing.PayCash, Fen: 300, Shift: shift, At: f.Now()})
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	f.Advance(time.Second)
	f.v01.Do(doctor, "payment.cash", Cash{Order: order, Shown: 1000})

	var merged billing.Till
	f.v01.Look(func(r protocol.Reader) error {
		rec, err := r.Get(at)
		if err != nil {
			return err
		}
		v, err := mergeTills(r, &rec)
		if v == nil {
			return err
		}
		if !rec.Conflicted() {
			t.Error("the sale ended the fork, so the county will not merge it")
		}
		return protocol.Decode(v, &merged)
	})
	if merged.In != 1600 {
		t.Errorf("the merged till holds %d, want 1600", merged.In)
	}
}

func TestAProvidersResultKeepsAStationsSideOfAPayment(t *testing.T) {
	f := setUp(t)
	paid := f.start(f.v01, billing.PayWeChat)
	at, payment := billing.PaymentKind.Ref(paid.Number), f.invoice(f.county).Payments[0]
	f.v01.Cut()
	atStation := payment
	atStation.Reference = "station"
	f.v01.Seed(at, anna.ID, &atStation)
	f.Advance(time.Second)
	payment.Reference = "county"
	f.county.Seed(at, anna.ID, &payment)
	f.v01.Restore()
	f.Settle()

	f.report(paid)
	if got := headsOf(f, at); got != 2 {
		t.Errorf("the payment has %d heads, want both sides", got)
	}
	f.expect(billing.OrderPaid, 1000, 0)
}
