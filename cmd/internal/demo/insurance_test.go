package demo_test

import (
	"context"
	"crypto/rand"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"xiangyi/cloud/connect/payment"
	"xiangyi/cloud/connect/payment/adapters"
	"xiangyi/cmd/internal/demo"
	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/cmd/sandbox/peer/pay/paytest"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/seal"
)

// The sample data, the real checkout and the connector meet here, through the desk's pages.
func TestSampleCountySettlesAVisitByInsurance(t *testing.T) {
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	identity.CheapSecrets(t)
	services, passwords := serviceregistry.Services(), map[string]string{}
	for _, p := range demo.People() {
		passwords[p.Login] = "Demo-pass-1"
	}
	w := caretest.New(t, services...)
	w.At(time.Now())
	county, station, quiet := w.County(), w.Station("v01"), slog.New(slog.DiscardHandler)
	county.Run(demo.Requests([]protocol.Site{"v01"}, passwords)...)
	w.Settle()
	patient, err := demo.Villager(t.Context(), station.Engine, 28)
	check(err)

	simulator := paytest.Start(t, "http://127.0.0.1")
	national, err := adapters.OpenNational(simulator.Config, os.ReadFile)
	check(err)
	if c := payment.CheckNational(t.Context(), national); !c.OK {
		t.Fatalf("the simulator's settings: %+v", c)
	}
	connector := payment.New(payment.Config{
		National: national, Engine: county.Engine, Store: county.Model, Roster: services, Now: w.Now, Log: quiet,
	})
	// lead lets the connector work for a moment. The test world is not for concurrent use.
	lead := func() {
		w.Settle()
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		connector.Run(ctx)
		w.Settle()
	}
	lead()

	look, err := web.LoadLook(serviceregistry.Screens(services), []screen.Theme{screen.Xiangyi()}, nil)
	check(err)
	sessions := &web.Sessions{Cookie: "desk", Key: seal.Key{1}, Rand: rand.Reader, Now: w.Now}
	var offline atomic.Bool
	frame := func(_ *http.Request, _ web.Session, c *screen.Chrome) {
		c.Theme, c.Freshness.Sync.State = screen.Xiangyi(), screen.SyncWaiting // as on an idle uplink that is up, too
		if offline.Load() {
			c.Freshness.Sync.Network = "no uplink"
		}
	}
	host, err := web.New(web.Config{
		Channel: care.Desk, Engine: station.Engine, Store: station.Model, Roster: services, Sessions: sessions, SignIn: "/identity/signin",
		Screens: look.Screens, Words: look.Words, Static: look.Static, Now: w.Now, Rand: rand.Reader,
		Log: slog.New(slog.NewTextHandler(t.Output(), nil)), Frame: frame,
	})
	check(err)
	host.Handle("GET /enter", http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		if err := sessions.Begin(w, web.Session{Actor: caretest.Staff("v11", care.Doctor), Idle: time.Hour, Most: time.Hour}); err != nil {
			t.Error(err)
		}
	}))
	server := httptest.NewServer(host)
	t.Cleanup(func() { host.Close(); server.Close() })
	desk, err := formclient.NewBrowser(server.Listener.Addr().String())
	check(err)
	defer desk.Close()
	_, err = desk.Open(t.Context(), "/enter")
	check(err)
	press := func(address, action string, values map[string]string) *formclient.Page {
		t.Helper()
		p, err := desk.Press(t.Context(), address, "/do/"+action, values)
		check(err)
		return p
	}
	await := func(address, words string) {
		t.Helper()
		for turn := 0; ; turn++ {
			p, err := desk.Open(t.Context(), address)
			if check(err); strings.Contains(p.Text, words) {
				return
			}
			if turn == 10 {
				t.Fatalf("%s never says %q: %s", address, words, p.Text)
			}
			lead()
		}
	}
	var visitPage string
	visit := func(tender map[string]string) (order, sale string) {
		t.Helper()
		note := path.Base(press("/record/new/"+string(patient.ID), "record.write", map[string]string{
			"complaint": "皮肤痒", "illness": "两天", "allergies": "无", "findings": "风团", "diagnosis": "荨麻疹", "code": "L50.9", "plan": "观察",
		}).URL.Path)
		visitPage = "/visit/note/" + note
		if tender["insure"] == "" {
			press(visitPage, "prescription.checkout", map[string]string{"insure": "ask"})
			await(visitPage, "待收自付 2.00 元")
			if lead(); len(simulator.Insurer.Books().Settlements) > 0 {
				t.Error("the visit was settled before the resident confirmed the estimate")
			}
		}
		link, err := press(visitPage, "prescription.checkout", tender).Link("/prescription/sale/")
		check(err)
		return billing.OrderPath(care.OrderID(billing.BillKind.Ref(care.ID(note)))), link.Href
	}

	order, sale := visit(map[string]string{"paid": billing.SoldCash})
	await(visitPage, "已收费 10.00 元")
	press(sale, "prescription.return-sale", map[string]string{"packs": "1", "why": "误收"})
	await(order, "已退款")

	station.Cut()
	offline.Store(true)
	order, _ = visit(map[string]string{"insure": "later", "amount": "1"})
	await(visitPage, "待医保结算")
	await(order, "医保还没有结算")
	station.Restore()
	offline.Store(false)
	await(order, "应收 1.00 元")
	if s := simulator.Insurer.Books().Settlements; len(s) != 3 || s[0].Stands() || !s[2].Stands() {
		t.Errorf("the platform has %d settlements and cancellations, want one cancelled and one in force", len(s))
	}

	// A later charge has an order of its own, and leaves the settlement standing.
	press(visitPage, "prescription.checkout", map[string]string{"paid": billing.SoldCash, "extra": "HY"})
	lead()
	await(visitPage, "待收自付 1.00 元")
	if s := simulator.Insurer.Books().Settlements; len(s) != 3 || !s[2].Stands() {
		t.Errorf("after a later charge the platform has %d settlements and cancellations, want no change", len(s))
	}
}
