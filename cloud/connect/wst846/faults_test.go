package wst846

import (
	"context"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/codec/soap"
)

const booking, ordering = "OutPatientAppointStatusInfoAdd", "ExamAppInfoAdd"

// faultyHospital meets the first call of each service with a fault, and answers queries truthfully.
type faultyHospital struct {
	fault http.HandlerFunc
	acts  bool // before the fault

	mu          sync.Mutex
	seen, filed []string // services
	booked      string
}

func answer(body string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write(soap.V12.Wrap([]byte(body))) }
}

func (h *faultyHospital) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	raw, _ := io.ReadAll(r.Body)
	call, _ := soap.Open(raw)
	h.hear(call.Find("action").Text(), call.Find("message").Text())(w, r)
}

func (h *faultyHospital) hear(service, message string) http.HandlerFunc {
	h.mu.Lock()
	defer h.mu.Unlock()
	if query := strings.HasSuffix(service, "Query"); query && h.booked == "" {
		return answer(notFound)
	} else if query {
		return answer(accepted + h.booked)
	}
	first := !slices.Contains(h.seen, service)
	if h.seen = append(h.seen, service); h.acts || !first {
		if h.filed = append(h.filed, service); service == booking {
			_, h.booked, _ = strings.Cut(message, "?>")
		}
	}
	if first {
		return h.fault
	}
	return answer(accepted)
}

// settledState waits until a revision's delivery needs nothing more from the connector.
func (f *fixture) settledState(ctx context.Context, rev protocol.Rev) care.DeliveryState {
	for {
		var d care.Delivery
		f.Look(func(r protocol.Reader) (err error) {
			d, err = care.ReadOrNone(r, care.DeliveryKind, care.DeliveryRef(string(care.Hospital), rev).ID)
			return err
		})
		if d.State == care.DeliveryAcknowledged || d.Reason != "" || protocol.Pause(ctx, 10*time.Millisecond) != nil {
			return d.State
		}
	}
}

// bookAndOrder returns the two revisions that are to be sent.
func (f *fixture) bookAndOrder() (revs []protocol.Rev) {
	f.receive("成功", f.example("SourceAndScheduleInfoAdd", `"31"`, `"c1-03"`))
	slot := read[appointment.Published](f, appointment.PublishedRef("PB77-203001140830")).Slots[0]
	visit := f.Do(caretest.Resident(f.person), "appointment.request", appointment.RequestInput{Slot: slot}).About
	s := servicerequest.ServiceRequest{ID: "o1", Person: f.person, Number: "XY0001", Start: now, Changed: now, Transmit: true}
	s.Org, s.Doctor, s.Category, s.Code, s.Name, s.Status = "c1", "d01", servicerequest.Laboratory, "X01", "示例项目", servicerequest.Active
	test := protocol.Ref{Kind: servicerequest.KindRequest, ID: s.ID}
	f.Seed(test, f.person, &s)
	for _, ref := range []protocol.Ref{visit, test} {
		f.Look(func(r protocol.Reader) error {
			heads, err := r.Heads(ref)
			revs = append(revs, heads...)
			return err
		})
	}
	return revs
}

func TestFaultyHospitalGetsEachRequestOnceOrItIsParked(t *testing.T) {
	const done, doubt, parked = care.DeliveryAcknowledged, care.DeliveryInDoubt, care.DeliveryParked
	type states = [2]care.DeliveryState // of the booking, and of the order, which cannot be queried
	page := func(status int) http.HandlerFunc {
		return func(w http.ResponseWriter, _ *http.Request) { http.Error(w, "<html><br>请登录", status) }
	}
	const earlier = `<acknowledgement typeCode="AA"><targetMessage><id extension="M0"/></targetMessage></acknowledgement>`
	both := []string{booking, ordering}
	for name, tc := range map[string]struct {
		fault http.HandlerFunc
		acts  bool
		want  states
		filed []string
	}{
		"down":       {page(http.StatusServiceUnavailable), false, states{done, done}, both},
		"slow":       {func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() }, true, states{done, doubt}, both},
		"web page":   {page(http.StatusOK), true, states{done, doubt}, both},
		"refusal":    {answer(`<acknowledgement typeCode="AE"/>`), false, states{parked, parked}, nil},
		"repetitive": {answer(earlier), false, states{done, doubt}, both[:1]},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f, h := setUp(t), &faultyHospital{fault: tc.fault, acts: tc.acts}
			if name == "slow" {
				if f.to.Timeout = 1500 * time.Millisecond; testing.Short() {
					t.Skip("waits for two time-outs")
				}
			}
			peer := httptest.NewServer(h)
			defer peer.Close()
			f.config.URL = peer.URL
			revs := f.bookAndOrder()
			loop := connect.Loop{Engine: f.Engine, Store: f.Model, Now: time.Now, Log: quiet}
			loop.Connector, _ = Connectors(f.config, f.to, "")
			ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
			var running sync.WaitGroup
			running.Go(func() { _ = loop.Run(ctx) })
			got := states{f.settledState(ctx, revs[0]), f.settledState(ctx, revs[1])}
			cancel()
			running.Wait()
			peer.Close()
			if got != tc.want || !slices.Equal(h.filed, tc.filed) {
				t.Errorf("deliveries are %v and the hospital filed %v; want %v and %v", got, h.filed, tc.want, tc.filed)
			}
		})
	}
}
