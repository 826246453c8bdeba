package episode

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"

	"xiangyi/cmd/sandbox/outsider"
	"xiangyi/cmd/sandbox/peer/pay"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/service/consult"
)

// feePath is the order page of a case.
func feePath(id string) string { return billing.OrderPath(care.OrderID(consult.Ref(care.ID(id)))) }

// transaction is a line of the simulated providers' own books.
type transaction struct {
	Kind, State, Page string
	Fen               int64
}

func (e *episode) transactions() ([]transaction, error) {
	var books struct{ Entries []transaction }
	raw, err := os.ReadFile(filepath.Join(e.county.Dir, "simulators", "books.json"))
	if err == nil {
		err = json.Unmarshal(raw, &books)
	}
	return books.Entries, err
}

// pay has the villager pay an order at the kiosk with WeChat Pay, and expects the providers to keep the amount.
func (e *episode) pay(ctx context.Context, order string) error {
	return e.payOn(ctx, kiosk, order)
}

// payOn is pay at the kiosk or on the phone.
func (e *episode) payOn(ctx context.Context, channel, order string) error {
	b, err := e.browser(ctx, channel)
	if err != nil {
		return err
	}
	var f *outsider.Form
	if _, err := b.Await(ctx, order, func(p *outsider.Page) (err error) {
		f, err = p.FormWith("/do/payment.start", "method", string(billing.PayWeChat))
		return err
	}); err != nil {
		return err
	}
	if e.kept[order], err = strconv.ParseInt(f.Get("shown"), 10, 64); err != nil {
		return err
	}
	return inOrder(
		func() error { return accepted(b.Submit(ctx, f, nil)) },
		func() error { return e.confirm(ctx, channel, order) },
		func() error { return e.sees(ctx, channel, order, "缴费成功") },
	)
}

// confirm approves a started payment at the provider: by its link on the phone, by its QR code at the kiosk.
func (e *episode) confirm(ctx context.Context, channel, order string) error {
	if channel == phone {
		checkout, err := e.follow(ctx, phone, order, "去支付平台确认")
		if err != nil {
			return err
		}
		// The link may lead to a node that does not have the payment yet.
		return outsider.Until(ctx, func() error { return pay.Confirm(ctx, checkout) })
	}
	if err := e.sees(ctx, kiosk, order, "请用手机扫这个码"); err != nil {
		return err
	}
	return outsider.Until(ctx, func() error { return e.scanCode(ctx) })
}

// scanCode confirms the pending trade, as scanning its QR code would.
func (e *episode) scanCode(ctx context.Context) error {
	all, err := e.transactions()
	i := slices.IndexFunc(all, func(t transaction) bool { return t.Kind == "trade" && t.State == "pending" })
	if i < 0 {
		return errors.Join(errors.New("the provider has no pending trade"), err)
	}
	return pay.Confirm(ctx, "http://"+string(e.county.Plan.Cashier)+"/cashier/"+all[i].Page)
}

// balance compares the villager's cases with those requested, and the county's orders with the providers' books.
func balance(ctx context.Context, e *episode) (string, error) {
	b, err := e.Kiosk(ctx)
	if err != nil {
		return "", err
	}
	listed, err := b.All(ctx, "/consult/mine", casePath(""))
	if err != nil || len(listed) != len(e.cases) {
		return "", errors.Join(err, fmt.Errorf("%d cases were requested, %d exist", len(e.cases), len(listed)))
	}
	detail, err := e.reconcile(ctx)
	return fmt.Sprintf("%d cases; %s", len(listed), detail), err
}

// reconcile compares the orders paid so far, as finance staff see them, with the providers' books.
func (e *episode) reconcile(ctx context.Context) (string, error) {
	var owed int64
	for order, fen := range e.kept {
		want := []string{"缴费成功", care.Fen(fen).Yuan()}
		if owed += fen; fen == 0 {
			want = []string{"已退款"}
		}
		if err := e.sees(ctx, "finance", order, want...); err != nil {
			return "", err
		}
	}
	all, err := e.transactions()
	sums := map[string]care.Fen{}
	for _, t := range all {
		if t.State == "confirmed" {
			sums[t.Kind] += care.Fen(t.Fen)
		}
	}
	detail := fmt.Sprintf("the providers took ¥%s and refunded ¥%s; %d orders owe ¥%s",
		sums["trade"].Yuan(), sums["refund"].Yuan(), len(e.kept), care.Fen(owed).Yuan())
	if err == nil && sums["trade"]-sums["refund"] != care.Fen(owed) {
		err = errors.New(detail)
	}
	return detail, err
}
