package privacy

import (
	"fmt"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
)

func TestTheNewestDisclosuresAreCompleteWithoutReadingTheMonth(t *testing.T) {
	read := 0
	source := func(r protocol.Reader, from, to time.Time) (out []care.Share, _ error) {
		for _, method := range []string{"dense", "sparse"} {
			q := billing.PaymentsByMethod.Where(method).Since(from).Before(to)
			found, err := care.All(r, billing.PaymentKind, q)
			if err != nil {
				return nil, err
			}
			read += len(found)
			for _, f := range found {
				if f.Value.Fen%2 == 0 {
					out = append(out, care.Share{At: f.Value.At, People: int(f.Value.Fen)})
				}
			}
		}
		return out, nil
	}
	kind := func(k protocol.Kind, index protocol.Index) care.Kind {
		return care.Kind{KindSpec: protocol.KindSpec{
			Kind: k, Class: protocol.ClassInternal, Retention: protocol.RetainAudit, Indexes: []protocol.Index{index},
		}}
	}
	all, method := protocol.Index{Name: "all", Time: "at"}, protocol.Index{Name: "method", Fields: []string{"method"}, Time: "at"}
	services := []care.Service{{
		Name:   "payer",
		Kinds:  []care.Kind{kind(billing.KindPayment, method), kind(KindExtract, all), kind(KindHanded, all)},
		Shares: source,
	}}
	w := caretest.New(t, services...)
	month := w.Now().AddDate(0, 0, -1)
	const last = 300
	for n := range last + 1 {
		p := billing.Payment{Method: "dense", Fen: care.Fen(n), At: month.Add(time.Duration(n) * time.Second)}
		if n%50 == 0 {
			p.Method = "sparse"
		}
		w.County().Seed(protocol.Ref{Kind: billing.KindPayment, ID: care.ID(fmt.Sprint("P", n))}, "", &p)
	}
	w.County().Look(func(r protocol.Reader) error {
		found, err := newestShares(care.NewLook(r, care.Actor{}), services, month, 10)
		if len(found.shares) < 10 || !found.more || read > last/3 {
			t.Errorf("%d disclosures after %d reads, more %t", len(found.shares), read, found.more)
		}
		for i, s := range found.shares {
			if s.People != last-2*i {
				t.Errorf("disclosure %d is number %d", i, s.People)
			}
		}
		return err
	})
	w.County().Look(func(r protocol.Reader) error {
		want := last
		for s, err := range eachShare(care.NewLook(r, care.Actor{}), services, month) {
			if err != nil {
				return err
			}
			if s.People != want {
				t.Fatalf("got disclosure %d, want %d", s.People, want)
			}
			want -= 2
		}
		if want >= 0 {
			t.Errorf("the month ends before disclosure %d", want)
		}
		return nil
	})
}
