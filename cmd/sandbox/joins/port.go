package joins

import (
	"bufio"
	"bytes"
	"context"
	"crypto/tls"
	"io"
	"maps"
	"net"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"time"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/scripted"
	"xiangyi/protocol"
)

// fault spoils the response to a request that the simulator has acted on.
type fault int32

const (
	none    fault = iota
	late          // by lateBy
	silent        // until the county gives up
	garbled       // a web page takes its place
	lost          // HTTP only: status 504 takes its place
	doubled       // MLLP only: it is sent twice
	refused       // MLLP only: AE, and the simulator never sees the request
)

const (
	lateBy  = 1500 * time.Millisecond
	webPage = "<html><br>请登录"
	refusal = "科室代码不存在"
)

// port stands in front of a simulator. While it is down, connections are refused.
type port struct {
	addr  county.Address
	serve func(context.Context, net.Listener)
	stop  func()
	injector
}

func (p *port) origin() string { return "http://" + string(p.addr) }

func (p *port) up() {
	l := scripted.Must(net.Listen("tcp", string(p.addr)))
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan struct{})
	p.stop = func() { cancel(); _ = l.Close(); <-ended }
	go func() { defer close(ended); p.serve(ctx, l) }()
}

func (p *port) down() { p.stop() }

// injector holds the fault for the next request.
type injector struct{ next atomic.Int32 }

func (p *injector) take() fault { return fault(p.next.Swap(int32(none))) }

func (p *injector) inject(f fault) func() { return func() { p.next.Store(int32(f)) } }

// struck fails if no request has met the injected fault.
func (p *injector) struck() {
	scripted.Expect("the fault that no request has met", fault(p.next.Load()), none)
}

func httpPort(addr county.Address, simulator http.Handler) *port {
	p := &port{addr: addr}
	handler := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		response, f := httptest.NewRecorder(), none
		if r.Method != http.MethodGet && r.Header.Get("X-Acs-Action") != "QuerySendDetails" { // not a background poll
			f = p.take()
		}
		simulator.ServeHTTP(response, r)
		switch f {
		case late:
			_ = protocol.Pause(r.Context(), lateBy)
		case silent:
			<-r.Context().Done()
		case garbled:
			response = httptest.NewRecorder()
			response.Body.WriteString(webPage)
		case lost:
			response.Code = http.StatusGatewayTimeout
		}
		maps.Copy(w.Header(), response.Header())
		w.WriteHeader(response.Code)
		_, _ = response.Body.WriteTo(w)
	})
	p.serve = func(_ context.Context, l net.Listener) {
		s := &http.Server{Handler: handler, ReadHeaderTimeout: time.Minute}
		s.SetKeepAlivesEnabled(false) // so that going down cuts no request short
		_ = s.Serve(l)
	}
	return p
}

// mllpPort applies its own faults to documents. Slots are reserved in the background, and meet none.
func mllpPort(addr county.Address, identity *tls.Config, simulator string, bookings, orders *injector) *port {
	p := &port{addr: addr}
	faults := map[string]*injector{"|MDM^": &p.injector, "|SRM^": bookings, "|OML^": orders}
	p.serve = func(ctx context.Context, l net.Listener) {
		for conn, err := l.Accept(); err == nil; conn, err = l.Accept() {
			context.AfterFunc(ctx, func() { _ = conn.Close() })
			go relay(tls.Server(conn, identity), simulator, faults)
		}
	}
	return p
}

func relay(near net.Conn, simulator string, faults map[string]*injector) {
	defer near.Close()
	far, err := net.Dial("tcp", simulator)
	if err != nil {
		return
	}
	defer far.Close()
	for requests := bufio.NewReader(near); ; {
		request, err := readFrame(requests)
		if err != nil {
			return
		}
		f := none
		for kind, next := range faults {
			if bytes.Contains(request, []byte(kind)) {
				f = next.take()
			}
		}
		if f == refused {
			controlID := string(bytes.Split(request, []byte("|"))[9])
			_, _ = near.Write(frame("MSH|^~\\&|HIS||||||ACK|1|P|2.5.1\rMSA|AE|" + controlID + "|" + refusal + "\r"))
			continue
		}
		_, _ = far.Write(request) // a failure shows in the read
		response, err := readFrame(bufio.NewReader(far))
		if err != nil {
			return
		}
		switch f {
		case late:
			time.Sleep(lateBy)
		case silent:
			_, _ = io.Copy(io.Discard, requests)
		case garbled:
			response = frame(webPage)
		case doubled:
			response = bytes.Repeat(response, 2)
		}
		_, _ = near.Write(response)
	}
}

func frame(message string) []byte { return []byte("\v" + message + "\x1c\r") }

func readFrame(r *bufio.Reader) ([]byte, error) {
	b, err := r.ReadBytes(0x1c)
	if err == nil {
		_, err = r.ReadByte()
	}
	return append(b, '\r'), err
}
