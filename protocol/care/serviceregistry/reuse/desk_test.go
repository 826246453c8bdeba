//go:build unix

package reuse

import (
	"context"
	"crypto/rand"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"runtime/pprof"
	"syscall"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/people/signature"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/seal"
)

// BenchmarkVisit reports the CPU time of each step of a monthly refill of five medicines, on Badger and with the pages
// rendered. Each visit starts with a new engine, since nothing stays cached for a month. In a profile, the label "step"
// selects the timed work. Run it with a small count, such as -benchtime 5x: each iteration lengthens the history.
func BenchmarkVisit(b *testing.B) {
	for _, visits := range []int{12, 120} {
		b.Run(fmt.Sprint("history=", visits), func(b *testing.B) {
			c, dir, person := newClinic(b, 1), b.TempDir(), patient(0)
			past := c.copyToDisk(dir)
			d := c.deskOn(past)
			for n := range visits {
				if n%12 == 0 {
					d.stock(60)
				}
				_, err := d.refill(person, products)
				c.must(err)
				d.Advance(28 * day)
			}
			c.must(past.Close())
			c.certify()
			d = c.deskOn(c.copyToDisk(dir))
			s := newSteps(b, d)
			for b.Loop() {
				d.stock(2)
				d.react()
				d.engine = d.newEngine()
				s.visit(person)
				d.Advance(28 * day)
			}
			s.report()
		})
	}
}

// BenchmarkHome is the doctor's home page at the end of a day with 30 visits.
func BenchmarkHome(b *testing.B) {
	const visits = 30
	c := newClinic(b, visits)
	d := c.deskOn(c.copyToDisk(b.TempDir()))
	d.stock(2 * visits)
	for n := range visits {
		_, err := d.refill(patient(n), products[:3])
		c.must(err)
	}
	s := newSteps(b, d)
	get := s.signIn()
	for b.Loop() {
		s.time("busy-home", func() { get("/") })
	}
	s.report()
}

type steps struct {
	*desk
	b    *testing.B
	look *web.Look
	cpu  map[string]time.Duration
}

func newSteps(b *testing.B, d *desk) *steps {
	look, err := web.LoadLook(serviceregistry.Screens(d.services), []screen.Theme{screen.Xiangyi()}, nil)
	d.must(err)
	return &steps{desk: d, b: b, look: look, cpu: map[string]time.Duration{}}
}

// visit times an action together with the page that it leads to.
func (s *steps) visit(person care.ID) {
	get := s.signIn()
	var note care.ID
	s.time("chart-cold", func() { get("/identity/person/" + string(person)) })
	s.time("chart", func() { get("/identity/person/" + string(person)) })
	s.time("open", func() { get("/visit/new/" + string(person)) })
	s.time("save", func() {
		note = s.do("record.write", noteForm(person, products))
		get("/visit/note/" + string(note))
	})
	s.time("reactions", s.react)
	form, rx := s.signingForm(note)
	s.time("sign", func() {
		s.do(signature.Sign, form)
		get("/visit/note/" + string(note))
	})
	s.must(s.sign(rx, pharmacist))
	s.time("reactions", s.react)
	s.time("home", func() { get("/") })
	s.Advance(time.Minute)
	s.time("checkout", func() {
		s.do("prescription.checkout", "paid=cash&note="+string(note))
		get("/visit/note/" + string(note))
	})
	s.time("reactions", s.react)
}

func (s *steps) signIn() (get func(path string)) {
	sessions := &web.Sessions{Cookie: "staff", Key: seal.Derive([]byte("test"), "sessions"), Rand: rand.Reader, Now: s.Now}
	host, err := web.New(web.Config{
		Channel: care.Desk, Engine: s.engine, Store: s.store, Roster: s.services, Sessions: sessions,
		Screens: s.look.Screens, Words: s.look.Words, Static: s.look.Static, DraftDir: s.b.TempDir(),
		Wait: time.Minute, Now: s.Now, Rand: rand.Reader, Log: slog.New(slog.NewTextHandler(s.b.Output(), nil)),
		Frame: func(_ *http.Request, _ web.Session, frame *screen.Chrome) { frame.Theme = screen.Xiangyi() },
	})
	s.must(err)
	signedIn := httptest.NewRecorder()
	s.must(sessions.Begin(signedIn, web.Session{Actor: doctor, Name: "石医生", Idle: time.Hour, Most: time.Hour}))
	return func(path string) {
		w, r := httptest.NewRecorder(), httptest.NewRequest(http.MethodGet, path, nil)
		r.AddCookie(signedIn.Result().Cookies()[0])
		host.ServeHTTP(w, r)
		if w.Code != http.StatusOK {
			s.b.Fatalf("%s: status %d", path, w.Code)
		}
	}
}

func (s *steps) time(step string, run func()) {
	before := s.processCPU()
	pprof.Do(s.b.Context(), pprof.Labels("step", step, "case", s.b.Name()), func(context.Context) { run() })
	s.cpu[step] += s.processCPU() - before
}

func (s *steps) processCPU() time.Duration {
	var usage syscall.Rusage
	s.must(syscall.Getrusage(syscall.RUSAGE_SELF, &usage))
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}

func (s *steps) report() {
	for step, cpu := range s.cpu {
		s.b.ReportMetric(cpu.Seconds()*1000/float64(s.b.N), step+"-ms")
	}
}
