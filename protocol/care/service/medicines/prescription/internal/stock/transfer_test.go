package stock_test

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

const actIssue, actAnswer = "prescription.issue-transfer", "prescription.answer-transfer"

type object = map[string]any

var storekeeper = caretest.Staff("t-y", care.Pharmacist)

// township supplies v01. The county has a pharmacist too, and v02 belongs to no township.
type township struct {
	*Village
	source *caretest.Site
	issues int
}

func newTownship(t *testing.T, node protocol.Site) *township {
	w := &township{Village: Clinic(t)}
	if w.source = w.County; node != "" {
		w.source = w.Station(node)
	}
	w.County.Seed(care.OrganisationKind.Ref("t1"), "", &care.Organisation{Name: "青山镇卫生院", Type: "township", Site: node})
	w.County.Seed(care.OrganisationKind.Ref("v01"), "", &care.Organisation{Name: "清溪村卫生站", Type: "village", Site: "v01", Township: "t1"})
	w.County.Seed(care.StaffKind.Ref(storekeeper.ID), "", &care.StaffMember{Name: "田药师", Organisation: "t1", Roles: []care.Role{care.Pharmacist}})
	w.Settle()
	return w
}

// withAndWithoutNode starts from ten packs of batch A at the township, and an order.
func withAndWithoutNode(t *testing.T, test func(*testing.T, *township)) {
	for name, node := range map[string]protocol.Site{"portal": "", "node": "n1"} {
		t.Run(name, func(t *testing.T) {
			w := newTownship(t, node)
			w.Stock(w.source, storekeeper, "t1", "A", 400, 10)
			w.order()
			test(t, w)
		})
	}
}

const actOrder = "prescription.send-order"

func (w *township) orderPage() OrderPage {
	return caretest.Show[OrderPage](w.V01, Doctor, "prescription.transfer-order", object{"supplier": "t1"})
}

// orderOf fills in the village's order form with medicines and their quantities.
func (w *township) orderOf(pairs ...string) object {
	lines := object{}
	for pair := range slices.Chunk(pairs, 2) {
		lines[pair[0]] = object{"packs": pair[1]}
	}
	page := w.orderPage()
	return object{"supplier": "t1", "replaces": page.OrderID, "seen": len(page.Issues), "lines": lines}
}

// order asks for the metformin that the form proposes, or for one pack.
func (w *township) order() {
	packs := "1"
	if rows := w.orderPage().Rows; len(rows) > 0 && rows[0].Suggested > 0 {
		packs = strconv.Itoa(rows[0].Suggested)
	}
	book(w.Village, w.V01, Doctor, actOrder, w.orderOf("metformin", packs))
	w.Settle()
}

func (w *township) issueOf(packs int, codes ...string) object {
	lines := object{"metformin": object{"packs": strconv.Itoa(packs)}}
	return object{"station": "v01", "seen": w.issues, "lines": lines, "codes": strings.Join(codes, "\n")}
}

func (w *township) issue(packs int, codes ...string) care.ID {
	w.T.Helper()
	id := book(w.Village, w.source, storekeeper, actIssue, w.issueOf(packs, codes...))
	w.issues++
	w.Settle()
	return id
}

func answer(id care.ID, step string, packs ...int) object {
	lines := object{}
	for i, n := range packs {
		lines[strconv.Itoa(i)] = object{"packs": strconv.Itoa(n)}
	}
	return object{"transfer": id, "step": step, "lines": lines, "none": packs == nil, "why": "已核对"}
}

func with(in object, name string, value any) object {
	in[name] = value
	return in
}

func (w *township) page(id care.ID) TransferPage {
	return caretest.Show[TransferPage](w.source, storekeeper, "prescription.transfer", object{"transfer": id})
}

func (w *township) expect(source, village string) {
	w.T.Helper()
	w.ExpectStock("t1", source)
	w.ExpectStock("v01", village)
}

func TestATransferTakesTheEarliestFitBatches(t *testing.T) {
	withAndWithoutNode(t, func(t *testing.T, w *township) {
		w.Stock(w.source, storekeeper, "t1", "OLD", 0, 5)
		w.Stock(w.source, storekeeper, "t1", "STOP", 100, 5)
		w.Stock(w.source, storekeeper, "t1", "B", 200, 2)
		w.source.Do(storekeeper, "prescription.stop-batch", BatchDecision{"t1", "metformin", "STOP", "召回"})
		w.Advance(Day)
		w.source.Refused("stock-short", storekeeper, actIssue, w.issueOf(13))
		w.source.Refused("transfer-size", storekeeper, actIssue, w.issueOf(0))
		w.source.Refused("packs-wrong", storekeeper, actIssue, w.issueOf(-1))
		secondTab := w.issueOf(5)
		id := w.issue(5)
		w.source.Refused("issued-meanwhile", storekeeper, actIssue, secondTab)
		w.expect("OLD:5 STOP:5 A:7", "")

		w.source.Refused("transfer-changed", storekeeper, actAnswer, answer(id, "arrival", 2, 3))
		w.V01.Refused("not-found", Doctor, actAnswer, answer(id+"x", "arrival", 2, 3))
		w.V01.Refused("packs-wrong", Doctor, actAnswer, answer(id, "arrival", 2, 4))
		w.V01.Refused("packs-wrong", Doctor, actAnswer, answer(id, "arrival", 2))
		w.V01.Do(Doctor, actAnswer, answer(id, "arrival", 2, 3))
		w.V01.Refused("transfer-changed", Doctor, actAnswer, answer(id, "arrival", 2, 3))
		w.expect("OLD:5 STOP:5 A:7", "B:2 A:3")
		w.source.Refused("transfer-changed", storekeeper, actAnswer, answer(id, "cancel"))
		w.V01.Refused("is-transfer", Doctor, "prescription.reverse-receipt", ReceiptReversal{lastReceipt(w.Village, w.V01, Doctor), "写错了"})
		why := w.page(id).Transfer.Document + " 青山镇卫生院"
		expectLedger(w.Village, 1, "调拨入库 A +60 60 "+why, "调拨入库 B +40 40 "+why)
	})
}

func TestTheOrderListCountsGoodsInTransit(t *testing.T) {
	withAndWithoutNode(t, func(t *testing.T, w *township) {
		proposes := func(want string) {
			t.Helper()
			w.Settle()
			page := caretest.Show[IssuePage](w.source, storekeeper, "prescription.transfer-issue", object{"station": "v01"})
			if got := page.Rows[0].Field.Value; got != want {
				t.Errorf("the township is to issue %q, want %q", got, want)
			}
		}
		w.Stock(w.V01, Doctor, "v01", "V", 400, 1)
		book(w.Village, w.V01, Doctor, counter.ActCheckout, tablets(w.Village, 14, ""))
		advanceDays(w.Village, 7)
		w.order()
		proposes("3")
		w.V01.Cut()
		id := w.issue(2)
		w.order() // without knowing of the issue
		w.V01.Restore()
		proposes("1")
		w.order()
		proposes("1")
		cells := caretest.Show[ListPage](w.V01, Doctor, "prescription.stock", nil).Shortages.Rows[0].Cells
		if cells[3].Text != "1" || cells[10].Text != "2" {
			t.Errorf("the village is to order %s, with %s in transit", cells[3].Text, cells[10].Text)
		}
		book(w.Village, w.V01, Doctor, actAnswer, answer(id, "arrival", 1))
		proposes("2")
		w.order()
		proposes("2")
	})
}

func TestPacksThatWereNotAcceptedComeBackOrAreLost(t *testing.T) {
	withAndWithoutNode(t, func(t *testing.T, w *township) {
		short, refused := w.issue(6), w.issue(3)
		w.V01.Refused("reason-missing", Doctor, actAnswer, with(answer(short, "arrival", 3), "why", ""))
		w.V01.Do(Doctor, actAnswer, answer(short, "arrival", 3))
		w.V01.Do(Doctor, actAnswer, answer(refused, "arrival"))
		w.expect("A:1", "A:3")
		w.source.Refused("packs-wrong", storekeeper, actAnswer, answer(short, "return", 4))
		w.source.Do(storekeeper, actAnswer, answer(short, "return", 2))
		w.source.Do(storekeeper, actAnswer, answer(refused, "return", 3))
		w.source.Refused("transfer-changed", storekeeper, actAnswer, answer(short, "return", 1))
		w.expect("A:6", "A:3")
		if row := w.page(short).Rows[0]; row.Accepted != 3 || row.Back != 2 || row.Lost != 1 {
			t.Errorf("the note has %+v", row)
		}
	})
}

func TestAnArrivalOutranksACancellationThatCrossedIt(t *testing.T) {
	for accepted, want := range map[int][2]string{0: {"A:10", ""}, 2: {"A:8", "A:2"}, 6: {"A:4", "A:6"}} {
		withAndWithoutNode(t, func(_ *testing.T, w *township) {
			id, mistake := w.issue(6), w.issue(1)
			offline := w.V01
			if w.source != w.County {
				offline = w.source
			}
			offline.Cut()
			w.V01.Do(Doctor, actAnswer, answer(id, "arrival", accepted))
			w.source.Do(storekeeper, actAnswer, answer(id, "cancel"))
			w.source.Do(storekeeper, actAnswer, answer(mistake, "cancel"))
			w.Settle()
			offline.Restore()
			w.expect(want[0], want[1])
			w.source.Refused("transfer-changed", storekeeper, actAnswer, answer(id, "return", 0))
			w.V01.Refused("transfer-changed", Doctor, actAnswer, answer(mistake, "arrival", 1))
		})
	}
}

func TestGoodsThatArriveBeforeTheirRecordAreBookedOnce(t *testing.T) {
	for same, want := range map[string]string{"numbered": "A:5", "cancelled": "A:5", "yes": "A:5", "no": "A:9"} {
		withAndWithoutNode(t, func(_ *testing.T, w *township) {
			w.V01.Cut()
			id := w.issue(5)
			note := w.page(id)
			byHand := MetforminDelivery("A", note.Rows[0].Expires, 4, "")
			if same == "numbered" || same == "cancelled" {
				byHand.Document = strings.ToLower(note.Transfer.Document)
			}
			book(w.Village, w.V01, Doctor, ActStockIn, byHand)
			if same == "cancelled" {
				w.source.Do(storekeeper, actAnswer, answer(id, "cancel"))
			}
			receipt := lastReceipt(w.Village, w.V01, Doctor)
			w.V01.Restore()
			w.Settle()
			if byHand.Document == "" {
				w.V01.Refused("early-unanswered", Doctor, actAnswer, answer(id, "arrival", 5))
			} else {
				w.V01.Refused("early-more", Doctor, actAnswer, answer(id, "arrival"))
				w.V01.Refused("is-transfer", Doctor, ActStockIn, byHand)
			}
			w.V01.Do(Doctor, actAnswer, with(answer(id, "arrival", 5), "early", object{string(receipt): object{"same": same}}))
			w.expect("A:5", want)
			if same != "no" {
				w.V01.Refused("is-transfer", Doctor, "prescription.reverse-receipt", ReceiptReversal{receipt, "重复了"})
				w.V01.Do(Doctor, actAnswer, answer(w.issue(1), "arrival", 1))
				w.expect("A:4", "A:6")
			}
		})
	}
}

func TestCodesAndCostTravel(t *testing.T) {
	const a, b, c = "89910010000000010000", "89910010000000020000", "89910010000000030000"
	withAndWithoutNode(t, func(t *testing.T, w *township) {
		in := MetforminDelivery("C", w.Now().AddDate(0, 6, 0).Format(time.DateOnly), 3, a+"\n"+b+"\n"+c)
		in.Place, in.Cost, in.Made = "t1", "2.50", "2026-01-05"
		w.source.Do(storekeeper, ActStockIn, in)
		w.source.Refused("codes-missing", storekeeper, actIssue, w.issueOf(2, a))
		w.source.Refused("packs-extra", storekeeper, actIssue, w.issueOf(1, a, b))
		id := w.issue(2, a, b)
		w.source.Refused("pack-sold", storekeeper, actIssue, w.issueOf(1, b))
		w.V01.Refused("codes-missing", Doctor, actAnswer, answer(id, "arrival", 1))
		w.V01.Refused("pack-wrong", Doctor, actAnswer, with(answer(id, "arrival", 1), "codes", c))
		w.V01.Do(Doctor, actAnswer, with(answer(id, "arrival", 1), "codes", a))
		w.Settle()
		w.source.Do(storekeeper, actAnswer, answer(id, "return", 1))
		w.source.Refused("pack-sold", storekeeper, actIssue, w.issueOf(1, a))
		w.source.Refused("code-received", storekeeper, ActStockIn, in)
		w.V01.Look(func(r protocol.Reader) error {
			got, err := Pharmacy{ID: "v01"}.ReceiptOf(r, ReceiptsByCode, a)
			if len(got.Codes) != 1 || *got.Cost != 250 || got.Made != in.Made || got.Expires != in.Expires {
				t.Errorf("the village has %+v", got)
			}
			return err
		})
		w.V01.Do(Doctor, counter.ActCheckout, tablets(w.Village, 10, a))
		if w.source == w.County {
			w.County.Refused("code-here", storekeeper, ActStockIn, MetforminDelivery("C", in.Expires, 1, b))
		}
		w.issue(2, b, c)
	})
}

func TestTheLargestTransferFitsAChange(t *testing.T) {
	w := newTownship(t, "")
	w.order()
	lines, packs := object{}, []int{}
	for n := range 30 {
		m, in := Catalogue["metformin"], MetforminDelivery("A", w.Now().AddDate(1, 0, 0).Format(time.DateOnly), 1, "")
		in.Place, in.Medicine = "t1", care.ID(fmt.Sprint("m", n))
		w.County.Seed(chart.MedicineKind.Ref(in.Medicine), "", &m)
		w.County.Do(storekeeper, ActStockIn, in)
		lines[string(in.Medicine)], packs = object{"packs": "1"}, append(packs, 1)
	}
	id := w.County.Do(storekeeper, actIssue, object{"station": "v01", "lines": lines}).About.ID
	w.Settle()
	w.V01.Do(Doctor, actAnswer, answer(id, "arrival", packs...))
}

func TestATownshipsPharmacistReachesOnlyItsOwnStock(t *testing.T) {
	w := newTownship(t, "")
	w.Stock(w.County, storekeeper, "v01", "A", 400, 1)
	w.County.Refused("no-order", storekeeper, actIssue, w.issueOf(1))
	w.V02.Refused("no-supplier", Colleague, "prescription.send-order", object{"supplier": "t1"})
	in := w.Stock(w.County, Pharmacist, "v02", "A", 400, 1)
	for _, in.Place = range []care.ID{"v02", "c1"} { // with and without stock
		row := StockRow{Name: "盐酸二甲双胍片", Batch: "B", Expires: in.Expires, Quantity: "1", Place: string(in.Place)}
		for action, input := range map[protocol.ActionName]any{
			ActStockIn:                  in,
			actIssue:                    object{"station": in.Place},
			"prescription.stock-import": row,
			"prescription.stop-batch":   BatchDecision{in.Place, "metformin", "A", "召回"},
		} {
			w.County.Refused("other-employer", storekeeper, action, input)
		}
		for view, input := range map[protocol.ActionName]any{
			"prescription.stock":         object{"place": in.Place},
			"prescription.order-list":    object{"place": in.Place},
			"prescription.lots":          object{"place": in.Place, "medicine": "metformin"},
			"prescription.preview-stock": row,
		} {
			w.County.ShowRefused("other-employer", storekeeper, view, input)
		}
	}
	for who, want := range map[care.Actor]int{storekeeper: 2, Pharmacist: 4} {
		places := caretest.Show[ListPage](w.County, who, "prescription.stock", nil).Table.Controls.Fields[0].Options
		if len(places) != want {
			t.Errorf("%s is offered %v", who.ID, places)
		}
	}
}

func TestOpenTransfersAreCounted(t *testing.T) {
	withAndWithoutNode(t, func(t *testing.T, w *township) {
		want := func(site *caretest.Site, place care.ID, want string) {
			t.Helper()
			w.Settle()
			site.Look(func(r protocol.Reader) error {
				counts, err := Pharmacy{ID: place}.TransferWork(r)
				got := ""
				for _, c := range counts {
					got += fmt.Sprint(c.Label, c.Count)
				}
				if got != want {
					t.Errorf("%s counts %q, want %q", place, got, want)
				}
				return err
			})
		}
		want(w.source, "t1", "订货单待出库1")
		id := w.issue(2)
		want(w.V01, "v01", "待确认收货1")
		w.V01.Do(Doctor, actAnswer, answer(id, "arrival", 1))
		want(w.V01, "v01", "")
		want(w.source, "t1", "调拨差异待处理1")
		w.source.Do(storekeeper, actAnswer, answer(id, "return", 1))
		w.Advance(401 * Day) // the village's only batch expires
		w.Stock(w.source, storekeeper, "t1", "B", 400, 10)
		w.order()
		want(w.source, "t1", "订货单待出库1")
		w.issue(1)
		want(w.source, "t1", "")
	})
}
