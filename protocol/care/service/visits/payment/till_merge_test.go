package payment

import (
	"fmt"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

func TestAForkedTillCountsEachOpenPaymentOnce(t *testing.T) {
	type revision struct {
		parent int     // counted from 1; 0: none
		shift  care.ID // empty: a close
		paid   care.Fen
		in     care.Fen
	}
	for _, tt := range []struct {
		name    string
		history []revision
		want    care.Fen // 0: not merged
	}{
		{"equal sales in one shift", []revision{{0, "a", 10, 10}, {1, "a", 10, 20}, {1, "a", 10, 20}}, 30},
		{"two shifts", []revision{{0, "a", 10, 10}, {1, "", 0, 0}, {2, "b", 5, 5}, {2, "c", 7, 7}}, 12},
		{"the lost shift was closed", []revision{{0, "a", 10, 10}, {1, "", 0, 0}, {0, "b", 7, 7}}, 7},
		{"the shared shift was closed", []revision{{0, "a", 10, 10}, {1, "", 0, 0}, {1, "a", 7, 17}}, 7},
		{"it was closed after more sales", []revision{{0, "a", 10, 10}, {1, "a", 5, 15}, {2, "", 0, 0}, {1, "a", 7, 17}}, 7},
		{"the restored branch closed it", []revision{{0, "a", 10, 10}, {1, "a", 5, 15}, {1, "a", 7, 17}, {3, "", 0, 0}}, 5},
		{"journaled twice", []revision{{0, "a", 10, 10}, {1, "a", 10, 20}, {1, "a", 0, 20}}, 0},
	} {
		t.Run(tt.name, func(t *testing.T) {
			f, at, parents := setUp(t), billing.TillRef("v01", doctor.ID), [][]protocol.Rev{{}}
			for i, h := range tt.history {
				f.Advance(time.Second)
				seed := protocol.Order{Actor: care.Machine("test"), Action: "test.seed", Lane: protocol.Clinical}
				c, err := f.v01.Model.Do(t.Context(), seed, func(tx protocol.Tx) error {
					draft := protocol.Draft{Ref: at, Parents: parents[h.parent], Scopes: []protocol.Scope{protocol.SiteScope("v01")}}
					if _, err := care.Write(tx, billing.TillKind, draft, &billing.Till{Shift: h.shift, Entries: int(h.in), In: h.in}); err != nil {
						return err
					}
					draft.Ref, draft.Parents, draft.Subject = billing.PaymentKind.Ref(care.ID(fmt.Sprint("P", i))), nil, "p1"
					_, err := care.Write(tx, care.As[billing.Payment](draft.Ref.Kind), draft, &billing.Payment{Method: billing.PayCash, Fen: h.paid, Shift: h.shift, At: f.Now()})
					return err
				})
				if err != nil {
					t.Fatal(err)
				}
				parents = append(parents, []protocol.Rev{c.Rev(0)})
			}
			var got billing.Till
			f.v01.Look(func(r protocol.Reader) error {
				rec, err := r.Get(at)
				if err != nil {
					return err
				}
				v, err := mergeTills(r, &rec)
				if v == nil {
					return err
				}
				return protocol.Decode(v, &got)
			})
			if got.In != tt.want {
				t.Errorf("the till holds %d, want %d", got.In, tt.want)
			}
		})
	}
}

func TestClosingAReopenedShiftKeepsTheFirstClose(t *testing.T) {
	f := setUp(t)
	for range 2 {
		f.v01.Seed(billing.TillRef("v01", doctor.ID), "", &billing.Till{Site: "v01", By: doctor.ID, Shift: "a", Entries: 1, In: 1000})
		f.v01.Do(doctor, "payment.close-till", Count{Entries: 1, Counted: "10"})
	}
	if closes := collect[Close](f.v01, KindClose, "all"); len(closes) != 2 {
		t.Errorf("%d closes, want 2", len(closes))
	}
}
