package enroltest

import (
	"bufio"
	"context"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"io"
	"log/slog"
	"net"
	"net/http"
	"path/filepath"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"xiangyi/cloud/cluster"
	"xiangyi/cloud/nodeapi"
	"xiangyi/cmd/sandbox/county/loopback"
	"xiangyi/cmd/sandbox/county/pki"
	"xiangyi/edge/credentials"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/catalogue"
	"xiangyi/protocol/care/service/operations/stations"
	"xiangyi/protocol/enrol"
	"xiangyi/protocol/seal"
	"xiangyi/replication/link"
)

// office is a county of one node whose clock can be turned.
type office struct {
	*testing.T
	trust    *pki.Authority
	stations string
	ops      string
	secrets  seal.Secrets
	ahead    atomic.Int64 // of the real clock
	codes    []enrol.Code // for v01, in the order in which they were made
}

func (o *office) now() time.Time { return time.Now().Add(time.Duration(o.ahead.Load())) }

func (o *office) must(err error) {
	o.Helper()
	if err != nil {
		o.Fatal(err)
	}
}

func request(name protocol.ActionName, key string, in any) care.Request {
	raw, err := protocol.Encode(in)
	if err != nil {
		panic(err) // our own structs
	}
	return care.Request{Actor: care.Actor{ID: "o01", Role: care.Operator, Terminal: "portal"}, Name: name, Input: raw, Key: key}
}

// open runs a county that has two stations on its books, and a code for the first. Its nodes may have more secrets than one.
func open(t *testing.T, draws ...func(*seal.Secrets) error) *office {
	t.Helper()
	o := &office{T: t}
	var err error
	o.trust, err = pki.New()
	o.must(err)
	own, err := o.trust.Issue("n1", "node")
	o.must(err)
	key, err := seal.NewPrivateKey(rand.Reader)
	o.must(err)
	addr, err := loopback.Free(5)
	o.must(err)
	o.stations, o.ops = addr[1], addr[4]
	o.secrets = seal.Secrets{County: [32]byte{1}, Site: [32]byte{2}, Key: key}
	for _, draw := range draws {
		o.must(draw(&o.secrets))
	}
	var seed []care.Request
	for _, v := range []string{"v01", "v02"} {
		code, err := enrol.NewCode(rand.Reader)
		o.must(err)
		o.codes = append(o.codes, code)
		seed = append(seed, request("catalogue.organisation", v, catalogue.OrganisationInput{ID: care.ID(v), Name: "示范村卫生站", Type: catalogue.TypeVillage, Site: protocol.Site(v)}),
			request("catalogue.terminal", v+"k", catalogue.TerminalInput{ID: care.ID(v + "-kiosk"), Name: "一号", Site: protocol.Site(v), Organisation: care.ID(v), Owner: care.OwnerPrimaryCare, Theme: "xiangyi"}),
			request(stations.Invite, v+"c", stations.Invitation{Site: protocol.Site(v), Code: code.Kept()}))
	}
	n, err := cluster.Open(cluster.Config{Node: "n1", Small: true, Dir: t.TempDir(), Raft: addr[0], Stations: addr[1], Routes: addr[2], Portal: addr[3], Ops: addr[4],
		Peers: []cluster.Peer{{ID: "n1", Raft: addr[0], Routes: addr[2]}}, TLS: own, Roots: o.trust.PEM(), Secrets: o.secrets,
		Sites: []protocol.Site{"v09"}, Seed: seed, Theme: "xiangyi", Now: o.now, Rand: rand.Reader, Log: slog.New(slog.DiscardHandler)})
	o.must(err)
	ctx, cancel := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() { ended <- n.Run(ctx) }()
	t.Cleanup(func() {
		cancel()
		<-ended
		if err := n.Close(); err != nil {
			t.Error(err)
		}
	})
	return o
}

func (o *office) box() *credentials.Papers {
	o.Helper()
	p, err := credentials.Open(credentials.Config{Path: filepath.Join(o.TempDir(), "papers.json"), Now: o.now, Rand: rand.Reader, Log: slog.New(slog.DiscardHandler)})
	o.must(err)
	return p
}

// join shows a code until the county answers.
func (o *office) join(p *credentials.Papers, code enrol.Code, nodes ...string) error {
	o.Helper()
	if len(nodes) == 0 {
		nodes = []string{o.stations}
	}
	for {
		err := p.Join(o.Context(), enrol.Invitation{Code: code, Nodes: nodes})
		if refusal, refused := protocol.AsRefusal(err); refused && refusal.Code == "code-unknown" && slices.Contains(o.codes, code) || errors.Is(err, link.ErrDown) || errors.Is(err, link.ErrNoAnswer) {
			select { // the county has just begun
			case <-o.Context().Done():
				return err
			case <-time.After(20 * time.Millisecond):
				continue
			}
		}
		return err
	}
}

func (o *office) refused(err error, code protocol.Code) {
	o.Helper()
	refusal, refused := protocol.AsRefusal(err)
	if !refused || refusal.Code != code || refusal.Words == "" {
		o.Errorf("want a refusal %s that says what to do, got %v %+v", code, err, refusal)
	}
}

func (o *office) standing(c *tls.Config) error {
	_, err := credentials.Standing(o.Context(), rand.Reader, []string{o.stations}, c, nil)
	return err
}

func TestABoxComesInByItsCodeAndStaysByItsKey(t *testing.T) {
	o := open(t)
	one, two := o.box(), o.box()
	o.must(o.join(one, o.codes[0]))
	o.must(o.join(one, o.codes[0])) // the answer might have been lost
	o.refused(o.join(two, o.codes[0]), "code-used")
	w, in := one.Welcome()
	if !in || w.Site != "v01" || w.Terminal != "v01-kiosk" || w.Refill {
		t.Errorf("the county says %+v", w)
	}
	o.refused(o.join(one, o.codes[1]), stations.OtherSite) // its records are v01's
	own, err := one.TLS()
	o.must(err)
	o.must(o.standing(own))

	// It is off for half a year.
	o.ahead.Store(int64(180 * 24 * time.Hour))
	o.refused(o.standing(own), stations.CertificateEnded)
	if !one.Due() {
		t.Error("no certificate is due half a year later")
	}
	o.must(one.Renew(t.Context(), []string{o.stations}))
	o.must(o.standing(own))
	if one.Due() {
		t.Error("the next certificate is due at once")
	}
	o.hasItsOwnLine(one)
	if two.Renew(t.Context(), []string{o.stations}) == nil {
		t.Error("a box that never came in has a certificate")
	}
}

// hasItsOwnLine renews the certificate until the county gives the box a secret for its line: not before every node knows of them.
func (o *office) hasItsOwnLine(p *credentials.Papers) {
	o.Helper()
	for {
		s, _, err := p.Secrets()
		o.must(err)
		if s.Line.Box != 0 {
			day := seal.LineDay(s.Line.Box, 20_000)
			if county := (seal.Secrets{County: [32]byte{1}, Site: [32]byte{2}}); seal.Derived(s).Line("v01", day) != seal.Derived(county).Line("v01", day) {
				o.Error("the box and its county do not hear each other")
			}
			return
		}
		o.ahead.Add(int64(25 * time.Hour))
		if !p.Due() {
			o.Fatal("a box without a secret for its line does not ask for one")
		}
		if err := p.Renew(o.Context(), []string{o.stations}); err != nil && !errors.Is(err, link.ErrDown) && !errors.Is(err, link.ErrNoAnswer) {
			o.Fatal(err)
		}
	}
}

// The county got another secret: what its stations send is soon nothing for whoever has the old one.
func TestALineHasAnotherSecretSoonAfterItsCounty(t *testing.T) {
	o := open(t, func(s *seal.Secrets) error { return s.Draw(rand.Reader) })
	before, after := o.secrets, o.secrets
	before.Later = nil
	p := o.box()
	o.must(o.join(p, o.codes[0]))
	own, err := p.TLS()
	o.must(err)
	s, _, err := p.Secrets()
	o.must(err)
	ring, box := seal.Derived(s), seal.LineBox(2, 2) // a machine that was set up by hand would have been the first
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	for told := uint32(0); told != box; {
		if told, err = credentials.Standing(ctx, rand.Reader, []string{o.stations}, own, nil); !errors.Is(err, link.ErrDown) && !errors.Is(err, link.ErrNoAnswer) {
			o.must(err)
		}
		p.Told(told)
		o.must(protocol.Pause(ctx, 100*time.Millisecond))
	}
	o.ahead.Add(int64(25 * time.Hour))
	if s.Line.Box != box && !p.Due() { // else its county was soon ready
		t.Fatal("it does not ask for the next secret")
	}
	o.must(p.Renew(t.Context(), []string{o.stations}))
	if p.Due() {
		t.Error("it asks again at once")
	}
	s, _, err = p.Secrets()
	o.must(err)
	ring.Given(s.Line) // the station goes on running
	day := seal.LineDay(ring.Box(), 20_000)
	if ring.Line("v01", day) != seal.Derived(after).Line("v01", day) {
		t.Error("the station and its county do not hear each other")
	}
	if ring.Line("v01", day) == seal.Derived(before).Line("v01", day) {
		t.Error("who has the old secret hears them")
	}
	for told, due := range map[uint32]bool{0: false, box: false, seal.LineBox(3, 2): true} {
		if p.Told(told); p.Due() != due {
			t.Errorf("the county would give it %d, and it has %d: due %v", told, box, !due)
		}
	}
}

func TestSomebodyBetweenABoxAndItsCountyGetsNothing(t *testing.T) {
	o := open(t)
	p := o.box()
	// He ends the box's TLS with a certificate of his own, and passes on what it says.
	his, err := pki.New()
	o.must(err)
	shown, err := his.Issue("n1", "node")
	o.must(err)
	shown.ClientAuth = tls.NoClientCert
	l, err := net.Listen("tcp", "127.0.0.1:0")
	o.must(err)
	defer l.Close()
	go listenIn(l, shown, o.stations)
	o.refused(o.join(p, o.codes[0], l.Addr().String()), stations.LineWatched)
	if _, in := p.Welcome(); in {
		t.Error("the box believes that it is in")
	}
	o.must(o.join(p, o.codes[0])) // the code still counts
}

func TestADoorSaysWhyItStaysClosed(t *testing.T) {
	o := open(t)
	o.must(o.join(o.box(), o.codes[0])) // the county is up
	other, err := pki.New()
	o.must(err)
	for _, k := range []struct {
		trust      *pki.Authority
		name, unit string
		want       protocol.Code
	}{
		{other, "v01", "station", stations.CertificateForeign},
		{o.trust, "n1", "node", stations.CertificateKind},
		{o.trust, "v07", "station", "site-unknown"},
		{o.trust, "v01", "station", "box-unknown"}, // made by hand, and another box came by a code
	} {
		c, err := k.trust.Issue(k.name, k.unit)
		o.must(err)
		c.RootCAs = x509.NewCertPool()
		c.RootCAs.AppendCertsFromPEM(o.trust.PEM())
		o.refused(o.standing(c), k.want)
		l, err := link.Dial(link.Config{Site: protocol.Site(k.name), Servers: []string{o.stations}, TLS: c, Log: slog.New(slog.DiscardHandler)})
		o.must(err)
		for !l.Refused() {
			select {
			case <-t.Context().Done():
				t.Fatal("it never heard that it is refused")
			case <-time.After(time.Millisecond):
			}
		}
		l.Close()
	}
	r, err := http.Get("http://" + o.ops + "/status")
	o.must(err)
	defer r.Body.Close()
	var s struct{ Refused []nodeapi.Refusal }
	o.must(json.NewDecoder(r.Body).Decode(&s))
	for _, want := range []protocol.Code{stations.CertificateForeign, stations.CertificateKind, "site-unknown", "box-unknown"} {
		if !slices.ContainsFunc(s.Refused, func(r nodeapi.Refusal) bool { return r.Code == want && r.Words != "" && r.Count > 0 }) {
			t.Errorf("operators do not hear of %s: %+v", want, s.Refused)
		}
	}
	byHand, err := o.trust.Issue("v09", "station")
	o.must(err)
	o.must(o.standing(byHand))
}

// listenIn stands between boxes and a node: it ends their TLS itself, begins another one
// to the node, and passes everything on.
func listenIn(l net.Listener, shown *tls.Config, node string) {
	for {
		box, err := l.Accept()
		if err != nil {
			return
		}
		go func() {
			defer box.Close()
			county, err := net.Dial("tcp", node)
			if err != nil {
				return
			}
			defer county.Close()
			hello, err := bufio.NewReaderSize(county, 4<<10).ReadBytes('\n') // what a node says before TLS begins
			if err != nil {
				return
			}
			if _, err := box.Write(hello); err != nil {
				return
			}
			here, there := tls.Server(box, shown), tls.Client(county, &tls.Config{InsecureSkipVerify: true, MinVersion: tls.VersionTLS13})
			go func() { _, _ = io.Copy(there, here) }()
			_, _ = io.Copy(here, there)
		}()
	}
}

func TestAStationHearsWhyItsFramesAreNotTaken(t *testing.T) {
	o := open(t)
	o.must(o.join(o.box(), o.codes[0])) // the county is up
	c, err := o.trust.Issue("v09", "station")
	o.must(err)
	l, err := link.Dial(link.Config{Site: "v09", Servers: []string{o.stations}, TLS: c, Log: slog.New(slog.DiscardHandler)})
	o.must(err)
	defer l.Close()
	f := protocol.Frame{Dictionary: 1, Site: "v09", Incarnation: 7, Lane: protocol.Clinical, First: 1, Count: 1, Day: 20000, Prev: protocol.Genesis("v09", 7, protocol.Clinical), Body: []byte("not sealed by this county")}
	foreign := f
	foreign.Site = "v02"
	later := protocol.AppendFrame(nil, &f)
	later[3]++ // the format of a program that is newer than the county's
	for _, k := range []struct {
		frame []byte
		want  protocol.Code
	}{{protocol.AppendFrame(nil, &f), stations.FrameForged}, {protocol.AppendFrame(nil, &foreign), stations.FrameForeign}, {later, stations.FrameFormat}} {
		for {
			ctx, cancel := context.WithTimeout(t.Context(), 300*time.Millisecond)
			_, err := l.Submit(ctx, k.frame)
			cancel()
			if err == nil {
				t.Fatalf("a frame that should be %s has a receipt", k.want)
			}
			refusal, refused := protocol.AsRefusal(o.standing(c))
			if refused && refusal.Code == k.want {
				break
			}
			if t.Context().Err() != nil {
				t.Fatalf("nobody says %s: %+v", k.want, refusal)
			}
		}
	}
}
