package contracts

import (
	"encoding/json"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"xiangyi/cloud/connect/payment/adapters"
	"xiangyi/cloud/connect/payment/bridge"
	"xiangyi/cloud/connect/payment/provider"
	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/peer/pay"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

// bridgeTap records both directions between the node and the simulated providers.
type bridgeTap struct {
	httpTap
	config adapters.Config // the node's
}

func (d *demo) tapBridges(t *testing.T) *bridgeTap {
	tap := &bridgeTap{}
	proxy := func(to county.Address) string {
		handler := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: string(to)})
		handler.Transport = tap
		server := httptest.NewServer(handler)
		t.Cleanup(server.Close)
		return server.URL
	}
	node := d.Plan.Nodes[0]
	tap.config = pay.MerchantConfig(filepath.Join(d.Dir, "simulators"), proxy(d.Plan.Cashier))
	tap.config.Listen, tap.config.URL = string(node.Pay), proxy(node.Pay)
	d.configure(t, node.ID, func(config object) { config["payment"] = tap.config })
	return tap
}

// relative addresses an exchange as the contract does: by its webhook, or by its path below the bridge's URL.
func relative(e exchange) exchange {
	if strings.Contains(e.URL, provider.NotifyPath) {
		e.Webhook = "notification"
	}
	e.URL = "https://bridge.example/" + path.Base(e.URL)
	return e
}

func testBridge(t *testing.T, d *demo, tap *bridgeTap) {
	payAndRefundVisit(t, d, tap)
	useCredit(t, tap)

	var traffic []exchange
	for _, e := range tap.all() {
		if strings.Contains(e.URL, "/bridge/") || strings.Contains(e.URL, provider.NotifyPath) {
			traffic = append(traffic, relative(e))
		}
	}
	create := relative(tap.await(t, "/insurance/create"))
	unsigned := create
	unsigned.Response.Header = create.Response.Header.Clone()
	unsigned.Response.Header.Del("Bridge-Signature")
	wantConforming(t, bridgeContract, traffic,
		unsigned,
		create.altered(`"fen":`, `"fen":0.`),
		relative(tap.await(t, "/credit/query", `"paid"`)).altered(`"reference"`, `"id"`),
		relative(tap.notified(t, "ecny", "paid")).altered(`"paid"`, `"success"`),
	)
}

// payAndRefundVisit has the node settle a visit's fee with the insurer, collect the rest in e-CNY, and refund both.
func payAndRefundVisit(t *testing.T, d *demo, tap *bridgeTap) {
	kiosk := d.kiosk(t)
	patient := form(t, kiosk, "/exam/measure/pressure", "exam.start").Get("person")
	desk := d.signIn(t, d.Plan.Stations[0].Desk, "doctor1")
	note := press(t, desk, "/record/new/"+patient, "record.write", fields{
		"complaint": "皮肤痒", "illness": "两天", "findings": "风团", "diagnosis": "荨麻疹", "code": "L50.9", "plan": "观察",
		"allergies": "无",
	})
	id := path.Base(note.URL.Path)
	visit, order := "/visit/note/"+id, billing.OrderPath(care.OrderID(billing.BillKind.Ref(care.ID(id))))
	press(t, desk, visit, "prescription.checkout", fields{"paid": billing.SoldOnAccount})
	press(t, desk, order, "payment.start", fields{"method": "insurance", "bridge": "true"})
	tap.confirm(t, "insurance")
	press(t, desk, order, "payment.start", fields{"method": "ecny"})
	tap.confirm(t, "ecny")

	page, err := desk.Open(t.Context(), visit)
	check(t, err)
	sale, err := page.Link("/prescription/sale/")
	check(t, err)
	press(t, desk, sale.Href, "prescription.return-sale", fields{"packs": "1", "why": "误收"})
	tap.notified(t, "insurance", "done")
	tap.notified(t, "ecny", "done")
}

// confirm acts as the payer of a method's trade, and waits until the node is notified.
func (tap *bridgeTap) confirm(t *testing.T, method string) {
	t.Helper()
	var checkout provider.Checkout
	check(t, json.Unmarshal([]byte(tap.await(t, method+"/create").Response.Body), &checkout))
	check(t, pay.Confirm(t.Context(), checkout.URL))
	tap.notified(t, method, "paid")
}

// notified waits until the node has answered a notification.
func (tap *bridgeTap) notified(t *testing.T, method, state string) exchange {
	t.Helper()
	return tap.await(t, tap.config.Listen+provider.NotifyPath+method, `"state":"`+state)
}

// useCredit calls the node's adapter directly, because a node sends some operations only after a fault or on the next day.
func useCredit(t *testing.T, tap *bridgeTap) {
	ctx := bounded(t)
	answered := func(_ any, err error) {
		t.Helper()
		check(t, err)
	}
	adapter, err := bridge.New(provider.Credit, tap.config.Credit, tap.config.URL+provider.NotifyPath+"credit", os.ReadFile)
	check(t, err)
	lender, binding, card := adapter.(provider.Creditor), provider.Binding{Number: "CREDIT001"}, county.Cards()[0]
	if _, err := lender.QueryCredit(ctx, binding); err == nil {
		t.Error("an unknown credit line is not refused")
	}
	line, err := lender.Authorize(ctx, binding, provider.Payer{Name: card.Name, IDNumber: card.Number}, 500_00)
	check(t, err)
	check(t, pay.Confirm(ctx, line.URL))
	line, err = lender.QueryCredit(ctx, binding)
	check(t, err)

	trade := provider.Trade{Number: "TRADE001", Fen: 10_00, Expires: time.Now().Add(time.Hour)}
	refund := provider.Refund{Number: "REFUND001", Fen: 4_00, Trade: trade}
	answered(adapter.Query(ctx, trade))
	answered(adapter.Create(ctx, provider.Order{Trade: trade, Subject: "诊疗费", Token: line.Token}))
	answered(adapter.Query(ctx, trade))
	answered(adapter.QueryRefund(ctx, refund))
	answered(adapter.Refund(ctx, refund))
	answered(adapter.QueryRefund(ctx, refund))
	answered(adapter.Close(ctx, provider.Trade{Number: "TRADE002"}))
	answered(adapter.Bill(ctx, time.Now()))
	answered(lender.SettleCredit(ctx, binding))
}
