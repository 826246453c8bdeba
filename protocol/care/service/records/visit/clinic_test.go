package visit_test

import (
	"cmp"
	"crypto/rand"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/people/signature"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/care/service/records/visit"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/codec/pinyin"
	"xiangyi/protocol/host/bulkimport"
	"xiangyi/protocol/host/phone"
	"xiangyi/protocol/host/sheet"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/seal"
)

const (
	day       = 24 * time.Hour
	password  = "sample-key-2030"
	chartPath = "/identity/person/p1"
)

var (
	doctor = caretest.Staff("vd01", care.Doctor)
	assets = sync.OnceValues(func() (*web.Look, error) {
		return web.LoadLook(serviceregistry.Screens(serviceregistry.Services()), []screen.Theme{screen.Xiangyi()}, nil)
	})
)

// clinic is a station with one doctor and one patient, and its county.
type clinic struct {
	*caretest.World
	t        *testing.T
	station  *caretest.Site
	services []care.Service
	blobs    memoryBlobs
	down     atomic.Bool // the desk says that the uplink is down
}

func newClinic(t *testing.T) *clinic {
	c := &clinic{t: t, services: serviceregistry.Services()}
	c.World = caretest.New(t, c.services...)
	c.station = c.Station("v01")
	c.County().Seed(care.OrganisationKind.Ref("v01"), "", &care.Organisation{Name: "青石村卫生站", Type: "village", Site: "v01"})
	c.County().Seed(care.StaffKind.Ref(doctor.ID), "", &care.StaffMember{Name: "石医生", Organisation: "v01", Roles: []care.Role{care.Doctor}})
	for _, row := range []string{
		"amlodipine 苯磺酸氨氯地平片 5", "metformin 盐酸二甲双胍片 500", "atorvastatin 阿托伐他汀钙片 20", "amoxicillin 阿莫西林胶囊 250",
	} {
		f := strings.Fields(row)
		c.County().Seed(chart.MedicineKind.Ref(care.ID(f[0])), "", &chart.Medicine{
			Generic: f[1], Strength: f[2] + "mg", Form: "01", Unit: "mg", Piece: "片", Pack: 14, Fen: 520, Often: "qd",
			Each: protocol.Decimal(f[2]), Usual: protocol.Decimal(f[2]), Most: protocol.Decimal(f[2]),
			Ingredients: f[:1], Routes: []string{"1"}, Keys: pinyin.Index(f[1]),
		})
	}
	c.station.Register("p1", care.Person{Name: "王样例", Sex: "2", Birth: "1955-03-07", Keys: pinyin.Index("王样例")}, care.ConsentBasic, care.ConsentHealth)
	c.Settle()
	return c
}

// write submits the visit form with a complete note and these further fields.
func (c *clinic) write(fields string) (care.ID, error) {
	form, _ := url.ParseQuery(fields + "&person=p1&complaint=复诊&illness=同前&allergies=青霉素&findings=神清&plan=按时服药" +
		"&diagnosis=原发性高血压&rx.where=here&rx.asked=true&rx.valid=1")
	action, _ := c.station.Engine.Action("record.write")
	input, err := action.FromForm(form)
	c.must(err)
	a, err := c.station.Engine.Do(c.t.Context(), care.Request{Actor: doctor, Name: action.Name, Input: input})
	return a.About.ID, err
}

func (c *clinic) must(err error) {
	c.t.Helper()
	if err != nil {
		c.t.Fatal(err)
	}
}

func (c *clinic) review(fields string) visit.Page {
	c.t.Helper()
	id, err := c.write(fields)
	c.must(err)
	return caretest.Show[visit.Page](c.station, doctor, "visit.review", map[string]any{"note": id})
}

func line(n int, name string, dose, days int) string {
	fields := fmt.Sprintf("&_medicine=%s&_dose=%d&_days=%d&_route=1&_often=qd", name, dose, days)
	return strings.ReplaceAll(fields, "_", fmt.Sprintf("rx.%d.", n))
}

// longTerm prescribes three medicines for four weeks, and lets most of that time pass.
func (c *clinic) longTerm() {
	rx := c.review("diagnosis=原发性高血压；2型糖尿病；高脂血症&code=I10,E11.9,E78.5&rx.why=病情稳定" +
		line(1, "苯磺酸氨氯地平片", 5, 28) + line(2, "盐酸二甲双胍片", 500, 28) + line(3, "阿托伐他汀钙片", 20, 28)).Orders.Records()[0]
	var rec protocol.Record
	var p chart.Prescription
	c.station.Look(func(r protocol.Reader) (err error) {
		p, rec, err = care.Read(r, chart.PrescriptionKind, rx.ID)
		return err
	})
	review := medicationrequest.Review{Person: "p1", Revision: rec.Head().String(), State: medicationrequest.Good, At: c.Now()}
	c.station.Seed(protocol.Ref{Kind: medicationrequest.KindReview, ID: rx.ID}, "p1", &review)
	for _, l := range p.Lines {
		c.takes(chart.MedicationStatement{Name: l.Name, Dosage: l.Dosage, Because: rx})
	}
	c.Advance(25 * day)
}

func (c *clinic) takes(t chart.MedicationStatement) {
	t.Person, t.Amount, t.Often, t.At = "p1", "1 片", "qd", c.Now()
	t.Until = c.Now().AddDate(0, 0, cmp.Or(t.Days, 999)-1).Format(time.DateOnly)
	c.station.Seed(chart.MedicationStatementKind.Ref(t.Medicine), "p1", &t)
}

// busy gives the patient nine problems, eight medicines, six vital signs and two open critical values.
func (c *clinic) busy() {
	c.review("diagnosis=冠心病；慢性阻塞性肺疾病；骨质疏松症；膝骨关节炎；慢性胃炎；失眠&code=I25.1,J44.9,M81.9,M17.9,K29.5,G47.0&allergies=磺胺类（皮疹）")
	c.longTerm()
	for i, name := range []string{"阿司匹林肠溶片", "碳酸钙D3片", "泮托拉唑钠肠溶片", "单硝酸异山梨酯缓释片", "茶碱缓释片"} {
		c.takes(chart.MedicationStatement{Name: name, Dosage: chart.Dosage{Medicine: care.ID(fmt.Sprint("other-", i))}})
	}
	for i, systolic := range []int{138, 152, 146, 192, 158} {
		n := func(v int) protocol.Decimal { return protocol.Decimal(fmt.Sprint(v)) }
		c.Advance(day / 2)
		c.station.Do(doctor, "exam.enter", vitalsigns.Entry{
			Person: "p1", Technique: "counted", Systolic: n(systolic), Diastolic: n(systolic - 74), Pulse: n(70 + i*7%11),
			Breath: n(17 + i%2), Temperature: "36.5", Oxygen: n(98 - i%3), Sugar: n(9 - i),
		})
	}
	c.criticalReport("电解质")
}

func (c *clinic) criticalReport(title string) {
	c.County().Do(care.Machine("hospital"), report.Receive, diagnosticreport.Incoming{Person: "p1", Name: "王样例", Content: diagnosticreport.Content{
		Source: "c1", Number: fmt.Sprint(len(title)), Version: 1, Category: diagnosticreport.Lab, Title: title, Issued: c.Now(), Issuer: "示范县医院",
		Reviewer: "r1", Status: diagnosticreport.Final,
		Items: []diagnosticreport.Item{{Code: "2823-3", Name: "钾", Value: "6.8", Unit: "mmol/L", Range: "3.5-5.3", Flag: diagnosticreport.VeryHigh}},
	}})
	c.Settle()
}

// certify gives the doctor a signing certificate.
func (c *clinic) certify() { c.certifyAt(c.station, doctor) }

var issuerKey = sync.OnceValues(func() (*seal.PrivateKey, error) { return seal.NewPrivateKey(rand.Reader) })

func (c *clinic) certifyAt(site *caretest.Site, who care.Actor) {
	key, err := issuerKey()
	c.must(err)
	salt := strings.Repeat("01", 16)
	secret := map[string]string{"text": password, "again": password, "salt": salt}
	id := site.Do(who, signature.Ask, map[string]any{"seed": salt, "secret": secret}).About.ID
	c.Settle()
	c.County().Do(caretest.Staff("s1", care.Security), signature.Approve, map[string]any{"id": id})
	for range 2 { // the issuer, then the certificate
		var due []care.Request
		c.County().Look(func(r protocol.Reader) (err error) {
			due, err = signature.Registrar{Key: key, Rand: rand.Reader}.Due(r)
			return err
		})
		c.County().Run(due...)
	}
	c.Settle()
}

// serve is the desk or the portal, with somebody signed in.
func (c *clinic) serve(channel care.Channel, who protocol.Actor) http.HandlerFunc {
	site := map[care.Channel]*caretest.Site{care.Desk: c.station, care.Kiosk: c.station, care.Portal: c.County(), care.Phone: c.County()}[channel]
	look, err := assets()
	c.must(err)
	sessions := &web.Sessions{Cookie: fmt.Sprint("staff", c.Now().Unix()), Key: seal.Derive([]byte("test"), "sessions"), Rand: rand.Reader, Now: c.Now}
	services := c.services
	if channel == care.Phone {
		services = phone.Select(services).Roster
	}
	host, err := web.New(web.Config{
		Channel: channel, Engine: site.Engine, Store: site.Model, Roster: services, Sessions: sessions, Blobs: &c.blobs,
		Screens: look.Screens, Words: look.Words, Static: look.Static, DraftDir: c.t.TempDir(), Search: "/identity/find",
		Wait: time.Minute, Now: c.Now, Rand: rand.Reader, Log: slog.New(slog.NewTextHandler(c.t.Output(), nil)),
		Frame: func(_ *http.Request, _ web.Session, frame *screen.Chrome) {
			frame.Theme, frame.Place = screen.Xiangyi(), "青石村卫生站"
			frame.Freshness.Sync.State, frame.Freshness.AsOf = "delivered", c.Now()
			if c.down.Load() {
				frame.Freshness.Sync.Network = "no uplink"
			}
		},
	})
	c.must(err)
	bulkimport.Mount(host)
	sheet.Mount(host, "https://health.example")
	signedIn := httptest.NewRecorder()
	c.must(sessions.Begin(signedIn, web.Session{Actor: who, Name: "石医生", Idle: time.Hour, Most: time.Hour}))
	cookie := signedIn.Result().Cookies()[0]
	return func(w http.ResponseWriter, r *http.Request) {
		r.AddCookie(cookie)
		host.ServeHTTP(w, r)
	}
}

func (c *clinic) get(channel care.Channel, who protocol.Actor, path string) string {
	c.t.Helper()
	w := httptest.NewRecorder()
	if c.serve(channel, who)(w, httptest.NewRequest(http.MethodGet, path, nil)); w.Code != http.StatusOK {
		c.t.Fatalf("%s as %s: status %d", path, who.Role, w.Code)
	}
	return w.Body.String()
}

// shows checks that text has each phrase, and lacks those that begin with "!".
func shows(t *testing.T, text string, phrases ...string) {
	t.Helper()
	for _, p := range phrases {
		if phrase, absent := strings.CutPrefix(p, "!"); strings.Contains(text, phrase) == absent {
			t.Errorf("want %q in %.900q", p, text)
		}
	}
}
