package round_test

import (
	"crypto/rand"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/round"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/seal"
)

const password = "Shan-lu 2030 nine bends"

type form = map[string]any

var (
	services = serviceregistry.Services()
	doctor   = caretest.Staff("vd01", care.Doctor)
)

// link is what the network does to a request.
type link int

const (
	up link = iota
	down
	answerLost
	hanging // until the browser gives up
)

// county is a portal behind a link that the test controls.
type county struct {
	*caretest.World
	t       *testing.T
	station *caretest.Site
	server  *httptest.Server
	portal  atomic.Pointer[web.Host]
	sent    atomic.Int64 // bytes of bodies
	asked   atomic.Int64 // requests
	inUse   bool         // it is no trial, so packing needs persistent storage

	mu   sync.Mutex
	fate func(*http.Request) link
}

func newCounty(t *testing.T) *county {
	w := caretest.New(t, services...)
	c := &county{World: w, t: t, station: w.Station("v01")}
	c.setLink(up)
	w.County().Seed(care.OrganisationKind.Ref("t1"), "", &care.Organisation{Name: "青石镇卫生院", Type: "township", Phone: "0999-5550120"})
	w.County().Seed(care.OrganisationKind.Ref("v01"), "", &care.Organisation{Name: "青石村卫生站", Type: "village", Site: "v01", Township: "t1"})
	w.County().Do(care.Machine("setup"), "identity.enrol-staff", identity.Enrolment{
		ID:           doctor.ID,
		Name:         "李示例",
		Roles:        []string{string(care.Doctor)},
		Organisation: "v01",
		Login:        "lishili",
		Phone:        "13800000001",
		Secret:       identity.Secret{Text: password, Again: password, Salt: "0123456789abcdef0123456789abcdef"},
	})
	w.Settle()
	c.start(round.Config{Lasting: seal.Key{1}, Current: seal.Key{2}})
	c.server = httptest.NewServer(c)
	t.Cleanup(func() {
		c.setLink(down) // Close waits for the stream of a page that is still open, and that would reconnect
		c.server.CloseClientConnections()
		c.server.Close()
	})
	return c
}

// start replaces the portal, as a restart or another node does.
func (c *county) start(config round.Config) {
	look, err := web.LoadLook(serviceregistry.Screens(services), []screen.Theme{screen.Page{}.Skin()}, nil)
	if err != nil {
		c.t.Fatal(err)
	}
	sessions := &web.Sessions{Cookie: "portal", Rand: rand.Reader, Now: c.Now}
	host, err := web.New(web.Config{
		Channel:  care.Portal,
		Engine:   c.County().Engine,
		Store:    c.County().Model,
		Roster:   services,
		Sessions: sessions,
		Screens:  look.Screens,
		Words:    look.Words,
		Static:   look.Static,
		Terminal: care.PortalTerminal("n1"),
		SignIn:   "/identity/signin",
		Frame:    func(*http.Request, web.Session, *screen.Chrome) {},
		Wait:     time.Minute,
		Now:      c.Now,
		Rand:     rand.Reader,
		Log:      slog.Default(),
	})
	if err != nil {
		c.t.Fatal(err)
	}
	c.t.Cleanup(host.Close)
	config.Trial = !c.inUse
	if err := round.Mount(host, config); err != nil {
		c.t.Fatal(err)
	}
	host.Handle("GET /test-sign-in", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		who := web.Session{Actor: doctor, Name: "Dr Li", Idle: time.Hour, Most: time.Hour}
		who.Actor.Assurance = care.TwoFactors
		if err := sessions.Begin(w, who); err != nil {
			c.t.Error(err)
		}
		http.Redirect(w, r, "/homevisit", http.StatusSeeOther)
	}))
	c.portal.Store(host)
}

func (c *county) setLink(l link) { c.setFate(func(*http.Request) link { return l }) }

func (c *county) setFate(fate func(*http.Request) link) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.fate = fate
}

type countingWriter struct {
	http.ResponseWriter
	bytes *atomic.Int64
}

func (w countingWriter) Write(b []byte) (int, error) {
	w.bytes.Add(int64(len(b)))
	return w.ResponseWriter.Write(b)
}

func (w countingWriter) Unwrap() http.ResponseWriter { return w.ResponseWriter }

func (c *county) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	c.mu.Lock()
	fate := c.fate(r)
	c.mu.Unlock()
	switch fate {
	case up:
		c.asked.Add(1)
		c.portal.Load().ServeHTTP(countingWriter{w, &c.sent}, r)
		return
	case answerLost:
		c.portal.Load().ServeHTTP(httptest.NewRecorder(), r)
	case hanging:
		_, _ = io.Copy(io.Discard, r.Body) // only then does the server notice a closed connection
		select {
		case <-r.Context().Done():
		case <-c.t.Context().Done():
		}
	}
	panic(http.ErrAbortHandler)
}

func personID(n int) care.ID { return care.ID(fmt.Sprintf("p%02d", n)) }

func personName(n int) string {
	return "欧阳示" + string([]rune("甲乙丙丁戊己庚辛壬癸")[n%10]) + fmt.Sprint(n)
}

// register adds a man of 70, who is due if he has a condition.
func (c *county) register(n int, conditions ...string) care.ID {
	return c.registerAs(n, "1", "1960-01-01", conditions...)
}

func (c *county) registerAs(n int, sex, birth string, conditions ...string) care.ID {
	p := care.Person{
		Name:      personName(n),
		Sex:       sex,
		Birth:     birth,
		Phone:     fmt.Sprintf("138001390%02d", n),
		Address:   fmt.Sprintf("青石村榕树巷 %d 号", n/2+1),
		Group:     "一组",
		Household: fmt.Sprintf("%02d", n/2+1),
	}
	c.station.Register(personID(n), p, care.ConsentBasic, care.ConsentHealth)
	for _, condition := range conditions {
		c.station.Do(doctor, "followup.enrol", form{"person": personID(n), "condition": condition})
	}
	return personID(n)
}

func recordsOf[T any](site *caretest.Site, kind protocol.Kind, person care.ID, more ...string) (found []care.Found[T]) {
	site.Look(func(r protocol.Reader) (err error) {
		found, err = care.All(r, care.As[T](kind), protocol.Query{Kind: kind, Index: "person", Match: append([]string{string(person)}, more...)})
		return err
	})
	return found
}

func alarmsOf(site *caretest.Site, person care.ID) (alarms []care.Task) {
	for _, t := range recordsOf[care.Task](site, care.KindTask, person, "open") {
		if care.TaskTypesOf(services).Rings(t.Value) {
			alarms = append(alarms, t.Value)
		}
	}
	return alarms
}
