package outlet

import (
	"context"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/go-json-experiment/json"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"xiangyi/cloud/gateway/gatewaytest"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/enrol"
	"xiangyi/protocol/seal"
)

// town is a county's feed, three outlets, and who may listen.
type town struct {
	*testing.T
	county  *caretest.Site
	outlets []*Outlet
	tokens  *seal.Tokens

	mu   sync.Mutex
	keys map[enrol.Box]string
}

func (w *town) Subscriber(key enrol.Box) string {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.keys[key]
}

func (w *town) must(err error) {
	w.Helper()
	if err != nil {
		w.Fatal(err)
	}
}

func newTown(t *testing.T, nodes int) *town {
	t.Helper()
	reports := care.Service{Name: "test", Kinds: []care.Kind{{KindSpec: protocol.KindSpec{Kind: "report", Class: protocol.ClassHealth, Retention: protocol.RetainClinical}}}}
	w := &town{T: t, county: caretest.New(t, reports).County(), tokens: seal.NewTokens([]byte("0123456789abcdef")), keys: map[enrol.Box]string{}}
	var routes []string
	for range nodes {
		routes = append(routes, gatewaytest.Free(w))
	}
	own := gatewaytest.NewRoot(w).Own
	node := &tls.Config{Certificates: []tls.Certificate{own}, ClientCAs: x509.NewCertPool(), MinVersion: tls.VersionTLS13}
	node.ClientCAs.AddCert(&x509.Certificate{RawSubject: []byte("the county's CA, which issues no subscriber's certificate")})
	for i := range nodes {
		o, err := Open(Config{Node: fmt.Sprint("n", i+1), Dir: t.TempDir(), Listen: gatewaytest.Free(w), Routes: routes[i], Peers: slices.Delete(slices.Clone(routes), i, i+1),
			TLS: node, Admit: w, Rand: rand.Reader, Log: slog.New(slog.DiscardHandler)})
		w.must(err)
		t.Cleanup(o.Close)
		w.outlets = append(w.outlets, o)
	}
	return w
}

// changes writes something about somebody.
func (w *town) changes(n int) {
	w.Helper()
	for i := range n {
		order := protocol.Order{Actor: care.Machine("test"), Action: "test.write", Purpose: care.ForOperations, Lane: protocol.Clinical}
		_, err := w.county.Model.Do(w.Context(), order, func(tx protocol.Tx) error {
			draft, field := protocol.Draft{Ref: protocol.Ref{Kind: "report", ID: "p-anna.r1"}, Subject: "p-anna"}, "title"
			if i%2 == 1 {
				draft, field = protocol.Draft{Ref: protocol.Ref{Kind: "cursor", ID: "own-affairs"}}, "follower"
			}
			_, err := care.Write(tx, care.As[map[string]string](draft.Ref.Kind), draft, &map[string]string{field: "示例秘密"})
			return err
		})
		w.must(err)
	}
}

// feeds has a node lead until the function that it gives is called.
func (w *town) feeds(o *Outlet) func() {
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan struct{})
	go func() {
		defer close(done)
		for ctx.Err() == nil { // as a host does: the other nodes may not be there yet
			try, end := context.WithCancel(ctx)
			_ = o.Feed(try, w.county.Model, w.tokens)
			end()
		}
	}()
	return func() { cancel(); <-done }
}

// serves keeps the region's place in the stream, as soon as that is there.
func (w *town) serves(o *Outlet) {
	w.Helper()
	gatewaytest.Await(w, "the stream is there", func() bool { return o.Serve(w.Context(), "region") == nil })
}

// listener hears what a subscriber is told, and has each notice only once.
type listener struct {
	w     *town
	conn  *nats.Conn
	heard chan Notice
	at    protocol.Cursor
}

func (w *town) subscribes(name string, at *Outlet) *listener {
	w.Helper()
	l := &listener{w: w, heard: make(chan Notice, 1000)}
	own := gatewaytest.NewRoot(w).Own
	w.mu.Lock()
	w.keys[enrol.BoxOf(own.Leaf)] = name
	w.mu.Unlock()
	var err error
	l.conn, err = nats.Connect("tls://"+at.srv.Addr().String(), nats.Secure(&tls.Config{Certificates: []tls.Certificate{own}, InsecureSkipVerify: true}), nats.NoReconnect())
	w.must(err)
	w.Cleanup(l.conn.Close)
	_, err = l.conn.Subscribe(Subject(name), func(m *nats.Msg) {
		var n Notice
		if json.Unmarshal(m.Data, &n) == nil {
			l.heard <- n
		}
		_ = m.Respond(nil) // else it comes again
	})
	w.must(err)
	w.must(l.conn.Flush())
	return l
}

// until hears everything up to where the county is, and reports whether the places joined.
func (l *listener) until(to protocol.Cursor) (joined bool) {
	l.w.Helper()
	joined = true
	for l.at < to {
		select {
		case n := <-l.heard:
			if n.To > l.at { // else it came twice
				joined = joined && n.After == l.at
				l.at = n.To
			}
		case <-l.w.Context().Done():
			l.w.Fatal("it hears nothing")
		case <-time.After(time.Minute):
			l.w.Fatalf("it heard up to %d of %d", l.at, to)
		}
	}
	return joined
}

func TestOutsidersHearWhatChangedAndNothingElse(t *testing.T) {
	t.Parallel()
	w := newTown(t, 1)
	defer w.feeds(w.outlets[0])()
	w.changes(1)
	l := w.subscribes("region", w.outlets[0])
	w.serves(w.outlets[0])
	n := <-l.heard
	text, err := json.Marshal(&n)
	w.must(err)
	if len(n.Changed) != 1 || n.Changed[0].Kind != "report" || n.Changed[0].Who == "" || strings.Contains(string(text), "anna") || strings.Contains(string(text), "秘密") {
		t.Errorf("it hears %s", text)
	}
	refused := make(chan error, 10)
	l.conn.SetErrorHandler(func(_ *nats.Conn, _ *nats.Subscription, err error) { refused <- err })
	for _, subject := range []string{streamName, Subject("region"), "$JS.API.STREAM.DELETE." + streamName} {
		w.must(l.conn.Publish(subject, []byte("{}")))
		if err := <-refused; !errors.Is(err, nats.ErrPermissionViolation) {
			t.Errorf("publishing to %s: %v", subject, err)
		}
	}
	for _, subject := range []string{">", streamName, Subject("other")} {
		_, err := l.conn.SubscribeSync(subject)
		w.must(err)
		if err := <-refused; !errors.Is(err, nats.ErrPermissionViolation) {
			t.Errorf("subscribing to %s: %v", subject, err)
		}
	}
	w.mu.Lock()
	clear(w.keys)
	w.mu.Unlock()
	w.outlets[0].Recheck()
	gatewaytest.Await(t, "who may not subscribe any more is cut off", l.conn.IsClosed)
}

func TestAStreamGoesOnOrBeginsAnew(t *testing.T) {
	for _, k := range []struct{ at, newest, after, from protocol.Cursor }{
		{0, 50, 0, 0}, {40, 50, 40, 40}, {50, 50, 50, 50}, {60, 50, 0, 0}, {reach, 2 * reach, reach, reach}, {reach, 2*reach + 1, 0, reach + 1},
	} {
		if after, from := begin(k.at, k.newest); after != k.after || from != k.from {
			t.Errorf("at %d of %d it goes on after %d from %d", k.at, k.newest, after, from)
		}
	}
}

func TestAStreamThatIsLostIsMadeAgain(t *testing.T) {
	t.Parallel()
	w := newTown(t, 3)
	end := w.feeds(w.outlets[0])
	w.changes(20)
	w.serves(w.outlets[1])
	l := w.subscribes("region", w.outlets[1])
	newest := func() protocol.Cursor { return w.county.Model.Last() - 1 } // the last one is the county's own affair
	l.until(newest())

	// Two nodes lead at once; then the first dies.
	also := w.feeds(w.outlets[2])
	w.changes(200)
	if !l.until(newest()) {
		t.Error("with two who tell it, a notice is missing or doubled")
	}
	end()
	w.outlets[0].Close()
	w.changes(20)
	if !l.until(newest()) {
		t.Error("with a node gone, a notice is missing")
	}

	// The stream is lost, with all that it held and who listened.
	gatewaytest.Await(t, "the two that are left can lose a stream", func() bool {
		err := w.outlets[1].js.DeleteStream(t.Context(), streamName) // which waits a few seconds for a leader, not more
		return err == nil || errors.Is(err, jetstream.ErrStreamNotFound)
	})
	w.changes(20)
	w.serves(w.outlets[1])
	if l.until(newest()) {
		t.Error("who subscribes does not notice that the stream began anew")
	}
	also()
}
