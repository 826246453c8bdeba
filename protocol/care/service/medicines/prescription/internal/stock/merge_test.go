package stock_test

import (
	"strconv"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/medicationdispense"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

func TestAForkedBalanceIsRightOrAsksForACount(t *testing.T) {
	type revision struct {
		parent  int // counted from 1; 0: none
		second  int
		packs   int
		stopped string
	}
	for _, tt := range []struct {
		name    string
		history []revision
		packs   int
		stopped bool
		count   bool
	}{
		{"a lost receipt", []revision{{0, 1, 10, ""}, {1, 2, 15, ""}, {1, 3, 10, ""}}, 15, false, false},
		{"a lost batch", []revision{{0, 1, 10, ""}, {0, 2, 0, ""}}, 10, false, false},
		{"a lost last sale", []revision{{0, 1, 10, ""}, {1, 2, 0, ""}, {1, 3, 10, ""}}, 0, false, false},
		{"received again", []revision{{0, 1, 10, ""}, {1, 2, 15, ""}, {1, 3, 15, ""}}, 15, false, true},
		{"received again and sold", []revision{{0, 1, 5, ""}, {0, 2, 5, ""}, {2, 3, 0, ""}}, 0, false, true},
		{"counted after a lost sale", []revision{{0, 1, 10, ""}, {1, 2, 7, ""}, {1, 3, 7, ""}}, 7, false, true},
		{"restored twice", []revision{{0, 1, 10, ""}, {1, 2, 11, ""}, {1, 3, 12, ""}, {1, 4, 13, ""}}, 13, false, true},
		{"journaled twice", []revision{{0, 1, 10, ""}, {1, 2, 9, ""}, {1, 2, 9, ""}, {3, 3, 7, ""}}, 7, false, false},
		{"a lost stop", []revision{{0, 1, 10, ""}, {1, 2, 10, "召回"}, {1, 3, 12, ""}}, 12, true, false},
		{"a lost resumption", []revision{{0, 1, 10, "召回"}, {1, 2, 10, ""}, {1, 3, 9, "召回"}}, 9, false, false},
	} {
		t.Run(tt.name, func(t *testing.T) {
			v, ref := NewVillage(t), StockRef("v01", "metformin", "v01")
			start, parents := v.Now(), [][]protocol.Rev{{}}
			for _, h := range tt.history {
				book := Stock{
					Place:    "v01",
					Medicine: "metformin",
					Lots:     []medicationdispense.Lot{{Batch: "A", Expires: "2032-01-31", Packs: h.packs}},
					Notes:    []BatchNote{{Batch: "A", Expires: "2032-01-31", Stopped: h.stopped}},
					At:       start.Add(time.Duration(h.second) * time.Second),
				}
				draft := protocol.Draft{Ref: ref, Parents: parents[h.parent], Scopes: []protocol.Scope{protocol.SiteScope("v01")}}
				order := protocol.Order{Actor: care.Machine("test"), Action: "test.seed", Lane: protocol.Clinical}
				c, err := v.V01.Model.Do(t.Context(), order, func(tx protocol.Tx) error {
					_, err := care.Write(tx, StockKind, draft, &book)
					return err
				})
				if err != nil {
					t.Fatal(err)
				}
				parents = append(parents, []protocol.Rev{c.Rev(0)})
			}
			for _, forked := range []bool{true, false} {
				v.V01.Look(func(r protocol.Reader) error {
					s, err := Pharmacy{ID: "v01", Site: "v01"}.Shelf(r, "metformin")
					if err != nil {
						return err
					}
					if lot := s.Lot("A", "2032-01-31"); lot.Packs != tt.packs || lot.Stopped != tt.stopped || lot.Forked != tt.count {
						t.Errorf("forked %v: the shelf holds %+v", forked, lot)
					}
					heads, err := r.Heads(ref)
					if (len(heads) > 1) != forked {
						t.Errorf("forked %v: %d heads", forked, len(heads))
					}
					return err
				})
				v.Settle()
			}
			if !tt.count {
				return
			}
			shown := StockIn{"v01", "metformin", medicationdispense.Lot{Batch: "A", Expires: "2032-01-31", Packs: tt.packs}}
			book(v, v.V01, Doctor, "prescription.stocktake", Stocktake{shown, strconv.Itoa(tt.packs), "清点"})
			page := caretest.Show[LotsPage](v.V01, Doctor, "prescription.lots", LedgerInput{Medicine: "metformin"})
			if len(page.Lots) > 0 && page.Lots[0].Forked {
				t.Error("the mark outlives the count")
			}
		})
	}
}
