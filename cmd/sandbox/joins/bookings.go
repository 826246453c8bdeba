package joins

import (
	"context"
	"errors"
	"path"
	"slices"
	"strings"
	"time"

	"xiangyi/cmd/sandbox/outsider"
	"xiangyi/protocol/care/billing"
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
func (r *run) findSlot(ctx context.Context) error {
	b, err := r.Kiosk(ctx)
	if err != nil {
		return err
	}
	for _, s := range r.hospital.Slots() {
		if time.Until(s.Start) < 24*time.Hour {
			continue
		}
		r.offer = "/appointment/slot/" + string(s.ID)
		p, err := b.Open(ctx, r.offer)
		if err != nil {
			return err
		}
		if _, err := p.Form("/do/appointment.book"); err == nil {
			return nil
		}
	}
	return errors.New("station A has no reserved slot to sell")
}

func (r *run) book(ctx context.Context) error {
	r.due = append(r.due, bookMessage)
	p, err := r.submit(ctx, kiosk, r.offer, "appointment.book", nil)
	if err == nil {
		r.booking = path.Base(p.URL.Path)
	}
	return err
}

// link waits for a link on a kiosk page whose text or address has the words, and returns the last.
func (r *run) link(ctx context.Context, page, words string) (address string, err error) {
	err = r.checks(kiosk, page, func(p *outsider.Page) error {
		for _, l := range slices.Backward(p.Links) {
			if address = l.Href; strings.Contains(l.Text+l.Href, words) {
				return nil
			}
		}
		return errors.New(page + " has no link with " + words + ": " + p.Short())
	})(ctx)
	return address, err
}

// orderTest orders a laboratory test and pays, which releases it to the hospital.
func (r *run) orderTest(ctx context.Context) error {
	r.due = append(r.due, orderMessage)
	page, err := r.link(ctx, "/order?category=laboratory", "空腹血糖")
	if err != nil {
		return err
	}
	p, err := r.submit(ctx, kiosk, page, "order.start", nil)
	for err == nil && len(p.LinksTo(p.URL.Path+"?day=2")) == 0 {
		p, err = r.submit(ctx, kiosk, p.URL.Path, "order.answer", fields{"reply": "no"})
	}
	if err != nil {
		return err
	}
	r.sheet, page = p.URL.Path, p.URL.Path
	for _, choice := range []string{"?day=2", "?slot="} {
		if page, err = r.link(ctx, page, choice); err != nil {
			return err
		}
	}
	if _, err = r.submit(ctx, kiosk, page, "order.submit", nil); err != nil {
		return err
	}
	if page, err = r.link(ctx, r.sheet, "/payment/order/"); err != nil {
		return err
	}
	r.orders++
	return inOrder(ctx, r.press(kiosk, page, "payment.start", fields{"method": string(billing.PayWeChat)}),
		r.sees(kiosk, page, "请用手机扫这个码"), eventually(r.scanCode))
}

// unconfirmed checks that the kiosk promises nothing that the hospital has not accepted.
func (r *run) unconfirmed(ctx context.Context) error {
	return inOrder(ctx, r.sees(kiosk, r.sheet, "等医院接收"),
		r.checks(kiosk, "/appointment/mine/"+r.booking, func(p *outsider.Page) error {
			return errors.Join(p.OK(), expect("the booking shows as confirmed", p.Says("医院已确认"), false))
		}))
}

func (r *run) confirmed(ctx context.Context) error {
	return inOrder(ctx, r.sees(kiosk, "/appointment/mine/"+r.booking, "医院已确认"), r.sees(kiosk, r.sheet, "已约好"),
		r.requestedOnce)
}

func (r *run) cancelBooking(ctx context.Context) error {
	r.due = append(r.due, cancelMessage)
	return r.press(kiosk, "/appointment/cancel/"+r.booking, "appointment.cancel", nil)(ctx)
}

// cancelOrder waits for the refund, which follows the hospital's confirmation.
func (r *run) cancelOrder(ctx context.Context) error {
	r.due = append(r.due, orderMessage)
	return inOrder(ctx, r.press(kiosk, r.sheet+"?cancel=true", "order.cancel", nil), r.sees(kiosk, r.sheet, "已取消"),
		r.requestedOnce, eventually(r.paidOnce))
}

func (r *run) cancelBoth(ctx context.Context) error {
	return inOrder(ctx, r.cancelBooking, r.requestedOnce, r.cancelOrder)
}

// requestedOnce compares messages, since the simulator's books would hide a repeat.
func (r *run) requestedOnce(ctx context.Context) error {
	return eventually(func(context.Context) error {
		var accepted []string
		for _, m := range r.hospital.Messages() {
			if m.Answer == "AA" && slices.Contains([]string{bookMessage, cancelMessage, orderMessage}, m.Type) {
				accepted = append(accepted, m.Type)
			}
		}
		return expect("bookings and orders at the hospital", strings.Join(accepted, " "), strings.Join(r.due, " "))
	})(ctx)
}

// spoilRequests runs actions in which the next message of a booking, and of an order, each meet a fault.
func (r *run) spoilRequests(booking, order fault, actions ...action) action {
	return func(ctx context.Context) error {
		return inOrder(ctx, slices.Concat([]action{r.bookingFault.inject(booking), r.orderFault.inject(order)},
			actions, []action{r.bookingFault.struck, r.orderFault.struck})...)
	}
}
