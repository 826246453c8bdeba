package joins

import (
	"slices"
	"strings"
	"time"

	"xiangyi/cmd/sandbox/scripted"
)

// The messages of bookings and self-ordered tests, which share a queue.
const (
	bookMessage   = "SRM^S01"
	cancelMessage = "SRM^S04"
	orderMessage  = "OML^O21" // places or cancels
)

// requests are the first patient's bookings and orders.
type requests struct {
	offer   string   // page of a slot
	booking string   // ID of the latest
	sheet   string   // page of the latest order
	due     []string // the messages that the hospital should have accepted, in order
}

// findSlot looks for a slot that the hospital has reserved and station A can sell. Each cancellation frees it again.
func (r *run) findSlot() {
	r.Eventually(func() {
		u := r.AtKiosk()
		for _, s := range r.hospital.Slots() {
			r.offer = scripted.SlotPath + string(s.ID)
			if time.Until(s.Start) >= 24*time.Hour && u.Open(r.offer).Offers("appointment.book") {
				return
			}
		}
		scripted.Failf("station A has no reserved slot to sell")
	})
}

func (r *run) book() {
	r.due = append(r.due, bookMessage)
	r.booking = r.submit(kiosk, r.offer, "appointment.book", nil).ID()
}

// link waits for a link on a kiosk page whose text or address has the words, and returns the last.
func (r *run) link(page, words string) (address string) {
	r.checks(kiosk, page, func(p scripted.Page) {
		for _, l := range slices.Backward(p.Links) {
			if address = l.Href; strings.Contains(l.Text+l.Href, words) {
				return
			}
		}
		scripted.Failf("%s has no link with %s: %s", page, words, p.Short())
	})
	return address
}

// orderTest orders a laboratory test and pays, which releases it to the hospital.
func (r *run) orderTest() {
	r.due = append(r.due, orderMessage)
	p := r.submit(kiosk, r.link("/order?category=laboratory", "空腹血糖"), "order.start", nil)
	for len(p.LinksTo(p.URL.Path+"?day=2")) == 0 {
		p = r.submit(kiosk, p.URL.Path, "order.answer", fields{"reply": "no"})
	}
	r.sheet = p.URL.Path
	day := r.link(r.sheet, "?day=2")
	r.submit(kiosk, r.link(day, "?slot="), "order.submit", nil)
	r.pay(r.link(r.sheet, "/payment/order/"))
}

// unconfirmed checks that the kiosk promises nothing that the hospital has not accepted.
func (r *run) unconfirmed() {
	r.sees(kiosk, r.sheet, "等医院接收")
	r.checks(kiosk, "/appointment/mine/"+r.booking, func(p scripted.Page) { p.Accepted().Lacks("医院已确认") })
}

func (r *run) confirmed() {
	r.sees(kiosk, "/appointment/mine/"+r.booking, "医院已确认")
	r.sees(kiosk, r.sheet, "已约好")
	r.requestedOnce()
}

// cancelBoth cancels the booking and the order, whose refund follows the hospital's confirmation.
func (r *run) cancelBoth() {
	r.due = append(r.due, cancelMessage)
	r.submit(kiosk, "/appointment/cancel/"+r.booking, "appointment.cancel", nil)
	r.requestedOnce()
	r.due = append(r.due, orderMessage)
	r.submit(kiosk, r.sheet+"?cancel=true", "order.cancel", nil)
	r.sees(kiosk, r.sheet, "已取消")
	r.requestedOnce()
	r.Eventually(r.paidOnce)
}

// requestedOnce compares messages, since the simulator's books would hide a repeat.
func (r *run) requestedOnce() {
	r.Eventually(func() {
		got := r.accepted(bookMessage, cancelMessage, orderMessage)
		scripted.Expect("bookings and orders at the hospital", strings.Join(got, " "), strings.Join(r.due, " "))
	})
}

// accepted lists the messages of some types that the hospital has acknowledged, in order.
func (r *run) accepted(types ...string) (got []string) {
	for _, m := range r.hospital.Messages() {
		if m.Answer == "AA" && slices.Contains(types, m.Type) {
			got = append(got, m.Type)
		}
	}
	return got
}

// spoilRequests runs actions in which the next message of a booking, and of an order, each meet a fault.
func (r *run) spoilRequests(booking, order fault, actions ...func()) func() {
	return func() {
		inOrder(r.bookingFault.inject(booking), r.orderFault.inject(order))
		inOrder(actions...)
		r.bookingFault.struck()
		r.orderFault.struck()
	}
}
