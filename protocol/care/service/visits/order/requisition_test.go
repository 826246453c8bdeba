package order_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/care/service/visits/order"
	"xiangyi/protocol/care/service/visits/payment"
)

const liver, blood = "c1.24325-3", "c1.58410-2" // 55 and 20 yuan; glucose costs 8

// orderBoth orders glucose and liver function on one form.
func (f *fixture) orderBoth(at *caretest.Site, fasting string) (first, second care.ID) {
	f.t.Helper()
	id := at.Do(anna, "order.start", form{"person": anna.ID, "offering": glucose, "more": []string{liver}}).About.ID
	at.Do(anna, "order.answer", form{"id": id, "question": "emergency", "reply": "no"})
	at.Do(anna, "order.answer", form{"id": id, "question": "fasting", "reply": fasting})
	at.Do(anna, "order.submit", form{"id": id, "start": f.slot})
	return id, read[servicerequest.ServiceRequest](at, servicerequest.KindRequest, id).Requisition[1]
}

func bill(id care.ID) care.ID { return care.OrderID(protocol.Ref{Kind: order.KindApplication, ID: id}) }

func (f *fixture) payCash(id care.ID, fen care.Fen) {
	f.t.Helper()
	f.Settle()
	f.station.Do(village, "payment.cash", form{"order": bill(id), "shown": fen})
	f.Settle()
}

func (f *fixture) invoice(id care.ID) (v *billing.Invoice) {
	f.Settle()
	f.county.Look(func(r protocol.Reader) (err error) {
		v, err = payment.BooksOf(services).Invoice(r, bill(id))
		return err
	})
	return v
}

func (f *fixture) expectMoney(id care.ID, due, paid, back care.Fen) {
	f.t.Helper()
	if v := f.invoice(id); v.Due != due || v.Paid != paid || v.Refunding != back {
		f.t.Fatalf("due %d, paid %d, refunding %d; want %d, %d, %d", v.Due, v.Paid, v.Refunding, due, paid, back)
	}
}

func (f *fixture) expectPlaces(want int) {
	f.t.Helper()
	f.Settle()
	if got := read[order.Slot](f.county, order.KindSlot, "c1.laboratory-203001170900").Taken; got != want {
		f.t.Fatalf("%d places are taken, want %d", got, want)
	}
}

func (f *fixture) expectNotices(ids []care.ID, want ...string) {
	f.t.Helper()
	f.Settle()
	var got []string
	for _, reason := range []string{"payable", "ordered", "dropped-" + string(ids[0]), "dropped-" + string(ids[1]), "order-cancelled"} {
		for _, id := range ids {
			if at := care.NoticeRef(servicerequest.RequestKind.Ref(id), reason); read[care.Notice](f.county, at.Kind, at.ID).Text != "" {
				got = append(got, strings.Split(reason, "-")[0])
			}
		}
	}
	if !slices.Equal(got, want) {
		f.t.Fatalf("notices %v, want %v", got, want)
	}
}

func (f *fixture) toDos() (out []string) {
	for _, step := range caretest.Show[parts.Waiting](f.station, anna, parts.WaitingView, form{}).Steps {
		out = append(out, step.Label)
	}
	return out
}

func TestTwoTestsShareSlotPaymentAndSignature(t *testing.T) {
	for _, offline := range []bool{false, true} {
		f := setUp(t)
		at := f.county
		if offline {
			at = f.station
			at.Cut()
		}
		first, second := f.orderBoth(at, "no")
		if offline {
			at.Restore()
		}
		f.expectPlaces(1)
		f.expectMoney(first, 6300, 0, 0)
		if got := f.toDos(); len(got) != 1 {
			t.Errorf("to-dos %v, want one for the draw and its payment", got)
		}
		if s := f.get(second); s.Fen != 0 || s.Share != 5500 {
			t.Errorf("the request has a price of %d beside its share of %d", s.Fen, s.Share)
		}
		f.payCash(first, 6300)
		f.event(first, order.EventAccepted)
		f.expectNotices([]care.ID{first, second}, "payable")
		payable := care.NoticeRef(servicerequest.RequestKind.Ref(first), "payable")
		if text := read[care.Notice](f.county, payable.Kind, payable.ID).Text; !strings.Contains(text, "还要缴 63.00 元") {
			t.Errorf("the resident is told %q", text)
		}
		f.event(second, order.EventAccepted)
		f.expectNotices([]care.ID{first, second}, "payable", "ordered")
		if f.sign(doctor, second) == nil {
			t.Error("the form of one test was signed for both")
		}
		if f.must(f.sign(doctor, first)); f.get(first).Unsigned || f.get(second).Unsigned {
			t.Error("one signature does not cover both")
		}

		f.report(anna, "r", f.get(second).Number, "5.0", diagnosticreport.Final, f.Now())
		f.expect(first, servicerequest.Active)
		f.expect(second, servicerequest.Completed)
		sheet := f.sheet(second)
		if rows := sheet.Facts.Rows; rows[0].Mark.Text != "已约好" || rows[1].Mark.Text != "医院已出报告" || rows[4].Value != "63.00" {
			t.Errorf("with one result of two the page has %+v", rows)
		}
		f.station.Do(anna, "order.cancel", form{"id": first})
		f.Settle()
		f.event(first, order.EventCancelled)
		f.expectMoney(first, 0, 5500, 800)
		f.expectPlaces(1)
	}
}

func TestCancellingAPartAndThenTheRest(t *testing.T) {
	f := setUp(t)
	first, second := f.orderBoth(f.station, "no")
	f.payCash(first, 6300)
	f.station.Do(anna, "order.cancel", form{"id": second})
	f.expectMoney(first, 0, 6300, 0) // until the hospital confirms
	f.event(second, order.EventCancelled)
	f.expectMoney(first, 0, 800, 5500)
	f.expectPlaces(1)
	f.expectNotices([]care.ID{first, second}, "payable", "dropped")
	f.station.Do(anna, "order.cancel", form{"id": first})
	f.Settle()
	f.event(first, order.EventCancelled)
	f.expectMoney(first, 0, 0, 6300)
	f.expectPlaces(0)
}

func TestWholeOrderEndsAsOne(t *testing.T) {
	for name, end := range map[string]func(f *fixture, first, second care.ID){
		"cancelled": func(f *fixture, first, second care.ID) {
			f.station.Do(anna, "order.cancel", form{"id": first, "also": []care.ID{second}})
		},
		"unpaid": func(f *fixture, _, _ care.ID) { f.wait(73 * time.Hour) },
	} {
		t.Run(name, func(t *testing.T) {
			f := setUp(t)
			first, second := f.orderBoth(f.county, "no")
			f.Settle()
			end(f, first, second)
			f.expect(first, servicerequest.Cancelled)
			f.expect(second, servicerequest.Cancelled)
			f.expectPlaces(0)
			f.expectNotices([]care.ID{first, second}, "payable", "order")
		})
	}
}

func TestDoctorDeclinesOneTestAndSignsTheOther(t *testing.T) {
	f := setUp(t)
	first, second := f.orderBoth(f.station, "unknown")
	f.expect(second, servicerequest.InReview)
	f.county.Do(doctor, "order.decline", form{"id": first, "text": "上周刚查过"})
	if f.invoice(first).Payable() || f.sign(doctor, first) == nil {
		t.Error("it can be paid or signed before the assessment")
	}
	f.county.Do(doctor, "order.assess", form{"id": second, "text": "可以做"})
	f.must(f.sign(doctor, first))
	if f.get(first).Signer != "" {
		t.Error("the declined test is signed")
	}
	f.expectMoney(first, 5500, 0, 0)
	f.payCash(first, 5500)
	f.expect(second, servicerequest.Active)
	f.expectPlaces(1)
}

func TestTestsThatCannotShareAVisitAreRefused(t *testing.T) {
	f := setUp(t)
	start := func(code protocol.Code, more ...string) {
		t.Helper()
		f.station.Refused(code, anna, "order.start", form{"person": anna.ID, "offering": glucose, "more": more})
	}
	start("not-together", xray)
	start("not-together", liver, glucose)
	start("too-many", slices.Repeat([]string{liver}, 8)...)
	f.order(f.station, anna, blood)
	start("already-ordered", blood)
	f.station.Refused("not-yours", bo, "order.cancel", form{"id": f.order(f.station, bo, glucose), "also": []care.ID{f.order(f.station, anna, liver)}})
}
