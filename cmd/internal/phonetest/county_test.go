package phonetest

import (
	"context"
	"crypto/rand"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"xiangyi/cloud/connect/payment"
	"xiangyi/cloud/connect/payment/provider"
	"xiangyi/cloud/mobile"
	"xiangyi/cloud/mobile/hostapp"
	"xiangyi/cloud/mobile/hostapp/hostapptest"
	"xiangyi/cloud/mobile/wechat"
	"xiangyi/cloud/mobile/wechat/wechattest"
	"xiangyi/cmd/internal/demo"
	"xiangyi/cmd/sandbox/peer/pay"
	"xiangyi/cmd/sandbox/peer/pay/paytest"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/records/documentreference"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/oversight/privacy"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/seal"
)

type form = map[string]any

var doctor = caretest.Staff("d1", care.CountyDoctor)

type resident struct {
	care.Actor
	card  identity.Card
	phone string
}

// county has a mother with two medicines, a discharge summary and a report, her son, and a doctor with a session.
type county struct {
	*caretest.World
	t               *testing.T
	centre, station *caretest.Site
	mother, son     resident
	origin          string
	app             hostapptest.App
	appOrigin       string // may frame the pages
	session         care.ID
	blobs           *blobs
}

func newCounty(t *testing.T) *county {
	services := serviceregistry.Services()
	w := caretest.New(t, services...)
	w.At(time.Now()) // the payment simulator has the machine's clock
	c := &county{World: w, t: t, centre: w.County(), station: w.Station("v01"), blobs: &blobs{}}
	c.serve(services)
	c.centre.Run(identity.Initial()...)
	c.do(c.centre, care.Machine("county"), "identity.offer", identity.Offering{SMS: true, Phone: c.origin})
	app := privacy.NewUse{
		To: care.AppPartner(c.app.Issuer), Partner: true, Title: "示例应用", Data: "预约和报告", Why: "居民办事",
		Ground: care.ByDuty, Contract: "示例合同", Until: c.Now().AddDate(1, 0, 0).Format(time.DateOnly),
	}
	c.centre.Run(privacy.Agreed(app, "泄露", "加密", "q01", "e01")...)
	c.mother = c.register("王样例", "99010119500307102", "13800000001")
	c.son = c.register("李样本", "99010119791120115", "13800000002")
	c.seedHospital()
	c.seedRecords()
	c.Settle()
	return c
}

func (c *county) do(at *caretest.Site, who care.Actor, name protocol.ActionName, in any) care.ID {
	c.t.Helper()
	id := at.Do(who, name, in).About.ID
	c.Settle()
	return id
}

func (c *county) serve(services []care.Service) {
	t, log := c.t, slog.New(slog.NewTextHandler(c.t.Output(), nil))
	start := func(h http.Handler) string {
		server := httptest.NewServer(h)
		t.Cleanup(func() { server.CloseClientConnections(); server.Close() })
		return server.URL
	}
	phoneMux, payMux := http.NewServeMux(), http.NewServeMux()
	c.origin = start(phoneMux)
	c.app, c.appOrigin = hostapptest.New("bank", c.origin, "test"), anotherSite(start(http.HandlerFunc(hostPage)))
	payOrigin := start(payMux)
	simulator := paytest.Start(t, payOrigin)
	app := simulator.Config.WeChat.AppID
	accounts := start(&wechattest.Simulator{AppID: app, Secret: "s", Origin: c.origin})
	connector := payment.New(payment.Config{
		Providers: []provider.Provider{
			simulator.Provider(t, provider.WeChat), simulator.Provider(t, provider.Alipay), simulator.Provider(t, provider.UnionPay),
		},
		URL: payOrigin, ReturnURL: c.origin, OfficialAccount: app,
		Engine: c.centre.Engine, Store: c.centre.Model, Roster: services, Now: c.Now, Log: log,
	})
	payMux.Handle("/", connector.Handler())
	channel, err := mobile.New(mobile.Config{
		Options: mobile.Options{
			Address: c.origin, Rate: 1000, WeChat: &wechat.Client{AppID: app, Secret: "s", Open: accounts, API: accounts},
			Apps:       hostapp.Keys{c.app.Issuer: {c.app.PublicKey()}},
			Embeddings: map[string]hostapp.Embedding{c.app.Issuer: {Origins: []string{c.appOrigin}, Theme: new(screen.Yuezhizhu())}},
		},
		Secret: []byte("test"), Theme: screen.Xiangyi(), Prepay: connector.JSAPI(),
		Fresh: func(*http.Request) screen.Freshness { return screen.Freshness{} },
		Web: web.Config{Engine: c.centre.Engine, Store: c.centre.Model, Roster: services, Wait: time.Minute,
			Blobs: c.blobs, Now: c.Now, Rand: rand.Reader, Log: log},
	})
	if err != nil {
		t.Fatal(err)
	}
	phoneMux.Handle("/", channel)
	sheet, err := url.Parse(simulator.URL)
	if err != nil {
		t.Fatal(err)
	}
	phoneMux.Handle(pay.BridgePath, httputil.NewSingleHostReverseProxy(sheet)) // the pages may call only their own origin
	ctx, cancel := context.WithCancel(t.Context())
	var running sync.WaitGroup
	running.Go(func() { connector.Run(ctx) })
	t.Cleanup(func() { cancel(); running.Wait(); channel.Close() })
}

func (c *county) byCard(card identity.Card) care.Actor {
	s, err := identity.ByCard(c.t.Context(), c.station.Engine, "", card)
	if err != nil {
		c.t.Fatal(err)
	}
	return s.Actor
}

func (c *county) register(name, number, phone string) resident {
	r := resident{card: identity.Card{Name: name, Number: demo.Checked(number)}, phone: phone}
	r.Actor = c.byCard(r.card)
	for _, q := range identity.Initial() {
		var f identity.ConsentForm
		if q.Name == "identity.publish-form" && protocol.Decode(q.Input, &f) == nil {
			c.station.Do(r.Actor, "identity.consent", identity.Agreement{Person: r.ID, Purpose: f.Purpose, Version: f.Version})
		}
	}
	c.do(c.station, caretest.Staff("vd01", care.Doctor), "identity.contact", identity.Contact{Person: r.ID, Phone: phone})
	return r
}

func (c *county) seedHospital() {
	for _, item := range []string{"consult", "interpretation", "prescription", "report", appointment.Item, billing.PaymentItem} {
		c.centre.Seed(care.ItemRef(item), "", &care.Item{State: care.ItemOnline})
	}
	c.centre.Seed(care.OrganisationKind.Ref("c1"), "", &care.Organisation{Name: "示范县人民医院"})
	c.centre.Seed(protocol.Ref{Kind: "department", ID: "c1-03"}, "", form{"org": "c1", "code": "03", "name": "内科"})
	c.centre.Seed(billing.PriceRef("c1", "revisit"), "", &billing.Price{Code: "online-renewal", Fen: 1000})
	c.centre.Seed(care.StaffKind.Ref(doctor.ID), "", &care.StaffMember{
		Name: "曾内科", Roles: []care.Role{doctor.Role}, Organisation: "c1", Department: "c1-03", Title: "231", Since: 2001,
	})
	c.centre.Seed(care.StaffDossier(doctor.ID), "", &care.Dossier{Papers: []care.Paper{{Sort: care.Online, Organisation: "c1", From: "2020-01-01"}}})
	c.session = c.do(c.centre, caretest.Staff("s1", care.Scheduler), "appointment.open", appointment.OpenInput{
		Doctor: doctor.ID, Department: "c1-03", Date: c.day(3), From: "08:00", To: "09:00", Minutes: 10, Places: 1,
	})
}

func (c *county) day(ahead int) string {
	return c.Now().In(care.Zone).AddDate(0, 0, ahead).Format(time.DateOnly)
}

// The protected medicine, and the disease in the protected report and document.
const secretMedicine, secretDisease = "依非韦伦片", "艾滋病"

func (c *county) seedRecords() {
	her := c.mother.ID
	for id, name := range map[care.ID]string{"t1": "氨氯地平片", "t2": "二甲双胍片", "t3": secretMedicine} {
		c.centre.Seed(chart.MedicationStatementKind.Ref(id), her, &chart.MedicationStatement{
			Person: her, Name: name, Amount: "1 片", Dosage: chart.Dosage{Often: chart.Frequencies[0].Code, Days: 28},
			Until: c.day(4), At: c.Now().AddDate(0, 0, -24),
		})
	}
	for number, diagnosis := range map[string]string{"1": "原发性高血压", "2": secretDisease} {
		c.do(c.centre, care.Machine("hospital"), consult.ReceiveDocument, consult.IncomingDocument{
			Source: "c1", Number: number, Name: c.mother.card.Name, Content: documentreference.HospitalDocument{
				Person: her, Type: consult.DischargeSummary, Issuer: "示范县人民医院", At: c.Now().AddDate(0, -2, 0), Diagnosis: diagnosis,
			},
		})
	}
	for id, title := range map[care.ID]string{"r1": "血常规", "r2": secretDisease + "病毒载量"} {
		value, err := protocol.Encode(&diagnosticreport.Report{
			Person: her, Received: c.Now(), Code: "0123456789ABCDEF", Digest: strings.Repeat("0", 64),
			Content: diagnosticreport.Content{
				Source: "c1", Number: string(id), Version: 1, Category: diagnosticreport.Lab, Title: title, Issued: c.Now(), Reviewer: "审核员",
				Status: diagnosticreport.Final, Items: []diagnosticreport.Item{{Code: "HGB", Name: "血红蛋白", Value: "108", Unit: "g/L", Range: "115-150"}},
			},
		})
		draft := protocol.Draft{Ref: diagnosticreport.ReportKind.Ref(id), Subject: her, Value: value}
		if id == "r2" {
			draft.Class = protocol.ClassSensitive
		}
		if err == nil {
			order := protocol.Order{Actor: care.Machine("test"), Action: "test.report", Purpose: care.ForCare, Lane: protocol.Clinical}
			_, err = c.centre.Model.Do(c.t.Context(), order, func(tx protocol.Tx) error { _, err := tx.Put(draft); return err })
		}
		if err != nil {
			c.t.Fatal(err)
		}
	}
}

func (c *county) entrust() {
	c.do(c.station, c.byCard(c.mother.card), "identity.entrust", identity.Entrusting{
		Person: c.mother.ID, Number: c.son.card.Number, Relation: "20", Errands: []string{"booking", "consult"}, Lasts: "season",
	})
}

// code is the sign-in code that a resident was sent.
func (c *county) code(who resident) (code string) {
	c.centre.Look(func(r protocol.Reader) error {
		all, err := care.All(r, care.NoticeKind, care.NoticesByPerson.For(who.ID))
		for _, n := range all {
			if text, _ := n.Value.SMSText(r); !n.Value.Until.IsZero() {
				code = regexp.MustCompile(`\d{6}`).FindString(text)
			}
		}
		return err
	})
	return code
}

// blobs implements web.Blobs.
type blobs struct {
	sync.Map
	full atomic.Bool
}

type blob struct {
	mediaType string
	data      []byte
}

func (b *blobs) Put(mediaType string, data []byte) (string, error) {
	if b.full.Load() {
		return "", protocol.ErrSpace
	}
	ref := seal.Sum(data).String()
	b.Store(ref, blob{mediaType, data})
	return ref, nil
}

func (b *blobs) Read(ref string) (string, []byte, error) {
	v, ok := b.Load(ref)
	if !ok {
		return "", nil, protocol.ErrNotFound
	}
	return v.(blob).mediaType, v.(blob).data, nil
}
