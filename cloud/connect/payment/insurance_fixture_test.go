package payment

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"path"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"xiangyi/cloud/connect/internal/splittest"
	"xiangyi/cloud/connect/payment/nhsa"
	"xiangyi/cloud/connect/payment/provider"
	"xiangyi/cmd/sandbox/peer/insurer"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/records/record"
	service "xiangyi/protocol/care/service/visits/payment"
)

var villageDoctor = caretest.Staff("vd01", care.Doctor)

// refillKind stands in for a prescription that is paid on its own order.
const refillKind protocol.Kind = "refill"

type sell struct {
	ID   string       `json:"id"`
	Sale billing.Sale `json:"sale"`
}

// counter stands in for the pharmacy: it writes a sale or return with its bill, and takes a deposit.
func counter() care.Service {
	charge := func(r protocol.Reader, visit care.ID) (billing.Charge, error) {
		sale, err := billing.ReadSale(r, visit)
		if errors.Is(err, protocol.ErrNotFound) { // not sold by counter.sell
			return billing.BillCharge(r, visit)
		}
		return billing.Charge{
			About: billing.BillKind.Ref(visit), Person: sale.Person, Payee: sale.Place, Title: "门诊费用", Visit: visit, At: sale.At,
			Items: sale.Items(), Delivered: true,
		}, err
	}
	s := care.Service{Name: "counter", Contributes: []care.Contribution{billing.Billable{
		Kind: billing.KindBill, Charge: charge,
		Recent: func(_ protocol.Reader, person care.ID) ([]care.ID, error) {
			return []care.ID{"visit" + person[1:]}, nil // as newSale names it
		},
		Affects: func(r protocol.Reader, at protocol.Ref) (care.ID, error) {
			if at.Kind != billing.KindSale {
				return "", nil
			}
			sale, _, err := care.Read(r, billing.SaleKind, at.ID)
			return sale.Visit, err
		},
	}}}
	s.Contributes = append(s.Contributes, billing.Billable{
		Kind: refillKind,
		Charge: func(r protocol.Reader, visit care.ID) (billing.Charge, error) {
			c, err := charge(r, visit)
			c.About, c.Delivered = ref(refillKind, visit), false
			return c, err
		},
		Recent: func(protocol.Reader, care.ID) ([]care.ID, error) { return nil, nil },
	})
	for _, k := range []protocol.Kind{billing.KindBill, billing.KindSale, chart.KindVisitNote, refillKind} {
		s.Kinds = append(s.Kinds, care.Kind{KindSpec: protocol.KindSpec{Kind: k, Class: protocol.ClassPersonal, Retention: protocol.RetainClinical}})
	}
	action := care.Action{Name: "counter.sell", Roles: care.Roles(care.System), Purpose: care.ForPayment, Lane: protocol.Administrative}
	s.Actions = []care.Action{care.Do(action, func(d *care.Deed, in sell) error {
		sale, id := &in.Sale, care.ID(in.ID)
		if sale.At = d.Now(); !sale.Authorised {
			sale.Paid = billing.SoldOnAccount // the test chooses insurance on the order's page
		}
		if err := care.Put(d, billing.SaleKind, id, sale); err != nil || sale.Of != "" {
			return err
		}
		note := chart.Note{Person: sale.Person, Site: "v01", By: villageDoctor.ID, At: d.Now(), NoteText: chart.NoteText{Diagnosis: "2型糖尿病；高血压", Code: "E11.9 I10"}}
		if err := care.Put(d, chart.VisitNoteKind, id, &note); err != nil {
			return err
		}
		c, err := charge(d, id)
		if err != nil {
			return err
		}
		v, err := billing.ReadInvoice(d, c)
		if err == nil && sale.Takings.Cash > 0 {
			err = v.TakeCash(d, sale.Takings.Cash)
		}
		for _, after := range care.Contributions[billing.AfterSale]([]care.Service{service.Service(nil)}) {
			if err == nil {
				err = after(d, id, sale, v)
			}
		}
		return err
	})}
	s.Actions = append(s.Actions, accountActions()...)
	return s
}

// problemList is the part of the record service that marks a diagnosis as entered in error.
func problemList() care.Service {
	all := record.Service()
	s := care.Service{
		Name:    all.Name,
		Kinds:   slices.DeleteFunc(all.Kinds, func(k care.Kind) bool { return k.Kind != record.KindProblemStatus }),
		Actions: slices.DeleteFunc(all.Actions, func(a care.Action) bool { return a.Name != "record.mark-problem" }),
	}
	s.Contributes = []care.Contribution{care.Contributions[chart.DiagnosisErrors]([]care.Service{record.Service()})[0]}
	return s
}

var testCodes = service.Mappings{Codes: []service.Mapping{
	{Type: service.CodeInstitution, Own: "v01", Code: "H99010100002"},
	{Type: service.CodeStaff, Own: "vd01", Code: "D990101000001"},
	{Type: service.CodeMedicine, Own: "metformin", Code: "XA10BAE021A001010100001"},
	{Type: service.CodeService, Own: "fee", Code: "001101000010000-110100001"},
	{Type: service.CodeService, Own: "gauze", Code: "C1703010980000100001"},
	{Type: service.CodeLot, Own: service.LotKey("metformin", "B1"), Code: "2020-01-01"},
}}

// newSale is a visit fee of 10 yuan, an unmapped service of 3, and two packs and six tablets with their codes.
func newSale(n int, price care.Fen) sell {
	id := care.ID(fmt.Sprint("visit", n))
	medicine := billing.BillLine{
		Key: "m", Type: billing.LineMedicine, Code: "metformin", Name: "盐酸二甲双胍片", Price: price, Quantity: 2, Pieces: 6, PerPack: 21,
		Lots:  []billing.SoldLot{{Batch: "B1", Expires: "2040-01-01", Packs: 2, Pieces: 6}},
		Codes: []billing.TraceCode{{Code: traceCode(n, 1)}, {Code: traceCode(n, 2)}, {Code: traceCode(n, 3), Pieces: 6}},
	}
	medicine.Fen = medicine.Cost(2, 6)
	return sell{string(id), billing.Sale{
		Person: personOf(n), Visit: id, Order: care.OrderID(billing.BillKind.Ref(id)), Place: "v01", By: villageDoctor.ID, Paid: billing.SoldInsurance,
		Lines: []billing.BillLine{
			{Key: "f", Type: billing.LineVisitFee, Code: "FEE", Name: "一般诊疗费", Price: 1000, Quantity: 1, Fen: 1000},
			{Key: "t", Type: billing.LineTreatment, Code: "cupping", Name: "拔罐", Price: 300, Quantity: 1, Fen: 300},
			medicine,
		},
	}}
}

// returnOf takes back the second pack.
func returnOf(s sell) sell {
	line := s.Sale.Lines[2]
	line.Quantity, line.Pieces, line.Fen, line.Codes = 1, 0, line.Price, line.Codes[1:2]
	line.Lots = []billing.SoldLot{{Batch: "B1", Packs: 1}}
	s.Sale.Of, s.Sale.Lines, s.ID = care.ID(s.ID), []billing.BillLine{line}, string(billing.ReturnID(care.ID(s.ID), 1))
	return s
}

func traceCode(visit, pack int) string { return fmt.Sprintf("8100001%012d%d", visit, pack) }
func personOf(n int) care.ID           { return care.ID(fmt.Sprint("p", n)) }

func residentOf(n int) care.Person {
	return care.Person{Name: "石大妹", Document: care.Document{Type: "01", Number: fmt.Sprintf("990101195001%06d", n)}}
}

// mishap is what happens to one request.
type mishap int

const (
	delivered mishap = iota
	replyLost
	requestLost
	busy // answered with -1, and not acted on
	slow // answered only if the caller waits for ten seconds
)

// gateway stands in front of the simulator.
type gateway struct {
	*insurer.Platform
	config nhsa.Config

	sync.Mutex
	mishap func(infno string) mishap
	acted  func(infno string)
	log    []string
	bodies strings.Builder                  // of all requests
	edit   struct{ infno, from, to string } // of replies

	busyWords string // err_msg of the mishap busy
}

func newGateway(t *testing.T, now func() time.Time) *gateway {
	platform, err := insurer.Open("secret", "")
	must(t, err)
	platform.Now = now
	g := &gateway{Platform: platform, mishap: func(string) mishap { return delivered }, acted: func(string) {}}
	server := httptest.NewServer(g)
	t.Cleanup(server.Close)
	g.config = nhsa.Config{
		URL: server.URL + insurer.Path, Account: insurer.Account, Secret: "file", Area: insurer.Area, System: "01",
		Institution: "H99010100001", InstitutionName: "示例县人民医院", MAC: "02-00-00-00-00-01", IP: "127.0.0.1",
		QueryTimeoutSeconds: 30, // a busy machine must not look like a slow platform
	}
	return g
}

func (g *gateway) client(t *testing.T) *nhsa.Client {
	c, err := nhsa.New(g.config, func(string) ([]byte, error) { return []byte("secret\n"), nil })
	must(t, err)
	return c
}

func (g *gateway) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	g.Lock()
	defer g.Unlock()
	infno := path.Base(r.URL.Path)
	g.log = append(g.log, infno)
	r.Body = io.NopCloser(io.TeeReader(r.Body, &g.bodies))
	switch g.mishap(infno) {
	case delivered:
		reply := httptest.NewRecorder()
		g.Platform.ServeHTTP(reply, r)
		body := reply.Body.String()
		if infno == g.edit.infno {
			body = strings.Replace(body, g.edit.from, g.edit.to, 1)
		}
		w.WriteHeader(reply.Code)
		fmt.Fprint(w, body)
		g.acted(infno)
	case replyLost:
		g.Platform.ServeHTTP(httptest.NewRecorder(), r)
		w.WriteHeader(http.StatusGatewayTimeout)
	case slow:
		reply := httptest.NewRecorder()
		g.Platform.ServeHTTP(reply, r)
		select {
		case <-r.Context().Done():
		case <-time.After(10 * time.Second):
			fmt.Fprint(w, reply.Body)
		}
	case requestLost:
		w.WriteHeader(http.StatusGatewayTimeout)
	case busy:
		fmt.Fprintf(w, `{"infcode":-1,"err_msg":%q}`, cmp.Or(g.busyWords, "系统繁忙"))
	}
}

// alter changes a text in the replies to one transaction, after the platform has acted.
func (g *gateway) alter(infno, from, to string) {
	g.Lock()
	defer g.Unlock()
	g.edit.infno, g.edit.from, g.edit.to = infno, from, to
}

// plan gives the next requests of each transaction their mishaps, and restarts the log.
func (g *gateway) plan(next map[string][]mishap) {
	g.Lock()
	defer g.Unlock()
	g.log = nil
	g.mishap = func(infno string) (m mishap) {
		if len(next[infno]) > 0 {
			m, next[infno] = next[infno][0], next[infno][1:]
		}
		return m
	}
}

// clinic is a station and a county with the national interface alone.
type clinic struct {
	*fixture
	*gateway
	station *caretest.Site
	patient care.Actor
	sale    sell
}

func newClinic(t *testing.T, adjust ...func(*gateway)) *clinic {
	c := &clinic{fixture: setUp(t, func(string) []provider.Provider { return nil }), sale: newSale(1, 2100)}
	c.gateway, c.station = newGateway(t, c.World.Now), c.Station("v01")
	for _, f := range adjust {
		f(c.gateway)
	}
	config := c.Connector.config
	config.National = c.client(t)
	c.Connector = New(config)
	c.channels = []*channel{c.claims, c.uploads}
	must(t, c.offer(t.Context()))
	c.county.Seed(care.OrganisationKind.Ref("v01"), "", &care.Organisation{Name: "青石村卫生站"})
	c.county.Seed(care.StaffKind.Ref(villageDoctor.ID), "", &care.StaffMember{Name: "区村医", Roles: []care.Role{care.Doctor}, Organisation: "v01"})
	c.county.Seed(chart.MedicineKind.Ref("metformin"), "", &chart.Medicine{Generic: "盐酸二甲双胍片", Supply: "rx"})
	c.county.Do(officer, service.ActMapCodes, testCodes)
	c.patient = c.station.Register(personOf(1), residentOf(1), care.ConsentBasic, care.ConsentHealth)
	splittest.Split(t, c.station.Model, c.patient.ID)
	c.Settle()
	return c
}

func (c *clinic) sell(s sell) { c.station.Do(care.Machine("counter"), "counter.sell", s) }

// run gives the connector enough turns to come to rest, each as a new leader.
func (c *clinic) run() {
	for range 8 {
		c.step()
	}
	c.Settle()
}

func (c *clinic) bill() *billing.Invoice { return c.invoice(c.sale.Sale.Order) }

func (c *clinic) page(who care.Actor) service.OrderPage {
	return caretest.Show[service.OrderPage](c.station, who, "payment.order", service.ByOrder{Order: c.sale.Sale.Order})
}

// estimate chooses insurance at the kiosk.
func (c *clinic) estimate() service.Confirmation {
	c.Settle()
	order := c.sale.Sale.Order
	number := c.station.Do(c.patient, "payment.start", service.Start{Order: order, Shown: c.bill().Due, Method: billing.PayInsurance}).About.ID
	c.run()
	return service.Confirmation{Order: order, Payment: number}
}

func (c *clinic) confirm(in service.Confirmation) {
	c.station.Do(c.patient, "payment.confirm-insurance", in)
	c.run()
}

// standing lists the totals of the settlements in force.
func (g *gateway) standing() (totals []int64) {
	for _, s := range g.Books().Settlements {
		if s.Stands() {
			totals = append(totals, s.Total)
		}
	}
	return totals
}

// agrees checks the platform's settlements, and the day's totals.
func (c *clinic) agrees(totals ...int64) {
	c.t.Helper()
	if got := c.standing(); fmt.Sprint(got) != fmt.Sprint(totals) {
		c.t.Errorf("the platform holds settlements of %v, want %v; calls: %v", got, totals, c.log)
	}
	must(c.t, c.claims.reconcileDay(c.t.Context(), care.StartOfDay(c.World.Now())))
	for _, d := range c.differences() {
		if d.Value.Type == service.TotalsDiffer {
			c.t.Errorf("totals differ: %+v", d.Value)
		}
	}
}

func (c *clinic) difference(t service.DifferenceType) care.Found[service.Difference] {
	c.t.Helper()
	for _, d := range c.differences() {
		if d.Value.Type == t {
			return d
		}
	}
	c.t.Fatalf("no open difference of type %s; calls: %v", t, c.log)
	panic("unreachable")
}
